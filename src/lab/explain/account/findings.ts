// Findings: the notable events and conditions that a replay logs, before they are attributed to an action.

import { firstWhere } from '../../../engine/firstWhere.ts'
import type { ActiveFault } from '../../../engine/intervention.ts'
import type {
  AccountEvent,
  AppliedFailure,
  Backlog,
  Condition,
  GaugeComparison,
  SlowestRequest,
  Undoing,
} from '../../../kit/account/words.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import type { EventRef, Incident } from '../../../kit/outcome/findings.ts'
import type { Attempts } from './attempts.ts'
import { CriticalPaths } from './criticalPath.ts'
import type { Consequence } from './picture.ts'

/**
 * The interval at which the system is checked for conditions that block or allow progress. The check also runs after
 * every intervention.
 */
export const TICK_US = 250_000

export interface Finding extends EventRef, AccountEvent {
  readonly topic: string
  readonly tone: Consequence['tone']
  /**
   * The time at which the finding was detected. An ongoing condition is detected by a periodic check, so this time may
   * be later than the latest event.
   */
  readonly seenUs: number
  /** Same meaning as `Consequence.dueUs`. */
  readonly dueUs?: number
  readonly count: number
  /**
   * For a finding about a request, the client that sent the request. For a finding about a condition, the node at which
   * requests are waiting.
   */
  readonly node?: string | undefined
  /** For a finding about a request, the record that all of its findings share. */
  readonly wait?: Wait
  /** For an event, identifies the note that it reports. */
  readonly note?: string
  /** The position of that note among those of its event. */
  readonly noteIndex?: number
  readonly isCondition?: boolean
  /** Set for a backlog. */
  readonly size?: number
  /** For jobs that have waited too long, the topic of their backlog. */
  readonly backlog?: string | undefined
  /** For those jobs, the events at which they arrived. */
  readonly jobs?: readonly EventRef[]
  readonly evidence?: Incident['evidence']
  readonly premise?: Incident['premise'] | undefined
  readonly originRow?: Incident['originRow']
  readonly reportsEnd?: boolean
  readonly caveat?: Condition['caveat']
  /** Findings of several topics share one line if they have the same group. */
  readonly group?: string
  /** Formats the harm for a given count. `text` describes this finding alone, and may be empty. */
  readonly counted?: (count: number) => string
  readonly explanation?: string | undefined
  /** The affected request, if the system can identify it. */
  readonly harmed?: Request | undefined
  /** True for a request that ended without success but may have taken effect. */
  readonly isUnknown?: boolean
  /** True for a request that began after its client had recovered from the fault that is blamed. */
  readonly isAfterRecovery?: boolean
}

/** The fields that identify an operation in a rerun, where the operation's id may differ. */
export type Request = Pick<Operation, 'client' | 'invokedUs'>

export function isSameRequest(a: Request | undefined, b: Request): boolean {
  return a?.client === b.client && a.invokedUs === b.invokedUs
}

/** What happened to a request. It grows while the request is pending. */
export interface Wait {
  readonly request: Request
  /** Such as "write x=3". */
  readonly name: string
  readonly key: string
  /** The kind of operation, such as "read". */
  readonly f: string
  readonly level: Operation['level']
  /** See `AccountWords.sharesRequestNames`. */
  readonly isNameShared: boolean
  readonly attempts: Attempts
  delays: readonly Delay[]
  /** The system's own explanation, given when the request ended. `ending` is a predicate such as "failed". */
  verdict?: { readonly ending: string; readonly reason: string }
  readonly startRow: number
  endRow?: number
  /** What became of a failed request's last attempt, where the faults do not explain it. */
  lastAttempt?: string | undefined
  /** Which server answered the request in the end, and after how long. `path` is the part that divides up the time. */
  answer?: { readonly text: string; readonly path: string | null; readonly latencyUs: number }
  /** How the request ended. Set only if a fault began while the request was in progress. */
  fate?: EventRef & { readonly text: string }
  /** What became of the request after its client gave up. */
  resolution?: EventRef & { readonly clause: string }
}

/** The reason why a request was still waiting for a reply at time `seenUs`. */
export interface Delay {
  readonly row: number
  readonly seenUs: number
  readonly text: string
  readonly isBlocked: boolean
  readonly faults: readonly ActiveFault[]
  /** Set if an action at `seenUs` then changed the state that `text` describes. */
  readonly isBeforeAction?: boolean
  /** Set if `text` predicts a timeout, which a repair can still prevent. `otherwise` holds in either case. */
  readonly forecast?: { readonly timeoutUs: number; readonly otherwise: string }
}

const REQUEST_HARMS = ['errors', 'slow', 'stalls'] as const
export type RequestHarm = (typeof REQUEST_HARMS)[number]

