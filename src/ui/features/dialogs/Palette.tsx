// The command palette: all currently available actions, filtered by the query.

import { type KeyboardEvent, useRef, useState } from 'react'
import { Autocomplete, Input, Menu, MenuItem, SearchField } from 'react-aria-components'
import { flushSync } from 'react-dom'
import type { Action } from '../../actions/action.ts'
import { compareActions } from '../../actions/compare.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { formatShortcut } from '../../base/keys.ts'
import { lazyValue } from '../../base/lazy.ts'
import { useCatalogue } from '../../state/hooks/useCatalogue.ts'
import { useOffers, useWorkspace } from '../../state/workspace.ts'
import { paletteActions } from './paletteActions.ts'
import { type MainLesson, rankActions } from './rankActions.ts'

const useTerms = lazyValue(() => import('./terms.ts'))

/**
 * The number of commands rendered initially, enough to overflow the list. The remaining several hundred are rendered
 * once the user scrolls or navigates, so typing stays fast.
 */
const INITIAL_ITEM_COUNT = 20
const NAVIGATION_KEYS = /^(Arrow|Page)(Up|Down)$|^End$/

export function Palette() {
  const workspace = useWorkspace()
  // Subscribe to the catalog, because the palette has an action to open each lesson.
  useCatalogue()
  const terms = useTerms()
  const actions = paletteActions(workspace, useOffers())
  return (
    <Finder
      title="Find a command"
      hint="Find a command, a node, a scenario, a term"
      all={terms?.withTerms(actions) ?? actions}
      more={(typed) => terms?.glossaryActions(typed) ?? []}
      findLesson={(typed) => terms?.findMainLesson(typed)}
    />
  )
}

export function ComparePalette() {
  return (
    <Finder title="Compare with" hint="A branch, a setting, a rule" all={compareActions(useWorkspace())} />
  )
}

interface FinderProps {
  readonly title: string
  readonly hint: string
  readonly all: readonly Action[]
  /** Returns extra actions that are generated from the typed query. */
  readonly more?: (typed: string) => readonly Action[]
  readonly findLesson?: (typed: string) => MainLesson | undefined
}

function Finder({ title, hint, all, more, findLesson }: FinderProps) {
  const workspace = useWorkspace()
  const [typed, setTyped] = useState('')
  const [isWhole, setWhole] = useState(false)
  const list = useRef<HTMLDivElement>(null)
  const actions = rankActions([...all, ...(more?.(typed) ?? [])], typed, findLesson?.(typed))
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
            aria-label="Commands"
            className="palette-menu"
            items={listed}
            onAction={(key) => run(String(key))}
            renderEmptyState={() => (
              <p className="quiet palette-none">No matching command. Try a node, or “cut”.</p>
            )}
          >
            {(action) => (
              <MenuItem id={action.id} textValue={action.full} className="menu-item">
                <span>{action.full}</span>
                <span className="quiet menu-scope">{action.scope}</span>
                {action.keys[0] !== undefined && <kbd>{formatShortcut(action.keys[0])}</kbd>}
              </MenuItem>
            )}
          </Menu>
        </div>
      </Autocomplete>
    </DialogFrame>
  )
}
