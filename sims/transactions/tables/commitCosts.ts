// Measures the cost of a commit in messages, forced writes and delays, and compares it with the literature. Mohan,
// Lindsay and Obermarck, and later Lampson and Lomet, assume that the coordinator is separate from the n writing
// participants, and count acks. Gray and Lamport start counting at the vote of the last participant to finish its work,
// and do not count acks. The Paxos Commit rows follow Gray and Lamport.

import type { Table, TableRow } from '../../../src/kit/index.ts'
import { exact, measure } from './costs.ts'
import { paxosRows } from './paxosCosts.ts'

const FULL = [2, 3, 4, 5, 6, 7, 8, 9, 10]
const SHORT = [2, 3, 10]

export const commitCosts: Table = {
  id: 'commit-costs',
  title: 'What a commit costs on n sites',
  source:
    'Mohan, Lindsay and Obermarck 1986 and Lampson and Lomet 1993 (presumptions); Gray and Lamport 2006 (the others)',
  rows(effort) {
    const sizes = effort === 'full' ? FULL : SHORT
    return [presumptionRows, readerRows, grayRows, paxosRows].flatMap((rowsOf) => sizes.flatMap(rowsOf))
  },
}

/**
 * Published costs by presumption and outcome: messages, the coordinator's forced writes, and the forced writes of all n
 * participants. In the abort cases, the last participant votes no.
 */
const PUBLISHED: readonly (readonly [
  presumption: string,
  isCommit: boolean,
  of: (n: number) => readonly number[],
])[] = [
  ['nothing', true, (n) => [4 * n, 1, 2 * n]],
  ['abort', true, (n) => [4 * n, 1, 2 * n]],
  ['commit', true, (n) => [3 * n, 2, n]],
  ['nothing', false, (n) => [4 * n - 2, 1, 2 * n - 1]],
  ['abort', false, (n) => [3 * n - 1, 0, n - 1]],
  ['commit', false, (n) => [4 * n - 2, 1, 2 * n - 1]],
]

function presumptionRows(n: number): TableRow[] {
  return PUBLISHED.flatMap(([presumption, isCommit, of]) => {
    const costs = measure({ sites: n, settings: { presumption }, isRefused: !isCommit })
    const published = of(n)
    const what = `presumed ${presumption}, ${isCommit ? 'commit' : 'abort'}, n=${n}`
    return [
      exact(`${what}: messages`, costs.messages, published[0]!),
      exact(`${what}: forced by the coordinator`, costs.coordinator, published[1]!),
      exact(`${what}: forced by participants`, costs.participants, published[2]!),
    ]
  })
}

/** A read-only transaction takes one round and logs nothing. */
function readerRows(n: number): TableRow[] {
  const { messages, records } = measure({ sites: n, settings: {}, wish: 'audit' })
  return [
    exact(`presumed abort, read-only, n=${n}: messages`, messages, 2 * n),
    exact(`presumed abort, read-only, n=${n}: records`, records, 0),
  ]
}

function grayRows(n: number): TableRow[] {
  const apart = measure({ sites: n, settings: { workOrder: 'inOrder', lastVotes: true } })
  const beside = measure({ sites: n, settings: { place: 'beside' } })
  return [
    exact(`apart, n=${n}: messages without acks`, apart.messages - apart.acks, 3 * n - 1),
    exact(`apart, n=${n}: delays`, apart.delays, 4),
    exact(`apart, n=${n}: stable writes`, apart.stable, n + 1),
    exact(`apart, n=${n}: write delays`, apart.writeDelays, 2),
    exact(`beside, n=${n}: messages without acks`, beside.messages - beside.acks, 3 * n - 3),
    exact(`beside, n=${n}: delays`, beside.delays, 3),
    exact(`beside, n=${n}: stable writes`, beside.stable, n + 1),
    exact(`beside, n=${n}: write delays`, beside.writeDelays, 2),
  ]
}
