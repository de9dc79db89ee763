// Provides the stage with data from just before the playhead: the earlier state of the node cards, and the complete
// contents of messages. Each of these two kinds of data is replayed in a separate `World`, so that no world has to
// rewind during playback.

import type { Message } from '../../../kit/engineTypes.ts'
import type { DrawnNode } from '../../../kit/pictures/picture.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { pictureView } from './clusterOf.ts'

const MAX_CACHED_MESSAGES = 500

export class RecentPast {
  private readonly sim: Sim
  private readonly timeline: Timeline
  private cards: { readonly row: number; readonly nodes: readonly DrawnNode[] } | null = null
  private readonly messages = new Map<number, Message | undefined>()

  constructor(sim: Sim, timeline: Timeline) {
    this.sim = sim
    this.timeline = timeline
  }

  cardsAt(row: number): readonly DrawnNode[] {
    if (this.cards?.row !== row) {
      const view = pictureView(this.timeline.at(row, undefined, 'cards'), null)
      this.cards = { row, nodes: this.sim.picture({ ...view, isBrief: true }).nodes }
    }
    return this.cards.nodes
  }

  /**
   * Recovers a message's full contents by replay, because the trace stores only the lengths of the lists in a message.
   * To minimize replaying, callers should ask for messages in ascending id order.
   */
  completeMessage(id: number): Message | undefined {
    const { messages, timeline } = this
    if (!messages.has(id)) {
      if (messages.size > MAX_CACHED_MESSAGES) messages.clear()
      const world = timeline.at(timeline.trace.messageAt(id).sentRow, undefined, 'messages')
      for (const flight of world.inFlight()) messages.set(flight.id, flight.message)
      if (!messages.has(id)) messages.set(id, undefined)
    }
    return messages.get(id)
  }
}
