// Grading stored designs: they are graded like their text, and flows cannot change the challenge's traffic or job.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { optionsInEffect } from '../../../../sims/load/compile/defaults.ts'
import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { planFaultInjection } from '../../../../sims/load/grade/faults.ts'
import { findBrokenRoute } from '../../../../sims/load/grade/routes.ts'
import { submitDesign, submitText } from '../../../../sims/load/grade/submit.ts'
import { own } from '../../../../sims/load/lessons/own.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { unwrapInput as unwrap } from '../../../../src/cli/badInput.ts'
import { findComponent } from '../../../../src/design/design.ts'
import { usersPlan } from '../../../../src/design/plan.ts'
import { scenarioOf, specOfRun, stockDocument } from '../../../../src/document/document.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { requestGrade } from '../../../../src/lab/tools/pool/requestGrade.ts'
import { boardOf } from '../../../design/text/boards.ts'
import { failuresOf, runner } from './grading.ts'

type Id = keyof typeof CHALLENGES
const START = 'design 3\nusers: users; api: service; db: database; other: database\n'
const READ = 'flow read from users [rate=1/s, keys=1] { users -> api -> db.read }\n'
const WRITE = 'flow write from users [rate=1/s] { users -> api -> db.write }\n'

async function submit(text: string, id: Id = 'load/url-shortener') {
  const { challenge } = await CHALLENGES[id]()
  const { wired, overrides } = unwrap(submitDesign(challenge, boardOf(START + text).design))
  return { ...wired, challenge, overrides }
}

test.each(Object.keys(CHALLENGES) as Id[])(
  '%s runs the same nodes for a design as for its text',
  async (id) => {
    const { challenge } = await CHALLENGES[id]()
    for (const { line } of [...challenge.answers, ...challenge.mistakes]) {
      const text = unwrap(submitText(challenge, line))
      const design = boardOf(line).design
      const stored = unwrap(submitDesign(challenge, design))
      const nodes = unwrap(compileDesign(boardOf(text.line).design).nodes)
      expect(unwrap(compileDesign(stored.wired.design).nodes), line).toEqual(nodes)
      expect(stored.overrides, line).toEqual(text.overrides)
    }
  },
)

test('the challenge sets the rate, the writes and the keys of every flow, and says so once', async () => {
  const graded = await submit(READ + WRITE + READ.replace('read', 'preview').replace('1/s', '2/s'))
  expect(graded.design.flows!.map(({ options }) => options)).toEqual([
    { rate: 47.5, writes: 0, keys: 200 },
    { rate: 7.5, writes: 1, keys: 200 },
    { rate: 95, writes: 0, keys: 200 },
  ])
  expect(graded.overrides.join()).toContain(
    'The flow “write” runs with 7.5 req/s, 200 keys instead of 1 req/s, 100 keys.',
  )
  expect(findBrokenRoute(graded)).toBeNull()
  expect(unwrap(submitDesign(graded.challenge, graded.design))).toMatchObject({
    overrides: [],
    design: graded.design,
  })
})

test('a flow cannot avoid stale reads by writing only new keys', async () => {
  const { design, overrides } = await submit(READ + WRITE.replace('1/s', '1/s, new-keys'))
  expect(design.flows![1]!.options.newKeys).toBeFalsy()
  expect(overrides.join()).toContain('new keys')
})

test('a single flow carries both reads and writes', async () => {
  const [flow] = (await submit(WRITE)).design.flows!
  expect(flow!.options).toEqual({ rate: 150, writes: 0.05, keys: 200 })
  expect(flow!.hops[1]).toEqual({ from: 'api', to: 'db' })
})

