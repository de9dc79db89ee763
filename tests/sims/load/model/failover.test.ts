// Breakers, timeouts, ejection and routing under faults. Service must return once enough servers are healthy.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { route } from '../../../../sims/load/model/calls/choose.ts'
import { freshHealth, recordOutlierResult, sweep } from '../../../../sims/load/model/calls/health.ts'
import { mix } from '../../../../sims/load/model/structures/hash.ts'
import type { CallPlan } from '../../../../src/design/plan.ts'
import { CALL_TEMPLATE } from '../../../../src/design/planTemplates.ts'
import type { Command, Intervention } from '../../../../src/engine/intervention.ts'
import type { World } from '../../../../src/engine/world.ts'
import { memoryOf, running, S } from '../running.ts'

const PLAN: CallPlan = { ...CALL_TEMPLATE, to: [], step: 0 }

function replay(name: string): World {
  const { line, seed, added } = JSON.parse(readFileSync(`tests/sims/load/runs/${name}.run.json`, 'utf8'))
  return running(line, { seed, do: added.map((one: Intervention) => [one.atUs / S, one.do]) })
}

function successRate(world: World, fromS: number, toS: number): number {
  world.advanceTo(fromS * S)
  const before = { ...memoryOf(world, 'users') }
  world.advanceTo(toS * S)
  const { inTime, wanted } = memoryOf(world, 'users')
  return (inTime - before.inTime) / (wanted - before.wanted)
}

test('a breaker closes although hedging cancels some of its probes', () => {
  const world = replay('hedge-breaker')
  world.advanceTo(8 * S)
  expect(memoryOf(world, 'web').calls[0].breakers[0].state).toBe('closed')
  expect(successRate(world, 8, 45)).toBeGreaterThan(0.99)
  expect(world.violations).toEqual([])
})

test('calls time out although the clock slows down', () => {
  const world = replay('timeout-lost')
  expect(successRate(world, 9, 10)).toBeGreaterThan(0.9)
  world.advanceTo(45 * S)
  expect(world.violations).toEqual([])
})

describe('routing by key', () => {
  function expectOneShardPerKey(world: World): void {
    const keys = world.nodes.flatMap(({ disk }) => Object.keys(disk))
    expect(keys.length).toBeGreaterThan(15)
    expect(keys).toEqual([...new Set(keys)])
  }

  test('the keys of a crashed shard fail, and the others stay in place', () => {
    const world = replay('shard-keys-move')
    const keys = Array.from({ length: 20 }, (_, i) => i + 1)
    const zipfWeight = (some: number[]) => some.reduce((sum, key) => sum + 1 / key, 0)
    const surviving = zipfWeight(keys.filter((key) => mix(key) % 3 !== 0)) / zipfWeight(keys)
    expect(successRate(world, 9, 15)).toBeCloseTo(surviving, 1)
    expectOneShardPerKey(world)
  })

  test('a hedge does not write to another shard', () => {
    const world = running('users(50/s, 20 keys, 100% writes) -> api -> db*3(hedge after 5ms)')
    world.advanceTo(10 * S)
    expectOneShardPerKey(world)
  })

  test('stateless servers share the keys of a failed one and keep their own', () => {
    const servers = [0, 1, 2, 3].map(() => freshHealth(false))
    const owners = (usable: number[]) =>
      Array.from({ length: 200 }, (_, key) =>
        route({ servers, usable, turn: 0 }, { ...PLAN, choose: 'key' }, key, { random: () => 0 }),
      )
    const [four, three, two] = [owners([0, 1, 2, 3]), owners([1, 2, 3]), owners([2, 3])]
    expect(new Set(four.filter((owner, key) => owner !== three[key]))).toEqual(new Set([0]))
    expect(new Set(three.filter((owner, key) => owner !== two[key]))).toEqual(new Set([1]))
    expect(new Set(three.filter((_, key) => four[key] === 0))).toEqual(new Set([1, 2, 3]))
  })
})

describe('ejection time', () => {
  test('decays while the server is healthy', () => {
    const world = replay('ejection-grows')
    world.advanceTo(S)
    const [api1] = memoryOf(world, 'lb').calls[0].servers
    const seconds = [5, 205, 405].map((faultS) => {
      world.advanceTo(faultS * S)
      while (api1.outUntilUs === 0 && world.step(420 * S));
      return (api1.outUntilUs - world.nowUs) / S
    })
    expect(seconds).toEqual([30, 30, 30])
  })

  test('grows up to 300 s while the server keeps failing', () => {
    const server = freshHealth(false)
    const seconds = Array.from({ length: 5 }, () => {
      sweep([server], server.outUntilUs)
      recordOutlierResult([server], 0, { ...PLAN, ejectAfter: 1, ejectUs: 90 * S }, true, 0)
      return server.outUntilUs / S
    })
    expect(seconds).toEqual([90, 180, 270, 300, 300])
  })
})

describe('all three servers crash and only two restart', () => {
  const faults = (name: string): [number, Command][] => [
    ...[1, 2, 3].map((i): [number, Command] => [5, { kind: 'crash', node: name + i }]),
    ...[2, 3].map((i): [number, Command] => [10, { kind: 'restart', node: name + i }]),
  ]

  test.each([
    ...['by turns', 'random', 'two choices', 'least busy', 'by key'].map(
      (routing) => `lb(${routing}, checks every 500ms) -> api*3`,
    ),
    'lb(checks every 500ms) -> api*3(hedge after 20ms, breaker at 50%, breaker of 10, tries again after 1s)',
    'lb(checks every 500ms) -> api*3(pool of 8, 3 tries, backoff 50ms)',
    'lb(checks every 500ms) -> api:cache*3 -> db',
    'lb(out after 2 errors) -> api*3',
  ])('requests succeed again: %s', (design) => {
    const world = running(`users(20/s, 50 keys) -> ${design}`, { do: faults('api') })
    expect(successRate(world, 6, 10)).toBe(0)
    // Only one server can be ejected at a time, and a restarted one may hold that slot until 40 s.
    const fromS = design.includes('out after') ? 45 : 15
    expect(successRate(world, fromS, fromS + 15)).toBeGreaterThan(0.98)
    expect(world.violations).toEqual([])
  })

  test.each([
    'jobs(2s)',
    'log(6 partitions, session of 2s)',
    'log(6 partitions, session of 10s, cooperative)',
  ])('the backlog drains: %s', (queue) => {
    const world = running(`users(20/s) -> ${queue} -> worker*3 -> db`, { do: faults('worker') })
    world.advanceTo(30 * S)
    expect(memoryOf(world, 'db').effects).toBeGreaterThan(memoryOf(world, 'users').wanted - 5)
    expect(world.violations).toEqual([])
  })
})
