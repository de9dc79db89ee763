// The ending of the split vote lesson: how much randomness an election needs, and timeouts that are too short.

import { type Intervention, MS, pluralize, withFields } from '../../../src/kit/index.ts'
import type { Ending, Story } from '../system.ts'
import { timeWithoutLeader } from './measures.ts'

export const CRASH_US = 300 * MS

/** Counts the terms that have ended without a leader. Term 1 was n1's, and the latest term is won or still open. */
export const countFailedTerms = (story: Story) => (story.last('candidate')?.fields.term ?? 2) - 2

const set = (key: string, ms: number): Intervention => ({
  id: key,
  atUs: CRASH_US,
  do: { kind: 'set', key, value: ms * MS },
})

function result(story: Story) {
  const elected = story.first('elected', undefined, CRASH_US)
  const splits = pluralize(countFailedTerms(story), 'split vote')
  if (elected === null)
    return {
      row: story.at(story.endUs),
      say: `After ${splits}, there is still no leader.`,
      about: ['n2/term', 'n2/status'],
    }
  const { row, node, atUs, fields } = elected
  return {
    row,
    say: `After ${splits}, ${node} wins term ${fields.term}, ${Math.round((atUs - CRASH_US) / MS)} ms after the crash.`,
    about: [`${node}: leader`, `${node}/term: ${fields.term}`],
  }
}

function oneSecondLater(story: Story) {
  const row = story.at(CRASH_US + 1_000 * MS)
  return withFields({ row }, { term: story.node('n1', row, 'server').disk.currentTerm })
}

export const ending: Ending = {
  control: {
    label: 'Random extra wait',
    prompt:
      'Each timeout is 150 ms plus a random extra, up to this limit. Find the limit that elects a leader soonest.',
    options: [0, 5, 10, 50, 150, 400, 800].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { settings: { electionMaxUs: (150 + ms) * MS } },
    })),
    initial: 4,
    measure: timeWithoutLeader(CRASH_US),
    result,
  },
  seedNote:
    'Timeouts are random, so these times vary from run to run, most of all with very little or very much randomness.',
  question: 'Why are Raft’s election timeouts randomized?',
  answer: [
    'Each server votes once per term, so candidates that start together can split the vote and leave the cluster without a leader.',
    'Random timeouts usually give one server enough of a head start to collect a majority before the others time out.',
    'The range should be well above the network delay, but a wider range makes every failover slower.',
  ],
  followUp: {
    question: 'Why not make the timeouts very short, for a faster failover?',
    change: { without: ['crash', 'align'], add: [set('electionMinUs', 30), set('electionMaxUs', 60)] },
    steps: [
      {
        at: (story) => story.at(CRASH_US + 60 * MS),
        say: 'Nothing crashes this time. We cut the timeouts to between 30 and 60 ms, while n1 sends a heartbeat every 50 ms.',
        about: ['n2/election', 'n3/election', 'n4/election', 'n5/election'],
        why: 'Most of a failover is spent waiting for a timer. A shorter timeout detects a crash sooner, but leaves less room for a late heartbeat.',
      },
      {
        at: (story) => story.first('candidate', undefined, CRASH_US),
        say: '{node}’s timer expires between two heartbeats. It starts an election, although n1 is healthy.',
        about: ['{node}: candidate', 'n1: leader'],
        why: 'A follower sees only silence. It cannot tell a dead leader from one whose next heartbeat is about to arrive.',
      },
      {
        at: (story) => story.first('steppedDown', undefined, CRASH_US),
        say: 'n1 sees the higher term and has to step down. The false alarm has caused a real outage.',
        about: ['n1: follower', '{from}>n1'],
        why: 'A higher term means that another leader may already exist. Every server obeys it, whatever the reason for the election was.',
        source: 'Raft paper, §5.1',
      },
      {
        at: (story) => oneSecondLater(story),
        say: 'It keeps happening. After one second without any failure, the cluster has reached term {term}.',
        about: 'n1/term: {term}',
        why: 'Each new leader sends heartbeats just as rarely, so it is soon deposed too. A slow disk or a garbage collection pause does the same to a timeout with too little margin.',
        source: 'Raft paper, §5.6',
      },
    ],
    answer:
      'Short timeouts depose healthy leaders. Allow several heartbeat intervals: etcd defaults to a 100 ms heartbeat and a 1 s election timeout.',
  },
}
