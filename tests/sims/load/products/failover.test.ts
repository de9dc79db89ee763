// Failover times, the loss of a failover manager, and how challenges judge a slow failover.

import { expect, test } from 'vitest'
import type { Challenge } from '../../../../sims/load/grade/challenge.ts'
import { challenge as flashSale } from '../../../../sims/load/grade/challenges/flashSale.ts'
import { challenge as shortener } from '../../../../sims/load/grade/challenges/urlShortener.ts'
import { submitText } from '../../../../sims/load/grade/submit.ts'
import type { NodeView } from '../../../../sims/load/system.ts'
import { setOption } from '../../../../src/design/edit.ts'
import { setProduct } from '../../../../src/design/products/edit.ts'
import { printDesign } from '../../../../src/design/text/print.ts'
import { createRandomSource } from '../../../../src/kit/chaos/random.ts'
import { measureCard } from '../../../../src/ui/figures/board/items.ts'
import { need } from '../../../design/designs.ts'
import { tries } from '../../../effort.ts'
import { crashAt, type Fault } from '../compile/running.ts'
import { failuresOf, grade } from '../grade/grading.ts'
import { designOf, run } from '../model/requestFlows/running.ts'
import { S } from '../running.ts'
import { cut, outageS, stored } from './measure.ts'

const SERVERS = ['it-1', 'it-2', 'it-3']
const MANAGER = 'it-manager'
const database = (options: string) => stored(`database [${options}]`, 'rate=100/s, writes=30%')

test.each(['async', 'semi-sync', 'sync', 'raft'])('%s replication takes its failover time', (mode) => {
  const design = database(`replication=${mode}, failover-time=5s`)
  // The first second is spent in the users' timeout.
  expect(outageS(design, 10, crashAt(1, 'it-1')) + 1).toBeCloseTo(5.3, 0)
  expect(outageS(design, 10, crashAt(1, 'it-2'))).toBe(0)
})

test('a card shows the failover time only where a failover can happen', () => {
  const detailsOf = (type: string) => measureCard(designOf(`it: ${type}`).components[1]!, []).details.join()
  expect(['mongodb', 'kafka', 'postgres [replication=async]'].map(detailsOf).join()).toMatch(/10s.*9s.*30s/)
  expect(['postgres', 'postgres [replication=async, failover=manual]'].map(detailsOf).join()).not.toContain(
    '30s',
  )
})

test('a Kafka card shows the minimum of in-sync replicas that is in effect', () => {
  const minimumOf = (type: string) =>
    /ISR (\d)/.exec(measureCard(designOf(`it: ${type}`).components[1]!, []).details.join())?.[1]
  const types = ['kafka', 'kafka [min-insync-replicas=3]', 'kafka * 1', 'log']
  expect(types.map(minimumOf)).toEqual(['2', '3', '1', undefined])
})

const MANAGER_LOSSES: readonly Fault[] = [
  ...crashAt(1, MANAGER),
  [1, { kind: 'pause', node: MANAGER }],
  cut(1, [MANAGER], SERVERS),
]

test.each(['async', 'async, failover=manual', 'semi-sync', 'sync'])(
  'a database with replication=%s serves every request while its manager is lost and returns',
  (mode) => {
    for (const loss of MANAGER_LOSSES)
      expect(run(database(`replication=${mode}`), 7, [loss, [4, { kind: 'heal' }]]).outcome).toMatchObject({
        failed: 0,
        lostWrites: 0,
      })
  },
)

function countMostPrimaries(design: string, seconds: number, faults: readonly Fault[], seed = 1): number {
  const { world } = run(design, 0, faults, seed)
  const servers = world.nodes.filter(({ id }) => SERVERS.includes(id)) as unknown as NodeView<'replica'>[]
  let most = 0
  while (world.step(seconds * S)) most = Math.max(most, servers.filter(({ memory }) => memory?.term).length)
  expect(world.violations).toEqual([])
  return most
}

test.each([false, true])(
  'a returning manager waits for the lease that replicas granted (they restart: %s)',
  (restarts) => {
    const restart = ['it-2', 'it-3'].flatMap((node): Fault[] => [
      ...crashAt(3, node),
      [3, { kind: 'restart', node }],
    ])
    const faults: Fault[] = [
      cut(1, [MANAGER], SERVERS),
      cut(3, ['it-1'], ['it-2', 'it-3', MANAGER]),
      ...(restarts ? restart : []),
      [3, { kind: 'heal', fault: 'i0' }],
    ]
    const design = database('replication=semi-sync')
    expect(countMostPrimaries(design, 5, faults)).toBe(1)
    expect(run(design, 5, faults).node('it-1').state.memory).toMatchObject({ term: 0 })
  },
)

test.each([
  'async',
  'semi-sync, failover-time=2s',
  'semi-sync, semi-sync-timeout=1s, failover-time=2s',
  'sync',
  'sync, shared-storage',
  'sync, waits-for-standby, failover-time=2s',
])('replication=%s never has two primaries, and recovers from random faults', (mode) => {
  for (let seed = 1; seed <= tries(24); seed++) {
    const dice = createRandomSource(String(seed), 'faults')
    const nodes = [...SERVERS, MANAGER]
    const faults = Array.from({ length: 12 }, (_, i): Fault => {
      const [second, node] = [1 + (i + dice.unit()) * 0.6, dice.pick([...nodes, MANAGER])]
      const others = nodes.filter((id) => id !== node)
      return dice.pick<Fault>([
        ...crashAt(second, node),
        cut(second, [node], others),
        cut(second, [node], [dice.pick(others)]),
        [second, { kind: 'heal', fault: `i${dice.integer(0, i)}` }],
        [second, { kind: 'heal' }],
      ])
    })
    faults.push([9, { kind: 'heal' }])
    const design = database(`replication=${mode}`)
    expect(countMostPrimaries(design, 14, faults, seed), `seed ${seed}`).toBe(1)
    const failedBy = (second: number) => run(design, second, faults, seed).outcome.failed
    expect(failedBy(16), `seed ${seed}`).toBe(failedBy(14))
  }
})

function withProducts(challenge: Challenge, products: Readonly<Record<string, string>>) {
  const { design } = need(submitText(challenge, challenge.answers[0]!.line))
  return design.components.reduce(
    (all, { name, kind }) => (products[kind] ? need(setProduct(all, name, products[kind])) : all),
    design,
  )
}

test.each([
  ['load/url-shortener', { store: 'postgres', balancer: 'haproxy' }, shortener],
  ['load/url-shortener', { store: 'mysql', balancer: 'envoy' }, shortener],
  ['load/flash-sale', { store: 'mongodb', balancer: 'nginx' }, flashSale],
])('the model answer of %s still passes with %o', async (id, products, challenge) => {
  expect(failuresOf(await grade(id, printDesign(withProducts(challenge, products))))).toEqual([])
})

test('a failover time excuses no database that fails to recover', async () => {
  const design = withProducts(shortener, { store: 'postgres' })
  const { name } = design.components.find(({ kind }) => kind === 'store')!
  const manual = need(setOption(design, name, 'failover', 'manual'))
  expect(failuresOf(await grade('load/url-shortener', printDesign(manual)))).toMatchObject([
    { metric: 'errorRate' },
  ])
})
