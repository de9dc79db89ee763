// A projector's state machine as data. It is drawn as a chart beside the run, with the current states highlighted. The
// sweep tests check every observed transition against the chart.

import type { ChartPicture } from '../../../src/kit/index.ts'
import { isAtStop } from '../protocol/state.ts'
import type { NodeView } from '../system.ts'

export type Role = 'down' | 'waits' | 'applies' | 'rebuilds' | 'stands'

export interface RoleTransition {
  readonly from: Role
  readonly to: Role
  readonly event: string
  /**
   * The arrow's label, or null if the transition is valid but not drawn. Drawing an arrow from every state would
   * clutter the chart.
   */
  readonly label: string | null
}

export const ROLE_TRANSITIONS: readonly RoleTransition[] = [
  { from: 'waits', to: 'applies', event: 'EVENTS', label: 'events arrive' },
  { from: 'applies', to: 'waits', event: 'ON_DISK', label: 'events are on disk' },
  { from: 'waits', to: 'rebuilds', event: 'DROP', label: 'deletes its model' },
  { from: 'applies', to: 'rebuilds', event: 'DROP', label: 'deletes its model' },
  { from: 'rebuilds', to: 'waits', event: 'REBUILT', label: 'has replayed the log' },
  { from: 'rebuilds', to: 'stands', event: 'AT_EVENT', label: 'reaches its last event' },
  { from: 'waits', to: 'stands', event: 'STOP', label: 'is told to stop' },
  { from: 'applies', to: 'stands', event: 'STOP', label: 'is told to stop' },
  { from: 'stands', to: 'rebuilds', event: 'DROP', label: 'deletes its model' },
  { from: 'stands', to: 'waits', event: 'FOLLOW', label: 'follows again' },
  { from: 'down', to: 'waits', event: 'START', label: 'starts up' },
  { from: 'down', to: 'rebuilds', event: 'START_AGAIN', label: null },
  { from: 'down', to: 'stands', event: 'START_THERE', label: null },
  { from: 'waits', to: 'down', event: 'CRASH', label: null },
  { from: 'applies', to: 'down', event: 'CRASH', label: null },
  { from: 'rebuilds', to: 'down', event: 'CRASH', label: null },
  { from: 'stands', to: 'down', event: 'CRASH', label: null },
]

type Seen = Pick<NodeView<'projector'>, 'disk' | 'memory'>

export function roleOf(node: Seen): Role {
  const { disk, memory } = node
  if (memory === null) return 'down'
  if (disk.isRebuilding) return 'rebuilds'
  if (isAtStop(disk)) return 'stands'
  return memory.pending.length > 0 ? 'applies' : 'waits'
}

const TITLES: Readonly<Record<Role, string>> = {
  waits: 'Waits',
  applies: 'Applies',
  rebuilds: 'Rebuilds',
  stands: 'Stands',
  down: 'Down',
}

/** The chart shows the stopped state and the down state only while some projector is in that state. */
export function chartOf(projectors: readonly NodeView<'projector'>[], before: NodeView | null): ChartPicture {
  const isSeen = (role: Role) => projectors.some((node) => roleOf(node) === role)
  const roles: readonly Role[] = [
    'waits',
    'applies',
    'rebuilds',
    ...(['stands', 'down'] as const).filter(isSeen),
  ]
  const now = before === null ? undefined : projectors.find(({ id }) => id === before.id)
  const isLast = ({ from, to }: RoleTransition) =>
    before?.process === 'projector' && now !== undefined && roleOf(before) === from && roleOf(now) === to
  return {
    title: 'States of a read model',
    states: roles.map((role) => ({
      id: role,
      title: TITLES[role],
      nodes: projectors.filter((node) => roleOf(node) === role).map(({ id }) => id),
    })),
    arrows: ROLE_TRANSITIONS.flatMap((move) => {
      const { from, to, label } = move
      if (label === null || !roles.includes(from) || !roles.includes(to)) return []
      return [{ from, to, label, isLast: isLast(move) }]
    }),
  }
}
