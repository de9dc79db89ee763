// Tracks the operations in a replay: which ones fail, which are late, and how the operations that the user started end.

import type { LossReason } from '../../../engine/trace.ts'
import type { World } from '../../../engine/world.ts'
import type { AccountView, AccountWords } from '../../../kit/account/words.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import { clientTimeoutUs } from '../../../kit/outcome/measure.ts'
import { isDeclinedLocally, isUnknownWrite, requestStatus } from '../../../kit/outcome/requests.ts'
import { STALL_MARGIN_US } from '../../../kit/outcome/stalls.ts'
import type { Sandbox } from '../../../kit/sandbox/sandbox.ts'
import type { Sim, WhyNot } from '../../../kit/system/sim.ts'
import { Attempts } from './attempts.ts'
import {
  type FindingLog,
  isSameRequest,
  type Request,
  type RequestHarm,
  TICK_US,
  type Wait,
} from './findings.ts'
import type { Flight, MessageListener } from './noteCollector.ts'
import type { Consequence } from './picture.ts'
import { describeInterrupted, describeLateAnswer, describeReply, nameRequest } from './replyText.ts'
import { agreesWithAttempts, mentionsFault, sampleDelays, tellRequest } from './requestStory.ts'
import { describeLastAttempt, describeLateRetry, withTransitFault } from './transit.ts'

/**
 * The reasons why a request is waiting are sampled once the request has been pending for this long, and at most
 * `MAX_SAMPLES` times per request.
 */
const NOTABLE_WAIT_US = 200_000
const MAX_SAMPLES = 24
/** A request with an unknown outcome is followed for this long after its client gave up. */
const MAX_UNRESOLVED_US = 30_000_000
const MAX_WATCHED = 3

interface Pending {
  readonly operation: Operation
  isLate: boolean
  isStalled: boolean
  /**
   * The server that the client last tried. Tracked only for operations that may have been requested explicitly rather
   * than by the automatic workload (see `FindingLog.ordered`).
   */
  contact: string | undefined
}

export interface System {
  readonly sim: Sim
  readonly words: AccountWords
  readonly whyNot: WhyNot
  readonly sandbox: Sandbox
  /**
   * True if the system's history holds only a sample of the requests. Failures are then not counted from the history.
   */
  readonly isSampled: boolean
  /** True if, without a fault, the outcome allows waits past the client timeout, for example for a lock. */
  readonly excusesWaits: boolean
}

export class RequestWatch implements MessageListener {
  private readonly system: System
  private readonly world: World
  private readonly log: FindingLog
  private pending: Pending[]
  private unresolved: Operation[]
  private seen: number
  private sender: string | undefined
  /** The messages of the current event. A client may send a request before it records the operation. */
  private readonly sent: Flight[] = []

  constructor(system: System, world: World, log: FindingLog) {
    this.system = system
    this.world = world
    this.log = log
    this.seen = world.history.length
    this.pending = world.history
      .filter(({ outcome, abandonedUs }) => outcome === 'pending' && abandonedUs === undefined)
      .map((operation) => ({
        operation,
        isLate: this.isOverdue(operation),
        isStalled: this.isStalled(operation),
        contact: this.contactOf(operation),
      }))
    this.unresolved = world.history.filter(
      (each) => isUnknownWrite(each) && log.waits.has(each.id) && !log.waits.get(each.id)!.resolution,
    )
  }

  longestWaitUs(nowUs: number): number {
    return nowUs - (this.pending[0]?.operation.invokedUs ?? nowUs)
  }

  isPending(request: Request): boolean {
    return this.pending.some(({ operation }) => isSameRequest(operation, request))
  }

  /** Call after every event. `sender` sent the message that the event delivered. */
  update(isIntervention: boolean, sender: string | undefined): void {
    this.sender = sender
    const { history } = this.world
    for (; this.seen < history.length; this.seen++) this.begin(history[this.seen]!, isIntervention)
    if (this.sent.length > 0) this.record(this.sent.splice(0))
    if (this.pending.length === 0) return
    let hasEnded = false
    for (const each of this.pending) hasEnded = this.check(each) || hasEnded
    if (hasEnded) this.pending = this.pending.filter(({ operation }) => !isOver(operation))
  }

  send(flight: Flight): void {
    this.sent.push(flight)
  }

  private record(flights: readonly Flight[]): void {
    const { world, log } = this
    for (const flight of flights) this.attemptsOf(flight, flight.from)?.send(flight, world)
    const relayed = flights.filter(({ from }) => !log.clients.has(from))
    for (const flight of relayed) this.attemptsOf(flight, flight.to)?.answer(flight, world)
    for (const { operation } of this.pending) log.waits.get(operation.id)?.attempts.relay(relayed, world.row)
  }

