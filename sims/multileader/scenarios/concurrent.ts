// Version vectors distinguish an overwrite from a conflict. Lamport timestamps treat both alike, and lose a write.

import { by, clientRows, count, guaranteesHold, MS, read, write } from '../../../src/kit/index.ts'
import type { Measure, Story } from '../system.ts'
import {
  defineLesson,
  firstChangeNote,
  firstReplyNote,
  forVariant,
  ifRegionsHold,
  laterMoment,
  onlyWithResolution,
  usesResolution,
} from './shared.ts'

const ordered = (story: Story) =>
  ifRegionsHold(story, firstChangeNote(story, 'EU', 'overwrites', 'x=2'), 'x', 'x=2')

const diverged = (story: Story) =>
  ordered(story) &&
  ifRegionsHold(
    story,
    laterMoment(firstReplyNote(story, 'Alice', 'x=3'), firstReplyNote(story, 'Bob', 'x=4')),
    'x',
    'x=3',
    'x=4',
  )

export const conflict = (story: Story) =>
  diverged(story) &&
  ifRegionsHold(
    story,
    laterMoment(story.first('conflict', by('EU')), story.first('conflict', by('US'))),
    'x',
    'x=3|4',
  )

const tie = (story: Story) =>
  diverged(story) &&
  ifRegionsHold(
    story,
    laterMoment(
      firstChangeNote(story, 'EU', 'breaksTie', 'x=4'),
      firstChangeNote(story, 'US', 'breaksTie', 'x=4'),
    ),
    'x',
    'x=4',
  )

const clockSize: Measure = (story) =>
  count('Counters per version', story.last('accepts')?.fields.stamp.split(',').length ?? null)

export const concurrent = defineLesson('concurrent', {
  title: 'Were two writes concurrent or ordered?',
  blurb:
    'One write follows another, and then two happen independently. Version vectors can tell the difference.',
  question: 'How can a region tell an overwrite from a conflict?',
  learnt:
    'Two writes are concurrent if neither vector includes the other. Version vectors detect that, but the application has to resolve the conflict.',
  after: 'multileader/intro',
  settings: { resolution: 'siblings' },
  interventions: [
    write('x1', 20, 'Alice', 'x', 1),
    write('x2', 130, 'Bob', 'x', 2),
    write('x3', 250, 'Alice', 'x', 3),
    write('x4', 252, 'Bob', 'x', 4),
    read('read', 380, 'Alice'),
    write('x5', 470, 'Alice', 'x', 5),
  ],
  durationUs: 600 * MS,
  beats: [
    ...onlyWithResolution('siblings', [
      {
        at: (story) => story.at(0),
        say: 'Each write carries a version vector: how many writes its region has seen from [EU, US].',
        about: ['EU/vector', 'US/vector'],
      },
      {
        at: (story) => ifRegionsHold(story, firstChangeNote(story, 'US', 'applies', 'x=1'), 'x', 'x=1'),
        show: 'sequence',
        say: 'Alice’s x=1 is EU’s first write, so it reaches US with the vector {vector}.',
        about: 'EU>US: {vector}',
      },
      {
        at: ordered,
        show: 'sequence',
        say: 'Bob’s x=2 carries {stamp}, which includes {otherStamp}. The writes are ordered, so x=2 replaces x=1.',
        about: 'EU/latest writes: {stamp}',
      },
      {
        at: diverged,
        say: 'Now Alice writes x=3 and Bob writes x=4, before either region hears from the other.',
        about: ['EU/value: x=3', 'US/value: x=4'],
      },
      {
        at: conflict,
        show: 'sequence',
        showsAnswer: true,
        say: 'Neither {stamp} nor {otherStamp} includes the other. The writes are concurrent, so both are kept as siblings.',
        about: ['EU/latest writes: {stamp}', 'EU/status: siblings'],
        why: 'Each vector is ahead in one position. That proves that neither writer had seen the other’s value.',
      },
      {
        at: (story) => conflict(story) && firstReplyNote(story, 'Alice', 'read x', 'x=3|4'),
        say: 'Alice reads both values, and her application has to resolve the conflict.',
        about: 'EU>Alice: x=3',
      },
      {
        at: (story) =>
          conflict(story) &&
          ifRegionsHold(story, firstChangeNote(story, 'US', 'overwrites', 'x=5'), 'x', 'x=5'),
        show: 'sequence',
        say: 'She writes x=5. Its vector {stamp} includes both siblings, so it replaces them.',
        about: 'US/latest writes: {stamp}',
        why: 'EU had both siblings when it accepted this write. Its vector is at least as high as theirs in every position.',
      },
    ]),
    ...forVariant(
      onlyWithResolution('lamport', [
        {
          at: ordered,
          show: 'sequence',
          say: 'Ordered writes still work: x=2 has {stamp}, so it replaces x=1 with {otherStamp}.',
          about: 'EU/latest writes: {stamp}',
        },
        {
          at: diverged,
          show: 'sequence',
          say: 'x=3 and x=4 are concurrent, but a single counter cannot show that.',
          about: ['EU/value: x=3', 'US/value: x=4'],
        },
        {
          at: tie,
          say: 'Both have {stamp}, so the region name breaks the tie.',
          about: ['EU/latest writes: {stamp}', 'EU/status: tie-break'],
        },
        {
          at: (story) => tie(story) && firstReplyNote(story, 'Alice', 'read x', 'x=4'),
          say: 'Alice reads x=4, with no sign that there was a conflict.',
          about: 'EU>Alice: x=4',
        },
      ]),
    ),
  ],
  predict: {
    at: diverged,
    question: 'The two writes are about to cross. What will each region hold?',
    options: [
      {
        text: 'x=4, the later write',
        feedback: 'Vectors record what a write has seen, not when it happened. x=4 has not seen x=3.',
      },
      {
        text: 'Its own value',
        feedback: 'Both regions compare the same two vectors, so they reach the same result.',
      },
      {
        text: 'Both values',
        feedback: 'Each vector is ahead in one position, so neither write may replace the other.',
      },
    ],
    answer: (story) => (usesResolution(story, 'siblings') && conflict(story) ? 2 : null),
  },
  contrast: {
    say: 'Now with Lamport timestamps and last write wins',
    change: { settings: { resolution: 'lamport' } },
    claims: [
      guaranteesHold,
      {
        text: 'The acknowledged write x=3 is lost',
        about: 'EU/status: x=3 discarded',
        holds: (story) => tie(story) !== null && story.count('writeLost') === 1,
      },
    ],
    tradeoff: {
      title: 'Version vectors expose a conflict. Lamport timestamps hide it.',
      sides: [
        {
          name: 'Version vectors',
          chooseWhen: 'No write may be lost, and the application can merge siblings.',
          systems: 'Riak',
        },
        {
          name: 'Lamport timestamps',
          chooseWhen: 'Reads need a single value, and either concurrent write is an acceptable winner.',
        },
      ],
      rows: [clientRows.lostWrites, clientRows.conflictingReads, clockSize],
      pictureAt: (story) => story.first('answered', ({ fields }) => fields.change === 'read x')?.row ?? null,
    },
  },
})
