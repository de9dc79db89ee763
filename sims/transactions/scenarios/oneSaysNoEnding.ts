// The ending of the two-phase commit lesson: one slow participant, and one that crashes after voting yes.

import { by, crash, MS, operation, restart } from '../../../src/kit/index.ts'
import type { Ending } from '../system.ts'
import { tookUs } from './cluster.ts'
import { latencyOf } from './tradeoffs.ts'

export const oneSaysNoEnding: Ending = {
  control: {
    label: 'Courier’s fsync time',
    prompt: 'Slow down only Courier’s disk, and watch what it costs Alice and the other two databases.',
    options: [10, 50, 100, 150, 200, 300, 400].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: {
        without: ['second'],
        add: [{ id: 'slow', atUs: 40 * MS, do: { kind: 'slowDisk', node: 'courier', syncUs: ms * MS } }],
      },
    })),
    measure: latencyOf('c1', 'Alice'),
    result(story) {
      const alice = operation(story, 'c1')!
      const tookMs = Math.round(tookUs(alice)! / MS)
      return alice.outcome === 'ok'
        ? {
            row: story.first('decides')!.row - 1,
            say: `Stock and Payment stay locked until Courier’s vote arrives. The order goes on to commit, in ${tookMs} ms overall.`,
            about: ['courier>k1: vote yes', 'stock/transactions: locked', 'c1/status: waiting'],
          }
        : {
            row: alice.completedRow!,
            say: `Courier cannot send its vote until the fsync ends. Checkout times out, and the order fails after ${tookMs} ms.`,
            about: ['k1>c1: missing vote', 'courier/status: not sent'],
          }
    },
  },
  question: 'Walk me through two-phase commit. What does it cost?',
  answer: [
    'In phase one, each participant makes its change durable, keeps its locks and votes.',
    'The coordinator logs commit only if every vote is yes, and in phase two it repeats that decision until everyone has it.',
    'Locks are held across those round trips and fsyncs, so the slowest participant sets the latency, and any that cannot vote prevents the commit.',
  ],
  followUp: {
    question: 'What if a participant crashes right after it votes yes?',
    change: { without: ['second'], add: [crash('crash', 100, 'card'), restart('back', 600, 'card')] },
    steps: [
      {
        at: (story) => story.intervention('crash'),
        say: 'Payment votes yes on Alice’s order, and then crashes.',
        about: ['card: crashed', 'card>k1: vote yes'],
        why: 'Its vote is already on the network. The coordinator has no way to know about the crash.',
      },
      {
        at: (story) => story.at(200 * MS),
        say: 'The other two commit, and Alice gets her OK. Payment has not charged her yet.',
        about: ['stock/transactions: committed', 'c1/status: done', 'card/transactions: voted yes'],
        why: 'Three yes votes arrived, so the decision is commit. The coordinator keeps resending it until Payment acknowledges.',
      },
      {
        at: (story) => story.intervention('back'),
        say: 'Payment restarts, finds its yes vote in its log, and locks the row again.',
        about: 'card/transactions: locked',
        why: 'Recovery normally discards a transaction without a commit record. A prepared transaction is the exception, because others may have committed.',
      },
      {
        at: (story) => story.first('commits', by('card')),
        say: 'It learns the decision from the coordinator, and commits the $40 charge.',
        about: ['k1>card: commit', 'card/cards ($): 960'],
        why: 'The log held the staged change as well as the vote. That is everything Payment needs to keep its promise.',
      },
    ],
    answer:
      'If all the yes votes arrive, the transaction still commits. The participant logged its change before voting, so it recovers in doubt, takes its locks again and asks for the decision.',
  },
}
