// The ending of the idempotency key lesson: three ways to handle a timeout, and a caller that crashes.

import { count, crash, operation, restart } from '../../../src/kit/index.ts'
import type { Ending } from '../system.ts'
import { firstAfter, valueAt } from './cluster.ts'
import { amountCharged } from './paid.ts'

export const unknownPaymentEnding: Ending = {
  control: {
    label: 'After the timeout',
    prompt: 'Choose how to handle the timeout.',
    options: [
      { label: 'Give up', change: { settings: { unknownBy: 'failed' } } },
      { label: 'Ask for the status', change: { settings: { unknownBy: 'lookup' } } },
      { label: 'Retry with the key', change: {} },
    ],
    measure: (story) =>
      count('Overcharged ($)', amountCharged(story, 'c1')! - valueAt(story, 'card', 'shop')!),
    result(story) {
      const charged = amountCharged(story, 'c1')
      const asked = story.first('looksUp') ?? story.first('keyKnown')
      if (asked === null)
        return {
          row: operation(story, 'c1')!.completedRow!,
          say: `The order is canceled, but Alice has still paid $${charged}.`,
          about: ['c1/status: undone', `psp/status: $${charged}`],
        }
      const how =
        asked.code === 'looksUp' ? 'A lookup by key finds the charge.' : 'The retry gets the stored result.'
      return {
        row: story.first('reconciles')!.row,
        say: `${how} Alice pays $${charged}, once.`,
        about: ['psp>card: charged', `psp/status: $${charged}`],
      }
    },
    replayFrom: (story) => story.intervention('lost')!,
  },
  question: 'Your call to the payment provider times out. What do you do?',
  answer: [
    'A timeout means that the outcome is unknown, so I keep the payment pending instead of marking it as failed.',
    'I retry with backoff and the same idempotency key, which I saved before the first attempt, so the provider charges at most once.',
    'Keys expire and retries are limited, so I also reconcile my records against the provider’s.',
  ],
  followUp: {
    question: 'What if your own service crashes before it can retry?',
    change: { add: [crash('crash', 130, 'card'), restart('back', 200, 'card')] },
    steps: [
      {
        at: (story) => story.intervention('crash'),
        say: 'The bank has charged $40 and its response is lost. Now Payment crashes too.',
        about: ['card: crashed', 'psp/status: $40'],
        why: 'The open call and its retry timer were in memory. A random key that was kept only there would be gone as well.',
      },
      {
        at: (story) => firstAfter(story, 'back', 'charges'),
        say: 'Payment restarts, finds the unfinished charge in its log, and sends it with the original key.',
        about: ['card>psp: Alice#1/2', 'card/saga steps'],
        why: 'Payment wrote its intent to disk before it first called the bank. An intent without a result means that the outcome is unknown.',
      },
      {
        at: (story) => story.first('isDone'),
        say: 'The bank recognizes the key, and the order completes. Alice has still paid only $40.',
        about: ['k1>c1: OK', 'psp/status: $40'],
        why: 'To the bank, this is a retry like any other. It works because the key outlived the process that created it.',
      },
    ],
    answer:
      'Save the pending payment and its key before calling the provider. After a restart, retry every pending payment with its saved key.',
  },
}
