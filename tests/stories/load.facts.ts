// What the stories of load say of queues, balancing and overload, step by step.

import { requestStatsOf, serverStatsOf } from '../../sims/load/lessons/measure.ts'
import * as busy from '../../sims/load/lessons/overload/busy.ts'
import * as longerQueue from '../../sims/load/lessons/overload/longerQueue.ts'
import * as oneLine from '../../sims/load/lessons/overload/oneLine.ts'
import * as slowOne from '../../sims/load/lessons/overload/slowOne.ts'
import * as twoRandom from '../../sims/load/lessons/overload/twoRandom.ts'
import { always, type Facts, type Moment, required } from './facts.ts'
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
  took,
  waiting,
  who,
} from './loadMoments.ts'

const S = 1_000_000

/** Of the requests that lb got, those that it sent to this server. */
function sentTo(m: Moment, server: string, fromS: number): number {
  const came = (id: string) => box(m, id).came - box(m, id, m.story.at(fromS * S)).came
  return came(server) / came('lb')
}

function refused(m: Moment, fromS: number, toS: number): number {
  const count = m.story.count('refused', ({ atUs }) => atUs > fromS * S && atUs <= toS * S)
  return (100 * count) / (box(m, 'api', m.story.at(toS * S)).came - box(m, 'api', m.story.at(fromS * S)).came)
}

const choosesBy = (choose: string) => (m: Moment) => callOf(m, 'lb', 'api').choose === choose
/** Nine servers that need 40 ms, and one that needs 200. */
const isSlow = (m: Moment) => planOf(m, 'api3').slower === 5 && planOf(m, 'api4').workUs === 40_000

