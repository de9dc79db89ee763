// What holds on every seed in the lessons of load.caches.facts.ts.

import * as coldCache from '../../sims/load/lessons/caches/coldCache.ts'
import * as stampede from '../../sims/load/lessons/caches/stampede.ts'
import * as writePolicies from '../../sims/load/lessons/caches/writePolicies.ts'
import * as edgeOfWindow from '../../sims/load/lessons/limits/edgeOfWindow.ts'
import * as politeLimiter from '../../sims/load/lessons/limits/politeLimiter.ts'
import * as threeGates from '../../sims/load/lessons/limits/threeGates.ts'
import { isMostlySuccessful, requestStatsOf } from '../../sims/load/lessons/measure.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'load/edge-of-window': [
    {
      text: 'Twenty requests are admitted within 200 ms',
      holds: (story) => edgeOfWindow.gatewayCounts(story, 1.15)[0] === 20,
    },
  ],
  'load/three-gates': [
    { text: 'The service receives 150 req/s', holds: (story) => Math.abs(threeGates.perS(story) - 150) <= 8 },
    {
      text: 'The rate limit is exceeded',
      holds: (story) => story.violations.some(({ invariant }) => invariant === 'limitKept'),
    },
  ],
  'load/polite-limiter': [
    {
      text: 'All twenty requests succeed',
      holds: (story) => requestStatsOf(story, 0, politeLimiter.END)?.inTime === 20,
    },
    {
      text: 'Mean latency is about one second',
      holds: (story) => Math.abs(politeLimiter.meanMs(story) - 950) < 60,
    },
  ],
  'load/stampede': [
    {
      text: 'About 100 requests query the same key',
      holds: (story) => stampede.queriesAfterExpiry(story) > 60 && stampede.queriesAfterExpiry(story) < 140,
    },
    { text: 'Some requests fail', holds: (story) => stampede.gaveUp(story) > 10 },
  ],
  'load/cold-cache': [
    {
      text: 'Nearly all requests succeed before the restart',
      holds: (story) => isMostlySuccessful(story, 20, 24, 0.95),
    },
    {
      text: 'Almost none succeed twenty seconds later',
      holds: (story) => (requestStatsOf(story, coldCache.END - 5, coldCache.END)?.share ?? 1) < 0.05,
    },
  ],
  'load/write-policies': [
    { text: 'The write-through write survives', holds: showsSteps('load/write-policies', 4) },
    { text: 'The write-back write is lost', holds: showsSteps('load/write-policies', 9) },
    {
      text: 'Write-back is more than three times as fast',
      holds: (story) =>
        3 * (writePolicies.acknowledged(story, 2, 'back')?.fields.tookMs ?? Infinity) <
        (writePolicies.acknowledged(story, 1, 'through')?.fields.tookMs ?? 0),
    },
  ],
  'load/late-fill': [
    { text: 'The second read returns the old value', holds: showsSteps('load/late-fill', 6) },
    {
      text: 'The cache serves an invalidated value',
      holds: (story) => story.violations.some(({ invariant }) => invariant === 'fresh'),
    },
  ],
}
