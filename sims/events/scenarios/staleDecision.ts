// Validating a command against a stale read model can overdraw an account.

import { count, type NarratedMoment, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import {
  balanceAt,
  breaks,
  deposit,
  inDollars,
  logOf,
  MS,
  read,
  requestNoteOf,
  STEADY_LATENCY,
  shownAt,
  tell,
  topology,
  withdraw,
} from './cluster.ts'

/**
 * Returns the trace row at which r1 has caught up with the log, along with r1's balance at that point. Returns null if
 * r1 never catches up.
 */
function caughtUp(story: Story): NarratedMoment | null {
  const again = story.first('follows', ({ node }) => node === 'r1')
  const isLast = ({ node, fields }: StoryNote<'applies'>) =>
    node === 'r1' && fields.upTo === logOf(story).length
  const applied = again === null ? null : story.first('applies', isLast, again.atUs)
  return applied === null
    ? null
    : withFields({ row: applied.row, node: 'r1' }, { balance: balanceAt(story, 'r1', applied.row) })
}

export const staleDecision: Scenario = {
  id: 'events/stale-decision',
  sim: 'events',
  title: 'CQRS: can a stale read overdraw an account?',
  blurb: 'A read model shows 100, but another client has just withdrawn 80.',
  question: 'c1 reads 100 and withdraws 50. Which balance should the writer check?',
  learnt: 'A read model can be stale, so commands must be validated against the write model.',
  minutes: 2,
  seed: '1',
  topology: topology(2, 2),
  settings: STEADY_LATENCY,
  unusedParts: ['keys seen'],
  rules: [],
  interventions: [
    deposit('first', 50, 'c1', 100),
    tell('stop', 200, 'r1', { name: 'stop' }),
    withdraw('other', 250, 'c2', 80),
    read('look', 350, 'c1'),
    withdraw('take', 450, 'c1', 50),
    tell('follow', 600, 'r1', { name: 'follow' }),
  ],
  durationUs: 800 * MS,
  opensAt: (story) => story.intervention('first'),
  press: { label: 'Deposit 100', does: 'next' },
  beats: [
    {
      at: (story) => requestNoteOf(story, 'first'),
      say: '{node} deposits {amount}.',
      about: '{node}>w: {amount}',
    },
    {
      at: (story) => story.first('stops', ({ node }) => node === 'r1'),
      say: '{node} stops applying events.',
      about: 'r1/status: stopped',
    },
    {
      at: (story) => (story.first('stops') === null ? null : requestNoteOf(story, 'other')),
      say: '{node}, which reads from the second read model r2, withdraws {amount}. r1 misses the event.',
      about: 'c2>w: {amount}',
    },
    {
      at: (story) => inDollars(story.first('staleRead', ({ fields }) => fields.client === 'c1')),
      say: '{client} reads {shown} from r1, which is stale.',
      about: ['r1>c1: {shown}', 'w/balance'],
      why: 'r1 answers from the events that it has applied. The withdrawal is not among them.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => requestNoteOf(story, 'take'),
      say: '{node} asks the writer to withdraw {amount}.',
      about: 'c1>w: {amount}',
    },
    {
      at: (story) => story.first('refuses', ({ fields }) => fields.client === 'c1'),
      say: 'The writer’s own state says {balance}. It rejects the withdrawal of {amount}, and records that as event {offset}.',
      about: ['w/balance: {balance}', 'w/log: denied'],
      why: 'The writer handles commands one at a time. Its balance includes every earlier withdrawal.',
    },
    {
      at: caughtUp,
      say: '{node} catches up with the log and shows {balance}.',
      about: 'r1/balance: {balance}',
    },
  ],
  contrast: {
    say: 'Now the writer trusts the balance that c1 read',
    change: { rules: ['trustsReadModel'] },
    claims: [
      {
        ...breaks('noOverdraft', 'the writer allows a withdrawal of 50 with only 20 left'),
        about: ['w/balance: 30', 'w/log'],
      },
      {
        text: 'Account x is overdrawn by 30',
        about: 'w/balance: 30',
        holds: (story) => shownAt(story, 'r1') === -30,
      },
    ],
    tradeoff: {
      title: 'Validating against a stale read model overdraws the account.',
      sides: [{ name: 'Check the write model' }, { name: 'Trust the read model' }],
      rows: [(story) => count('Final balance', shownAt(story, 'r1'))],
    },
  },
}
