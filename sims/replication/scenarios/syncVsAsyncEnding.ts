// The control and interview questions of replication/sync-vs-async.

import { by, clientRows, heal, MS, operation, restart, write } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Replication lag',
    prompt:
      'Back to async: Alice writes every 30 ms until n1 crashes. Raise the lag, and watch how many writes only n1 has.',
    options: [5, 40, 70, 100, 130, 160].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: {
        settings: { shipDelayUs: (ms - 5) * MS },
        without: ['distance', 'cut', 'x2'],
        add: [2, 3, 4, 5, 6, 7].map((x) => write(`w${x}`, 330 + 30 * x, 'c1', 'x', x)),
      },
    })),
    measure: clientRows.lostWrites,
    result: (story) => {
      const last = story.history.at(-1)!
      return {
        row: last.completedRow!,
        say: `Alice got an OK for x=7. After the failover she reads x=${last.result}.`,
        about: [`n2>c1: ${last.result}`, 'n1', 'n2'],
      }
    },
  },
  question: 'Would you replicate this database synchronously or asynchronously?',
  answer: [
    'Asynchronous replication keeps writes fast, but a failover loses whatever the replica has not received yet.',
    'Synchronous replication keeps acknowledged writes if one server fails, but adds a round trip and blocks until an unreachable replica returns or is removed.',
    'For payments I would wait for one of two replicas, and for data such as view counts I would replicate asynchronously.',
  ],
  followUp: {
    question: 'x=2 is still on n1’s disk. Does it come back when n1 restarts?',
    change: {
      without: ['read'],
      add: [
        write('x3', 950, 'c1', 'x', 3, { to: 'n2' }),
        heal('repair', 990, 'cut'),
        restart('restart', 1_000, 'n1'),
      ],
    },
    steps: [
      {
        at: (story) => operation(story, 'c1', 2)?.completedRow ?? null,
        say: 'After the failover, Alice writes x=3. The two logs now have different second entries.',
        about: ['n1/log: x=2', 'n2/log: x=3'],
        hidesOtherMessages: true,
        why: 'n2 never heard of x=2. It gives the same log position to the next write.',
      },
      {
        at: (story) => story.intervention('restart'),
        say: 'The link is repaired, and n1 restarts with x=2 on its disk.',
        about: 'n1/log: x=2',
        hidesOtherMessages: true,
        why: 'A crash erases memory, but not the log. However, n1 is no longer the primary, so it must rejoin as a replica.',
      },
      {
        at: (story) => story.first('dropped', by('n1')),
        say: 'n1 deletes x=2 to match the new primary. The last copy is gone.',
        about: ['n1/log', 'n2/log: x=3'],
        hidesOtherMessages: true,
        why: 'Clients have already acted on a history without x=2. Inserting it now could contradict what they read and wrote.',
        source: 'PostgreSQL manual, “pg_rewind”',
      },
    ],
    answer:
      'No. The old primary discards it when it rejoins. To recover such writes, save its log first and reconcile them by hand.',
  },
}
