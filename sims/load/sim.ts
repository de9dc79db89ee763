// Defines the load and resilience system.
//
// To read the code, start with `defineService`, which handles a request inside a component, and `advanceJob`, which
// makes a component's outgoing calls.

import { checkDesign } from '../../src/design/schema.ts'
import type { DesignSupport } from '../../src/design/support.ts'
import { printDesign } from '../../src/design/text/print.ts'
import { defineSim } from '../../src/kit/index.ts'
import { chaosTopologies, faultPlans } from './chaos.ts'
import { nodesOfDesign } from './compile/compile.ts'
import { planReconfiguration } from './compile/live.ts'
import { measureLoads, planLoad } from './compile/load.ts'
import { describeDesign } from './compile/model.ts'
import { nodesOfRun, sampleOfRun } from './compile/runSample.ts'
import { faultProblem } from './faultProblem.ts'
import { createGraderLoaders } from './grade/challenges/index.ts'
import { frozenGrammars, loadGrammars } from './grammars.ts'
import { invariants, rules } from './guarantees.ts'
import { scenarios } from './lessons/index.ts'
import { underLoad } from './measure/capacity/underLoad.ts'
import { listComponents } from './measure/components.ts'
import { gauges, requestGauges } from './measure/gauges.ts'
import { observer } from './measure/observer/observer.ts'
import { outcome } from './measure/outcome.ts'
import { backupStorage } from './model/backups/storage.ts'
import { cache } from './model/caching/cache.ts'
import { createBasisOf } from './model/databases/protocols.ts'
import { DATABASE_PROCESSES, databaseProcesses } from './model/databases/server.ts'
import { listShards } from './model/databases/status.ts'
import { store } from './model/databases/store.ts'
import { withLeaderElection } from './model/election/elected.ts'
import { broker } from './model/kafka/broker.ts'
import { controller } from './model/kafka/controller.ts'
import { log } from './model/logs/log.ts'
import { queue } from './model/queues/queue.ts'
import { worker } from './model/queues/worker.ts'
import { withAutoscaling } from './model/scaling/autoscaled.ts'
import { scaler } from './model/scaling/scaler.ts'
import { balancer, service } from './model/servers/service.ts'
import { users } from './model/users/users.ts'
import { randomDesigns } from './randomDesigns.ts'
import { settings } from './settings.ts'
import type { LoadSystem } from './system.ts'
import { orderConflict, orderProblem } from './view/backupOrders.ts'
import { comeback, timeCharts } from './view/charts.ts'
import { arrival, describe, style } from './view/describe.ts'
import { ending } from './view/ending.ts'
import { keyEvents } from './view/keyEvents.ts'
import { metrics } from './view/metrics.ts'
import { nodeActions } from './view/nodeActions.ts'
import { picture } from './view/picture.ts'
import { describeStandIn } from './view/standIns.ts'
import { sampleTraffic } from './view/traffic.ts'
import { operation, words } from './view/words.ts'

const ORDERS: Readonly<Record<string, string>> = {
  ask: 'send one request',
  dropTable: 'run DROP TABLE',
  restore: 'restore the latest backup',
}