/**
 * Returns the kind of request failure ('errors', 'slow' or 'stalls') in a finding's topic, or null for other topics.
 * The run's outcome uses the same names. A topic may end in a client id, as in "errors c1".
 */
export function requestHarmOf({ topic }: Pick<Finding, 'topic'>): RequestHarm | null {
  for (const kind of REQUEST_HARMS)
    if (topic.startsWith(kind) && (topic.length === kind.length || topic[kind.length] === ' ')) return kind
  return null
}

export function countFailures(log: FindingLog, fromUs: number, untilUs: number): number {
  return log.countAll((first) => requestHarmOf(first) === 'errors', fromUs, untilUs)
}

export function isLate(log: FindingLog, wait: Wait, untilUs: number): boolean {
  return [...log.topics].some(
    ([topic, series]) =>
      requestHarmOf({ topic }) === 'slow' && series.between(0, untilUs).some((each) => each.wait === wait),
  )
}

export const VIOLATION = 'violation'

export function isViolation({ topic }: Pick<Finding, 'topic'>): boolean {
  return topic.startsWith(`${VIOLATION} `)
}

/** True for a guarantee violation or a data anomaly, such as a lost write. False for availability problems. */
export function isSafetyHarm(finding: Finding): boolean {
  return isViolation(finding) || (finding.counted !== undefined && requestHarmOf(finding) === null)
}

export function sumCounts(items: readonly { readonly count: number }[]): number {
  return items.reduce((sum, { count }) => sum + count, 0)
}

/** A time series with prefix sums of its items' counts. Items must be added in time order. */
export class Series<Item extends { readonly seenUs: number; readonly count: number } = Finding> {
  readonly items: Item[] = []
  private readonly totals: number[] = [0]

  add(item: Item): void {
    this.items.push(item)
    this.totals.push(this.totals.at(-1)! + item.count)
  }

  /** Returns the sum of the counts of the first `length` items. */
  total(length: number): number {
    return this.totals[length]!
  }

  /** Sums the counts in a time range, including both ends. */
  countBetween(fromUs: number, untilUs: number): number {
    return this.total(this.lengthAt(untilUs)) - this.total(this.lengthAt(fromUs - 1))
  }

  between(fromUs: number, untilUs: number): readonly Item[] {
    return this.items.slice(this.lengthAt(fromUs - 1), this.lengthAt(untilUs))
  }

  lengthAt(us: number): number {
    return firstWhere(this.items.length, (i) => this.items[i]!.seenUs > us)
  }

  dropAfter(us: number): void {
    this.items.length = this.lengthAt(us)
    this.totals.length = this.items.length + 1
  }
}

/** The state of the system at one moment. */
export interface Tick extends EventRef {
  readonly seenUs: number
  readonly count: 1
  /** Part of the run's fingerprint, which tells whether a rerun has diverged. */
  readonly hash: number
  readonly stuck: readonly string[]
  /** The part of `stuck` that holds up requests. */
  readonly blocking: readonly Condition[]
  readonly safe: string | null
  readonly backlogs: readonly Omit<Backlog, 'explain'>[]
  /** True if a request has been pending for so long that it is at risk of failing. */
  readonly isWaiting: boolean
  /** What each active fault has done so far, by its id. Reruns do not record it. */
  readonly effects: ReadonlyMap<string, string> | null
  /** The system's latency histogram, at actions and whole seconds. */
  readonly latencies: readonly number[] | undefined
  /** Recorded only in the actual run. */
  readonly slowest: SlowestRequest | null
  /** Recorded at whole seconds, for a system that describes load shifts. */
  readonly gauges: (Pick<GaugeComparison, 'nodes'> & { readonly values: readonly number[] }) | undefined
}

/** A request that got an answer, which may be a correct "no". */
export interface Success extends EventRef {
  readonly client: string
  readonly seenUs: number
  readonly count: 1
  readonly latencyUs: number
  /** The kind of operation, such as "read". */
  readonly f: string
  readonly isDeclined: boolean
  readonly wait: Wait | undefined
}

/** How often one kind of harm has occurred since the start of the run. */
export interface Total {
  readonly title: string
  readonly count: number
}

interface Audit {
  readonly seenUs: number
  readonly count: 1
  readonly totals: ReadonlyMap<string, Total>
}

/** A decrease in a failure count, for example when a write that seemed lost reappears. */
interface Retraction extends EventRef {
  readonly topic: string
  readonly seenUs: number
  readonly count: number
  /** The rows of the harms that were undone, as far as the system identifies them. */
  readonly undoneRows: readonly number[]
  readonly undoing?: Undoing | null | undefined
}

