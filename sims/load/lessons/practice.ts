// Practice tasks based on the load lessons.

import { holdsUntilGoal, nodeNamed, violationGoal } from '../../../src/kit/index.ts'
import { invariants } from '../guarantees.ts'
import type { Practice, Story } from '../system.ts'
import { countDeliveries, queueDisk } from './jobs/queued.ts'
import { degrade, enforceRule, heal, requestStatsOf, serverStatsOf } from './measure.ts'

/**
 * True if, between `fromS` and `toS`, throughput was at least `min` req/s and the success rate was at least `share`.
 */
function meetsSuccessRate(story: Story, fromS: number, toS: number, share: number, min: number): boolean {
  const users = requestStatsOf(story, fromS, toS)
  return users !== null && users.share >= share && users.inTime + users.failed >= min * (toS - fromS)
}

export const practice: readonly Practice[] = [
  {
    id: 'bring-it-back',
    scenario: 'load/stays-down',
    task: 'Retries keep db overloaded after a short outage. Restore service with one temporary fault, without crashing anything.',
    allowed: { faults: 1 },
    start: {
      without: ['hangs', 'well'],
      add: [degrade('short', 5, 'unresponsive', 'db', { hangs: true }), heal('over', 8, 'short')],
    },
    fromMs: 12_000,
    goal: [
      holdsUntilGoal(
        35_000,
        'At the end of the run, traffic is still reduced or too many requests fail.',
        'Traffic is back to normal and requests succeed.',
        (story) => meetsSuccessRate(story, 31, 35, 0.85, 110),
      ),
      holdsUntilGoal(
        35_000,
        'db has crashed.',
        'db stayed up throughout.',
        // A crash resets this counter, so a high count shows that db stayed up.
        (story) => (serverStatsOf(story, 'db', 11, 35)?.served ?? 0) > 1_000,
      ),
    ],
    hints: [
      'db is running at full speed, but its queue is too long. What would let the queue drain?',
      'Reduce the load for a while. The users menu can shed most of the traffic.',
      'Shed 90% of the traffic, wait until the db queue is empty, then heal that fault.',
    ],
  },
  {
    id: 'notice-nothing',
    scenario: 'load/slow-one',
    task: 'api3 is five times slower than the other servers. Change one option so that nearly all requests succeed.',
    allowed: { options: 1 },
    fromMs: 4_100,
    goal: [
      holdsUntilGoal(
        14_000,
        'Too many requests fail or time out.',
        'At least 98% of requests succeeded in the last five seconds.',
        (story) => meetsSuccessRate(story, 9, 14, 0.98, 140),
      ),
    ],
    hints: [
      'Round robin sends api3 every tenth request. What could lb use to choose a server instead?',
      'A slow server accumulates active requests. Pick an algorithm in the lb menu that counts them.',
    ],
  },
  {
    id: 'take-it-out',
    scenario: 'load/fast-failure',
    lesson: 'load/slow-one',
    task: 'api3 fails every request. Change one option on lb so that nearly all requests succeed.',
    allowed: { options: 1 },
    fromMs: 4_100,
    goal: [
      holdsUntilGoal(
        14_000,
        'Too many requests fail.',
        'At least 98% of requests succeeded in the last five seconds.',
        (story) => meetsSuccessRate(story, 9, 14, 0.98, 140),
      ),
    ],
    hints: [
      'No balancing algorithm avoids api3 while it is in rotation. Even with round robin, 10% of requests fail.',
      'lb has to react to errors. Outlier ejection, in its menu, removes a server after five consecutive errors.',
    ],
  },
  {
    id: 'calm-the-checks',
    scenario: 'load/checks-too-eager',
    task: 'The spike is over, but lb keeps marking busy servers unhealthy. Change one option to restore service.',
    allowed: { options: 1 },
    fromMs: 9_000,
    goal: [
      holdsUntilGoal(
        20_000,
        'Too many requests fail or time out.',
        'At least 95% of requests succeeded in the last four seconds.',
        (story) => meetsSuccessRate(story, 16, 20, 0.95, 150),
      ),
    ],
    hints: [
      'All five servers are up and have enough capacity together. Why are only some of them getting traffic?',
      'Health checks are removing servers that are merely busy. You can disable them in the lb menu.',
    ],
  },
  {
    id: 'answer-most',
    scenario: 'load/newest-first',
    task: 'api can handle 100 req/s and receives 130. Change one option on api so that most requests succeed.',
    allowed: { options: 1 },
    start: { without: ['newest'] },
    fromMs: 5_000,
    goal: [
      holdsUntilGoal(
        20_000,
        'Too many requests time out.',
        'Most requests succeeded in the last five seconds.',
        (story) => meetsSuccessRate(story, 15, 20, 0.6, 100),
      ),
    ],
    hints: [
      'api is fully utilized. Is anyone still waiting for the requests it processes?',
      'The oldest requests have already timed out. You can change the queue order in the api menu.',
    ],
  },
  {
    id: 'make-it-64',
    scenario: 'load/three-layers',
    task: 'Use one fault to turn a single user request into 64 calls to db.',
    allowed: { faults: 1 },
    start: { without: ['faulty', 'request'] },
    fromMs: 100,
    goal: [
      {
        missing: 'No user request has caused 64 calls to db yet.',
        at: (story) => {
          const db = nodeNamed(story, 'db', 'store').memory
          const gaveUp = story.first('gaveUp')
          return gaveUp !== null && (db?.came ?? 0) === 64 ? gaveUp : null
        },
        say: 'Request {request} fails after 64 calls to db.',
      },
    ],
    hints: [
      'web, orders and stock retry on errors. Which component has to fail for all three to retry?',
      'Make db fail every request, then send one request from users.',
    ],
  },
  {
    id: 'trip-the-breaker',
    scenario: 'load/breaker-too-wide',
    task: 'Use one fault on one shard to make api reject most requests for all ten shards.',
    allowed: { faults: 1 },
    start: { without: ['hangs'] },
    fromMs: 2_000,
    goal: [
      {
        missing: 'The circuit breaker in api has not opened yet.',
        at: (story) =>
          story.first('breaker', ({ node, fields }) => node === 'api' && fields.state === 'open'),
        say: '{node} opens its circuit breaker for {box}.',
      },
      holdsUntilGoal(
        14_000,
        'Too many requests still succeed.',
        'Fewer than 30% of requests succeeded in the last four seconds.',
        (story) => (requestStatsOf(story, 10, 14)?.share ?? 1) < 0.3,
      ),
    ],
    hints: [
      'The circuit breaker opens when 10 of the last 100 calls fail, whichever shards they went to.',
      'Each shard gets 10% of the traffic. Make one of them hang or fail every request.',
    ],
  },
  {
    id: 'run-it-once',
    scenario: 'load/seen-again',
    task: 'A 70-second job runs on three workers. Change one option on the queue so that it runs only once.',
    allowed: { options: 1 },
    fromMs: 900,
    goal: [
      holdsUntilGoal(
        140_000,
        'The job was delivered to more than one worker.',
        'The job was delivered once and completed.',
        (story) => countDeliveries(story) === 1 && queueDisk(story).done.length === 1,
      ),
    ],
    hints: [
      'After 30 seconds, the queue assumes the worker has died and redelivers the job.',
      'The visibility timeout must exceed the longest job. Raise it in the jobs menu before the job is delivered.',
    ],
  },
  {
    id: 'lose-a-job',
    scenario: 'load/seen-again',
    task: 'Lose an accepted job by disabling one rule and injecting one fault.',
    allowed: { faults: 1, rules: 1 },
    fromMs: 900,
    goal: [violationGoal(invariants, 'noJobLost', 'The job has not been lost yet.')],
    hints: [
      'If a worker crashes, its job is normally still in the queue. When would it not be?',
      'Make workers delete jobs before processing them, then crash the worker that has the job.',
    ],
  },
  {
    id: 'be-ready',
    scenario: 'load/scaled-too-late',
    task: 'Traffic grows fivefold at 55 seconds. Change one option beforehand so that nearly all requests succeed.',
    allowed: { options: 1 },
    fromMs: 10_000,
    goal: [
      holdsUntilGoal(
        130_000,
        'Too many requests fail or time out.',
        'At least 95% of requests succeeded between 70 and 130 seconds.',
        (story) => meetsSuccessRate(story, 70, 130, 0.95, 20),
      ),
    ],
    hints: [
      'A server takes 40 seconds to start, and the autoscaler only reacts to load. Can you provision ahead of it?',
      'Keep all servers running, using the api-scaler menu. Do it now, so that they have time to start.',
    ],
  },
  {
    id: 'ask-once',
    scenario: 'load/stampede',
    task: 'A hot key is about to expire. Change one option so that every request succeeds.',
    allowed: { options: 1 },
    fromMs: 5_500,
    goal: [
      holdsUntilGoal(
        9_000,
        'Some requests fail.',
        'The key expired and every request succeeded.',
        (story) =>
          meetsSuccessRate(story, 6, 9, 1, 150) && story.first('miss', undefined, 6_000_000) !== null,
      ),
    ],
    hints: [
      'Once the key expires, every cache miss queries db. How many of those queries are needed?',
      'Enable request coalescing in the cache menu, so that concurrent misses share one query.',
    ],
  },
  {
    id: 'lose-the-count',
    scenario: 'load/three-gates',
    task: 'The gateways now share one counter. Use one fault to get more than twice the rate limit through.',
    allowed: { faults: 1 },
    start: { add: [enforceRule('countsLocally')] },
    fromMs: 1_000,
    goal: [
      holdsUntilGoal(
        10_000,
        'At the end of the run, no more than 100 req/s get through.',
        'api received more than 100 req/s in the last five seconds.',
        (story) => (serverStatsOf(story, 'api', 5, 10)?.came ?? 0) > 500,
      ),
    ],
    hints: [
      'The gateways check the counter before admitting a request. What do they do if it is unreachable?',
      'They fail open and admit everything. Crash counter.',
    ],
  },
]
