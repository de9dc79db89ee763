// The leader is partitioned together with one follower and still considers itself the leader, while the majority elects
// a new leader. The two leaders are in different terms, and only the new leader can commit. What a client reads from
// the old leader depends on the read mode.

import {
  between,
  guaranteesHold,
  MS,
  type NarratedMoment,
  nodeNamed,
  type Row,
  read,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { isCommitted, leads, n1Campaigns, onLeader, servers, topology, violates } from './cluster.ts'
import { readLatency, staleReads } from './measures.ts'

const CUT_US = 300 * MS
const HEAL_US = 3_000 * MS
const OPENS_US = 290 * MS
const OLD_SIDE = ['n1', 'n2', 'c1', 'c3']
const NEW_SIDE = ['n3', 'n4', 'n5', 'c2']

function newLeader(story: Story) {
  return story.first('elected', ({ node }) => NEW_SIDE.includes(node), CUT_US)
}

/** Whether n1 is the leader and all five servers know that x=5 is committed. */
function isX5CommittedEverywhere(story: Story, row: Row): boolean {
  return (
    servers(5).every((id) => isCommitted(story.node(id, row, 'server'), 'x', 5)) &&
    leads(story.node('n1', row))
  )
}

/** The moment at which the majority side elects a leader while n1 still considers itself the leader, or null. */
function secondLeader(story: Story): NarratedMoment | null {
  const elected = newLeader(story)
  if (elected === null || elected.atUs >= HEAL_US) return null
  const old = story.node('n1', elected.row, 'server')
  return leads(old)
    ? withFields(
        { row: elected.row, node: elected.node },
        { term: elected.fields.term, oldTerm: old.disk.currentTerm },
      )
    : null
}

/** Returns a predicate that matches n1's notes while n1 is the leader and is partitioned. */
function isCutOff(story: Story) {
  return ({ node, row, atUs }: StoryNote) =>
    node === 'n1' && atUs > CUT_US && atUs < HEAL_US && leads(story.node('n1', row))
}

/** Whether this write has been acknowledged by `row`. */
function isDone({ history }: Story, key: string, value: number, row: Row): boolean {
  return history.some(
    (one) =>
      one.key === key && one.value === value && one.outcome === 'ok' && Number(one.completedRow) <= row,
  )
}

function readOfC1(story: Story) {
  return story.history.find(({ client, f }) => client === 'c1' && f === 'read')
}

const contrast: NonNullable<Scenario['contrast']> = {
  say: 'Now every server serves reads from its local copy',
  change: { settings: { reads: 'local' } },
  claims: [
    violates('freshReads', 'c1 reads a stale x=5 from the old leader, although x=7 was acknowledged'),
    {
      text: 'The read does not wait for the partition to heal',
      holds: (story) => (readOfC1(story)?.completedUs ?? HEAL_US) < HEAL_US,
    },
  ],
  tradeoff: {
    title: 'In a minority partition, a read either waits or risks being stale.',
    sides: [
      {
        name: 'Linearizable reads',
        chooseWhen: 'A stale value would cause a wrong decision, as with locks or leader election.',
        systems: 'etcd (default)',
      },
      { name: 'Local reads', chooseWhen: 'Reads must stay fast and available, and old data is acceptable.' },
    ],
    rows: [readLatency, staleReads],
    pictureAt: (story) => story.at(2_250 * MS),
  },
}

export const twoLeaders: Scenario = {
  id: 'raft/two-leaders',
  sim: 'raft',
  title: 'Split brain: can there be two leaders?',
  blurb:
    'A partition isolates the leader and one follower. Write to both sides, read from both, then heal it.',
  question: 'If n1 is cut off with one follower, who leads?',
  learnt:
    'With linearizable reads, split brain does no harm in Raft: without a majority, the old leader can neither commit writes nor serve reads.',
  minutes: 5,
  seed: '7',
  seedOfDice1: '5',
  topology: topology(5, 3),
  settings: {},
  rules: [],
  interventions: [
    n1Campaigns,
    write('x5', 150, 'c1', 'x', 5),
    {
      id: 'cut',
      atUs: CUT_US,
      do: { kind: 'cut', name: 'n1, n2 cut off', links: between(OLD_SIDE, NEW_SIDE) },
    },
    write('y9', 1_400, 'c3', 'y', 9, { to: 'n1' }),
    write('x7', 1_500, 'c2', 'x', 7, { to: 'n3' }),
    read('read', 2_200, 'c1', 'x', { to: 'n1' }),
    { id: 'heal', atUs: HEAL_US, do: { kind: 'heal' } },
  ],
  durationUs: 5_000 * MS,
  opensAt: (story) => story.at(OPENS_US),
  press: {
    label: 'Cut n1 off with n2',
    does: 'next',
    when: (story) => onLeader(story, 'cut', 'n1') !== null,
  },
  beats: [
    {
      at: (story) => (isX5CommittedEverywhere(story, story.at(OPENS_US)) ? story.at(OPENS_US) : null),
      say: 'n1 is the leader, and x=5 is committed on all five servers.',
    },
    {
      at: (story) => onLeader(story, 'cut', 'n1'),
      say: 'Network partition: n1 and n2 on one side, n3, n4 and n5 on the other. n1 still thinks it is the leader.',
    },
    {
      at: secondLeader,
      say: 'The majority elects {node} in term {term}, while n1 is still the leader of term {oldTerm}.',
    },
    {
      at: (story) =>
        story.follows('quorumTooSmall') ? story.first('proposed', isCutOff(story), 1_300 * MS) : null,
      say: 'n1 accepts a write, {key}={value}. Only n1 and n2 can store it, and two of five servers are not a majority.',
    },
    {
      at: (story) =>
        story.first(
          'completed',
          ({ node, atUs, fields }) => node === 'c2' && fields.value === 7 && atUs < HEAL_US,
        ),
      say: 'On the other side {server} commits x=7, and c2 gets an OK.',
    },
    {
      at: (story) =>
        story.first(
          'readWaits',
          (note) => note.fields.why === 'confirm' && isCutOff(story)(note),
          2_000 * MS,
        ),
      say: '{client} reads {key} from n1. The read blocks, because n1 cannot reach a majority to confirm its leadership.',
    },
    {
      at: (story) =>
        story.first(
          'steppedDown',
          ({ node, fields }) => guaranteesHold.holds(story) && node === 'n1' && fields.why === 'higherTerm',
          HEAL_US,
        ),
      say: 'The partition has healed. n1 hears of term {term} and steps down.',
    },
    {
      at: (story) =>
        story.first(
          'truncated',
          ({ node, row }) =>
            guaranteesHold.holds(story) && OLD_SIDE.includes(node) && !isDone(story, 'y', 9, row),
          HEAL_US,
        ),
      say: '{node} discards {count:entries} stored only by the minority: y=9 and any retries, none of them acknowledged.',
      show: 'log',
    },
    {
      at: (story) =>
        story.first('completed', ({ node, fields }) => node === 'c1' && fields.value === 7, HEAL_US),
      say: 'c1’s read finally returns x=7, the latest committed value.',
    },
  ],
  predict: {
    at: (story) =>
      story.first(
        'readWaits',
        (note) => isCutOff(story)(note) && isDone(story, 'x', 7, note.row),
        2_000 * MS,
      ),
    question: 'c1 reads x from the cut-off leader n1. x=7 is committed on the other side. What does c1 get?',
    options: [
      {
        text: '5: n1 knows nothing newer',
        feedback:
          'n1 has 5, but before it answers it must confirm that it is still the leader, and it cannot.',
      },
      {
        text: '7: reads are always fresh',
        feedback: 'n1 cannot know of 7 while it is cut off. So it must not answer at all.',
      },
      {
        text: 'Nothing, until the partition heals',
        feedback:
          'n1 may answer only after a majority has confirmed that it is the leader. Better late than stale.',
      },
    ],
    answer: (story) => {
      const completedUs = readOfC1(story)?.completedUs ?? null
      return completedUs === null || completedUs > HEAL_US ? 2 : null
    },
  },
  contrast,
  claims: [
    guaranteesHold,
    {
      text: 'Both sides have a leader at the same time, in different terms',
      holds: (story) => {
        const elected = newLeader(story)
        const deposed = story.first('steppedDown', ({ node }) => node === 'n1')
        return elected !== null && deposed !== null && elected.atUs < deposed.atUs
      },
    },
    {
      text: 'What n1 accepts alone is not committed before the heal',
      holds: (story) => story.first('committed', ({ node }) => node === 'n1', 1_400 * MS) === null,
    },
    { text: 'c1 is never told 5 after x=7', holds: (story) => readOfC1(story)?.result !== 5 },
    {
      text: 'In the end all five logs are the same',
      holds: (story) => {
        const log = JSON.stringify(nodeNamed(story, 'n3', 'server').disk.log)
        return ['n1', 'n2', 'n4', 'n5'].every(
          (id) => JSON.stringify(nodeNamed(story, id, 'server').disk.log) === log,
        )
      },
    },
  ],
}
