// What holds on every seed in the lessons of load.facts.ts.

import { requestStatsOf, serverStatsOf } from '../../sims/load/lessons/measure.ts'
import * as busy from '../../sims/load/lessons/overload/busy.ts'
import * as longerQueue from '../../sims/load/lessons/overload/longerQueue.ts'
import * as oneLine from '../../sims/load/lessons/overload/oneLine.ts'
import * as slowOne from '../../sims/load/lessons/overload/slowOne.ts'
import * as twoRandom from '../../sims/load/lessons/overload/twoRandom.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'load/busy': [
    { text: 'Every request succeeds', holds: (story) => requestStatsOf(story, 1, busy.END)?.failed === 0 },
    {
      text: 'api has spare capacity',
      holds: (story) => (serverStatsOf(story, 'api', 1, busy.END)?.busy ?? 1) < 0.93,
    },
    {
      text: 'Queueing takes at least 2.5 times as long as processing',
      holds: (story) => (requestStatsOf(story, 1, busy.END)?.meanUs ?? 0) > 35_000,
    },
  ],
  'load/one-line': [
    { text: 'Requests wait while a server is idle', holds: showsSteps('load/one-line', 1) },
    {
      text: 'A shared queue cuts waiting time by more than 75%',
      holds: (story) => (oneLine.waitRatio(story) ?? 1) < 0.25,
    },
    {
      text: 'The servers stay busy',
      holds: (story) => (serverStatsOf(story, 'api1', oneLine.SHARED, oneLine.END)?.busy ?? 0) > 0.5,
    },
  ],
  'load/two-random': [
    { text: 'Two choices cut mean latency by at least 30%', holds: showsSteps('load/two-random', 2) },
    {
      text: 'Mean latency is under 3.5 times the service time',
      holds: (story) => (twoRandom.means(story)?.[1] ?? Infinity) < 70_000,
    },
  ],
  'load/slow-one': [
    {
      text: 'The slow server gets 10% of the traffic',
      holds: (story) => Math.abs((slowOne.slowServerShare(story) ?? 0) - 0.1) < 0.01,
    },
    {
      text: 'Between 4% and 12% of requests fail',
      holds: (story) => slowOne.failed(story) > 0.04 && slowOne.failed(story) < 0.12,
    },
  ],
  'load/checks-too-eager': [
    {
      text: 'All servers are out of rotation at once, although all are up',
      holds: (story) => story.violations.some(({ invariant }) => invariant === 'someServe'),
    },
    {
      text: 'More than 20% of requests still fail long after the spike',
      holds: showsSteps('load/checks-too-eager', 5),
    },
  ],
  'load/longer-queue': [
    {
      text: 'The longer queue lowers the rejection rate by less than 10 percentage points',
      holds: (story) =>
        (longerQueue.short(story)?.refused ?? 1) - (longerQueue.long(story)?.refused ?? 0) < 0.1,
    },
    { text: 'Latency grows more than fivefold', holds: showsSteps('load/longer-queue', 5) },
  ],
  'load/newest-first': [
    { text: 'With FIFO, almost every request times out', holds: showsSteps('load/newest-first', 1) },
    { text: 'With LIFO, most requests succeed', holds: showsSteps('load/newest-first', 2) },
  ],
}
