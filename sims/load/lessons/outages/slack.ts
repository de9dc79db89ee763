// Slack, February 2022: a rollout replaces warm cache nodes with empty ones, and the overloaded database cannot refill them.

import { count, crash, outageLesson, restart } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign, withoutCacheFallback } from '../../compile/builtIn.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { fewSucceed, isMostlySuccessful, plan, requestStatsOf } from '../measure.ts'
import { queueMoment, resultMoment } from '../moments.ts'
import { loadOn } from '../tradeoffRows.ts'

const DESIGN = `
  users: users "Clients" [rate=12/s, writes=0%, keys=180]
  api: service "API" [workers=8, service-time=1ms]
  cache: cache "Memcached" * 3 [ttl=10s]
  db: database "Vitess" [workers=1, capacity=20/s, distribution=constant, queue-size=55]
  users -> api [timeout=3s]
  api -> cache [timeout=2s]
  cache -> db [deadline-propagation=off]`
const CACHES = ['cache1', 'cache2', 'cache3']
const ROLLOUT = 18
const THROTTLED = 29
const END = 42

const replace = (node: string, atS: number) => [
  crash(`out-${node}`, atS * 1000, node),
  restart(`in-${node}`, atS * 1000 + 100, node),
]
const setLimit = (atS: number, limit: number) =>
  plan(`limit-${limit}`, atS, `api to a limit of ${limit}/s`, ['api'], { limit, burst: 5 })
const THROTTLE = setLimit(THROTTLED, 10)

const goodput = (story: Story) => Math.round((requestStatsOf(story, END - 4, END)?.inTime ?? 0) / 4)
const backlog = (story: Story, atS: number) => queueMoment(story, 'db', atS, 25)

export const outageSlack = withDesign(DESIGN, {
  adjustNodes: withoutCacheFallback,
  ...outageLesson<LoadSystem>({
    id: 'load/outage-slack-2022',
    title: 'Slack, 2022: why did the cache not refill?',
    blurb: 'A routine rollout empties cache nodes at peak traffic, and the database stays overloaded.',
    learnt:
      'If the database cannot carry the load without its cache, a cold cache stays cold. Throttle traffic, then raise it in steps.',
    report: 'slack.engineering/slacks-incident-on-2-22-22',
    limits:
      'Rates and durations are illustrative. One slow database stands for a query that hit every shard, and a restart for a node’s replacement.',
    settings: {},
    rules: ['coldStart'],
    interventions: [
      ...[25, 45, 70, 100].map((rate, i) =>
        plan(`peak-${rate}`, 3 * i + 2, `users to ${rate}/s`, ['users'], { rate }),
      ),
      ...CACHES.flatMap((node, i) => replace(node, ROLLOUT + i / 4)),
    ],
    durationUs: END * S,
    opensUs: (ROLLOUT - 1) * S,
    symptoms: {
      say: 'February 2022: during a routine rollout, many users cannot connect to Slack, and a database is overloaded. We start just before.',
      about: 'db',
      why: 'A starting client loads its channels and conversations, mostly from Memcached. The database, Vitess, is sized for the misses.',
    },
    question: 'The cache hit rate will collapse, and database queries will time out. What would you do then?',
    fails: (story) =>
      isMostlySuccessful(story, ROLLOUT - 3, ROLLOUT - 1) &&
      fewSucceed(story, END - 4, END) &&
      backlog(story, END) !== null,
    steps: [
      {
        at: (story) => story.intervention('in-cache3'),
        say: 'One after another, the cache nodes are replaced by empty ones.',
        about: 'cache3',
        why: 'Upgrading the Consul agent briefly removed each node from service discovery. Slack’s cache manager took that for a failure, and swapped in an empty spare.',
      },
      {
        at: (story) => backlog(story, ROLLOUT + 5),
        say: 'The misses flood the database. With {waiting} queries queued, its answers come after the timeout.',
        about: 'db',
        why: 'At Slack, one query made this much worse. Each miss on a group conversation had to ask every shard.',
      },
      {
        at: (story) => resultMoment(story, END - 4, END),
        say: 'The rollout is long over, but queries that time out cannot fill the cache. {success}% of requests succeed.',
        about: 'figure',
        why: 'The cache needs a responsive database, and the database needs a warm cache. In this metastable failure, pausing the rollout was not enough for Slack.',
        show: 'chart',
        chart: 'hits',
      },
    ],
    fix: {
      label: 'Throttle the clients',
      change: { add: [THROTTLE] },
      feedback: 'Slack did this. With fewer queries, the database answers in time and the cache can fill.',
      intro: {
        say: 'Slack’s way out: throttle starting clients, here to 10 req/s once the outage is under way',
        about: 'api',
        why: 'Throttled users could not connect, but those already connected could work. Slack also rewrote the expensive query and sent it to replicas.',
      },
      step: {
        at: (story) => backlog(story, THROTTLED + 1.5),
        say: 'The API now rejects most requests, and the database works through its last {waiting} queued queries.',
        about: 'db',
        why: 'The limit is below the database’s capacity. The queue shrinks even if every request misses.',
      },
      result: {
        say: 'The database answers in time again, and the cache is filling',
        about: 'figure',
        why: 'Most clients are still rejected. But every hit frees database capacity, so the limit can now rise.',
        show: 'chart',
        chart: 'hits',
      },
      works: (story) =>
        goodput(story) >= 8 && backlog(story, END) === null && !isMostlySuccessful(story, END - 4, END),
    },
    alternatives: [
      {
        label: 'Add API capacity',
        change: { add: [plan('scale', THROTTLED, 'api to 32 workers', ['api'], { workers: 32 })] },
        feedback: 'The API is not the bottleneck. It only passes the misses on.',
      },
      {
        label: 'Restart the cache nodes',
        change: { add: CACHES.flatMap((node) => replace(node, THROTTLED)) },
        feedback: 'They come back empty, which is how the outage began.',
      },
    ],
    conclusion: 'Admitting fewer requests gets more of them answered.',
    rows: [(story) => count('Goodput at the end (req/s)', goodput(story)), loadOn('db', END - 4, END)],
    summary: {
      say: (story) => `At the end, the database has ${queueMoment(story, 'db', END)!.fields.waiting} queued.`,
      about: 'db/queue',
    },
    interview: {
      question: 'What happens to your design if the cache is suddenly empty?',
      answer: [
        'The database gets the full read load, and if it then times out, nothing refills the cache.',
        'To recover, I would throttle to what the database can serve, and raise the limit as the hit rate grows.',
        'To prevent it, I would replace cache nodes slowly, and keep the cost of a miss low.',
      ],
      followUp: {
        question: 'Most users are still locked out. How do you lift the throttle?',
        change: {
          add: [setLimit(20, 10), ...[25, 45, 70, 200].map((limit, i) => setLimit(28 + 3 * i, limit))],
        },
        steps: [
          {
            at: (story) => resultMoment(story, END - 4, END),
            say: 'This time the throttle starts early and is lifted in four steps. At full traffic, {success}% of requests succeed.',
            about: 'figure: succeeded',
            why: 'Each step warms the cache for the next. Slack also raised its limit slowly, until service was fully restored.',
            show: 'chart',
          },
        ],
        answer: 'In steps, each small enough for the database to serve the extra misses.',
      },
    },
  }),
})
