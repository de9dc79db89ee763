// Grading at a real product's size: the challenge fixes the sample, and the scorecard has real numbers.

import { expect, test } from 'vitest'
import type { Challenge, Fault, Limit } from '../../../../sims/load/grade/challenge.ts'
import { createGrader } from '../../../../sims/load/grade/grader.ts'
import { own } from '../../../../sims/load/lessons/own.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { HEADER } from '../../../../src/design/text/detect.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { registryWith } from '../../../../src/document/registry.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'
import { requestGrade } from '../../../../src/lab/tools/pool/requestGrade.ts'
import { briefOf } from './grading.ts'

const USERS = 'users: users [rate=50000/s, writes=50%, keys=1000000]'
const CHALLENGE: Challenge = {
  task: '',
  workload: USERS,
  sample: 500,
  job: { text: '', anyOf: [[]] },
  requirements: [],
  budget: 10_000,
  hints: [],
  notSimulated: [],
  answers: [],
  mistakes: [],
}

const textOf = (servers: number, more = '') => `${HEADER}
  ${USERS}
  lb: balancer
  api: service * ${servers} [workers=8, service-time=4ms]
  db: database [shards=20, workers=8, service-time=400us]
  users -> lb -> api -> db
  ${more}`

function prepare(text: string) {
  const prepared = createGrader(CHALLENGE, own).prepare(text)
  if (!prepared.ok) throw new Error(prepared.error)
  return prepared.value
}

async function drill(line: string, faults: readonly Fault[], limit: Limit) {
  const drill = { text: '', warmupS: 0.5, seconds: 1, faults }
  const requirements = [{ id: 'it', title: 'It', goal: '', drill, limits: [limit] }]
  const challenges = { [own.id]: async () => createGrader({ ...CHALLENGE, requirements }, own) }
  const runner = createLocalRunner(registryWith([{ ...sim, challenges }]))
  return (await requestGrade([runner], { challenge: own.id, line }))!.requirements[1]!
}

test.each([
  ['', []],
  ['sample 1:500', []],
  ['sample 1:50000', [expect.stringContaining('1:50000')]],
  ['slice 1:10', [expect.stringContaining('slice 1:10')]],
])('with “%s”, a design runs on the challenge’s sample and pays for every server', (statement, overrides) => {
  expect(prepare(textOf(40, statement))).toMatchObject({
    overrides,
    design: { sample: 500, slice: 1 },
    cost: { total: 5 + 40 * 10 + 20 * 20 },
  })
})

test.each<Limit>([
  { metric: 'goodput', min: 0 },
  { metric: 'requestRate', component: 'db', min: 0 },
])('$metric is a real rate', async (limit) => {
  const { measured } = await drill(textOf(40), [], limit)
  expect(measured!.value / 50_000).toBeCloseTo(1, 0)
})

test.each([
  [16, 'api\\d+ crashed'],
  [60, 'stands for 6 servers'],
  [72, 'stands for 7 servers'],
])('a crash among %i servers takes one node, which is one server or a tenth', async (servers, victim) => {
  const { explanation } = await drill(textOf(servers), [{ kind: 'crash', target: 'service' }], {
    metric: 'errorRate',
    max: 0,
  })
  expect(explanation).toMatch(new RegExp(victim))
})

test('failed requests are the failed calls of users, plus those that still waited when the drill ended', async () => {
  const line = textOf(40).replace('users -> lb ->', 'users -> lb [timeout=500ms]; lb ->')
  const fault: Fault = { kind: 'pause', target: 'database', isWhole: true }
  const { explanation } = await drill(line, [fault], { metric: 'errorRate', max: 0 })
  const read = (pattern: RegExp) => Number(explanation!.match(pattern)![1]!.replaceAll(',', ''))
  const waiting = read(/([\d,]+) of them/)
  expect(waiting / 25_000).toBeCloseTo(1, 0)
  expect((waiting + read(/([\d,]+) from users/)) / read(/^([\d,]+) requests/)).toBeCloseTo(1, 1)
})

test('a brief separates the thousands of its workload', async () => {
  expect((await briefOf('load/home-page')).workload.join()).toContain('20,000 req/s')
})

test('a fault on a whole tier reaches its simulated nodes, and its link opens', async () => {
  const fault: Fault = { kind: 'isolate', target: 'database', isWhole: true }
  const { measured, watch } = await drill(textOf(40), [fault], { metric: 'errorRate', max: 0 })
  expect(measured!.value).toBe(1)
  expect((await readRun(watch!.link, [sim])).problem).toBeNull()
})
