// What the cards of the lock server, the workers and the storage must show.

import { expect, test } from 'vitest'
import type { LockMemory } from '../../sims/leases/protocol/lockServer.ts'
import type { StorageDisk } from '../../sims/leases/protocol/storage.ts'
import type { WorkerMemory } from '../../sims/leases/protocol/worker.ts'
import { sim } from '../../sims/leases/sim.ts'
import { pictureView } from '../../src/lab/run/frame/clusterOf.ts'
import { viewAt, worldAt } from '../sims/leases/running.ts'
import { testCards } from './checkCards.ts'
import type { Oracle } from './oracle.ts'

const oracle: Oracle = (node, { nowUs, settings }) => {
  const localUs = settings.clock === 'wall' ? node.clock.wallUs : node.clock.monotonicUs
  const deadline = (untilUs = Number.NEGATIVE_INFINITY) => ({
    dueUs: untilUs > localUs ? nowUs + untilUs - localUs : null,
  })
  if (node.process === 'lock') {
    const memory: LockMemory | null = node.memory
    return {
      holder: memory?.lease?.worker ?? null,
      'last token': node.disk.token,
      ...(memory?.closedFor
        ? { 'blocked for': deadline(memory.closedUntilUs) }
        : { lease: deadline(memory?.lease?.untilUs) }),
    }
  }
  if (node.process === 'worker') {
    const memory: WorkerMemory | null = node.memory
    return {
      token: memory?.held?.token ?? null,
      read: memory && ['works', 'poised', 'writes'].includes(memory.phase) ? `file=${memory.value}` : null,
      'writes done': memory?.job ? `${memory.k}/${memory.job.count}` : null,
      lease: deadline(memory?.held?.untilUs),
    }
  }
  if (node.process !== 'storage') return {}
  const { log, token }: StorageDisk = node.disk
  const rows = log.map(({ value, worker, token }, i) => [
    `v${i + 1} file=${value}`,
    {
      text: `${worker} token ${token}`,
      state: log.slice(i + 1).some(({ base }) => base <= i) ? 'lost' : undefined,
      isVolatile: i >= (node.syncedLengths.log ?? 0),
    },
  ])
  return {
    file: log.at(-1)?.value ?? 0,
    'highest token': token,
    'accepted writes': { rows: Object.fromEntries(rows) },
  }
}

const BUSY = { workloadEveryUs: 120_000, ttlUs: 400_000, askEveryUs: 40_000 }

testCards(sim, oracle, [
  { scenario: 'leases/sandbox' },
  { scenario: 'leases/sandbox', settings: { ...BUSY, storage: 'nothing', clock: 'wall' } },
  {
    scenario: 'leases/sandbox',
    settings: { ...BUSY, storage: 'versions', lockDelayUs: 150_000, renews: false },
  },
])

test('the clocks in a picture are those that the nodes read', () => {
  const world = worldAt('clock-is-set', 1_000)
  const { nodes } = pictureView(world, null)
  expect(nodes.map(({ clock }) => clock)).toEqual(
    world.nodes.map(({ ctx }) => ({ monotonicUs: ctx.now(), wallUs: ctx.wallNow() })),
  )
  expect(nodes.some(({ clock }) => clock.wallUs !== clock.monotonicUs)).toBe(true)
})

test.each([
  ['two-holders', '1 update lost: no fencing'],
  ['fencing-token', 'rejects tokens below 35'],
])('at the end of %s, the storage says “%s”', (name, status) => {
  expect(sim.picture(viewAt(name, 1_300)).nodes.find(({ letter }) => letter === 'S')!.detail).toBe(status)
})

test('a paused holder’s token is marked stale once the server has granted the next one', () => {
  const tokens = sim
    .picture(viewAt('two-holders', 560))
    .nodes.flatMap(({ letter, headline }) => (letter === 'W' ? [[headline!.text, headline!.state]] : []))
  expect(tokens).toEqual([
    ['33', 'stale'],
    ['34', undefined],
  ])
})
