// The control and interview questions of multileader/intro.

import { by, clientRows, MS, write } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { firstReplyNote } from './shared.ts'

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Clock skew',
    prompt:
      'After Alice’s write, Bob writes five times, 50 ms apart. Move EU’s clock ahead, and count his lost writes.',
    options: [0, 50, 100, 150, 200, 250, 300].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: {
        without: ['skew', 'x3', 'read'],
        add: [
          { id: 'offset', atUs: 140 * MS, do: { kind: 'clock', node: 'EU', offsetUs: ms * MS, driftPpm: 0 } },
          ...[3, 4, 5, 6, 7].map((x) => write(`w${x}`, 120 + 50 * x, 'Bob', 'x', x)),
        ],
      },
    })),
    measure: clientRows.lostWrites,
    result(story) {
      const last = story.last('discards', by('US'))
      return {
        row: firstReplyNote(story, 'Bob', last?.fields.change ?? 'x=7')!.row,
        say:
          last === null
            ? 'The skew is smaller than the gap after Alice’s write, so US discards nothing.'
            : `US discards ${story.count('discards', by('US'))} of Bob’s writes: all that come before its clock reaches ${last.fields.otherStamp}.`,
        about: ['US>Bob: OK', 'US'],
      }
    },
  },
  question: 'Two regions accept writes to the same key. How do you resolve conflicts?',
  answer: [
    'Last write wins is simple and converges, but it drops writes silently, and clock skew can make it drop the newest.',
    'Logical clocks remove the dependence on time, but still keep only one of two concurrent writes.',
    'If every write matters, I would give each key one home region, or use a data type that merges.',
  ],
  followUp: {
    question: 'With Lamport clocks, can a write still be lost?',
    change: {
      settings: { resolution: 'lamport' },
      without: ['skew', 'x3'],
      add: [write('concurrent', 195, 'Bob', 'x', 3)],
    },
    steps: [
      {
        at: (story) => firstReplyNote(story, 'Bob', 'x=3'),
        say: 'Alice writes x=2 and Bob writes x=3, before either region hears from the other.',
        about: ['EU/value: x=2', 'US/value: x=3'],
        why: 'Writes that have not seen each other are called concurrent. Neither one is meant to replace the other.',
      },
      {
        at: (story) => story.first('breaksTie', by('EU')),
        say: 'Both writes are stamped L2, so the region name breaks the tie.',
        about: ['EU/latest writes: L2', 'EU/status: tie-break'],
        why: 'Both counters stood at 1. The tie-break is arbitrary, but every region applies the same one.',
      },
      {
        at: (story) => firstReplyNote(story, 'Bob', 'read x', 'x=3'),
        say: 'Both regions hold x=3. Alice got an OK, but her write is lost.',
        about: ['Alice/status: lost', 'EU/value: x=3'],
        why: 'A single counter puts all writes in one order. It cannot show that two of them were concurrent.',
      },
    ],
    answer:
      'Yes. Last write wins always drops one of two concurrent writes. To keep both, you must detect the conflict and merge them.',
  },
}
