// Shared setup for the lessons: Alice, Bob and a database. It also has helpers that show a caption only while the run
// follows the script.

import { count, type Intervention, MS, type Operation, type Order, tell } from '../../../src/kit/index.ts'
import { listAborts } from '../outcome.ts'
import type { Level, Row } from '../protocol/sql.ts'
import { diskWith } from '../protocol/store/wal.ts'
import type { Schema } from '../settings.ts'
import type { Beat, Claim, Measure, Scenario, Story } from '../system.ts'
import { describeOperation } from '../view/picture.ts'

type Client = 'alice' | 'bob'
type Turn = readonly [Client, ...Order[]]
const TURN_MS = 25

export const BEGIN: Order = { name: 'begin', retry: true }
export const COMMIT: Order = { name: 'commit' }

export const LESSON = {
  sim: 'isolation',
  minutes: 3,
  seed: '1',
  rules: [],
  durationUs: 300 * MS,
  opensAt: (story) => story.at(0),
  press: { label: 'Next', does: 'next' },
} satisfies Partial<Scenario>

export function topologyWith(rows: readonly Row[], table: Omit<Schema, 'keys'>): Scenario['topology'] {
  const plan = { schema: { keys: rows.map(([key]) => key), ...table } }
  return [
    { id: 'db', process: 'database', label: 'Database', disk: diskWith(rows), plan },
    { id: 'alice', process: 'client', label: 'Alice', plan },
    { id: 'bob', process: 'client', label: 'Bob', plan },
  ]
}

/** Builds a script from a list of turns. In each turn, one client sends some statements. */
export function takeTurns(...turns: readonly Turn[]): Intervention[] {
  return turns.flatMap(([client, ...orders], turn) =>
    orders.map((order, i) =>
      tell(`${client}-${order.name}-${turn + 1}${'abcd'[i]}`, (turn + 1) * TURN_MS, client, order),
    ),
  )
}

/** A change that replaces a lesson's script with other turns. */
export function replaceScript(script: readonly Intervention[], ...turns: readonly Turn[]) {
  return {
    without: script.map(({ id }) => id),
    add: takeTurns(...turns).map((each) => ({ ...each, id: `new-${each.id}` })),
  }
}

export function lastReplyRow({ history }: Story): number {
  return Math.max(...history.map(({ completedRow }) => completedRow ?? -1))
}

export function finalValue({ truth }: Story, key: string): number | null {
  return truth.table.find((row) => row[0] === key)?.[1] ?? null
}

/** Finds the trace row of a step in the lesson's script, or null if the run diverged from the script. */
export type Finder = (story: Story) => number | null

/**
 * Whether Alice and Bob both began their transactions at this isolation level, and no rule that affects reads or writes
 * is disabled.
 */
export function runsAt(story: Story, level: Level): boolean {
  const rules = ['readsUncommitted', 'noWriteConflictCheck', 'noRangeLocks'] as const
  const row = story.first('began', ({ fields }) => fields.client === 'bob')?.row ?? story.at(0)
  const active = story.node('db', row, 'database').memory?.store.active ?? []
  return (
    active.every((transaction) => transaction.level === level) && rules.every((rule) => story.follows(rule))
  )
}

function listStatements(story: Story, client: Client): Operation[] {
  return story.history.filter((each) => each.client === client && each.f !== 'begin')
}

/**
 * Finds the step at which the client's nth statement completes, not counting BEGIN. The step must not come before
 * `previous`, and the statement's result must match `expected`, such as "SELECT likes: 10".
 */
export function after(previous: Finder, client: Client, nth: number, expected: string): Finder {
  return (story) => {
    const [since, operation] = [previous(story), listStatements(story, client)[nth - 1]]
    if (since === null || operation?.completedRow == null || operation.completedRow < since) return null
    const { label, answer } = describeOperation(operation)
    return `${label}: ${answer}` === expected ? operation.completedRow : null
  }
}

export const start: Finder = (story) => story.at(0)

/** Finds the later of two script steps that can happen in either order. */
export function both(first: Finder, second: Finder): Finder {
  return (story) => {
    const [a, b] = [first(story), second(story)]
    return a === null || b === null ? null : Math.max(a, b)
  }
}

export function only(condition: (story: Story) => boolean, finder: Finder): Finder {
  return (story) => (condition(story) ? finder(story) : null)
}

export function inVariant(...beats: readonly Beat[]): Beat[] {
  return beats.map((beat) => ({ ...beat, isForChangedRuns: true }))
}

export function claim(text: string, finder: Finder): Claim {
  return { text, holds: (story) => finder(story) !== null }
}

export const abortsRow: Measure = ({ history }) => count('Transactions aborted', listAborts(history).length)

export const statementsRow: Measure = ({ history }) => count('Statements sent', history.length)
