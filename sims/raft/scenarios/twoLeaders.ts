// The leader is partitioned together with one follower and still considers itself the leader, while the majority elects
// a new leader. The two leaders are in different terms, and only the new leader can commit. What a client reads from
// the old leader depends on the read mode.

import {
  between,
  guaranteesHold,
  isWaiting,
  labelNodes,
  MS,
  type NarratedMoment,
  operation,
  type Row,
  read,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { isCommitted, leads, n1Campaigns, onLeader, servers, topology, violates } from './cluster.ts'
import { staleReads } from './measures.ts'
import { momentIf } from './moments.ts'
import { BLOCKED_US, CUT_US, ending } from './twoLeadersEnding.ts'

const HEAL_US = 3_000 * MS
const OPENS_US = 290 * MS
const OLD_SIDE = ['n1', 'n2', 'c1', 'c3']
const NEW_SIDE = ['n3', 'n4', 'n5', 'c2']

export function newLeader(story: Story) {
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

/** The moment at which n1 has the only acknowledgement that it can get for y=9. */
function stuckWrite(story: Story): StoryNote | null {
  const proposed = story.first('proposed', (note) => note.fields.key === 'y' && isCutOff(story)(note))
  return (
    proposed &&
    story.first(
      'matched',
      (note) =>
        note.fields.index >= proposed.fields.index && note.fields.copies === 2 && isCutOff(story)(note),
      proposed.atUs,
    )
  )
}

export function readOfC1(story: Story) {
  return story.history.find(({ client, f }) => client === 'c1' && f === 'read')
}

const contrast: NonNullable<Scenario['contrast']> = {
  say: 'Now servers answer reads from their local copy, without asking a majority',
  about: ['n1/applied: x=5', 'n4/applied: x=7'],
  why: 'Skipping the check saves a round trip on every read. Writes still need a majority.',
  change: { settings: { reads: 'local' } },
  claims: [
    {
      ...violates(
        'freshReads',
        'Alice gets a stale x=5 from the old leader, although Bob’s x=7 was acknowledged',
      ),
      about: ['n1>c1: 5', 'n4/applied: x=7'],
      why: 'n1 believes that it leads, and x=5 is the last write that it committed. Reading from the leader is not enough, because a leader can be replaced without knowing.',
    },
    {
      text: 'But she does not have to wait',
      about: ['c1/status: 5', 'n1/applied: x=5', 'n4/applied: x=7'],
      why: 'A local read needs no other server, so it works during a partition. For the same reason, n1 cannot notice that it has been replaced and that x=5 is out of date.',
      holds: (story) => (readOfC1(story)?.completedUs ?? HEAL_US) < HEAL_US,
    },
  ],
  tradeoff: {
    title: 'A cut-off read waits for the partition to heal, or risks being stale.',
    sides: [
      {
        name: 'Reads confirmed by a majority',
        chooseWhen: 'A stale value would cause a wrong decision, as with locks or leader election.',
        systems: 'etcd (default)',
      },
      { name: 'Local reads', chooseWhen: 'Reads must stay fast and available, and old data is acceptable.' },
    ],
    rows: [requestLatencyRow('Alice’s total wait', 'c1', 1), staleReads],
    pictureAt: (story) => (story.settings.reads === 'local' ? null : story.at(BLOCKED_US)),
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
    'Of two leaders, only the one with a majority can commit writes or confirm reads. The other steps down when the partition heals.',
  minutes: 5,
  seed: '7',
  seedOfDice1: '5',
  topology: labelNodes(topology(5, 3)),
  unusedParts: ['voted for', 'election'],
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
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => (isX5CommittedEverywhere(story, story.at(OPENS_US)) ? story.at(OPENS_US) : null),
      say: 'n1 leads five servers, which all have x=5. If a second leader appeared, clients could get conflicting answers.',
      about: ['n1: leader', 'n1/applied: x=5'],
      why: 'One leader means one order of writes. Two leaders that both acknowledged writes would create two histories, and one of them would have to be thrown away.',
    },
    {
      at: (story) => onLeader(story, 'cut', 'n1'),
      say: 'A network partition cuts n1 and n2 off from the other three servers. n1 still thinks it is the leader.',
      about: ['partition', 'n1: leader'],
      why: 'Nothing tells a server that it has been cut off. In basic Raft, a leader keeps its role until it hears of a higher term.',
    },
    {
      at: secondLeader,
      say: 'The other three elect {node} in term {term}, while n1 still leads term {oldTerm}. Two leaders at once: this is split brain.',
      about: ['n1: leader', '{node}: leader'],
      why: 'To the three servers, n1’s silence looks like a crash, and three of five is a majority. Raft promises one leader per term, not one leader at a time.',
      source: 'Raft paper, §5.2',
    },
    {
      at: (story) => (story.follows('quorumTooSmall') ? stuckWrite(story) : null),
      say: 'Carol writes y=9 to the old leader. It reaches only two of five servers, so it cannot commit, and Carol waits.',
      about: ['c3>n1: y=9', 'n1/status: 2 of 5', 'n2/log: y=9'],
      why: 'A majority is counted over all five servers, not just the reachable ones. So at most one side of a partition can have it.',
    },
    {
      at: (story) =>
        story.first(
          'completed',
          ({ node, atUs, fields }) => node === 'c2' && fields.value === 7 && atUs < HEAL_US,
        ),
      say: 'Bob writes x=7 to the new leader, {server}. Three of five servers store it, so he gets an OK.',
      about: ['{server}>c2: OK', '{server}/applied: x=7'],
      why: 'The majority side works as if two servers had crashed. From this moment, the x=5 on n1 and n2 is out of date.',
    },
    {
      at: (story) =>
        story.first(
          'readWaits',
          (note) =>
            note.fields.why === 'confirm' &&
            isCutOff(story)(note) &&
            story.count('retries', ({ node, row }) => node === 'c3' && row < note.row) > 1 &&
            isWaiting(operation(story, 'c3'), note.row),
          2_000 * MS,
        ),
      say: 'Carol’s retries pile up, so older log entries scroll out of view. Now Alice asks n1 for x, and n1 still has the old x=5.',
      about: ['c1>n1: read x', 'n1: x=5', 'c3'],
      why: 'No news of Bob’s write can cross the partition. Each of Carol’s retries adds another uncommitted copy of y=9 to n1’s log.',
    },
    {
      at: (story) =>
        momentIf(
          story.at(BLOCKED_US),
          (row) =>
            isWaiting(operation(story, 'c1', 1), row) &&
            story.node('n1', row, 'server').memory?.reads.length === 1,
        ),
      say: 'n1 does not answer. Before every read, a majority must confirm that it still leads, and only n2 can reply.',
      about: ['n1/status: read confirmed by 2 of 5', 'n1/applied: x=5', 'c1/status: waiting'],
      why: 'If a newer leader exists, every majority includes a server that knows of its term. The check makes reads linearizable: a read never misses a write that was acknowledged before the read began.',
      source: 'Raft paper (extended version), §8',
      showsAnswer: true,
    },
    {
      at: (story) =>
        story.first(
          'steppedDown',
          ({ node, fields }) => guaranteesHold.holds(story) && node === 'n1' && fields.why === 'higherTerm',
          HEAL_US,
        ),
      say: 'The partition has healed. n1 hears of term {term} and steps down.',
      about: ['{from}>n1: term {term}', 'n1: follower'],
      why: 'Servers reject messages from an older term, and reply with their own. One such reply proves to n1 that its term is over.',
      source: 'Raft paper, §5.1',
    },
    {
      at: (story) =>
        story.first(
          'truncated',
          ({ node, row }) =>
            guaranteesHold.holds(story) && OLD_SIDE.includes(node) && !isDone(story, 'y', 9, row),
          HEAL_US,
        ),
      say: '{node} replaces y=9 with the new leader’s entries. Carol never got an OK, so no acknowledged write is lost.',
      about: ['{node}/log: x=7', 'c3/status: waiting'],
      why: 'The new leader has every committed entry, so anything that conflicts with its log was never committed. Carol can retry her write there.',
      source: 'Raft paper, §5.3',
    },
    {
      at: (story) =>
        story.first('completed', ({ node, fields }) => node === 'c1' && fields.value === 7, HEAL_US),
      say: 'Alice’s retry reaches {server} and returns x=7. The minority side had to wait, but nobody got a wrong answer.',
      about: ['{server}>c1: 7', '{server}: leader', 'n1: follower'],
      why: 'This is the choice from the CAP theorem. During a partition, Raft keeps consistency and gives up availability on the minority side.',
    },
  ],
  predict: {
    at: (story) =>
      story.first(
        'readWaits',
        (note) => isCutOff(story)(note) && isDone(story, 'x', 7, note.row),
        2_000 * MS,
      ),
    question: 'Bob’s x=7 is committed on the other side. What does Alice get from n1?',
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
  ending,
}
