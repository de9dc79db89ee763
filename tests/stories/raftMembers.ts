// What sentences about members, snapshots and reads are asked of a moment. It is read off the nodes and messages, where the
// stories mostly go by notes.

import { lastLogIndex } from '../../sims/raft/protocol/log.ts'
import type { Json } from '../../src/engine/json.ts'
import type { Fact, Moment } from './facts.ts'
import { actor, deliveries, indexOf, leads, servers } from './raftMoments.ts'

export const param = (m: Moment, nth: number): number => Number(m.told.params![nth])
export const last = (m: Moment, id: string): number => lastLogIndex(m.node(id).disk)
export const term = (m: Moment, id: string): number => m.node(id).disk.currentTerm
export const x = (m: Moment, id: string): Json => m.node(id).memory.machine.values.x
export const votersAt = (m: Moment, id: string): string => m.node(id).memory.configuration.voters.join(' ')

export function planned(intervention: string): Fact {
  return ({ story, row }) => (story.intervention(intervention) ?? row) > row
}

export function down(id: string): Fact {
  return (m) => !m.node(id).up
}

export function leadsWith(m: Moment, id: string, voters: string): boolean {
  return leads(m.node(id)) && votersAt(m, id) === voters
}

export function isLearner(m: Moment, at: string, id: string): boolean {
  return m.node(at).memory.configuration.learners.includes(id)
}

/** For the leader that the sentence names, a majority is so many of so many. */
export function needs(m: Moment, majority: number, voters: number): boolean {
  const count = actor(m).memory.configuration.voters.length
  return (
    leads(actor(m)) &&
    m.story.follows('quorumTooSmall') &&
    count === voters &&
    Math.floor(count / 2) + 1 === majority
  )
}

export function isFull(m: Moment, id: string): boolean {
  return m.node(id).disk.log.length === m.node(id).plan.logLimit
}

/** The write of this value gets its OK in this event, after the time that the sentence gives. */
export function waited(value: number): Fact {
  return (m) =>
    m.operations.some(
      (one) =>
        one.value === value &&
        one.outcome === 'ok' &&
        one.completedRow === m.row &&
        one.invokedUs === m.atUs - param(m, 0),
    )
}

export function hasRead(value: Json): Fact {
  return (m) =>
    m.operations.some(
      ({ f, result, completedRow }) => f === 'read' && result === value && completedRow === m.row,
    )
}

/** The type of the message that arrives in this event. */
export function arrived({ trace, row }: Moment): string {
  return trace.messageAt(trace.message(row)).message.type
}

/** Nothing sent from now on gets from one to the other in the next 100 ms. */
export function isCut(m: Moment, a: string, b: string): boolean {
  return !deliveries(m).some(
    ({ from, to, endRow }) =>
      [from, to].every((id) => id === a || id === b) && m.trace.atUs(endRow) < m.atUs + 100_000,
  )
}

/** The servers whose disks have x=1. */
export function holdersOfX(m: Moment): string {
  return servers(m)
    .filter((node) => indexOf(node, 'x', 1) > 0 || node.disk.snapshot?.machine.values.x === 1)
    .map(({ id }) => id)
    .join(' ')
}

export function dropsX(m: Moment): boolean {
  return indexOf(m.story.node('n2', m.row - 1), 'x', 1) > 0 && indexOf(m.node('n2'), 'x', 1) === 0
}

export function isLongestGap({ story }: Moment, fromUs: number, gapUs: number): boolean {
  const gaps: number[] = []
  for (let atUs = fromUs; atUs < story.endUs; atUs += gaps.at(-1)!)
    gaps.push((story.first('committed', undefined, atUs + 1)?.atUs ?? story.endUs) - atUs)
  return Math.max(...gaps) === gapUs
}
