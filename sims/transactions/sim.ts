// Assembles the transactions sim from its processes, checks, views and scenarios.

import {
  defineSim,
  forClients,
  type Order,
  type ScenarioNode,
  soleLeader,
  withOwn,
} from '../../src/kit/index.ts'
import { own } from './cluster.ts'
import { invariants } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { openSpans, type Truth } from './observer/truth.ts'
import { outcome } from './outcome.ts'
import { client } from './protocol/client.ts'
import { provider } from './protocol/payment/provider.ts'
import { isAnswered } from './protocol/requests.ts'
import { createSiteProcess } from './protocol/site.ts'
import { raft } from './raft.ts'
import { rules } from './rules.ts'
import { shop, topology } from './scenarios/cluster.ts'
import { scenarios } from './scenarios/index.ts'
import { providerTopology } from './scenarios/paid.ts'
import { settings, type TransactionSettings } from './settings.ts'
import type { TransactionsSystem } from './system.ts'
import { decisions } from './view/decisions.ts'
import { arrival, describe, style } from './view/describe.ts'
import { metrics } from './view/metrics.ts'
import { rowName } from './view/names.ts'
import { label, picture, resultText } from './view/picture.ts'
import { words } from './view/words.ts'

const actions = forClients([
  { id: 'order', title: 'Place an order', key: 'W', order: () => ({ name: 'order' }) },
  {
    id: 'transfer',
    title: 'Move $10 from Alice to Bob',
    order: () => ({ name: 'transfer', from: 'a1', to: 'a2', amount: 10 }),
  },
  {
    // Alice is credited first, so a saga has a step to compensate when Bob's bank refuses the debit.
    id: 'overdraw',
    title: 'Move $500 from Bob to Alice',
    order: () => ({ name: 'transfer', from: 'a2', to: 'a1', amount: 500 }),
  },
  {
    id: 'audit',
    title: 'Audit: add up all accounts',
    key: 'Q',
    order: () => ({ name: 'audit' }),
  },
])

function describeOrder({ name, from, to, amount }: Order): string | null {
  if (name === 'order') return 'place an order'
  if (name === 'audit') return 'audit all accounts'
  const isTransfer = (name === 'transfer' || name === 'deposit') && from && to && amount
  return isTransfer ? `move $${amount} from ${rowName(String(from))} to ${rowName(String(to))}` : null
}

/**
 * Extra nodes for chaos runs. They bring the number of acceptors or Raft servers to three, so that the group tolerates
 * one failure.
 */
function chaosNodes({ protocol, place }: TransactionSettings): readonly ScenarioNode[] {
  if (protocol === 'paxosCommit' && place !== 'beside') return [{ id: 'k3', process: 'coordinator' }]
  if (protocol === 'twoPhase' && place === 'replicated')
    return ['r1', 'r2', 'r3'].map((id) => ({ id, process: 'server' }))
  return []
}

const SHOP = shop(50)
const SMALL = { stock: SHOP.stock!, card: SHOP.card! }
const LARGE = { ...SHOP, depot: { item: 50, a4: 100 }, branch: { item: 50, a5: 100 } }

