// Lesson: the same two deadlocked transfers as in the lock timeout lesson, this time detected by probes.

import { guaranteesHold, isOk, MS, STEADY_LATENCY, tell } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { accountsTopology, requestSentBy } from './cluster.ts'
import { confirmedRequests, longestLockWait, occurrences } from './tradeoffs.ts'

function delayLink(id: string, from: string, to: string) {
  return {
    id,
    atUs: 40 * MS,
    do: { kind: 'latency', links: [[from, to]], latency: { kind: 'constant', us: 20 * MS } },
  } as const
}

/** Each coordinator is far from one database, so the two transfers take their locks in opposite orders. */
export const crossedLinkDelays = [delayLink('far-card', 'k1', 'card'), delayLink('far-stock', 'k2', 'stock')]

export const LOCK_TIMEOUT_US = 200 * MS

export const deadlockFound: Scenario = {
  id: 'transactions/deadlock-found',
  sim: 'transactions',
  title: 'Deadlock detection: how do you find a cycle that spans databases?',
  blurb: 'Two transfers wait for each other, but each database sees only half of the cycle.',
  question: 'Each database knows only its own lock waits. Can they find the deadlock together?',
  learnt:
    'Probes follow the wait-for graph across databases. A probe that returns has found a deadlock, and aborting one victim breaks it.',
  minutes: 3,
  seed: '1',
  topology: accountsTopology('Bank', 2, 2),
  unusedNodes: ['courier'],
  settings: { ...STEADY_LATENCY, lockTimeoutUs: LOCK_TIMEOUT_US, deadlocks: 'detected', clientRetries: 2 },
  rules: [],
  interventions: [
    tell('one', 50, 'c1', { name: 'transfer', from: 'a1', to: 'a2', amount: 10 }),
    tell('other', 54, 'c2', { name: 'transfer', from: 'a2', to: 'a1', amount: 5 }),
    ...crossedLinkDelays,
  ],
  durationUs: 900 * MS,
  opensAt: (story) => story.intervention('one'),
  press: { label: 'Move the money', does: 'next' },
  beats: [
    {
      at: (story) => requestSentBy(story, 'one'),
      say: '{node} transfers $10 from Alice to Bob. A moment later c2 transfers $5 from Bob to Alice.',
      about: 'c1>k1: $10',
    },
    {
      at: (story) => story.first('probes'),
      say: '{tx} is waiting for {blocker}, so {node} sends a probe to that transaction’s coordinator, {coordinator}.',
      about: 'card>k2: probe',
    },
    {
      at: (story) => (story.count('endsCircle') > 0 ? story.last('waitsForLock') : null),
      say: 'Now {tx} waits at {node} as well. That is a deadlock, but no participant sees both halves of it.',
      about: ['stock/transactions: waits for', 'card/transactions: waits for'],
    },
    {
      at: (story) => story.first('probeGoesOn'),
      say: 'At {node}, the probe finds {tx} waiting for {blocker}, and follows that edge.',
      about: 'stock>k1: probe',
    },
    {
      at: (story) => story.first('findsCircle'),
      say: 'The probe returns to {initiator}, which proves a deadlock. {victim} blocked last, so it is the victim.',
      about: ['stock>k1: probe', 'k1>stock: abort'],
      why: 'A probe moves only from a waiter to the transaction that blocks it. It can return to its start only if the waits form a cycle.',
    },
    {
      at: (story) => story.first('endsCircle'),
      say: '{node} aborts {tx}. It has not voted yet, so that is safe.',
      about: 'stock>k2: deadlock',
      why: 'Removing one transaction breaks the cycle. Every probe picks the victim by the same rule, so the other transfer survives.',
    },
    {
      at: (story) => (story.count('endsCircle') === 1 ? story.first('isDone') : null),
      say: '{node}’s transfer commits. The probes broke the deadlock well before any timeout.',
      about: 'k1>c1: OK',
    },
  ],
  predict: {
    at: (story) =>
      story.count('probes') === 2 && story.count('endsCircle') === 1 ? story.last('waitsForLock') : null,
    question: 'Two probes are in flight, one for each transaction. How many transactions will be aborted?',
    options: [
      {
        text: 'Both, one per probe',
        feedback: 'Both probes follow the same cycle and pick the same victim.',
      },
      {
        text: 'One',
        feedback: 'Every probe picks the same victim: the transaction that blocked last.',
      },
      {
        text: 'None',
        feedback: 'A probe that comes back has found a deadlock, and one transaction must be aborted.',
      },
    ],
    answer: () => 1,
  },
  contrast: {
    say: 'Now deadlock detection is off',
    change: { settings: { deadlocks: 'timeout' } },
    claims: [
      guaranteesHold,
      {
        text: 'Each transfer now waits for the other. Without probes, neither bank can see the cycle',
        about: ['stock/transactions: waits for', 'card/transactions: waits for'],
        holds: (story) => story.count('probes') === 0 && story.count('waitsForLock') === 2,
      },
      {
        text: 'Nothing moves until the 200 ms lock timeout expires and aborts a transfer',
        about: 'card>k1: lock timeout',
        holds: (story) => story.count('lockTimeout') > 0 && !isOk(story, 'c1', 0),
      },
    ],
    tradeoff: {
      title: 'Detection breaks a deadlock sooner, at the cost of extra messages.',
      sides: [
        {
          name: 'Deadlock detection',
          chooseWhen: 'Deadlocks are common, or transactions are too long for a short timeout.',
        },
        { name: 'Lock timeout', chooseWhen: 'Deadlocks are rare, and you want the simplest mechanism.' },
      ],
      rows: [confirmedRequests, longestLockWait, occurrences('Probes started', 'probes')],
    },
  },
}
