// Time travel: the log holds the full history, so the state as of any event can be rebuilt.

import { withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  balanceAt,
  balanceInLog,
  deposit,
  logOf,
  MS,
  operation,
  read,
  requestNoteOf,
  STEADY_LATENCY,
  tell,
  topology,
  withdraw,
} from './cluster.ts'

/** Whether the log holds exactly the four changes that the captions describe, in order. */
function hasExpectedLog(story: Story): boolean {
  const changes = logOf(story).map(({ kind, amount }) =>
    kind === 'deposited' ? amount : kind === 'withdrawn' ? -amount : 0,
  )
  return changes.join() === '100,-30,200,-150'
}

export const asOf: Scenario = {
  id: 'events/as-of',
  sim: 'events',
  title: 'Time travel: what was the balance on Monday?',
  blurb: 'A table holds the current balance. An event log can rebuild the balance at any earlier event.',
  question: 'Four events have changed x. Can you still find its value after the second?',
  learnt: 'An event log can rebuild the state after any event. A table has only the latest one.',
  minutes: 2,
  seed: '1',
  topology: topology(2, 2),
  settings: STEADY_LATENCY,
  unusedParts: ['keys seen'],
  rules: [],
  interventions: [
    deposit('e1', 50, 'c1', 100),
    withdraw('e2', 100, 'c1', 30),
    deposit('e3', 150, 'c1', 200),
    withdraw('e4', 200, 'c1', 150),
    tell('back', 350, 'r2', { name: 'rebuild', upTo: 2 }),
    read('then', 450, 'c2'),
    read('now', 450, 'c1'),
    tell('follow', 550, 'r2', { name: 'follow' }),
    read('again', 650, 'c2'),
  ],
  durationUs: 750 * MS,
  opensAt: (story) => story.intervention('e1'),
  press: { label: 'Append four events', does: 'next' },
  beats: [
    {
      at: (story) => requestNoteOf(story, 'e1'),
      say: '{node} deposits {amount}. This will be event 1 of the log.',
      about: '{node}>w: {amount}',
    },
    {
      at: (story) =>
        hasExpectedLog(story) ? story.first('appends', ({ fields }) => fields.offset === 4) : null,
      show: 'log',
      say: 'Four events have changed x: +100, −30, +200 and −150. It is 120 now.',
      about: ['w/log', 'w/balance: 120'],
    },
    {
      at: (story) => story.first('goesBack'),
      say: '{node} drops its read model, and replays the log up to event {upTo}.',
      about: 'r2/balance',
      why: 'The log stores changes instead of overwriting values. Every earlier state can still be computed.',
    },
    {
      at: (story) => {
        const stop = story.first('stands', ({ node }) => node === 'r2')
        return stop === null || !story.follows('rebuildsOnTop')
          ? null
          : withFields(stop, { balance: balanceAt(story, 'r2', stop.row) })
      },
      show: 'log',
      say: '{node} stops there: after {offset:events} x was {balance}.',
      about: ['r2/balance: {balance}', 'r2/applied: {offset}'],
      why: 'A balance is the sum of the events so far. Stopping early gives the balance at that point.',
    },
    {
      at: (story) =>
        story.first(
          'isShown',
          ({ node, row, fields }) =>
            story.follows('rebuildsOnTop') &&
            node === 'c2' &&
            fields.value !== balanceInLog(story, row) &&
            fields.server === 'r2',
        ),
      say: '{node} reads the historical balance from {server}: {key} was {value}.',
      about: '{server}>{node}: {value}',
    },
    {
      at: (story) => story.first('follows', ({ node }) => node === 'r2'),
      say: '{node} resumes consuming after event {offset}.',
      about: 'r2/committed offset: {offset}',
    },
    {
      at: (story) =>
        story.last(
          'isShown',
          ({ node, row, atUs, fields }) =>
            node === 'c2' && atUs > 550 * MS && fields.value === balanceInLog(story, row),
        ),
      say: '{node} reads the current balance again: {key} is {value}.',
      about: '{server}>{node}: {value}',
    },
  ],
  predict: {
    at: (story) => (hasExpectedLog(story) ? story.first('goesBack') : null),
    question: 'x is 120 now. r2 replays the log up to event 2. What does it show then?',
    options: [
      { text: '100', feedback: 'That was the balance after the first event.' },
      { text: '70', feedback: '100 deposited and 30 withdrawn: the balance after two events.' },
      { text: '120', feedback: 'That is the balance after all four events, but r2 stops after two.' },
    ],
    answer: (story) => (operation(story, 'c2', 0)?.result === 70 ? 1 : null),
  },
}
