// What the stories of load say of rate limits and of caches, step by step.

import * as coldCache from '../../sims/load/lessons/caches/coldCache.ts'
import * as stampede from '../../sims/load/lessons/caches/stampede.ts'
import * as writePolicies from '../../sims/load/lessons/caches/writePolicies.ts'
import * as edgeOfWindow from '../../sims/load/lessons/limits/edgeOfWindow.ts'
import * as politeLimiter from '../../sims/load/lessons/limits/politeLimiter.ts'
import * as threeGates from '../../sims/load/lessons/limits/threeGates.ts'
import { isMostlySuccessful, requestStatsOf } from '../../sims/load/lessons/measure.ts'
import type { CacheMemory } from '../../sims/load/model/caching/cache.ts'
import { entryOf } from '../../sims/load/model/caching/entries.ts'
import type { StoreMemory } from '../../sims/load/model/databases/store.ts'
import type { CachePlan } from '../../src/design/plan.ts'
import { always, type Fact, type Facts, type Moment, required } from './facts.ts'
import { box, callOf, failed, isNear, planOf, said, waiting, who } from './loadMoments.ts'

const S = 1_000_000

// Limits.

const passed = (m: Moment, id: string, row = m.row) => box(m, id, row).limits.passed

/** By second: requests that a box has answered since then. */
function served(m: Moment, id: string, second: number): number {
  return box(m, id).served - box(m, id, m.story.at(second * S)).served
}

/** The gateways add up to more than the limit, because nobody counts for all of them. */
const isMultiplied: Fact = (m) =>
  ['gate1', 'gate2', 'gate3'].every((gate) => isNear(passed(m, gate) / (m.atUs / S), 50, 10)) &&
  m.story.violations.some(({ invariant }) => invariant === 'limitKept')

const delays: Fact = (m) => planOf(m, 'gate').limiter === 'leaky' && planOf(m, 'gate').undelayed === 0

// Caches.

const cache = (m: Moment, row = m.row): CacheMemory => m.story.node('cache', row).memory
const cachePlan = (m: Moment) => m.node('cache').plan as unknown as CachePlan
const isEmptyOf: Fact = (m) => cache(m).missed !== null && !cachePlan(m).oneFill

/** What the database holds, and what the cache does. */
function versions(m: Moment): { readonly stored: number; readonly cached: number | null } {
  const { versions }: StoreMemory = m.node('db').memory
  return { stored: versions.k1 ?? 0, cached: entryOf(cache(m).entries, 1)?.version ?? null }
}

/** Far more comes to the database than it can do, because the cache has nothing. */
const isOverloaded: Fact = (m) => {
  const { misses } = m.story.node('cache', m.story.at(m.story.endUs)).memory as CacheMemory
  return misses / 25 > 1.5 * 40
}

const lastOf = (m: Moment, client: string) => m.operations.findLast(({ key }) => key === client)!
const tookAsSaid = (m: Moment, client: string) =>
  isNear(Number(lastOf(m, client).result) / 1000, said(m, 0), 0.5)
const isDown: Fact = (m) => m.node('cache').memory === null
const missesWith = (stored: number) => (m: Moment) =>
  cache(m).hits === 0 && cache(m).misses === 1 && versions(m).stored === stored
const losesSecondWrite: Fact = (m) =>
  m.story.count('writes') === 1 && lastOf(m, 'writer').outcome === 'ok' && lastOf(m, 'writer').value === 2
const writesDirectly = (stored: number) => (m: Moment) =>
  tookAsSaid(m, 'writer') && versions(m).stored === stored && box(m, 'cache').calls[0]!.asked === 0

