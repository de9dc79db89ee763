// One request on its way through a system under load, and where requests spend their time. Both are read from what happened.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { Trace } from '../../engine/trace.ts'
import type { WhyNotQuestion } from '../explain/question.ts'
import type { PictureView } from '../system/sim.ts'

/** One of those that ended lately, the latest to begin, or any by its number. */
export type WhichRequest = 'typical' | 'slowest' | 'refused' | 'next' | number

export interface Stretch {
  readonly fromUs: number
  /** null: it goes on. */
  readonly untilUs: number | null
}

/** At one box. */
export interface RequestStop {
  readonly node: string
  readonly way: Stretch
  readonly waits: Stretch | null
  readonly works: Stretch | null
  /** From then on nobody waits for it any more; null while somebody does. */
  readonly goneUs: number | null
  /** Why it was turned away here: "the queue is full". */
  readonly refusal: string | null
}

export interface RequestTry {
  readonly number: number
  readonly sentUs: number
  /** In the order in which it came to them. */
  readonly stops: readonly RequestStop[]
}

export interface RequestPicture {
  readonly number: number
  readonly users: string
  readonly wantedUs: number
  /** When the user was answered or gave up; null while neither. */
  readonly endedUs: number | null
  /** "there was no answer in time"; null for an answered one, and while it is open. */
  readonly failure: string | null
  readonly tries: readonly RequestTry[]
}

/** A part of the time that users waited. */
export interface TimeShare {
  /** "waiting at db" */
  readonly what: string
  readonly share: number
}

export interface RequestReport {
  /** null where there is none of that kind. */
  readonly request: RequestPicture | null
  /** Of all who were answered or gave up in the last second, the largest first. */
  readonly shares: readonly TimeShare[]
}

/** A run up to the moment on show. */
export interface RequestLook<S extends SystemTypes = AnySystem> {
  /** It may go on behind `row`, which is not to be known. */
  readonly trace: Trace
  readonly row: number
  readonly view: PictureView<S>
}

export interface Requests<S extends SystemTypes = AnySystem> {
  readonly report: (look: RequestLook<S>, which: WhichRequest) => RequestReport
  /** Why the slowest took so long; null if none did. */
  readonly whySlow: (look: RequestLook<S>) => WhyNotQuestion | null
}
