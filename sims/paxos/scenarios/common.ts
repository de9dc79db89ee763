// Shared topology, step helpers and trade-off rows for the Paxos lessons.

import * as kit from '../../../src/kit/index.ts'
import type { Measure, Story } from '../system.ts'

const NAMES = ['Alice', 'Bob', 'Carol']

/** Each proposer has one client. */
export function topology(proposers: number, acceptors: number): kit.ScenarioNode[] {
  return [
    ...kit.numberedNodes('p', proposers, 'proposer'),
    ...kit.numberedNodes('a', acceptors, 'acceptor'),
    ...kit.numberedNodes('c', proposers, 'client').map((node, i) => ({ ...node, label: NAMES[i]! })),
  ]
}

/** Messages and fsyncs take 10 ms each, so the steps happen in the same order with every seed. */
export const TIMING = {
  latencyMinUs: 9_900,
  latencyMaxUs: 10_100,
  diskSyncUs: 10_000,
  clientTimeoutUs: 1_000_000,
}

function acceptorsHolding(story: Story, key: string, value: number, row: kit.Row): string {
  const holds = (id: string) =>
    story.node(id, row, 'acceptor').disk.log.findLast((each) => each.key === key && each.value !== null)
      ?.value === value
  return ['a1', 'a2', 'a3'].filter(holds).join()
}

export const hasLeader = (story: Story) => story.count('campaigns') > 0

/**
 * Returns `moment` if exactly these acceptors (comma-separated ids) hold the value at that point, and null otherwise.
 */
export function whileHeld<Moment extends kit.NarratedMoment>(
  story: Story,
  moment: Moment | null,
  [key, value]: readonly [string, number],
  acceptors: string,
): Moment | null {
  return moment !== null && acceptorsHolding(story, key, value, moment.row) === acceptors ? moment : null
}

export function interventionAt(story: Story, id: string): kit.NarratedMoment | null {
  const row = story.intervention(id)
  return row === null ? null : { row }
}

export const ballotsRow: Measure = ({ truth }) => kit.count('Ballots started', truth.ballotCount)

export const valuesChosenRow: Measure = ({ truth }) =>
  kit.count('Values chosen for x', truth.registers.x?.chosen.length ?? 0)
