// The invariant of a URL shortener: every code that a user was given resolves to that user's URL.

import { numberOf } from '../data/request.ts'
import { rowKey } from '../data/rows.ts'
import { explainMissingWrite } from './claims.ts'
import { type Request, readsOf, writesOf } from './history.ts'
import { bySubject, type Explanation, groupBy, type Invariant, type Violation } from './invariant.ts'

/** Counts the URLs whose code was already another's, and the other codes that failed to resolve. */
export const brokenCodes: Invariant = {
  action: 'shorten',
  noun: 'broken code',
  check({ requestsOf }) {
    const given = requestsOf('shorten').filter(
      ({ answered }) => answered && answered.data.verdict !== 'declined',
    )
    const lookups = bySubject(requestsOf('resolve').filter(({ answered }) => answered))
    const owners = groupBy(
      given.sort((a, b) => a.answered!.row - b.answered!.row),
      ({ answered }) => answered!.data.id ?? 0,
    )
    return [...owners].flatMap(([code, [owner, ...others]]): Violation[] => {
      if (others.length > 0)
        return others.map((other) => ({
          at: other.answered!,
          explain: () => explainDuplicate(code, owner!, other),
        }))
      const wrong = lookups.get(code)?.find(({ answered }) => answered!.data.value !== owner!.id)
      return wrong ? [{ at: wrong.answered!, explain: () => explainLookup(code, owner!, wrong) }] : []
    })
  },
}

const writeOf = (request: Request, code: number) =>
  writesOf(request).find(({ key }) => key === rowKey('code', code))

function explainDuplicate(code: number, first: Request, second: Request): Explanation {
  const [a, b] = [writeOf(first, code), writeOf(second, code)]
  const effect =
    b?.access.operation === 'write'
      ? 'A plain write then replaced the other URL.'
      : a && b
        ? explainMissingWrite(a, b)
        : 'No insert rejected it before the response.'
  return {
    text: `Two URLs were given code ${code}. ${explainId(second)} ${effect}`,
    requests: [first, second],
  }
}

function explainId({ events, answered }: Request): string {
  const made = events.findLast(({ kind }) => kind === 'generated')
  if (answered!.data.id === undefined) return 'No step generates an id before the response.'
  if (made?.kind !== 'generated') return 'The counter handed out the same value twice.'
  if (made.generator === 'random') return 'Random ids can collide.'
  return made.generator === 'snowflake'
    ? `The clock of ${made.node} went back, so its Snowflake generator repeated an id.`
    : `${made.node} leased a range that had been leased before: the database did not have the earlier lease.`
}

function explainLookup(code: number, owner: Request, lookup: Request): Explanation {
  const { value } = lookup.answered!.data
  const [write, read] = [writeOf(owner, code), readsOf(lookup).at(-1)]
  const requests = [owner, lookup]
  if (value !== undefined)
    return {
      text: `Code ${code} was given for URL ${numberOf(owner.id)}, but led to URL ${numberOf(Number(value))}, whose request had the same id.`,
      requests,
    }
  const cause =
    write === undefined || write.row > lookup.answered!.row
      ? 'Nothing had stored it under that code.'
      : write.result!.expiresUs !== undefined
        ? 'Its row has a TTL.'
        : read?.key !== write.key
          ? `The lookup did not get its row from ${write.box}.`
          : explainMissingWrite(write, read)
  return { text: `Code ${code} was confirmed, but then not found. ${cause}`, requests }
}
