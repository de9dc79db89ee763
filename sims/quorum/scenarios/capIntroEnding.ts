// The control and interview questions of quorum/cap-intro.

import { clientRows, heal, milliseconds, operation, read, write } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'

export const CUT_MS = 400

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Partition length',
    prompt: 'Alice now reads from n1 every 250 ms. Lengthen the partition, and count her stale reads.',
    options: [100, 400, 650, 900, 1_150].map((ms) => ({
      label: `${milliseconds(ms * 1000)} ms`,
      value: ms,
      change: {
        without: ['before', 'read', 'heal'],
        add: [
          heal('repair', CUT_MS + ms),
          ...[550, 800, 1_050, 1_300].map((atMs) => read(`read${atMs}`, atMs, 'Alice', 'x')),
        ],
      },
    })),
    measure: clientRows.staleReads,
    result(story) {
      const stale = story.truth.wrong.at(-1)
      const shown = stale === undefined ? operation(story, 'Alice')! : story.history[stale.operation]!
      return {
        row: shown.completedRow!,
        say:
          stale === undefined
            ? 'The partition heals before Alice reads, so she never notices it.'
            : `Alice still reads x=1 when it is ${milliseconds(stale.behindUs!)} ms out of date. n1 catches up only after the partition heals.`,
        about: ['n1>Alice', 'n1'],
      }
    },
  },
  question: 'Explain the CAP theorem. Which side would you choose?',
  answer: [
    'During a network partition, an isolated server must either keep serving, which risks stale reads and conflicting writes, or refuse requests.',
    'I cannot rule out partitions, so I choose per operation, by what a wrong answer would cost.',
    'A feed stays available and catches up later, while a seat reservation returns an error rather than sell a seat twice.',
  ],
  followUp: {
    question: 'What if Alice also writes during the partition?',
    change: {
      without: ['read'],
      add: [write('x3', 700, 'Alice', 'x', 3), read('after', 1_400, 'Alice', 'x')],
    },
    steps: [
      {
        at: (story) => operation(story, 'Bob', 1)?.completedRow ?? null,
        say: 'During the partition, Bob writes x=2 on his side.',
        about: ['n2/data: x=2', 'n3/data: x=2'],
        hidesOtherMessages: true,
        why: 'His side has two of the three replicas. That is enough to confirm a write.',
      },
      {
        at: (story) => operation(story, 'Alice', 1)?.completedRow ?? null,
        say: 'Alice writes x=3 to n1 and also gets an OK. The two sides now disagree.',
        about: ['n1/data: x=3', 'n2/data: x=2', 'n1>Alice: OK'],
        hidesOtherMessages: true,
        why: 'Availability covers writes too. Neither writer saw the other’s value, so both writes are version 2.',
      },
      {
        at: (story) => operation(story, 'Alice', 2)?.completedRow ?? null,
        say: 'The partition heals, and the replicas settle on x=2. Alice’s write is lost, although she got an OK.',
        about: ['n1>Alice: x=2', 'n1/data: x=2'],
        hidesOtherMessages: true,
        why: 'This store keeps one value per key, and breaks a tie by the writer’s name. It could instead keep both values and let the application combine them.',
      },
    ],
    answer: 'Both sides accept writes, so they can conflict. An AP design must drop one or merge them.',
  },
}
