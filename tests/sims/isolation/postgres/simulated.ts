// The simulated database, clients and network included, behind the interface that PostgreSQL is driven through.

import { isDeepStrictEqual } from 'node:util'
import { replyOf } from '../../../../sims/isolation/outcome.ts'
import type { Level, SqlError } from '../../../../sims/isolation/protocol/sql.ts'
import { diskWith, redo } from '../../../../sims/isolation/protocol/store/wal.ts'
import type { Operation } from '../../../../src/engine/observer.ts'
import type { World } from '../../../../src/engine/world.ts'
import { openSessions, send, storeOf } from '../sessions.ts'
import {
  type Answer,
  type Database,
  INITIAL_ROWS,
  type Run,
  SESSIONS,
  type Step,
  sortRows,
} from './interleaving.ts'

const SQLSTATES: Partial<Record<SqlError, string>> = {
  writeConflict: '40001',
  dependencyCycle: '40001',
  deadlock: '40P01',
  duplicateKey: '23505',
  alreadyAborted: '25P02',
}

function answerOf(operation: Operation): Answer {
  const reply = replyOf(operation)
  if (reply === null) return 'blocked'
  if (reply.error !== null) return SQLSTATES[reply.error] ?? reply.error
  return ['begin', 'commit', 'rollback'].includes(operation.f)
    ? operation.f.toUpperCase()
    : sortRows(reply.rows)
}

export function simulate(isolation: Level, rules: readonly string[] = []) {
  const world: World = openSessions({ settings: { isolation }, rules, disk: diskWith(INITIAL_ROWS) })
  const database = {
    send(session, order) {
      const running = world.history.filter(({ outcome }) => outcome === 'pending').map(({ id }) => id)
      running.push(world.history.length)
      send(world, session, order)
      return SESSIONS.map((i) => {
        const operation = running.map((id) => world.history[id]!).find(({ client }) => client === `c${i + 1}`)
        return operation === undefined ? null : answerOf(operation)
      })
    },
    readTable: () => redo(world.nodes[0]!.disk).rows,
  } satisfies Database
  return { world, ...database }
}

export type Agreement = 'identical' | 'other waiter first' | 'other deadlock victim' | 'different'

/**
 * Replays a run of PostgreSQL. When a row is released to two waiters, PostgreSQL lets their processes race for it, so either
 * order is accepted and reported. After a different deadlock victim, the rest cannot be compared.
 */
export function replay(level: Level, { steps, table }: Run, rules: readonly string[] = []): Agreement {
  const database = simulate(level, rules)
  const { world } = database
  const victimOf = (answers: Step['answers']) => answers.indexOf('40P01')
  let agreement: Agreement = 'identical'
  for (const { session, order, answers } of steps) {
    const [first, second] = storeOf(world).waiters
    const beforeRace =
      second !== undefined && first!.statement.key === second.statement.key && world.snapshot()
    const own = database.send(session, order)
    if (isDeepStrictEqual(own, answers)) continue
    if (victimOf(own) >= 0 && victimOf(answers) >= 0 && victimOf(own) !== victimOf(answers))
      return 'other deadlock victim'
    if (!beforeRace) return 'different'
    world.restore(beforeRace)
    storeOf(world).waiters.reverse()
    if (!isDeepStrictEqual(database.send(session, order), answers)) return 'different'
    agreement = 'other waiter first'
  }
  return isDeepStrictEqual(database.readTable(), table) ? agreement : 'different'
}
