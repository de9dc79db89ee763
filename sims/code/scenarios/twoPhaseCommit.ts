// The atomic commit exercise. Each database alone knows its item and its vote, so the coordinator has to ask.

import { MS } from '../../../src/kit/index.ts'
import { atomicWithin, commitsWhenHealthy, validCommits } from '../observer/atomicity.ts'
import { availableWhenHealthy } from '../observer/availability.ts'
import type { Draw, ExerciseSpec, Task } from '../system.ts'
import { sourceOf } from './source.ts'

const RECOVERY_US = 2_000 * MS
const ITEMS = { n2: ['flight', 'train', 'ferry'], n3: ['hotel', 'cabin', 'tent'] }
const CAN_COMMIT = [true, true, true, true, true, false]

function planTransaction({ unique: tx, pick }: Draw): Task[] {
  const stages = Object.entries(ITEMS).map(([to, items]) => ({
    op: 'stage',
    to,
    fields: { tx, item: `${pick(items)}-${tx}`, canCommit: pick(CAN_COMMIT) },
  }))
  return [...stages, { op: 'finish', to: 'n1', fields: { tx } }]
}

export const twoPhaseCommit: ExerciseSpec = {
  id: 'code/two-phase-commit',
  nodes: 3,
  task: [
    'A transaction books a trip: one item in the database n2, and one in n3. Commit both or neither. n1 is the coordinator.',
    'The client stages an item at n2, then at n3, and then asks n1 to finish, even if staging timed out. Transactions overlap but never conflict, and may block during a fault.',
  ],
  requests: [
    {
      signature: 'onStage(request)',
      text: 'On n2 and n3. Hold `request.item` for transaction number `request.tx`, and reply. If `request.canCommit` is false, still reply, but the transaction must abort.',
    },
    {
      signature: 'onFinish(request)',
      text: 'On n1. Decide `request.tx`, and reply `"committed"` or `"aborted"`.',
    },
    {
      signature: 'onRead(request)',
      text: 'On n2 and n3. Reply with an array of this database’s committed items.',
    },
  ],
  requirements: [
    atomicWithin(RECOVERY_US),
    validCommits,
    commitsWhenHealthy(RECOVERY_US),
    availableWhenHealthy(RECOVERY_US),
  ],
  faults: ['crash', 'pause', 'partition', 'loss', 'delay'],
  grading: { events: 300_000, recoveryUs: RECOVERY_US, livenessShare: 1 },
  workload: {
    clients: 2,
    thinkUs: 150 * MS,
    isBursty: true,
    actions: [
      { name: 'transaction', title: 'Transaction', plan: planTransaction },
      {
        name: 'read',
        title: 'Read',
        isRead: true,
        plan: ({ to, pick }) => [{ op: 'read', to: to in ITEMS ? to : pick(Object.keys(ITEMS)), fields: {} }],
      },
    ],
  },
  hints: [
    'Ask both databases to vote first. A database that does not have the item votes no.',
    'A yes vote is a promise to commit if asked, even after a crash. Save the item before you vote, and never abort it on a timeout.',
    'The coordinator saves a commit before it tells anyone. After a restart, a transaction without a saved commit counts as aborted.',
    'The decision can be lost. Have a prepared database ask for it on a timer, or have the coordinator resend it until it is acknowledged.',
  ],
  starter: sourceOf(`
  role = this.id === 'n1' ? 'coordinator' : 'database'
  staged = new Map<number, string>()
  disk = { items: [] as string[] }

  // The coordinator

  onFinish(request: Request) {
    // TODO: ask the databases whether they can commit.
    this.sendAll('Commit', { tx: request.tx })
    this.reply(request, 'committed')
  }

  // The databases

  onStage(request: Request) {
    if (request.canCommit) this.staged.set(request.tx, request.item)
    this.reply(request)
  }

  onCommit({ tx }: { tx: number }, from: string) {
    const item = this.staged.get(tx)
    if (item === undefined) return
    this.staged.delete(tx)
    this.disk.items.push(item)
    this.save()
  }

  onRead(request: Request) {
    this.reply(request, this.disk.items)
  }
`),
  solution: sourceOf(`
  role = this.id === 'n1' ? 'coordinator' : 'database'
  voting = new Map<number, { request: Request; yes: Set<string>; since: number }>()
  staged = new Map<number, string>()
  disk = {
    items: [] as string[],
    prepared: new Map<number, string>(),
    commits: new Set<number>(),
  }

  start() {
    this.tick()
  }

  tick() {
    for (const [tx, { since }] of this.voting)
      if (this.now - since > 200) this.decide(tx, false)
    for (const tx of this.disk.prepared.keys()) this.send('n1', 'Query', { tx })
    this.after(250, 'tick')
  }

  // The coordinator

  onFinish(request: Request) {
    this.voting.set(request.tx, { request, yes: new Set(), since: this.now })
    this.sendAll('Prepare', { tx: request.tx })
  }

  onVote({ tx, yes }: { tx: number; yes: boolean }, from: string) {
    const round = this.voting.get(tx)
    if (round === undefined) return
    if (!yes || round.yes.add(from).size === this.peers.length) this.decide(tx, yes)
  }

  decide(tx: number, commit: boolean) {
    if (commit) {
      this.disk.commits.add(tx)
      this.save()
    }
    this.sendAll('Decision', { tx, commit })
    this.reply(this.voting.get(tx)!.request, commit ? 'committed' : 'aborted')
    this.voting.delete(tx)
  }

  onQuery({ tx }: { tx: number }, from: string) {
    if (this.voting.has(tx)) return
    // Presumed abort: without a saved commit, the answer is no.
    this.send(from, 'Decision', { tx, commit: this.disk.commits.has(tx) })
  }

  // The databases

  onStage(request: Request) {
    if (request.canCommit) this.staged.set(request.tx, request.item)
    this.reply(request)
  }

  onPrepare({ tx }: { tx: number }, from: string) {
    const item = this.staged.get(tx)
    this.staged.delete(tx)
    if (item !== undefined) {
      this.disk.prepared.set(tx, item)
      this.save()
    }
    this.send(from, 'Vote', { tx, yes: item !== undefined })
  }

  onDecision({ tx, commit }: { tx: number; commit: boolean }) {
    const item = this.disk.prepared.get(tx)
    if (item === undefined) return
    if (commit) this.disk.items.push(item)
    this.disk.prepared.delete(tx)
    this.save()
  }

  onRead(request: Request) {
    this.reply(request, this.disk.items)
  }
`),
}
