// The client sends jobs that increment the counter in the file. It always uses the same worker, and retries with the
// same job number. It stores its last job number on disk.

import { type NodeId, type RetryingMemory, retryingClient } from '../../../src/kit/index.ts'
import type { Ctx, LeasesSystem } from '../system.ts'

export interface ClientDisk {
  readonly n: number
}

/** The client's memory. Each task is a number: the amount to add to the stored value. */
export type ClientMemory = RetryingMemory<number>

const MAX_WRITES = 3

export const client = retryingClient<LeasesSystem, number>({
  format: () => ({ n: 0 }),
  boot: () => ({}),
  parseOrder: ({ name, count }) => (name === 'add' && Number(count) >= 1 ? Number(count) : null),
  drawTask: (_state, ctx) => ctx.randomInteger('workload count', 1, MAX_WRITES),

  begin({ disk }, count, ctx) {
    ctx.write('n', disk.n + 1)
    ctx.sync()
    ctx.note('wants', count, workerFor(ctx))
    return { f: 'add', key: 'file', value: count }
  },

  send: ({ disk }, count, ctx) => ctx.send(workerFor(ctx), { type: 'Job', client: ctx.id, n: disk.n, count }),
  beforeRetry: (_state, _count, ctx) => ctx.note('asksAgain', workerFor(ctx)),

  giveUp({ memory }, _count, ctx) {
    ctx.note('gaveUp', memory.attempts)
    return 'unknown'
  },

  onReply({ disk, memory }, from, m, ctx) {
    if (m.type !== 'Done' || memory.task === null || m.n !== disk.n) return ctx.note('ignores', m.type)
    ctx.note('isDone', from, m.value)
    return { outcome: 'ok', result: m.value }
  },
})

function workerFor(ctx: Ctx<ClientDisk>): NodeId {
  return assignWorker(ctx.group('client'), ctx.nearest('worker'), ctx.id)
}

function assignWorker(clients: readonly NodeId[], workers: readonly NodeId[], client: NodeId): NodeId {
  return workers[clients.indexOf(client) % workers.length]!
}

export function workerOf(
  nodes: readonly { readonly id: NodeId; readonly process: string }[],
  client: NodeId,
): NodeId {
  const idsOf = (process: string) => nodes.filter((node) => node.process === process).map(({ id }) => id)
  return assignWorker(idsOf('client'), idsOf('worker'), client)
}
