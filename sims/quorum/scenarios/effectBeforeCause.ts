// Wall-clock timestamps do not preserve causal order. c2 reads x=1 and then writes x=2 through a node whose clock is
// half a second slow. Ordered by wall clock, x=2 looks older and is discarded. Ordered by causal context, it supersedes
// x=1.

import { breaks, clientRows, MS, operation, read, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { at, firstNoteAt, preloadedTopology } from './store.ts'

const answerOf = (story: Story) => operation(story, 'c2', 1)
export const readBack = (story: Story) => operation(story, 'c2', 2)

/** The note recorded when c2 reads x=1 to get its causal context, just before it writes x=2. */
function findOverwriteStart(story: Story): StoryNote<'asked'> | null {
  return firstNoteAt(story, 'asked', 'c2', 0, ({ fields }) => fields.old === '1' && fields.value === '2')
}

export const effectBeforeCause: Scenario = {
  id: 'quorum/effect-before-cause',
  sim: 'quorum',
  title: 'Causal order: can an answer come before its question?',
  blurb: 'One clock is half a second behind. A client reads a value and replaces it: which write is newer?',
  question: 'c2 reads x=1 and then writes x=2. Can a replica mistake x=2 for the older write?',
  learnt: 'Causal order needs no clock: each version records which versions it replaces.',
  minutes: 4,
  seed: '5',
  topology: preloadedTopology(3, 2, { x: 0 }),
  settings: {},
  rules: [],
  interventions: [
    at('skew', 100, { kind: 'clock', node: 'n2', offsetUs: -500 * MS, driftPpm: 0 }),
    write('question', 700, 'c1', 'x', 1, { to: 'n1' }),
    read('read', 900, 'c2', 'x', { to: 'n2' }),
    write('answer', 1_000, 'c2', 'x', 2, { to: 'n2' }),
    read('look', 1_300, 'c2', 'x', { to: 'n2' }),
  ],
  durationUs: 1_800 * MS,
  opensAt: (story) => story.at(690 * MS),
  press: { label: 'Let c1 write x=1', does: 'next' },
  beats: [
    {
      at: (story) => (story.intervention('skew') === null ? null : story.at(690 * MS)),
      say: 'n2’s clock is half a second slow.',
      about: 'n2',
    },
    {
      at: (story) => firstNoteAt(story, 'writeDone', 'c1'),
      say: '{node} posts a question by writing {key}={value} to {server}.',
      about: '{server}/data: {key}={value}',
    },
    {
      at: (story) => firstNoteAt(story, 'readDone', 'c2', 0, ({ fields }) => fields.value === '1'),
      say: '{node} reads {key}={value} at {server}.',
      about: '{server}>{node}: {key}={value}',
    },
    {
      at: findOverwriteStart,
      say: '{node} answers by overwriting {key}={old} with {value}. The new version records which version it replaces.',
      about: 'c2>n2: x=2',
      why: 'The client reads the current version before it writes. It then gives its own write a higher number.',
    },
    {
      at: (story) =>
        story.follows('trustsClock') && findOverwriteStart(story) !== null
          ? firstNoteAt(story, 'writeDone', 'c2', 0, ({ fields }) => fields.value === '2')
          : null,
      say: '{node} gets an OK. Every replica can see that {key}=2 comes after {key}=1, whatever the clocks say.',
      about: 'n2/data: x=2 v3',
      why: 'Replicas compare version numbers. No clock took part in choosing them, so skew cannot reverse the order.',
    },
    {
      at: (story) =>
        findOverwriteStart(story) === null
          ? null
          : firstNoteAt(story, 'readDone', 'c2', 1_300 * MS, ({ fields }) => fields.value === '2'),
      say: '{node} reads {value}. The order comes from what c2 had seen, not from a clock.',
      about: '{server}>{node}: {value}',
    },
  ],
  predict: {
    at: (story) => (story.intervention('skew') === null ? null : findOverwriteStart(story)),
    question:
      'c2 reads x=1, then writes x=2 through a node whose clock is half a second slow. What happens to x=2?',
    options: [
      {
        text: 'It looks older than x=1 and is dropped',
        feedback: 'That would happen with wall-clock timestamps. This store uses logical versions.',
      },
      {
        text: 'It replaces x=1',
        feedback: 'The order comes from what c2 had seen, not from the time of day.',
      },
      {
        text: 'Both are kept',
        feedback: 'Only concurrent writes conflict, and c2 had already read x=1.',
      },
    ],
    answer: (story) => (readBack(story)?.result === 2 && story.follows('trustsClock') ? 1 : null),
  },
  contrast: {
    say: 'The same clock skew, but writes are ordered by wall-clock timestamps',
    change: { rules: ['trustsClock'] },
    claims: [
      {
        ...breaks('noLostWrite', 'x=2 gets an earlier timestamp than x=1 and is discarded'),
        about: ['c2/status: lost', 'n2/data: x=1'],
      },
      {
        text: 'c2 got an OK but reads x=1',
        about: 'n2>c2: x=1',
        holds: (story) => answerOf(story)?.outcome === 'ok' && readBack(story)?.result === 1,
      },
    ],
    tradeoff: {
      title: 'Logical versions preserve causal order. Wall clocks do not.',
      sides: [{ name: 'Logical versions' }, { name: 'Wall-clock timestamps' }],
      rows: [clientRows.lostWrites, clientRows.staleReads],
    },
  },
}
