// The database behind the caches. It holds all keys and serves one request at a time, more slowly than a cache. It
// becomes the bottleneck when the caches lose their contents.

import type { NodeId, NodeState } from '../../../src/kit/index.ts'
import type { Ctx, Process } from '../system.ts'
import type { Load, Save } from './messages.ts'
import { EMPTY_RATE_COUNTER, incrementRate, type RateCounter } from './rateCounter.ts'
import { INITIAL_RECORD, type Rec, recordOf } from './state.ts'

export interface DatabaseDisk {
  /** The keys written during the run. All others have their initial value. */
  readonly data: Readonly<Record<string, Rec>>
  /** The request number of each client's last write. */
  readonly last: Readonly<Record<NodeId, number>>
}

export interface DatabaseMemory {
  served: number
  pace: RateCounter
}

export const database: Process<DatabaseDisk, DatabaseMemory> = {
  name: 'database',

  serviceUs: ({ type }, settings) => (type === 'Load' || type === 'Save' ? settings.databaseUs : 0),

  format: () => ({ data: {}, last: {} }),

  boot: () => ({ served: 0, pace: EMPTY_RATE_COUNTER }),

  onMessage(state, from, message, ctx) {
    if (message.type !== 'Load' && message.type !== 'Save') return ctx.note('notForMe', from, message.type)
    state.memory.served++
    state.memory.pace = incrementRate(state.memory.pace, ctx.now())
    if (message.type === 'Save') save(state, message, ctx)
    else ctx.note('loads', message.key, from)
    const { op, key } = message
    ctx.send(from, { type: 'Loaded', op, key, ...recordAt(state, message) })
  },

  onTimer() {},
}

function recordAt({ disk }: NodeState<DatabaseDisk, DatabaseMemory>, { key }: Load | Save): Rec {
  return disk.data[key] ?? INITIAL_RECORD
}

/** Applies a write, unless it is a duplicate or older than the client's last write. */
function save(state: NodeState<DatabaseDisk, DatabaseMemory>, m: Save, ctx: Ctx<DatabaseDisk>): void {
  const { data, last } = state.disk
  const { client, n, key, value } = m
  if ((last[client] ?? -1) >= n) return ctx.note('savedBefore', key, client)
  const rec = recordOf({ version: recordAt(state, m).version + 1, tag: `${client}.${n}`, value })
  ctx.write('data', { ...data, [key]: rec })
  ctx.write('last', { ...last, [client]: n })
  ctx.note('saves', key, value)
  ctx.sync()
}