export const sim = defineSim<LoadSystem>({
  id: 'load',
  title: 'Load and resilience',
  blurb:
    'Load balancers, queues, retries and circuit breakers under load. What fails first, and why does it stay down?',
  sheet: {
    simulated: [
      'Every request and retry, through every component',
      'Request flows with their own rates and paths, fire-and-forget calls and change data capture',
      'Open-loop traffic at a given rate, or closed-loop users with think time',
      'Bounded queues, workers, timeouts, retries with backoff and budgets, circuit breakers and connection pools',
      'Job queues modeled on SQS: durable jobs, visibility timeouts and dead-letter queues',
      'Partitioned logs modeled on Kafka: consumer groups, offsets, session timeouts, eager and cooperative rebalancing',
      'Kafka brokers that run the real replication protocol: in-sync replicas, acks, elections and idempotent producers',
      'Versioned caches: TTL, LRU eviction, cache-aside, write-through, write-back and early refresh',
      'Databases that run the real primary-replica, Raft or quorum protocol, with shards, regions and replica reads',
      'Snapshots, log archiving and point-in-time recovery',
      'Idempotency keys, and leader election by a lease in a database, with fencing tokens',
      'Rate limiters modeled on Envoy and nginx: per server, per user, or shared between gateways',
      'An autoscaler modeled on Kubernetes, including server startup time',
      'Round robin, random, power of two choices and least connections, with health checks and outlier ejection',
    ],
    simplified: [
      'Rejecting a request costs nothing',
      'A request costs the same on every server of a component',
      'Applying a replicated write takes disk and network time, but no worker',
      'A generic database fails over in about half a second. Products take their documented time',
      'Without its failover manager, a primary serves only while it reaches every replica',
      'Kafka brokers have no throughput limit, and their one controller also coordinates the consumer groups',
      'Idempotency keys never expire',
    ],
    absent: [
      'Memory, garbage collection and CPU scheduling',
      'Connection setup and handshakes',
      'Resharding, and transactions across shards',
    ],
  },
  protocol: {
    processes: {
      users,
      balancer,
      service: withAutoscaling(withLeaderElection(service)),
      cache,
      store,
      backup: backupStorage,
      queue,
      log,
      broker,
      controller,
      worker: withAutoscaling(withLeaderElection(worker)),
      scaler,
      ...databaseProcesses,
    },
    servers: [
      'balancer',
      'service',
      'cache',
      'store',
      'backup',
      'queue',
      'log',
      'worker',
      'scaler',
      ...DATABASE_PROCESSES,
      'broker',
      'controller',
    ],
    settings,
    rules,
  },
  checks: { invariants, observer, comeback, outcome, judged: { meant: () => [] } },
  chaos: { randomDesigns, traffic: {}, swarm: { recoveryUs: [3_000_000] }, chaosTopologies, faultPlans },
  controls: {
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
    actions: [
      {
        id: 'ask',
        title: 'Send one request',
        key: 'W',
        appliesTo: ({ process }) => process === 'users',
        order: () => ({ name: 'ask' }),
      },
      {
        id: 'askBroken',
        title: 'Send a poison message',
        appliesTo: ({ process }) => process === 'users',
        order: () => ({ name: 'ask', isBroken: true }),
      },
    ],
    nodeActions,
    faultProblem,
    orderProblem,
    orderConflict,
  },
  messages: { describe, style, arrival },
  view: {
    housekeeping: ['receipts'],

    leader: (nodes) => listShards(nodes)[0]?.leader?.id ?? null,
    picture,
    sampleTraffic,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    requests: () => import('./view/requests/requests.ts').then(({ requests }) => requests),
    operation,
  },
  narration: {
    words,
    landmarks: { gaveUp: 'client error', leads: 'election' },
    describeOrder: ({ name, isBroken }) => (isBroken ? 'send a poison message' : (ORDERS[name] ?? null)),
    keyEvents,
    account: () => import('./account.ts').then(({ account }) => account),
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    waits: [],
    basisOf: createBasisOf(words),
  },
  measurement: { underLoad, ending, gauges, requestGauges, timeCharts, metrics },
  nodesOf: (line, grammar) => frozenGrammars().readNodes(line, grammar),
  designs: {
    check: checkDesign,
    describe: describeDesign,
    nodesOf: nodesOfDesign,
    print: printDesign,
    loadGrammars,
    resolve: (text) => frozenGrammars().resolveText(text),
    importDesign: (text, corrections) =>
      import('./compile/import/importDesign.ts').then(({ importDesign }) => importDesign(text, corrections)),
    listComponents,
    measureLoads,
    planLoad,
    planReconfiguration,
    sampleOfRun,
    nodesOfRun,
    describeStandIn,
  } satisfies DesignSupport,
  challenges: createGraderLoaders(scenarios),
  practice: () => import('./lessons/practice.ts').then(({ practice }) => practice),
  families: () => import('./lessons/questions/index.ts').then(({ families }) => families),
  scenarios,
  moreScenarios: () => import('./lessons/more.ts').then(({ moreScenarios }) => moreScenarios),
})
