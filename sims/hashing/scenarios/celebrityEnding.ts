// The ending of the hot key lesson: vary the number of salted copies, then cache the key in the clients instead.

import * as kit from '../../../src/kit/index.ts'
import { MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { busiestAt, set } from './cluster.ts'

/** The load bars at `END_MS` count requests since 500 ms, so they show only salted traffic. */
export const SALT_MS = 490
export const END_MS = 880
const EDIT_MS = 760
const HOT_KEY = 'post:040'

export const saltHotKey = (copies: number) => ({ add: [set('salt', SALT_MS, 'salts', copies)] })

export function busiestNodeShare(story: Story) {
  const { served, total } = busiestAt(story, END_MS).fields
  return kit.share('Requests on the busiest node', total === 0 ? null : served / total)
}

export function copiesInUse(story: Story): number {
  const keys = story.notes.filter((note) => note.code === 'asks').map(({ fields }) => fields.key)
  return 1 + new Set(keys.filter((key) => key.includes('~'))).size
}

const cacheHit = (story: Story, fromUs: number) =>
  story.first('remembers', ({ node, fields }) => node === 'c2' && fields.key === HOT_KEY, fromUs)

export const celebrityEnding: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Copies of the hot key',
    prompt:
      'Add salted copies, and watch the requests spread. A copy helps only if it lands on a quieter node.',
    options: [1, 2, 3, 4, 6, 8].map((copies) => ({
      label: String(copies),
      value: copies,
      change: saltHotKey(copies),
    })),
    measure: busiestNodeShare,
    result(story) {
      const {
        row,
        node,
        fields: { served, total },
      } = busiestAt(story, END_MS)
      return {
        row,
        say: `The busiest node, ${node}, gets ${served} of ${total} requests. An edit takes ${kit.pluralize(copiesInUse(story), 'write')}.`,
        about: [`ring/load/${node}: ${served}`, 'ring/featured'],
      }
    },
    replayFrom: (story) => story.at(SALT_MS * MS),
  },
  question: 'A viral post overloads one shard. What do you do?',
  answer: [
    'More shards or virtual nodes will not help, because one key always hashes to one owner.',
    'For hot reads I would make copies, with a cache, read replicas or salted keys, and accept some staleness or extra writes.',
    'For hot writes, such as a like counter, I would split the key into several counters and add them up on read.',
  ],
  followUp: {
    question: 'Why not just cache the post in every client?',
    change: {
      without: ['more-points'],
      add: [set('cache', 150, 'clientCacheUs', 1_000 * MS), kit.write('edit', EDIT_MS, 'c1', HOT_KEY, 1)],
    },
    steps: [
      {
        at: (story) => cacheHit(story, 0),
        say: 'Each client now caches what it reads for one second. Bob rereads the hot post without sending a request.',
        about: 'c2/status: post:040: 0',
        why: 'The more often a client rereads a key, the more its cache helps. Each client fetches it once per second, however often it is read.',
      },
      {
        at: (story) => busiestAt(story, 740),
        say: 'The hot shard is gone: the busiest node has only {served} recent requests.',
        about: 'ring/load/{node}: {served}',
        why: 'Only cache misses reach the nodes. Those are for the many ordinary posts, which the ring spreads well.',
      },
      {
        at: (story) => story.first('isDone'),
        say: 'Alice edits the post, changing its value from 0 to 1. {from} confirms the write.',
        about: ['c1/status: post:040=1', '{from}>c1'],
        why: 'There is one stored copy, so one write is enough. But the node does not know who has cached the post, and tells nobody.',
      },
      {
        at: (story) => cacheHit(story, story.first('isDone')!.atUs),
        say: 'Bob still gets 0 from his cache. Every client with a cached copy makes such stale reads until it expires.',
        about: 'c2/status: post:040: 0',
        why: 'Bob does not ask again until his entry expires. The cache’s time to live (TTL) therefore limits both the load and the staleness.',
      },
    ],
    answer:
      'A short-lived cache is usually the first fix for hot reads. It serves stale data for up to one TTL, and does nothing for hot writes.',
  },
}
