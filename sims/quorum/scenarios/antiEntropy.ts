// Anti-entropy: a node misses a write while it is down, no hint is stored, and the key is never read. Its peers detect
// the stale value by comparing Merkle trees, and exchange only the leaf that differs.

import { breaks, count, crash, MS, type Row, restart, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { finalValueAt, firstNoteAt, noteAfter, preloadedTopology, valueAtRow } from './store.ts'

export const RESTART_US = 800 * MS

/** The row at which n3 restarts with the stale value, provided that the run has no reads. Otherwise null. */
function staleRestartRow(story: Story): Row | null {
  const row = story.intervention('back')
  const isUnread = story.history.every(({ f }) => f !== 'read')
  return row !== null &&
    valueAtRow(story, 'n3', row, 'x') === 1 &&
    valueAtRow(story, 'n1', row, 'x') === 2 &&
    isUnread
    ? row
    : null
}

const isExchanged = ({ fields }: StoryNote<'stored'>) => fields.why === 'exchange' && fields.key === 'x'

export const antiEntropy: Scenario = {
  id: 'quorum/anti-entropy',
  sim: 'quorum',
  title: 'Anti-entropy: who updates a replica that nobody reads?',
  blurb: 'A node was down during a write. No hint was kept for it, and nobody reads the key.',
  question: 'If n3 is back with an old value, and nobody reads it, how does it get the new one?',
  learnt:
    'Anti-entropy compares Merkle trees and exchanges only the differences, so replicas converge even on keys that are never read.',
  minutes: 3,
  after: 'quorum/two-operations',
  seed: '4',
  topology: preloadedTopology(5, 1, { w: 8, x: 1, y: 5, z: 9 }),
  settings: { hints: false, exchangeEveryUs: 300 * MS },
  rules: [],
  interventions: [
    crash('crash', 100, 'n3'),
    write('x2', 200, 'c1', 'x', 2, { to: 'n1' }),
    restart('back', 800, 'n3'),
  ],
  durationUs: 5_000 * MS,
  opensAt: (story) => story.at(90 * MS),
  press: { label: 'Crash n3', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.n === 3 ? story.at(90 * MS) : null),
      say: 'Four keys are stored on three replicas each, and all copies agree.',
      about: ['n1/data', 'n2/data', 'n3/data'],
      show: 'log',
    },
    { at: (story) => story.intervention('crash'), say: 'n3 crashes.', about: 'n3: crashed' },
    {
      at: (story) =>
        story.settings.hints === false
          ? firstNoteAt(story, 'writeDone', 'c1', 0, ({ row }) => !story.node('n3', row).up)
          : null,
      say: '{server} acknowledges {key}={value}. n3 misses the write, and hinted handoff is off.',
      about: ['{server}>{node}: OK', 'n3/data: x=1'],
    },
    {
      at: staleRestartRow,
      say: 'n3 restarts and still has x=1.',
      about: 'n3/data: x=1',
    },
    {
      at: (story) =>
        story.settings.n !== 3
          ? null
          : story.first(
              'treesDiffer',
              ({ node, fields }) => node === 'n3' || fields.peer === 'n3',
              RESTART_US,
            ),
      say: 'Anti-entropy: {node} and {peer} compare Merkle trees (hashes of their data). They differ in {count} of 4 branches.',
      about: ['{node}/data', '{peer}/data'],
      why: 'Each hash covers a range of keys. Equal hashes rule out a whole range, so the nodes descend only where they differ.',
    },
    {
      at: (story) =>
        story.settings.n === 3 ? firstNoteAt(story, 'stored', 'n3', RESTART_US, isExchanged) : null,
      say: '{node} gets {key}={value}. Only keys that differ were exchanged.',
      about: '{node}/data: {key}={value}',
      why: 'Anti-entropy runs on a timer. It therefore repairs even keys that nobody reads.',
      show: 'log',
    },
    {
      at: (story) =>
        noteAfter(story, firstNoteAt(story, 'stored', 'n3', RESTART_US, isExchanged), 'treesAgree'),
      say: '{node} and {peer} now have matching Merkle trees, which takes only one message to confirm.',
      about: ['{node}/data', '{peer}/data'],
    },
  ],
  predict: {
    at: staleRestartRow,
    question: 'n3 is back with x=1. No hint was kept, and nobody reads x. When does n3 get x=2?',
    options: [
      {
        text: 'Never, until somebody reads or writes x',
        feedback: 'That is true of read repair alone. Anti-entropy runs in the background.',
      },
      {
        text: 'Immediately: it catches up before it starts',
        feedback: 'n3 does not know that it missed a write until it compares Merkle trees.',
      },
      {
        text: 'When it next compares Merkle trees with n1 or n2',
        feedback: 'Matching hashes mean matching data, so only the differences are sent.',
      },
    ],
    answer: (story) => (firstNoteAt(story, 'stored', 'n3', RESTART_US)?.fields.why === 'exchange' ? 2 : null),
  },
  contrast: {
    say: 'The same crash, with Merkle trees that contain keys but not versions',
    change: { rules: ['digestsCountKeys'] },
    claims: [
      { ...breaks('converges', 'the replicas never converge'), about: 'n3/data: x=1' },
      {
        text: 'n3 compares Merkle trees with a peer. They have the same keys, so the trees match and n3 keeps x=1',
        about: 'n3/data: x=1',
        holds: (story) =>
          story.first(
            'treesAgree',
            ({ node, fields }) => node === 'n3' || fields.peer === 'n3',
            RESTART_US,
          ) !== null && finalValueAt(story, 'n3', 'x') === 1,
      },
    ],
    tradeoff: {
      title: 'Merkle trees must hash versions, or they miss stale values.',
      sides: [{ name: 'Hash keys and versions' }, { name: 'Hash keys only' }],
      rows: [
        (story) =>
          count(
            'Stale replicas at the end',
            ['n1', 'n2', 'n3'].filter((id) => finalValueAt(story, id, 'x') === 1).length,
            3,
          ),
      ],
    },
  },
}
