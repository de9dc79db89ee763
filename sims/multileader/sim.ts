// Defines the multi-leader replication system.

import * as kit from '../../src/kit/index.ts'
import type { ClockLabel } from '../../src/kit/pictures/clockPicture.ts'
import { actions, describeOrder, nodeActions, orderProblem } from './actions.ts'
import { invariants, rules } from './guarantees.ts'
import { observer, outcome } from './observer/observer.ts'
import { client } from './protocol/client.ts'
import { leader } from './protocol/region.ts'
import { formatTask } from './protocol/text.ts'
import { BALANCE, CART } from './protocol/writes.ts'
import { balance } from './scenarios/balance.ts'
import { cart } from './scenarios/cart.ts'
import { concurrent } from './scenarios/concurrent.ts'
import { intro } from './scenarios/intro.ts'
import { settings, swarm } from './settings.ts'
import { type Message, notes, type System } from './system.ts'
import { describeOperation, picture } from './view/picture.ts'

const words = kit.defineWords({
  notes,
  rules: { gap: 'causal delivery', conflict: 'version vectors', repairs: 'anti-entropy' },
  timers: { antiEntropy: '{node}’s anti-entropy timer fires' },
  timerTitles: { antiEntropy: 'anti-entropy round', retry: 'request timeout' },
})
const { matchNotes } = kit.noteReader<System['notes']>(words)

const replication = {
  mark: 'request',
  hue: (m: { hue: kit.Hue }) => m.hue,
  details: (m: { text: string }) => m.text,
  caption: (m: { text: string }) => m.text,
} as const

function topologyOf(regions: number, clients: number): readonly kit.ScenarioNode[] {
  return [...kit.numberedNodes('n', regions, 'leader'), ...kit.numberedNodes('c', clients, 'client')]
}

export const sim = kit.defineSim<System>({
  id: 'multileader',
  title: 'Multi-leader replication',
  blurb: 'Every region accepts writes and replicates them later. What happens when two of them conflict?',
  sheet: {
    simulated: [
      'One leader per region, which acknowledges a write after its own disk sync and replicates it asynchronously',
      'Causal delivery with vector clocks, deduplication, and anti-entropy',
      'Last write wins by wall clock or Lamport clock, version vectors with siblings, and operation-based CRDTs',
      'Registers, a shopping cart and an account that opens with $100',
      'Withdrawals that are approved locally, or forwarded to a home region',
    ],
    simplified: [
      'Logical clocks tick on writes only, and there is one vector clock per region rather than per key',
      'A write replaces every sibling that its region holds; clients send no causal context',
      'Sibling carts are merged by union, and sibling balances by continuing from the lowest',
      'A client stays with its region, even while that region is down',
      'Logs are never compacted, and a repair is one message of any size',
    ],
    absent: [
      'Followers within a region',
      'Hybrid logical clocks',
      'State-based CRDTs, text CRDTs and escrow',
    ],
  },
  protocol: { processes: { leader, client }, servers: ['leader'], settings, rules },
  checks: {
    invariants,
    observer,
    outcome,
    isAnswer: ({ outcome }) => outcome === 'ok' || outcome === 'fail',
    // The checkers skip any history that updates the cart or the balance. A history that only reads those keys would be
    // checked and get a wrong verdict, so exclude those reads.
    judged: {
      meant: (history) => history.filter(({ f, key }) => f !== 'read' || (key !== CART && key !== BALANCE)),
    },
  },
  chaos: {
    swarm,
    chaosTopologies: [null, topologyOf(3, 3), topologyOf(3, 4), topologyOf(5, 5)],
    chaosOperations: (dice, { fromUs, untilUs }) =>
      (['resolution', 'workload', 'withdrawals'] as const)
        .filter(() => dice.unit() < 0.25)
        .map((key) => ({
          atUs: dice.integer(fromUs, untilUs),
          do: { kind: 'set', key, value: dice.pick(swarm[key]) },
        })),
  },
  controls: {
    actions,
    nodeActions,
    orderProblem,
    sandbox: () => import('./sandbox.ts').then(({ sandbox }) => sandbox),
  },
  messages: kit.describeMessages<Message>({
    Request: {
      mark: 'request',
      details: (m) => `#${m.id} ${formatTask(m)}`,
      caption: (m) => (m.op === 'write' ? `write ${formatTask(m)}` : formatTask(m)),
    },
    Reply: {
      mark: (m) => (m.isOk ? 'reply' : 'refusal'),
      details: (m) => `#${m.id} ${m.text}`,
      caption: (m) => m.text,
    },
    Replicate: replication,
    Repair: { ...replication, caption: (m) => (m.writes.length > 1 ? `repair ${m.text}` : m.text) },
    Digest: { mark: 'heartbeat', arrival: (_, from, to) => `${to} has no writes that ${from} is missing` },
  }),
  view: {
    housekeeping: ['rounds'],
    legend: {
      committed: 'in effect',
      pending: 'not in every region',
      stale: 'overwritten',
      lost: 'discarded',
      volatile: 'not on disk yet',
      hue: 'origin',
    },
    picture,
    knowing: () => import('./view/knowing.ts').then(({ knowing }) => knowing),
    operation: describeOperation,
    clockLabel: matchNotes<ClockLabel>({
      accepts: ({ change, lamport, vector }) => ({ text: `${change} L${lamport} ${vector}`, isLocal: true }),
      applies: ({ lamport, vector }) => ({ text: `L${lamport} ${vector}`, isLocal: false }),
    }),
  },
  measurement: { keptNotes: ['accepts', 'applies'] },
  narration: {
    words,
    decisions: [
      'discards',
      'breaksTie',
      'conflict',
      'unites',
      'newActor',
      'declines',
      'gaveUp',
      'gap',
      'replays',
      'repeated',
      'retries',
    ],
    landmarks: {
      accepts: 'commit',
      discards: 'change',
      conflict: 'change',
      unites: 'change',
      gaveUp: 'client error',
    },
    whyNot: () => import('./view/whyNot.ts').then(({ whyNot }) => whyNot),
    account: () => import('./account.ts').then(({ account }) => account),
    describeOrder,
    waits: ['retry'],
  },
  families: () => import('./questions/index.ts').then(({ families }) => families),
  ...kit.withOwn([intro, concurrent, cart, balance], {
    title: 'Build a multi-leader database and break it',
    kit: {
      kinds: [kit.nodeKind('leader', 'Leader', 'n'), kit.CLIENT_KIND],
      presets: [
        { title: 'Two regions', line: 'europe[n1 + c1] -45ms- america[n2 + c2]' },
        {
          title: 'Three regions',
          line: 'europe[n1 + c1] -45ms- america[n2 + c2] -75ms- asia[n3 + c3] -110ms- europe',
        },
      ],
    },
    settings: { clientTimeoutUs: 600_000, workloadEveryUs: 500_000, antiEntropyUs: 500_000 },
    // As in the lessons, no region boxes are drawn, which leaves room for large nodes and labelled arrows.
    sandbox: { line: 'EU + US + Asia + c*3', settings: { workloadEveryUs: 1_200_000 } },
  }),
})
