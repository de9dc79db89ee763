// The first lesson: one probe detects a crash, and gossip spreads the news. Indirect probes and suspicion come later.

import * as kit from '../../../src/kit/index.ts'
import { findNote } from '../../../src/kit/index.ts'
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
import { introEnding } from './introEnding.ts'

export const SIZE = 6
const VICTIM = 'n6'

const isSwim = (story: Story) => story.count('pingsAll') === 0

function detected(story: Story): kit.NarratedMoment | null {
  const note = findNote(story, 'declaresDead', { node: 'n1', member: VICTIM })
  return firstFalsePositive(story) === null && note?.row === story.first('spreads')?.row ? note : null
}

const unanswered = (story: Story) =>
  isSwim(story) && detected(story) ? findNote(story, 'noAck', { node: 'n1', member: VICTIM }) : null

export const knownBy = (story: Story, count: number) =>
  detected(story) && findNote(story, 'spreads', { count, total: SIZE - 1 })

/**
 * The moment at which the `count`-th member learns of the crash through gossip. Null if that member found out from its
 * own probe instead, or never found out.
 */
function gossipedTo(story: Story, count: number): kit.NarratedMoment | null {
  const spread = isSwim(story) ? knownBy(story, count) : null
  return spread && story.first('hears', ({ row }) => row === spread.row)
}

/** The moment at which all know, with the sender and receiver of each hop. Null unless others relayed n1's news. */
function relayedToAll(story: Story): kit.NarratedMoment | null {
  const end = isSwim(story) && story.count('syncs') === 0 ? knownBy(story, SIZE - 1) : null
  const hops = story.notes.filter((note) => note.code === 'hears').filter(({ row }) => end && row <= end.row)
  if (!end || hops.length !== SIZE - 2 || hops.every(({ fields }) => fields.from === 'n1')) return null
  return kit.withFields(
    end,
    Object.fromEntries(hops.map(({ node, fields }, i) => [`hop${i + 1}`, `${fields.from}>${node}`])),
  )
}

const firstAck = (story: Story) =>
  isSwim(story) ? story.first('acked', ({ node, atUs }) => node === 'n1' && atUs < 40 * kit.MS) : null

const pingsAll = (story: Story) => findNote(story, 'pingsAll', { node: 'n1', count: SIZE - 1 })

export const intro: Scenario = {
  ...LESSON,
  id: 'gossip/intro-2',
  title: 'How does news spread by gossip?',
  blurb: 'Six members run SWIM, with no leader. One crashes, and the rest have to find out.',
  question: 'How do all members learn of a crash if each pings only one?',
  learnt:
    'Gossip rides on routine pings and acks. Members that hear the news pass it on, so it reaches everyone without a broadcast.',
  seed: '49',
  topology: kit.numberedNodes('n', SIZE, 'member'),
  unusedParts: ['incarnation', 'probing', 'updates to send', 'suspicion'],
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
      say: 'Six cluster members must avoid sending work to a dead peer. With no central monitor, each keeps its own list of who is up.',
      about: 'n1/peers',
      why: 'A central monitor would be a single point of failure, and would have to watch every machine. In this protocol, called SWIM, all members share that job.',
    },
    {
      at: firstAck,
      say: 'At a fixed interval, the protocol period, each member pings just one peer. Here {member} answers n1 with an acknowledgment (ack).',
      about: ['n1>{member}: ping', '{member}>n1: ack'],
      why: 'One ping per period costs a member the same in a cluster of six or six thousand. Everyone picks targets in a different random order, so each member is soon checked by someone.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §3',
    },
    {
      at: unanswered,
      say: 'n6 crashes, and n1 happens to ping it next. No ack comes back.',
      about: ['n1>n6', 'n6: crashed'],
      why: 'A crashed machine cannot announce its crash. The only evidence is silence, and only a member that pings it can notice.',
    },
    {
      at: (story) => (isSwim(story) ? detected(story) : null),
      say: 'The period ends with no ack from the crashed n6, so n1 declares it dead. So far, nobody else knows.',
      about: 'n1/peers: n6 dead',
      hidesOtherMessages: true,
      why: 'Each list is one member’s local opinion, so the others would still send work to n6. Here one missed ack is enough for a verdict. The next lesson shows why real systems wait longer.',
    },
    {
      at: (story) => gossipedTo(story, 2),
      say: 'n1 sends no broadcast. It piggybacks the news on its usual pings and acks, and {node} hears first.',
      about: ['n1>{node}: n6 dead', '{node}/peers: n6 dead'],
      hidesOtherMessages: true,
      why: 'The message was due anyway, so the news costs only a few bytes. A broadcast would depend on n1 staying up and reaching every member.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §4.1',
    },
    {
      at: relayedToAll,
      showsAnswer: true,
      say: 'Whoever hears passes it on: this is gossip. All five know {afterUs:ms} after the crash, with no extra messages.',
      about: ['{hop1}: n6 dead', '{hop2}: n6 dead', '{hop3}: n6 dead', '{hop4}: n6 dead'],
      hidesOtherMessages: true,
      why: 'Each informed member becomes another source, so their number multiplies every period, as in an epidemic. Reaching n members therefore takes on the order of log n periods. Until then, the lists disagree.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §4.1',
    },
    ...kit.forChangedRuns([
      {
        at: pingsAll,
        say: 'n1 pings all five peers in every period, and so does every other member.',
        about: ['n1>n2', 'n1>n3', 'n1>n4', 'n1>n5', 'n1>n6'],
        why: 'Every member checks every peer directly. That takes 30 pings per period for six members, and almost a million for a thousand.',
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
    about: 'n1/peers',
    why: 'This is the obvious design, in which everyone checks everyone directly. The crash and the period stay the same.',
    change: { settings: { probing: 'all' } },
    claims: [
      {
        text: 'n6 crashes, and all five know after about one period. But each keeps pinging four live peers instead of one',
        about: [
          'n1/peers: n6 dead',
          'n2/peers: n6 dead',
          'n3/peers: n6 dead',
          'n4/peers: n6 dead',
          'n5/peers: n6 dead',
        ],
        why: 'Every member contacts all the others in each period, so news needs only one hop. The cost per member grows with the cluster, while gossip stays at about one ping and one ack.',
        holds: ({ truth }) =>
          (truth.latestCrash?.spreadAfterUs ?? Infinity) < 250 * kit.MS && truth.messages > 8 * truth.periods,
      },
    ],
    tradeoff: {
      title: 'Gossip is slower, but each member pings one peer instead of all.',
      sides: [
        {
          name: 'Gossip',
          chooseWhen: 'The cluster is large, and membership may lag by a few periods.',
          systems: 'Consul, Serf',
        },
        {
          name: 'All-to-all',
          chooseWhen: 'The cluster is small, and every member has to react quickly.',
          systems: 'Distributed Erlang',
        },
      ],
      rows: [crashDelayRow('Time until all know', 'spreadAfterUs'), loadRow],
      pictureAt: (story) => (pingsAll(story) ?? firstAck(story))?.row ?? null,
    },
  },
  ending: introEnding,
}

const { predict: _predict, contrast: _contrast, ending: _ending, ...run } = intro

/** Kept for existing links. On its seed, n1 happens to tell almost everyone itself. */
export const retiredIntro: Scenario = {
  ...run,
  id: 'gossip/intro',
  isRetired: true,
  title: 'How do six members learn of a crash?',
  seed: LESSON.seed,
}
