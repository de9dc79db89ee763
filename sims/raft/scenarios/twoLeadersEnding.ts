// The ending of the split brain lesson: where the partition falls, and a leader that steps down by itself.

import { between, cut, findNote, MS, requestLatencyRow } from '../../../src/kit/index.ts'
import type { Ending, Story } from '../system.ts'

export const CUT_US = 300 * MS
/** A moment during the partition at which Alice's read has been waiting for a while. */
export const BLOCKED_US = 2_450 * MS
/** n3 comes last, so that Bob can always reach the server that he writes to. */
const JOINING_ORDER = ['n1', 'n2', 'n5', 'n4', 'n3']

function partitionAfter(count: number) {
  const near = JOINING_ORDER.slice(0, count)
  const links = between([...near, 'c1', 'c3'], [...JOINING_ORDER.slice(count), 'c2'])
  return cut('moved-cut', CUT_US / MS, { name: `${near.join(', ')} cut off`, links })
}

function result(story: Story) {
  const row = story.at(BLOCKED_US)
  const rival = story.first('elected', (note) => note.row < row, CUT_US)?.node
  return rival === undefined
    ? {
        row,
        say: 'n1 keeps its majority and serves Alice and Carol. The other side cannot elect a leader, so Bob is not served.',
        about: ['n1: x=5', 'c1', 'c3'],
      }
    : {
        row,
        say: `n1 has no majority, so Alice and Carol wait until the partition heals. The other side elects ${rival}, which serves Bob.`,
        about: [`${rival}: x=7`, 'c2'],
      }
}

export const ending: Ending = {
  control: {
    label: 'Servers on n1’s side',
    prompt: 'Move the partition. Is there a split in which both sides can serve their clients?',
    options: [1, 2, 3, 4].map((count) => ({
      label: `${count} of 5`,
      change: { without: ['cut'], add: [partitionAfter(count)] },
    })),
    initial: 1,
    measure: requestLatencyRow('Time for Alice’s read', 'c1', 1),
    result,
  },
  question: 'How does Raft handle split brain?',
  answer: [
    'A partitioned leader can still believe that it leads, but it cannot commit, because at most one side has a majority.',
    'Reads need the same protection, so the leader confirms with a majority before it answers, or it risks returning stale data.',
    'When the partition heals, the old leader sees a higher term and steps down, and its conflicting entries are overwritten.',
  ],
  followUp: {
    question: 'Requests hang at the old leader. Can it notice the partition by itself?',
    change: {
      add: [{ id: 'check-quorum', atUs: CUT_US - MS, do: { kind: 'set', key: 'checkQuorum', value: true } }],
    },
    steps: [
      {
        at: (story) => story.intervention('cut'),
        say: 'The same partition, now with CheckQuorum: the leader regularly checks that a majority still answers its heartbeats.',
        about: ['partition', 'n1: leader'],
        why: 'Followers already treat silence as a failure. CheckQuorum makes the leader do the same, using replies that it gets anyway.',
        source: 'Ongaro’s dissertation, §6.2',
      },
      {
        at: (story) => findNote(story, 'steppedDown', { node: 'n1', why: 'quorumLost' }),
        say: 'Only n2 has answered for a whole election timeout, so n1 steps down without hearing of any new term.',
        about: ['n1: follower', 'n1/term: 1'],
        why: 'A leader without a majority can do nothing useful. Noticing takes time, however, so two leaders can still overlap briefly.',
      },
      {
        at: (story) => findNote(story, 'backsOff', { node: 'c3' }),
        say: 'n1 now rejects Carol’s write at once, so she can try elsewhere. Its term has risen because elections on this side keep failing.',
        about: ['n1>c3: not leader', 'n1/log'],
        why: 'A quick rejection lets a client try another server right away. Carol is cut off from the majority too, so she still has to wait for the network.',
      },
    ],
    answer:
      'Yes. With CheckQuorum it steps down, so requests fail fast. Detection takes time, so reads and writes still need a majority.',
  },
}
