// The ending of Raft's first lesson: which crashes three servers survive, and the old leader's return.

import { crash, duration, MS, read, restart } from '../../../src/kit/index.ts'
import type { Ending, Story } from '../system.ts'
import { servers } from './cluster.ts'
import { timeWithoutLeader } from './measures.ts'
import { findReadOf, firstNoteAt } from './moments.ts'

export const CRASH_MS = 392
const RESTART_MS = 620
const FAILOVER = ['crash', 'n2-timer', 'n3-timer']

function result(story: Story) {
  const answer = findReadOf(story, 2)
  const row = answer?.row ?? story.at(story.endUs)
  const up = servers(3).filter((id) => story.node(id, row).up).length
  if (answer === null)
    return {
      row,
      say: `${up} of 3 servers is no majority. n2 still has x=2, but cannot be elected, so Alice gets no answer.`,
      about: ['n2/status: needs 2', 'c1/status: waiting'],
    }
  const { server } = answer.fields
  return {
    row,
    say: `${up} of 3 servers are a majority. ${server} ${server === 'n1' ? 'stays the leader' : 'takes over'}, and Alice reads x=2.`,
    about: [`${server}: leader`, `${server}>c1: 2`],
  }
}

export const ending: Ending = {
  control: {
    label: 'What crashes',
    prompt: 'Choose which servers crash. Can Alice still read her write?',
    options: [
      {
        label: 'A follower',
        change: {
          without: [...FAILOVER, 'read'],
          add: [crash('crash-n3', CRASH_MS, 'n3'), read('read-n1', 570, 'c1')],
        },
      },
      { label: 'The leader', change: {} },
      { label: 'Both', change: { without: ['n3-timer'], add: [crash('crash-n3', CRASH_MS, 'n3')] } },
    ],
    measure: (story, outcome) =>
      story.count('candidate') === 1
        ? duration('Time without a leader', 0)
        : timeWithoutLeader(CRASH_MS * MS)(story, outcome),
    result,
    replayFrom: (story) => story.at((CRASH_MS - 1) * MS),
  },
  question: 'How does Raft keep an acknowledged write when the leader crashes?',
  answer: [
    'The leader appends each write to a log, and acknowledges it only once a majority of servers has stored it.',
    'A new leader also needs a majority, so at least one voter has that write and refuses any candidate whose log is behind.',
    'That costs a round trip per write, and lets three servers survive one failure, or five survive two.',
  ],
  followUp: {
    question: 'The old leader comes back. Does it take over again?',
    change: { add: [restart('n1-returns', RESTART_MS, 'n1')] },
    steps: [
      {
        at: (story) => findReadOf(story, 2),
        say: 'n1 crashed as the leader of term 1. It does not know that n2 now leads term 3.',
        about: ['n1/term: 1', 'n2/term: 3'],
        why: 'A crashed server receives nothing, so n1 has missed two elections. n2 keeps sending to it, because it cannot know when n1 will return.',
      },
      {
        at: (story) => story.intervention('n1-returns'),
        say: 'n1 restarts as a follower, with its saved term and log. The entries are still committed, but dashed until a leader tells n1 so.',
        about: ['n1: follower', 'n1/log: x=2'],
        why: 'A server saves its term, its vote and its log, but not its role. It need not save which entries are committed, because every leader has them and will tell it again.',
        source: 'Raft paper, Figure 2',
      },
      {
        at: (story) => firstNoteAt(story, 'n1', 'appended', RESTART_MS),
        say: 'n2’s next message carries term 3. The higher term wins, so n1 follows n2 and catches up.',
        about: ['n2>n1', 'n1/term: 3', 'n1/log: t3 no-op'],
        why: 'A higher term proves that a later election has begun. Every server that sees one adopts it and becomes a follower, so nobody has to demote an old leader by hand.',
        source: 'Raft paper, §5.1',
      },
    ],
    answer:
      'No. Leadership lasts for one term. The old leader sees a higher term, follows the new leader and copies what it missed.',
  },
}
