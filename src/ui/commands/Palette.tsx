// Find a command: everything that can be done now, filtered by what is typed.

import { useEffect, useRef, useState } from 'react'
import { Autocomplete, Input, Menu, MenuItem, SearchField, useFilter } from 'react-aria-components'
import { useShelves } from '../hooks/useShelves.ts'
import { useOffers, useViewPart, useWorkspace, type Workspace } from '../hooks/workspace.ts'
import type { Action } from './action.ts'
import { compareActions } from './compare.ts'
import { DialogFrame } from './Frame.tsx'
import { printed } from './keys.ts'
import { paletteActions } from './paletteActions.ts'
import { lookUps, withTerms } from './terms.ts'

export function Palette() {
  const workspace = useWorkspace()
  // Stories are among the actions.
  useShelves()
  const actions = withTerms(paletteActions(workspace, useOffers()))
  return (
    <Finder
      title="Find a command"
      hint="Find a command, a node, a scenario, a term"
      all={actions}
      more={lookUps}
    />
  )
}

/** What this run can be put beside. */
export function ComparePalette() {
  return (
    <Finder title="Compare with" hint="A branch, a setting, a rule" all={compareActions(useWorkspace())} />
  )
}

interface FinderProps {
  readonly title: string
  readonly hint: string
  readonly all: readonly Action[]
  /** What there is for these words only. */
  readonly more?: (typed: string) => readonly Action[]
}

function Finder({ title, hint, all, more }: FinderProps) {
  const workspace = useWorkspace()
  const [typed, setTyped] = useState('')
  const field = useTypedAhead(workspace)
  const { contains } = useFilter({ sensitivity: 'base' })
  const isFound = (action: Action) => wordsOf(typed).every((word) => contains(searchedText(action), word))
  // Filtered here and not by the widget, which would first build an item for each of several hundred commands.
  const actions = nearestFirst([...all, ...(more?.(typed) ?? [])].filter(isFound), typed)
  const run = (id: string) => {
    workspace.view.set({ dialog: null })
    actions.find((action) => action.id === id)?.run()
  }
  return (
    <DialogFrame title={title} kind="palette">
      <Autocomplete inputValue={typed} onInputChange={setTyped}>
        <SearchField aria-label={title} autoFocus className="palette-field">
          <Input ref={field} placeholder={hint} />
        </SearchField>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
        <div className="palette-list" tabIndex={0}>
          <Menu
            aria-label="Commands"
            className="palette-menu"
            items={actions}
            onAction={(key) => run(String(key))}
            renderEmptyState={() => (
              <p className="quiet palette-none">No command has these words. Try a node, or “cut”.</p>
            )}
          >
            {(action) => (
              <MenuItem id={action.id} textValue={action.full} className="menu-item">
                <span>{action.full}</span>
                <span className="quiet menu-scope">{action.scope}</span>
                {action.keys[0] !== undefined && <kbd>{printed(action.keys[0])}</kbd>}
              </MenuItem>
            )}
          </Menu>
        </div>
      </Autocomplete>
    </DialogFrame>
  )
}

/** Puts what was typed before the field was there into it: as typing, for the list follows only that. */
function useTypedAhead({ view }: Workspace) {
  const field = useRef<HTMLInputElement>(null)
  const ahead = useViewPart(({ dialog }) => (dialog?.kind === 'palette' ? (dialog.typed ?? '') : ''))
  useEffect(() => {
    if (ahead === '') return
    view.set({ dialog: { kind: 'palette' } })
    field.current?.focus()
    document.execCommand('insertText', false, ahead)
  }, [view, ahead])
  return field
}

function searchedText({ full, group, scope = '', id, also = '' }: Action): string {
  return `${full} ${group} ${scope} ${id} ${also}`
}

function wordsOf(typed: string): readonly string[] {
  return typed.toLowerCase().split(/\s+/).filter(Boolean)
}

/** Commands with all the words in their name come before those that only mention them: "cut n3 off" cuts n3 off. */
function nearestFirst(actions: readonly Action[], typed: string): readonly Action[] {
  const words = wordsOf(typed)
  const isNamed = ({ full }: Action) => words.every((word) => full.toLowerCase().includes(word))
  return [...actions.filter(isNamed), ...actions.filter((action) => !isNamed(action))]
}
