// The observer's global state: the actual contents of each read model, when each event was acknowledged, and which
// reads were stale or wrong.

import type { NodeId, WrongAnswer } from '../../../src/kit/index.ts'
import type { Balances } from '../protocol/log.ts'
import type { EventRange } from '../protocol/readModel.ts'
import type { Ledger } from './ledger.ts'

export interface ModelMemo {
  generation: number
  made: readonly EventRange[]
  /** The fold of the events that the model applied, which its balances must equal. */
  expected: Balances
  offset: number
  step: string
  /** `lost` counts events up to the offset that were never applied. `twice` counts duplicate applications. */
  lost: number
  twice: number
  /**
   * Whether these settings were in effect since the model was started: offset committed first, offset committed last,
   * no deduplication.
   */
  sawBefore: boolean
  sawAfter: boolean
  sawBlind: boolean
  /** The model contains events that the log has since lost. */
  hasOrphans: boolean
  /** When this model began serving reads, and the highest event number that a reader has seen from it. */
  shownSinceUs: number
  shownUpTo: number
  /** When the projector last made progress or had nothing to do. */
  movedUs: number
  /** The start time of the current rebuild, and the duration of the longest rebuild. Both are -1 if there is none. */
  rebuildSinceUs: number
  rebuildUs: number
}

export interface ClientMemo {
  bornUs: number
  operation: number
  finished: number
  /**
   * The last event acknowledged to this client since it booted: now (`own`), and when its current operation began
   * (`floor`).
   */
  own: number
  floor: number
}

interface BadRead extends WrongAnswer {
  readonly operation: number
}

export interface Truth {
  readonly ledger: Ledger
  /** The log's length, the balances it folds to, and the event number of each command, keyed like "c1.5". */
  length: number
  balances: Balances
  commands: Record<string, number>
  /** By zero-based log position: when the event was acknowledged to its client, or -1 if it was not. */
  told: number[]
  /** Acknowledged events that the writer's disk lost. */
  lostAfterAck: number
  /** The highest event number that a read at the writer has reflected. */
  shownUpTo: number
  models: Record<NodeId, ModelMemo>
  clients: Record<NodeId, ClientMemo>
  /** The number of successful reads. */
  reads: number
  wrong: BadRead[]
  nextLookUs: number
}

export function freshModel(): ModelMemo {
  return {
    generation: 0,
    made: [],
    expected: {},
    offset: 0,
    step: '',
    lost: 0,
    twice: 0,
    sawBefore: false,
    sawAfter: false,
    sawBlind: false,
    hasOrphans: false,
    shownSinceUs: 0,
    shownUpTo: 0,
    movedUs: 0,
    rebuildSinceUs: -1,
    rebuildUs: -1,
  }
}
