// The state chart of a replica's roles, drawn beside the run with the current roles highlighted. Every role change
// passes through the fenced state except removal: a replica that missed the fence learns from the next configuration
// that it is a spare. Tests check every role change against this chart.

import type { ChartPicture } from '../../../src/kit/index.ts'
import { configurationOf, isFirst } from '../protocol/state.ts'
import { replicaRoleIn } from '../protocol/views.ts'
import type { NodeView } from '../system.ts'

export type Role = 'down' | 'waits' | 'follows' | 'takesOver' | 'leads' | 'spare'

export interface Move {
  readonly from: Role
  readonly to: Role
  readonly event: string
  /**
   * The arrow's label, or null to hide the arrow. Transitions that can start in any state are hidden, because their
   * arrows would add no information.
   */
  readonly label: string | null
}

const FENCED = 'is fenced'
const LEFT_OUT = 'times out and is removed'

export const MOVES: readonly Move[] = [
  { from: 'waits', to: 'follows', event: 'PLACED', label: 'follows the new primary' },
  { from: 'waits', to: 'takesOver', event: 'CHOSEN', label: 'is promoted' },
  { from: 'takesOver', to: 'leads', event: 'READY', label: 'enough replicas have its log' },
  { from: 'follows', to: 'waits', event: 'FENCED', label: FENCED },
  { from: 'takesOver', to: 'waits', event: 'FENCED', label: FENCED },
  { from: 'leads', to: 'waits', event: 'FENCED', label: FENCED },
  { from: 'waits', to: 'spare', event: 'LEFT_OUT', label: 'is not needed' },
  { from: 'spare', to: 'waits', event: 'FENCED', label: FENCED },
  { from: 'follows', to: 'spare', event: 'LEFT_OUT', label: LEFT_OUT },
  { from: 'takesOver', to: 'spare', event: 'LEFT_OUT', label: LEFT_OUT },
  { from: 'leads', to: 'spare', event: 'LEFT_OUT', label: LEFT_OUT },
  { from: 'down', to: 'waits', event: 'START', label: 'starts up' },
  { from: 'waits', to: 'down', event: 'CRASH', label: null },
  { from: 'follows', to: 'down', event: 'CRASH', label: null },
  { from: 'takesOver', to: 'down', event: 'CRASH', label: null },
  { from: 'leads', to: 'down', event: 'CRASH', label: null },
  { from: 'spare', to: 'down', event: 'CRASH', label: null },
]

export function roleOf({ disk, memory, id }: Pick<NodeView<'replica'>, 'id' | 'disk' | 'memory'>): Role {
  if (memory === null) return 'down'
  const state = { disk, memory }
  if (configurationOf(state) === null) return 'waits'
  if (replicaRoleIn(state, { id }) === 'spare') return 'spare'
  if (!isFirst(state, id)) return 'follows'
  return memory.isActive ? 'leads' : 'takesOver'
}

const TITLES: Readonly<Record<Role, string>> = {
  follows: 'Follows',
  waits: 'Fenced',
  takesOver: 'Takes over',
  leads: 'Leads',
  spare: 'Spare',
  down: 'Down',
}

/** Builds the chart. The spare and down states appear only while some replica is in them. */
export function chartOf(replicas: readonly NodeView<'replica'>[], before: NodeView | null): ChartPicture {
  const isSeen = (role: Role) => replicas.some((node) => roleOf(node) === role)
  const roles = (['follows', 'waits', 'takesOver', 'leads'] as Role[]).concat(
    (['spare', 'down'] as const).filter(isSeen),
  )
  const now = before === null ? undefined : replicas.find(({ id }) => id === before.id)
  const isLast = ({ from, to }: Move) =>
    before?.process === 'replica' && now !== undefined && roleOf(before) === from && roleOf(now) === to
  return {
    title: 'Roles of a replica',
    states: roles.map((role) => ({
      id: role,
      title: TITLES[role],
      nodes: replicas.filter((node) => roleOf(node) === role).map(({ id }) => id),
    })),
    arrows: MOVES.flatMap((move) => {
      const { from, to, label } = move
      if (label === null || !roles.includes(from) || !roles.includes(to)) return []
      return [{ from, to, label, isLast: isLast(move) }]
    }),
  }
}
