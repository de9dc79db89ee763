// Snapshots from which reruns can start. A timeline's checkpoints become sparse in a long run, so extra snapshots are
// saved for the last few seconds of the actual run, where the user usually acts.

import type { Snapshot } from '../../../engine/snapshot.ts'
import type { World } from '../../../engine/world.ts'
import type { Checkpoint } from '../../run/timeline/timeline.ts'

const MAX_SNAPSHOTS = 24
/**
 * States larger than this are not snapshotted, because replaying from a checkpoint costs no more than copying such a
 * state.
 */
const MAX_MUTABLE_BYTES = 2_000_000

export class StartPoints {
  checkpoints: readonly Checkpoint[] = []
  private recent: { readonly us: number; readonly snapshot: Snapshot }[] = []

  /** Saves a snapshot, unless the state is too large. `world` must have run all events up to `us`. */
  keep(world: World, us: number): void {
    if (world.stateSize.mutableBytes > MAX_MUTABLE_BYTES) return
    this.recent = [...this.recent.slice(1 - MAX_SNAPSHOTS), { us, snapshot: world.snapshot() }]
  }

  dropAfter(us: number): void {
    this.recent = this.recent.filter((each) => each.us <= us)
  }

  /**
   * Returns the latest snapshot of the actual run that contains no event after `us`; null to start from the beginning.
   */
  find(us: number): Snapshot | null {
    const own = this.recent.findLast((each) => each.us <= us)?.snapshot
    const shared = this.checkpoints.findLast((each) => each.rows > 0 && each.us < us)?.snapshot
    return (own !== undefined && own.rows >= (shared?.rows ?? 0) ? own : shared) ?? null
  }
}
