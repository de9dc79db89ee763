// The grader: designs that cheat, drills on unusual designs, and the runs behind "Watch it".

import { describe, expect, test } from 'vitest'
import { formatMeasured } from '../../../../sims/load/grade/brief.ts'
import type { Challenge, Fault, Limit } from '../../../../sims/load/grade/challenge.ts'
import { challenge as shortener } from '../../../../sims/load/grade/challenges/urlShortener.ts'
import { createGrader } from '../../../../sims/load/grade/grader.ts'
import { own } from '../../../../sims/load/lessons/own.ts'
import { mark } from '../../../../sims/load/measure/window.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { designsOf } from '../../../../src/design/support.ts'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { registryWith } from '../../../../src/document/registry.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'
import { requestChallenge, requestGrade } from '../../../../src/lab/tools/pool/requestGrade.ts'
import { failuresOf, grade, runner } from './grading.ts'

const ID = 'load/url-shortener'
const USERS = 'users (150 req/s, 5% writes, 200 keys)'
const DB = 'db (primary + 2 replicas, semi-sync, 2 workers)'

async function prepare(id: string, line: string) {
  const prepared = (await sim.challenges![id]!()).prepare(line)
  if (!prepared.ok) throw new Error(prepared.error)
  return prepared.value
}

const nodesOf = (design) => designsOf(sim).nodesOf(design).value

describe('the challenge sets the conditions, and says so', () => {
  const honest = `${USERS} -> api -> db (async, 2 workers)`

  test.each([
    [`${USERS} -> api -> db (async, 2 workers, 1us)`, 'db runs with 10ms instead of 1us.'],
    [`${USERS} -> api (capacity 20k rps) -> db (async, 2 workers)`, 'api runs with 20ms instead of 200us.'],
    [`${USERS} -> api (500 workers, constant) -> db (async, 2 workers)`, 'instead of 500 workers, constant'],
    [`${USERS} -> api (100% resampled) -> db (async, 2 workers)`, 'instead of 100% resampled'],
    [`${USERS} -> api -> db (async, 2 workers, lag 0ms)`, 'db runs with replication lag 50ms'],
    [
      'users (1 req/s, 0% writes, 1 key) -> api -> db (async, 2 workers)',
      'users runs with 150 req/s, 5% writes, 200 keys',
    ],
    ['users (1 concurrent user) -> api -> db (async, 2 workers)', 'open loop'],
    ['visitors x3 (in eu) -> api -> db (async, 2 workers)', 'visitors runs as users.'],
  ])('%s', async (line, override) => {
    const submission = await prepare(ID, line)
    expect(submission.overrides.join(' ')).toContain(override)
    expect(nodesOf(submission.design)).toEqual(nodesOf((await prepare(ID, honest)).design))
  })

  test('another slice is removed, and the challenge’s own is applied', async () => {
    const added = await prepare(ID, `${USERS} -> api x10 -> db (10 shards, 2 workers); slice 1:10`)
    expect([added.overrides, added.cost.total]).toEqual([
      [expect.stringContaining('“slice 1:10” was removed')],
      300,
    ])
    const full =
      'users (15k req/s, 5% writes, 20k keys) -> api x300 -> db (100 shards, 2 workers); slice 1:100'
    expect(await prepare(ID, full)).toMatchObject({ overrides: [], cost: { total: 50 } })
  })

  test('an external component cannot be scaled', async () => {
    const line = 'users -> api -> email:store x4 (800 workers, 100ms)'
    const { overrides, cost } = await prepare('load/notifications', line)
    expect([overrides, cost.total]).toEqual([
      expect.arrayContaining([expect.stringMatching(/^email runs with x1.* instead of x4/)]),
      10,
    ])
  })

  test('an abuser cannot be wired apart', async () => {
    const { line } = await prepare('load/rate-limiter', 'users -> api; scraper:users -> limiter -> api')
    expect(line).toMatch(/scraper.* -> api/)
    expect(line).not.toMatch(/scraper.* -> limiter/)
  })

  test('other groups of users are an error', async () => {
    await expect(grade(ID, 'readers:users -> api; writers:users -> api -> db')).rejects.toThrow(
      'comes from users, but in the design it comes from readers and writers',
    )
  })
})