export const sim = defineSim<TransactionsSystem>({
  id: 'transactions',
  title: 'Distributed transactions (2PC, sagas)',
  blurb: 'One order on several databases: all or nothing, even if a node crashes. What does that cost?',
  sheet: {
    simulated: [
      'Two-phase commit with presumed nothing, presumed abort or presumed commit, and read-only participants',
      'A coordinator on its own node or beside a participant; recovery of both from their logs; cooperative termination',
      'Three-phase commit with its termination protocol, and its failure in a network partition',
      'Paxos Commit, and faster Paxos Commit: an instance of Paxos for each vote, with acceptors on coordinators or beside participants',
      'Coordinators that store their decisions in a Raft cluster, so that any of them can finish',
      'Retries recognized by an idempotency key, by a check before the work, or by a unique constraint',
      'Rows with shared and exclusive locks and queues; two-phase locking',
      'Deadlocks: ended by timeout, avoided by a fixed order of work, or detected by probes from participant to participant',
      'Optimistic work without locks, validated at the vote',
      'Log records that are forced to disk or not; a crash loses those that are not',
      'Sagas by orchestration or choreography: compensations in reverse order, retries with backoff, a pivot, idempotency keys for steps, tombstones, semantic locks, an outbox',
      'An external payment provider with its own ledger: idempotency keys, answers that get lost, charges whose outcome is unknown until they are retried or looked up; under two-phase commit, money is reserved before the vote and charged after it',
      'Orders, transfers between accounts on different participants, and audits that add all accounts up',
    ],
    simplified: [
      'Logs are never truncated, so a participant remembers the outcome of every transaction',
      'A transaction reads and writes a row by its name; there are no scans',
      'Accounts have the keys a1, a2, a3 and so on, and are shown by their owners: Alice, Bob, Carol',
      'A client requests one transaction at a time',
      'Under Paxos Commit a client asks only its first coordinator, even after another one has taken over',
      'In three-phase commit, a participant that was down asks the others; if all were down, the transaction ends when the coordinator is back',
      'A saga compensates a change by adding the opposite amount',
      'A reservation of money at the payment provider does not expire',
      'Handling an event takes no time unless a node is made slow',
    ],
    absent: [
      'Snapshot reads; a global deadlock detector',
      'Nested transactions, and heuristic decisions by an operator',
    ],
  },
  protocol: {
    processes: {
      participant: createSiteProcess('participant'),
      coordinator: createSiteProcess('coordinator'),
      server: raft,
      provider,
      client,
    },
    servers: ['participant', 'coordinator', 'server', 'provider'],
    settings,
    rules,
  },
  checks: { invariants, observer, outcome, isAnswer: isAnswered },
  chaos: {
    swarm: {
      protocol: ['twoPhase', 'twoPhase', 'paxosCommit', 'orchestrated', 'choreographed'],
      faster: [false, true],
      undoFails: [0, 0, 0.3],
      stepFails: [0, 0, 0.2],
      pivot: ['none', 'none', 'card'],
      unknownBy: ['again', 'lookup'],
      providerTimeoutUs: [60_000, 150_000],
      declines: [0, 0, 0.2],
      stepRetries: [1, 4],
      backoffUs: [50_000, 100_000],
      presumption: ['nothing', 'abort', 'commit'],
      place: ['apart', 'beside', 'replicated'],
      cooperative: [false, true],
      readOnly: [true, true, false],
      concurrency: ['locks', 'locks', 'validation'],
      deadlocks: ['timeout', 'timeout', 'timeout', 'detected'],
      seat: ['taken', 'taken', 'reserved'],
      workOrder: ['together', 'together', 'inOrder'],
      lastVotes: [false, true],
      sendGapUs: [0, 0, 5_000],
      lockTimeoutUs: [60_000, 200_000],
      voteTimeoutUs: [150_000, 400_000],
      // One `inquireUs` value is deliberately shorter than a round trip.
      inquireUs: [10_000, 60_000, 300_000],
      workloadEveryUs: [15_000, 60_000, 250_000],
      workloadKeys: [2, 3, 5],
      latencyMaxUs: [6_000, 15_000, 30_000],
      diskSyncUs: [200, 1_000, 30_000],
    },
    chaosTopologies: [
      ...[null, null, null, providerTopology(2, 2, shop(50)), providerTopology(2, 2, shop(50))],
      topology(SMALL, 2),
      topology(LARGE, 4, 2),
    ],
    chaosNodes,
    blocked: (truth: Truth) =>
      openSpans(truth)
        .filter(({ kind }) => kind === 'doubts')
        .map(({ node, fromUs }) => ({ node, sinceUs: fromUs })),
  },
  controls: { sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox), actions },
  messages: { describe, style, arrival },
  view: {
    housekeeping: [
      ...['ready', 'own', 'writes', 'asked', 'syncs', 'pending', 'tickUs', 'agenda', 'touched'],
      'finished',
    ],
    leader: soleLeader('coordinator'),
    legend: {
      committed: 'committed',
      pending: 'in progress',
      stale: 'aborted or undone',
      volatile: 'not on disk',
      hue: 'transaction',
    },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    operation: (operation) => ({ label: label(operation), answer: resultText(operation) }),
  },
  narration: {
    words,
    decisions,
    landmarks: {
      decides: 'commit',
      clusterDecides: 'commit',
      isChosen: 'commit',
      gaveUp: 'client error',
      isRefused: 'client error',
    },
    account: () => import('./account.ts').then(({ account }) => account),
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    describeOrder,
    waits: ['tick', 'retry', 'election'],
    onBehalf: ['tick', 'restart'],
  },
  measurement: { metrics },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...withOwn(scenarios, own),
})
