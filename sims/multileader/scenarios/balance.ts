// A counter CRDT never loses an update, but it cannot enforce a lower bound. Enforcing a bound requires coordination.

import {
  clientRows,
  count,
  guaranteesHold,
  heal,
  MS,
  requestLatencyRow,
  tell,
} from '../../../src/kit/index.ts'
import { BALANCE } from '../protocol/writes.ts'
import type { Story } from '../system.ts'
import {
  atIntervention,
  defineLesson,
  firstChangeNote,
  firstReplyNote,
  forVariant,
  ifRegionsHold,
  laterMoment,
  onlyWithResolution,
  partition,
  usesResolution,
} from './shared.ts'

const isLocal = (story: Story) => story.settings.withdrawals === 'local'

const exchanged = (story: Story, eu: string, us: string, balance: string) =>
  isLocal(story)
    ? ifRegionsHold(
        story,
        laterMoment(
          firstChangeNote(story, 'US', 'merges', `withdraw ${eu}`),
          firstChangeNote(story, 'EU', 'merges', `withdraw ${us}`),
        ),
        BALANCE,
        balance,
      )
    : null

const summed = (story: Story) => exchanged(story, '$10', '$20', '$70')
const aliceWithdrew = (story: Story) =>
  ifRegionsHold(story, firstReplyNote(story, 'Alice', 'withdraw $50'), BALANCE, '$20', '$70')
const bobWithdrew = (story: Story) =>
  aliceWithdrew(story) &&
  ifRegionsHold(story, firstReplyNote(story, 'Bob', 'withdraw $60'), BALANCE, '$20', '$10')
export const overdrawn = (story: Story) => bobWithdrew(story) && exchanged(story, '$50', '$60', '−$40')
const timedOut = (story: Story) =>
  firstChangeNote(story, 'US', 'forwards', 'withdraw $60') &&
  firstChangeNote(story, 'Bob', 'gaveUp', 'withdraw $60')
const settled = (story: Story) =>
  timedOut(story) &&
  ifRegionsHold(story, firstChangeNote(story, 'US', 'merges', 'withdraw $50'), BALANCE, '$20')

const withdraw = (atMs: number, client: string, value: number) =>
  tell(`withdraw-${value}`, atMs, client, { name: 'withdraw', value })

