// A projector's state: the read model and the offset on disk, and the current batch in memory.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import type { Commit } from '../settings.ts'
import type { Ctx } from '../system.ts'
import type { Event } from './log.ts'
import type { ReadModel } from './readModel.ts'

export interface ProjectorDisk {
  readonly model: ReadModel
  /** The committed offset. After a restart, the projector resumes with the next event. */
  readonly offset: number
  /** The old model, which serves reads during a side-by-side rebuild. If this is null, `model` serves reads. */
  readonly old: ReadModel | null
  readonly isRebuilding: boolean
  /** The event number at which to stop, or null to keep following the log. */
  readonly stopAt: number | null
}

/** A read that waits until the model has applied `after` events. */
export interface ParkedRead {
  readonly client: NodeId
  readonly n: number
  readonly key: string
  readonly after: number
}

export interface ProjectorMemory {
  /** The number of the latest fetch request. */
  n: number
  isAsking: boolean
  /** True until the projector has learned the log's length after a boot or the start of a rebuild. */
  isFirst: boolean
  /** The batch being processed. `step` is its current stage. */
  pending: readonly Event[]
  step: 'idle' | 'committing' | 'applying' | 'storing' | 'dropping'
  /**
   * The commit mode for this batch. It stays the same even if the setting changes while the batch is being processed.
   */
  commit: Commit
  /** The log's length, as last reported by the writer. */
  end: number
  /** The offset at which a rebuild is complete, or -1 until it is known. */
  goal: number
  reads: ParkedRead[]
}

export type State = NodeState<ProjectorDisk, ProjectorMemory>
export type ProjectorCtx = Ctx<ProjectorDisk>

export function commitOf(ctx: ProjectorCtx): Commit {
  return ctx.broken.offsetFirst === true ? 'before' : ctx.settings.commit
}

export function servedModelOf({ model, old }: ProjectorDisk): ReadModel {
  return old ?? model
}

export function isAtStop({ stopAt, offset }: ProjectorDisk): boolean {
  return stopAt !== null && offset >= stopAt
}
