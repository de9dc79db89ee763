// A read model is derived data, so it can be dropped and rebuilt from the log. The costs are the rebuild time and the
// partial results that readers see meanwhile.

import { count } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  by,
  deposit,
  guaranteesHold,
  history,
  MS,
  operation,
  read,
  requestNoteOf,
  STEADY_LATENCY,
  tell,
  topology,
} from './cluster.ts'

const EVENTS = 240

export const during = (story: Story) => Number(operation(story, 'c1', 1)?.result)
export const end = (story: Story) => story.first('rebuilt', by('r1'))

function isRebuilding(story: Story, intervention: string): boolean {
  const row = story.intervention(intervention)
  return row !== null && story.node('r1', row, 'projector').disk.isRebuilding
}

export const rebuild: Scenario = {
  id: 'events/rebuild',
  sim: 'events',
  title: 'Replay: if the read model is deleted, what is lost?',
  blurb: 'Its code had a bug, so it is rebuilt from the first event of the log.',
  question: 'r1 rebuilds its read model from 240 events. What do readers see until it is complete?',
  learnt:
    'In event sourcing, events are the source of truth, so a read model can be deleted and rebuilt from the log.',
  minutes: 3,
  seed: '1',
  topology: topology(2, 2, history(EVENTS)),
  settings: { ...STEADY_LATENCY, applyUs: 2 * MS, batch: 40 },
  unusedParts: ['keys seen'],
  rules: [],
  interventions: [
    read('before', 50, 'c1'),
    tell('drop', 100, 'r1', { name: 'rebuild' }),
    deposit('meanwhile', 250, 'c2', 10),
    read('during', 350, 'c1'),
    read('after', 900, 'c1'),
  ],
  durationUs: 1_000 * MS,
  opensAt: (story) => story.intervention('before'),
  press: {
    label: 'Read x at r1',
    does: 'next',
    when: (story) => requestNoteOf(story, 'before')?.fields.server === 'r1',
  },
  beats: [
    {
      at: (story) => requestNoteOf(story, 'before'),
      say: '{node} reads {key} from {server}, whose balances are derived from the 240 events in the log.',
      about: ['c1>r1', 'w/events: 240'],
    },
    {
      at: (story) => story.first('drops', by('r1')),
      say: '{node} begins to rebuild its read model from the log.',
      about: 'r1/status: replaying',
      why: 'A read model contains nothing that is not in the log. It can be deleted and computed again.',
    },
    {
      at: (story) =>
        story.first('takes', ({ node, fields }) => node === 'r1' && fields.count === fields.upTo),
      say: '{node} gets the first {count:events} of {end}.',
      about: ['w>r1', 'w/events: {end}'],
    },
    {
      at: (story) => (isRebuilding(story, 'meanwhile') ? requestNoteOf(story, 'meanwhile') : null),
      say: '{node} deposits {amount} during the rebuild. The writer is not affected.',
      about: '{node}>w: {amount}',
    },
    {
      at: (story) =>
        isRebuilding(story, 'during')
          ? story.first(
              'isShown',
              ({ node, fields }) => node === 'c1' && fields.value < 800 && fields.server === 'r1',
              350 * MS,
            )
          : null,
      say: '{node} reads {value}, because the replay is only partly complete.',
      about: ['r1>c1: {value}', 'r1/applied'],
      why: 'The rebuild uses the same model that serves reads. Readers see a balance from partway through the history.',
      hidesOtherMessages: true,
      showsAnswer: true,
    },
    {
      at: end,
      say: '{node} has rebuilt its read model from {upTo:events}.',
      about: 'r1/applied: {upTo}',
    },
    {
      at: (story) =>
        end(story) === null
          ? null
          : story.last(
              'isShown',
              ({ node, atUs, fields }) => node === 'c1' && atUs > 900 * MS && fields.value === 810,
            ),
      say: '{node} reads {value}: the original 800, plus 10 deposited during the rebuild.',
      about: 'r1>c1: {value}',
    },
  ],
  predict: {
    at: (story) => (isRebuilding(story, 'during') ? requestNoteOf(story, 'during') : null),
    question: 'In the middle of the rebuild c1 reads x, which was 800. What does it see?',
    options: [
      { text: '800', feedback: 'That would happen if the new read model were built alongside the old one.' },
      {
        text: 'Less',
        feedback: 'r1 answers from the unfinished new read model, which has only the older events.',
      },
      {
        text: 'Nothing',
        feedback: 'r1 answers with what it has. A reader cannot see that the read model is unfinished.',
      },
    ],
    answer: (story) => (during(story) < 800 ? 1 : null),
  },
  contrast: {
    say: 'Now r1 builds the new read model alongside the old one',
    change: { settings: { rebuild: 'beside' } },
    claims: [
      guaranteesHold,
      {
        text: 'During the rebuild, the old model still answers: c1 reads 800',
        about: 'r1>c1: 800',
        holds: (story) => during(story) === 800,
      },
      {
        text: 'The new model has replaced the old one',
        about: 'r1/balance',
        holds: (story) => operation(story, 'c1', 2)?.result === 810,
      },
    ],
    tradeoff: {
      title: 'Rebuilding side by side hides partial data, but needs a second copy.',
      sides: [
        { name: 'In place', chooseWhen: 'You can take the read model out of service while it rebuilds.' },
        { name: 'Side by side', chooseWhen: 'Reads must continue, and you have room for two copies.' },
      ],
      rows: [
        (story) => count('Balance read during the rebuild', during(story) || 0),
        (story) =>
          count(
            'Copies of the read model',
            story.node('r1', story.intervention('during') ?? 0, 'projector').disk.old === null ? 1 : 2,
          ),
      ],
      pictureAt: (story) => operation(story, 'c1', 1)?.completedRow ?? null,
    },
  },
}
