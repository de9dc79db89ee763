// A run that is being graded. The class logs every request, and samples the servers twice a second.

import { createDrillId } from '../../../src/design/index.ts'
import { boxPlan } from '../../../src/design/plan.ts'
import type { Command, Intervention, World } from '../../../src/kit/index.ts'
import { classifyJobs, dirtyCopies } from '../measure/ledger/losses.ts'
import { auditLedger } from '../measure/ledger/partitions.ts'
import type { Truth } from '../measure/observer/observer.ts'
import { type Mark, mark } from '../measure/window.ts'
import { POISON_SIZE } from '../model/queues/messages.ts'
import type { FailureReason } from '../model/requests/messages.ts'
import { isServer } from '../model/roles.ts'
import type { NodeView } from '../system.ts'

export interface Request {
  readonly users: string
  readonly isWrite: boolean
  readonly key: number | undefined
  /** The version of the key in the response. */
  version: number
  readonly startUs: number
  /** Null while the request is pending. */
  endUs: number | null
  /** The failure reason, or '' if the request has not failed. */
  why: FailureReason
}

export interface Sample extends Mark {
  /** The oldest pending item: either an accepted job or an unflushed write in a write-back cache. */
  readonly oldest: { readonly node: number; readonly atUs: number; readonly isDead: boolean } | null
  readonly waitingJobs: number
  readonly deadLetters: number
  // Indexed by node.
  readonly requests: readonly number[]
  readonly totals: readonly (Totals | null)[]
}

/** A server's counters since it last started. */
interface Totals {
  readonly served: number
  readonly refused: number
  readonly calls: readonly {
    readonly box: string
    readonly good: number
    readonly bad: number
    readonly missed: number
  }[]
}

interface Group {
  readonly node: NodeView<'users'>
  seen: number
  readonly open: { readonly request: Request; readonly job: { readonly why: FailureReason } | null }[]
}

/** The event limit for a run. It is more than twenty times the number of events that a model answer needs. */
const MAX_EVENTS = 2_000_000
const USUAL_RUN_S = 10

export class TooManyEvents extends Error {}

export class Run {
  readonly nodes: readonly NodeView[]
  readonly truth: Truth
  readonly requests: Request[] = []
  readonly samples: Sample[] = []
  readonly interventions: Intervention[] = []
  /** The time that a slow failover adds to the drill, and to each time allowed for recovery. */
  readonly extraS: number
  acknowledgedWrites = 0
  /** In a leaderless database, the server that holds the only copy of a write. */
  coordinator: string | null = null
  private readonly world: World
  private readonly groups: readonly Group[]

  constructor(world: World, extraS = 0) {
    this.extraS = extraS
    this.world = world
    this.nodes = world.nodes as unknown as readonly NodeView[]
    this.truth = world.truth as Truth
    this.groups = this.nodes.flatMap((node) => (node.process === 'users' ? { node, seen: 0, open: [] } : []))
  }

  get nowUs(): number {
    return this.world.nowUs
  }

  advanceTo(untilUs: number, isDone: () => boolean = () => false): void {
    while (!isDone()) {
      if (!this.world.step(untilUs)) return void this.world.advanceTo(untilUs)
      if (this.world.rows > MAX_EVENTS * (1 + this.extraS / USUAL_RUN_S)) throw new TooManyEvents()
      for (const group of this.groups) this.readReceipts(group)
    }
  }

  /**
   * Schedules a command and returns its intervention id. The command takes effect one microsecond later, so that a
   * replay does not depend on the order of simultaneous events.
   */
  inject(command: Command): string {
    const id = createDrillId(this.interventions.length)
    this.interventions.push({ id, atUs: this.nowUs + 1, do: command })
    this.world.reschedule(this.interventions)
    return id
  }

  sample(): void {
    const { nodes, truth, nowUs } = this
    const { open } = auditLedger(truth.ledger.entries, nodes)
    const { waiting, dead } = classifyJobs(open, nodes)
    const pending = [...waiting, ...dead, ...dirtyCopies(open)]
      .map(({ accepted }) => accepted)
      .filter(({ fact }) => !('size' in fact) || fact.size !== POISON_SIZE)
    const first = pending.length === 0 ? null : pending.reduce((a, b) => (b.row < a.row ? b : a))
    this.samples.push({
      ...mark(this),
      atUs: nowUs,
      oldest: first && {
        node: first.node,
        atUs: first.atUs,
        isDead: dead.some(({ accepted }) => accepted === first),
      },
      waitingJobs: waiting.length,
      deadLetters: truth.ledger.deadLetters.count,
      requests: [...truth.requests],
      totals: nodes.map(totalsOf),
    })
  }

  private readReceipts(group: Group): void {
    const { memory } = group.node
    if (memory === null || memory.receipts.total === group.seen) return
    const { total, latest } = memory.receipts
    for (const receipt of latest.slice(group.seen - total)) {
      if (receipt.kind === 'started') {
        // The request's entry in `memory.jobs` has already been removed if an open circuit breaker rejected the
        // request.
        const job = memory.jobs.list[receipt.slot] ?? null
        const isWrite = job?.about?.writes === true
        const request: Request = {
          users: boxPlan(group.node).box,
          isWrite,
          key: job?.about?.key,
          version: 0,
          startUs: this.nowUs,
          endUs: null,
          why: '',
        }
        group.open[receipt.slot] = { request, job }
        this.requests.push(request)
        continue
      }
      const { request, job } = group.open[receipt.slot]!
      request.endUs = this.nowUs
      if (receipt.kind === 'succeeded') request.version = receipt.version
      if (receipt.kind === 'failed') request.why = job?.why || 'open'
      else if (request.isWrite) this.acknowledgedWrites++
    }
    group.seen = total
  }
}

function totalsOf(node: NodeView): Totals | null {
  if (node.memory === null || !(isServer(node) || node.process === 'users')) return null
  const { memory } = node
  return {
    served: 'served' in memory ? memory.served : memory.inTime,
    refused: 'refused' in memory ? memory.refused : 0,
    calls: memory.calls.map(({ box, good, bad, missed }) => ({ box, good, bad, missed })),
  }
}
