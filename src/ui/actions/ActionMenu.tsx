// A popover menu of actions, anchored to an element.

import { type RefObject, useState } from 'react'
import { Header, Menu, MenuItem, MenuSection, Popover } from 'react-aria-components'
import type { LabState } from '../../lab/session/state.ts'
import { formatShortcut } from '../base/keys.ts'
import { labelProse } from '../state/nodeLabels.ts'
import { useWorkspace } from '../state/workspace.ts'
import type { Action } from './action.ts'

export interface ActionMenuProps {
  readonly anchor: RefObject<Element | null>
  readonly label: string
  readonly actions: readonly Action[]
  readonly onClose: () => void
  /** If true, the label is also shown as the menu's header. */
  readonly isTitled?: boolean
}

export function ActionMenu({ anchor, onClose, isTitled = false, ...props }: ActionMenuProps) {
  const state = useWorkspace().lab.getState()
  const label = isTitled ? labelProse(state, props.label) : props.label
  const actions = props.actions.map((each) => withNodeLabels(state, each))
  const run = (id: string) => {
    onClose()
    actions.find((action) => action.id === id)?.run()
  }
  const isChoice = actions.some(({ isOn }) => isOn !== undefined)
  // React Aria focuses the first checked item, which is right only in a list of choices. Other menus get their checks
  // once an item has the focus.
  const [showsChecks, setShowsChecks] = useState(actions[0]?.isOn !== undefined)
  const items = actions.map((action) => (
    <Item key={action.id} action={action} onFocus={() => setShowsChecks(true)} />
  ))
  return (
    <Popover
      triggerRef={anchor}
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      placement="bottom start"
      offset={4}
      className="popover"
      aria-label={label}
    >
      <Menu
        aria-label={label}
        ref={forwardFocus}
        className="menu"
        autoFocus="first"
        selectionMode={isChoice ? 'multiple' : 'none'}
        selectedKeys={actions.filter(({ isOn }) => isOn && showsChecks).map(({ id }) => id)}
        disabledKeys={actions.filter(({ why }) => why !== null).map(({ id }) => id)}
        onAction={(key) => run(String(key))}
        onClose={onClose}
      >
        {isTitled ? (
          <MenuSection>
            <Header className="menu-title">{label}</Header>
            {items}
          </MenuSection>
        ) : (
          items
        )}
      </Menu>
    </Popover>
  )
}

/** Pages and settings name no nodes, and their titles may contain a word that is also an id. */
function withNodeLabels(state: LabState, action: Action): Action {
  if (action.group === 'Page' || action.group === 'Build') return action
  const [title, scope, why] = labelProse(state, [action.title, action.scope, action.why] as const)
  return { ...action, title, why, ...(scope !== undefined && { scope }) }
}

/**
 * When Enter on a plain button opens the menu, React Aria focuses the menu itself, so a second Enter would not activate
 * the first item. Forward the focus to that item.
 */
function forwardFocus(menu: HTMLElement | null): void {
  menu?.addEventListener('focus', () => menu.querySelector<HTMLElement>('[data-focused]')?.focus())
}

function Item({ action, onFocus }: { action: Action; onFocus: () => void }) {
  const beside = action.why ?? action.scope
  return (
    <MenuItem id={action.id} textValue={action.title} className="menu-item" onFocus={onFocus}>
      <span>{action.title}</span>
      {beside !== undefined && <span className="muted menu-scope">{beside}</span>}
      {action.keys[0] !== undefined && <kbd>{formatShortcut(action.keys[0])}</kbd>}
    </MenuItem>
  )
}
