// How many shards a query, a stream of updates or a hot key keeps busy.

import {
  type Family,
  type Intervention,
  joinWithAnd,
  pluralize,
  read,
  tell,
  write,
} from '../../../src/kit/index.ts'
import { celebrityKeyOf, postName } from '../protocol/keys.ts'
import { viewOf } from '../scenarios/cluster.ts'
import type { HashingSystem, Story } from '../system.ts'
import { QUIET_STORE, STAGE, START_MS } from './setup.ts'

type Workload = 'latest' | 'author' | 'updates' | 'hotKey'
type ShardKey = 'post' | 'user' | 'day'

export interface Variables {
  readonly workload: Workload
  readonly shardKey: ShardKey
  readonly scheme: 'ring' | 'ranges'
  readonly nodes: number
  /** Which of a hot key's three replicas take reads. Other workloads have one copy of each key. */
  readonly readFrom: 'first' | 'any'
}

const POSTS = 120
const POSTS_PER_DAY = 12
/** Enough for hashing to reach every node. */
const REQUESTS = 60
const KEY_NAMES = { post: 'post ID', user: 'user ID', day: 'day' }
const SHARD_KEYS: Record<Workload, readonly ShardKey[]> = {
  latest: ['post', 'user', 'day'],
  author: ['post', 'user', 'day'],
  // Consecutive posts share an author in this data set, which would make updates by user ID look clustered.
  updates: ['post', 'post', 'day'],
  hotKey: ['post'],
}

const QUESTIONS = {
  latest: 'Alice queries today’s posts, which are those from ID 108 on. How many nodes must she ask?',
  author: 'Alice queries all the posts of one user. How many nodes must she ask?',
  updates: `Today’s posts, which are those from ID 108 on, get ${REQUESTS} likes. How many nodes take the writes?`,
  hotKey: `One post goes viral, and is read ${REQUESTS} times. How many nodes serve those reads?`,
}

const nameCounts = (nodes: number) => ({ 1: 'One', 3: 'Three', [nodes]: 'All of them' })

export const fanOut: Family<Variables, HashingSystem> = {
  id: 'hashing/fan-out',
  version: 1,
  draw(random) {
    const workload = random.pick([
      'latest',
      'latest',
      'author',
      'author',
      'updates',
      'updates',
      'hotKey',
      'hotKey',
    ] as const)
    return {
      workload,
      shardKey: random.pick(SHARD_KEYS[workload]),
      scheme: workload === 'hotKey' ? 'ring' : random.pick(['ring', 'ranges']),
      nodes: random.integer(4, 5),
      readFrom: random.pick(['first', 'any', 'any']),
    }
  },
  build(variables) {
    const { workload, shardKey, scheme, nodes, readFrom } = variables
    const replicas = workload === 'hotKey' && { copies: 3, reads: 'one', readFrom }
    const placement = `Posts are sharded over ${nodes} nodes by ${scheme === 'ring' ? 'a hash' : 'ranges'} of the ${KEY_NAMES[shardKey]}`
    return {
      ...STAGE,
      topology: `n*${nodes} + dir + Alice:client`,
      change: {
        settings: {
          ...QUIET_STORE,
          scheme,
          partitionBy: shardKey,
          posts: POSTS,
          tokens: 200,
          parts: nodes,
          latencyMinUs: 1_000,
          latencyMaxUs: 2_000,
          ...replicas,
        },
        add: listRequests(workload),
      },
      endMs: 800,
      given: replicas
        ? `${placement}, with 200 virtual nodes each. Every post has three replicas, and a read goes to ${readFrom === 'any' ? 'a random one' : 'the primary'}.`
        : `${placement}. Post IDs are sequential. There are no replicas or secondary indexes.`,
      question: QUESTIONS[workload],
      options: Object.values(nameCounts(nodes)),
      reason: explain(variables),
    }
  },
  premise: (story, { workload, nodes }) =>
    story.history.filter(({ outcome }) => outcome === 'ok').length === listRequests(workload).length &&
    listBusyNodes(story).length in nameCounts(nodes),
  measure(story) {
    const [busy, { history }] = [listBusyNodes(story), story]
    const { f } = history[0]!
    const work =
      f === 'query'
        ? 'The query'
        : `The ${pluralize(history.length, f)}${f === 'write' ? ', which each read the post first,' : ''}`
    return {
      answer: nameCounts(viewOf(story).now.members.length)[busy.length]!,
      says: `${work} went ${busy.length === 1 ? 'only ' : ''}to ${joinWithAnd(busy)}.`,
      atUs: history.at(-1)!.completedUs!,
    }
  },
}

function listRequests(workload: Workload): Intervention[] {
  if (workload === 'latest' || workload === 'author')
    return [
      tell('query', START_MS, 'Alice', { name: 'query', of: workload === 'latest' ? 'recent' : 'user:07' }),
    ]
  return Array.from({ length: REQUESTS }, (_, i) =>
    workload === 'updates'
      ? write(`write-${i}`, START_MS + 10 * i, 'Alice', postName(POSTS - 1 - (i % POSTS_PER_DAY)), 1)
      : read(`read-${i}`, START_MS + 10 * i, 'Alice', celebrityKeyOf(POSTS)),
  )
}

function listBusyNodes({ nodes }: Story): string[] {
  return nodes.filter((node) => node.process === 'store' && node.memory!.served > 0).map(({ id }) => id)
}

function explain({ workload, shardKey, scheme, readFrom }: Variables): string {
  if (workload === 'hotKey')
    return `Virtual nodes spread keys, not requests, so a hot key stays on its three replicas. ${readFrom === 'any' ? 'They share the reads, and the other nodes cannot help.' : 'Only the primary takes reads here, so it becomes a hot shard.'}`
  if (shardKey === (workload === 'author' ? 'user' : 'day'))
    return `All these posts have the same ${KEY_NAMES[shardKey]}, which is the shard key, so one node owns them under either hash or range sharding. ${workload === 'updates' ? 'That makes it a hot shard.' : 'The query goes straight to it.'}`
  if (workload === 'author' || shardKey === 'user')
    return `The query does not filter on the shard key, the ${KEY_NAMES[shardKey]}, so any node could hold a match. It has to ask them all: scatter-gather.`
  if (scheme === 'ranges')
    return `Range sharding keeps consecutive IDs together, and the newest are all in the last range. ${workload === 'updates' ? 'Writes to new posts therefore make it a hot shard.' : 'One node can answer the range query.'}`
  return `Hashing scatters consecutive IDs over all the nodes. ${workload === 'updates' ? 'That spreads the writes, at the cost of range queries.' : 'A range query has to ask them all: scatter-gather.'}`
}
