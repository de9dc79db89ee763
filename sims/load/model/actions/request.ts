// What a request with an action carries from component to component.

import type { ActionId } from '../../../../src/design/actions.ts'
import { REQUESTS_PER_SENDER } from '../../../../src/design/rowKeys.ts'
import type { LastRead, Value } from './rows.ts'

export interface RequestData {
  readonly action: ActionId
  /** Unique in the run, and the same in every retry. It also stands for the request's URL, rider, message or post. */
  readonly request: number
  /** The item, driver, code, conversation, user or author that the request is about. */
  readonly subject: number
  /** The latest generated id or sequence number. */
  readonly id?: number
  /** The subject's value as last read, and the revision of the last row read. */
  readonly value?: Value
  readonly revision?: number
  readonly $meta?: LastRead
  /** In a job of a fan-out, the follower whose feed it updates. */
  readonly follower?: number
  /** Set once the payment provider has responded to a charge. */
  readonly isCharged?: true
  /** Set if a read at the provider found an earlier charge. */
  readonly wasFoundCharged?: true
  readonly conflicts?: number
  /** Set once the result is decided, so that the remaining steps are skipped. */
  readonly verdict?: 'confirmed' | 'declined'
}

export function requestId(n: number, sender: number): number {
  return sender * REQUESTS_PER_SENDER + n
}

/** The number under which the trace shows the request. */
export function numberOf(request: number): number {
  return request % REQUESTS_PER_SENDER
}
