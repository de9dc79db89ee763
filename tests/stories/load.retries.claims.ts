// What holds on every seed in the lessons of load.retries.facts.ts.

import { isMostlySuccessful, requestStatsOf } from '../../sims/load/lessons/measure.ts'
import * as backoff from '../../sims/load/lessons/retries/backoff.ts'
import * as breakerTooWide from '../../sims/load/lessons/retries/breakerTooWide.ts'
import * as hangingFriend from '../../sims/load/lessons/retries/hangingFriend.ts'
import * as staysDown from '../../sims/load/lessons/retries/staysDown.ts'
import * as threeLayers from '../../sims/load/lessons/retries/threeLayers.ts'
import { breaks, percent } from '../../src/kit/index.ts'
import { S } from '../../src/kit/util/time.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'load/stays-down': [
    {
      text: 'Nearly all requests succeed before the fault',
      holds: (story) => isMostlySuccessful(story, 1, staysDown.HANGS),
    },
    { text: 'No request succeeds ten seconds after the fault', holds: showsSteps('load/stays-down', 6) },
    breaks('comesBack', 'the service does not recover after the fault is healed'),
  ],
  'load/backoff-not-enough': [
    {
      text: 'Nearly all requests succeed before the fault',
      holds: (story) => isMostlySuccessful(story, 1, backoff.HANGS),
    },
    {
      text: 'The service stays down despite backoff and jitter',
      holds: showsSteps('load/backoff-not-enough', 3),
    },
  ],
  'load/ten-seconds': [
    { text: 'Requests keep failing for more than 100 seconds', holds: showsSteps('load/ten-seconds', 3) },
    { text: 'No request is retried', holds: (story) => story.count('again') === 0 },
  ],
  'load/three-layers': [
    { text: 'db receives 64 calls', holds: (story) => threeLayers.requestsReceived(story, 'db') === 64 },
    { text: 'The request still fails', holds: showsSteps('load/three-layers', 4) },
  ],
  'load/gave-up': [
    { text: 'db stays busy, but almost every request times out', holds: showsSteps('load/gave-up', 3) },
    {
      text: 'Nearly all requests succeed at first',
      holds: (story) => percent(requestStatsOf(story, 0, 1)?.share ?? 0) > 90,
    },
  ],
  'load/breaker-too-wide': [
    {
      text: 'With a shared circuit breaker, fewer than half of the requests succeed',
      holds: showsSteps('load/breaker-too-wide', 4),
    },
    {
      text: 'It opens only after the fault',
      holds: (story) => (story.first('breaker')?.atUs ?? 0) > breakerTooWide.HANGS * S,
    },
  ],
  'load/hanging-friend': [
    {
      text: 'Nearly all requests succeed before the fault',
      holds: (story) => isMostlySuccessful(story, 1, hangingFriend.HANGS),
    },
    { text: 'Fewer than 60% succeed afterwards', holds: showsSteps('load/hanging-friend', 5) },
  ],
}
