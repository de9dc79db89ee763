// A client reads from a follower that missed a write, and still gets the new value. Then four reads share two heartbeat
// rounds.

import { cutInboundLinks } from '../../../../src/kit/chaos/partitions.ts'
import { cut, heal, MS, operation, read, write } from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { isCommitted, n1Campaigns, servers, topology, violates } from '../cluster.ts'
import { readLatency, staleReads } from '../measures.ts'
import { findReadOf, findWriteAck, firstNoteAt, momentIf, n1LeadsAt } from '../moments.ts'

const OPENS_MS = 290
const BURST_MS = 600
const READERS = ['c1', 'c2', 'c3', 'c4']

/** Returns the note only if it precedes the burst of reads, and therefore belongs to the first, single read. */
const beforeBurst = <Note extends StoryNote>(note: Note | null) =>
  momentIf(note, ({ atUs }) => atUs < BURST_MS * MS)

/** Finds the note that records n3 requesting a read index while its own value of x is stale. */
function staleFollowerRequestsIndex(story: Story): StoryNote<'asksReadIndex'> | null {
  return momentIf(
    beforeBurst(firstNoteAt(story, 'n3', 'asksReadIndex')),
    ({ row }) =>
      (findWriteAck(story, 2)?.row ?? row) < row &&
      story.node('n3', row, 'server').memory?.machine.values.x === 1,
  )
}

export function freshFromN3(story: Story): StoryNote | null {
  return momentIf(
    beforeBurst(findReadOf(story, 2)),
    ({ node, fields }) => node === 'c2' && fields.server === 'n3',
  )
}

const batch = (story: Story) => story.first('readsBatched', ({ fields }) => fields.count > 1)

/** The completion of the last read, if followers served all five reads and each returned x=2. */
function allAnswered(story: Story): StoryNote | null {
  const reads = story.history.filter(({ f }) => f === 'read')
  const areFresh = reads.length === 5 && reads.every(({ result }) => result === 2)
  return areFresh && story.count('followerRead') >= 5 && story.count('readConfirmed') === 0
    ? story.last('completed')
    : null
}

export const followerReads: Scenario = {
  id: 'raft/follower-reads',
  sim: 'raft',
  title: 'Can a follower serve the latest value?',
  blurb: 'A client reads from a follower that missed the last write. Then four clients read at once.',
  question: 'What does a follower need from the leader to answer a read?',
  learnt:
    'A follower read is linearizable if the follower first applies up to the leader’s read index. One heartbeat round can confirm many reads.',
  minutes: 5,
  after: 'raft/two-leaders',
  seed: '1',
  topology: topology(3, 4),
  settings: {
    reads: 'follower',
    batchReads: true,
    latencyMinUs: 8 * MS,
    latencyMaxUs: 12 * MS,
    electionMinUs: 400 * MS,
    electionMaxUs: 600 * MS,
  },
  rules: [],
  interventions: [
    n1Campaigns,
    write('x1', 100, 'c1', 'x', 1),
    cut('cut', 300, cutInboundLinks('n3', servers(3))),
    write('x2', 305, 'c1', 'x', 2),
    read('read', 385, 'c2', 'x', { to: 'n3' }),
    heal('heal', 400, 'cut'),
    ...READERS.map((client, i) =>
      read(`read-${client}`, BURST_MS, client, 'x', { to: i % 2 === 0 ? 'n2' : 'n3' }),
    ),
  ],
  durationUs: 850 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Write x=2', does: 'next' },
  beats: [
    {
      at: (story) =>
        momentIf(n1LeadsAt(story, OPENS_MS), (row) => isCommitted(story.node('n3', row, 'server'), 'x', 1)),
      say: 'n1 is the leader, and the follower n3 has x=1.',
      about: 'n3/applied: x=1',
    },
    {
      at: (story) => momentIf(findWriteAck(story, 2), ({ row }) => row < (story.intervention('heal') ?? row)),
      say: '{node} gets an OK for x=2. n3 is briefly cut off and misses that write.',
      about: ['{node}/status: x=2: OK', 'n3/log'],
    },
    {
      at: staleFollowerRequestsIndex,
      say: '{client} reads from n3, which still has x=1. n3 asks the leader for its commit index (the read index).',
      about: ['n3/applied: x=1', 'n3>n1: read index'],
    },
    {
      at: (story) => beforeBurst(story.first('readIndexGiven')),
      say: '{node} confirms its leadership with a heartbeat round, then sends {follower} the read index {index}, but no data.',
      about: '{node}>{follower}: index {index}',
    },
    {
      at: (story) => beforeBurst(firstNoteAt(story, 'n3', 'followerRead')),
      say: 'n3 has now applied its log up to entry {index}, so it answers from its own copy.',
      about: ['n3/applied: x=2', 'n3>c2'],
      why: 'The read index covers every write that was acknowledged before the read began. Any server that has applied that far can answer.',
    },
    { at: freshFromN3, say: 'c2 gets x=2 from n3: the latest value.', about: 'n3>c2: 2' },
    {
      at: (story) => (story.settings.reads === 'local' ? null : story.intervention('read-c4')),
      say: 'Now four clients read at the same time.',
      about: ['c1/status: read', 'c2/status: read', 'c3/status: read', 'c4/status: read'],
    },
    {
      at: batch,
      say: '{count} reads reached {node} during a heartbeat round, so it batches them into the next one.',
      about: '{node}/status: read confirmed',
      why: 'A round that began before a read arrived cannot confirm that read. The next round confirms all that are waiting.',
      show: 'sequence',
    },
    {
      at: allAnswered,
      say: 'All five reads have returned x=2. Followers answered them, and the leader sent only read indexes.',
      about: ['c1/status: 2', 'c2/status: 2', 'c3/status: 2', 'c4/status: 2'],
    },
  ],
  predict: {
    at: staleFollowerRequestsIndex,
    question: 'x=2 is committed, but n3 has x=1. What does c2 get?',
    options: [
      {
        text: 'x=1, from n3',
        feedback: 'A local read would return that. With a read index, a follower knows that it is behind.',
      },
      {
        text: 'x=2, from n3',
        feedback:
          'The follower waits until it has applied everything that was committed when the read began.',
      },
      {
        text: 'x=2, from the leader',
        feedback:
          'The leader sends only an index. Looking up the value and sending it is the follower’s work.',
      },
    ],
    answer: (story) => (freshFromN3(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now followers serve reads without asking the leader',
    change: { settings: { reads: 'local' } },
    claims: [
      {
        text: 'c2 gets x=1 from n3',
        about: 'n3>c2: 1',
        holds: (story) => findReadOf(story, 1)?.fields.server === 'n3',
      },
      {
        ...violates('freshReads', 'That read is stale, because x=2 was already acknowledged'),
        about: 'c1/status: x=2: OK',
      },
    ],
    tradeoff: {
      title: 'ReadIndex costs extra round trips. Local reads can be stale.',
      sides: [
        {
          name: 'ReadIndex follower reads',
          chooseWhen: 'You want to offload the leader and still need the latest value.',
          systems: 'TiDB Follower Read',
        },
        { name: 'Local reads', chooseWhen: 'Latency matters more than freshness.' },
      ],
      rows: [readLatency, staleReads],
      pictureAt: (story) => operation(story, 'c2')?.completedRow ?? null,
    },
  },
}