  deliver(flight: Flight): void {
    for (const { operation } of this.pending)
      this.log.waits.get(operation.id)?.attempts.deliverRelay(flight, this.world.row)
    const redirect = this.system.words.redirectOf?.(flight.message)
    this.attemptsOf(flight, flight.from, flight.to)?.deliver(flight, this.world.row, redirect)
  }

  lose(flight: Flight, reason: LossReason, fault: string | null): void {
    this.attemptsOf(flight, flight.from, flight.to)?.lose(flight, this.world.row, reason, fault)
    if (this.log.clients.has(flight.to)) return
    for (const { operation } of this.pending)
      this.log.waits.get(operation.id)?.attempts.loseRelay(flight, this.world.row, reason, fault)
  }

  /**
   * Records the time at which a fault interrupted each pending request that is not yet late. Call it when a fault
   * begins.
   */
  interrupt(): void {
    const { interruptedUs } = this.log
    for (const { operation, isLate } of this.pending)
      if (!isLate && !interruptedUs.has(operation.id)) interruptedUs.set(operation.id, this.world.nowUs)
  }

  /** Call after every event of the actual run, so that the first few resolutions get their exact time. */
  resolveOldest(): void {
    if (this.unresolved.length === 0) return
    this.unresolved = this.unresolved.filter((each, i) => i >= MAX_WATCHED || !this.resolve(each, this.world))
  }

  /** Call at every tick of the actual run. */
  sample(view: AccountView): void {
    this.sampleDelays(view.nowUs)
    this.unresolved = this.unresolved.filter((operation) => !this.resolve(operation, view))
  }

  /** Records what became of a request with an unknown outcome. Returns false while that is still open. */
  private resolve(operation: Operation, view: AccountView): boolean {
    const { system, world, log } = this
    const known = system.words.resolution?.(operation, view)
    if (!known) return view.nowUs - operation.completedUs! > MAX_UNRESOLVED_US
    const isEarlier = world.row === operation.completedRow
    const clause = isEarlier ? known.replace(/^took effect/, 'had already taken effect') : known
    const place = { row: world.row, atUs: world.nowUs }
    const wait = log.waits.get(operation.id)
    if (wait !== undefined) wait.resolution = { clause, ...place }
    const line = { text: `It ${clause}`, tone: 'event', topic: 'resolution', isState: true } as const
    log.ordered.get(operation.id)?.lines.push({ ...line, ...place })
    return true
  }

  /** For each request that has been pending for at least `minWaitUs`, records why it has no reply yet. */
  sampleDelays(seenUs: number, isBeforeAction = false, minWaitUs = NOTABLE_WAIT_US): void {
    const { system, world } = this
    // With a short timeout, every request must be sampled at least once before its client gives up.
    const notableUs = Math.min(minWaitUs, clientTimeoutUs(world.settings) - TICK_US)
    if (system.isSampled) return
    let delays: ReturnType<typeof sampleDelays> | undefined
    for (const { operation } of this.pending) {
      const wait = this.waitOf(operation)
      wait.attempts.checkServers(world)
      const isDue = seenUs - operation.invokedUs >= notableUs && wait.delays.length < MAX_SAMPLES
      if (!isDue || wait.delays.at(-1)?.seenUs === seenUs) continue
      delays ??= sampleDelays(system.whyNot, world, seenUs)
      const delay = delays.get(operation.id)
      // A request that has only just begun is worth a sample only if a fault already blocks it.
      const isEarly = minWaitUs < NOTABLE_WAIT_US && delay && !(delay.isBlocked && mentionsFault(delay))
      if (delay && !isEarly && agreesWithAttempts(delay, wait, world))
        wait.delays = [...wait.delays, { ...withTransitFault(delay, wait, world), isBeforeAction }]
    }
  }

  /** Returns the attempts of the request that one of these nodes is waiting for. */
  private attemptsOf({ message }: Flight, ...nodes: readonly string[]): Attempts | undefined {
    const id = this.system.words.operationIdOf?.(message)
    const pending = this.pending.findLast(
      ({ operation }) => nodes.includes(operation.client) && (id === undefined || id === operation.id),
    )
    return pending && !isOver(pending.operation) ? this.waitOf(pending.operation).attempts : undefined
  }

