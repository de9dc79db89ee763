// Lesson: an autoscaler helps only with gradual changes in load. It measures periodically, utilization tops out at
// 100%, and servers take time to start. After a spike, it keeps the extra servers until its stabilization window has
// passed.

import { count, type NarratedMoment, withFields } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { captionMoment, isMostlySuccessful, nodeAt, plan } from '../measure.ts'
import { failedRequests } from '../tradeoffRows.ts'

const DESIGN = `
  users: users [rate=5/s, keys=none]
  api: service * 12 [workers=1, service-time=240ms, queue-size=20, autoscaling, min-servers=2, target-utilization=60%, startup-time=40s]
  users -> api [timeout=2s]`
const WORK_S = 0.24
const SPIKE = 55
export const CALM = 280
const END = 600

/** The seconds from the spike until fewer than one request per second fails, or null if that never happens. */
export function outageSeconds(story: Story): number | null {
  for (let second = SPIKE; second + 15 < CALM; second += 15)
    if (countFailures(story, second, second + 15) < 15) return second - SPIKE
  return null
}

function countFailures(story: Story, fromS: number, toS: number): number {
  return story.count('gaveUp', ({ atUs }) => atUs >= fromS * S && atUs < toS * S)
}

/**
 * Returns the moment of the spike, along with the number of running servers and their capacity in req/s. Returns null
 * if that capacity is enough for the spike.
 */
function spikeMoment(story: Story): NarratedMoment | null {
  const row = story.intervention('crowd')
  const memory = row === null ? null : nodeAt(story, 'api-scaler', row, 'scaler').memory
  const perS = Math.round((memory?.servers ?? 0) / WORK_S)
  return memory === null || perS >= 25 ? null : captionMoment(row, 'users', [memory.servers, perS])
}

/**
 * The moment at which the lesson asks for a prediction. It is one second after the spike begins, because the effect is
 * not visible at first.
 */
function predictionMoment(story: Story): NarratedMoment | null {
  const moment = spikeMoment(story)
  return moment === null ? null : { ...moment, row: story.at((SPIKE + 1) * S) }
}

/**
 * Returns the note emitted when the first new server becomes ready, provided that capacity is still too low at that
 * time. Otherwise returns null.
 */
function firstStarted(story: Story): StoryNote | null {
  const note = story.first('started', undefined, SPIKE * S)
  return note !== null && note.atUs < (SPIKE + (outageSeconds(story) ?? 0)) * S ? note : null
}

export const scaledTooLate: Scenario = withDesign(DESIGN, {
  id: 'load/scaled-too-late',
  sim: 'load',
  title: 'Autoscaling: why does a traffic spike still cause an outage?',
  blurb: 'Traffic grows fivefold. The autoscaler adds servers, but requests fail for minutes.',
  question: 'The autoscaler can run up to 12 servers. How long does it take to absorb a fivefold spike?',
  learnt:
    'Autoscaling lags behind load: measuring, deciding and starting servers takes minutes. Only spare capacity absorbs a sudden spike.',
  minutes: 4,
  seed: '1',
  settings: {},
  rules: [],
  interventions: [
    plan('crowd', SPIKE, 'users to 25/s', ['users'], { rate: 25 }),
    plan('calm', CALM, 'users to 5/s', ['users'], { rate: 5 }),
  ],
  durationUs: END * S,
  opensAt: (story) => story.intervention('crowd'),
  press: { label: 'Increase traffic fivefold', does: 'next' },
  beats: [
    {
      at: spikeMoment,
      say: 'Traffic jumps from 5 to 25 req/s. The {0} running servers can handle {1} req/s.',
      about: ['users', 'api'],
    },
    {
      at: (story) => story.first('scalesUp', undefined, SPIKE * S),
      say: '{node} scales from {before} to only {servers} servers. Utilization tops out at 100%, which hides the real demand.',
      about: '{node}',
      why: 'The autoscaler multiplies the server count by measured over target utilization. A saturated server reports 100%, however large the overload is.',
    },
    {
      at: firstStarted,
      say: '{node}, the first new server, is ready after a 40-second startup. Capacity is still too low.',
      about: ['{node}', 'figure'],
      show: 'chart',
      chart: 'servers',
    },
    {
      at: (story) => {
        const seconds = outageSeconds(story)
        return seconds === null || seconds < 15
          ? null
          : captionMoment(story.at((SPIKE + seconds) * S), 'users', [seconds])
      },
      say: 'Capacity catches up {0} seconds after the spike, and nearly all requests succeed.',
      show: 'chart',
      about: 'figure: succeeded',
      why: 'Scaling took several rounds. Each had to wait for new servers to start before it could measure again.',
    },
    {
      at: (story) => captionMoment(story.intervention('calm'), 'users', []),
      say: 'Traffic drops back to 5 req/s. Two servers would be enough.',
      about: 'users',
    },
    {
      at: (story) => {
        const note = story.follows('noWindow') ? story.first('scalesDown', undefined, CALM * S) : null
        return note && withFields(note, { seconds: Math.round((note.atUs - CALM * S) / S) })
      },
      say: '{node} starts scaling down {seconds} seconds later, because of its 5-minute stabilization window.',
      about: 'figure',
      show: 'chart',
      chart: 'servers',
    },
  ],
  predict: {
    at: predictionMoment,
    question: 'Traffic is 25 req/s, and {0} servers can handle {1}. When does the service recover?',
    options: [
      {
        text: 'Within 15 seconds, the autoscaler’s evaluation interval',
        feedback: 'By then it has only made a decision. A new server takes 40 seconds to start.',
      },
      {
        text: 'After about a minute, once new servers start',
        feedback:
          'The first batch is too small. Utilization shows that servers are saturated, but not how many more are needed.',
      },
      {
        text: 'After two minutes or more',
        feedback: 'It takes several rounds of measuring, adding servers and waiting for them to start.',
      },
    ],
    answer: (story) => {
      const seconds = outageSeconds(story)
      return seconds === null ? null : seconds < 30 ? 0 : seconds < 90 ? 1 : 2
    },
  },
  contrast: {
    say: 'This time, ten servers are provisioned before the spike',
    change: {
      add: [plan('spare', 0, 'the autoscaler to at least 10 servers', ['api-scaler'], { min: 10 })],
    },
    claims: [
      {
        text: 'The spare capacity absorbs the spike, and nearly all requests succeed',
        holds: (story) => isMostlySuccessful(story, SPIKE, SPIKE + 60),
        about: 'api',
      },
    ],
    tradeoff: {
      title: 'Autoscaling cuts cost. Spare capacity absorbs the spike.',
      sides: [
        { name: 'Reactive autoscaling', chooseWhen: 'Load changes more slowly than servers start.' },
        {
          name: 'Pre-provisioned capacity',
          chooseWhen: 'Spikes are sudden, and errors cost more than idle servers.',
        },
      ],
      rows: [
        failedRequests,
        (story) =>
          count(
            'Servers provisioned before the spike',
            nodeAt(story, 'api-scaler', story.at(SPIKE * S), 'scaler').memory?.servers ?? null,
          ),
      ],
    },
  },
})
