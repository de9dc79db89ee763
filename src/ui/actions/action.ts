// A user action, shared by keyboard shortcuts, the command palette, menus and toolbars.

export const GROUPS = ['Playback', 'Break', 'Heal and undo', 'Build', 'Explore', 'Select', 'Page'] as const
type Group = (typeof GROUPS)[number]

export interface Action {
  readonly id: string
  /** The short title, shown next to the action's target: "Crash". */
  readonly title: string
  /** The standalone title, which names the target: "Crash n1". */
  readonly full: string
  /** Keyboard shortcuts in the format of `keyName`. Only the first is displayed. */
  readonly keys: readonly string[]
  readonly group: Group
  /** For an option or a toggle: whether it is selected. */
  readonly isOn?: boolean
  /** Describes what the action affects. It must not reveal the outcome. */
  readonly scope?: string
  /** Extra search keywords for the palette. */
  readonly also?: string
  /** The reason why the action is disabled, or null if it is enabled. */
  readonly why: string | null
  readonly run: () => void
}

type Draft = Pick<Action, 'id' | 'title' | 'run' | 'group'> &
  Partial<Omit<Action, 'id' | 'title' | 'run' | 'group'>>

export function action(draft: Draft): Action {
  return { full: draft.title, keys: [], why: null, ...draft }
}
