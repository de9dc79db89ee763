// What a counter holds after two transactions have each added to it, or whether one of them aborts.

import type { Family } from '../../../src/kit/index.ts'
import { listAborts } from '../outcome.ts'
import type { Level } from '../protocol/sql.ts'
import { lostUpdate } from '../scenarios/lostUpdate.ts'
import { finalValue } from '../scenarios/script.ts'
import type { System } from '../system.ts'
import {
  BEGIN,
  type Client,
  COMMIT,
  haveBothEnded,
  LEVELS,
  lockRow,
  NAMES,
  setUpTurns,
  type Turn,
} from './turns.ts'

type Method = 'plain' | 'forUpdate' | 'atomic'

export interface Variables {
  readonly level: Level
  readonly alice: Method
  readonly bob: Method
  /** Alice always starts. Unless the order is serial, Bob starts next, and then they take turns to finish. */
  readonly order: 'serial' | 'aliceFirst' | 'bobFirst'
}

const KEY = 'likes'
const AMOUNTS = { alice: 1, bob: 5 }
const ABORTS = 'One transaction aborts'
const METHODS: readonly Method[] = ['plain', 'plain', 'forUpdate', 'atomic']

const bothCommit = (likes: number | null): string => `Both commit: likes = ${likes}`

function splitTransaction(client: Client, method: Method): [start: Turn, finish: Turn] {
  const amount = AMOUNTS[client]
  const add = { sql: `UPDATE likes = likes + ${amount}`, order: { name: 'update', key: KEY, add: amount } }
  const read = { sql: 'SELECT likes', order: { name: 'select', key: KEY } }
  const write = {
    sql: `UPDATE likes = (value read) + ${amount}`,
    order: { name: 'update', key: KEY, addToRead: amount },
  }
  const first = { plain: read, forUpdate: lockRow(KEY), atomic: add }[method]
  return [[client, BEGIN, first], method === 'atomic' ? [client, COMMIT] : [client, write, COMMIT]]
}

function listTurns({ alice, bob, order }: Variables): Turn[] {
  const [aliceStarts, aliceEnds] = splitTransaction('alice', alice)
  const [bobStarts, bobEnds] = splitTransaction('bob', bob)
  if (order === 'serial') return [aliceStarts, aliceEnds, bobStarts, bobEnds]
  return [aliceStarts, bobStarts, ...(order === 'aliceFirst' ? [aliceEnds, bobEnds] : [bobEnds, aliceEnds])]
}

function explain({ level, alice, bob, order }: Variables): string {
  if (order === 'serial')
    return 'Bob begins after Alice has committed, so he sees her update at every isolation level. Only overlapping transactions can conflict.'
  if (level !== 'read-committed')
    return 'Both take their snapshots before either commits, and both write the same row. The first updater wins, and the other gets a serialization failure, even with FOR UPDATE or an atomic UPDATE.'
  if (alice !== 'plain' && bob !== 'plain')
    return `Alice’s first statement locks the row, so Bob’s ${bob === 'atomic' ? 'atomic UPDATE' : 'SELECT FOR UPDATE'} waits. At read committed, it then continues with her committed value, and no update is lost.`
  const isBobLast = bob === 'plain' && (alice !== 'plain' || order === 'aliceFirst')
  const [first, last] = isBobLast ? ['Alice', 'Bob'] : ['Bob', 'Alice']
  return `${last}’s plain SELECT neither takes nor waits for a lock, and reads 10. ${first} locks the row first, so ${last} writes last. Read committed lets that stale write through: a lost update.`
}

export const increments: Family<Variables, System> = {
  id: 'isolation/increments',
  version: 1,
  draw: (random) => ({
    level: random.pick([
      'read-committed',
      'read-committed',
      'read-committed',
      'read-committed',
      'snapshot',
      'serializable',
    ]),
    alice: random.pick(METHODS),
    bob: random.pick(METHODS),
    order: random.integer(1, 10) === 1 ? 'serial' : random.pick(['aliceFirst', 'bobFirst']),
  }),
  build: (variables) => ({
    ...setUpTurns(lostUpdate, variables.level, listTurns(variables)),
    given: `${LEVELS[variables.level]}, as in PostgreSQL. The counter starts at 10. A blocked session continues once it gets the lock. Nobody retries.`,
    question: 'How do the two transactions end?',
    options: [...[11, 15, 16].map(bothCommit), ABORTS],
    reason: explain(variables),
  }),
  premise: (story) => haveBothEnded(story) && story.count('committed') > 0,
  measure(story) {
    const [abort] = listAborts(story.history)
    const likes = finalValue(story, KEY)
    if (abort === undefined)
      return {
        answer: bothCommit(likes),
        says: `Both transactions committed, and the counter went from 10 to ${likes}.`,
      }
    return {
      answer: ABORTS,
      says: `${NAMES[abort.client as Client]}’s transaction aborted with a serialization failure. The counter ended at ${likes}.`,
    }
  },
}
