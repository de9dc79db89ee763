// What holds on every seed in the lessons of load.jobs.facts.ts.

import * as poison from '../../sims/load/lessons/jobs/poison.ts'
import { countDeliveries, waitingAt } from '../../sims/load/lessons/jobs/queued.ts'
import * as scaledTooLate from '../../sims/load/lessons/jobs/scaledTooLate.ts'
import * as seenAgain from '../../sims/load/lessons/jobs/seenAgain.ts'
import { isMostlySuccessful } from '../../sims/load/lessons/measure.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import { S } from '../../src/kit/util/time.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'load/poison': [
    { text: 'More than 100 records are blocked in the log', holds: showsSteps('load/poison', 3) },
    { text: 'They are all in one partition', holds: (story) => (poison.partitionLags(story)[1] ?? 0) < 60 },
    {
      text: 'The job queue dead-letters the message and stays nearly empty',
      holds: (story) => poison.isDeadLettered(story) && (waitingAt(story, poison.END) ?? 99) < 10,
    },
    guaranteesHold,
  ],
  'load/celebrity-post': [
    { text: 'The queue is nearly empty beforehand', holds: showsSteps('load/celebrity-post', 0) },
    { text: 'The next post is delayed by more than 10 seconds', holds: showsSteps('load/celebrity-post', 2) },
    { text: 'The backlog eventually drains', holds: showsSteps('load/celebrity-post', 3) },
    guaranteesHold,
  ],
  'load/seen-again': [
    { text: 'The job runs three times', holds: (story) => countDeliveries(story) === 3 },
    { text: 'It takes effect once', holds: (story) => seenAgain.effects(story) === 1 },
    guaranteesHold,
  ],
  'load/scaled-too-late': [
    {
      text: 'Many requests fail for at least 90 seconds',
      holds: (story) => (scaledTooLate.outageSeconds(story) ?? 0) >= 90,
    },
    {
      text: 'Nearly all requests succeed afterwards',
      holds: (story) => isMostlySuccessful(story, scaledTooLate.CALM - 30, scaledTooLate.CALM),
    },
    {
      text: 'Surplus servers keep running for at least four minutes',
      holds: (story) => (story.first('scalesDown')?.atUs ?? 0) > (scaledTooLate.CALM + 240) * S,
    },
    guaranteesHold,
  ],
}
