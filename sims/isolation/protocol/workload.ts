// The background workload. Each kind of transaction is prone to a particular anomaly, or to deadlocks.

import type { Task } from '../orders.ts'
import { schemaOf } from '../settings.ts'
import type { Ctx } from '../system.ts'
import { statement, type Verb } from './sql.ts'

interface Keys {
  readonly first: string
  readonly second: string
  readonly spare: string
  readonly spares: readonly string[]
}

const run = (verb: Verb, key: string, value = 0): Task => ({ statement: statement(verb, key, value) })
const increment = (key: string): Task => ({ statement: statement('set', key, 1), logic: 'addToRead' })

const PROGRAMS: readonly ((keys: Keys) => readonly Task[])[] = [
  // A read-modify-write cycle (prone to lost updates), and the same cycle with SELECT FOR UPDATE.
  ({ first }) => [run('select', first), increment(first)],
  ({ first }) => [run('lock', first), increment(first)],
  // A transfer (prone to deadlock), and a report (prone to read skew).
  ({ first, second }) => [run('add', first, -10), run('add', second, 10)],
  ({ first, second }) => [run('select', first), run('select', second)],
  // A transaction that books a slot if none is booked (prone to write skew), and one that cancels the booking.
  ({ spare, spares }) => [
    { statement: { verb: 'select', key: spares[0]!, lastKey: spares.at(-1)!, value: 0 } },
    { statement: statement('insert', spare, 1), logic: 'ifEmpty' },
  ],
  ({ spares }) => spares.map((key) => run('delete', key)),
]

/**
 * Generates the statements of a random transaction, without BEGIN and COMMIT. The number of random draws is the same
 * for every kind of transaction.
 */
export function drawTransaction(ctx: Ctx<object>): readonly Task[] {
  const { keys, spareKeys: spares } = schemaOf(ctx)
  const pick = <T>(purpose: string, list: readonly T[]) =>
    list[ctx.randomInteger(purpose, 0, list.length - 1)]!
  const first = pick('workload key', keys)
  const second = pick('workload key', keys.length > 1 ? keys.filter((key) => key !== first) : keys)
  return pick('workload kind', PROGRAMS)({ first, second, spare: pick('workload key', spares), spares })
}