export interface Occurrence extends EventRef {
  /** Each node's role just before the intervention, by node id. */
  readonly roles: ReadonlyMap<string, string>
  /** Just before the intervention, when each node was due to finish the events in its queue. */
  readonly busyUntilUs: readonly number[]
  /** The nodes that were already down. */
  readonly down: readonly string[]
  /** The nodes with an fsync in progress. */
  readonly syncing: readonly string[]
  /**
   * If the intervention is an instruction to a node (an `Order`), the reason why the node did not start on it
   * immediately. Otherwise null.
   */
  readonly obstacle: 'down' | 'paused' | 'unsupported' | 'busy' | null
}

/** An operation that may have been started by an explicit command rather than by the client's automatic workload. */
export interface OrderedOperation extends EventRef {
  readonly operation: Operation
  /** The start row of the operation that this one was queued behind; null if the client was idle. */
  readonly previousRow: number | null
  lines: Consequence[]
  /** For a read that has ended, the write whose value it returned. */
  source?: Request | undefined
  /** The server whose answer ended it. */
  answeredBy?: string | undefined
}

export class FindingLog {
  readonly topics = new Map<string, Series>()
  readonly ticks = new Series<Tick>()
  readonly successes = new Series<Success>()
  readonly audits = new Series<Audit>()
  readonly retractions = new Series<Retraction>()
  /** The decreases that have an `undoing`. These harms were not repaired, so they still count for blame. */
  readonly replacements = new Series<Retraction>()
  readonly appliedFailures = new Series<AppliedFailure & { readonly seenUs: number; readonly count: 1 }>()
  /** The notes that the system can report. Under load there are too many to record. */
  readonly notes = new Series<{ readonly note: string; readonly seenUs: number; readonly count: number }>()
  readonly paths = new CriticalPaths()
  /** The clients that have sent a request. */
  readonly clients = new Set<string>()
  /** Keyed by intervention id. */
  readonly occurrences = new Map<string, Occurrence>()
  /** Keyed by operation id. */
  readonly ordered = new Map<number, OrderedOperation>()

  /** Keyed by operation id. In a rerun, it holds only the requests that have a finding. */
  readonly waits = new Map<number, Wait>()
  /** For each operation id, the time of the first fault that began while the operation was pending. */
  readonly interruptedUs = new Map<number, number>()

  add(finding: Finding): void {
    if (!this.topics.has(finding.topic)) this.topics.set(finding.topic, new Series())
    this.topics.get(finding.topic)!.add(finding)
  }

  countBetween(topic: string, fromUs: number, untilUs: number): number {
    return this.topics.get(topic)?.countBetween(fromUs, untilUs) ?? 0
  }

  /** Counts the findings in a time range, over all topics whose first finding satisfies `isMeant`. */
  countAll(isMeant: (first: Finding) => boolean, fromUs: number, untilUs: number): number {
    let count = 0
    for (const series of this.topics.values())
      if (series.items.length > 0 && isMeant(series.items[0]!)) count += series.countBetween(fromUs, untilUs)
    return count
  }

  /** The harms to data, and the violations, that occurred in one event. */
  listAnomaliesAt({ row, atUs }: EventRef): readonly Finding[] {
    return [...this.topics.values()]
      .flatMap((series) => series.between(atUs, atUs))
      .filter((each) => each.row === row && isSafetyHarm(each))
  }

  tickAt(us: number): Tick | undefined {
    return this.ticks.items[this.ticks.lengthAt(us) - 1]
  }

  dropAfter(us: number): void {
    for (const series of [
      ...this.topics.values(),
      this.ticks,
      this.successes,
      this.audits,
      this.retractions,
      this.notes,
      this.replacements,
      this.appliedFailures,
    ])
      series.dropAfter(us)
    const lastRow = this.ticks.items.at(-1)?.row ?? -1
    this.paths.dropAfter(lastRow)
    for (const [id, wait] of this.waits) {
      if (wait.startRow > lastRow) this.waits.delete(id)
      if (wait.resolution !== undefined && wait.resolution.atUs > us) delete wait.resolution
      if (wait.endRow !== undefined && wait.endRow <= lastRow) continue
      wait.attempts.dropAfter(lastRow)
      wait.delays = wait.delays.filter(({ seenUs }) => seenUs <= us)
      delete wait.verdict
      delete wait.endRow
      delete wait.answer
      delete wait.lastAttempt
      delete wait.fate
    }
    for (const [id, atUs] of this.interruptedUs) if (atUs > us) this.interruptedUs.delete(id)
    for (const [id, { atUs }] of this.occurrences) if (atUs > us) this.occurrences.delete(id)
    for (const [id, operation] of this.ordered) {
      if (operation.atUs > us) this.ordered.delete(id)
      else operation.lines = operation.lines.filter(({ atUs }) => atUs <= us)
    }
  }
}
