// The invariants of payments: a confirmed payment is charged exactly once, and every charge is on record.

import { S } from '../../../../src/kit/util/time.ts'
import { GRACE_US } from '../../model/actions/population.ts'
import { numberOf } from '../../model/actions/request.ts'
import { isIdSource, listIn, PENDING } from '../../model/actions/rows.ts'
import { type Accessed, isConfirmed, type Recorded, type Request, writesOf } from './history.ts'
import { explainWith, type Invariant } from './invariant.ts'

const chargesOf = (payment: Request): Accessed[] =>
  writesOf(payment).filter(({ holder }) => holder === 'provider')

export const doubleCharges: Invariant = {
  action: 'pay',
  noun: 'double charge',
  check: ({ requestsOf }) =>
    requestsOf('pay').flatMap((payment) => {
      const [first, second] = chargesOf(payment)
      if (second === undefined) return []
      const summary = `Payment ${numberOf(payment.id)} was charged twice.`
      const text = explainSecondCharge(first!, second)
      return { at: second, explain: () => explainWith(summary, { text }, [payment]) }
    }),
}

function explainSecondCharge(first: Accessed, { box, key, access, hasIdempotencyKeys }: Accessed): string {
  if (key !== first.key)
    return `The second call to ${box} had a new idempotency key. The key must belong to the payment, not to the attempt.`
  if (access.operation === 'insert')
    return `${box} no longer had the idempotency key when the call was repeated.`
  if (hasIdempotencyKeys)
    return `${box} has idempotency keys, but the second call was not a retry of the first.`
  return `The call to ${box} was repeated without an idempotency key. Without one, an unanswered call may have gone through, or may still do so after any check.`
}

export const missingCharges: Invariant = {
  action: 'pay',
  noun: 'missing charge',
  check: ({ requestsOf, deadlineFor }) =>
    requestsOf('pay')
      .filter(isConfirmed)
      .flatMap((payment) => {
        const at = deadlineFor(payment.told!)
        if (at === undefined || chargesOf(payment).some(({ row }) => row <= at.row)) return []
        const wasSkipped = payment.events.some(({ data }) => data.verdict === 'confirmed')
        const summary = `Payment ${numberOf(payment.id)} was confirmed, but had not been charged ${GRACE_US / S} s later.`
        const text = wasSkipped ? 'It found its own record and skipped the charge.' : ''
        return { at, explain: () => explainWith(summary, { text }, [payment]) }
      }),
}

/** A retry that finds the payment's row shows that it is on record, too. A row that expires is no record. */
function showsRecord(event: Recorded): boolean {
  if (event.kind !== 'accessed' || event.holder !== 'database' || isIdSource(event.key)) return false
  return event.result?.writer === event.data.request && event.result.expiresUs === undefined
}

export const unrecordedCharges: Invariant = {
  action: 'pay',
  noun: 'unrecorded charge',
  check: ({ requestsOf, deadlineFor }) =>
    requestsOf('pay').flatMap((payment) => {
      const [charge] = chargesOf(payment)
      const at = charge && deadlineFor(charge)
      if (at === undefined || payment.events.some((event) => event.row <= at.row && showsRecord(event)))
        return []
      const summary = `Payment ${numberOf(payment.id)} was charged, but ${GRACE_US / S} s later no database had confirmed a permanent record of it.`
      const text = 'The charge did not wait for a database write without a TTL.'
      return { at, explain: () => explainWith(summary, { text }, [payment]) }
    }),
}

const showsResult = (event: Recorded): boolean =>
  event.kind === 'accessed' &&
  showsRecord(event) &&
  (listIn(event.result!.value).at(-1) ?? event.result!.value) !== PENDING

export const stuckPayments: Invariant = {
  action: 'pay',
  noun: 'stuck payment',
  check: ({ requestsOf, deadlineFor, events }) =>
    requestsOf('pay')
      .filter(isConfirmed)
      .flatMap((payment) => {
        const [charge] = chargesOf(payment)
        const at = charge && deadlineFor(charge)
        if (at === undefined || payment.events.some((event) => event.row <= at.row && showsResult(event)))
          return []
        const summary = `Payment ${numberOf(payment.id)} was confirmed and charged, but ${GRACE_US / S} s later no database showed it as charged.`
        return { at, explain: () => explainWith(summary, { text: explainStuck(payment, events) }, [payment]) }
      }),
}

/** If any payment was marked as charged, the flow has the step that does it. */
function explainStuck({ events }: Request, history: readonly Recorded[]): string {
  if (!history.some(showsResult))
    return 'Only a write without a TTL that follows the provider’s response records the result.'
  return events.some(({ kind }) => kind === 'stopped')
    ? 'A retry found its own record and skipped that write.'
    : ''
}
