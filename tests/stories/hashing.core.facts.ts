// What the lessons on virtual nodes, hot keys and range queries say, checked against the state of the nodes.

import { ownersOf, placementOf } from '../../sims/hashing/protocol/layout.ts'
import { evenness } from '../../sims/hashing/protocol/placement/measure.ts'
import type { Ring } from '../../sims/hashing/protocol/placement/ring.ts'
import { recentlyServedCount } from '../../sims/hashing/protocol/rateCounter.ts'
import { viewOf } from '../../sims/hashing/scenarios/cluster.ts'
import * as latestPosts from '../../sims/hashing/scenarios/latestPosts.ts'
import { fullest } from '../../sims/hashing/scenarios/ringBalance.ts'
import type { Story } from '../../sims/hashing/system.ts'
import { nodeNamed } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, type Moment } from './facts.ts'
import { has, latest, moved, nodes, view } from './hashingMoments.ts'

const field = (m: Moment, name: string) => m.told.fields![name]

function shareOf(m: Moment, id: string): number {
  const {
    tokens: { at, of },
    members,
  } = placementOf(view(m).now) as Ring
  const length = at.reduce(
    (sum, end, i) => sum + (members[of[i]!]!.id === id ? (end - at.at(i - 1)!) >>> 0 : 0),
    0,
  )
  return Math.round((100 * length) / 2 ** 32)
}

function hasShare(m: Moment, who: string, extreme: 'min' | 'max'): boolean {
  const share = Math[extreme](...nodes(m, 'store').map(({ id }) => shareOf(m, id)))
  return share === field(m, extreme) && share === shareOf(m, String(field(m, who)))
}

function hasLoad(m: Moment): boolean {
  const loadOf = (id: string) => recentlyServedCount(m.node(id).memory, m.atUs)
  return (
    loadOf(m.told.node!) === field(m, 'served') &&
    nodes(m, 'store').reduce((sum, { id }) => sum + loadOf(id), 0) === field(m, 'total')
  )
}

function isCacheHit(m: Moment): boolean {
  const { key, result, invokedRow, completedRow } = latest(m, 'c2')!
  return key === 'post:040' && result === 0 && invokedRow === completedRow
}

const countKeys = (m: Moment, who: string) => Object.keys(m.node(String(field(m, who))).disk.data).length
const isOnlyOwner = (m: Moment) => ownersOf(view(m).now, String(field(m, 'key'))).join() === m.told.node
const latestOwners = (m: Moment) =>
  new Set(Array.from({ length: 12 }, (_, i) => ownersOf(view(m).now, `post:${108 + i}`)[0]))

/** The busiest node's request count divided by the mean. */
function busiest(story: Story): number {
  const { members } = viewOf(story).now
  const served = members.map(({ id }) => nodeNamed(story, id, 'store').memory?.served ?? 0)
  return evenness(served, members).maxOverMean
}

export const facts: Facts = {
  'hashing/uneven-ring': {
    steps: [
      (m) => view(m).now.tokens === 1 && view(m).now.members.length === 10,
      (m) => view(m).now.members.length === 10,
      (m) => hasShare(m, 'largest', 'max'),
      (m) => hasShare(m, 'smallest', 'min'),
      (m) => countKeys(m, 'largest') === field(m, 'many') && countKeys(m, 'smallest') === field(m, 'few'),
      (m) => view(m).now.tokens === 1,
    ],
    question: always,
    feedback: [always, (m) => view(m).now.tokens === 1, always],
    followUp: [
      (m) => view(m).now.tokens === 100 && shareOf(m, 'n4') < 12,
      (m) => field(m, 'largest') === 'n4' && hasShare(m, 'largest', 'max'),
      (m) => {
        const moves = moved(view(m).origin, view(m).now)
        return moves.length === field(m, 'moved') && moves.every(([, to]) => to === 'n4')
      },
    ],
    atEnd: {
      guaranteesHold,
      'The fullest node has more than one and a half shares': ({ story }) => fullest(story) > 1.5,
    },
  },
  'hashing/celebrity': {
    steps: [
      (m) => view(m).now.members.length === 5,
      (m) => isOnlyOwner(m) && m.story.settings.crowdShare === 0.8,
      (m) => hasLoad(m),
      (m) => view(m).now.tokens === 64,
      (m) => isOnlyOwner(m) && view(m).now.tokens === 200,
      (m) => hasLoad(m),
    ],
    question: always,
    feedback: [(m) => m.story.settings.crowd === 'celebrity', always],
    followUp: [
      (m) => isCacheHit(m),
      (m) => hasLoad(m) && Number(field(m, 'served')) < 15,
      (m) => m.node(String(field(m, 'from'))).disk.data['post:040'].value === 1,
      (m) => isCacheHit(m) && m.operations.some(({ f, outcome }) => f === 'write' && outcome === 'ok'),
    ],
    atEnd: {
      guaranteesHold,
      'The busiest node serves twice the mean or more': ({ story }) => busiest(story) > 2,
    },
  },
  'hashing/latest-posts': {
    steps: [
      (m) => view(m).now.members.length === 6 && view(m).now.partitionBy === 'post',
      (m) => latestOwners(m).size > 2,
      (m) => m.story.history[0]?.key === 'recent',
      (m) => m.node('c1').memory.task.nodes.length === 6,
      (m) =>
        Object.keys(m.node('c1').memory.task.heard).length === 5 &&
        !(m.told.node! in m.node('c1').memory.task.heard),
      (m) => latest(m, 'c1')?.result === field(m, 'count') && m.node('c1').memory.shards === 6,
    ],
    question: always,
    feedback: [always, always],
    followUp: [
      (m) => [...latestOwners(m)].join() === 'n6',
      (m) => has(m, 'n1', 'post:114') && !has(m, 'n6', 'post:119') && has(m, 'n6', 'post:113'),
      (m) => m.node('n1').memory.served === 6 && m.node('n6').memory.served === 6,
    ],
    atEnd: {
      guaranteesHold,
      'All six nodes are asked': ({ story }) => latestPosts.shardsQueried(story) === 6,
      'The latest tenth of 120 posts is found': ({ story }) => latestPosts.found(story) === 12,
    },
  },
}