test.each([
  [
    'skips the database',
    `${READ + WRITE}flow cheap from users { users -> api }`,
    'in the flow “cheap” must reach',
  ],
  ['turns writes into reads', READ, 'only reads'],
  ['gives its writes no rate', READ + WRITE.replace('1/s', '0/s'), 'only reads'],
  ['does not wait', 'users -> api ~> db', 'fire and forget'],
  ['reads an empty database', READ.replace('db', 'other') + WRITE, 'does not receive every write'],
  [
    'hides some writes',
    READ + WRITE + WRITE.replace('write', 'more').replace('db', 'other'),
    'does not receive every write',
  ],
])('a design that %s does not do the job', async (_, text, reason) => {
  expect(findBrokenRoute(await submit(text))).toContain(reason)
})

test('a replica that is fed by change data capture can serve the reads', async () => {
  expect(
    findBrokenRoute(await submit(READ.replace('db', 'other') + WRITE.replace(' }', '; db ~> other }'))),
  ).toBeNull()
})

test('the scraper takes the same paths as the users', async () => {
  const text = `scraper: users\n${READ}flow trap from scraper { scraper -> other }`
  expect((await submit(text, 'load/rate-limiter')).design.flows).toMatchObject([
    { from: 'users', options: { rate: 8000 } },
    { from: 'scraper', options: { rate: 1000 }, hops: [{ from: 'scraper', to: 'api' }, { to: 'db' }] },
  ])
})

test('every group of users needs a flow', async () => {
  const { challenge } = await CHALLENGES['load/video']()
  const text =
    'design 3\neu-viewers: users; us-viewers: users; api: service\nus-viewers -> api\nflow f from eu-viewers { eu-viewers -> api }'
  expect(submitDesign(challenge, boardOf(text).design)).toMatchObject({
    error: expect.stringContaining('No flow carries the requests from us-viewers'),
  })
})

test('a hot key drill reaches every flow', async () => {
  const graded = await submit(READ + WRITE)
  const { commands } = planFaultInjection(
    graded,
    { kind: 'traffic', factor: 2, isOneKey: true },
    0,
    null as never,
  )!
  const added = commands.map((command) => ({ id: 'h1', atUs: 0, do: command }))
  const document = { ...stockDocument({ sim, scenario: own }), design: graded.design, added }
  const world = createWorld(specOfRun(scenarioOf([sim], document), document))
  world.advanceTo(1)
  expect(usersPlan(world.nodes[0]!)).toMatchObject({
    rate: 300,
    flows: { 0: { keys: 1, share: 0.95 }, 1: { keys: 1, share: 0.05 } },
  })
})

test('a managed component gets the same hardware as any other', async () => {
  const graded = await submit('pay: provider; kv: dynamodb\nusers -> api -> db; api -> pay; api -> kv')
  const workersOf = (name: string) => optionsInEffect(findComponent(graded.design, name)!, graded).workers
  expect(['pay', 'kv'].map(workersOf)).toEqual(['api', 'db'].map(workersOf))
})

test.each([
  ['timeout=150ms', []],
  ['timeout=20ms', ['complete', 'recovery']],
  ['timeout=150ms, breaker-threshold=50%, breaker-window=10', ['recovery']],
])(
  'with flows, an optional call with %s is degraded in the drills %j',
  async (options, failed) => {
    // Only one flow uses each connection to recs, so the other flow's requests must not count as degraded.
    const { design } = boardOf(`design 3
    users: users; entry: balancer; page: service * 30; core: service; recs: service; lb: balancer
    page -> recs [optional=on, ${options}]
    page -> lb [optional=on, timeout=150ms]
    flow web from users { users -> entry -> page -> core; page -> recs }
    flow app from users { users -> entry -> page -> core; page -> lb -> recs }`)
    const card = await requestGrade([runner], { challenge: 'load/home-page', design })
    const drills = card!.requirements.filter(({ id }) => id === 'complete' || id === 'recovery')
    expect(
      drills.filter(({ status }) => status !== 'passed').map(({ id }) => id),
      JSON.stringify(failuresOf(card!)),
    ).toEqual(failed)
  },
  60_000,
)
