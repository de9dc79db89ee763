// Seeded interleavings of three transactions, and what a database answered at each step.

import type { Row } from '../../../../sims/isolation/protocol/sql.ts'
import type { Order } from '../../../../src/engine/process.ts'
import { createRandomSource, type RandomSource } from '../../../../src/kit/chaos/random.ts'

export const SESSIONS = [0, 1, 2]
export const KEYS = ['a', 'b', 'c', 'd']
export const INITIAL_ROWS: readonly Row[] = [
  ['a', 10_000],
  ['b', 20_000],
  ['c', 30_000],
]

/** Rows, or one of "blocked", "BEGIN", "COMMIT", "ROLLBACK" and the SQLSTATE of an error. */
export type Answer = readonly Row[] | string

export interface Step {
  readonly session: number
  readonly order: Order
  /** By session, once nothing moves any more. Null if the session had no statement running. */
  readonly answers: readonly (Answer | null)[]
}

export interface Run {
  readonly steps: readonly Step[]
  readonly table: readonly Row[]
}

export interface Database {
  send(session: number, order: Order): Promise<Step['answers']> | Step['answers']
  readTable(): Promise<readonly Row[]> | readonly Row[]
}

/** The values are chosen so that every version of a row has a different one. */
function drawOrder(dice: RandomSource, nth: number): Order {
  const key = dice.pick(KEYS)
  const value = (nth + 4) * 10_000
  return dice.pick<Order>([
    { name: 'select', key },
    { name: 'select', key },
    { name: 'select', from: dice.pick(['a', 'b', 'c']), to: dice.pick(['c', 'd']) },
    { name: 'select', key, forUpdate: true },
    { name: 'update', key, value },
    { name: 'update', key, value },
    { name: 'update', key, add: 1 << nth },
    { name: 'insert', key: dice.pick([key, 'd']), value },
    { name: 'delete', key },
  ])
}

function drawProgram(dice: RandomSource, session: number): Order[] {
  const statements = Array.from({ length: dice.integer(2, 4) }, (_, i) => drawOrder(dice, 4 * session + i))
  return [{ name: 'begin' }, ...statements, { name: dice.unit() < 0.85 ? 'commit' : 'rollback' }]
}

/** Each step picks a session that is not blocked and sends its next statement. */
export async function interleave(seed: number, database: Database): Promise<Run> {
  const dice = createRandomSource(String(seed), 'interleaving')
  const programs = SESSIONS.map((session) => drawProgram(dice, session))
  const steps: Step[] = []
  while (programs.some((program) => program.length > 0)) {
    const ready = SESSIONS.filter((i) => programs[i]!.length > 0 && steps.at(-1)?.answers[i] !== 'blocked')
    if (ready.length === 0) throw new Error(`Seed ${seed}: every session is blocked.`)
    const session = dice.pick(ready)
    const order = programs[session]!.shift()!
    steps.push({ session, order, answers: await database.send(session, order) })
  }
  return { steps, table: await database.readTable() }
}

/** A snapshot can hold two rows with one key, after an INSERT over a concurrent DELETE. */
export function sortRows(rows: readonly Row[]): Row[] {
  return [...rows].sort((a, b) => a[0].localeCompare(b[0]) || a[1] - b[1])
}

export function hasAnswer({ steps }: Run, answer: string): boolean {
  return steps.some(({ answers }) => answers.includes(answer))
}

export function listCommitted({ steps }: Run): number[] {
  return SESSIONS.filter((session) => steps.some(({ answers }) => answers[session] === 'COMMIT'))
}