export const facts: Facts = {
  'load/edge-of-window': {
    steps: [
      (m) =>
        planOf(m, who(m)).limit === said(m, 0) &&
        planOf(m, who(m)).limiter === 'fixed' &&
        m.node('users').plan.rate === 100,
      (m) => passed(m, 'gate') === 1,
      (m) => passed(m, 'gate') === said(m, 0) && box(m, 'gate').came === said(m, 0) && m.atUs < S,
      (m) => passed(m, 'gate') === 11 && box(m, 'gate').limits.limiters.gate!.value === 1,
      (m) => passed(m, 'gate') === 20 && box(m, 'gate').limits.limiters.gate!.value === 10,
      (m) =>
        passed(m, 'gate') === said(m, 0) &&
        passed(m, 'gate', m.story.at(0.9 * S)) === 0 &&
        m.atUs <= 1.15 * S,
      (m) => planOf(m, 'gate').limiter === 'bucket' && box(m, 'gate').limits.limiters.gate!.value < 1,
      (m) => box(m, 'gate').came === said(m, 1) && m.story.count('refused') === said(m, 1) - said(m, 0),
    ],
    question: (m) => isNear(passed(m, 'gate'), 10, 1),
    feedback: [
      (m) => planOf(m, 'gate').limiter === 'fixed',
      always,
      (m) => planOf(m, 'gate').limiter === 'fixed',
    ],
    followUp: [
      (m) => passed(m, 'gate') === 0 && m.story.intervention('quiet') === null,
      (m) => isNear(m.atUs, S, 20_000) && box(m, 'gate').refused === 1,
      (m) => passed(m, 'gate') === said(m, 0) && said(m, 0) > 10,
    ],
    atEnd: {
      'Twenty requests are admitted within 200 ms': ({ story }) =>
        edgeOfWindow.gatewayCounts(story, 1.15)[0] === 20,
    },
  },
  'load/three-gates': {
    steps: [
      (m) =>
        m.node('users').plan.rate === 240 &&
        callOf(m, who(m), 'gate').to.length === 3 &&
        planOf(m, 'gate1').limit === 50,
      (m) => isMultiplied(m) && isNear(served(m, who(m), 3) / 6, said(m, 0), 5),
      (m) => isMultiplied(m) && isNear(served(m, who(m), 3) / 7, said(m, 0), 5),
    ],
    question: always,
    feedback: [isMultiplied, isMultiplied, isMultiplied],
    atEnd: {
      'The service receives 150 req/s': ({ story }) => Math.abs(threeGates.perS(story) - 150) <= 8,
      'The rate limit is exceeded': ({ story }) =>
        story.violations.some(({ invariant }) => invariant === 'limitKept'),
    },
  },
  'load/polite-limiter': {
    steps: [
      (m) => m.node(who(m)).plan.rate === 1_000 && planOf(m, 'gate').workUs === 1_000,
      (m) => delays(m) && box(m, who(m)).delayed.some(({ atUs }) => isNear(atUs - m.atUs, said(m, 1), 1)),
      (m) => delays(m) && waiting(m, who(m)) === 0 && box(m, who(m)).workers.busy <= 1 && said(m, 1) > S,
      required(
        (m) =>
          failed(m, 0, 4) === 0 &&
          box(m, 'gate').refused === 0 &&
          box(m, 'gate').served === said(m, 0) &&
          said(m, 1) > 500,
      ),
    ],
    question: (m) => planOf(m, 'gate').burst === 20,
    feedback: [delays, delays, delays],
    atEnd: {
      'Mean latency is about one second': ({ story }) => Math.abs(politeLimiter.meanMs(story) - 950) < 60,
    },
  },
  'load/stampede': {
    steps: [
      (m) =>
        isNear(cache(m).hits - cache(m, m.story.at(4.5 * S)).hits, said(m, 0)) &&
        box(m, 'db').came === box(m, 'db', m.story.at(4.5 * S)).came,
      (m) =>
        cache(m).missed?.why === 'stale' &&
        cache(m).missed?.n === said(m, 0) &&
        planOf(m, 'db').workUs === 500_000,
      (m) => box(m, 'db').workers.busy === 2,
      (m) => box(m, who(m)).workers.busy === 10 && waiting(m, who(m)) === 40,
      (m) => cache(m).hits > cache(m, m.row - 1).hits,
      (m) =>
        isNear(box(m, who(m)).came - box(m, who(m), m.story.at(5.5 * S)).came, said(m, 0), 3) &&
        isNear(
          m.story.count('gaveUp', ({ atUs }) => atUs > 5.5 * S),
          said(m, 1),
        ),
      (m) => Object.values(cache(m).fills).some(({ waiting }) => waiting.length > 0),
      (m) => cache(m).fills.k1!.waiting.length + 1 === said(m, 0) && box(m, 'db').workers.busy === 1,
    ],
    question: (m) => planOf(m, 'db').workUs === 500_000,
    feedback: [isEmptyOf, isEmptyOf, isEmptyOf],
    followUp: [
      (m) => cachePlan(m).beta === 1 && m.notes.some(({ code }) => code === 'refreshes'),
      (m) => box(m, 'db').workers.busy === 1 && cache(m).hits > cache(m, m.row - 20).hits,
      (m) => m.story.count('miss', ({ atUs }) => atUs > 3 * S) === 0,
    ],
    atEnd: {
      'About 100 requests query the same key': ({ story }) =>
        stampede.queriesAfterExpiry(story) > 60 && stampede.queriesAfterExpiry(story) < 140,
      'Some requests fail': ({ story }) => stampede.gaveUp(story) > 10,
    },
  },
  'load/cold-cache': {
    steps: [
      (m) =>
        m.node('users').plan.rate === 150 &&
        said(m, 0) >= 60 &&
        said(m, 1) < 40 &&
        planOf(m, 'db').workUs === S / 40,
      (m) => cache(m).entries.list.length === 0,
      (m) =>
        callOf(m, who(m), 'db').timeoutUs === S &&
        m.notes.every(({ code }) => code !== 'fillsLate') &&
        !m.story.follows('coldStart'),
      (m) => said(m, 0) > 100 && failed(m, 42, 50) > 0.85,
      (m) => entryOf(cache(m).entries, said(m, 1)) !== null && m.notes.some(({ code }) => code === 'tooLate'),
    ],
    question: (m) => cache(m).entries.list.length === 0,
    feedback: [isOverloaded, isOverloaded, isOverloaded],
    atEnd: {
      'Nearly all requests succeed before the restart': ({ story }) =>
        isMostlySuccessful(story, 20, 24, 0.95),
      'Almost none succeed twenty seconds later': ({ story }) =>
        (requestStatsOf(story, coldCache.END - 5, coldCache.END)?.share ?? 1) < 0.05,
    },
  },
  'load/write-policies': {
    steps: [
      (m) => lastOf(m, 'writer').outcome === 'pending',
      (m) => cachePlan(m).policy === 'through' && versions(m).stored === 1 && tookAsSaid(m, 'writer'),
      (m) => versions(m).cached === 1 && cache(m).hits === 1 && cache(m).misses === 0,
      isDown,
      required(missesWith(1)),
      (m) => cache(m).unsaved.length === 1 && versions(m).stored === 1 && tookAsSaid(m, 'writer'),
      (m) => versions(m).stored === 2 && tookAsSaid(m, 'writer'),
      (m) => cache(m).unsaved.length === 1 && cache(m).hits === 1 && versions(m).stored === 1,
      isDown,
      required((m) => missesWith(1)(m) && losesSecondWrite(m)),
      (m) => missesWith(2)(m) && cachePlan(m).policy !== 'back',
    ],
    question: (m) => isNear(m.trace.atUs(m.story.intervention('crash 2')!) - m.atUs, 300_000, 20_000),
    feedback: [
      (m) => cachePlan(m).saveUs === S && losesSecondWrite(m),
      losesSecondWrite,
      (m) => m.story.count('gaveUp') === 0,
    ],
    followUp: [
      writesDirectly(1),
      (m) =>
        missesWith(1)(m) &&
        tookAsSaid(m, 'reader') &&
        cache(m, m.story.intervention('crash 1')! - 1).entries.list.length === 1,
      (m) => isDown(m) && m.node('db').memory.versions.k1 === 2,
    ],
    atEnd: {
      'Write-back is more than three times as fast': ({ story }) =>
        3 * (writePolicies.acknowledged(story, 2, 'back')?.fields.tookMs ?? Infinity) <
        (writePolicies.acknowledged(story, 1, 'through')?.fields.tookMs ?? 0),
    },
  },
  'load/late-fill': {
    steps: [
      (m) => versions(m).cached === null,
      (m) => cache(m).misses === 1 && m.story.intervention('slow') !== null,
      (m) => versions(m).cached === null,
      (m) => versions(m).stored === said(m, 1),
      (m) => versions(m).cached === null && lastOf(m, 'writer').outcome === 'ok',
      (m) => versions(m).cached === said(m, 1) && versions(m).stored === said(m, 2),
      required((m) => versions(m).cached === said(m, 0) && versions(m).stored === said(m, 1)),
      (m) => versions(m).cached !== said(m, 1) && versions(m).stored === said(m, 2),
    ],
    question: (m) => versions(m).stored === 1,
    feedback: [
      (m) => m.story.first('keepsOld') !== null,
      (m) => cachePlan(m).ttlUs === 60 * S && m.story.first('keepsOld') !== null,
      (m) => m.story.first('keepsOld') !== null,
    ],
    followUp: [
      (m) => versions(m).cached === 0 && versions(m).stored === 1 && cachePlan(m).ttlUs === 600_000,
      (m) => cache(m).missed?.why === 'stale',
      (m) => versions(m).cached === 1 && versions(m).stored === 1,
    ],
    atEnd: {
      'The cache serves an invalidated value': ({ story }) =>
        story.violations.some(({ invariant }) => invariant === 'fresh'),
    },
  },
}
