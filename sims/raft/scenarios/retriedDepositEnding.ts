// The ending of the lesson on retries: when a crash makes a retry dangerous, and a retry with a new key.

import { count, crash, findNote, tell } from '../../../src/kit/index.ts'
import type { Ending, Story } from '../system.ts'
import { valuesOf } from './moments.ts'

export const DEPOSIT_MS = 270

export const deposit = (id: string, atMs: number, value: number, to = 'n1') =>
  tell(id, atMs, 'c1', { name: 'increment', key: 'x', value, to })

export const findBalanceReply = (story: Story, value: number) => findNote(story, 'completed', { value })

export const finalBalance = (story: Story) =>
  count('Balance (should be 110)', Number(valuesOf(story, 'n2')?.x ?? 0))

function describeCrash(story: Story): string {
  if (story.count('retries') === 0) return 'n1 replied before it crashed, so Alice never retries'
  return findNote(story, 'appended', { leader: 'n1', index: 3 })
    ? 'n1 copied the deposit but never replied, so Alice’s retry repeats it'
    : 'n1 crashed before it copied the deposit, so only Alice’s retry counts'
}

export const ending: Ending = {
  control: {
    label: 'From deposit to crash',
    prompt: 'Idempotency keys are still off. Move the crash to find out when a retry doubles the deposit.',
    options: [2, 8, 14, 20, 26, 36, 42].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { rules: ['noDedup'], without: ['crash'], add: [crash('moved-crash', DEPOSIT_MS + ms, 'n1')] },
    })),
    measure: (story) => count('Dollars credited', Number(finalBalance(story).amount) - 100),
    result(story) {
      const { amount } = finalBalance(story)
      return {
        row: story.at(story.endUs),
        say: `${describeCrash(story)}. The balance is ${amount}.`,
        about: ['n2/log', `n2/applied: x=${amount}`],
      }
    },
  },
  question: 'A write times out during a failover. What should the client do?',
  answer: [
    'A timeout means that the outcome is unknown, because the next leader may still commit the write.',
    'The client retries with the same idempotency key, and a server that has already applied that key returns the saved result.',
    'The key must be replicated atomically with the write, or the new leader would not recognize the retry.',
  ],
  followUp: {
    question: 'What if the app shows an error, and Alice presses Deposit again?',
    change: { settings: { clientRetries: 0 }, add: [deposit('second-press', 620, 10, 'n2')] },
    steps: [
      {
        at: (story) => story.first('gaveUp'),
        say: 'Keys are on, but Alice’s app gives up after the timeout. She sees an error, although the balance is already 110.',
        about: ['c1/status: unknown', 'n2/applied: x=110'],
        why: 'Every client stops retrying at some point. Giving up does not cancel a request that the servers already have.',
      },
      {
        at: (story) => findNote(story, 'proposed', { node: 'n2' }),
        say: 'Alice presses Deposit again, and her app creates a new key, #3. To n2, this is a new deposit.',
        about: ['c1>n2: key #3', 'n2/last key: #2'],
        why: 'This app creates a key for each press of the button. The server compares only keys, so nothing connects the two requests.',
      },
      {
        at: (story) => findBalanceReply(story, 120),
        say: 'The balance is 120 instead of 110. Each key was applied once, but Alice meant only one deposit.',
        about: ['n2>c1: 120', 'n2/applied: x=120'],
        why: 'A key protects only against retries below the layer that creates it. This retry came from the user, above that layer.',
      },
    ],
    answer:
      'It counts twice. Create the key once per user intent, such as when the form opens, and reuse it until the outcome is known.',
  },
}
