// A worker's state machine as data, drawn beside the run with the current states highlighted. A worker can lose the
// lock in any state, but changes state only when it learns of the loss. The sweeps check every transition against this
// chart.

import type { ChartPicture } from '../../../src/kit/index.ts'
import type { Phase } from '../protocol/worker.ts'
import type { NodeView } from '../system.ts'

export type Role = Phase | 'down'

export interface Move {
  readonly from: Role
  readonly to: Role
  readonly event: string
  /**
   * The arrow's label, or null if the transition is not drawn. A transition that can occur from every state is not
   * worth drawing.
   */
  readonly label: string | null
}

const LOCK_LOST_LABEL = 'learns that it lost the lock'

export const MOVES: readonly Move[] = [
  { from: 'idle', to: 'asks', event: 'JOB', label: 'has a job' },
  { from: 'asks', to: 'reads', event: 'GRANTED', label: 'acquires the lock' },
  { from: 'reads', to: 'works', event: 'KNOWS', label: 'has read the file' },
  { from: 'works', to: 'poised', event: 'LOOKED', label: 'checks its clock' },
  { from: 'poised', to: 'writes', event: 'SENT', label: 'sends its write' },
  { from: 'writes', to: 'works', event: 'MORE', label: 'has more to write' },
  { from: 'writes', to: 'idle', event: 'DONE', label: 'is done, releases the lock' },
  { from: 'writes', to: 'asks', event: 'LOST', label: 'is rejected' },
  { from: 'works', to: 'asks', event: 'LOST', label: 'sees that its lease expired' },
  { from: 'reads', to: 'asks', event: 'LOST', label: LOCK_LOST_LABEL },
  { from: 'poised', to: 'asks', event: 'LOST', label: LOCK_LOST_LABEL },
  { from: 'down', to: 'idle', event: 'START', label: 'starts up' },
  ...(['idle', 'asks', 'reads', 'works', 'poised', 'writes'] as const).map(
    (from): Move => ({ from, to: 'down', event: 'CRASH', label: null }),
  ),
]

export const TITLES: Readonly<Record<Role, string>> = {
  idle: 'Idle',
  asks: 'Asks',
  reads: 'Reads',
  works: 'Works',
  poised: 'About to write',
  writes: 'Writes',
  down: 'Down',
}

export function roleOf({ memory }: Pick<NodeView<'worker'>, 'memory'>): Role {
  return memory?.phase ?? 'down'
}

/** The state chart of the workers. The Down state appears only while a worker is down. */
export function chartOf(workers: readonly NodeView<'worker'>[], before: NodeView | null): ChartPicture {
  const roles = (Object.keys(TITLES) as Role[]).filter(
    (role) => role !== 'down' || workers.some((node) => roleOf(node) === role),
  )
  const now = before === null ? undefined : workers.find(({ id }) => id === before.id)
  const isLast = ({ from, to }: Move) =>
    before?.process === 'worker' && now !== undefined && roleOf(before) === from && roleOf(now) === to
  return {
    title: 'States of a worker',
    states: roles.map((role) => ({
      id: role,
      title: TITLES[role],
      nodes: workers.filter((node) => roleOf(node) === role).map(({ id }) => id),
    })),
    arrows: MOVES.flatMap((move) => {
      const { from, to, label } = move
      if (label === null || !roles.includes(from) || !roles.includes(to)) return []
      return [{ from, to, label, isLast: isLast(move) }]
    }),
  }
}
