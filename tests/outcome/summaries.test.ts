// What the summary says about outages, harms and reasons, on runs whose right result is known.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { readDocument } from '../../src/document/document.ts'
import { listLines } from '../../src/lab/explain/account/picture.ts'
import { runExperiment } from '../experiments/experiment.ts'
import { open, openDocument, play } from '../lab/explain/account/runs.ts'

async function describeRun(session, options = {}) {
  const account = await session.account(options)
  return { session, outcome: session.outcome(), account, ...account.summary }
}

function runFile(name, ms) {
  const document = JSON.parse(readFileSync(new URL(`testdata/${name}.run.json`, import.meta.url), 'utf8'))
  return describeRun(play(openDocument(readDocument({ ...document, marks: [] }, SIMS).document), String(ms)))
}

async function runDesign(statements, steps, options = {}) {
  return describeRun(await runExperiment('load', `design 4\n${statements.join('\n')}; ${steps}`), options)
}

describe('an outage', () => {
  test('of writes is not hidden by reads that succeed', async () => {
    const during = await runFile('write-outage', 4_500)
    expect(during.outcome.outage).toMatchObject({ operation: 'write', isOngoing: true })
    expect(during.now.isOver).toBe(false)
    const { outcome, now } = await runFile('write-outage', 8_000)
    expect(outcome.outage).toMatchObject({ operation: 'write', isOngoing: false })
    expect(outcome.outageMs / 1000).toBeCloseTo(4, 0)
    expect(outcome.longestOutageMs).toBeLessThan(200)
    expect(now).toMatchObject({ isOver: true, text: expect.stringContaining('3.9 s') })
  })

  test('is not ended by a cache hit, and is the same in the reruns and the charts', async () => {
    const design = [
      'u: users [rate=50/s]',
      'api: service',
      'c: redis',
      'db: postgres [replication=async, replicas=1]',
      'u -> api -> c -> db',
    ]
    const { outcome, account, session } = await runDesign(design, '3000 crash db-1; 36000', { reruns: true })
    expect(outcome.outageMs / 10_000).toBeCloseTo(3, 1)
    expect(account.reruns.totals.outageMs).toBe(outcome.outageMs)
    expect((await session.vitals()).outage).toMatchObject(outcome.outage)
  })

  test('names its flow, and a minority of failures is none', async () => {
    const design = [
      'u: users',
      'a: service',
      'b: database [shards=4]',
      'u -> a',
      'u -> b',
      'flow first from u [rate=20/s] { u -> a }',
      'flow second from u [rate=200/s, keys=10000] { u -> b.read }',
    ]
    const { outcome } = await runDesign(design, '1000 crash a,b1; 4000 heal; 6000')
    expect(outcome.outage).toEqual({
      flow: 'first',
      atMs: expect.any(Number),
      durationMs: expect.closeTo(3000, -3),
      isOngoing: false,
    })
    expect(outcome.flows[1].failed).toBeGreaterThan(50)
    expect(outcome.flows[1].outageMs).toBe(0)
  })

  test.each([1, 2, 3, 4])('is not found in a steady half of errors, on seed %i', async (seed) => {
    const design = 'design 5\nu: users [rate=100/s, writes=30%]\napi: service * 4\nu -> api'
    const faults = '3000 degrade api1 errors=1; 3000 degrade api2 errors=0.5; 3000 degrade api3 errors=0.5'
    const { outcome, reason } = await describeRun(
      await runExperiment('load', `seed ${seed}; ${design}; ${faults}; 13000 heal; 16000`),
    )
    expect(outcome.failed / 1000).toBeCloseTo(0.5, 0)
    expect(outcome.outageMs).toBe(0)
    expect(reason.text).toMatch(/^api /)
  })

  test('ends at a recovery, so two are not added up', async () => {
    const steps = '1000 crash a; 5000 heal; 7000 crash a; 10000 heal; 12000'
    const { outcome } = await runDesign(['u: users [rate=30/s]', 'a: service', 'u -> a'], steps)
    expect(outcome.outageMs / 1000).toBeCloseTo(4, 0)
  })

  test('is not over while a server keeps forcing elections, and PreVote is offered', async () => {
    const session = await runExperiment('raft', 'option Local reads; 2000 deafen n2; 8000')
    const { now, account } = await describeRun(session, { reruns: true })
    expect(now.isOver).toBe(false)
    const rows = account.reruns.rows.filter(({ option }) => option)
    expect(rows).toMatchObject([{ option: { settings: { preVote: true } } }])
    await session.openRerun(account.reruns.rows.indexOf(rows[0]), account.untilUs)
    expect(session.state.frame.settings.preVote).toBe(true)
  })
})