test.each([
  [ID, 'users -> api', 'The design uses no database.'],
  [ID, `users -> ${DB}`, 'The design uses no service.'],
  [ID, `users -> api; other:service -> ${DB}`, 'No chain of calls'],
  [ID, `users -> lb -> api -> ${DB}; lb -> stub`, 'No chain of calls'],
  [ID, `users -> api -[optional]-> ${DB}`, 'is optional'],
  [ID, `users -> api -[1% of requests]-> ${DB}`, 'only some of the requests'],
  [ID, `users -> api -[reads only]-> ${DB}`, 'Every write'],
  [ID, `users -> api -[writes only]-> ${DB}`, 'Every read'],
  [ID, `users -> api -> queue -> worker -> ${DB}`, 'answers before the work is done'],
  [ID, `users -> api -> cache (write-back) -> ${DB}`, 'only in memory'],
  [ID, `users -> api -[writes only]-> ${DB}; api -[reads only]-> other-db`, 'does not receive every write'],
  [ID, 'users -> api -> lb -> (a-db + b-db)', 'not routed by key'],
  [ID, 'users -> api (round robin) -> db x3', 'not routed by key'],
  [ID, 'users -> lb -> (a + b); a -> a-db; b -> b-db', 'does not receive every write'],
  ['load/notifications', 'users -> queue -> sender', 'database named email'],
  ['load/notifications', 'users -> api -> email:cache', 'database named email'],
  ['load/notifications', 'users -> queue -> sender -> email:store; queue -> sink', 'No chain of calls'],
  ['load/api-gateway', 'users -> gateway -> (stock + prices)', 'service named reviews'],
])('%s: %s does not do the job', async (id, line, reason) => {
  const { passed, runs, requirements } = await grade(id, line)
  expect([passed, runs, requirements[1]!.status]).toEqual([false, 0, 'skipped'])
  expect(requirements[0]!.explanation).toContain(reason)
})

test.each([
  `users -> cdn -> lb -> api x2 -> cache (write-through) -> ${DB}`,
  'users -> api -> db (3 shards)',
  'users -> api -> lb (by key) -> (a-db + b-db)',
  `users -> lb -> (a + b); a -> ${DB}; b -> db`,
  `users -> lb -[reads only]-> reader -> ${DB}; lb -[writes only]-> writer -> db`,
])('%s does the job', async (line) => {
  expect((await prepare(ID, line)).trials.length).toBeGreaterThan(0)
})

test('“Watch it” opens the run at the lost write', { timeout: 60_000 }, async () => {
  const scorecard = await grade(ID, 'users -> lb -> api x3 -> cache -> db (primary + 2 replicas, async)')
  expect(failuresOf(scorecard)).toMatchObject([{ id: 'primary', metric: 'lostWrites', component: 'db' }])
  const { watch, measured } = scorecard.requirements.find(({ id }) => id === 'primary')!
  const { document, problem } = await readRun(watch!.link, [sim])
  expect([problem, document.added]).toEqual([null, watch!.document.added])
  const world = createWorld(specOfRun(scenarioOf([sim], document), document))
  const lostAt = (us: number) => {
    world.advanceTo(us)
    return mark(world as never).counts.lostWrites
  }
  expect(lostAt(document.at!.us - 1)).toBe(0)
  expect(lostAt(document.at!.us)).toBeGreaterThan(0)
  expect(lostAt(8_000_000)).toBe(measured!.value)
})

test('grading reports progress and can be cancelled', async () => {
  const controller = new AbortController()
  const shares: number[] = []
  const onProgress = ({ share }: { share: number }) => shares.push(share) === 2 && controller.abort()
  const design = { challenge: ID, line: 'users -> api -> db' }
  expect(await requestGrade([runner], design, { signal: controller.signal, onProgress })).toBeNull()
  expect(shares).toEqual([0, 1 / 9])
  expect(await requestChallenge(runner, 'load/own')).toBeNull()
})

