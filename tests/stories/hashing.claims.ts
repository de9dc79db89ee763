// What holds on every seed in the lessons of hashing.facts.ts.

import { placementOf } from '../../sims/hashing/protocol/layout.ts'
import { listPartialWrites } from '../../sims/hashing/protocol/pairs.ts'
import * as cacheDies from '../../sims/hashing/scenarios/cacheDies.ts'
import * as celebrityHelped from '../../sims/hashing/scenarios/celebrityHelped.ts'
import { busiestShare, latencies, viewOf } from '../../sims/hashing/scenarios/cluster.ts'
import * as directoryDown from '../../sims/hashing/scenarios/directoryDown.ts'
import * as joinAtPeak from '../../sims/hashing/scenarios/joinAtPeak.ts'
import * as onItsWay from '../../sims/hashing/scenarios/onItsWay.ts'
import * as partitionKey from '../../sims/hashing/scenarios/partitionKey.ts'
import * as sameHost from '../../sims/hashing/scenarios/sameHost.ts'
import * as slowShard from '../../sims/hashing/scenarios/slowShard.ts'
import type { Story } from '../../sims/hashing/system.ts'
import { guaranteesHold, MS, nodeNamed } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

function slowest(story: Story): number {
  return Math.max(...latencies(story, onItsWay.JOIN_MS, 1_300))
}

export const claims: Claims = {
  'hashing/cache-dies': [
    guaranteesHold,
    { text: 'More than three of ten reads miss', holds: (story) => cacheDies.missShare(story) > 0.3 },
  ],
  'hashing/celebrity-helped': [
    guaranteesHold,
    {
      text: 'At first one node answers most',
      holds: (story) => busiestShare(story, 50, celebrityHelped.BEGIN_MS) > 0.7,
    },
    { text: 'Under bounded loads one still does', holds: (story) => celebrityHelped.during(story, 0) > 0.7 },
    {
      text: 'With eight names the busiest answers less',
      holds: (story) => celebrityHelped.during(story, 1) < celebrityHelped.during(story, 0),
    },
    {
      text: 'With three copies, any of them read, none does',
      holds: (story) => celebrityHelped.during(story, 2) < 0.6,
    },
    {
      text: 'With a cache in front a third reaches the node at most',
      holds: (story) => celebrityHelped.during(story, 3) < 0.35,
    },
  ],
  'hashing/directory-down': [
    guaranteesHold,
    {
      text: 'Not a quarter as much is answered while the directory is down',
      holds: (story) => directoryDown.meanwhile(story) < directoryDown.before(story) / 4,
    },
    {
      text: 'When it is back clients are answered again',
      holds: (story) => directoryDown.rate(story, directoryDown.UP_MS + 150, directoryDown.END_MS) > 0,
    },
  ],
  'hashing/join-at-peak': [
    guaranteesHold,
    {
      text: 'While keys move, answers take more than twice as long',
      holds: (story) => joinAtPeak.latencyRatio(story) > 2,
    },
  ],
  'hashing/node-joins': [
    guaranteesHold,
    {
      text: 'Keys move, and fewer than a third of them',
      holds: (story) => {
        const moves = story.first('changesHands')
        const share = Number(moves?.fields.moved) / Number(moves?.fields.total)
        return share > 0 && share < 1 / 3
      },
    },
    {
      text: 'In the end n6 keeps what the view gives it, and the others nothing of that',
      holds: (story) => {
        const { now } = viewOf(story)
        const keys = Object.keys(nodeNamed(story, 'n6', 'store').disk.data)
        const isElsewhere = (key: string) =>
          story.nodes.some(({ id, process, disk }) => process === 'store' && id !== 'n6' && key in disk.data)
        return keys.length > 0 && placementOf(now).members.length === 6 && !keys.some(isElsewhere)
      },
    },
    { text: 'The move ends', holds: (story) => viewOf(story).was === null && viewOf(story).epoch === 3 },
  ],
  'hashing/on-its-way': [
    guaranteesHold,
    { text: 'No read finds nothing', holds: showsSteps('hashing/on-its-way', 4) },
    { text: 'Every read is answered', holds: (story) => Number.isFinite(slowest(story)) },
  ],
  'hashing/partition-key': [
    guaranteesHold,
    {
      text: 'By region, one node has more than three times the mean of the keys',
      holds: (story) => partitionKey.fullestAtStart(story) > 3,
    },
    {
      text: 'By region, a query asks one node',
      holds: (story) =>
        partitionKey.shardsQueried(story, 0, partitionKey.POST_MS).every((nodes) => nodes === 1),
    },
    {
      text: 'By post, a query asks all six',
      holds: (story) => {
        const nodes = partitionKey.shardsQueried(
          story,
          partitionKey.settledAt(story, partitionKey.POST_MS) + 10,
          partitionKey.USER_MS,
        )
        return nodes.length > 0 && nodes.every((count) => count === 6)
      },
    },
    {
      text: 'By user, a query asks one',
      holds: (story) => {
        const nodes = partitionKey.shardsQueried(
          story,
          partitionKey.settledAt(story, partitionKey.USER_MS) + 10,
          partitionKey.END_MS,
        )
        return nodes.length > 0 && nodes.every((count) => count === 1)
      },
    },
    {
      text: 'Each change gives most keys to another node',
      holds: (story) => {
        const changes = story.notes.filter((note) => note.code === 'changesHands')
        return changes.length === 2 && changes.every(({ fields }) => 2 * fields.moved > fields.total)
      },
    },
  ],
  'hashing/same-host': [
    guaranteesHold,
    { text: 'No key is lost', holds: (story) => sameHost.gone(story) === 0 },
    {
      text: 'Reads and writes are answered after the failure',
      holds: ({ history }) =>
        ['read', 'write'].every((f) =>
          history.some((one) => one.f === f && one.outcome === 'ok' && one.invokedUs > sameHost.DIE_MS * MS),
        ),
    },
  ],
  'hashing/slow-shard': [
    guaranteesHold,
    { text: 'Every query is slow', holds: (story) => slowShard.queries(story) === 1 },
    { text: 'Fewer than half of the reads are', holds: (story) => slowShard.reads(story) < 0.5 },
  ],
  'hashing/two-posts': [
    guaranteesHold,
    { text: 'Some pairs are half done', holds: showsSteps('hashing/two-posts', 4), isUsual: true },
    {
      text: 'Whoever was told OK has both posts written',
      holds: ({ nodes, history }) =>
        history.some(({ outcome }) => outcome === 'ok') &&
        listPartialWrites(nodes, history).every(({ outcome }) => outcome !== 'ok'),
    },
  ],
  'hashing/two-views': [
    guaranteesHold,
    {
      text: 'c2 learns of the new cluster map although the directory cannot reach it',
      holds: showsSteps('hashing/two-views', 4),
    },
    {
      text: 'Every operation that ended was answered',
      holds: ({ history }) => history.every(({ outcome }) => outcome === 'ok' || outcome === 'pending'),
    },
  ],
}
