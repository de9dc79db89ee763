// What the stories of placement say, step by step.

import { allKeys } from '../../sims/hashing/protocol/keys.ts'
import { ownersOf, placementOf } from '../../sims/hashing/protocol/layout.ts'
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
import { nodeNamed } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, required, usually } from './facts.ts'
import {
  busiest,
  copies,
  finalView,
  firstOf,
  growsTo,
  HOST_A,
  has,
  isApart,
  isNear,
  latest,
  MS,
  meanUs,
  moved,
  nodes,
  said,
  slow,
  view,
} from './hashingMoments.ts'

function slowest(story: Story): number {
  return Math.max(...latencies(story, onItsWay.JOIN_MS, 1_300))
}

export const facts: Facts = {
  'hashing/cache-dies': {
    steps: [
      (m) => {
        const now = m.story.notes.filter(({ atUs }) => atUs > 560 * MS && atUs <= 760 * MS)
        const [hits, misses] = ['hit', 'miss'].map((code) => now.filter((note) => note.code === code).length)
        return hits === said(m, 0) && hits + misses! === said(m, 1) && nodes(m, 'cache').length === 6
      },
      (m) => m.node('n3').memory === null,
      (m) => view(m).now.scheme === 'modulo' && view(m).now.members.length === 5,
      (m) => m.node(m.told.node!).up && latest(m, String(said(m, 1)))?.outcome === 'pending',
      (m) => {
        const now = m.story.notes.filter(({ atUs }) => atUs > 800 * MS && atUs <= 1_000 * MS)
        const [hits, misses] = ['hit', 'miss'].map((code) => now.filter((note) => note.code === code).length)
        return Math.round((100 * misses!) / (hits! + misses!)) === said(m, 0)
      },
    ],
    atEnd: {
      guaranteesHold,
      'More than three of ten reads miss': ({ story }) => cacheDies.missShare(story) > 0.3,
    },
  },
  'hashing/celebrity-helped': {
    steps: [
      (m) => busiest(m, 50, 400) === said(m, 0),
      always,
      (m) => busiest(m, 660, 900) === said(m, 0),
      (m) => busiest(m, 1_160, 1_400) === said(m, 0),
      (m) => busiest(m, 1_660, 1_900) === said(m, 0),
      (m) => busiest(m, 2_160, 2_400) === said(m, 0),
    ],
    atEnd: {
      guaranteesHold,
      'At first one node answers most': ({ story }) =>
        busiestShare(story, 50, celebrityHelped.BEGIN_MS) > 0.7,
      'Under bounded loads one still does': ({ story }) => celebrityHelped.during(story, 0) > 0.7,
      'With eight names the busiest answers less': ({ story }) =>
        celebrityHelped.during(story, 1) < celebrityHelped.during(story, 0),
      'With three copies, any of them read, none does': ({ story }) => celebrityHelped.during(story, 2) < 0.6,
      'With a cache in front a third reaches the node at most': ({ story }) =>
        celebrityHelped.during(story, 3) < 0.35,
    },
  },
  'hashing/directory-down': {
    steps: [
      (m) => view(m).now.scheme === 'directory',
      (m) => !m.node('dir').up && nodes(m, 'store').every(({ up }) => up),
      (m) => !m.node('dir').up && latest(m, m.told.node!)?.outcome === 'pending',
      (m) => m.node('dir').up,
      (m) => m.node('dir').up && m.node(String(said(m, 1))).up,
    ],
    atEnd: {
      guaranteesHold,
      'Not a quarter as much is answered while the directory is down': ({ story }) =>
        directoryDown.meanwhile(story) < directoryDown.before(story) / 4,
      'When it is back clients are answered again': ({ story }) =>
        directoryDown.rate(story, directoryDown.UP_MS + 150, directoryDown.END_MS) > 0,
    },
  },
  'hashing/join-at-peak': {
    steps: [
      (m) => isNear(meanUs(m, 50 * MS, 390 * MS), Number(said(m, 0))) && nodes(m, 'client').length === 4,
      (m) => m.node('n5').up,
      (m) => m.node(m.told.node!).up && Number(said(m, 0)) > 0,
      (m) =>
        isNear(meanUs(m, 400 * MS, m.atUs), Number(said(m, 0))) &&
        view(m).was === null &&
        view(m).now.members.length === 5,
    ],
    atEnd: {
      guaranteesHold,
      'While keys move, answers take more than twice as long': ({ story }) =>
        joinAtPeak.latencyRatio(story) > 2,
    },
  },
  'hashing/node-joins': {
    steps: [
      (m) => view(m).now.members.length === 5 && view(m).now.scheme === 'ring',
      (m) => m.node('n6').up && view(m).now.members.every(({ id }) => id !== 'n6'),
      (m) =>
        growsTo(6)(m) &&
        moved(view(m).was!, view(m).now).length === said(m, 0) &&
        moved(view(m).was!, view(m).now).every(([, to]) => to === 'n6'),
      (m) => growsTo(6)(m) && moved(view(m).was!, view(m).now).some(([, to]) => to !== 'n6'),
      (m) => m.node(String(said(m, 1))).up && Number(said(m, 0)) > 0,
      (m) => m.story.notes.every(({ code, row }) => code !== 'ready' || row <= m.row),
      (m) => view(m).was === null,
    ],
    question: (m) => view(m).now.members.length === 5,
    feedback: [
      always,
      (m) => moved(finalView(m).origin, finalView(m).now).every(([, to]) => to === 'n6'),
      always,
    ],
    atEnd: {
      guaranteesHold,
      'Keys move, and fewer than a third of them': ({ story }) => {
        const moves = story.first('changesHands')
        const share = Number(moves?.fields.moved) / Number(moves?.fields.total)
        return share > 0 && share < 1 / 3
      },
      'In the end n6 keeps what the view gives it, and the others nothing of that': ({ story }) => {
        const { now } = viewOf(story)
        const keys = Object.keys(nodeNamed(story, 'n6', 'store').disk.data)
        const isElsewhere = (key: string) =>
          story.nodes.some(({ id, process, disk }) => process === 'store' && id !== 'n6' && key in disk.data)
        return keys.length > 0 && placementOf(now).members.length === 6 && !keys.some(isElsewhere)
      },
      'The move ends': ({ story }) => viewOf(story).was === null && viewOf(story).epoch === 3,
    },
  },
  'hashing/on-its-way': {
    steps: [
      (m) => view(m).now.members.length === 3,
      (m) => view(m).now.members.length === 3,
      (m) =>
        view(m).now.members.some(({ id }) => id === said(m, 1)) &&
        firstOf(view(m).now, String(said(m, 1))).some((key) => !has(m, String(said(m, 1)), key)),
      (m) =>
        !(String(said(m, 0)) in m.story.node(m.told.node!, m.row - 1).disk.data) &&
        latest(m, String(said(m, 2)))?.outcome === 'pending',
      required(
        (m) =>
          view(m).was === null &&
          m.story.history.every(
            ({ f, outcome, result }) => f !== 'read' || outcome !== 'ok' || result !== null,
          ),
      ),
    ],
    atEnd: { guaranteesHold, 'Every read is answered': ({ story }) => Number.isFinite(slowest(story)) },
  },
  'hashing/partition-key': {
    steps: [
      (m) => {
        const keys = nodes(m, 'store').map(({ id }) => firstOf(view(m).now, id).length)
        return (
          view(m).now.partitionBy === 'region' &&
          Math.abs((Math.max(...keys) * 6) / allKeys(100).length - Number(said(m, 0))) < 1
        )
      },
      always,
      (m) => view(m).now.partitionBy === 'post' && latest(m, m.told.node!)?.f === 'query',
      always,
      (m) => view(m).now.partitionBy === 'user' && latest(m, m.told.node!)?.f === 'query',
      ({ story, told }) =>
        story.notes
          .filter(({ code }) => code === 'changesHands')
          .every(
            ({ params }, i) => Math.round((100 * Number(params[0])) / Number(params[1])) === told.params![i],
          ),
    ],
    atEnd: {
      guaranteesHold,
      'By region, one node has more than three times the mean of the keys': ({ story }) =>
        partitionKey.fullestAtStart(story) > 3,
      'By region, a query asks one node': ({ story }) =>
        partitionKey.shardsQueried(story, 0, partitionKey.POST_MS).every((nodes) => nodes === 1),
      'By post, a query asks all six': ({ story }) => {
        const nodes = partitionKey.shardsQueried(
          story,
          partitionKey.settledAt(story, partitionKey.POST_MS) + 10,
          partitionKey.USER_MS,
        )
        return nodes.length > 0 && nodes.every((count) => count === 6)
      },
      'By user, a query asks one': ({ story }) => {
        const nodes = partitionKey.shardsQueried(
          story,
          partitionKey.settledAt(story, partitionKey.USER_MS) + 10,
          partitionKey.END_MS,
        )
        return nodes.length > 0 && nodes.every((count) => count === 1)
      },
      'Each change gives most keys to another node': ({ story }) => {
        const changes = story.notes.filter((note) => note.code === 'changesHands')
        return changes.length === 2 && changes.every(({ fields }) => 2 * fields.moved > fields.total)
      },
    },
  },
  'hashing/same-host': {
    steps: [
      (m) => copies(m) === 3 && view(m).now.members.length === 8,
      (m) => {
        const owners = ownersOf(view(m).now, String(said(m, 0)))
        return (
          owners.filter((id) => has(m, id, String(said(m, 0)))).length >= 2 &&
          owners.filter((id) => HOST_A.includes(id)).length <= 1
        )
      },
      (m) => HOST_A.every((id) => !m.node(id).up && Object.keys(m.node(id).disk.data ?? {}).length === 0),
      (m) =>
        allKeys(160).every(
          (key) => ownersOf(view(m).origin, key).filter((id) => !HOST_A.includes(id)).length === 2,
        ),
    ],
    question: isApart,
    feedback: [isApart, always, isApart],
    atEnd: {
      guaranteesHold,
      'No key is lost': ({ story }) => sameHost.gone(story) === 0,
      'Reads and writes are answered after the failure': ({ story: { history } }) =>
        ['read', 'write'].every((f) =>
          history.some((one) => one.f === f && one.outcome === 'ok' && one.invokedUs > sameHost.DIE_MS * MS),
        ),
    },
  },
  'hashing/slow-shard': {
    steps: [
      (m) =>
        nodes(m, 'store').length === 6 &&
        new Set(
          allKeys(120)
            .slice(-12)
            .map((key) => ownersOf(view(m).now, key)[0]),
        ).size > 1,
      always,
      (m) => latest(m, m.told.node!)?.f === 'query' && latest(m, m.told.node!)?.outcome === 'pending',
      (m) => slow(m, 'query') === said(m, 0) && slow(m, 'read') === said(m, 1) && said(m, 0) > said(m, 1),
    ],
    question: (m) => nodes(m, 'store').length === 6,
    feedback: [(m) => slow(m, 'query') > 50, (m) => slow(m, 'query') > 50],
    atEnd: {
      guaranteesHold,
      'Every query is slow': ({ story }) => slowShard.queries(story) === 1,
      'Fewer than half of the reads are': ({ story }) => slowShard.reads(story) < 0.5,
    },
  },
  'hashing/two-posts': {
    steps: [
      ({ story }) => story.history.length > 0,
      (m) => !m.node('n2').up && Object.keys(m.node('n2').disk.data).length === said(m, 0),
      (m) => latest(m, m.told.node!)?.outcome === 'pending',
      (m) =>
        m.operations.some(
          (one) => one.client === m.told.node && one.outcome === 'unknown' && one.completedRow === m.row,
        ),
      usually(
        required(
          (m) =>
            Number(said(m, 0)) > 0 &&
            m.story.history.filter(({ outcome }) => outcome !== 'ok').length >= Number(said(m, 0)),
        ),
      ),
    ],
    atEnd: {
      guaranteesHold,
      'Whoever was told OK has both posts written': ({ story: { nodes, history } }) =>
        history.some(({ outcome }) => outcome === 'ok') &&
        listPartialWrites(nodes, history).every(({ outcome }) => outcome !== 'ok'),
    },
  },
  'hashing/two-views': {
    steps: [
      (m) => ['c1', 'c2'].every((id) => m.node(id).memory.view !== null),
      (m) => m.trace.messages > 0,
      (m) => view(m).epoch === said(m, 0) && view(m).now.members.length === 5,
      (m) => said(m, 1) < said(m, 2) && m.node(m.told.node!).memory.view.epoch === said(m, 1),
      required((m) => m.node(m.told.node!).memory.view.epoch === said(m, 0)),
    ],
    atEnd: {
      guaranteesHold,
      'Every operation that ended was answered': ({ story: { history } }) =>
        history.every(({ outcome }) => outcome === 'ok' || outcome === 'pending'),
    },
  },
}
