// Action menus: the context menu of a node, link or message (right click, long press, Menu key or its actions button),
// and toolbar menu buttons.

import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { MenuItem as Offer } from '../../lab/run/frame.ts'
import { frameOfSide } from '../state/sides.ts'
import type { Selection } from '../state/view.ts'
import { visibleStateOf } from '../state/visibleState.ts'
import { useLab, useView, useWorkspace, type Workspace } from '../state/workspace.ts'
import { ActionMenu } from './ActionMenu.tsx'
import type { Action } from './action.ts'
import { actionsOn } from './faults.ts'
import { flightOf, nodeOf } from './names.ts'
import { holdPlayback } from './playback.ts'

export function titleOf({ lab }: Workspace, target: Selection): string {
  const frame = frameOfSide(visibleStateOf(lab.getState()), target.isCompared)
  if (target.kind === 'node') return `${target.id}: ${nodeOf(frame, target.id)?.caption ?? 'gone'}`
  if (target.kind === 'link') return `Link ${target.a}–${target.b}`
  return flightOf(frame, target.id)?.line ?? 'A message that has arrived'
}

/** The context menu of a node, link or message. Setting `view.menu` opens it at a screen position. */
export function ThingMenu() {
  const workspace = useWorkspace()
  const { menu } = useView()
  useLab()
  const anchor = useRef<HTMLSpanElement>(null)
  const [items, setItems] = useState<readonly Offer[]>([])
  const target = menu?.target ?? null

  useEffect(() => {
    setItems([])
    if (target?.kind === 'node') void workspace.lab.menu(target.id, target.isCompared).then(setItems)
  }, [workspace, target])
  useLayoutEffect(() => {
    if (menu !== null) workspace.player.pause()
  }, [workspace, menu])

  if (menu === null) return null
  return (
    <>
      <span ref={anchor} className="menu-anchor" style={{ left: menu.x, top: menu.y }} />
      <ActionMenu
        anchor={anchor}
        label={titleOf(workspace, menu.target)}
        actions={actionsOn(workspace, menu.target, items)}
        onClose={() => workspace.view.set({ menu: null })}
        isTitled
      />
    </>
  )
}

interface ActionsButtonProps {
  /** The accessible name of the button and the menu. It may be longer than the button's text. */
  readonly label: string
  readonly children: ReactNode
  /** Returns the actions. The function is called while the menu is open, so that the list is up to date. */
  readonly actions: () => readonly Action[]
  readonly className?: string
}

/** A button that opens a menu of actions. Playback is paused while the menu is open. */
export function ActionsButton({ label, children, actions, className = 'btn' }: ActionsButtonProps) {
  const workspace = useWorkspace()
  const button = useRef<HTMLButtonElement>(null)
  const release = useRef(() => {})
  const [isOpen, setOpen] = useState(false)
  const open = () => {
    release.current = holdPlayback(workspace)
    setOpen(true)
  }
  const close = () => {
    setOpen(false)
    release.current()
  }
  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={open}
      >
        {children}
      </button>
      {isOpen && <ActionMenu anchor={button} label={label} actions={actions()} onClose={close} />}
    </>
  )
}
