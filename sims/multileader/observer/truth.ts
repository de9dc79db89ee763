// The observer's state. It follows each region's log, and keeps its own counts rather than trusting the region's clocks.

import type * as kit from '../../../src/kit/index.ts'
import { noIncidents } from '../../../src/kit/index.ts'
import { OPENING_BALANCE, type Vector, type Write } from '../protocol/writes.ts'
import type { Resolution } from '../settings.ts'
import type { System } from '../system.ts'

export interface RegionRecord {
  readonly id: kit.NodeId
  actor: string
  resolution: Resolution | null
  /** How much of the log has been observed, its writes by actor, and their highest Lamport time. */
  logLength: number
  counts: Record<string, number>
  lamport: number
  /** The `seq` of the actor's latest acknowledged write. */
  ackedSeq: number
  /** By key, the writes that the region's value is made from. */
  held: Record<string, Write[]>
  /** The adds in its log that no remove has observed, and the items that its cart shows without one. */
  adds: readonly Write[]
  resurrected: readonly (number | string)[]
  rounds: number
  /** What the regions had at an anti-entropy round without faults. This region must catch up with it. */
  target: { readonly atUs: number; readonly vector: Vector } | null
}

/** An accepted write, and the request ids of the writes that its value was computed from. */
export interface Lineage {
  readonly write: Write
  readonly parents: readonly number[]
  /** The home region accepted it, with a counter and while it approved all withdrawals. */
  readonly isCoordinated: boolean
}

export interface Truth {
  regions: RegionRecord[]
  /** These four are indexed by request id. `references` is explained in lineage.ts. */
  lineage: (Lineage | null)[]
  references: number[]
  isDebited: boolean[]
  /** A region has merged it by last write wins, so it may have been dropped under any later strategy too. */
  isDroppable: boolean[]
  /** By key, the latest acknowledged write of each actor. */
  acked: Record<string, Readonly<Record<string, Write>>>
  /** By client, its request in progress and what had been acknowledged when it began. */
  pending: Record<kit.NodeId, { readonly id: number; readonly acked: Readonly<Record<string, Write>> } | null>
  /** The opening balance and all deposits, less the withdrawals that were acknowledged or replicated. */
  balance: number
  lowestBalance: number
  maxSyncUs: number
  /** By actor, its latest debited withdrawal that was not coordinated. It excuses an approval that had not seen it. */
  uncoordinated: Record<string, number>
  wrong: kit.WrongOperation[]
  conflictingReads: kit.Incidents
  duplicateWrites: kit.Incidents
  resurrections: kit.Incidents
  overdrafts: kit.Incidents
}

/** What every check is given. */
export interface Scope {
  readonly truth: Truth
  readonly world: kit.WorldView<System>
  readonly report: kit.Report<System>
}

/** Wrong answers are routine here, so unlike the kit's version this does not search the list for an earlier mark. */
export function markWrong(
  { truth, world }: Scope,
  answer: Omit<kit.WrongOperation, 'incident'>,
  explanation: string | null,
): void {
  truth.wrong.push(Object.freeze({ incident: { row: world.row, atUs: world.nowUs, explanation }, ...answer }))
}

export function unmarkLost({ wrong }: Truth, id: number): void {
  const index = wrong.findLastIndex(({ operation }) => operation === id)
  if (index >= 0) wrong.splice(index, 1)
}

export function startTruth(nodes: readonly kit.NodeView[]): Truth {
  return {
    regions: nodes.filter(({ process }) => process === 'leader').map(({ id }) => startRegion(id)),
    lineage: [],
    references: [],
    isDebited: [],
    isDroppable: [],
    acked: {},
    pending: {},
    balance: OPENING_BALANCE,
    lowestBalance: OPENING_BALANCE,
    maxSyncUs: 0,
    uncoordinated: {},
    wrong: [],
    conflictingReads: noIncidents(),
    duplicateWrites: noIncidents(),
    resurrections: noIncidents(),
    overdrafts: noIncidents(),
  }
}

function startRegion(id: kit.NodeId): RegionRecord {
  return {
    id,
    actor: id,
    resolution: null,
    logLength: 0,
    counts: {},
    lamport: 0,
    ackedSeq: 0,
    held: {},
    adds: [],
    resurrected: [],
    rounds: 0,
    target: null,
  }
}
