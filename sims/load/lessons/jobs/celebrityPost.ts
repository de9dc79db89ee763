// Lesson: fan-out on write copies a post into each follower's timeline. Reads are fast, but one post from an account
// with many followers delays all other posts.

import { count, duration, type NarratedMoment, type Row } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { withDesign } from '../../compile/builtIn.ts'
import type { Scenario, Story } from '../../system.ts'
import { captionMoment } from '../measure.ts'
import { queueDisk, waitingAt } from './queued.ts'

const DESIGN = `
  users: users [rate=2/s, keys=none, arrivals=evenly-spaced, fan-out=10]
  post: service [service-time=5ms]
  jobs: queue
  writer: service * 2 [workers=2, service-time=100ms, distribution=constant]
  users -> post -> jobs -> writer`
const POST = 10.25
const END = 100
const CELEBRITY_FOLLOWERS = 1_000

/** The row at which a post reached its last follower, and how long that took in µs. */
interface PostDelivery {
  readonly row: Row
  readonly us: number
}

function deliveryOfPost(story: Story, n: number): PostDelivery | null {
  const puts = queueDisk(story).jobs.filter((job) => job.n === n)
  const done = story.notes.filter(({ code, fields }) => code === 'deleted' && fields.request === n)
  const last = done.at(-1)
  if (last === undefined || done.length < puts.length) return null
  return { row: last.row, us: last.atUs - puts[0]!.atUs }
}

/** The delivery of the first post after the celebrity's, or null if it does not complete before the end of the run. */
function nextPost(story: Story): PostDelivery | null {
  const next = queueDisk(story).jobs.find(
    ({ atUs, about }) => atUs > POST * S && about?.jobs !== CELEBRITY_FOLLOWERS,
  )
  return next === undefined ? null : deliveryOfPost(story, next.n)
}

function isLate(seen: PostDelivery | null): seen is PostDelivery {
  return seen !== null && seen.us > 10 * S
}

/** The moment at which the backlog has drained, or null if it never does. */
function backlogDrained(story: Story): NarratedMoment | null {
  for (let second = 20; second < END; second += 5)
    if (waitingAt(story, second) === 0)
      return captionMoment(story.at(second * S), 'jobs', [Math.round(second - POST)])
  return null
}

const isKeepingUp = (story: Story) => (waitingAt(story, POST) ?? CELEBRITY_FOLLOWERS) < 20

export const celebrityPost: Scenario = withDesign(DESIGN, {
  id: 'load/celebrity-post',
  sim: 'load',
  title: 'Fan-out: how does one popular account delay everyone else?',
  blurb: 'Each post is copied to every follower’s timeline. Then a user with 1,000 followers posts.',
  question:
    'Posts are written to every follower’s timeline. How does a post to 1,000 followers affect other users?',
  learnt:
    'Fan-out on write makes reads cheap, but one popular account can delay everyone. Merge its posts at read time instead.',
  minutes: 3,
  after: 'load/seen-again',
  seed: '1',
  settings: {},
  rules: [],
  interventions: [
    {
      id: 'post',
      atUs: POST * S,
      do: { kind: 'tell', node: 'users', order: { name: 'ask', jobs: CELEBRITY_FOLLOWERS } },
    },
  ],
  durationUs: END * S,
  opensAt: (story) => (isKeepingUp(story) ? story.at((POST - 1) * S) : story.intervention('post')),
  press: { label: 'Post to 1,000 followers', does: 'next' },
  beats: [
    {
      at: (story) => (isKeepingUp(story) ? captionMoment(story.at((POST - 1) * S), 'jobs', []) : null),
      say: 'Two posts per second, with 10 followers each, add 20 jobs/s to the queue. The writers keep up.',
      about: 'writer',
    },
    {
      at: (story) => captionMoment(story.intervention('post'), 'users', []),
      say: 'A popular account posts to 1,000 followers. That adds 1,000 jobs, and the writers process about 40 per second.',
      about: 'jobs',
      why: 'Fan-out on write creates one job per follower. The cost of a post grows with its author’s audience.',
    },
    {
      at: (story) => {
        const next = nextPost(story)
        return isLate(next) ? captionMoment(next.row, 'jobs', [Math.round(next.us / S)]) : null
      },
      say: 'The next post takes {0} seconds to reach its 10 followers, because it was queued behind those 1,000 jobs.',
      about: ['jobs', 'figure'],
      why: 'All posts share one queue, oldest first. A small post waits for every job of the large one.',
      show: 'chart',
      chart: 'queue',
    },
    {
      at: (story) => (isLate(nextPost(story)) ? backlogDrained(story) : null),
      say: 'The backlog has drained after {0} seconds, and new posts appear promptly again.',
      about: ['jobs', 'figure'],
      show: 'chart',
      chart: 'queue',
    },
  ],
  predict: {
    at: (story) => story.intervention('post'),
    question: 'A user with 10 followers posts next. When do those followers see the post?',
    options: [
      {
        text: 'Within a second, since it is only 10 jobs',
        feedback: 'Those 10 jobs are in the same queue, behind 1,000 others.',
      },
      {
        text: 'After the popular account’s post has fanned out',
        feedback: 'The queue is FIFO, so small posts get no priority.',
      },
    ],
    answer: (story) => (isLate(nextPost(story)) ? 1 : null),
  },
  contrast: {
    say: 'This time, the popular account’s post is stored once, to be merged into timelines at read time',
    change: {
      without: ['post'],
      add: [
        { id: 'once', atUs: POST * S, do: { kind: 'tell', node: 'users', order: { name: 'ask', jobs: 1 } } },
      ],
    },
    claims: [
      {
        text: 'No backlog forms, so the next post reaches its followers right away',
        holds: (story) => (nextPost(story)?.us ?? END * S) < 5 * S,
        about: 'jobs',
      },
    ],
    tradeoff: {
      title: 'Merging posts from popular accounts on read keeps the write queue short.',
      sides: [
        { name: 'Fan-out on write', chooseWhen: 'Authors have few followers, and reads must be cheap.' },
        {
          name: 'Fan-out on read for popular accounts',
          chooseWhen:
            'Some authors have huge audiences. Reads then need a merge, which is not measured here.',
        },
      ],
      rows: [
        (story) => duration('Delay of the next post', nextPost(story)?.us ?? null),
        (story) => count('Backlog one second after the post', waitingAt(story, POST + 1)),
      ],
    },
  },
})
