// A database that acknowledges writes from memory and saves them periodically, as Redis does. Its `disk` holds the
// current data, and a crash rolls that back to the latest save.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { Process } from '../../system.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'

interface Saving<Disk, Saved> {
  /** The result must be immutable. */
  save(disk: Disk): Saved
  rollBack(disk: Disk, saved: Saved): Disk
}

export interface PersistingMemory {
  saved?: unknown
  isSaveDue?: boolean
}

export function withPersistInterval<Memory extends PersistingMemory, Disk, Saved>(
  process: Process<Versions, Memory>,
  { save, rollBack }: Saving<Disk, Saved>,
): Process<Versions, Memory> {
  return {
    ...process,

    boot(disk, ctx) {
      const memory = process.boot(disk, ctx)
      if (boxPlan(ctx).persistIntervalUs !== undefined) memory.saved = save(disk as Disk)
      return memory
    },

    onSynced(state, ctx) {
      process.onSynced?.(state, ctx)
      scheduleSave(state.memory, ctx)
    },

    onTimer(state, timer, ctx) {
      if (timer !== 'persist') return process.onTimer(state, timer, ctx)
      Object.assign(state.memory, { saved: save(state.disk as Disk), isSaveDue: false })
    },

    isInMemory: (plan) => boxPlan({ plan }).persistIntervalUs !== undefined,
    savedDisk: ({ disk, memory }) => rollBack(disk as Disk, memory.saved as Saved) as Versions,
  }
}

/** Only changed data is saved, at the end of the current interval. */
function scheduleSave(memory: PersistingMemory, ctx: LoadCtx): void {
  const { persistIntervalUs } = boxPlan(ctx)
  if (persistIntervalUs === undefined || memory.isSaveDue) return
  memory.isSaveDue = true
  ctx.setTimer('persist', persistIntervalUs - (ctx.now() % persistIntervalUs))
}
