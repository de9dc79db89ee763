// Drops a read model and rebuilds it from the log, in order to repair it, change its schema, or see the state as of an
// earlier event. During the rebuild, readers see the partially built model. In 'beside' mode, they see the old model
// until the new one is ready.

import { EMPTY } from './readModel.ts'
import { releaseReads } from './reads.ts'
import { isAtStop, type ProjectorCtx, type State } from './state.ts'

/** Discards all state that can be derived from the log. The caller must sync the disk. */
export function rebuild(state: State, stopAt: number | null, ctx: ProjectorCtx): void {
  const { disk, memory } = state
  const { model } = disk
  const balances = ctx.broken.rebuildsOnTop === true ? model.balances : EMPTY.balances
  if (stopAt === null) ctx.note('drops', model.upTo)
  else ctx.note('goesBack', stopAt)
  ctx.write('old', ctx.settings.rebuild === 'beside' ? (disk.old ?? model) : null)
  ctx.write('model', { ...EMPTY, balances, generation: model.generation + 1 })
  ctx.write('offset', 0)
  ctx.write('isRebuilding', true)
  ctx.write('stopAt', stopAt)
  ctx.clearTimer('fetch')
  ctx.clearTimer('apply')
  Object.assign(memory, { pending: [], step: 'dropping', isAsking: false, isFirst: true, goal: -1 })
}

/**
 * Whether the rebuild is complete: it has reached either its stop offset or the end of the log as of the start of the
 * rebuild.
 */
export function isRebuilt({ disk, memory }: State): boolean {
  if (!disk.isRebuilding) return false
  return isAtStop(disk) || (memory.goal >= 0 && disk.offset >= memory.goal)
}

/** Completes a rebuild and switches reads to the rebuilt read model. */
export function endRebuild(state: State, ctx: ProjectorCtx): void {
  ctx.note('rebuilt', state.disk.offset)
  ctx.write('isRebuilding', false)
  ctx.write('old', null)
  ctx.sync()
  releaseReads(state, ctx)
}
