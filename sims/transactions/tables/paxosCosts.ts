// Measures the cost of Paxos Commit against Gray and Lamport 2006, section 6. There are N participants and 2F+1
// acceptors, of which F+1 receive votes. The leader is on an acceptor's node. Acks and a node's messages to itself are
// not counted.
//
// Separate acceptors ("apart"): the participant that finishes last votes unprompted, which tells the leader, as an
// acceptor, to prepare the others. That makes N-1 prepare messages, N votes to F+1 acceptors each, F reports to the
// leader and N outcomes: N-1 + N(F+1) + F + N = NF+F+3N-1 messages in five delays. (The paper gets the same count with
// a request to the leader to begin, which doubles as a vote.) In faster Paxos Commit, F+1 acceptors notify the N
// participants directly, and the leader learns the outcome from the acks: N-1 + 2N(F+1) = 2NF+3N-1 messages in four
// delays.
//
// Co-located acceptors ("beside"): the first F+1 acceptors are on participants' nodes, so each sends and receives one
// message fewer: N-1 + (N-1)(F+1) + F + N-1 = N(F+3)-3 messages in four delays, or for the faster variant N-1 +
// 2(N-1)(F+1) = (N-1)(2F+3) in three.
//
// With F=0 the leader is the only acceptor and needs no phase 2b message. That removes the one delay that the faster
// variant could save, and the protocol reduces to two-phase commit.
//
// Stable writes: N prepare records and F+1 vote records. The decision is not forced, because it can be recovered. The
// leader's begin record, which serves only to deduplicate requests, is not part of the commit protocol and is not
// counted.

import type { TableRow } from '../../../src/kit/index.ts'
import { exact, measure } from './costs.ts'

const SURVIVES = [0, 1, 2]

export function paxosRows(n: number): TableRow[] {
  return SURVIVES.flatMap((f) => [...apartRows(n, f), ...(n > 2 * f ? besideRows(n, f) : [])])
}

function apartRows(n: number, f: number): TableRow[] {
  const settings = { workOrder: 'inOrder', lastVotes: true }
  return [
    ...rowsOf('apart', n, f, settings, n * f + f + 3 * n - 1, f === 0 ? 4 : 5),
    ...rowsOf('apart, faster', n, f, { ...settings, faster: true }, 2 * n * f + 3 * n - 1, 4),
  ]
}

function besideRows(n: number, f: number): TableRow[] {
  const settings = { place: 'beside' }
  return [
    ...rowsOf('beside', n, f, settings, n * (f + 3) - 3, f === 0 ? 3 : 4),
    ...rowsOf('beside, faster', n, f, { ...settings, faster: true }, (n - 1) * (2 * f + 3), 3),
  ]
}

function rowsOf(
  how: string,
  n: number,
  f: number,
  settings: Readonly<Record<string, string | boolean>>,
  messages: number,
  delays: number,
): TableRow[] {
  const bench = { sites: n, coordinators: 2 * f + 1 }
  const costs = measure({ ...bench, settings: { protocol: 'paxosCommit', survives: f, ...settings } })
  const what = `Paxos Commit ${how}, n=${n}, F=${f}`
  return [
    exact(`${what}: messages without acks`, costs.messages - costs.acks, messages),
    exact(`${what}: delays`, costs.delays, delays),
    exact(`${what}: stable writes`, costs.stable, n + f + 1),
    exact(`${what}: write delays`, costs.writeDelays, 2),
  ]
}
