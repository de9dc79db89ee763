// An in-memory cache in front of the database, like memcached. It has no cluster view and talks only to the database.
// It serves any key, and loads missing ones from the database. Writes are write-through. A crash empties the cache but
// loses no data.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import type { Get, Loaded, Put } from './messages.ts'
import { EMPTY_RATE_COUNTER, incrementRate, type RateCounter } from './rateCounter.ts'
import { countServed, type Rec, recordOf } from './state.ts'

/** A client request that is waiting for the database. */
interface Miss {
  readonly op: number
  readonly request: Get | Put
}

export interface CacheMemory {
  entries: Readonly<Record<string, Rec>>
  misses: Miss[]
  lastOp: number
  served: number
  servedPace: RateCounter
  hits: number
  reads: number
  hitPace: RateCounter
  readPace: RateCounter
}

type State = NodeState<object, CacheMemory>
type CacheCtx = Ctx<object>

/** The limit on requests waiting for the database. The oldest are dropped, and their clients retry. */
const MAX_MISSES = 200

export const cache: Process<object, CacheMemory> = {
  name: 'cache',

  serviceUs: ({ type }, settings) => (type === 'Get' || type === 'Put' ? settings.serviceUs : 0),

  format: () => ({}),

  boot(_disk, ctx) {
    if (ctx.now() > 0) ctx.note('startsEmpty')
    return {
      entries: {},
      misses: [],
      lastOp: ctx.now(),
      served: 0,
      servedPace: EMPTY_RATE_COUNTER,
      hits: 0,
      reads: 0,
      hitPace: EMPTY_RATE_COUNTER,
      readPace: EMPTY_RATE_COUNTER,
    }
  },

  onMessage(state, from, message, ctx) {
    switch (message.type) {
      case 'Get':
        return onGet(state, message, ctx)
      case 'Put':
        return askDatabase(state, message, ctx)
      case 'Loaded':
        return onLoaded(state, message, ctx)
      case 'Ping':
        return ctx.send(from, { type: 'Pong' })
      case 'View':
        // A cache ignores views, but acknowledges them so that the directory stops resending.
        return ctx.send(from, { type: 'ViewSeen', epoch: message.epoch })
      default:
        return ctx.note('notForMe', from, message.type)
    }
  },

  onTimer() {},
}

function onGet(state: State, request: Get, ctx: CacheCtx): void {
  const { memory } = state
  const entry = memory.entries[request.key]
  memory.reads++
  memory.readPace = incrementRate(memory.readPace, ctx.now())
  if (entry === undefined) return askDatabase(state, request, ctx)
  countServed(memory, ctx.now())
  memory.hits++
  memory.hitPace = incrementRate(memory.hitPace, ctx.now())
  ctx.note('hit', request.key, entry.value, request.client)
  answer(request, entry, ctx)
}

function askDatabase({ memory }: State, request: Get | Put, ctx: CacheCtx): void {
  const { key } = request
  const op = ++memory.lastOp
  countServed(memory, ctx.now())
  memory.misses = [...memory.misses.slice(-MAX_MISSES), { op, request }]
  ctx.note(request.type === 'Get' ? 'miss' : 'writesThrough', key, request.client)
  const database = databaseOf(ctx)
  if (request.type === 'Get') ctx.send(database, { type: 'Load', op, key })
  else
    ctx.send(database, { type: 'Save', op, key, value: request.value, client: request.client, n: request.n })
}

function databaseOf(ctx: CacheCtx): NodeId {
  return ctx.group('database')[0]!
}

function onLoaded({ memory }: State, m: Loaded, ctx: CacheCtx): void {
  const miss = memory.misses.find(({ op }) => op === m.op)
  if (miss === undefined) return ctx.note('lateAnswer', databaseOf(ctx))
  memory.misses = memory.misses.filter((other) => other !== miss)
  const known = memory.entries[m.key]
  if (known === undefined || known.version < m.version)
    memory.entries = { ...memory.entries, [m.key]: recordOf(m) }
  ctx.note('fills', m.key, m.value, miss.request.client)
  answer(miss.request, recordOf(m), ctx)
}

/** Replies to the client with epoch 0, because a cache has no view. */
function answer({ type, n, key, client }: Get | Put, rec: Rec, ctx: CacheCtx): void {
  if (type === 'Get') ctx.send(client, { type: 'Got', n, key, epoch: 0, ...rec })
  else ctx.send(client, { type: 'Done', n, key, version: rec.version, epoch: 0 })
}
