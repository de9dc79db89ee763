// What the stories of load say of retries, deadlines, circuit breakers and pools, step by step.

import { isMostlySuccessful, requestStatsOf } from '../../sims/load/lessons/measure.ts'
import * as backoff from '../../sims/load/lessons/retries/backoff.ts'
import * as breakerTooWide from '../../sims/load/lessons/retries/breakerTooWide.ts'
import * as hangingFriend from '../../sims/load/lessons/retries/hangingFriend.ts'
import * as staysDown from '../../sims/load/lessons/retries/staysDown.ts'
import * as threeLayers from '../../sims/load/lessons/retries/threeLayers.ts'
import { activeJobCount } from '../../sims/load/model/servers/jobs.ts'
import { percent } from '../../src/kit/index.ts'
import { always, type Facts, type Moment, required, violates } from './facts.ts'
import {
  box,
  callOf,
  comeAndCan,
  failed,
  isNear,
  nearlyAllAnswered,
  planOf,
  queuesAsSaid,
  said,
  succeedsAsSaid,
  waiting,
  who,
} from './loadMoments.ts'

const S = 1_000_000

const hangs = (m: Moment) => planOf(m, who(m)).hangs
const isWell = (m: Moment) => !planOf(m, 'db').hangs

/** What came to a box, or was answered by it, since that second. */
function since(m: Moment, id: string, second: number, what: 'came' | 'served'): number {
  return box(m, id)[what] - box(m, id, m.story.at(second * S))[what]
}

/** More retries come than new requests, or as many. */
const allRetry = ({ story }: Moment) => story.count('again', ({ atUs }) => atUs > 20 * S) > 0