describe('drills', () => {
  async function drill(line: string, fault: Fault, limit: Limit, more: Partial<Challenge> = {}) {
    const challenge: Challenge = {
      ...shortener,
      workload: 'users: users [rate=20/s, writes=50%, keys=50]',
      job: { text: '', anyOf: [[]] },
      requirements: [
        {
          id: 'it',
          title: 'It',
          goal: '',
          drill: { text: '', seconds: 6, faults: [fault] },
          limits: [limit],
        },
      ],
      ...more,
    }
    const challenges = { [own.id]: async () => createGrader(challenge, own) }
    const local = createLocalRunner(registryWith([{ ...sim, challenges }]))
    return (await requestGrade([local], { challenge: own.id, line }))!.requirements[1]!
  }
  const recovers: Limit = { metric: 'errorRate', max: 0.01, afterS: 4.5 }
  const EVERYWHERE = '1 in eu, 1 in us, 1 in asia'

  test('a sturdy component does not shield a fragile one', async () => {
    const line =
      'users -> lb -> api x2 -> a-db (raft); api -> b-db (raft); api -> c-db (raft); api -[writes only]-> d-db'
    const result = await drill(
      line,
      { kind: 'destroy', target: 'database' },
      { metric: 'lostWrites', max: 0 },
    )
    expect(result).toMatchObject({ status: 'failed', component: 'd-db', seed: '4' })
  })

  test('async replication loses a write even if users hear of it late, or it has shards', async () => {
    const line = 'users -> api -> db (async, 4 shards); api -> a -> b -> c -> d'
    const result = await drill(
      line,
      { kind: 'destroy', target: 'database' },
      { metric: 'lostWrites', max: 0 },
    )
    expect(result.status).toBe('failed')
  })

  test.each([
    ['W=1', 'failed'],
    ['W=2', 'passed'],
  ])('a quorum database with %s has %s', async (quorum, status) => {
    const line = `users -> api -> db (quorum, N=3, ${quorum})`
    const result = await drill(
      line,
      { kind: 'destroy', target: 'database' },
      { metric: 'lostWrites', max: 0 },
    )
    expect(result.status).toBe(status)
  })

  test('a request that never ends is an error', async () => {
    const line = 'users -[timeout 1min]-> api -[timeout 1min]-> db'
    const result = await drill(line, { kind: 'isolate', target: 'database' }, recovers)
    expect(result.measured!.value).toBe(1)
  })

  test.each([
    ['users -> lb -> api x2 -> db (raft)', 'failed'],
    ['users -> lb -> api x2 (1 in eu, 1 in us) -> db (raft)', 'failed'],
    ['users -> lb -> api x2 (1 in eu, 1 in us) -> db (raft, 2 in eu, 1 in us)', 'failed'],
    ['users -> lb -> api x3 (1 in us-east-1a, 1 in us-east-1b, 1 in us-east-1c)', 'failed'],
    [`users -> lb -> api x3 (${EVERYWHERE}) -> db (raft, ${EVERYWHERE})`, 'passed'],
  ])('losing a region: %s %s', async (line, status) => {
    expect((await drill(line, { kind: 'region' }, recovers)).status).toBe(status)
  })

  test('leaving out the region does not remove the distance', async () => {
    const far = { workload: 'users: users in eu [rate=20/s, keys=none]', homeRegion: 'us' }
    const result = await drill('users -> lb -> api', { kind: 'poison' }, { metric: 'p50Ms', max: 50 }, far)
    expect(result.measured!.value).toBeGreaterThan(80)
  })

  test('a near miss does not read as a pass', () => {
    expect(formatMeasured({ metric: 'jobDelayS', max: 5 }, 5.01)).toBe('just over 5 s job delay')
  })

  test('a dead-lettered job is late, unless it is poison', async () => {
    const line = 'users -> queue (1s, dead-letter after 1 attempt) -> worker -> db'
    const prompt: Limit = { metric: 'jobDelayS', max: 3 }
    expect((await drill(line, { kind: 'poison' }, prompt)).status).toBe('passed')
    const outage: Fault = { kind: 'errors', share: 1, target: 'database', forS: 0.5 }
    expect((await drill(line, outage, prompt)).explanation).toContain('dead-lettered a valid job')
  })
})