export const balance = defineLesson('balance', {
  title: 'Can a CRDT prevent an overdraft?',
  blurb:
    'The balance is a counter CRDT, and each region checks it before a withdrawal. Then the network splits.',
  question: 'Is convergence enough to keep a balance above zero?',
  learnt:
    'A CRDT guarantees that replicas converge, not that the result is valid. An invariant such as a non-negative balance requires coordination.',
  after: 'multileader/cart',
  settings: { resolution: 'crdt', workload: 'balance', clientRetries: 0 },
  interventions: [
    withdraw(20, 'Alice', 10),
    withdraw(22, 'Bob', 20),
    partition(250),
    withdraw(300, 'Alice', 50),
    withdraw(500, 'Bob', 60),
    heal('heal', 900, 'partition'),
  ],
  durationUs: 1_300 * MS,
  beats: [
    ...onlyWithResolution('crdt', [
      {
        at: (story) => story.at(0),
        say: 'Alice and Bob share an account with $100. The balance is a counter CRDT.',
        about: ['EU/balance: $100', 'US/balance: $100'],
      },
      {
        at: (story) =>
          ifRegionsHold(
            story,
            laterMoment(
              firstReplyNote(story, 'Alice', 'withdraw $10'),
              firstReplyNote(story, 'Bob', 'withdraw $20'),
            ),
            BALANCE,
            '$90',
            '$80',
          ),
        say: 'Alice withdraws $10 while Bob withdraws $20, each in their own region.',
        about: ['EU/balance: $90', 'US/balance: $80'],
      },
      {
        at: summed,
        say: 'Subtractions commute, so both regions reach $70 and no update is lost.',
        about: ['EU/balance: $70', 'US/balance: $70'],
        why: 'The regions exchange operations instead of balances. Their sum is the same in any order.',
      },
      {
        at: (story) => summed(story) && atIntervention(story, 'partition'),
        say: 'A partition separates the regions. Each checks withdrawals against its own copy.',
        about: 'partition',
      },
      {
        at: (story) => summed(story) && aliceWithdrew(story),
        say: 'EU sees $70, so it lets Alice withdraw $50.',
        about: 'EU/latest writes: $50',
      },
      {
        at: bobWithdrew,
        showsAnswer: true,
        say: 'US still sees $70, so it lets Bob withdraw $60.',
        about: 'US/latest writes: $60',
      },
      {
        at: overdrawn,
        say: 'The partition heals, and both regions converge on −$40, although each check passed.',
        about: ['EU/balance: −$40', 'US/balance: −$40'],
        why: 'Each region checked a balance that lacked the other’s withdrawal. A merge cannot reject money that has already been paid out.',
      },
    ]),
    ...forVariant(
      onlyWithResolution('crdt', [
        {
          at: (story) => firstChangeNote(story, 'US', 'forwards', 'withdraw $20'),
          say: 'US forwards Bob’s withdrawal to EU, the home region of the account.',
          about: 'US>EU: $20',
        },
        {
          at: (story) =>
            firstChangeNote(story, 'US', 'forwards', 'withdraw $20') &&
            firstReplyNote(story, 'Bob', 'withdraw $20'),
          say: 'Bob gets his OK only after a round trip between the regions.',
          about: 'US>Bob: OK',
        },
        {
          at: (story) => (isLocal(story) ? null : aliceWithdrew(story)),
          say: 'During the partition, Alice can still withdraw $50 in the home region.',
          about: 'EU/latest writes: $50',
        },
        {
          at: timedOut,
          say: 'Bob’s request for $60 gets no reply from the home region, so it times out.',
          about: 'Bob/status: timed out',
        },
        {
          at: settled,
          say: 'The partition heals, and both regions hold $20.',
          about: ['EU/balance: $20', 'US/balance: $20'],
        },
      ]),
    ),
  ],
  predict: {
    at: (story) => summed(story) && aliceWithdrew(story),
    question: 'Only $20 is left, and Bob asks US for $60. What happens?',
    options: [
      {
        text: 'US declines it',
        feedback: 'US has not heard of Alice’s withdrawal, so its own check passes.',
      },
      {
        text: 'US approves it, and the merge undoes it',
        feedback: 'A counter never rejects an operation when it merges. It only adds them up.',
      },
      {
        text: 'US approves it, and the account is overdrawn',
        feedback: 'Each withdrawal is valid on its own copy, but together they exceed the balance.',
      },
    ],
    answer: (story) => (usesResolution(story, 'crdt') && overdrawn(story) ? 2 : null),
  },
  contrast: {
    say: 'Now one home region approves every withdrawal',
    change: { settings: { withdrawals: 'home' } },
    claims: [
      guaranteesHold,
      {
        text: 'The account was never overdrawn',
        about: 'EU/balance: $20',
        holds: (story) => settled(story) !== null && story.count('overdrawn') === 0,
      },
    ],
    tradeoff: {
      title: 'Protecting an invariant costs latency and availability.',
      sides: [
        {
          name: 'Local approval',
          chooseWhen: 'The counter has no hard limit, as with likes, or you can compensate afterwards.',
          systems: 'Riak counters, Redis Active-Active',
        },
        {
          name: 'Home region',
          chooseWhen: 'A limit must never be exceeded: money, stock or seats.',
        },
      ],
      rows: [
        ({ truth }) => count('Overdraft ($)', Math.max(0, -truth.lowestBalance)),
        clientRows.failures,
        requestLatencyRow('Bob’s latency before the partition', 'Bob'),
      ],
    },
  },
})
