// Whether two check-then-insert transactions double-book a room.

import type { Family } from '../../../src/kit/index.ts'
import { replyOf } from '../outcome.ts'
import { ERRORS, type Level } from '../protocol/sql.ts'
import { writeSkew as lesson } from '../scenarios/writeSkew.ts'
import type { System } from '../system.ts'
import {
  BEGIN,
  type Client,
  COMMIT,
  haveBothEnded,
  LEVELS,
  lockRow,
  type Step,
  setUpTurns,
  type Turn,
} from './turns.ts'

export interface Variables {
  readonly level: Level
  /** The row that each transaction first selects FOR UPDATE. */
  readonly lock: 'none' | 'newRow' | 'existingRow'
  /** When Bob's booking starts. Alice's starts at 10:00. */
  readonly slot: string
  readonly readsAll: boolean
}

const EXISTING_SLOT = '08:00'
const ALICE_SLOT = '10:00'
const FREE_SLOT = '14:00'

const ANSWERS = {
  overlap: 'He books, and the room is double-booked',
  apart: 'He books, with no overlap',
  declines: 'He sees Alice’s booking and inserts nothing',
  aborts: 'His transaction aborts',
}

const toMinutes = (slot: string): number => Number(slot.slice(0, 2)) * 60 + Number(slot.slice(3))

function addHours(slot: string, hours: number): string {
  return String(Number(slot.slice(0, 2)) + hours).padStart(2, '0') + slot.slice(2)
}

function splitBooking(client: Client, key: string, { lock, readsAll }: Variables): [check: Turn, book: Turn] {
  const [from, to] = [addHours(key, -1), addHours(key, 1)]
  const locks = lock === 'none' ? [] : [lockRow(lock === 'newRow' ? key : EXISTING_SLOT)]
  const check: Step = readsAll
    ? { sql: 'SELECT * (the whole table)', order: { name: 'select' } }
    : { sql: `SELECT ${from}..${to}`, order: { name: 'select', from, to } }
  const insert = {
    sql: `INSERT ${key} if no overlap was found`,
    order: { name: 'insert', key, value: 60, ifEmpty: !readsAll },
  }
  return [
    [client, BEGIN, ...locks, check],
    [client, insert, COMMIT],
  ]
}

function listTurns(variables: Variables): Turn[] {
  const [aliceChecks, aliceBooks] = splitBooking('alice', ALICE_SLOT, variables)
  const [bobChecks, bobBooks] = splitBooking('bob', variables.slot, variables)
  return [aliceChecks, bobChecks, aliceBooks, bobBooks]
}

function explain({ level, lock, slot, readsAll }: Variables): string {
  if (slot === FREE_SLOT && level !== 'serializable')
    return 'The bookings are different rows, four hours apart, so both checks pass. Only serializable aborts a transaction because of what it read with a plain SELECT.'
  if (slot === FREE_SLOT)
    return readsAll
      ? 'Each inserts into the table that the other read in full. Serializable snapshot isolation (SSI) sees read-write conflicts in both directions, and aborts Bob although the bookings do not overlap.'
      : 'Neither inserts into the range that the other read. Without a read-write conflict, serializable lets both commit.'
  if (lock === 'existingRow')
    return 'Both lock a row that exists, so Bob waits until Alice commits. At read committed, his check then takes a new snapshot, which includes her booking.'
  const checks = `${lock === 'newRow' ? 'FOR UPDATE cannot lock a row that does not exist, so both' : 'Both'} checks find nothing.`
  if (slot === ALICE_SLOT)
    return `${checks} But both insert the same primary key, which fails at every isolation level.`
  return level === 'serializable'
    ? `${checks} Each then inserts into the range that the other read. Serializable detects this write skew, and aborts Bob, because Alice committed first.`
    : `${checks} They insert different rows, so the writes do not conflict. This is write skew, which only the serializable level detects.`
}

function listLevels(lock: Variables['lock'], slot: string): Level[] {
  // At the other levels, the result hinges on a detail: Bob's snapshot predates his wait for the lock.
  if (lock === 'existingRow') return ['read-committed']
  // At serializable, PostgreSQL would report a serialization failure where the model reports a duplicate key.
  if (slot === ALICE_SLOT) return ['read-committed', 'snapshot']
  return ['read-committed', 'snapshot', 'snapshot', 'serializable', 'serializable']
}

export const writeSkew: Family<Variables, System> = {
  id: 'isolation/write-skew',
  version: 1,
  draw(random) {
    const lock = random.pick(['none', 'none', 'newRow', 'existingRow'] as const)
    const slot = random.pick(['09:30', '10:15', '10:30', ALICE_SLOT, FREE_SLOT, FREE_SLOT])
    const level = random.pick(listLevels(lock, slot))
    // A client can only test whether a result is empty, so it reads the whole table only if its check must pass.
    return { level, lock, slot, readsAll: slot === FREE_SLOT && random.pick([true, false]) }
  },
  build: (variables) => ({
    ...setUpTurns(lesson, variables.level, listTurns(variables)),
    given: `${LEVELS[variables.level]}, as in PostgreSQL${variables.level === 'serializable' ? ', tracking exactly the ranges read' : ''}. Room bookings last an hour, and the start time is the primary key. Only 08:00 is booked. Nobody retries.`,
    question: `Alice books 10:00. What happens when Bob tries to book ${variables.slot}?`,
    options: Object.values(ANSWERS),
    reason: explain(variables),
  }),
  premise: (story) =>
    haveBothEnded(story) &&
    story.history.every(({ client, outcome }) => client === 'bob' || outcome === 'ok'),
  measure({ history, truth }) {
    const failed = history.find(({ outcome }) => outcome === 'fail')
    if (failed !== undefined)
      return {
        answer: ANSWERS.aborts,
        says: `Bob’s ${failed.f.toUpperCase()} failed with “${ERRORS[replyOf(failed)!.error!]}”. Only Alice’s booking was added.`,
      }
    const slot = truth.table.find(([key]) => key !== EXISTING_SLOT && key !== ALICE_SLOT)?.[0]
    if (slot === undefined)
      return { answer: ANSWERS.declines, says: 'Bob’s check found Alice’s booking, so he inserted nothing.' }
    const overlapMinutes = 60 - Math.abs(toMinutes(slot) - toMinutes(ALICE_SLOT))
    const says = `Both committed. The bookings at 10:00 and ${slot}`
    return overlapMinutes > 0
      ? { answer: ANSWERS.overlap, says: `${says} overlap by ${overlapMinutes} minutes.` }
      : { answer: ANSWERS.apart, says: `${says} do not overlap.` }
  },
}
