// Figure 8 of the paper, with S1 to S5 as n1 to n5. The run begins at (c): S1 led term 2 and replicated an entry to S2;
// S5 led term 3, appended another entry only to its own log, and is down. Latencies are constant and elections are
// triggered explicitly, so that the run matches the figure with any seed.

import { between, crash, MS, nodeNamed, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { diskWith, onLeader, servers, termsOf, timeout, violates } from './cluster.ts'
import { tally } from './measures.ts'

const LOGS: Readonly<
  Record<string, { readonly term: number; readonly log: readonly number[]; readonly votedFor: string | null }>
> = {
  n1: { term: 3, log: [1, 2], votedFor: null },
  n2: { term: 3, log: [1, 2], votedFor: null },
  n3: { term: 3, log: [1], votedFor: 'n5' },
  n4: { term: 3, log: [1], votedFor: 'n5' },
  n5: { term: 3, log: [1, 3], votedFor: 'n5' },
}

const S5_CAMPAIGNS_US = 400 * MS

/**
 * The key moment of the figure: n1 learns that n3 also has the entry at index 2, so a majority now stores that entry.
 */
function onMajority(story: Story) {
  return story.first(
    'matched',
    ({ node, fields }) => node === 'n1' && fields.follower === 'n3' && fields.index === 2,
  )
}

function matchesFigure(story: Story): boolean {
  const termsAt = (id: string) => termsOf(story.node(id, story.at(0), 'server'))
  return termsAt('n1')[1] === 2 && termsAt('n5')[1] === 3
}

function isOfOwnTerm(story: Story) {
  return ({ node, row, fields }: StoryNote<'committed'>) =>
    node === 'n5' && fields.term === story.node('n5', row, 'server').disk.currentTerm
}

/** Whether n1 commits index 2 as soon as a majority stores it, which happens with the `commitsOldTerms` bug. */
function isCountedByN1(story: Story): boolean {
  const row = onMajority(story)?.row
  return row !== undefined && story.node('n1', row, 'server').memory!.commitIndex >= 2
}

export const figure8: Scenario = {
  id: 'raft/figure-8',
  sim: 'raft',
  title: 'Stored on a majority. Is it safe?',
  blurb: 'An entry is on three of five servers. Then the leader changes, twice.',
  question: 'Index 2 is from term 2. Once three of five servers store it, is it committed?',
  learnt:
    'A leader counts copies only for entries of its own term. When it commits one of them, all earlier entries are committed too.',
  minutes: 8,
  after: 'raft/two-leaders',
  seed: '8',
  topology: servers(5).map((id) => {
    const { term, log, votedFor } = LOGS[id]!
    return { id, process: 'server', disk: diskWith(term, log, votedFor) }
  }),
  settings: {
    latencyMinUs: 10 * MS,
    latencyMaxUs: 10 * MS,
    electionMinUs: 10_000 * MS,
    electionMaxUs: 10_000 * MS,
    maxEntriesPerMessage: 1,
  },
  rules: [],
  interventions: [
    crash('n5-down', 1, 'n5'),
    {
      id: 'n4-away',
      atUs: 1 * MS,
      do: { kind: 'cut', name: 'n1 and n4 apart', links: between(['n1'], ['n4']) },
    },
    timeout('n1-stands', 20, 'n1'),
    {
      id: 'n1-away',
      atUs: 86 * MS,
      do: { kind: 'cut', name: 'n1 cut off', links: between(['n1'], ['n2', 'n3', 'n4', 'n5']) },
    },
    crash('n1-dies', 87, 'n1'),
    restart('n5-back', 200, 'n5'),
    timeout('n5-tries', 300, 'n5'),
    timeout('n5-stands', 400, 'n5'),
    { id: 'heal', atUs: 700 * MS, do: { kind: 'heal' } },
  ],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.at(10 * MS),
  press: { label: 'Let n1 start an election', does: 'next' },
  beats: [
    {
      at: (story) => (matchesFigure(story) ? story.at(10 * MS) : null),
      say: 'Figure 8 of the Raft paper: the old leaders of terms 2 and 3 left different entries at index 2.',
      about: ['n1/log: 2 t2', 'n5/log: 2 t3'],
      show: 'log',
    },
    {
      at: (story) => story.first('elected', ({ node }) => node === 'n1'),
      say: '{node} is elected in term {term} with {votes} votes.',
      about: ['{node}: leader', '{node}/term: {term}'],
      show: 'log',
    },
    {
      at: (story) => (isCountedByN1(story) ? null : onMajority(story)),
      say: 'Index 2 is now on {copies} of 5 servers. n1 does not commit it, because the entry is from an older term.',
      about: ['n3/log: 2 t2', 'n1/status: waits'],
      show: 'log',
    },
    {
      at: (story) => (isCountedByN1(story) ? onMajority(story) : null),
      say: 'Index 2 is now on {copies} of 5 servers, and n1 commits it, although the entry is from an older term.',
      about: ['n1/log: 2 t2', 'n1/applied: x=22'],
      show: 'log',
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        story.first('committed', ({ node }) => node === 'n1') === null
          ? onLeader(story, 'n1-dies', 'n1')
          : null,
      say: 'n1 crashes before it has committed anything.',
      about: 'n1: crashed',
      show: 'log',
    },
    {
      at: (story) =>
        story.first(
          'elected',
          ({ node }) => node === 'n5' && matchesFigure(story) && story.follows('ignoresUpToDate'),
          S5_CAMPAIGNS_US,
        ),
      say: 'n5 wins term {term}, because its last entry (term 3) is newer than its voters’ last entries.',
      about: ['n5: leader', 'n5/log: 2 t3'],
      why: 'Voters compare the terms of last entries, not the number of copies. Term 3 beats the term 2 entry, although a majority has that one.',
      show: 'log',
    },
    {
      at: (story) =>
        onMajority(story) === null
          ? null
          : story.first(
              'truncated',
              ({ node, fields }) => node === 'n3' && fields.index === 2,
              S5_CAMPAIGNS_US,
            ),
      say: 'n3 overwrites index 2, although a majority had stored it. So counting copies is not enough for entries of older terms.',
      about: 'n3/log: 2 t3',
      show: 'log',
    },
    {
      at: (story) =>
        isCountedByN1(story) ? null : story.first('committed', isOfOwnTerm(story), S5_CAMPAIGNS_US),
      say: 'n5 commits an entry of its own term {term}, which also commits all earlier entries.',
      about: 'n5/log: t{term} no-op',
      why: 'A majority now has a log that ends in the latest term. No candidate without that entry can win their votes.',
      show: 'log',
    },
  ],
  predict: {
    at: onMajority,
    question: 'Index 2 is on three of five servers, and now n1 crashes. Can the entry still disappear?',
    options: [
      {
        text: 'No: a majority has it',
        feedback: 'The entry is from term 2 and n5’s log ends in term 3, so even n3 can vote for n5.',
      },
      {
        text: 'Yes: n5 can still win and overwrite it',
        feedback: 'n5’s log ends in term 3, newer than the entry of term 2. So n3 and n4 may vote for it.',
      },
      {
        text: 'Only if n1 loses its disk',
        feedback:
          'n1’s disk does not matter. The next leader decides, and it overwrites what it does not have.',
      },
    ],
    answer: (story) => (termsOf(nodeNamed(story, 'n3', 'server'))[1] === 2 ? null : 1),
  },
  contrast: {
    say: 'Now the leader commits any entry stored on a majority, even from an older term',
    change: { rules: ['commitsOldTerms'] },
    claims: [
      {
        ...violates('leaderCompleteness', 'The new leader is missing a committed entry'),
        about: 'n1/log: x=22',
      },
    ],
    tradeoff: {
      title: 'Counting replicas is only safe for entries from the current term.',
      sides: [{ name: 'Commit current-term entries' }, { name: 'Commit any entry on a majority' }],
      rows: [
        tally('Committed entries overwritten', (story) =>
          Number(isCountedByN1(story) && termsOf(nodeNamed(story, 'n3', 'server'))[1] !== 2),
        ),
      ],
    },
  },
}