  private waitOf(operation: Operation): Wait {
    const { id, client, key, level, f, invokedRow: startRow, invokedUs } = operation
    if (!this.log.waits.has(id)) {
      const name = nameRequest(this.system, operation)
      const request = { client, invokedUs }
      const about = { name, key, level, f, isNameShared: this.system.words.sharesRequestNames === true }
      this.log.waits.set(id, { request, ...about, startRow, attempts: new Attempts(), delays: [] })
    }
    return this.log.waits.get(id)!
  }

  private begin(operation: Operation, isIntervention: boolean): void {
    const { id, client, invokedRow: row, invokedUs: atUs } = operation
    this.log.clients.add(client)
    // A client starts a queued command in the same event that ends its previous operation.
    const previous = this.pending.find((each) => each.operation.client === client && isOver(each.operation))
    const previousRow = previous?.operation.invokedRow ?? null
    if (isIntervention || previous) this.log.ordered.set(id, { operation, previousRow, row, atUs, lines: [] })
    this.pending.push({ operation, isLate: false, isStalled: false, contact: this.contactOf(operation) })
  }

  /** Logs any new findings for a pending operation. Returns true if the operation has ended. */
  private check(pending: Pending): boolean {
    const { operation } = pending
    const { row, nowUs: atUs } = this.world
    const lines = this.log.ordered.get(operation.id)?.lines
    if (lines !== undefined && !isOver(operation)) this.followRetry(pending, lines)
    const isUntold = () => lines?.every(({ topic }) => topic === 'retry') === true
    const obstacle = isUntold() && !isOver(operation) && this.system.words.obstacle?.(operation, this.world)
    if (obstacle) lines!.push({ text: obstacle, tone: 'stuck', topic: 'obstacle', row, atUs })
    const hasFailed = operation.outcome !== 'pending' && !this.isAnswered(operation)
    // Until this event, the outcome counted such a request as overdue.
    if (hasFailed && !pending.isLate && this.isOverdue(operation)) this.report('slow', operation)
    if (hasFailed) this.report('errors', operation)
    else if (!pending.isLate && this.isOverdue(operation)) {
      pending.isLate = true
      this.report('slow', operation)
      const text = `${operation.client} had no result within the client timeout`
      if (operation.outcome === 'pending' && isUntold())
        lines!.push({
          text,
          tone: 'stuck',
          topic: 'slow',
          row,
          atUs,
          ...this.findDue('slow', operation),
          ...this.explain(operation),
        })
    } else if (!pending.isLate && !pending.isStalled && this.isStalled(operation)) {
      pending.isStalled = true
      this.report('stalls', operation)
    }
    if (!isOver(operation)) return false
    this.end(pending, hasFailed)
    return true
  }

  private end({ operation, isLate, isStalled }: Pending, hasFailed: boolean): void {
    const { system, world, log } = this
    const { row, nowUs: atUs } = world
    const wait = log.waits.get(operation.id)
    if (wait !== undefined) wait.endRow = row
    const ordered = log.ordered.get(operation.id)
    const lines = ordered?.lines
    if (operation.outcome === 'pending') {
      const text = `${operation.client} crashed before a reply arrived, so it never learned the outcome`
      lines?.push({ text, tone: 'stuck', topic: 'abandoned', row, atUs })
      return
    }
    const isDelayed = wait !== undefined && !hasFailed && (isLate || isStalled)
    if (hasFailed && wait?.attempts.hasFailedOver(row)) wait.attempts.abandon(operation.client, world)
    if (hasFailed || isDelayed) this.addVerdict(operation, hasFailed)
    if (hasFailed && wait !== undefined) wait.lastAttempt = describeLastAttempt(wait, system.words, world)
    if (isDelayed && this.sender !== undefined) {
      const takeover = !wait.verdict && system.words.takeover?.(operation, this.sender, world)
      const retry = describeLateRetry(wait, world)
      const path = log.paths.describe(world, operation.invokedUs, wait.attempts, this.sender)
      const parts = [retry, describeLateAnswer(operation, this.sender, world), path, takeover]
      wait.answer = { text: parts.filter(Boolean).join(' '), path, latencyUs: atUs - operation.invokedUs }
    }
    if (!hasFailed && !isDeclinedLocally(operation))
      this.log.successes.add({
        row,
        atUs,
        seenUs: atUs,
        count: 1,
        client: operation.client,
        f: operation.f,
        isDeclined: operation.outcome !== 'ok',
        wait,
        latencyUs: atUs - operation.invokedUs,
      })
    const wasHeldUp = isDelayed || (wait?.delays.filter(mentionsFault).length ?? 0) > 1
    const isUnexplained = wasHeldUp && !lines?.some(({ tone }) => tone === 'stuck')
    const explained = (hasFailed || isUnexplained) && lines !== undefined ? this.explain(operation) : {}
    const reason = lines?.some(({ mechanism }) => mechanism === explained.mechanism) ? {} : explained
    lines?.push({ ...describeReply(system, operation, world), topic: 'reply', row, atUs, ...reason })
    if (ordered !== undefined) {
      ordered.source = findSource(operation, world.history)
      ordered.answeredBy = hasFailed ? undefined : this.sender
    }
    if (isDelayed && log.interruptedUs.has(operation.id) && operation.f !== 'read')
      wait.fate = { text: describeInterrupted(system, operation, world), row, atUs }
    if (isUnknownWrite(operation) && !this.resolve(operation, world)) this.unresolved.push(operation)
  }

