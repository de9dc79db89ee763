// Lesson based on Figure 7 of the paper: a new leader has six followers whose logs have missing entries, extra entries,
// or both.

import { MS, nodeNamed } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { diskWith, isServer, termsOf, timeout, violates } from './cluster.ts'
import { tally } from './measures.ts'

/** The term of each log entry in Figure 7 of the Raft paper: the leader first, then followers (a) to (f). */
export const LOGS: Readonly<Record<string, readonly number[]>> = {
  n1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  n2: [1, 1, 1, 4, 4, 5, 5, 6, 6],
  n3: [1, 1, 1, 4],
  n4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  n5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  n6: [1, 1, 1, 4, 4, 4, 4],
  n7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
}

export const NEW_LEADER = 'n1'
/** The reason codes for refusing a vote because the candidate's log is out of date. */
const STALE_LOG_REASONS: ReadonlySet<string> = new Set(['logTermBehind', 'logShorter'])

/** The last `appended` note if all logs are identical at that point, otherwise null. */
function equalLogs(story: Story): StoryNote<'appended'> | null {
  const last = story.last('appended')
  if (last === null) return null
  const logs = new Set(
    Object.keys(LOGS).map((id) => JSON.stringify(story.node(id, last.row, 'server').disk.log)),
  )
  return logs.size === 1 ? last : null
}

export const divergedLogs: Scenario = {
  id: 'raft/diverged-logs',
  sim: 'raft',
  title: 'Six logs disagree. Who is right?',
  blurb:
    'Figure 7 of the Raft paper: followers have missing entries, extra entries, or both. The leader repairs their logs.',
  question: 'A leader never overwrites its own log. How do six different logs converge on it?',
  learnt:
    'The leader’s log is authoritative. Followers overwrite conflicting entries, which were never committed.',
  minutes: 5,
  after: 'raft/intro',
  seed: '4',
  topology: Object.entries(LOGS).map(([id, terms]) => ({ id, process: 'server', disk: diskWith(7, terms) })),
  settings: { electionMinUs: 10_000 * MS, electionMaxUs: 10_000 * MS },
  rules: [],
  interventions: [timeout('n1-stands', 20, NEW_LEADER)],
  durationUs: 1_000 * MS,
  opensAt: (story) => story.at(10 * MS),
  press: {
    label: 'Let n1 start an election',
    does: 'next',
    when: (story) => story.first('candidate')?.node === NEW_LEADER,
  },
  beats: [
    {
      at: (story) =>
        story.follows('forgetsLog') && story.first('candidate')?.node === NEW_LEADER
          ? story.at(10 * MS)
          : null,
      say: 'These seven servers all have different logs, and there is no leader yet.',
      about: ['n1/log', 'n3/log', 'n7/log'],
    },
    {
      at: (story) =>
        story.first(
          'voteRefused',
          ({ fields }) => fields.candidate === NEW_LEADER && STALE_LOG_REASONS.has(fields.why),
        ),
      say: '{node} refuses to vote for {candidate}: its own log is newer.',
      about: ['{node}>{candidate}: refused', '{node}/log', '{candidate}/log'],
      show: 'log',
    },
    {
      at: (story) =>
        story.follows('ignoresUpToDate') ? story.first('elected', ({ node }) => node === NEW_LEADER) : null,
      say: '{node} wins term {term} with {votes} of 7 votes, from servers whose logs are no newer. Its log is now authoritative.',
      about: ['{node}: leader', '{node}/log'],
      show: 'log',
    },
    {
      at: (story) =>
        story.first('appendRefused', ({ fields }) => fields.why === 'missing' || fields.why === 'otherTerm'),
      say: '{node} rejects {leader}’s entries because the preceding entry does not match.',
      about: ['{node}>{leader}', '{node}/log'],
      why: 'Each append names the index and term of the entry before it. If those match, the two logs are identical up to there.',
      show: 'log',
    },
    {
      at: (story) => story.first('truncated'),
      say: '{node} removes {count:entries} in conflict with the leader’s log. Only uncommitted entries can conflict.',
      about: '{node}/log',
      why: 'Only a server with every committed entry can win an election. An entry that conflicts with its log cannot have been committed.',
      show: 'log',
    },
    {
      at: (story) => (story.follows('noTruncate') ? story.first('backsUp') : null),
      say: '{node} backs up and resends its log to {follower}, starting at entry {nextIndex}.',
      about: ['{node}>{follower}', '{follower}/log'],
      show: 'log',
    },
    {
      at: (story) =>
        story.first(
          'committed',
          ({ fields }) => story.follows('noTruncate') && fields.index === LOGS[NEW_LEADER]!.length + 1,
        ),
      say: 'The first entry of term {term} is on {copies} of {total} servers: {node} commits it, which also commits all earlier entries.',
      about: '{node}/log: t{term} no-op',
      show: 'log',
    },
    {
      at: equalLogs,
      say: '{node} was the last to catch up. All logs now match n1’s.',
      about: ['{node}/log', 'n1/log'],
      show: 'log',
    },
    {
      at: (story) => story.first('conflictKept'),
      say: '{node} keeps its entry {index} from term {ownTerm}, although the leader’s is from term {term}.',
      about: ['{node}/log: {index} t{ownTerm}', '{leader}/log: {index} t{term}'],
      show: 'log',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) =>
      story.follows('forgetsLog') ? story.first('elected', ({ node }) => node === NEW_LEADER) : null,
    question: 'n5 has two entries of term 7 that nobody else has. What happens to them?',
    options: [
      {
        text: 'n1 adopts them, because they are newer',
        feedback: 'A leader never takes entries from followers. It only sends its own.',
      },
      {
        text: 'They are overwritten',
        feedback: 'Only one of seven servers stored them, so they were never committed or acknowledged.',
      },
      {
        text: 'n5 keeps them after n1’s',
        feedback: 'Then two logs would differ at the same index, and Log Matching would be broken.',
      },
    ],
    answer: (story) => (termsOf(nodeNamed(story, 'n5', 'server')).includes(7) ? null : 1),
  },
  contrast: {
    say: 'Now followers keep their conflicting entries',
    change: { rules: ['noTruncate'] },
    claims: [
      {
        ...violates(
          'logMatching',
          'Two logs now share an entry but differ before it, which violates Log Matching',
        ),
        about: 'figure',
        show: 'log',
      },
    ],
    tradeoff: {
      title: 'Logs only converge if followers delete conflicting entries.',
      sides: [{ name: 'Delete conflicts' }, { name: 'Keep conflicts' }],
      rows: [
        tally(
          'Logs that differ from the leader’s',
          (story) =>
            story.nodes
              .filter(isServer)
              .filter(
                (node) => termsOf(node).join() !== termsOf(nodeNamed(story, NEW_LEADER, 'server')).join(),
              ).length,
        ),
      ],
    },
  },
}
