// The automatic client workload: think times, key choice and written values. All systems share it, so that their
// results are comparable.

import type { AnyProcess, Ctx, Order } from '../../engine/process.ts'

type Draws = Pick<Ctx, 'settings' | 'setTimer' | 'randomInteger' | 'random'>

/** Sets the `workload` timer to a think time between 0.5 and 1.5 times the mean. Does nothing if the mean is 0. */
export function scheduleNextOperation(ctx: Draws): void {
  const { workloadEveryUs: mean } = ctx.settings as { workloadEveryUs: number }
  if (mean === 0) return
  ctx.setTimer(
    'workload',
    ctx.randomInteger('workload pause', Math.ceil(mean / 2), mean + Math.floor(mean / 2)),
  )
}

/**
 * An order that arms the `workload` timer. It is needed because a client that started with a think time of 0 has no
 * timer running.
 */
export const START_WORKLOAD: Order = { name: 'startWorkload' }

export function withWorkloadOrder(client: AnyProcess): AnyProcess {
  return {
    ...client,
    onOrder: (state, order, ctx) =>
      order.name === START_WORKLOAD.name ? scheduleNextOperation(ctx) : client.onOrder?.(state, order, ctx),
  }
}

/** Draws a uniformly random key and whether the operation is a read. Always consumes two draws. */
export function drawOperation(ctx: Draws): { readonly key: string; readonly isRead: boolean } {
  const { workloadKeys, workloadReads } = ctx.settings as { workloadKeys: number; workloadReads: number }
  const key = keyName(ctx.randomInteger('workload key', 0, workloadKeys - 1))
  return { key, isRead: ctx.random('workload read') < workloadReads }
}

function keyName(index: number): string {
  return ['x', 'y', 'z'][index] ?? `k${index}`
}

/** The value of this client's `n`th write, counting from 1. It is unique across all writes of all clients. */
export function uniqueWriteValue(n: number, ctx: Pick<Ctx, 'id' | 'group'>): number {
  const clients = ctx.group('client')
  return (n - 1) * clients.length + clients.indexOf(ctx.id) + 1
}
