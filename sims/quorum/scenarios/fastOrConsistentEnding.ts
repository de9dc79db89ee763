// The control and interview questions of quorum/fast-or-consistent.

import { between, cut, duration, heal, MS, milliseconds, operation, read } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { at, tookUs } from './store.ts'

/** Excludes the version lookup, so that the result depends on W alone. */
const writeLatencyUs = (story: Story) => story.history[0]!.completedUs! - story.first('asked')!.atUs

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Quorums',
    prompt:
      'n3 is now 100 ms from n1. Which quorums let Alice read x=2 right after writing it? Times exclude the version lookup.',
    options: [
      { r: 1, w: 1, readAtMs: 118 },
      { r: 1, w: 2, readAtMs: 198 },
      { r: 2, w: 2, readAtMs: 278 },
      { r: 1, w: 3, readAtMs: 318 },
    ].map(({ r, w, readAtMs }) => ({
      label: `R=${r} W=${w}`,
      change: {
        settings: { r, w, giveUpAfterUs: 400 * MS },
        without: ['lag', 'read'],
        add: [
          at('nearer', 11, {
            kind: 'latency',
            links: between(['n1'], ['n3']),
            latency: { kind: 'constant', us: 100 * MS },
          }),
          read('reread', readAtMs, 'c1', 'x', { to: 'n3' }),
        ],
      },
    })),
    measure: (story) =>
      duration('Write plus read latency', writeLatencyUs(story) + tookUs(story.history[1]!)!),
    result(story) {
      const { r, w } = story.settings
      const readBack = story.history[1]!
      return {
        row: readBack.completedRow!,
        say: `R + W = ${r + w}. The write takes ${milliseconds(writeLatencyUs(story))} ms. Alice reads the ${readBack.result === 2 ? 'latest' : 'stale'} value, x=${readBack.result}, in ${milliseconds(tookUs(readBack)!)} ms.`,
        about: ['n3>c1', `n3/data: x=${readBack.result}`],
      }
    },
  },
  question: 'How would you choose N, R and W?',
  answer: [
    'With R + W > N, every read includes a replica that has the latest acknowledged write.',
    'I would start with three replicas and quorums of two, so that reads and writes both tolerate one slow or failed replica.',
    'Where stale data is acceptable, I would read from one replica and save a round trip.',
  ],
  followUp: {
    question: 'If a write misses its quorum, is it rolled back?',
    change: {
      without: ['read'],
      add: [
        cut('cut', 190, { name: 'Network partition', links: between(['n1', 'c1'], ['n2', 'n3']) }),
        heal('heal', 420, 'cut'),
        read('after', 430, 'c1', 'x', { to: 'n1' }),
      ],
    },
    steps: [
      {
        at: (story) => story.first('coordinatesPut'),
        say: 'A partition isolates n1 just before it stores x=2.',
        about: ['partition', 'n1/data: x=2', 'c1>n1: x=2'],
        why: 'Each replica stores a write as soon as it arrives. Unlike two-phase commit, there is no vote first.',
      },
      {
        at: (story) => operation(story, 'c1', 0)?.completedRow ?? null,
        say: 'Alice gets an error, but n1 keeps x=2.',
        about: ['n1>c1: no quorum', 'n1/data: x=2'],
        why: 'The error only says that too few replicas confirmed in time. n1 cannot know which of the others stored the write.',
      },
      {
        at: (story) => operation(story, 'c1', 1)?.completedRow ?? null,
        say: 'The partition heals, and Alice reads x=2: the write that failed.',
        about: 'n1>c1: x=2',
        why: 'A read returns the highest version that it finds. Nothing marks this one as failed.',
      },
    ],
    answer: 'No. An error means that the outcome is unknown, so make writes safe to retry.',
  },
}
