// The entry point of Kafka, which assembles the protocol, observer, views and lessons into one system.

import * as kit from '../../src/kit/index.ts'
import { invariants, rules } from './guarantees.ts'
import { observer } from './observer/observer.ts'
import { outcome } from './observer/truth.ts'
import { broker } from './protocol/broker.ts'
import { consumer } from './protocol/consumer.ts'
import { controller } from './protocol/controller.ts'
import { controllerOf } from './protocol/metadata.ts'
import { orderProblem, producer } from './protocol/producer.ts'
import { acks } from './scenarios/acks.ts'
import { topology } from './scenarios/common.ts'
import { ordering } from './scenarios/ordering.ts'
import { outageJepsen } from './scenarios/outageJepsen.ts'
import { rebalance } from './scenarios/rebalance.ts'
import { settings, swarm } from './settings.ts'
import type { System } from './system.ts'
import { describeOperation, picture } from './view/picture.ts'
import { messages, words } from './view/words.ts'

const { matchNotes } = kit.noteReader<System['notes']>(words)

export const sim = kit.defineSim<System>({
  id: 'kafka',
  title: 'Kafka',
  blurb:
    'A partitioned log. A record commits once every in-sync replica has it, and consumers read it at least once.',
  sheet: {
    simulated: [
      'Followers that pull, in-sync replicas (ISR), the high watermark and truncation by leader epoch',
      'acks, min.insync.replicas, broker sessions, and clean or unclean election',
      'Eligible leader replicas (ELR), and a restarted broker that must wait for its old session to expire',
      'Idempotent producers with five requests in flight per partition',
      'A consumer group with generations, committed offsets, and eager or cooperative rebalancing',
    ],
    simplified: [
      'One topic with up to three partitions, one record per batch, and timeouts far shorter than Kafka’s defaults',
      'One controller also coordinates the group. In Kafka a broker does, so offset commits survive a controller outage',
      'A crash keeps the page cache. For a power cut, first make the disk ignore fsync',
      'Every broker shutdown is unclean. A consumer that restarts within its session stays a member',
      'There are no connections: requests can overtake each other, and only a timeout reveals a crash',
      'When an idempotent batch expires, the others in flight to its partition fail with it',
      'Consumers process instantly, and notice a truncated log only if they are past its end',
    ],
    absent: [
      'Transactions, retention and compaction',
      'The KRaft quorum and preferred leader election',
      'Sticky partitioning, max.poll.interval.ms and the KIP-848 group protocol',
    ],
  },
  protocol: {
    processes: { broker, controller, consumer, client: producer },
    servers: ['broker', 'controller', 'consumer'],
    settings,
    rules,
  },
  // The history holds only appends, which say nothing about the consistency of a register.
  checks: { invariants, observer, outcome, judged: { meant: () => [] } },
  chaos: {
    traffic: { workloadEveryUs: 100 * kit.MS },
    swarm,
    chaosTopologies: [topology(3, 1), topology(3, 2), topology(4, 2, 2)],
  },
  controls: {
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
    actions: kit.forClients([kit.WRITE]),
    orderProblem,
    faultProblem: ({ id, process }, fault) =>
      process === 'controller' && (fault.kind === 'lyingDisk' || (fault.kind === 'crash' && fault.loseDisk))
        ? `${id} stands for a replicated quorum, so it cannot lose data; crash it instead`
        : null,
  },
  messages,
  view: {
    housekeeping: ['serial', 'serials', 'fetching', 'lastPoll', 'finished'],
    leader: (nodes) =>
      nodes.find(({ id, up }) => up && id === controllerOf({ nodes }).disk.states.P0?.leader)?.id ?? null,
    legend: {
      committed: 'below the high watermark',
      pending: 'not known to be committed',
      lost: 'not in the leader’s log',
      hue: 'leader epoch',
    },
    picture,
    operation: describeOperation,
  },
  narration: {
    words,
    decisions: [
      'electsUnclean',
      'electsLastLeader',
      'electsEligible',
      'offline',
      'elects',
      'leavesElr',
      'refusesRegistration',
      'truncates',
      'lags',
      'evicts',
      'rejectsCommit',
      'refuses',
      'deduplicates',
      'givesUp',
    ],
    landmarks: {
      commits: 'commit',
      elects: 'election',
      electsEligible: 'election',
      electsLastLeader: 'election',
      electsUnclean: 'election',
      leavesIsr: 'change',
      joinsIsr: 'change',
      truncates: 'change',
      assigns: 'change',
      givesUp: 'client error',
    },
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    account: () => import('./account.ts').then(({ account }) => account),
    waits: ['retry'],
    basisOf: matchNotes({
      fences: ({ broker }) => ({ silenceOf: broker }),
      evicts: ({ consumer }) => ({ silenceOf: consumer }),
    }),
  },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...kit.withOwn([acks, ordering, rebalance, outageJepsen], {
    title: 'Build a Kafka cluster and break it',
    kit: {
      kinds: [
        kit.nodeKind('broker', 'Broker', 'b'),
        kit.nodeKind('controller', 'Controller', 'k', { max: 1 }),
        kit.nodeKind('consumer', 'Consumer', 'w', { min: 0 }),
        kit.CLIENT_KIND,
      ],
      presets: [
        { title: 'Three brokers, one consumer', line: 'b*3 + k1 + w1 + c1' },
        { title: 'Three brokers, two consumers', line: 'b*3 + k1 + w*2 + c*2' },
      ],
    },
    sandbox: {
      line: 'b*3 + k1 + w*2 + Alice:client',
      settings: {
        heartbeatUs: 400 * kit.MS,
        brokerSessionUs: 1_500 * kit.MS,
        replicaLagUs: 3_000 * kit.MS,
        autoCommitUs: 2_000 * kit.MS,
        deliveryTimeoutUs: 5_000 * kit.MS,
      },
    },
    settings: { clientTimeoutUs: 800 * kit.MS, workloadEveryUs: 300 * kit.MS },
  }),
})
