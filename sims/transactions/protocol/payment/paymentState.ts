// A site's payment state: the records that it logs before calling the provider, and the calls in progress.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Event, Step, Undo } from '../messages.ts'

/** The record that a site logs before it requests a payment from the provider. */
export type PaymentRecord = {
  readonly role: 'payment'
  readonly tx: string
  readonly isForced: boolean
  /** The name of the saga step or of the transaction. */
  readonly name: string
} & (
  | { readonly kind: 'charging'; readonly from: NodeId; readonly message: Step | Undo | Event }
  | { readonly kind: 'holding' | 'settled'; readonly card: string; readonly amount: number }
)

/** A saga step's pending call to the provider. */
export interface Payment {
  readonly card: string
  readonly amount: number
  readonly wants: 'charge' | 'refund'
  asks: number
  /** The call timed out, so it may or may not have taken effect. */
  isUnknown: boolean
  /** True if the provider has moved the money, but the site's rows are not updated yet. */
  isSettled: boolean
}

/** A transaction's payment authorization, from the request until it is captured or voided. */
export interface Hold {
  readonly tx: string
  key: string
  readonly card: string
  readonly amount: number
  wants: 'hold' | 'capture' | 'void'
  asks: number
  isHeld: boolean
  /** The request timed out, so the money may or may not be held. */
  isUnknown: boolean
  dueUs: number
}
