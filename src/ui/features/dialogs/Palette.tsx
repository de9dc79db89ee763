// The palette: a search over lessons, challenges, glossary terms and the available commands.

import { type KeyboardEvent, useRef, useState } from 'react'
import { Autocomplete, Input, Menu, MenuItem, SearchField } from 'react-aria-components'
import { flushSync } from 'react-dom'
import type { Action } from '../../actions/action.ts'
import { compareActions } from '../../actions/compare.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { formatShortcut } from '../../base/keys.ts'
import { lazyValue } from '../../base/lazy.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { isAwaitingCandidateAnswer } from '../../state/player.ts'
import { isHome, routeStore } from '../../state/route.ts'
import { useOffers, useWorkspace } from '../../state/workspace.ts'
import { findCommands, findCommandsAlone } from '../search/commands.ts'
import { paletteActions } from './paletteActions.ts'

const useSearch = lazyValue(() => import('../search/paletteResults.ts'))

/**
 * The number of commands rendered initially, enough to overflow the list. The remaining several hundred are rendered
 * once the user scrolls or navigates, so typing stays fast.
 */
const INITIAL_ITEM_COUNT = 20
const NAVIGATION_KEYS = /^(Arrow|Page)(Up|Down)$|^End$/

export function Palette() {
  const workspace = useWorkspace()
  const all = useCatalogue()
  const search = useSearch()
  const commands = paletteActions(workspace, useOffers())
  // List no lessons while a candidate's question is pending, because a lesson's description could give away the answer.
  const catalogue = isAwaitingCandidateAnswer(workspace.lab.getState()) ? [] : all
  const find = (typed: string) =>
    search?.findPaletteResults({ catalogue, commands, isInRun: isRunShown() }, typed) ??
    findCommandsAlone(commands, typed)
  return (
    <Finder
      title="Search"
      hint="Search lessons, terms and commands"
      find={find}
      isLoading={search === null || all.length === 0}
    />
  )
}

function isRunShown(): boolean {
  const { route } = routeStore.get()
  return (
    !isHome(route) && !['gallery', 'practice', 'glossary', 'work', 'interview'].includes(route?.page ?? '')
  )
}

export function ComparePalette() {
  const commands = compareActions(useWorkspace())
  return (
    <Finder
      title="Compare with"
      hint="A branch, a setting, a rule"
      find={(typed) => findCommands(commands, typed)}
    />
  )
}

interface FinderProps {
  readonly title: string
  readonly hint: string
  readonly find: (typed: string) => readonly Action[]
  readonly isLoading?: boolean
}

function Finder({ title, hint, find, isLoading }: FinderProps) {
  const workspace = useWorkspace()
  const [typed, setTyped] = useState('')
  const [isWhole, setWhole] = useState(false)
  const list = useRef<HTMLDivElement>(null)
  const actions = find(typed)
  // List one more item per typed character, so that the item count changes. This forces the menu to focus its first
  // item, because the menu refocuses only when the first item or the item count changes.
  const listed = isWhole ? actions : actions.slice(0, INITIAL_ITEM_COUNT + typed.length)
  const type = (text: string) => {
    setTyped(text)
    setWhole(false)
    list.current?.scrollTo(0, 0)
  }
  // Render the full list before the menu handles the key press, so that keyboard navigation wraps at the end of the
  // full list.
  const beforeKey = ({ key }: KeyboardEvent) => {
    if (NAVIGATION_KEYS.test(key) && actions.length > INITIAL_ITEM_COUNT) flushSync(() => setWhole(true))
  }
  const onScroll = () => {
    if (list.current?.scrollTop) setWhole(true)
  }
  const run = (id: string) => {
    workspace.view.set({ dialog: null })
    actions.find((action) => action.id === id)?.run()
  }
  return (
    <DialogFrame title={title} kind="palette">
      <Autocomplete inputValue={typed} onInputChange={type}>
        <SearchField aria-label={title} className="palette-field">
          {/* Use native autofocus, which is synchronous. SearchField's autofocus can lag by a frame and lose the
              first letters. */}
          <Input autoFocus placeholder={hint} onKeyDownCapture={beforeKey} />
        </SearchField>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
        <div className="palette-list" tabIndex={0} ref={list} onScroll={onScroll}>
          <Menu
            aria-label="Results"
            className="palette-menu"
            items={listed}
            onAction={(key) => run(String(key))}
            renderEmptyState={() => (
              <p className="muted palette-none">
                {isLoading ? 'Loading the lessons…' : 'Nothing found. Try fewer words.'}
              </p>
            )}
          >
            {(action) => (
              <MenuItem id={action.id} textValue={action.full} className="menu-item">
                <span>{action.full}</span>
                <span className="muted menu-scope">{action.scope}</span>
                {action.keys[0] !== undefined && <kbd>{formatShortcut(action.keys[0])}</kbd>}
              </MenuItem>
            )}
          </Menu>
        </div>
      </Autocomplete>
    </DialogFrame>
  )
}