  /**
   * If the client has switched to another server, logs a line containing only that server's id. `listRequestLines`
   * later merges these lines into the line that describes the reply.
   */
  private followRetry(pending: Pending, lines: Consequence[]): void {
    const contact = this.contactOf(pending.operation)
    if (contact === undefined || contact === pending.contact) return
    pending.contact = contact
    lines.push({ text: contact, tone: 'event', topic: 'retry', row: this.world.row, atUs: this.world.nowUs })
  }

  private contactOf(operation: Operation): string | undefined {
    return this.log.ordered.has(operation.id)
      ? this.system.words.contactOf?.(operation, this.world)
      : undefined
  }

  private explain(operation: Operation): Pick<Consequence, 'mechanism'> {
    // What first held the request up says more than what it found after a later action, such as a restart.
    const countActions = (us: number) =>
      [...this.log.occurrences.values()].filter(({ atUs }) => atUs <= us).length
    const story = tellRequest(this.waitOf(operation), this.world.row, countActions)
    return story === undefined ? {} : { mechanism: story.text }
  }

  private addVerdict(operation: Operation, hasFailed: boolean): void {
    const { words } = this.system
    const reason = hasFailed ? words.failure?.(operation, this.world) : words.delay?.(operation, this.world)
    const ending = !hasFailed ? 'was slow' : isUnknownWrite(operation) ? 'was not confirmed' : 'failed'
    if (reason) Object.assign(this.waitOf(operation), { endRow: this.world.row, verdict: { ending, reason } })
  }

  /** A long client timeout must not hide a long wait. */
  private isStalled({ invokedUs }: Operation): boolean {
    return this.world.nowUs - invokedUs >= STALL_MARGIN_US
  }

  /** A request is reported when its timeout fires. As in the outcome, a reply at that very moment is in time. */
  private isOverdue({ client, invokedUs, outcome }: Operation): boolean {
    const { world } = this
    const deadlineUs = invokedUs + clientTimeoutUs(world.settings)
    if (world.nowUs !== deadlineUs) return world.nowUs > deadlineUs
    return (
      outcome === 'pending' &&
      !world.inFlight().some(({ to, arrivesUs }) => to === client && arrivesUs === deadlineUs)
    )
  }

  private isAnswered(operation: Operation): boolean {
    return requestStatus(operation, this.system.sim.isAnswer) === 'answered'
  }

  /** No event marks the moment at which a wait becomes too long, so it is noticed only at the next one. */
  private findDue(kind: RequestHarm, { invokedUs }: Operation): Pick<Consequence, 'dueUs'> {
    const { nowUs, settings } = this.world
    const limitUs = kind === 'stalls' ? STALL_MARGIN_US : clientTimeoutUs(settings)
    const dueUs = invokedUs + limitUs
    return kind !== 'errors' && dueUs < nowUs ? { dueUs } : {}
  }

  private report(kind: RequestHarm, operation: Operation): void {
    if (this.system.isSampled) return
    const { client } = operation
    const { row, nowUs: atUs } = this.world
    const due = this.findDue(kind, operation)
    const place = { row, atUs, ...due, seenUs: atUs, node: client, wait: this.waitOf(operation) }
    // Use one topic per client, because each client's requests may be failing due to a different fault.
    const topic = `${kind} ${client}`
    const isUnknown = isUnknownWrite(operation)
    this.log.add({ topic, tone: 'harm', text: '', count: 1, isUnknown, ...place })
  }
}

/** The write whose value a read returned, if only one wrote that value. */
function findSource(read: Operation, history: readonly Operation[]): Operation | undefined {
  if (read.f !== 'read' || read.outcome !== 'ok') return undefined
  const writes = history.filter(
    ({ f, key, value }) => f === 'write' && key === read.key && value === read.result,
  )
  return writes.length === 1 ? writes[0] : undefined
}

function isOver({ outcome, abandonedUs }: Operation): boolean {
  return outcome !== 'pending' || abandonedUs !== undefined
}
