// The application logic of each action: which row a step touches, what it writes, and what it makes of the reply.

import { ACTIONS, type ActionId } from '../../../../src/design/actions.ts'
import type { DataStep } from '../../../../src/design/flowPlan.ts'
import { celebrityAt, followeeOf, followerOf, SALE } from './population.ts'
import type { RequestData } from './request.ts'
import {
  type Access,
  appendTo,
  isIdSource,
  listIn,
  PENDING,
  type Row,
  rowKey,
  type Table,
  tableOf,
  type Value,
} from './rows.ts'

const SUBJECT_TABLES: Readonly<Record<ActionId, Table>> = {
  count: 'counter',
  buy: 'stock',
  'request-ride': 'driver',
  shorten: 'code',
  resolve: 'code',
  'send-message': 'message',
  heartbeat: 'online',
  'check-presence': 'online',
  pay: 'payment',
  post: 'posts',
  'celebrity-post': 'posts',
  'read-feed': 'feed',
}

/** The tables whose rows are numbers, and the value of a row that nobody has written. */
const INITIAL_VALUES: Partial<Record<Table, number>> = { counter: 0, stock: SALE.stock, driver: 0 }

/**
 * A buyer who reads an empty stock may have bought a unit in an earlier attempt. An update that expects this revision
 * looks up the idempotency key: the store either repeats its earlier reply, or refuses.
 */
const NO_REVISION = -1

const holdsPosts = (table: Table | undefined): boolean => table === 'posts' || table === 'feed'

/** The key by which balancers, CDNs and logs route the request. */
export function subjectKey({ action, subject, follower, id = subject }: RequestData): number {
  if (follower !== undefined) return rowKey('feed', follower)
  return rowKey(SUBJECT_TABLES[action], action === 'shorten' ? id : subject)
}

export function keyOfStep(data: RequestData, step: DataStep): number {
  const { action, request, subject, id = 0 } = data
  const { operation, key, each, item = 0 } = step
  const table = SUBJECT_TABLES[action]
  if (operation === 'id') return rowKey('ids', 0)
  if (each === 'followers') return rowKey('feed', followerOf(subject, item))
  if (each !== 'once')
    return rowKey('posts', each === 'followees' ? followeeOf(subject, item) : celebrityAt(item))
  if (key === 'request' && table !== 'payment') return rowKey('request', request)
  if (key === 'id' && table !== 'code') return rowKey('record', id)
  if (operation === 'increment' && !(table in INITIAL_VALUES)) return rowKey('sequence', subject)
  if (operation === 'append' && !holdsPosts(table)) return rowKey('list', subject)
  return table === 'message' && operation !== 'publish' ? rowKey(table, request) : subjectKey(data)
}

export function accessOfStep(data: RequestData, step: DataStep, key: number): Access | undefined {
  const { operation, by, min, max, ttlUs, rangeSize } = step
  const { request: writer, id, revision: expected = 0, $meta } = data
  if (operation === 'publish') return undefined
  if (operation === 'read') return { operation, value: 0, writer }
  if (operation === 'id') return { operation: 'increment', value: 0, writer, by: rangeSize }
  if (expected === NO_REVISION) return { operation: 'update', value: 0, writer, expected }
  const table = tableOf(key)!
  if (operation === 'increment')
    return {
      operation,
      value: INITIAL_VALUES[table] ?? 0,
      writer,
      by,
      ...(min !== undefined && { min }),
      ...(max !== undefined && { max }),
    }
  return {
    operation,
    value: valueToWrite(data, step, table),
    writer,
    ...(id !== undefined && { id }),
    ...(operation === 'update' && { expected, ...($meta && { $meta }) }),
    ...(ttlUs > 0 && { ttlUs }),
  }
}

function valueToWrite(
  { action, request, value, isCharged }: RequestData,
  step: DataStep,
  table: Table,
): Value {
  if (action === 'pay' && !isCharged && !step.isAtProvider) return PENDING
  if (step.operation === 'append') return request
  if (table === 'stock') return Number(value ?? SALE.stock) - 1
  if (table === 'counter') return Number(value ?? 0) + 1
  return holdsPosts(table) ? appendTo(value, request) : request
}

interface Reply {
  readonly row?: Row
  readonly isRefused?: true
}

/** The fields of the request that change, or a conflict, which another attempt may resolve. */
type Reaction = Partial<RequestData> | 'conflict'

export function reactTo(reply: Reply, data: RequestData, step: DataStep): Reaction {
  const { row, isRefused } = reply
  if (step.operation === 'read')
    return ACTIONS[data.action].writes ? reactToRead(row, data, step) : collect(row, data)
  if (data.revision === NO_REVISION) return isRefused ? { verdict: 'declined' } : { revision: 0 }
  const reaction = reactToWrite(reply, data, step)
  if (data.action !== 'pay' || reaction === 'conflict' || row?.writer !== data.request) return reaction
  return { ...reaction, ...(step.isAtProvider ? { isCharged: true } : rememberRow(row)) }
}

function reactToWrite({ row, isRefused }: Reply, data: RequestData, step: DataStep): Reaction {
  const key = keyOfStep(data, step)
  const { operation, by, onDuplicate } = step
  // Another attempt has already moved the payment on from pending.
  if (isRefused && operation === 'update' && data.isCharged && row?.value === data.request) return {}
  if (isRefused && operation === 'insert' && row?.writer === data.request)
    return { ...idOf(row), ...(onDuplicate === 'stop' && { verdict: 'confirmed' }) }
  if (isRefused) return operation === 'update' || isKeyedById(key) ? 'conflict' : { verdict: 'declined' }
  if (row === undefined || !ACTIONS[data.action].writes) return {}
  if (isIdSource(key)) return { id: Number(row.value) }
  if (tableOf(key) === 'counter') return { value: Number(row.value) - 1 }
  return operation === 'increment' ? { value: Number(row.value) - by } : idOf(row)
}

const isKeyedById = (key: number): boolean => tableOf(key) === 'code' || tableOf(key) === 'record'

/** A retry that finds its earlier write goes on with the id of that write. */
const idOf = ({ id }: Row): Partial<RequestData> => (id === undefined ? {} : { id })

/** What a later update expects to find. */
function rememberRow({ revision, writer }: Row): Partial<RequestData> {
  return { revision, $meta: { writer } }
}

function reactToRead(row: Row | undefined, data: RequestData, step: DataStep): Reaction {
  if (step.isAtProvider) return row?.writer === data.request ? { isCharged: true, wasFoundCharged: true } : {}
  if (row === undefined) return { revision: 0 }
  const key = keyOfStep(data, step)
  const { value, writer } = row
  const table = tableOf(key)
  if (table === 'stock' && Number(value) <= 0)
    return step.precedesKeyedWrite ? { revision: NO_REVISION } : { verdict: 'declined' }
  if (table === 'stock' || table === 'counter' || table === 'online' || holdsPosts(table))
    return { value, ...rememberRow(row) }
  if (writer === data.request)
    return { ...idOf(row), ...(value === PENDING ? rememberRow(row) : { verdict: 'confirmed' }) }
  return isKeyedById(key) ? 'conflict' : { verdict: 'declined' }
}

/** Adds a row to the result of a request that only reads. */
export function collect(row: Row | undefined, { action, value }: RequestData): Partial<RequestData> {
  if (row === undefined) return {}
  return {
    value: action === 'read-feed' ? [...new Set([...listIn(value), ...listIn(row.value)])] : row.value,
  }
}
