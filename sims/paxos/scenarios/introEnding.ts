// The ending of the first Paxos lesson: slow acceptors, and an attempt to overwrite a chosen value.

import * as kit from '../../../src/kit/index.ts'
import { findNote, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'

function slowDisks(count: number): kit.Intervention[] {
  return ['a3', 'a2', 'a1']
    .slice(0, count)
    .map((node) => ({ id: `slow-${node}`, atUs: MS, do: { kind: 'slowDisk', node, syncUs: 70 * MS } }))
}

function result(story: Story) {
  const { completedRow, completedUs, invokedUs } = kit.operation(story, 'c1')!
  const reason =
    story.intervention('slow-a2') === null
      ? 'Two fast acceptors are a majority, so p1 never waits for the third'
      : 'Every majority includes a slow acceptor, so both phases wait for its disk'
  return {
    row: completedRow!,
    say: `${reason}. Alice’s write takes ${Math.round((completedUs! - invokedUs) / MS)} ms.`,
    about: ['p1>c1: OK', 'a2', 'a3'],
  }
}

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Slow acceptors',
    prompt: 'Acceptors write to disk before every reply. How many can have a slow disk before Alice notices?',
    options: [0, 1, 2, 3].map((count) => ({
      label: `${count} of 3`,
      change: { without: ['crash', 'y'], add: slowDisks(count) },
    })),
    measure: kit.requestLatencyRow('Write latency', 'c1'),
    result,
  },
  question: 'How does Paxos work, and how does it relate to Raft?',
  answer: [
    'In phase 1, a proposer gets a majority to promise to reject lower ballots and to report what they have already accepted.',
    'In phase 2, it proposes the reported value with the highest ballot, or its own if there is none, and a majority’s acceptance makes that final.',
    'Multi-Paxos runs phase 1 once for the whole log, much like a Raft election, so each write takes one round trip.',
  ],
  followUp: {
    question: 'Can a proposer that knows nothing about x=1 overwrite it with a higher ballot?',
    change: {
      without: ['crash', 'y'],
      add: [
        kit.crash('p1-crashes', 100, 'p1'),
        kit.restart('p1-restarts', 120, 'p1'),
        kit.write('overwrite', 140, 'c1', 'x', 2),
      ],
    },
    steps: [
      {
        at: (story) => story.intervention('p1-crashes'),
        say: 'x=1 is chosen. Then p1 crashes and forgets it.',
        about: ['p1: crashed', 'a1/accepted: x=1'],
        why: 'A proposer saves only its last ballot number. The decision itself is stored on the acceptors.',
      },
      {
        at: (story) => findNote(story, 'prepares', { ballot: 2 }),
        say: 'p1 restarts, and Alice asks for x=2. p1 prepares the higher ballot #2.',
        about: ['p1/wants: x=2', 'p1>a1: #2'],
        why: 'p1 is now in the same position as any other proposer. It has to ask the acceptors before it may propose anything.',
      },
      {
        at: (story) => story.first('adopts'),
        say: 'This time the promises report x=1. p1 wants x=2, but must propose x=1 instead.',
        about: ['a1>p1: has x=1', 'p1/wants: x=2', 'p1/proposes: x=1'],
        why: 'A reported value may already be chosen, and a client may have acted on it. Raft refuses to elect a server that is behind, whereas Paxos lets it win and makes it adopt what it missed.',
        source: 'Lamport, Paxos Made Simple, §2.2',
      },
      {
        at: (story) => story.first('declined'),
        say: 'Ballot #2 chooses x=1 again, and Alice is told that x is already 1.',
        about: ['p1>c1: already x=1', 'a1/accepted: x=1 in #2'],
        why: 'Every later ballot goes through the same phase 1. The ballot number can keep rising, but the value stays.',
      },
    ],
    answer:
      'No. Its majority includes an acceptor that has the chosen value, and it must adopt that value. This is what phase 1 is for.',
  },
}
