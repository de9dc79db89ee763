// Traces each "suspect" or "dead" entry to the failed probe that started it. Gossip does not carry this, so the observer does.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Entry } from '../system.ts'
import type { Truth } from './observer.ts'

/** The first accusation of one incarnation of a member. */
export interface Claim extends Entry {
  readonly by: NodeId
  readonly atUs: number
}

export interface Source {
  readonly claim: Claim
  /** False if the holder's own probe failed. */
  readonly isHeard: boolean
}

const MAX_CLAIMS_PER_MEMBER = 8

/** Call it before the holder's previous entry is replaced in `truth`. */
export function traceEntry(
  truth: Truth,
  holder: NodeId,
  entry: Entry,
  isProbed: boolean,
  nowUs: number,
): void {
  const { member, incarnation } = entry
  const holdsIt = ({ entries }: Truth['members'][string]): boolean =>
    entries[member]!.status !== 'alive' && entries[member]!.incarnation === incarnation
  const seen = truth.members[holder]!
  if (holdsIt(seen)) return
  const claims = truth.claims[member] ?? []
  let claim = claims.find((each) => each.incarnation === incarnation)
  // Restarts reset incarnations, so a claim that nobody holds any more can be made again.
  if (isProbed && (claim === undefined || !Object.values(truth.members).some(holdsIt))) {
    const others = claims.filter((each) => each.incarnation !== incarnation)
    claim = Object.freeze({ ...entry, by: holder, atUs: nowUs })
    truth.claims[member] = [...others, claim].slice(-MAX_CLAIMS_PER_MEMBER)
  }
  if (claim === undefined) delete seen.sources[member]
  else seen.sources[member] = Object.freeze({ claim, isHeard: !isProbed })
}
