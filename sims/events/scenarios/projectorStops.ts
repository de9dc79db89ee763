// Command query responsibility segregation (CQRS): the write side keeps working when a read model stops.

import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  balanceInLog,
  deposit,
  guaranteesHold,
  isOk,
  MS,
  operation,
  read,
  requestNoteOf,
  STEADY_LATENCY,
  shownAt,
  tell,
  topology,
  withdraw,
} from './cluster.ts'
import { occurrences, staleReads } from './tradeoffs.ts'

/**
 * Returns c1's withdrawal request if the amount is more than the stale balance that c1 read, but c2's deposit covers
 * it. Otherwise returns null.
 */
function findWithdrawalAboveStaleRead(story: Story): StoryNote | null {
  const withdrawal = requestNoteOf(story, 'take')
  const isShort = resultOf(story, 'c1', 1) === 100 && isOk(story, 'c2', 0)
  return withdrawal !== null && isShort && balanceInLog(story, withdrawal.row) === 150 ? withdrawal : null
}

const resultOf = (story: Story, client: string, nth: number) => operation(story, client, nth)?.result ?? null

export const projectorStops: Scenario = {
  id: 'events/projector-stops',
  sim: 'events',
  title: 'CQRS: if the read model stops, what still works?',
  blurb: 'CQRS: writes and reads use different models. Then the read model stops receiving events.',
  question: 'The read model r1 gets no new events. Can c1 still write, and what does it read?',
  learnt:
    'With CQRS, writes continue while a read model is stopped. It serves stale reads, and catches up from the log.',
  minutes: 3,
  seed: '1',
  topology: topology(2, 2),
  settings: STEADY_LATENCY,
  rules: [],
  interventions: [
    deposit('first', 50, 'c1', 100),
    tell('stop', 200, 'r1', { name: 'stop' }),
    deposit('more', 300, 'c2', 50),
    read('old', 400, 'c1'),
    read('new', 400, 'c2'),
    withdraw('take', 500, 'c1', 120),
    read('older', 600, 'c1'),
    tell('follow', 800, 'r1', { name: 'follow' }),
    read('at-last', 900, 'c1'),
  ],
  durationUs: 1_000 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Deposit 100', does: 'next' },
  beats: [
    {
      at: (story) => requestNoteOf(story, 'first'),
      say: '{node} asks the writer {server} to add {amount} to account {key}.',
    },
    {
      at: (story) => story.first('applies', ({ node }) => node === 'r1'),
      show: 'log',
      say: '{node} applies event {upTo} to its own copy of the balances, the read model.',
    },
    {
      at: (story) => story.first('stops', ({ node }) => node === 'r1'),
      say: '{node} stops applying events. Its read model still answers reads.',
    },
    {
      at: (story) => requestNoteOf(story, 'more'),
      say: '{node} deposits {amount}. The writer does not need the read models for that.',
    },
    {
      at: (story) => story.first('staleRead', ({ fields }) => fields.client === 'c1'),
      show: 'log',
      say: '{client} reads {shown}, a stale value that is missing {count:events}.',
    },
    {
      at: findWithdrawalAboveStaleRead,
      say: '{node} tries to withdraw {amount}, more than the balance it read.',
    },
    {
      at: (story) =>
        findWithdrawalAboveStaleRead(story) !== null && story.follows('trustsReadModel')
          ? story.first('isDone', ({ node, fields }) => node === 'c1' && fields.offset === 3)
          : null,
      say: 'The writer accepts it, because it validates against its own up-to-date state.',
    },
    {
      at: (story) =>
        story.settings.reads === 'writer' ? null : story.first('follows', ({ node }) => node === 'r1'),
      say: '{node} resumes consuming from its saved offset, {offset}.',
    },
    {
      at: (story) =>
        story.last(
          'isShown',
          ({ node, row, atUs, fields }) =>
            story.settings.reads !== 'writer' &&
            node === 'c1' &&
            atUs > 800 * MS &&
            fields.value === balanceInLog(story, row),
        ),
      say: '{node} reads the current balance from {server}: {key} is {value}. The log kept every event.',
    },
  ],
  predict: {
    at: findWithdrawalAboveStaleRead,
    question: 'c1 read 100, which is missing c2’s deposit of 50. What happens when it withdraws 120?',
    options: [
      {
        text: 'It is rejected',
        feedback: 'That would happen if the writer asked the read model. It does not.',
      },
      { text: 'It succeeds', feedback: 'The writer sees both deposits in its log, so the balance is 150.' },
      { text: 'It waits for r1', feedback: 'The writer never waits for a read model.' },
    ],
    answer: (story) => (isOk(story, 'c1', 2) && story.follows('trustsReadModel') ? 1 : null),
  },
  contrast: {
    say: 'Now all reads go to the writer',
    change: { settings: { reads: 'writer' } },
    claims: [
      guaranteesHold,
      {
        text: 'No read was stale, but the writer had to serve them all',
        holds: (story) => story.count('staleRead') === 0,
      },
      {
        text: 'c1 has read 150 and then 30, both up to date',
        holds: (story) => resultOf(story, 'c1', 1) === 150 && resultOf(story, 'c1', 3) === 30,
      },
    ],
    tradeoff: {
      title: 'Read models take load off the writer, but can serve stale data.',
      sides: [
        {
          name: 'Read from read models',
          chooseWhen: 'Reads far outnumber writes, and may be slightly stale.',
        },
        {
          name: 'Read from the writer',
          chooseWhen: 'Reads must be current, and the writer has spare capacity.',
        },
      ],
      rows: [staleReads, occurrences('Reads served by the writer', 'writerShows')],
      pictureAt: (story) => operation(story, 'c1', 1)?.completedRow ?? null,
    },
  },
  claims: [
    guaranteesHold,
    {
      text: 'Every write is done',
      holds: (story) => isOk(story, 'c1', 0) && isOk(story, 'c2', 0) && isOk(story, 'c1', 2),
    },
    {
      text: 'c1 reads 100 twice, which is old',
      holds: (story) => resultOf(story, 'c1', 1) === 100 && story.count('staleRead') === 2,
    },
    { text: 'c2 reads 150 at the other model', holds: (story) => resultOf(story, 'c2', 1) === 150 },
    {
      text: 'In the end r1 shows 30',
      holds: (story) => shownAt(story, 'r1') === 30 && resultOf(story, 'c1', 4) === 30,
    },
  ],
}
