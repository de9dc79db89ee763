// Command query responsibility segregation (CQRS): the write side keeps working when a read model stops.

import { labelNodes } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  balanceAt,
  balanceInLog,
  deposit,
  guaranteesHold,
  inDollars,
  isOk,
  LABELS,
  MS,
  operation,
  read,
  requestNoteOf,
  STEADY_LATENCY,
  STOP_MS,
  tell,
  topology,
  withdraw,
} from './cluster.ts'
import { projectorStopsEnding } from './endings.ts'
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

export const resultOf = (story: Story, client: string, nth: number) =>
  operation(story, client, nth)?.result ?? null

export const projectorStops: Scenario = {
  id: 'events/projector-stops',
  ending: projectorStopsEnding,
  unusedParts: ['applied', 'keys seen'],
  sim: 'events',
  title: 'CQRS: if the read model stops, what still works?',
  blurb: 'CQRS: writes and reads use different models. Then the read model stops receiving events.',
  question:
    'A bank shows balances from a copy of its data. If that copy stops updating, can Alice still use her account?',
  learnt:
    'With CQRS, writes continue while a read model is stopped. It serves stale reads, and catches up from the log.',
  minutes: 3,
  seed: '1',
  topology: labelNodes(topology(2, 2), { ...LABELS, r1: 'Read model A', r2: 'Read model B' }),
  settings: STEADY_LATENCY,
  rules: [],
  interventions: [
    deposit('first', 50, 'c1', 100),
    tell('stop', STOP_MS, 'r1', { name: 'stop' }),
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
  press: { label: 'Deposit $100', does: 'next' },
  beats: [
    {
      at: (story) => requestNoteOf(story, 'first'),
      say: '{node} deposits {amount:dollars} into account {key}. One server, the writer, records every change as an event in its log.',
      about: ['c1>w: {amount}', 'w/log'],
      why: 'Events are only appended, never changed. Any balance can be computed by replaying those events.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('applies', ({ node }) => node === 'r1'),
      say: 'A read model consumes the log to keep its own copy of the balance, for reads. Separating reads from writes like this is called CQRS.',
      about: ['w>r1', 'r1/balance', 'w/log'],
      why: 'Separate copies can serve reads without loading the writer. This split is called CQRS: command query responsibility segregation.',
    },
    {
      at: (story) => story.first('stops', ({ node }) => node === 'r1'),
      say: '{node} stops applying events, but still answers reads.',
      about: 'r1/status: stopped',
      why: 'A bad deployment or a malformed event can stop a consumer. Its database stays up, so readers see no error.',
    },
    {
      at: (story) => requestNoteOf(story, 'more'),
      say: '{node} deposits {amount:dollars} into the same account. The writer does not need the read models for that.',
      about: 'c2>w: {amount}',
      why: 'A write is complete once it is in the log. Each read model fetches it later, at its own pace.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => inDollars(story.first('staleRead', ({ fields }) => fields.client === 'c1')),
      say: 'Alice reads {shown}, a stale balance that is missing {count:events}.',
      about: ['r1>c1: {shown}', 'w/balance', 'r1/status: behind'],
      why: 'A read model answers from the events that it has applied. Checking with the writer on every read would defeat its purpose.',
      hidesOtherMessages: true,
    },
    {
      at: findWithdrawalAboveStaleRead,
      say: '{node} tries to withdraw {amount:dollars}, more than the balance she read.',
      about: ['c1>w: {amount}', 'r1/balance'],
      why: 'The account now has different balances on different nodes. The outcome depends on which copy makes the decision.',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        findWithdrawalAboveStaleRead(story) !== null && story.follows('trustsReadModel')
          ? story.first('isDone', ({ node, fields }) => node === 'c1' && fields.offset === 3)
          : null,
      say: 'The writer accepts it, because it validates against its own up-to-date state.',
      about: ['w/balance', 'w>c1: OK'],
      why: 'Every change passes through the writer, so its balance is current. A stale copy could reject a valid withdrawal or allow an overdraft.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => {
        const first = story.first('staleRead', ({ fields }) => fields.client === 'c1')
        if (first === null) return null
        return inDollars(
          story.first(
            'staleRead',
            ({ fields }) => fields.client === 'c1' && fields.shown === first.fields.shown,
            first.atUs + 1,
          ),
        )
      },
      say: 'Alice reads again and still sees {shown}. Read model A is now {count:events} behind the log: this is consumer lag.',
      about: ['r1>c1: {shown}', 'r1/status: {count:events} behind', 'w/balance'],
      why: 'Every write adds to the lag while the consumer is stopped. No request fails, so monitoring errors alone would miss this outage.',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        story.settings.reads === 'writer' ? null : story.first('follows', ({ node }) => node === 'r1'),
      say: '{node} resumes from its committed offset, {offset}: the saved number of the last event that it finished.',
      about: ['r1/committed offset: {offset}', 'w/log'],
      why: 'Reading a log does not remove its events. A consumer only has to remember its position to find everything that it missed.',
    },
    {
      at: (story) => {
        const resumed = story.first('follows', ({ node }) => node === 'r1')
        if (resumed === null || story.settings.reads === 'writer') return null
        return story.first(
          'applies',
          ({ node, row }) => node === 'r1' && balanceAt(story, node, row) === balanceInLog(story, row),
          resumed.atUs,
        )
      },
      say: '{node} catches up: the log kept the {count:events} written while it was stopped. Its balance now matches the writer’s.',
      about: ['w>r1', 'r1/events', 'w/log'],
      why: 'The same events in the same order produce the same balance. The outage delayed this copy, but lost nothing.',
      hidesOtherMessages: true,
    },
  ],
  predict: {
    at: findWithdrawalAboveStaleRead,
    question: 'Alice read $100, which is missing Bob’s deposit of $50. What happens when she withdraws $120?',
    options: [
      {
        text: 'It is rejected',
        feedback: 'That would happen if the writer asked the read model. It does not.',
      },
      { text: 'It succeeds', feedback: 'The writer sees both deposits in its log, so the balance is $150.' },
      { text: 'It waits for Read model A', feedback: 'The writer never waits for a read model.' },
    ],
    answer: (story) => (isOk(story, 'c1', 2) && story.follows('trustsReadModel') ? 1 : null),
  },
  contrast: {
    say: 'Now all reads go to the writer',
    about: 'w',
    why: 'The writer has every event as soon as it is accepted. Reading there avoids the lag, but leaves the read models unused.',
    change: { settings: { reads: 'writer' } },
    claims: [
      guaranteesHold,
      {
        text: 'No read was stale, but the writer had to serve them all',
        about: 'w>c1: x=$30',
        why: 'Reads and writes now compete for one node. Many systems send only the reads that must be current to the writer.',
        hidesOtherMessages: true,
        holds: (story) => story.count('staleRead') === 0,
      },
      {
        text: 'Alice has read $150 and then $30, both up to date',
        about: ['w>c1: x=$30', 'r1/balance: x=$100'],
        why: 'Read model A is as far behind as before. Nobody reads from it, so its lag is harmless.',
        hidesOtherMessages: true,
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
}
