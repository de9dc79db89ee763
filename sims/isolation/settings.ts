// The settings of the database and its clients, and the initial contents of the table.

import {
  commonSetting,
  defineSettings,
  MS,
  type Plan,
  type SettingsFrom,
  type Swarm,
} from '../../src/kit/index.ts'
import type { Row } from './protocol/sql.ts'

/** The table's description. A lesson passes its own schema in every node's plan. */
export type Schema = {
  readonly columns: readonly [key: string, value: string]
  /** The rows that exist at the start. */
  readonly keys: readonly string[]
  /** A sorted list of keys that do not exist at the start, which clients can insert. */
  readonly spareKeys: readonly string[]
  /** Whether the write-ahead log is always drawn. Lessons about isolation hide the log until the server crashes. */
  readonly showsLog: boolean
}

const DEFAULT_SCHEMA: Schema = {
  columns: ['key', 'value'],
  keys: ['a', 'b', 'c'],
  spareKeys: ['x', 'y'],
  showsLog: true,
}

export const DEFAULT_ROWS: readonly Row[] = DEFAULT_SCHEMA.keys.map((key) => [key, 100])

export function schemaOf({ plan }: { readonly plan: Plan }): Schema {
  return (plan.schema as Schema | undefined) ?? DEFAULT_SCHEMA
}

export const settings = defineSettings([
  {
    key: 'isolation',
    title: 'Isolation level',
    type: 'choice',
    default: 'read-committed',
    choices: [
      { value: 'read-committed', title: 'read committed: a new snapshot for each statement' },
      { value: 'snapshot', title: 'snapshot isolation: one snapshot for each transaction' },
      { value: 'serializable', title: 'serializable (SSI): also aborts on read-write conflicts' },
    ],
    help: 'A transaction keeps the level that it began with. PostgreSQL calls snapshot isolation “repeatable read”.',
  },
  {
    key: 'synchronousCommit',
    title: 'Synchronous commit',
    type: 'switch',
    default: true,
    help: 'COMMIT waits until the write-ahead log is on disk. Without this, a crash can lose acknowledged commits.',
  },
  {
    key: 'walWriterDelayUs',
    title: 'WAL writer delay',
    type: 'time',
    default: 200 * MS,
    min: 1 * MS,
    max: 10_000 * MS,
    help: 'With asynchronous commit, the log is flushed this long after a commit.',
  },
  {
    key: 'sessionTimeoutUs',
    title: 'Session timeout',
    type: 'time',
    default: 2_000 * MS,
    min: 100 * MS,
    max: 60_000 * MS,
    help: 'The database aborts the transaction of a client that is silent for this long. Idle clients send keepalives.',
  },
  commonSetting('latencyMinUs', { default: 800 }),
  commonSetting('latencyMaxUs', { default: 1_200 }),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('diskSyncUs', { default: 5 * MS }),
  commonSetting('clientTimeoutUs', {
    help: 'Without a reply for this long, a client retransmits its statement. The database runs it only once.',
  }),
  commonSetting('clientRetries', {
    help: 'After this many unanswered retransmissions, a client gives up. A COMMIT may still have taken effect.',
  }),
  commonSetting('workloadEveryUs', {
    help: 'Mean pause between the automatic transactions of a client. 0: clients run only the statements that you send.',
  }),
])

export type IsolationSettings = SettingsFrom<typeof settings>

export const swarm = {
  isolation: ['read-committed', 'snapshot', 'serializable'],
  synchronousCommit: [true, true, false],
  sessionTimeoutUs: [500 * MS, 2_000 * MS],
  diskSyncUs: [200, 5 * MS, 30 * MS],
  latencyMaxUs: [1_200, 10 * MS, 30 * MS],
  clientTimeoutUs: [80 * MS, 300 * MS],
  clientRetries: [1, 10],
  workloadEveryUs: [30 * MS, 100 * MS],
} satisfies Swarm<IsolationSettings>
