// The ending of the 2PC vs sagas lesson: the length of the outage, and what a partial result costs.

import { by, duration, MS, operation, restart } from '../../../src/kit/index.ts'
import type { Ending } from '../system.ts'
import { order, tookUs } from './cluster.ts'

export const twoPhaseVsSagaEnding = (crashMs: number): Ending => ({
  control: {
    label: 'Coordinator outage',
    prompt: 'Back to 2PC. Change how long Shop A is down, and watch how long Bob waits.',
    options: [200, 400, 600, 800, 1_000].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { without: ['back'], add: [restart('recovery', crashMs + ms, 'k1')] },
    })),
    measure: (story) => duration('Bob’s total latency', tookUs(operation(story, 'c2'))),
    result(story) {
      const bob = operation(story, 'c2')!
      const waitMs = Math.round(tookUs(bob)! / MS)
      return bob.outcome === 'ok'
        ? {
            row: story.first('aborts', by('stock'))!.row - 1,
            say: `Bob is stuck until Shop A is back. His order then goes on, and takes ${waitMs} ms in total.`,
            about: ['c2/status: waiting', 'stock/transactions: waits for'],
          }
        : {
            row: bob.completedRow!,
            say: `Shop A is still down, so Bob times out after ${waitMs} ms.`,
            about: ['k2>c2: lock timeout', 'k1: crashed'],
          }
    },
    replayFrom: (story) => story.intervention('crash')!,
  },
  question: 'An order spans an inventory service and a payment service. Would you use 2PC or a saga?',
  answer: [
    'Two-phase commit is atomic, but participants hold locks until the coordinator decides, so one failure can block every request that needs those rows.',
    'Across services I would use a saga, where each step commits locally and a failure triggers compensations for the earlier steps.',
    'The price is that others can see unfinished orders, and every step and compensation must be safe to retry.',
  ],
  followUp: {
    question: 'The saga cleans up in the end. Can its partial result still hurt anyone?',
    change: { settings: { protocol: 'orchestrated' }, add: [order('another', 800, 'c2')] },
    steps: [
      {
        at: (story) => story.intervention('crash'),
        say: 'Again, Alice’s saga takes an item that she cannot pay for, and Shop A crashes.',
        about: ['k1: crashed', 'stock/inventory: 1'],
        why: 'The step has committed. To Stock, this item looks like any other that was sold.',
      },
      {
        at: (story) => story.first('isRefused', by('c2')),
        say: 'This time Bob wants two. He gets one, but his second order is rejected: out of stock.',
        about: ['c2/status: out of stock', 'stock/inventory: 0'],
        why: 'Sagas are not isolated from each other. Bob’s order acts on a count that includes Alice’s unfinished order.',
      },
      {
        at: (story) => story.first('undoes'),
        say: 'Shop A restarts and compensates. The item is back, but Bob has already been turned away.',
        about: ['k1>stock: undo', 'stock/inventory: 1', 'c2/status: out of stock'],
        why: 'A compensation repairs the data. It cannot take back decisions that others made in the meantime.',
      },
    ],
    answer:
      'Yes: others act on changes that are later undone. Mark such rows as pending so that others can wait, and run the step most likely to fail first.',
  },
})
