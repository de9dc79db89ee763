// Shared by the questions in which Alice and Bob take turns: the run, and the script that describes it.

import type { Order } from '../../../src/kit/index.ts'
import type { Level } from '../protocol/sql.ts'
import { replaceScript } from '../scenarios/script.ts'
import type { Scenario, Story } from '../system.ts'

export type Client = 'alice' | 'bob'
export const NAMES: Readonly<Record<Client, string>> = { alice: 'Alice', bob: 'Bob' }

export const LEVELS: Readonly<Record<Level, string>> = {
  'read-committed': 'Read committed',
  snapshot: 'Snapshot isolation (repeatable read)',
  serializable: 'Serializable',
}

export interface Step {
  readonly sql: string
  readonly order: Order
}

export type Turn = readonly [Client, ...Step[]]

/** Unlike in the lessons, an aborted transaction is not retried. */
export const BEGIN: Step = { sql: 'BEGIN', order: { name: 'begin' } }
export const COMMIT: Step = { sql: 'COMMIT', order: { name: 'commit' } }

export function lockRow(key: string): Step {
  return { sql: `SELECT ${key} FOR UPDATE`, order: { name: 'select', key, forUpdate: true } }
}

/** Runs four turns on a lesson's table. It pauses after the first, before anyone could wait or fail. */
export function setUpTurns(lesson: Scenario, isolation: Level, turns: readonly Turn[]) {
  const orders = turns.map(([client, ...steps]) => [client, ...steps.map(({ order }) => order)] as const)
  return {
    scenario: lesson.id,
    change: { settings: { isolation }, ...replaceScript(lesson.interventions, ...orders) },
    askMs: 45,
    endMs: 140,
    script: turns.map(([client, ...steps]) => `${NAMES[client]}: ${steps.map(({ sql }) => sql).join('; ')}`),
  }
}

export function haveBothEnded({ history }: Story): boolean {
  return (
    history.filter(({ f, completedUs }) => /commit|rollback/.test(f) && completedUs !== null).length === 2
  )
}
