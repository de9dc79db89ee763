// Amazon DynamoDB, September 2015: after a network disruption, storage servers overload the metadata service with retries.

import { between, cut, outageLesson, percent } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { fewSucceed, heal, isMostlySuccessful, plan, requestStatsOf } from '../measure.ts'
import { queueMoment, resultMoment } from '../moments.ts'
import { finalQueue, loadOn, successRate } from '../tradeoffRows.ts'

const DESIGN = `
  users: users "Storage servers" [rate=40/s, arrivals=even, keys=none]
  metadata: service "Metadata" [workers=1, service-time=20ms, distribution=constant, queue-size=10000]
  users -> metadata [retries=3]`
const CUT = 4
const HEALED = 7
const END = 25

const CHART = { show: 'chart', chartLimit: { value: 50, label: 'capacity' } } as const
const addCapacity = (atS: number) =>
  plan('capacity', atS, 'metadata to 4 workers', ['metadata'], { workers: 4 })
const setRate = (atS: number, rate: number) =>
  plan(`rate-${atS}`, atS, `users to ${rate}/s`, ['users'], { rate })
const isDown = (story: Story) =>
  fewSucceed(story, END - 5, END) && queueMoment(story, 'metadata', END, 200) !== null

export const outageDynamodb = withDesign(
  DESIGN,
  outageLesson<LoadSystem>({
    id: 'load/outage-dynamodb-2015',
    title: 'DynamoDB, 2015: why did a blip last hours?',
    blurb: 'Storage servers retry their metadata requests, and keep the metadata service overloaded.',
    learnt:
      'Size an internal service for the surge after a fault, not for a normal day. Once retries overload it, cut the traffic first.',
    report: 'aws.amazon.com/message/5467D2',
    limits:
      'Rates, timeouts and durations are illustrative. One traffic source stands for the storage fleet, and customer requests are omitted.',
    settings: {},
    rules: ['retriesFreely', 'servesExpired'],
    interventions: [
      cut('cut', CUT * 1000, { name: 'Network disruption', links: between(['users'], ['metadata']) }),
      heal('healed', HEALED, 'cut'),
    ],
    durationUs: END * S,
    opensUs: (CUT - 1) * S,
    symptoms: {
      say: 'September 2015: after a brief network disruption, up to 55% of DynamoDB requests in US East fail. Recovery takes five hours. We start just before.',
      about: 'metadata',
      why: 'Storage servers ask a metadata service which partitions they hold. A new index feature had made those answers much larger, and capacity had not kept up.',
    },
    question: 'The network will recover, but metadata requests will keep timing out. What would you change?',
    fails: (story) => isMostlySuccessful(story, 1, CUT - 1) && isDown(story),
    steps: [
      {
        at: (story) => story.first('again', undefined, CUT * S),
        say: 'The network drops requests for three seconds. Storage servers time out and retry.',
        about: 'users',
        why: 'A real storage server that gets no answer in time also stops serving customers. That is how an internal failure became a public one.',
      },
      {
        at: (story) => queueMoment(story, 'metadata', HEALED + 1.5, 50),
        say: 'The network is back, and retries arrive on top of new requests. {waiting} are queued: more than a timeout’s worth.',
        about: 'metadata/queue: {waiting} waiting',
        why: 'The service handles 50 req/s, and normally gets 40. That leaves almost nothing for a surge.',
      },
      {
        at: (story) => resultMoment(story, END - 5, END),
        say: 'Late answers cause more retries, which make the answers later. Long after the disruption, {success}% of requests succeed.',
        about: 'figure: succeeded',
        why: 'Each request is sent four times, so the load stays far above capacity. Nothing in this loop needs the original fault.',
        ...CHART,
      },
    ],
    fix: {
      label: 'Add metadata capacity',
      change: { add: [addCapacity(0)] },
      feedback: 'This was first on Amazon’s list. With headroom, the surge drains before requests time out.',
      intro: {
        say: 'Amazon’s first fix: much more metadata capacity, here four times as much',
        about: 'metadata/workers',
        why: 'Amazon also made servers ask less often and wait longer. It planned to split the service, so that each instance serves part of the fleet.',
      },
      step: {
        at: (story) => queueMoment(story, 'metadata', HEALED + 1.5),
        say: 'The same surge arrives, but no backlog builds up.',
        about: 'metadata/queue',
        why: 'Requests are answered before their timeout. They cause no further retries.',
      },
      result: {
        say: 'The outage ends with the network disruption',
        about: 'figure: succeeded',
        why: 'The spare capacity is idle on a normal day. It exists for the seconds after a fault.',
        show: 'chart',
      },
      works: (story) => isMostlySuccessful(story, HEALED + 2, END, 0.99),
    },
    alternatives: [
      {
        label: 'Allow a longer queue',
        change: {
          add: [plan('queue', 0, 'metadata to a queue of 100,000', ['metadata'], { places: 100_000 })],
        },
        feedback: 'Queued requests already time out. A longer queue adds no capacity.',
      },
      {
        label: 'Repair the network sooner',
        change: { without: ['healed'], add: [heal('sooner', HEALED - 1, 'cut')] },
        feedback: 'The disruption was already brief. It only has to start the retries.',
      },
    ],
    conclusion: 'Headroom absorbs the surge that would otherwise sustain itself.',
    rows: [successRate(END - 5, END), loadOn('metadata', END - 5, END), finalQueue('metadata', END)],
    summary: {
      say: (story) =>
        `At the end, ${percent(requestStatsOf(story, END - 5, END)!.share)}% of requests succeed.`,
      about: 'metadata/queue',
    },
    interview: {
      question: 'Every server depends on one metadata service. What can go wrong?',
      answer: [
        'After a fault they all call it at once, and their retries can keep it overloaded indefinitely.',
        'I would size it for that surge, cap retries, and split it so that one instance serves only part of the fleet.',
        'I would also keep a way to pause its traffic, because an overloaded service is hard to repair.',
      ],
      followUp: {
        question: 'The service was too overloaded to accept new capacity. How did Amazon get out?',
        change: { add: [setRate(10, 0), addCapacity(16), setRate(19, 40)] },
        steps: [
          {
            at: (story) => queueMoment(story, 'metadata', 15.9),
            say: 'New requests are paused. The retries have stopped, and the queue of {waiting} is shrinking.',
            about: 'metadata/queue: {waiting} waiting',
            why: 'Amazon paused requests almost three hours in. Only then did its administrative requests get through.',
          },
          {
            at: (story) => resultMoment(story, END - 4, END),
            say: 'Capacity is added and traffic resumes. {success}% of requests succeed.',
            about: 'figure: succeeded',
            why: 'The backlog was gone before the traffic returned. DynamoDB was largely back two hours after the pause.',
            show: 'chart',
          },
        ],
        answer:
          'It paused requests to the metadata service, added capacity, and then let the traffic back in.',
      },
    },
  }),
)
