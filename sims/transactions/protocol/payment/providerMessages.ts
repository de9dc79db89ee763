// Messages between a site and the payment provider. The provider knows idempotency keys, cards and amounts, but not
// orders.

/**
 * The status of the charge under an idempotency key. 'onHold' means that the amount is authorized, and the shop has yet
 * to capture or void it. 'cancelled' means that a refund arrived before its charge, so the charge will never be made.
 */
export type ChargeStatus = 'onHold' | 'captured' | 'refunded' | 'voided' | 'declined' | 'cancelled'

/** Charges a card. Requests with the same idempotency key refer to the same charge. */
export interface Charge {
  readonly type: 'Charge'
  readonly key: string
  readonly card: string
  readonly amount: number
  /** Only authorize the amount, to be captured or voided later. */
  readonly isHold?: true
}

/** Captures the amount on hold under this idempotency key. */
export interface Capture {
  readonly type: 'Capture'
  readonly key: string
}

/**
 * Refunds the charge with this idempotency key. A charge that is only on hold is voided. A charge that has not arrived
 * yet is canceled in advance.
 */
export interface Refund {
  readonly type: 'Refund'
  readonly key: string
}

export interface Lookup {
  readonly type: 'Lookup'
  readonly key: string
}

/** The provider's reply to any request: the current status of the charge under the request's idempotency key. */
export interface ProviderReply {
  readonly type: 'Told'
  readonly key: string
  readonly asked: 'charge' | 'capture' | 'refund' | 'lookup'
  /** 'none' means that the provider has received nothing under this key. */
  readonly standing: ChargeStatus | 'none'
}

export type ProviderMessage = Charge | Capture | Refund | Lookup | ProviderReply
