// Computes the state changes made by the event at the playhead. The last result is cached, because it stays valid until
// the next event.

import type { NodeView } from '../../../kit/engineTypes.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { examineStep } from '../frame/examineStep.ts'
import type { FieldChange } from '../frame.ts'
import type { Timeline } from '../timeline/timeline.ts'

interface EventDiff {
  readonly changes: readonly FieldChange[]
  /** The state of the node that handles the event, as it was just before the event. */
  readonly before: NodeView | null
}

export const NO_CHANGES: EventDiff = { changes: [], before: null }

export class EventChanges {
  private readonly sim: Sim
  private readonly timeline: Timeline
  private last: { readonly row: number; readonly changed: EventDiff } | null = null

  constructor(sim: Sim, timeline: Timeline) {
    this.sim = sim
    this.timeline = timeline
  }

  at(row: number): EventDiff {
    if (row < 0) return NO_CHANGES
    if (this.last?.row !== row) this.last = { row, changed: this.lookAt(row) }
    return this.last.changed
  }

  /** Clears the cache. Call it when the run is recorded again. */
  forget(): void {
    this.last = null
  }

  private lookAt(row: number): EventDiff {
    const { trace } = this.timeline
    const world = this.timeline.at(row - 1, Math.max(0, trace.atUs(row) - 1))
    const node = world.nodes[trace.node(row)]!
    const nodes = trace.kind(row) === 'intervention' ? world.nodes : [node]
    const examined = examineStep(world, nodes, this.sim.readableState)
    const changes = examined.changes.filter(({ path }) => {
      const [part, field = ''] = path.split(/[.[]/)
      return part !== 'memory' || !this.sim.housekeeping?.includes(field)
    })
    return { changes, before: examined.before[nodes.indexOf(node)]! }
  }
}
