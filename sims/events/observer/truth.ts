// What the observer knows and no node can: what is really in each model, which events clients were told of and when, and
// what reads should have shown.

import type { NodeId, WrongAnswer } from '../../../src/kit/index.ts'
import type { Balances } from '../protocol/log.ts'
import type { Stretch } from '../protocol/readModel.ts'
import type { Ledger } from './ledger.ts'

export interface ModelMemo {
  generation: number
  made: readonly Stretch[]
  /** What its events make, and what its balances should be. */
  expected: Balances
  offset: number
  step: string
  /** Events up to its offset that are missing, and applications too many. */
  lost: number
  twice: number
  /** What settings have said since the model was begun: the offset first, the offset last, events applied unlooked at. */
  sawBefore: boolean
  sawAfter: boolean
  sawBlind: boolean
  /** It contains events that the log has since lost. */
  hasOrphans: boolean
  /** Since when readers are shown this model and no other, and how many events the latest of them was shown. */
  shownSinceUs: number
  shownUpTo: number
  /** When it last came further, or had nothing to do. */
  movedUs: number
  /** When the rebuild under way began; -1 for none. How long the longest took; -1 for none. */
  rebuildSinceUs: number
  rebuildUs: number
}

export interface ClientMemo {
  bornUs: number
  operation: number
  finished: number
  /** The last event that it had been told of in this life: now, and when its operation began. */
  own: number
  floor: number
}

export interface Wrong extends WrongAnswer {
  readonly operation: number
}

export interface Truth {
  readonly ledger: Ledger
  /** How many events the log has, what they make, and by "c1.5" which of them came of a command. */
  length: number
  balances: Balances
  commands: Record<string, number>
  /** By place in the log, from 0: when its client was told of the event; -1 if it was not. */
  told: number[]
  /** Acknowledged events that the writer's disk lost. */
  lostAfterAck: number
  /** How many events the writer has shown a reader. */
  shownUpTo: number
  models: Record<NodeId, ModelMemo>
  clients: Record<NodeId, ClientMemo>
  /** Reads answered. */
  reads: number
  wrong: Wrong[]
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
