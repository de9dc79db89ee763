// Where replays start. A timeline's checkpoints grow sparse in a long run, so the replay of the real run leaves
// snapshots of its latest seconds, which is where the user acts.

import type { Snapshot } from '../../../engine/snapshot.ts'
import type { World } from '../../../engine/world.ts'
import type { Checkpoint } from '../../run/timeline/timeline.ts'

const MAX_SNAPSHOTS = 24
/** Larger states are not copied: replaying from a checkpoint costs no more. */
const MAX_MUTABLE_BYTES = 2_000_000

export class StartPoints {
  checkpoints: readonly Checkpoint[] = []
  private recent: { readonly us: number; readonly snapshot: Snapshot }[] = []

  /** The world has run everything up to `us`. */
  keep(world: World, us: number): void {
    if (world.stateSize.mutableBytes > MAX_MUTABLE_BYTES) return
    this.recent = [...this.recent.slice(1 - MAX_SNAPSHOTS), { us, snapshot: world.snapshot() }]
  }

  dropAfter(us: number): void {
    this.recent = this.recent.filter((each) => each.us <= us)
  }

  /** The latest state of the real run in which nothing after `us` has happened; null for its start. */
  find(us: number): Snapshot | null {
    const own = this.recent.findLast((each) => each.us <= us)?.snapshot
    const shared = this.checkpoints.findLast((each) => each.rows > 0 && each.us < us)?.snapshot
    return (own !== undefined && own.rows >= (shared?.rows ?? 0) ? own : shared) ?? null
  }
}
