// Indirect probes: a link fails, and probes through other members show that the target is still alive.

import * as kit from '../../../src/kit/index.ts'
import { findNote } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { falsePositivesRow, LESSON, loadRow, probe, staggerPeriods, TIMING } from './common.ts'

const PROBE_MS = 50

const isFirstProbe = ({ atUs }: { atUs: number }) => atUs < 200 * kit.MS
const isCut = (story: Story) => story.intervention('cut') !== null

const asksHelpers = (story: Story) =>
  isCut(story)
    ? story.first(
        'asksHelpers',
        (note) => isFirstProbe(note) && note.node === 'n1' && note.fields.count === 2,
      )
    : null

const relayed = (story: Story) =>
  asksHelpers(story) && story.first('relays', (note) => isFirstProbe(note) && note.fields.member === 'n4')

export const confirmed = (story: Story) =>
  relayed(story) && story.first('ackedIndirectly', (note) => isFirstProbe(note) && note.node === 'n1')

const declaredDead = (story: Story) =>
  isCut(story) && story.count('asksHelpers') === 0
    ? findNote(story, 'declaresDead', { node: 'n1', member: 'n4' })
    : null

/** The row at which n1's ping to n4 is dropped in flight, or null. */
function pingDropped(story: Story): kit.Row | null {
  const pinged = findNote(story, 'pings', { node: 'n1', member: 'n4' })
  return isCut(story) && pinged?.atUs === PROBE_MS * kit.MS ? story.at(pinged.atUs + 10 * kit.MS) : null
}

export const brokenLink: Scenario = {
  ...LESSON,
  id: 'gossip/broken-link',
  after: 'gossip/intro-2',
  title: 'Is the node down, or only the link?',
  blurb: 'One link fails between two healthy members. Indirect probes ask for a second opinion.',
  question: 'How does SWIM keep one bad link from removing a healthy member?',
  learnt:
    'A missing ack may only mean a bad link. Indirect probes try other paths first, and cost messages only when a ping fails.',
  topology: kit.numberedNodes('n', 4, 'member'),
  settings: { ...TIMING, suspicionUs: 0 },
  interventions: [
    ...staggerPeriods(4, 150),
    kit.cut('cut', 40, { name: 'n1–n4 link down', links: kit.between(['n1'], ['n4']) }),
    probe(PROBE_MS, 'n4'),
  ],
  durationUs: 4_000 * kit.MS,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Four healthy members take turns pinging each other.',
      about: 'n1/peers',
    },
    {
      at: pingDropped,
      say: 'The link between n1 and n4 fails, so n1’s ping cannot get through.',
      about: 'n1>n4: ping',
    },
    {
      at: asksHelpers,
      say: 'After the ack timeout, n1 asks n2 and n3 to ping n4 on its behalf.',
      about: ['n1>n2: ping-req', 'n1>n3: ping-req'],
      why: 'n1 cannot tell whether n4 or the path to it has failed. Other members use different paths, so their pings separate the two cases.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §3.1',
    },
    { at: relayed, say: 'Their links work, and n4 acks.', about: 'n4>{node}: ack' },
    {
      at: confirmed,
      showsAnswer: true,
      say: 'The relayed ack reaches n1 before the period ends, so n4 stays on its list.',
      about: ['{from}>n1: ack', 'n1/peers: n4'],
      why: 'One ack over any path proves that n4 is running. The extra messages are needed only after a direct ping has failed.',
    },
    ...kit.forChangedRuns([
      {
        at: declaredDead,
        say: 'n1 has nobody to ask, so it declares the healthy n4 dead. This is a false positive.',
        about: 'n1/peers: n4 dead',
      },
      {
        at: (story: Story) =>
          declaredDead(story) && findNote(story, 'hears', { member: 'n4', status: 'dead' }),
        say: 'Gossip spreads the mistake: now {node} lists n4 as dead too.',
        about: '{node}/peers: n4 dead',
        why: 'Members do not verify gossip. One member’s bad link thus becomes everyone’s opinion.',
      },
      {
        at: (story: Story) => declaredDead(story) && findNote(story, 'refutes', { node: 'n4' }),
        say: 'n4 hears the rumor and refutes it. But the link is still down, so its status will keep flapping.',
        about: 'n4/incarnation: #1',
      },
    ]),
  ],
  predict: {
    at: pingDropped,
    question: 'n1 will never get a direct ack. What does it conclude?',
    options: [
      {
        text: 'n4 is dead',
        feedback: 'One missing ack is weak evidence, so n1 first tries to reach n4 through others.',
      },
      { text: 'n4 is alive', feedback: 'Other members can still reach n4, and they relay its ack.' },
    ],
    answer: (story) => (confirmed(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now without indirect probes',
    change: { settings: { indirectProbes: 0 } },
    claims: [
      {
        text: 'Healthy members are declared dead again and again',
        about: 'n1/peers: n4 dead #1',
        holds: ({ truth }) => truth.falsePositives.count > 2,
      },
    ],
    tradeoff: {
      title: 'A few extra messages keep a bad link from causing flapping.',
      sides: [
        {
          name: 'Indirect probes',
          chooseWhen: 'Links can fail or drop packets, as on any real network.',
          systems: 'Consul, Serf',
        },
        {
          name: 'Direct pings only',
          chooseWhen: 'Only the prober’s own path matters, as in a load balancer’s health check.',
        },
      ],
      rows: [falsePositivesRow, loadRow],
      pictureAt: (story) => (confirmed(story) ?? declaredDead(story))?.row ?? null,
    },
  },
}
