// The entry point of the leaderless quorum store, which assembles the protocol, observer, views and lessons into one
// system.

import { nextWrite } from '../../src/kit/client/actions.ts'
import {
  defineSim,
  forClients,
  hueOf,
  nextRead,
  noteReader,
  type Operation,
  type Order,
  READ,
  WRITE,
  withOwn,
} from '../../src/kit/index.ts'
import { own } from './cluster.ts'
import { invariants } from './guarantees.ts'
import { before } from './initialData.ts'
import { observer } from './observer/observer.ts'
import { operationLabel, operationResultText } from './operations.ts'
import { outcome } from './outcome.ts'
import { client } from './protocol/client.ts'
import type { Level } from './protocol/messages.ts'
import { replica } from './protocol/quorum.ts'
import { valueText } from './protocol/versions.ts'
import { rules } from './rules.ts'
import { scenarios } from './scenarios/index.ts'
import { topology } from './scenarios/store.ts'
import { network, settings, swarm } from './settings.ts'
import type { ActionSpec, QuorumSystem } from './system.ts'
import { arrival, describe, style } from './view/describe.ts'
import { metrics } from './view/metrics.ts'
import { picture } from './view/picture.ts'
import { words } from './view/words.ts'

function atLevel(level: Level, order: (history: readonly Operation[]) => Order): ActionSpec['order'] {
  return (_, history) => ({ ...order(history), level })
}

function describeOrder({ name, key, value, level = 'default' }: Order): string | null {
  if (name !== 'read' && name !== 'write') return null
  const request = name === 'read' ? `read ${key}` : `write ${key}=${valueText(value ?? null)}`
  return level === 'default' ? request : `${request} at level ${level}`
}

const actions = forClients<QuorumSystem>([
  WRITE,
  READ,
  { id: 'read-one', title: 'Read at level one: one replica is enough', order: atLevel('one', nextRead) },
  {
    id: 'read-quorum',
    title: 'Read at level quorum: a majority, or fail',
    order: atLevel('quorum', nextRead),
  },
  { id: 'write-one', title: 'Write at level one: one replica, or fail', order: atLevel('one', nextWrite) },
  { id: 'write-any', title: 'Write at level any: a hint is enough', order: atLevel('any', nextWrite) },
  {
    id: 'write-quorum',
    title: 'Write at level quorum: a majority, or fail',
    order: atLevel('quorum', nextWrite),
  },
])

export const sim = defineSim<QuorumSystem>({
  id: 'quorum',
  title: 'Leaderless replication (Dynamo, Cassandra)',
  blurb: 'A store like Dynamo: N replicas, R and W, and one setting for partitions: refuse or answer.',
  sheet: {
    simulated: [
      'N replicas on a ring of nodes, each of which can coordinate any operation; R and W from the settings or per operation',
      'Version vectors with siblings, or last write wins, with a timestamp one higher than all that a quorum knew',
      'Reads that write back before they return; with R + W > N, every key is then an atomic register',
      'Read repair, sloppy quorums with hinted handoff, and anti-entropy by comparing Merkle trees',
      'Copies and hints on disk, with syncs that take time: acknowledged writes are durable',
      'Clients that give up, at once or after trying every node, so that the outcome of an unanswered write stays unknown',
    ],
    simplified: [
      'Vectors count the writes of client sessions, as Riak did at first, and not of nodes; they are never pruned',
      'A client reads the context of a key before every write; in Dynamo the application decides when to read',
      'Timeouts are the only failure detector, and every operation starts from scratch',
      'Merkle trees have sixteen leaves, and are computed when they are compared',
      'Handling an event takes no time unless a node is made slow',
    ],
    absent: [
      'Membership: nodes that join or leave, gossip, and rebalancing',
      'Virtual nodes: a key has one position, and its replicas are the next N nodes',
      'Deletes and their tombstones',
      'Nodes that send false messages, and data corruption',
    ],
  },
  protocol: { processes: { replica, client }, servers: ['replica'], settings, rules, network },
  checks: { invariants, observer, outcome, judged: { before } },
  chaos: {
    swarm,
    // These topologies cover both extremes: small clusters have no fallback nodes, and in a large cluster most nodes
    // are not replicas of a given key.
    chaosTopologies: [null, null, null, topology(2, 2), topology(3, 2), topology(3, 2), topology(9, 4)],
  },
  controls: {
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
    actions,
    requestTarget: 'replica',
  },
  messages: { describe, style, arrival },
  view: {
    legend: { committed: 'replied', pending: 'no reply yet', stale: 'stale', hue: 'version' },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    lane: noteReader<QuorumSystem['notes']>(words).matchNotes({
      stored: ({ tone }) => ({ style: 'follows', hue: hueOf(tone) }),
      restarted: () => ({ style: 'follows', hue: null }),
    }),
    operation: (operation) => ({ label: operationLabel(operation), answer: operationResultText(operation) }),
  },
  narration: {
    words,
    decisions: [
      'takesSloppily',
      'answersSloppily',
      'siblings',
      'merges',
      'stored:handoff',
      'stored:repair',
      'stored:exchange',
      'failsOver',
      'gaveUp',
      'hintHome',
      'sendsHint',
      'asksStandIn',
      'restarted',
    ],
    landmarks: { writeDone: 'commit', refused: 'client error', gaveUp: 'client error' },
    account: () => import('./account.ts').then(({ account }) => account),
    describeOrder,
    whyNot: () => import('./view/whyNot/whyNot.ts').then(({ whyNot }) => whyNot),
    waits: ['patience', 'answer'],
    onBehalf: ['patience'],
  },
  measurement: { metrics },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn(scenarios, own),
})
