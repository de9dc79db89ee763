// The header of every page: the site navigation, a title, and tools.

import { FolderOpen, Search } from 'lucide-react'
import { useState } from 'react'
import { PRACTICE_LINK, stockLink } from '../../../document/links/stockLink.ts'
import { formatShortcut } from '../../base/keys.ts'
import { lazyView } from '../../base/lazy.ts'
import { DESIGN_LINK, MY_WORK_LINK } from '../../state/work/myWork.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { Logo } from './Logo.tsx'
import { StorageAlert } from './WorkAlerts.tsx'
import './pageBar.css'

const SandboxLinks = lazyView(async () => (await import('./SandboxLinks.tsx')).SandboxLinks)

const SECTIONS = {
  Learn: '#/gallery',
  Practice: PRACTICE_LINK,
  Sandbox: stockLink('raft/sandbox-2'),
  Design: DESIGN_LINK,
}

interface Props {
  readonly section?: keyof typeof SECTIONS | 'My work' | null
  /** Replaces the Design link's navigation, to return to the design on screen. */
  readonly onDesign?: (() => void) | undefined
  readonly title?: React.ReactNode
  /** Content shown in place of the search button. */
  readonly children?: React.ReactNode
}

export function PageBar({ section = 'Learn', title: heading, onDesign, children }: Props) {
  const { view } = useWorkspace()
  const [isHovered, setHovered] = useState(false)
  const isCode = useLabPart(({ code }) => code !== null) && section === 'Practice'
  const link = (title: keyof typeof SECTIONS) => (
    <a
      className="btn"
      href={SECTIONS[title]}
      aria-current={title === section || undefined}
      onClick={(event) => {
        setHovered(false)
        if (title !== 'Design' || !onDesign || event.ctrlKey || event.metaKey) return
        event.preventDefault()
        onDesign()
      }}
    >
      {title}
    </a>
  )
  return (
    <>
      <header className="page-bar">
        <div>
          <a className="brand" href="#/" aria-label="Netsplit home">
            <Logo />
            <span className="brand-name">Netsplit</span>
          </a>
          <nav aria-label="Sections">
            {link('Learn')}
            {link('Practice')}
            <div
              onPointerEnter={({ pointerType }) => setHovered(pointerType === 'mouse')}
              onPointerLeave={() => setHovered(false)}
            >
              {link('Sandbox')}
              {isHovered && section !== 'Sandbox' && <SandboxLinks onFollow={() => setHovered(false)} />}
            </div>
            {link('Design')}
          </nav>
        </div>
        <div className="bar-title">{heading}</div>
        <div className="bar-tools">
          <a
            className="btn my-work"
            href={MY_WORK_LINK}
            aria-label="My work"
            aria-current={section === 'My work' || undefined}
          >
            <FolderOpen size={18} aria-hidden /> <span>My work</span>
          </a>
          {children ?? (
            <button
              type="button"
              className="btn page-search"
              aria-label={`Search ${formatShortcut('Mod+k')}`}
              onClick={() => view.set({ dialog: { kind: 'palette' } })}
            >
              <Search size={16} aria-hidden /> <span>Search</span> <kbd>{formatShortcut('Mod+k')}</kbd>
            </button>
          )}
        </div>
      </header>
      <StorageAlert needsDocuments={section === 'My work' || section === 'Design' || isCode} />
    </>
  )
}
