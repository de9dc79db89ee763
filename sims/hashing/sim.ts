// Assembles the sharded store from its parts.

import { defineSim, soleLeader, withOwn } from '../../src/kit/index.ts'
import { actions, describeOrder } from './actions.ts'
import { chaosCommands } from './chaos.ts'
import { own } from './cluster.ts'
import { invariants } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { outcome } from './outcome.ts'
import { cache } from './protocol/cache.ts'
import { client } from './protocol/client.ts'
import { database } from './protocol/database.ts'
import { directory } from './protocol/directory.ts'
import { listSingleKeyOperations } from './protocol/pairs.ts'
import { INITIAL_RECORD } from './protocol/state.ts'
import { store } from './protocol/store.ts'
import { rules } from './rules.ts'
import { cacheTopology, topology } from './scenarios/cluster.ts'
import { scenarios } from './scenarios/index.ts'
import { settings, swarm, traffic } from './settings.ts'
import type { HashingSystem } from './system.ts'
import { latestMap } from './view/copies.ts'
import { decisions } from './view/decisions.ts'
import { arrival, describe, style } from './view/describe.ts'
import { metrics } from './view/metrics.ts'
import { answer, label, picture } from './view/picture.ts'
import { ringOf } from './view/ringPicture.ts'
import { lane, words } from './view/words.ts'

export const sim = defineSim<HashingSystem>({
  id: 'hashing',
  title: 'Sharding and consistent hashing',
  blurb: 'Which node has which key? Nine sharding schemes, in a store that really moves its keys.',
  sheet: {
    simulated: [
      'Placement by hash ring, modulo, rendezvous, jump hash, Maglev, bounded loads, fixed partitions, ranges and a directory',
      'Numbered cluster maps, published in messages; nodes and clients that still use an older one',
      'Keys that move in messages, which cost both nodes time, while the store serves reads and writes',
      'Replicas with quorums, in both layouts while keys move; read repair and hinted handoff',
      'Nodes that handle one request at a time, so that a hot node has a queue',
      'Caches in front of a slower database',
    ],
    simplified: [
      'A single directory decides who is a member; while it is down, nobody joins or leaves',
      'A few hundred keys, all of the same size',
      'A client runs one operation at a time',
      'Queries count what each node has when it is asked, not at one common moment',
    ],
    absent: [
      'Agreement on the membership among several nodes',
      'Transactions over several keys: two posts can only be written one after the other',
      'Merkle trees',
    ],
  },
  protocol: {
    processes: { store, cache, directory, database, client },
    servers: ['store', 'cache', 'directory', 'database'],
    settings,
    rules,
  },
  checks: {
    invariants,
    observer,
    outcome,
    judged: { initial: INITIAL_RECORD.value, meant: listSingleKeyOperations },
  },
  chaos: {
    traffic,
    swarm,
    chaosTopologies: [
      ...[null, null, null],
      topology({ nodes: 2, spares: 1, clients: 2 }),
      topology({ nodes: 9, spares: 2, clients: 4, domains: ['a', 'a', 'b', 'b', 'c', 'c'] }),
      cacheTopology({ nodes: 3, clients: 3 }),
    ],
    chaosOrders: [{ name: 'join' }, { name: 'leave' }],
    chaosCommands,
  },
  controls: { sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox), actions },
  messages: { describe, style, arrival },
  view: {
    leader: soleLeader('directory'),
    legend: {
      committed: 'primary copy',
      plain: 'replica',
      pending: 'not on this disk',
      stale: 'stale',
      lost: 'lost',
    },
    picture: (view) => ({ ...picture(view), ring: ringOf(view, latestMap(view.nodes)) }),
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    placing: () => import('./view/comparePlacements.ts').then(({ placing }) => placing),
    lane,
    operation: (operation) => ({ label: label(operation), answer: answer(operation) }),
  },
  narration: {
    words,
    decisions,
    landmarks: { announces: 'election', settles: 'commit', gaveUp: 'client error' },
    account: () => import('./account.ts').then(({ account }) => account),
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    describeOrder,
    waits: ['retry', 'pull'],
  },
  measurement: { metrics },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn(scenarios, own),
})
