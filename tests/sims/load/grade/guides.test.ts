// The interviewer's guides: what a candidate sees, and that runs bear out what each follow-up says to expect.

import { describe, expect, test } from 'vitest'
import { requestFollowUp } from '../../../../src/lab/tools/pool/requestGrade.ts'
import { computeRevealCode, redactBrief } from '../../../../src/ui/features/challenge/reveal.ts'
import { IS_NIGHTLY, someCases } from '../../../effort.ts'
import { briefOf, runner } from './grading.ts'

const PASS = 'passed'

/** By follow-up: part of the title of a model answer or mistake, and the metric that it misses or why nothing runs. */
const OUTCOMES: Record<string, Record<string, Record<string, string>>> = {
  'load/flash-sale': {
    race: { 'Read, then write': 'oversold', Bounded: PASS, Optimistic: PASS },
    retry: { 'without idempotency': 'falseSellOuts', Bounded: PASS },
    failover: { Async: 'oversold', Bounded: PASS, Optimistic: PASS },
    spike: { Bounded: 'unanswered' },
    slow: { Bounded: 'unanswered', Optimistic: 'unanswered' },
  },
  'load/dispatch': {
    race: { 'A queue': 'doubleAssignments', Insert: PASS, 'log keyed': PASS },
    retry: { Insert: PASS },
    failover: { async: 'doubleAssignments', Insert: PASS },
    zombie: { 'log keyed': 'unanswered', Insert: 'has no consumer' },
    spike: { Insert: 'unanswered' },
  },
  'load/short-codes': {
    unique: { 'plain write': 'brokenCodes', insert: PASS, Raft: PASS, wait: PASS },
    clock: { trust: 'brokenCodes', insert: PASS, Raft: PASS, wait: PASS },
    failover: { async: 'brokenCodes', Raft: PASS },
    viral: { insert: 'errorRate' },
    outage: { insert: PASS },
  },
  'load/messaging': {
    order: { timestamp: 'misorderedMessages', keyed: PASS, Sequence: PASS },
    push: { Competing: 'misorderedMessages', keyed: PASS, Sequence: PASS },
    presence: { flag: 'wrongPresence', keyed: PASS },
    broker: { 'acks=1': 'undeliveredMessages', keyed: PASS, Sequence: 'does not apply' },
    slow: { keyed: 'jobDelayS', Sequence: PASS },
  },
  'load/charges': {
    once: { Local: 'doubleCharges', Record: PASS },
    provider: { Treating: 'missingCharges', Record: PASS },
    record: { 'Charging before': 'unrecordedCharges', Record: PASS },
    slow: { Record: 'errorRate', outbox: PASS },
    deploy: { Local: 'doubleCharges', Record: PASS, outbox: PASS },
  },
  'load/timelines': {
    celebrity: { replicas: PASS, 'Push everything': 'staleFeeds' },
    reads: { replicas: PASS, 'Pull everything': 'errorRate' },
    posts: { replicas: 'jobDelayS' },
    workers: { replicas: 'staleFeeds', 'Pull everything': 'has no consumer' },
    cache: { cache: PASS, replicas: 'has no cache' },
  },
}

async function runFollowUp(challenge: string, followUp: string, line: string): Promise<string | null> {
  const result = await requestFollowUp([runner], { challenge, followUp, line })
  if (!result.ok) return result.error
  return result.value.status === 'passed' ? PASS : result.value.metric
}

describe.each(Object.entries(OUTCOMES))('%s', (id, outcomes) => {
  test('a candidate sees a requirement only once it is revealed, and each has its own code', async () => {
    const brief = await briefOf(id)
    const listVisible = (...revealed: string[]) =>
      redactBrief(brief, revealed).requirements.map(({ id }) => id)
    expect(listVisible()).toEqual(['job', 'budget'])
    expect(redactBrief(brief, []).task).not.toMatch(/never|must|exactly/i)
    for (const drill of brief.drills) expect(listVisible(drill.id)).toEqual(['job', drill.id, 'budget'])
    const codes = brief.guide!.clarifications.map((each) => computeRevealCode(id, each.id))
    expect(new Set(codes).size).toBe(brief.drills.length)
    expect(brief.guide!.followUps.map(({ id }) => id)).toEqual(Object.keys(outcomes))
  })

  test.runIf(id !== 'load/messaging')('the estimate leads to the servers of the model answers', async () => {
    const { guide, answers } = await briefOf(id)
    const { real } = guide!.estimates.find((each) => each.id === 'servers')!
    for (const { line } of answers) expect(line).toMatch(new RegExp(`^api: service \\* ${real}$`, 'm'))
  })

  test.each(Object.entries(outcomes))('the follow-up %s', { timeout: 90_000 }, async (followUp, expected) => {
    const { answers, mistakes } = await briefOf(id)
    for (const [name, outcome] of Object.entries(expected).slice(0, IS_NIGHTLY ? undefined : 1)) {
      const { line } = [...answers, ...mistakes].find(({ title }) => title.includes(name))!
      expect.soft(await runFollowUp(id, followUp, line), name).toContain(outcome)
    }
  })
})

async function scaleAnswer(challenge: string, answer: number, servers: number): Promise<string> {
  return (await briefOf(challenge)).answers[answer]!.line.replace(
    /api: service \* \d+/,
    `api: service * ${servers}`,
  )
}

test.each(
  someCases([
    ['load/flash-sale', 11],
    ['load/dispatch', 8],
  ] as const),
)(
  'with enough servers, only the first answer of %s survives the spike',
  { timeout: 90_000 },
  async (id, servers) => {
    expect(await runFollowUp(id, 'spike', await scaleAnswer(id, 0, servers))).toBe(PASS)
    expect(await runFollowUp(id, 'spike', await scaleAnswer(id, 1, servers))).toBe('unanswered')
  },
)

test('with enough servers, viral links overload only a database without a cache', {
  timeout: 90_000,
}, async () => {
  const line = await scaleAnswer('load/short-codes', 0, 54)
  expect(await runFollowUp('load/short-codes', 'viral', line)).toBe(PASS)
  expect(
    await runFollowUp(
      'load/short-codes',
      'viral',
      line.replace(/^.*cache.*\n/m, '').replace(/api -> cache.read\s+/, ''),
    ),
  ).toMatch(/errorRate|p99Ms/)
})

test('an incomplete design and an unknown follow-up are refused with the reason', async () => {
  const line = 'design 3\nusers: users; api: service\nflow Buy from users [action=buy] { users -> api }'
  expect(await runFollowUp('load/flash-sale', 'race', line)).toMatch(/^The design is incomplete.*database/)
  await expect(runFollowUp('load/flash-sale', 'flood', line)).rejects.toThrow(/has no follow-up .?flood/)
})

test.each(['race', 'spike'])(
  'the passed follow-up %s opens at its surge',
  { timeout: 60_000 },
  async (followUp) => {
    const challenge = 'load/flash-sale'
    const line = await scaleAnswer(challenge, 0, 11)
    const result = await requestFollowUp([runner], { challenge, followUp, line })
    if (!result.ok) throw new Error(result.error)
    const { status, watch } = result.value
    expect(status).toBe(PASS)
    expect(watch!.atMs).toBeCloseTo(watch!.document.added[0]!.atUs / 1000, 0)
  },
)