export const facts: Facts = {
  'load/busy': {
    steps: [
      (m) => comeAndCan(m, 'api', said(m, 0), Math.round(S / said(m, 1))),
      (m) => box(m, 'api').workers.busy === 1 && box(m, 'api', m.row - 1).workers.busy === 0,
      (m) => waiting(m, 'api') === 1 && box(m, 'api').workers.busy === 1,
      (m) => waiting(m, 'api') === 5,
      (m) => box(m, 'api').workers.busy === 0 && waiting(m, 'api') === 0,
      queuesAsSaid,
      (m) => isNear(said(m, 0), (85 * said(m, 2)) / 10_000, 12) && took(m, 1, 60, said(m, 1)),
    ],
    question: (m) => comeAndCan(m, 'api', 85, 100),
    feedback: [always, always, (m) => comeAndCan(m, 'api', 85, 100)],
    followUp: [
      (m) => took(m, 1, 20, said(m, 1)) && planOf(m, 'api').spread === 'constant',
      (m) => took(m, 21, 40, said(m, 1)) && m.node('users').plan.arrivals === 'even',
      (m) => took(m, 42, 60, said(m, 1)) && waiting(m, 'api') === 0 && comeAndCan(m, 'api', 85, 100),
    ],
    atEnd: {
      'Every request succeeds': ({ story }) => requestStatsOf(story, 1, busy.END)?.failed === 0,
      'api has spare capacity': ({ story }) => (serverStatsOf(story, 'api', 1, busy.END)?.busy ?? 1) < 0.93,
      'Queueing takes at least 2.5 times as long as processing': ({ story }) =>
        (requestStatsOf(story, 1, busy.END)?.meanUs ?? 0) > 35_000,
    },
  },
  'load/one-line': {
    steps: [
      (m) => choosesBy('random')(m) && planOf(m, 'lb').threads === 0,
      required((m) => waiting(m, who(m)) === said(m, 0) && box(m, who(m, 1)).workers.busy === 0),
      (m) => choosesBy('least')(m) && planOf(m, 'lb').threads === 8,
      (m) => took(m, 1, 9, said(m, 0)) && took(m, 10, 16, said(m, 1)) && said(m, 1) < said(m, 0),
    ],
    question: always,
    feedback: [always, always, always],
    atEnd: {
      'A shared queue cuts waiting time by more than 75%': ({ story }) =>
        (oneLine.waitRatio(story) ?? 1) < 0.25,
      'The servers stay busy': ({ story }) =>
        (serverStatsOf(story, 'api1', oneLine.SHARED, oneLine.END)?.busy ?? 0) > 0.5,
    },
  },
  'load/two-random': {
    steps: [
      choosesBy('random'),
      (m) => choosesBy('two')(m) && took(m, 2, 10, said(m, 0)),
      required((m) => !choosesBy('random')(m) && took(m, 11, 18, said(m, 1)) && said(m, 1) < said(m, 0)),
    ],
    question: choosesBy('two'),
    feedback: [always, always, always],
    atEnd: {
      'Mean latency is under 3.5 times the service time': ({ story }) =>
        (twoRandom.means(story)?.[1] ?? Infinity) < 70_000,
    },
  },
  'load/slow-one': {
    steps: [
      (m) => callOf(m, 'lb', 'api').to.length === 10 && comeAndCan(m, 'api1', 175, 25),
      (m) => isNear(100 * sentTo(m, 'api7', 0), 10, 1) && nearlyAllAnswered(3)(m),
      isSlow,
      queuesAsSaid,
      (m) => callOf(m, 'lb', 'api').timeoutUs === S && hasFailed(m, said(m, 0)),
      (m) => isNear(100 * sentTo(m, 'api3', 6), said(m, 0)) && isNear(100 * failed(m, 6, 14), said(m, 1), 3),
    ],
    question: isSlow,
    feedback: [
      (m) => sentTo(atEnd(m), 'api3', 4) > 0.08,
      (m) => 175 * sentTo(atEnd(m), 'api3', 4) > 3 * 5,
      always,
    ],
    followUp: [
      (m) => choosesBy('least')(m) && planOf(m, 'api3').errors === 1,
      (m) => succeedsAsSaid(4, 8.9)(m) && sentTo(m, 'api3', 4) > 0.13,
      (m) => succeedsAsSaid(10, 14)(m) && sentTo(m, 'api3', 10) === 0,
    ],
    atEnd: {
      'The slow server gets 10% of the traffic': ({ story }) =>
        Math.abs((slowOne.slowServerShare(story) ?? 0) - 0.1) < 0.01,
      'Between 4% and 12% of requests fail': ({ story }) =>
        slowOne.failed(story) > 0.04 && slowOne.failed(story) < 0.12,
    },
  },
  'load/checks-too-eager': {
    steps: [
      (m) => callOf(m, 'lb', 'api').checkUs === 200_000 && nearlyAllAnswered(4)(m),
      (m) => comeAndCan(m, 'api1', 330, 50),
      (m) => box(m, 'lb').calls[0]!.servers.some(({ isDown }) => isDown) && box(m, who(m, 0)).checks > 0,
      (m) => comeAndCan(m, 'api1', 190, 50),
      (m) => box(m, 'lb').calls[0]!.usable.length === said(m, 0),
      required(
        (m) =>
          isNear(100 * failed(m, 13, 20), said(m, 0), 3) &&
          m.story.count('takenBack', ({ atUs }) => atUs > 13 * S) > 0,
      ),
      (m) =>
        box(m, 'lb').calls[0]!.usable.length === 5 &&
        box(m, 'lb').calls[0]!.servers.filter(({ isDown }) => isDown).length > 2,
    ],
    question: (m) => comeAndCan(m, 'api1', 190, 50),
    feedback: [
      ({ story }) => story.count('takenOut') > 0,
      ({ story }) => story.count('takenBack') > 0,
      ({ story }) => story.count('takenBack') > 0,
    ],
    atEnd: {
      'All servers are out of rotation at once, although all are up': ({ story }) =>
        story.violations.some(({ invariant }) => invariant === 'someServe'),
    },
  },
  'load/longer-queue': {
    steps: [
      (m) => comeAndCan(m, 'api', 120, 100) && planOf(m, 'api').places === 10,
      (m) => waiting(m, 'api') === 10 && comeAndCan(m, 'api', 120, 100),
      (m) =>
        planOf(m, 'api').places === 100 &&
        isNear(refused(m, 1, 15), said(m, 0)) &&
        took(m, 1, 15, said(m, 1)),
      (m) => queuesAsSaid(m) && refused(m, 15, 17) === 0,
      (m) => waiting(m, 'api') === 100,
      required((m) => isNear(refused(m, 27, 45), said(m, 0)) && took(m, 27, 45, said(m, 1))),
    ],
    question: (m) => planOf(m, 'api').places === 100,
    feedback: [
      always,
      (m) => comeAndCan(m, 'api', 120, 100),
      (m) => box(m, 'api').workers.busyUs / m.atUs > 0.9,
    ],
    followUp: [
      (m) => waiting(m, 'api') === 10 && comeAndCan(m, 'api', 250, 100),
      (m) => queuesAsSaid(m) && planOf(m, 'api').places === 100,
      (m) => refused(m, 20, 24) === 0 && waiting(m, 'api') < 5,
    ],
    atEnd: {
      'The longer queue lowers the rejection rate by less than 10 percentage points': ({ story }) =>
        (longerQueue.short(story)?.refused ?? 1) - (longerQueue.long(story)?.refused ?? 0) < 0.1,
    },
  },
  'load/newest-first': {
    steps: [
      (m) => comeAndCan(m, 'api', 130, 100) && planOf(m, 'api').order === 'oldest',
      required(
        (m) =>
          failed(m, 9, 12) > 0.85 &&
          isNear(waiting(m, 'api'), said(m, 0)) &&
          planOf(m, 'api').order === 'newest',
      ),
      required((m) => comeAndCan(m, 'api', 130, 100) && isNear(100 * (1 - failed(m, 13, 20)), said(m, 0), 4)),
    ],
    question: (m) => comeAndCan(m, 'api', 130, 100),
    feedback: [always, always, (m) => comeAndCan(m, 'api', 130, 100)],
  },
}

/** Nobody waits for an answer to this request any more, or will in a moment. */
function hasFailed({ story, atUs }: Moment, n: number): boolean {
  const gaveUp = story.first('gaveUp', ({ params }) => params[0] === n)
  return gaveUp !== null && gaveUp.atUs < atUs + 10_000
}

/** The same run at its end, for what a sentence says of what comes. */
function atEnd(m: Moment): Moment {
  return { ...m, row: m.story.at(m.story.endUs) }
}
