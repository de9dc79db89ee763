// What the event at the playhead changed. It is the same for every moment until the next event, so the last one is
// remembered.

import { planUnder } from '../../engine/plan.ts'
import { nodeIn, type Snapshot } from '../../engine/snapshot.ts'
import type { Sim } from '../../sim/define.ts'
import type { NodeView } from '../../sim/engineTypes.ts'
import { Microscope } from '../frame/inspect.ts'
import type { FieldChange } from '../frame.ts'
import type { Timeline } from '../timeline/timeline.ts'

interface Changed {
  readonly changes: readonly FieldChange[]
  /** The node it happened on, as it was before. */
  readonly before: NodeView | null
}

const NOTHING: Changed = { changes: [], before: null }

export class EventChanges {
  private readonly housekeeping: readonly string[]
  private readonly timeline: Timeline
  private readonly microscope: Microscope
  private last: { readonly row: number; readonly changed: Changed } | null = null

  constructor({ housekeeping = [] }: Sim, timeline: Timeline) {
    this.housekeeping = housekeeping
    this.timeline = timeline
    this.microscope = new Microscope(timeline.spec)
  }

  at(row: number): Changed {
    if (row < 0) return NOTHING
    if (this.last?.row !== row) this.last = { row, changed: this.lookAt(row) }
    return this.last.changed
  }

  /** The run is recorded anew. */
  forget(): void {
    this.last = null
  }

  private lookAt(row: number): Changed {
    const { spec, trace } = this.timeline
    const snapshot = this.timeline.snapshotAt(row - 1)
    const changes = this.microscope.look(snapshot).filter(({ path }) => {
      const [part, field = ''] = path.split(/[.[]/)
      return part !== 'memory' || !this.housekeeping.includes(field)
    })
    return { changes, before: nodeBefore(spec, snapshot, trace.node(row)) }
  }
}

function nodeBefore(spec: Timeline['spec'], snapshot: Snapshot, index: number): NodeView | null {
  const [node, saved] = [spec.nodes[index], nodeIn(snapshot, index)]
  if (node === undefined || saved === undefined) return null
  const { up, paused, ownPlan, disk, memory } = saved
  const plan = planUnder({ id: node.id, ownPlan }, snapshot.faults)
  return { id: node.id, process: node.process.name, up, paused, plan, disk, memory }
}
