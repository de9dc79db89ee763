// What-if placement queries: how a scheme would place a given number of nodes and keys, and which keys would move if a
// node joined or left the cluster. The system's own placement code answers the queries, without affecting the run.

import type { PictureView } from '../system/sim.ts'
import type { RingPicture } from './ringPicture.ts'

export interface PlacementQuery {
  /**
   * The id of the scheme to evaluate. Schemes are queried one at a time, so that a long query does not block other
   * requests to the lab.
   */
  readonly scheme: string
  /** The number of nodes; null to use the run's current nodes. */
  readonly nodes: number | null
  /** Virtual nodes per node; null to use the run's setting. */
  readonly tokens: number | null
  /** The number of keys; null to use the run's keys. */
  readonly keys: number | null
  /**
   * The membership change to simulate. `latest` repeats the run's latest change. `leave` removes a node from the middle
   * of the list.
   */
  readonly change: 'latest' | 'join' | 'leave'
}

export interface PlacingPicture {
  readonly id: string
  readonly keys: number
  /** The placement before and after the change. It has key counts per node, but no individual keys. */
  readonly ring: RingPicture
  /**
   * The share of keys that moved unnecessarily. A move is unnecessary if both its source and its destination were
   * members before and after the change.
   */
  readonly needless: number
  /**
   * The most loaded node's load divided by the mean load, before and after the change. `sdOverMean` is the standard
   * deviation of the loads divided by their mean, after the change.
   */
  readonly maxOverMeanBefore: number
  readonly maxOverMean: number
  readonly sdOverMean: number
  /**
   * The largest fraction of the departing nodes' keys that any single node takes over. Null if the change removes no
   * node.
   */
  readonly heir: number | null
}

/**
 * Answers a key placement query. Returns null if no keys are assigned to nodes yet, or if the query is about the latest
 * change and the run has had no change.
 */
export type PlacementSimulator = (view: PictureView, ask: PlacementQuery) => PlacingPicture | null

export const MAX_PLACEMENT_QUERY = { nodes: 200, tokens: 500, keys: 1_000_000 }