describe('a harm', () => {
  test.each([
    ['dead-letters', 6_000, 'deadLetters', 10],
    ['dropped-no-harm', 4_000, 'droppedCalls', 111],
  ])('of %s is counted, and is not over while it recurs', async (name, ms, kind, count) => {
    const { outcome, result, now } = await runFile(name, ms)
    expect(outcome.harms).toMatchObject([{ kind, count }])
    expect([outcome.details[kind], result.topic, now.isOver]).toEqual([count, kind, false])
  })

  test('of a backlog stays after it has drained, with its peak', async () => {
    const design = [
      'u: users [rate=20/s, arrivals=even]',
      'q: queue [visibility-timeout=1s]',
      'w: service',
      'u -> q -> w',
    ]
    const before = await runDesign(design, '1000 crash w; 9000')
    expect([before.result.topic, before.now.isOver]).toEqual(['backlog', false])
    const { outcome, result, now } = await runDesign(design, '1000 crash w; 9000 heal; 14000')
    expect([result.topic, now.isOver]).toEqual(['backlog', true])
    expect(outcome.details.backlog).toBeLessThan(3)
    expect(Math.abs(outcome.details.peakBacklog - before.outcome.details.backlog)).toBeLessThan(5)
    expect(outcome.harms[0].count).toBeGreaterThanOrEqual(before.outcome.harms[0].count)
  })

  test('of a backlog does not suggest that requests fail', async () => {
    const design = ['u: users [rate=20/s]', 'q: queue', 'w: service', 'db: database', 'u -> q -> w -> db']
    const { outcome, now } = await runDesign(design, '1000 crash db; 9000')
    expect(outcome.failed).toBe(0)
    expect(now).toEqual({ text: expect.stringContaining(String(outcome.details.backlog)), isOver: false })
  })

  test('counts captured changes that wait too long, once each', async () => {
    const design = [
      'u: users [rate=10/s, writes=100%, arrivals=even]',
      'db: database',
      's: service',
      'u -> db',
      'db ~> s',
    ]
    const { outcome, reason } = await runDesign(design, '1000 crash s; 9000')
    expect(outcome.harms).toMatchObject([{ kind: 'undeliveredChanges', count: expect.closeTo(30, -1) }])
    expect(reason.text).toMatch(/reach s\b/)
  })

  test('of failed requests has the error rate’s denominator', async () => {
    const { outcome } = await runFile('thread-limit', 4_000)
    const [failed, of] = outcome.harms[0].text.match(/\d+/g)
    expect(outcome.pending).toBeGreaterThan(0)
    expect(failed / of).toBe(outcome.errorRate)
  })

  test('of writes that a backup holds is not a loss', () => {
    const session = open('load/outage-gitlab-2017')
    const counts = [...Array(60).keys()].map((i) => {
      const { lostWrites, details } = play(session, String(i * 500)).outcome()
      return { lostWrites, unavailable: details.unavailableWrites ?? 0 }
    })
    expect(new Set(counts.map(({ lostWrites }) => lostWrites))).toEqual(new Set([0, 65]))
    expect(new Set(counts.map(({ unavailable }) => unavailable))).toEqual(new Set([0, 134 - 65]))
    expect(counts.at(-1)).toEqual({ lostWrites: 65, unavailable: 0 })
  })
})

describe('a reason', () => {
  test('names the resource that ran out', async () => {
    expect((await runFile('thread-limit', 4_000)).reason.exhausted).toEqual({
      node: 'shop',
      resource: 'threads',
    })
  })

  test('names a slow node, where a request’s trace shows its wait', async () => {
    const { reason, session } = await runFile('between-attempts', 4_000)
    expect(reason.text).toMatch(/^lb .*slow/)
    const { shares } = await session.request('slowest')
    expect(shares.map(({ what }) => what)).not.toContain('between attempts')
  })

  test('follows a limiter that fails open to the server that overflows', async () => {
    const { reason } = await runFile('fail-open', 5_000)
    expect(reason).toMatchObject({ text: expect.stringMatching(/^l fails open/), exhausted: { node: 'api' } })
  })

  test('names a fault that was healed before the calls timed out', async () => {
    const design = ['u: users [rate=80/s]', 'api: service', 'db: database', 'u -> api -> db']
    const { reason } = await runDesign(design, '1000 mute db; 1900 heal; 4000')
    expect(reason.text).toMatch(/reach db/)
    expect(reason.atUs).toBeLessThan(1_900_000)
  })

  test('of a stale read tells a refill before a queued write from a missed invalidation', async () => {
    const { outcome } = await runFile('stale-cause', 3_000)
    expect(outcome.harms[0].explanation).toMatch(/^c .*refilled.*queued write[^.]*\.$/)
    const design = [
      'u: users [rate=60/s, keys=3, routing=round-robin]',
      'c: cache * 2',
      'db: database',
      'u -> c',
      'c -> db',
    ]
    expect((await runDesign(design, '3000')).outcome.harms[0].explanation).not.toMatch(/queued/)
  })

  test('is dated by the incident, not by its fix', async () => {
    const design = ['u: users [rate=100/s]', 'api: service [workers=1, service-time=20ms]', 'u -> api']
    const { reason, account } = await runDesign(design, '8000 degrade api slower=0.1; 12000')
    expect(listLines(account).filter(({ topic }) => topic === 'errors')).toHaveLength(2)
    expect(reason).toMatchObject({ exhausted: { node: 'api', resource: 'workers' } })
    expect(reason.atUs).toBeLessThan(3_000_000)
  })

  test('names the server whose higher term deposed the leader', async () => {
    const { reason } = await describeRun(await runExperiment('raft', '2000 cut n3; 6000 heal; 9000'))
    expect(reason.text).toMatch(/^n3 .*deposed .*n1/)
  })
})
