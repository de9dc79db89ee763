// The entry point of single-decree Paxos, which assembles the protocol, observer, views and lessons into one system.

import * as kit from '../../src/kit/index.ts'
import { invariants, rules } from './guarantees.ts'
import { observer, outcome } from './observer/observer.ts'
import { acceptor } from './protocol/acceptor.ts'
import { actions, client, isAnswer, orderProblem } from './protocol/client.ts'
import { proposer } from './protocol/proposer.ts'
import { adopt, powerFailure } from './scenarios/adopt.ts'
import { topology } from './scenarios/common.ts'
import { duel } from './scenarios/duel.ts'
import { intro } from './scenarios/intro.ts'
import { settings, swarm } from './settings.ts'
import type { System } from './system.ts'
import { describeOperation, picture } from './view/picture.ts'
import { messages, words } from './view/words.ts'

export const sim = kit.defineSim<System>({
  id: 'paxos',
  title: 'Paxos',
  blurb:
    'Proposers and acceptors choose one value for each write-once register, whatever crashes or is delayed.',
  sheet: {
    simulated: [
      'Single-decree Paxos: one independent instance for each write-once register',
      'Acceptors that log promises and accepted values, and fsync before they reply',
      'Unique ballots, rejections, retransmission and randomized exponential backoff',
      'Reads that query a majority, and finish a write that they find in progress',
      'Optionally a stable leader, which runs phase 1 once for all registers (Multi-Paxos)',
    ],
    simplified: [
      'Proposers and acceptors are separate nodes, and proposers are also the learners',
      'The leader sends no heartbeats: another proposer takes over when a forwarded write times out',
      'A new leader receives every accepted value, and logs are never compacted',
    ],
    absent: ['An ordered log and a state machine', 'Membership changes', 'Fast Paxos and flexible quorums'],
  },
  protocol: { processes: { proposer, acceptor, client }, servers: ['proposer', 'acceptor'], settings, rules },
  checks: { invariants, observer, outcome, isAnswer },
  chaos: {
    traffic: { workloadEveryUs: 80 * kit.MS },
    swarm,
    chaosTopologies: [topology(2, 3), topology(3, 3), topology(3, 4), topology(3, 5)],
    chaosCommands: [true, false].map((value) => ({ kind: 'set', key: 'stableLeader', value })),
  },
  controls: { sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox), orderProblem, actions },
  messages,
  view: {
    housekeeping: ['timerUs', 'lastChosenKey', 'position', 'positionUs', 'finished'],
    leader: findLeadingProposer,
    legend: {
      committed: 'chosen',
      pending: 'not chosen yet',
      lost: 'a different value was chosen',
      volatile: 'not on disk',
      hue: 'ballot',
    },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    operation: describeOperation,
  },
  narration: {
    words,
    decisions: [
      'adopts',
      'promisesAndReports',
      'preempted',
      'declined',
      'leaderTimedOut',
      'elected',
      'givesUp',
      'abandons',
      'recovered',
      'resends',
      'retries',
      'backsOff',
      'rejects',
    ],
    landmarks: {
      learns: 'commit',
      elected: 'election',
      adopts: 'change',
      preempted: 'change',
      givesUp: 'client error',
    },
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    describeOrder: ({ name, key = 'x', value }) =>
      name === 'read' ? `read ${key}` : `write ${key}=${value}`,
    account: () => import('./account.ts').then(({ account }) => account),
    waits: ['retry'],
    onBehalf: ['attempt'],
  },
  measurement: {
    metrics: ({ truth }) => [
      kit.count('values chosen', truth.chosenCount),
      kit.count('ballots started', truth.ballotCount),
    ],
  },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...kit.withOwn([intro, adopt, duel, powerFailure], {
    title: 'Build a Paxos cluster and break it',
    kit: {
      kinds: [
        kit.nodeKind('acceptor', 'Acceptor', 'a'),
        kit.nodeKind('proposer', 'Proposer', 'p'),
        kit.CLIENT_KIND,
      ],
      presets: [
        { title: 'Two proposers, three acceptors', line: 'p*2 + a*3 + c*2' },
        { title: 'Three proposers, five acceptors', line: 'p*3 + a*5 + c*3' },
      ],
    },
    first: ['proposer'],
    sandbox: { settings: { workloadEveryUs: 1_200 * kit.MS, clientRetries: 1 } },
    revisedSandbox: {
      line: 'p*2 + a*3 + Alice:client + Bob:client',
      settings: { workloadEveryUs: 1_200 * kit.MS, clientRetries: 1, workloadCompetes: false },
    },
    settings: {
      backoffUs: 60 * kit.MS,
      resendUs: 300 * kit.MS,
      leaderTimeoutUs: 800 * kit.MS,
      clientTimeoutUs: 1_500 * kit.MS,
      workloadEveryUs: 400 * kit.MS,
    },
  }),
})

/** The running proposer with the highest ballot, which is the leader if there is one. */
function findLeadingProposer(nodes: readonly kit.NodeOf<System>[]): kit.NodeId | null {
  const running = kit.nodesRunning(nodes, 'proposer').filter(({ up }) => up)
  return running.sort((a, b) => b.disk.ballot - a.disk.ballot)[0]?.id ?? null
}