export const facts: Facts = {
  'load/stays-down': {
    steps: [
      (m) => comeAndCan(m, 'db', 140, 150) && nearlyAllAnswered(4)(m),
      hangs,
      (m) => m.notes.some(({ code, params }) => code === 'timedOut' && params[0] === said(m, 0)),
      (m) => m.story.count('timedOut', ({ atUs }) => atUs > 9 * S && atUs <= 10 * S) > 150,
      (m) => isWell(m) && isNear(waiting(m, 'db'), said(m, 0)),
      queuesAsSaid,
      required(
        (m) =>
          failed(m, 25, 35) > 0.9 &&
          isNear(since(m, 'db', 25, 'served'), said(m, 0)) &&
          isNear(since(m, 'db', 25, 'came'), said(m, 1)) &&
          said(m, 1) > 1.7 * 1_400,
      ),
      (m) => box(m, 'users').calls[0]!.tokens < 1_000,
      (m) => box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
      (m) => hangs(m) && waiting(m, 'db') === 50,
      succeedsAsSaid(25, 35),
    ],
    question: (m) => comeAndCan(m, 'db', 140, 150),
    feedback: [(m) => waiting(m, 'db') > 150, allRetry, allRetry],
    followUp: [
      (m) => callOf(m, 'users', 'db').budget === 0.1 && box(m, 'users').calls[0]!.tokens < 1_000,
      (m) => queuesAsSaid(m) && isWell(m) && failed(m, 16, 24) > 0.9,
      (m) => queuesAsSaid(m) && box(m, 'db').expired > 500,
      succeedsAsSaid(30, 35),
    ],
    atEnd: {
      'Nearly all requests succeed before the fault': ({ story }) =>
        isMostlySuccessful(story, 1, staysDown.HANGS),
      'The service does not recover after the fault is healed': violates('comesBack'),
    },
  },
  'load/backoff-not-enough': {
    steps: [
      (m) => hangs(m) && callOf(m, 'users', 'db').timeoutUs === S,
      (m) => callOf(m, 'users', 'db').backoffUs === S && callOf(m, 'users', 'db').jitter,
      (m) => isWell(m) && comeAndCan(m, 'db', 140, 150),
      required(
        (m) => failed(m, 25, 35) > 0.85 && isNear(since(m, 'db', 25, 'came') / 10, said(m, 0)) && allRetry(m),
      ),
      (m) => box(m, 'users').calls[0]!.tokens < 1_000,
      (m) => box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    ],
    question: (m) => isWell(m) && callOf(m, 'users', 'db').jitter,
    feedback: [allRetry, allRetry, allRetry],
    atEnd: {
      'Nearly all requests succeed before the fault': ({ story }) =>
        isMostlySuccessful(story, 1, backoff.HANGS),
    },
  },
  'load/ten-seconds': {
    steps: [
      (m) => comeAndCan(m, 'db', 28, 30) && failed(m, 0, 4) === 0,
      hangs,
      (m) => isWell(m) && isNear(waiting(m, 'db'), said(m, 0)),
      required((m) => isNear(waiting(m, 'db'), said(m, 0)) && comeAndCan(m, 'db', 28, 30)),
      (m) => failed(m, 15 + said(m, 0), 20 + said(m, 0)) < 0.5 && failed(m, 15, 10 + said(m, 0)) > 0.95,
      (m) => box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    ],
    question: isWell,
    feedback: [
      (m) => waiting(m, 'db') > 30,
      (m) => comeAndCan(m, 'db', 28, 30),
      (m) => comeAndCan(m, 'db', 28, 30) && isNear(waiting(m, 'db'), 280, 15),
    ],
    atEnd: { 'No request is retried': ({ story }) => story.count('again') === 0 },
  },
  'load/three-layers': {
    steps: [
      (m) =>
        m.operations.length === 1 &&
        [callOf(m, 'web', 'orders'), callOf(m, 'orders', 'stock'), callOf(m, 'stock', 'db')].every(
          ({ optional }) => !optional,
        ),
      (m) => box(m, who(m, 1)).failed === 1 && callOf(m, who(m), who(m, 1)).tries === 4,
      (m) => box(m, 'db').came === 4 && box(m, who(m, 1)).failed === 1,
      (m) => box(m, who(m, 1)).failed === 1 && who(m, 1) === 'orders',
      required(
        (m) =>
          m.operations[0]!.outcome === 'fail' &&
          box(m, 'db').came === said(m, 0) &&
          box(m, 'stock').came === said(m, 1),
      ),
    ],
    question: (m) => box(m, 'db').came === 4,
    feedback: [
      (m) => box(m, 'stock').failed === 1,
      always,
      (m) =>
        [callOf(m, 'web', 'orders'), callOf(m, 'orders', 'stock'), callOf(m, 'stock', 'db')].every(
          ({ tries }) => tries === 4,
        ),
    ],
    atEnd: { 'db receives 64 calls': ({ story }) => threeLayers.requestsReceived(story, 'db') === 64 },
  },
  'load/gave-up': {
    steps: [
      (m) => comeAndCan(m, 'db', 60, 50),
      (m) => said(m, 2) >= callOf(m, 'users', 'api').timeoutUs && !callOf(m, 'users', 'api').deadline,
      (m) => m.story.first('gaveUp', ({ params }) => params[0] === said(m, 0))!.row < m.row,
      required(
        (m) =>
          isNear(since(m, 'db', 10, 'served'), said(m, 0)) && failed(m, 10, 20) > 0.85 && said(m, 1) < 60,
      ),
      (m) => box(m, 'db').expired > box(m, 'db', m.row - 1).expired,
    ],
    question: (m) => comeAndCan(m, 'db', 60, 50),
    feedback: [
      (m) => planOf(m, 'db').order === 'oldest',
      (m) => failed(m, 10, 20) > 0.85,
      (m) => failed(m, 10, 20) > 0.85,
    ],
    atEnd: {
      'Nearly all requests succeed at first': ({ story }) =>
        percent(requestStatsOf(story, 0, 1)?.share ?? 0) > 90,
    },
  },
  'load/breaker-too-wide': {
    steps: [
      (m) => callOf(m, 'api', 'shard').choose === 'key' && nearlyAllAnswered(2)(m),
      (m) => hangs(m) && callOf(m, 'api', 'shard').to.length === 10,
      (m) => callOf(m, 'api', 'shard').breakAt === 0.1 && isOpen(m) && box(m, 'api').calls[0]!.bad >= 10,
      (m) =>
        box(m, 'api').calls[0]!.breakers.some(({ state }) => state === 'half') &&
        callOf(m, 'api', 'shard').probes === 10,
      required(
        (m) =>
          isNear(100 * (1 - failed(m, 8, 14)), said(m, 0), 4) &&
          m.story.nodes.filter(({ id, plan }) => id.startsWith('shard') && plan.hangs === true).length === 1,
      ),
      (m) =>
        box(m, 'api').calls[0]!.breakers.filter(({ state }) => state === 'open').length === 1 && !isOpen(m),
    ],
    question: (m) => isOpen(m) && planOf(m, 'shard4').hangs,
    feedback: [
      (m) => box(m, 'api').calls[0]!.breakers.length === 1,
      always,
      (m) => planOf(m, 'shard4').hangs,
    ],
    atEnd: {
      'The breaker opens only after the fault': ({ story }) =>
        (story.first('breaker')?.atUs ?? 0) > breakerTooWide.HANGS * S,
    },
  },
  'load/hanging-friend': {
    steps: [
      (m) =>
        callOf(m, 'shop', 'stock').share === 1 &&
        callOf(m, 'shop', 'recs').share === 0.3 &&
        planOf(m, 'shop').threads === 20 &&
        nearlyAllAnswered(3)(m),
      (m) => planOf(m, 'shop').threads === 20,
      (m) =>
        hangs(m) && callOf(m, 'shop', 'recs').timeoutUs === S && callOf(m, 'users', 'shop').timeoutUs === S,
      (m) => box(m, 'shop').calls.at(-1)!.active === said(m, 0),
      (m) => activeJobCount(box(m, 'shop').jobs) === 20 && box(m, 'shop').calls.at(-1)!.active === said(m, 0),
      required((m) => callOf(m, 'shop', 'recs').share === 0.3 && failed(m, 8, 14) > 0.38),
      (m) => box(m, 'shop').calls.at(-1)!.active === 5 && callOf(m, 'shop', 'recs').pool === 5,
    ],
    question: (m) => callOf(m, 'shop', 'recs').optional && callOf(m, 'shop', 'recs').share === 0.3,
    feedback: [
      (m) => callOf(m, 'shop', 'recs').timeoutUs === S,
      (m) => planOf(m, 'shop').threads === 20,
      always,
    ],
    followUp: [
      (m) => box(m, 'shop').calls.at(-1)!.active === said(m, 0),
      (m) =>
        callOf(m, 'shop', 'recs').breakAt === 0.5 &&
        m.told.fields?.state === 'open' &&
        since(m, 'recs', m.atUs / S - 1, 'came') === 0,
      (m) => succeedsAsSaid(9, 14)(m) && since(m, 'recs', 9, 'came') === 0,
    ],
    atEnd: {
      'Nearly all requests succeed before the fault': ({ story }) =>
        isMostlySuccessful(story, 1, hangingFriend.HANGS),
    },
  },
}

function isOpen(m: Moment): boolean {
  return box(m, 'api').calls[0]!.breakers.every(({ state }) => state === 'open')
}
