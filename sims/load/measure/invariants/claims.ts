// Invariants of requests that compete for something scarce: units of stock, drivers and counter values.

import { group } from 'd3-array'
import type { ActionId } from '../../../../src/design/actions.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { subjectKey } from '../../model/actions/logic.ts'
import { SALE } from '../../model/actions/population.ts'
import { numberOf } from '../../model/actions/request.ts'
import { nameKey } from '../../model/actions/rows.ts'
import { describeAccess } from '../../model/actions/wording.ts'
import { type Accessed, isConfirmed, isDeclined, type Request, readsOf, writesOf } from './history.ts'
import {
  byDesign,
  bySubject,
  type Evidence,
  type Explanation,
  explainWith,
  type Invariant,
  inOrderTold,
  type Reason,
  type Violation,
} from './invariant.ts'

export const oversold: Invariant = {
  action: 'buy',
  noun: 'oversold unit',
  check: ({ requestsOf }) =>
    findExcess(
      bySubject(requestsOf('buy').filter(isConfirmed)),
      SALE.stock,
      (item) => `Item ${item} had ${SALE.stock} units, but buyer number ${SALE.stock + 1} was confirmed too.`,
    ),
}

export const doubleAssignments: Invariant = {
  action: 'request-ride',
  noun: 'double assignment',
  check: ({ requestsOf }) =>
    findExcess(
      bySubject(requestsOf('request-ride').filter(isConfirmed)),
      1,
      (driver) => `Two riders were promised driver ${driver}.`,
    ),
}

export const lostUpdates: Invariant = {
  action: 'count',
  noun: 'lost update',
  check({ requestsOf, isCountImplied }) {
    const counted = requestsOf('count')
      .filter((each) => isConfirmed(each) && each.told!.data.value !== undefined && claimsOf(each).length > 0)
      .filter((each) => !isCountImplied || !hasBlindWrite(each))
    const groups = group(counted, ({ subject, told }) => `${subject} ${told!.data.value}`)
    return findExcess(groups, 1, (counter) => `Two requests were told the same value of counter ${counter}.`)
  },
}

export const falseSellOuts: Invariant = {
  action: 'buy',
  noun: 'false sell-out',
  check: (evidence) =>
    findFalseDeclines(
      evidence,
      'buy',
      SALE.stock,
      (item, rivals) =>
        `Item ${item} was reported sold out when at most ${rivals} of its ${SALE.stock} units could have been bought.`,
    ),
}

export const falseDeclines: Invariant = {
  action: 'request-ride',
  noun: 'false decline',
  check: (evidence) =>
    findFalseDeclines(
      evidence,
      'request-ride',
      1,
      (driver) => `A rider was declined, although no other rider could have driver ${driver}.`,
    ),
}

function claimsOf(request: Request): Accessed[] {
  return writesOf(request).filter(({ key }) => key === subjectKey(request.sent.data))
}

function hasBlindWrite(request: Request): boolean {
  return readsOf(request).length === 0 && claimsOf(request).some(({ access }) => access.operation === 'write')
}

function findExcess(
  groups: Map<unknown, Request[]>,
  supply: number,
  summarize: (subject: number) => string,
): Violation[] {
  return [...groups.values()].map(inOrderTold).flatMap((winners) =>
    winners.slice(supply).map(({ told, subject }) => ({
      at: told!,
      explain: () => explainExcess(summarize(subject), winners.slice(0, supply + 1)),
    })),
  )
}

const claimBeforeTold = (request: Request): Accessed | undefined =>
  claimsOf(request).find(({ row }) => row < request.told!.row)

function explainExcess(summary: string, winners: readonly Request[]): Explanation {
  const unbacked = winners.find((each) => claimBeforeTold(each) === undefined)
  if (unbacked === undefined) {
    const pair = findCollision(winners)
    return explainWith(summary, explainCollision(...pair), pair)
  }
  // Without a later change, the step was skipped or failed, and its place in the flow may be right.
  const advice = claimsOf(unbacked).length > 0 ? ' Respond, or call push, only after that step.' : ''
  const text = `Request ${numberOf(unbacked.id)} was confirmed before any of its steps had changed ${nameKey(subjectKey(unbacked.sent.data))}.${advice}`
  return explainWith(summary, { text }, [unbacked, winners.findLast((each) => each !== unbacked)!])
}

/** The first two requests that left the same value, and so took the same unit. Failing that, the last two. */
function findCollision(winners: readonly Request[]): readonly [Request, Request] {
  const groups = group(winners, (each) => claimsOf(each)[0]?.result?.value)
  const pair = [...groups.values()].find(({ length }) => length > 1)?.slice(0, 2) ?? winners.slice(-2)
  const rowOf = (request: Request) => claimBeforeTold(request)!.row
  return pair.sort((a, b) => rowOf(a) - rowOf(b)) as [Request, Request]
}

