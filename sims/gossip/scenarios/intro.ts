// The first lesson: one probe detects a crash, and gossip spreads the news. Indirect probes and suspicion come later.

import * as kit from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  crashDelayRow,
  firstFalsePositive,
  LESSON,
  loadRow,
  probe,
  staggerPeriods,
  TIMING,
} from './common.ts'

const { findNote } = kit
const SIZE = 6
const VICTIM = 'n6'

const isSwim = (story: Story) => story.count('pingsAll') === 0

function detected(story: Story): kit.NarratedMoment | null {
  const note = findNote(story, 'declaresDead', { node: 'n1', member: VICTIM })
  return firstFalsePositive(story) === null && note?.row === story.first('spreads')?.row ? note : null
}

const unanswered = (story: Story) =>
  isSwim(story) && detected(story) ? findNote(story, 'noAck', { node: 'n1', member: VICTIM }) : null

const knownBy = (story: Story, count: number) =>
  detected(story) && findNote(story, 'spreads', { count, total: SIZE - 1 })

/**
 * The moment at which the `count`-th member learns of the crash through gossip. Null if that member found out from its
 * own probe instead, or never found out.
 */
function gossipedTo(story: Story, count: number): kit.NarratedMoment | null {
  const spread = isSwim(story) ? knownBy(story, count) : null
  return spread && story.first('hears', ({ row }) => row === spread.row)
}

export const intro: Scenario = {
  ...LESSON,
  id: 'gossip/intro',
  title: 'How does news spread by gossip?',
  blurb: 'Six members run SWIM, with no leader. One crashes, and the rest have to find out.',
  question: 'How do all members learn of a crash if each pings only one?',
  learnt:
    'Gossip piggybacks updates on probes. News reaches everyone in about log n periods, while the load on each member stays constant.',
  topology: kit.numberedNodes('n', SIZE, 'member'),
  settings: { ...TIMING, indirectProbes: 0, suspicionUs: 0 },
  interventions: [
    ...staggerPeriods(SIZE, 20),
    probe(10, 'n2'),
    kit.crash('crash', 200, VICTIM),
    probe(210, VICTIM),
  ],
  durationUs: 1_800 * kit.MS,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Six members each keep their own list of who is up. There is no leader and no central monitor.',
    },
    {
      at: (story) =>
        isSwim(story) ? story.first('acked', ({ node, atUs }) => node === 'n1' && atUs < 40 * kit.MS) : null,
      say: 'Once per protocol period, each member pings one other member. Here {member} acks a ping from n1.',
    },
    {
      at: unanswered,
      say: 'n6 crashes, and n1 happens to ping it next. No ack comes back.',
    },
    { at: detected, say: 'When the period ends, n1 declares n6 dead. So far, nobody else knows.' },
    {
      at: (story) => gossipedTo(story, 2),
      say: 'n1 sends no broadcast. It piggybacks the news on its usual pings and acks, and {node} hears first.',
    },
    {
      at: (story) => gossipedTo(story, 4),
      say: 'Everyone who knows passes it on, so it spreads like an epidemic. Now four members know.',
    },
    {
      at: (story) => (isSwim(story) && story.count('syncs') === 0 ? knownBy(story, SIZE - 1) : null),
      showsAnswer: true,
      say: 'All five know {afterUs:ms} after the crash, and spreading the news took no extra messages.',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => findNote(story, 'pingsAll', { node: 'n1', count: SIZE - 1 }),
        say: 'n1 pings all five peers in every period, and so does every other member.',
      },
    ]),
  ],
  predict: {
    at: unanswered,
    question: 'How many extra messages will it take to tell the other four?',
    options: [
      {
        text: 'Four, one to each',
        feedback: 'That would be a broadcast. SWIM adds the news to messages that it sends anyway.',
      },
      {
        text: 'Twenty, from everyone to everyone',
        feedback: 'That would be flooding. SWIM adds the news to messages that it sends anyway.',
      },
      { text: 'None', feedback: 'Updates travel inside the pings and acks that members send anyway.' },
    ],
    answer: (story) => (gossipedTo(story, 2) && knownBy(story, SIZE - 1) ? 2 : null),
  },
  contrast: {
    say: 'Now with all-to-all heartbeats: every member pings every other member',
    change: { settings: { probing: 'all' } },
    claims: [
      {
        text: 'All five know after one period, but each member sends four times as many messages',
        holds: ({ truth }) =>
          (truth.latestCrash?.spreadAfterUs ?? Infinity) < 250 * kit.MS && truth.messages > 8 * truth.periods,
      },
    ],
    tradeoff: {
      title: 'Gossip is slower, but its cost per member stays constant.',
      sides: [
        {
          name: 'Gossip (SWIM)',
          chooseWhen: 'The cluster is large, and membership may lag by a few periods.',
          systems: 'Consul, Serf',
        },
        {
          name: 'All-to-all',
          chooseWhen: 'The cluster is small, and every member has to react quickly.',
        },
      ],
      rows: [crashDelayRow('Time until all know', 'spreadAfterUs'), loadRow],
    },
  },
  claims: [
    kit.guaranteesHold,
    {
      text: 'n1 detects the crash, and all learn of it',
      holds: (story) => knownBy(story, SIZE - 1) !== null,
    },
    {
      text: 'A member sends at most two messages per period',
      holds: ({ truth }) => truth.messages <= 2 * truth.periods,
    },
  ],
}
