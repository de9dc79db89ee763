// The replicated counter exercise, whose solution is a grow-only counter CRDT.

import { MS } from '../../../src/kit/index.ts'
import { alwaysAvailable } from '../observer/availability.ts'
import { countedWithin, noOvercount } from '../observer/convergence.ts'
import type { ExerciseSpec } from '../system.ts'
import { sourceOf } from './source.ts'

const RECOVERY_US = 2_000 * MS

export const counter: ExerciseSpec = {
  id: 'code/counter',
  nodes: 3,
  task: [
    'Three nodes share one counter. Each accepts additions, even during a partition. Reads may lag, but must catch up with the total.',
    'Nodes crash too. Keep what must survive in the field `disk`, and call `this.save()`.',
  ],
  requests: [
    {
      signature: 'onAdd(request)',
      text: 'Add `request.amount`, from 1 to 5, and acknowledge it with `this.reply(request)`.',
    },
    { signature: 'onRead(request)', text: 'Reply with the total.' },
  ],
  requirements: [countedWithin(RECOVERY_US), noOvercount, alwaysAvailable],
  faults: ['crash', 'partition', 'loss', 'delay'],
  grading: { events: 150_000, recoveryUs: RECOVERY_US, livenessShare: 1 },
  workload: {
    clients: 2,
    thinkUs: 150 * MS,
    isBursty: true,
    actions: [
      {
        name: 'add',
        title: 'Add',
        plan: ({ to, pick }) => [{ op: 'add', to, fields: { amount: pick([1, 2, 3, 4, 5]) } }],
      },
      { name: 'read', title: 'Read', isRead: true },
    ],
  },
  hints: [
    'Resending “add 3” can count it twice. Send something that is safe to receive any number of times.',
    'Keep one subtotal per node. Only its owner increases it, so the larger of two copies is the newer. This is a G-Counter, a CRDT.',
    'Save your own subtotal before you reply, and send it to the peers on a timer. A read sums the subtotals.',
  ],
  starter: sourceOf(`
  total = 0

  onAdd(request: Request) {
    // TODO: survive a lost message, and a crash.
    this.total += request.amount
    this.sendAll('Added', { amount: request.amount })
    this.reply(request)
  }

  onAdded({ amount }: { amount: number }, from: string) {
    this.total += amount
  }

  onRead(request: Request) {
    this.reply(request, this.total)
  }
`),
  solution: sourceOf(`
  disk = { own: 0 }
  // After a crash, the next round of gossip restores these.
  others: Record<string, number> = {}

  start() {
    this.gossip()
  }

  onAdd(request: Request) {
    this.disk.own += request.amount
    this.save()
    this.reply(request)
  }

  gossip() {
    this.sendAll('Subtotal', { count: this.disk.own })
    this.after(300, 'gossip')
  }

  onSubtotal({ count }: { count: number }, from: string) {
    this.others[from] = Math.max(this.others[from] ?? 0, count)
  }

  onRead(request: Request) {
    const counts = Object.values(this.others)
    this.reply(request, counts.reduce((a, b) => a + b, this.disk.own))
  }
`),
}
