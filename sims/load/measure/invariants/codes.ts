// The invariant of a URL shortener: every code that a user was given resolves to that user's URL.

import { group } from 'd3-array'
import { numberOf } from '../../model/actions/request.ts'
import { isIdSource, rowKey } from '../../model/actions/rows.ts'
import { explainCacheMiss, explainMissingWrite } from './claims.ts'
import { type Recorded, type Request, readsOf, writesOf } from './history.ts'
import {
  byDesign,
  bySubject,
  type Explanation,
  explainWith,
  type Invariant,
  type Reason,
  type Violation,
} from './invariant.ts'

/** Counts the URLs whose code was already another's, and the other codes that failed to resolve. */
export const brokenCodes: Invariant = {
  action: 'shorten',
  noun: 'broken code',
  check({ requestsOf, events }) {
    const given = requestsOf('shorten').filter(
      ({ answered }) => answered && answered.data.verdict !== 'declined',
    )
    const lookups = bySubject(requestsOf('resolve').filter(({ answered }) => answered))
    const owners = group(
      given.sort((a, b) => a.answered!.row - b.answered!.row),
      ({ answered }) => answered!.data.id ?? 0,
    )
    return [...owners].flatMap(([code, [owner, ...others]]): Violation[] => {
      if (others.length > 0)
        return others.map((other) => ({
          at: other.answered!,
          explain: () => explainDuplicate(code, owner!, other, events),
        }))
      const wrong = lookups.get(code)?.find(({ answered }) => answered!.data.value !== owner!.id)
      return wrong ? [{ at: wrong.answered!, explain: () => explainLookup(code, owner!, wrong) }] : []
    })
  },
}

const writeOf = (request: Request, code: number) =>
  writesOf(request).find(({ key }) => key === rowKey('code', code))

function explainDuplicate(
  code: number,
  first: Request,
  second: Request,
  history: readonly Recorded[],
): Explanation {
  const [a, b] = [writeOf(first, code), writeOf(second, code)]
  const effect: Reason =
    b?.access.operation === 'write'
      ? {
          text: `${readsOf(second).length > 0 ? 'The read did not see the other request’s write yet. ' : ''}A plain write then replaced the other URL.`,
        }
      : a && b
        ? explainMissingWrite(a, b)
        : { text: 'No insert rejected it before the response.' }
  const id = explainId(second, history)
  return explainWith(
    `Two URLs were given code ${code}.`,
    { ...id, ...effect, text: `${id.text} ${effect.text}` },
    [first, second],
  )
}

function explainId({ events, answered }: Request, history: readonly Recorded[]): Reason {
  const made = events.findLast((event) => event.kind === 'generated')
  if (answered!.data.id === undefined) return byDesign('No step generates an id before the response.')
  if (made?.generator === 'random') return byDesign('Random ids can collide.')
  if (made?.generator === 'snowflake')
    return {
      text: `The clock of ${made.node} went back, so its Snowflake generator repeated an id.`,
      cause: { kind: 'clock', node: made.node },
    }
  // The range may have been leased during another request.
  const source = (made ? history : events).find((event) => event.kind === 'accessed' && isIdSource(event.key))
  const text = made
    ? `${source!.box} lost its record of a range of ids that it had leased out, and leased the same ids again to ${made.node}.`
    : 'The counter handed out the same value twice.'
  return { text, ...(source && { cause: { kind: 'lostWrite', box: source.box } }) }
}

function explainLookup(code: number, owner: Request, lookup: Request): Explanation {
  const { value } = lookup.answered!.data
  const [write, read] = [writeOf(owner, code), readsOf(lookup).at(-1)]
  const requests = [owner, lookup]
  if (value !== undefined)
    return explainWith(
      `Code ${code} was given for URL ${numberOf(owner.id)}, but led to URL ${numberOf(Number(value))}, whose request had the same id.`,
      { text: '' },
      requests,
    )
  const cause =
    write === undefined || write.row > lookup.answered!.row
      ? { text: 'Nothing had stored it under that code.' }
      : write.result!.expiresUs !== undefined
        ? byDesign('Its row has a TTL.')
        : read?.key !== write.key
          ? (explainCacheMiss(writesOf(owner), lookup) ?? {
              text: `The lookup did not get its row from ${write.box}.`,
            })
          : explainMissingWrite(write, read)
  return explainWith(`Code ${code} was confirmed, but then not found.`, cause, requests)
}