function explainCollision(first: Request, second: Request): Reason {
  const name = nameKey(subjectKey(first.sent.data))
  const [a, b] = [claimBeforeTold(first)!, claimBeforeTold(second)!]
  const { operation, by, min, max } = b.access
  const read = readsOf(second).findLast(({ key, row }) => key === b.key && row < b.row)
  if (operation === 'write' && read === undefined)
    return { text: `Request ${numberOf(second.id)} overwrote ${name} in ${b.box} without having read it.` }
  if (operation === 'write' && read!.row < a.row)
    return byDesign(
      `Requests ${numberOf(first.id)} and ${numberOf(second.id)} both read the row ${name} before either write took effect, and a plain write checks nothing.`,
    )
  if (b.result!.revision <= a.result!.revision) return explainMissingWrite(a, b)
  if (a.result!.expiresUs !== undefined && a.result!.expiresUs <= b.atUs)
    return byDesign(`The TTL of ${name} expired while it was still needed.`)
  if (operation === 'increment' && claimsOf(second).some(({ access }) => access.operation === 'write'))
    return byDesign(
      `The increment is atomic, but a plain write of ${name} can undo other requests’ increments.`,
    )
  if (operation === 'increment')
    return byDesign(
      `The increment by ${by} is atomic, but ${min === undefined && max === undefined ? 'has no minimum or maximum to stop it' : `its bound lets ${name} reach ${b.result!.value}`}.`,
    )
  return {
    text: `Request ${numberOf(second.id)} acted on a value of ${name} that did not reflect request ${numberOf(first.id)}${read ? `, which it read from ${read.node}` : ''}.`,
  }
}

export function explainMissingWrite(write: Accessed, later: Accessed): Reason {
  const start = `${write.node} acknowledged a write of ${nameKey(write.key)}`
  if (write.box !== later.box)
    return byDesign(`${start}, but the next request used ${later.box}, which did not have it.`)
  const text =
    write.node === later.node
      ? `${start}, but no longer had it for the next request.`
      : `${start} that ${later.node} did not have when it served the next request.`
  return { text, cause: { kind: 'lostWrite', box: write.box } }
}

/** Null unless the request missed a cache that had taken one of these writes. */
export function explainCacheMiss(writes: readonly Accessed[], { events }: Request): Reason | null {
  const miss = events
    .filter((event) => event.kind === 'missed')
    .find(({ key, box, row }) =>
      writes.some((write) => write.key === key && write.box === box && write.row < row),
    )
  if (miss === undefined) return null
  const { box, key, ttlUs } = miss
  return ttlUs === null
    ? {
        text: `${box} no longer had ${nameKey(key)}, and nothing restored it.`,
        cause: { kind: 'lostWrite', box },
      }
    : byDesign(
        `${nameKey(key)} had expired from ${box}, whose TTL is ${ttlUs / S} s, and nothing restored it.`,
      )
}

/** A request whose result is unknown may have succeeded, so it counts as a rival. */
function findFalseDeclines(
  { requestsOf }: Evidence,
  action: ActionId,
  supply: number,
  summarize: (subject: number, rivals: number) => string,
): Violation[] {
  return [...bySubject(requestsOf(action)).values()].flatMap((all) => {
    const rivals = all.filter((each) => !isDeclined(each))
    const exhaustedRow = rivals[supply - 1]?.sent.row ?? Number.POSITIVE_INFINITY
    return all
      .filter((each) => isDeclined(each) && each.told!.row < exhaustedRow)
      .map((declined) => ({
        at: declined.told!,
        explain: () =>
          explainDecline(
            declined,
            all,
            summarize(declined.subject, rivals.filter(({ sent }) => sent.row < declined.told!.row).length),
          ),
      }))
  })
}

/** The request's changes of its subject in the first component that took one. */
function listOwnClaims(request: Request): Accessed[] {
  return claimsOf(request).filter(({ box }, _, [first]) => box === first!.box)
}

function explainDecline(declined: Request, all: readonly Request[], summary: string): Explanation {
  const culprit = all.find((each) => listOwnClaims(each).length > Number(!isDeclined(each)))
  if (culprit === undefined)
    return explainWith(summary, byDesign('Check the condition of the step that declined it.'), [declined])
  return explainWith(summary, { text: explainWastedClaim(culprit) }, [...new Set([culprit, declined])])
}

function explainWastedClaim(request: Request): string {
  const [claim, second] = listOwnClaims(request) as [Accessed, Accessed?]
  const start = `Request ${numberOf(request.id)} changed ${nameKey(claim.key)}`
  if (second !== undefined) return `${start} more than once.${adviseOnRepeat(claim, second)}`
  const decline = request.events
    .filter((event) => event.kind === 'accessed')
    .findLast(
      ({ row, isRefused, access }) => row < request.told!.row && (isRefused || access.operation === 'read'),
    )
  const step = decline
    ? `: ${decline.node} ${describeAccess(decline)}.${adviseOnRepeat(claim, decline)}`
    : '.'
  return `${start} and was then declined itself${step}`
}

/** An idempotency key helps only if it is off, and `next` is a retry rather than another step of the flow. */
function adviseOnRepeat({ box, key, access, holder, hasIdempotencyKeys }: Accessed, next: Accessed): string {
  const isRead = next.access.operation === 'read'
  if (next.key !== key || !(isRead || (next.box === box && next.access.operation === access.operation)))
    return ''
  if (hasIdempotencyKeys)
    return isRead ? ` That read ends the retry before ${box} can check its idempotency key.` : ''
  const where =
    holder === 'memory'
      ? ', which only a database keeps. For Redis with a script, change its kind to Database ([as=database])'
      : ' (under More in its properties)'
  return ` ${box} needs an idempotency key to recognize a repeated request${where}.`
}
