// A failed drill reports what it measured and injected. Its steps show what the requests did.

import { expect, test, vi } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { behindBalancer } from '../../../../../sims/load/grade/challenges/actions.ts'
import { ACTION_PROMPTS } from '../../../../../sims/load/grade/prompts/actions.ts'
import { sim } from '../../../../../sims/load/sim.ts'
import { createWorld } from '../../../../../src/engine/world.ts'
import { defaultSettings, worldSpec } from '../../../../../src/kit/system/worldSpec.ts'
import { need } from '../../../../design/designs.ts'

vi.setConfig({ testTimeout: 60_000 })

const DB = 'db: database [replication=semi-sync]'
const PROVIDER = 'provider: database [charges-cards]'
const API_SERVERS = { 'flash-sale': 5, 'short-codes': 18, messaging: 2, timelines: 4, charges: 3 }
const PRESENCE = ['api -> db.write [ttl=3s]', 'api -> db.read']

/** Explains the first run of a drill that misses a limit, which is given as "challenge drill metric". */
async function explain(limit, parts, ...paths) {
  const [name, drill, metric] = limit.split(' ')
  const id = `load/${name}`
  const text = behindBalancer(
    ACTION_PROMPTS.find((each) => each.id === name),
    [`api: service * ${API_SERVERS[name]}`, ...parts],
    paths,
  )
  const { design, trials } = need((await sim.challenges[id]()).prepare(text))
  const scenario = {
    ...sim.scenarios.find((each) => each.id === id),
    topology: need(compileDesign(design).nodes),
  }
  for (const { run, requirement, seed } of trials.filter((each) => each.requirement.id === drill)) {
    const index = requirement.limits.findIndex((each) => each.metric === metric)
    const world = createWorld(worldSpec(sim, scenario, seed, defaultSettings(sim), [], []))
    const { value, explanation, component, steps = [] } = need(run(world)).measurements[index]
    if (value > requirement.limits[index].max)
      return { explanation, component, steps: steps.map(({ text }) => text).join('\n') }
  }
  throw new Error(`None of ${trials.length} runs missed ${limit}`)
}

test('a cache’s rate limit is not counted against the database behind it', async () => {
  const { explanation, component } = await explain(
    'timelines reads errorRate',
    ['db: database [shards=16]', 'c: cache * 2'],
    'api -> db.append',
    'api -> db.append',
    'api -> c.read [each=followees] -> db',
  )
  expect(explanation).toMatch(/hit a rate limit.*from api to c/)
  expect(component).toBe('c')
})

test('pushed celebrity posts report their fan-out', async () => {
  const push = 'api -> db.append; api -> q -> w -> db.append [each=followers]'
  const { explanation, steps } = await explain(
    'timelines celebrity staleFeeds',
    ['db: database [shards=4]', 'q: queue', 'w: service * 2'],
    push,
    push,
    'api -> db.read',
  )
  expect(explanation).toContain('1,000 writes, one per follower')
  expect(steps).toContain('hits a full queue')
  expect(steps).toMatch(/including \d+ duplicates? from repeated writes/)
})

test('a race is labeled as the first of several', async () => {
  const { explanation } = await explain('flash-sale server oversold', [DB], 'api -> db.read; api -> db.write')
  expect(explanation).toMatch(/^First of \d+ violations: Item \d had 20 units.*stock:item\d/)
})

test('a double charge shows the retry', async () => {
  const { explanation, steps } = await explain(
    'charges once doubleCharges',
    [DB, PROVIDER],
    'api -> db.insert; api -> provider.write',
  )
  expect(explanation).toMatch(/Injected: .*provider lost responses/)
  expect(steps).toMatch(/without an idempotency key.*times out.*is retried.*without an idempotency key/s)
})

test('an optional call is named', async () => {
  const { explanation, steps } = await explain(
    'flash-sale failover oversold',
    [DB, 'counts: database', 'api -> counts [optional, timeout=100ms]'],
    'api -> counts.increment [min=0]; api -> db.insert [key=request]',
  )
  expect(explanation).toMatch(/Injected: counts was destroyed/)
  expect(steps).toContain('It is optional')
})

test('a feed that expired from a cache names the TTL', async () => {
  const { explanation, steps } = await explain(
    'timelines server staleFeeds',
    [DB, 'q: queue', 'w: service * 8', 'c: cache * 2 [ttl=3s]'],
    'api -> db.append; api -> q -> w -> c.append [each=followers]',
    'api -> db.append',
    'api -> c.read; api -> db.read [each=celebrities]',
  )
  expect(explanation).toMatch(/had expired from c, whose TTL is 3 s/)
  expect(steps).toContain('only an expired entry')
})

test.each([
  ['charges provider missingCharges', [DB, PROVIDER], 'provider.insert'],
  ['flash-sale repeat oversold', [DB], 'db.increment [min=0]'],
])('%s names on-duplicate=stop', async (limit, parts, effect) => {
  const { steps } = await explain(
    limit,
    parts,
    `api -> db.insert [key=request, on-duplicate=stop]; api -> ${effect}`,
  )
  expect(steps).toContain('on-duplicate=stop')
})

test('a conflict names its step', async () => {
  const { explanation } = await explain(
    'flash-sale race unanswered',
    [DB, 'fraud: service'],
    'api -> db.read; api -> fraud; api -> db.update [attempts=1]',
  )
  expect(explanation).toContain(
    'api → db.update conflicted with other requests, and gave up after 1 attempt.',
  )
})

test('clock skew is measured', async () => {
  const { explanation } = await explain(
    'messaging order misorderedMessages',
    [DB, 'push: service', 'q: queue', 'w: service'],
    'api.id [generator=snowflake] -> db.write; api -> q -> w -> push',
    ...PRESENCE,
  )
  expect(explanation).toMatch(/clock skew put (api\d) 500 ms behind.*\1 had its clock set back/)
})

test('acks=1 is named even while the log is stalled', async () => {
  const { explanation } = await explain(
    'charges broker missingCharges',
    [DB, PROVIDER, 'k: kafka [acks=1, partitions=1]', 'w: service'],
    'api -> k -> w -> db.insert; w -> provider.insert',
  )
  expect(explanation).toContain('With acks=1')
})

test('a repeated range names the database that lost the lease', async () => {
  const { explanation, steps } = await explain(
    'short-codes failover brokenCodes',
    [DB, 'ids: database [replication=async]'],
    'api -> ids.id; api -> db.write',
    'api -> db.read',
  )
  expect(explanation).toMatch(/leased the same ids again.*Async replication.*ids-1 stopped replicating/)
  expect(steps).toMatch(/(leases the ids \d+ to \d+).*\1/s)
})
