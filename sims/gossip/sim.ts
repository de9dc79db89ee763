// Assembles the SWIM membership and service discovery system.

import * as kit from '../../src/kit/index.ts'
import { actions, describeOrder, listProbes, orderProblem } from './actions.ts'
import { invariants, rules } from './guarantees.ts'
import { observer, outcome } from './observer/observer.ts'
import { client } from './protocol/client.ts'
import { member } from './protocol/member.ts'
import { brokenLink } from './scenarios/brokenLink.ts'
import { intro, retiredIntro } from './scenarios/intro.ts'
import { slowOrDead } from './scenarios/slowOrDead.ts'
import { staleRegistry } from './scenarios/staleRegistry.ts'
import { settings, swarm } from './settings.ts'
import type { System } from './system.ts'
import { describeOperation, picture } from './view/picture.ts'
import { messages, words } from './view/words.ts'

const { matchNotes } = kit.noteReader<System['notes']>(words)

/**
 * A fault that never heals. Random faults last at most two seconds, which is too short to test the liveness guarantees.
 */
const longOutage: kit.FaultPlan = {
  settings: [{}],
  steps(dice, { servers, fromUs }) {
    const node = dice.pick(servers)
    const fault: kit.Command =
      dice.unit() < 0.5 ? { kind: 'crash', node } : { kind: 'cut', ...kit.isolateFromServers(node, servers) }
    return [{ atUs: dice.integer(fromUs, 3 * fromUs), do: fault }]
  },
}

export const sim = kit.defineSim<System>({
  id: 'gossip',
  title: 'Gossip and failure detection',
  blurb:
    'SWIM members probe each other and gossip about who is alive. Clients use their lists for service discovery.',
  sheet: {
    simulated: [
      'SWIM: direct and indirect probes, in random or shuffled round-robin order',
      'Suspicion, and refutation with incarnation numbers',
      'Updates piggybacked on probes, each a limited number of times',
      'A member can refute its death, as in memberlist. Full syncs with dead members heal partitions, as in Serf',
      'Clients that cache a list of instances, balance requests round robin, and retry',
    ],
    simplified: [
      'Every member starts with the full list; a restart counts as joining again',
      'Each member is both a service instance and a registry',
      'Requests take no time to serve, and messages have no size limit',
    ],
    absent: [
      'Graceful leaving',
      'Adaptive timeouts (Lifeguard, phi accrual)',
      'Application health checks, and watches that push changes to clients',
    ],
  },
  protocol: {
    processes: { member, client },
    servers: ['member'],
    settings,
    rules,
    disk: () => ({ sync: { kind: 'constant', us: 1 } }),
  },
  checks: { invariants, observer, outcome },
  chaos: {
    traffic: { periodUs: 100 * kit.MS, workloadEveryUs: 100 * kit.MS },
    swarm,
    chaosTopologies: [2, 3, 5, 8].map((size) => [
      ...kit.numberedNodes('n', size, 'member'),
      ...kit.numberedNodes('c', 2, 'client'),
    ]),
    faultPlans: [longOutage],
  },
  controls: {
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
    actions,
    nodeActions: listProbes,
    orderProblem,
  },
  messages,
  view: {
    housekeeping: [
      'changeCount',
      'sentCount',
      'periodCount',
      'syncCount',
      'requestCount',
      'lookupCount',
      'isOrdered',
    ],
    legend: { committed: 'alive', pending: 'suspect', stale: 'dead', lost: 'cached, but crashed' },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    operation: describeOperation,
  },
  narration: {
    words,
    decisions: [
      'refutes',
      'declaresDead',
      'confirmsDead',
      'suspects',
      'restarts',
      'ackedIndirectly',
      'hears:dead',
      'hears:suspect',
      'givesUp',
      'retries',
      'hears:alive',
      'asksHelpers',
      'noAck',
    ],
    landmarks: {
      suspects: 'change',
      declaresDead: 'change',
      confirmsDead: 'change',
      refutes: 'change',
      ackedIndirectly: 'change',
      givesUp: 'client error',
    },
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    account: () => import('./account.ts').then(({ account }) => account),
    describeOrder,
    waits: ['retry', 'ack'],
    basisOf: matchNotes({
      suspects: ({ member }) => ({ silenceOf: member }),
      declaresDead: ({ member }) => ({ silenceOf: member }),
    }),
  },
  measurement: {
    metrics: ({ truth, history, nowUs }) => [
      {
        ...kit.answeredMetric('requests answered', kit.responseTimesOf(history, nowUs)),
        insteadOf: 'writes answered',
      },
      { ...kit.harm('false positives', truth.falsePositives.count), insteadOf: 'acknowledged writes lost' },
      { ...kit.harm('requests to a crashed instance', truth.misrouted.count), insteadOf: 'stale reads' },
      {
        ...kit.duration('time to detect a crash', truth.latestCrash?.detectedAfterUs ?? null),
        insteadOf: 'slowest write',
      },
    ],
  },
  practice: () => import('./practice.ts').then(({ practice }) => practice),
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...kit.withOwn([intro, brokenLink, slowOrDead, staleRegistry, retiredIntro], {
    title: 'Build a gossip cluster and break it',
    kit: {
      kinds: [kit.nodeKind('member', 'Member', 'n'), kit.CLIENT_KIND],
      presets: [
        { title: 'Five members', line: 'n*5 + c*2' },
        { title: 'Ten members', line: 'n*10 + c*2' },
      ],
    },
    settings: {
      periodUs: 500 * kit.MS,
      ackTimeoutUs: 200 * kit.MS,
      suspicionUs: 1_500 * kit.MS,
      clientTimeoutUs: 400 * kit.MS,
      workloadEveryUs: 400 * kit.MS,
    },
    sandbox: { line: 'n*5 + c1', settings: { ackTimeoutUs: 100 * kit.MS, clientRetries: 0 } },
  }),
})
