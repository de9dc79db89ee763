// Traces each "suspect" or "dead" entry back to the failed probe that caused it. Gossip messages do not carry this
// information, so the observer tracks it.

import { isCut, type NodeId } from '../../../src/kit/index.ts'
import type { Entry, World } from '../system.ts'
import type { Truth } from './observer.ts'

/** A report that a given incarnation of a member is suspect or dead. */
export interface Claim extends Entry {
  readonly by: NodeId
  readonly atUs: number
}

export interface Source {
  /** The member's own failed probe, or else the earliest claim that a connected peer holds. */
  readonly claim: Claim
  /** Whether the member learned of the claim from another member, rather than from its own failed probe. */
  readonly isHeard: boolean
}

const MAX_CLAIMS_PER_MEMBER = 8

/**
 * Records where an accusation in `holder`'s membership list came from. Must be called before the holder's previous
 * entry is replaced in `truth`.
 */
export function traceEntry(
  truth: Truth,
  holder: NodeId,
  entry: Entry,
  isProbed: boolean,
  world: World,
): void {
  const { nowUs } = world
  const { member, incarnation } = entry
  const holdsIt = ({ entries }: Truth['members'][string]): boolean =>
    entries[member]!.status !== 'alive' && entries[member]!.incarnation === incarnation
  const seen = truth.members[holder]!
  if (holdsIt(seen)) return
  const claims = truth.claims[member] ?? []
  let claim = claims.find((each) => each.incarnation === incarnation)
  // A restart resets a member's incarnation number, so the member can be suspected twice with the same number. The
  // second suspicion counts as a new claim if no member still believes the first.
  if (isProbed && (claim === undefined || !Object.values(truth.members).some(holdsIt))) {
    const others = claims.filter((each) => each.incarnation !== incarnation)
    claim = Object.freeze({ ...entry, by: holder, atUs: nowUs })
    truth.claims[member] = [...others, claim].slice(-MAX_CLAIMS_PER_MEMBER)
  }
  if (claim === undefined) delete seen.sources[member]
  else {
    // Each side of a partition can accuse the same member on its own.
    const [nearby] = Object.entries(truth.members)
      .flatMap(([id, peer]) =>
        holdsIt(peer) && !isCut(world, id, holder) ? (peer.sources[member]?.claim ?? []) : [],
      )
      .sort((a, b) => a.atUs - b.atUs)
    const own = isProbed ? Object.freeze({ ...entry, by: holder, atUs: nowUs }) : (nearby ?? claim)
    seen.sources[member] = Object.freeze({ claim: own, isHeard: !isProbed })
  }
}
