// Drives real PostgreSQL sessions one statement at a time. A fourth connection asks the server who is blocked.

import pg from 'pg'
import type { Level, Row } from '../../../../sims/isolation/protocol/sql.ts'
import type { Order } from '../../../../src/engine/process.ts'
import { type Answer, type Database, INITIAL_ROWS, SESSIONS, sortRows } from './interleaving.ts'

const SETTLE_TIMEOUT_MS = 30_000
const LEVELS: Readonly<Record<Level, string>> = {
  'read-committed': 'READ COMMITTED',
  snapshot: 'REPEATABLE READ',
  serializable: 'SERIALIZABLE',
}

/** A waiter checks for a deadlock once, after deadlock_timeout. It counts as blocked when that check is past. */
const BLOCKED = `SELECT pid, pg_blocking_pids(pid) AS holders FROM pg_locks
  WHERE NOT granted AND waitstart < clock_timestamp() - interval '5 ms'`

function toSql({ name, key, from, to, value, add, forUpdate }: Order, level: Level): [string, unknown[]] {
  const returning = 'RETURNING key, value'
  if (name === 'begin') return [`BEGIN ISOLATION LEVEL ${LEVELS[level]}`, []]
  if (from) return ['SELECT key, value FROM items WHERE key BETWEEN $1 AND $2', [from, to]]
  if (name === 'select')
    return [`SELECT key, value FROM items WHERE key = $1 ${forUpdate ? 'FOR UPDATE' : ''}`, [key]]
  if (name === 'update')
    return [
      `UPDATE items SET value = ${add ? 'value + ' : ''}$2 WHERE key = $1 ${returning}`,
      [key, add ?? value],
    ]
  if (name === 'insert') return [`INSERT INTO items VALUES ($1, $2) ${returning}`, [key, value]]
  if (name === 'delete') return [`DELETE FROM items WHERE key = $1 ${returning}`, [key]]
  return [name.toUpperCase(), []]
}

async function query(client: pg.Client, text: string, values: unknown[] = []): Promise<Answer> {
  try {
    const { command, rows } = await client.query<[string, number]>({ text, values, rowMode: 'array' })
    return ['BEGIN', 'COMMIT', 'ROLLBACK'].includes(command) ? command : sortRows(rows)
  } catch (error) {
    if (!(error instanceof pg.DatabaseError)) throw error
    // The error is sent before the locks are released. An empty query waits for that.
    await client.query(';')
    return error.code!
  }
}

export async function connect(config: pg.ClientConfig) {
  const [monitor, clients] = [new pg.Client(config), SESSIONS.map(() => new pg.Client(config))]
  const pids: number[] = []
  await monitor.connect()
  for (const client of clients) {
    await client.connect()
    pids.push((await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid)
  }
  await monitor.query('CREATE TABLE items (key text PRIMARY KEY, value integer)')

  /** Is each of these sessions waiting, directly or not, for one that is idle? That excludes an unresolved deadlock. */
  async function areBlocked(sessions: readonly number[]): Promise<boolean> {
    const { rows } = await monitor.query<{ pid: number; holders: number[] }>(BLOCKED)
    const settled = pids.filter((_, i) => !sessions.includes(i))
    for (const _ of sessions)
      for (const { pid, holders } of rows)
        if (holders.length > 0 && holders.every((holder) => settled.includes(holder))) settled.push(pid)
    return pids.every((pid) => settled.includes(pid))
  }

  async function reset(level: Level): Promise<Database> {
    await monitor.query('TRUNCATE items')
    for (const row of INITIAL_ROWS) await monitor.query('INSERT INTO items VALUES ($1, $2)', [...row])
    let answers: (Answer | null)[] = SESSIONS.map(() => null)
    return {
      async send(session, order) {
        answers = answers.map((answer, i) => (answer === 'blocked' || i === session ? 'blocked' : null))
        void query(clients[session]!, ...toSql(order, level)).then((answer) => {
          answers[session] = answer
        })
        for (const deadline = Date.now() + SETTLE_TIMEOUT_MS; Date.now() < deadline;) {
          const running = SESSIONS.filter((i) => answers[i] === 'blocked')
          if (running.length === 0 || (await areBlocked(running))) return [...answers]
        }
        throw new Error(`PostgreSQL neither answered nor blocked: ${JSON.stringify(order)}`)
      },
      readTable: async () => (await query(monitor, 'SELECT key, value FROM items')) as Row[],
    }
  }

  const version: string = (await monitor.query('SHOW server_version')).rows[0].server_version
  return { version, reset, close: () => Promise.all([monitor, ...clients].map((client) => client.end())) }
}
