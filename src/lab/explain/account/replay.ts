// Replays a run from a checkpoint in a separate world and logs its findings. The actual run and the reruns that omit an
// action all use this code, so that their logs are comparable.

import type { Snapshot } from '../../../engine/snapshot.ts'
import { isRunTooLarge } from '../../../engine/stateSize.ts'
import { ROW_INTERVENTION, type TraceNote } from '../../../engine/trace.ts'
import { createWorld, World } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { haltedStatusOf } from '../../../kit/account/reachability.ts'
import type { AccountEvent, Backlog, Condition } from '../../../kit/account/words.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import { nameFields } from '../../../kit/system/notes.ts'
import { fill } from '../../../kit/system/words.ts'
import { MAX_ROWS } from '../../run/timeline/timeline.ts'
import { areOneChange, isRepair } from './actions.ts'
import { isSlowdown } from './criticalPath.ts'
import { describeEffects } from './directEffect.ts'
import {
  type Finding,
  type FindingLog,
  type Occurrence,
  type Request,
  TICK_US,
  type Tick,
  VIOLATION,
} from './findings.ts'
import { HarmAudit } from './harmAudit.ts'
import { NoteCollector } from './noteCollector.ts'
import { RequestWatch, type System } from './requestWatch.ts'

export const SECOND_US = 1_000_000
/** A request that has been pending this long may still fail, so it is too early to report that there was no impact. */
const LONG_WAIT_US = 500_000
/** The note codes that a client records when it cannot execute a command immediately. */
const ORDER_NOTES: Readonly<Record<string, Occurrence['obstacle']>> = {
  orderUnknown: 'unsupported',
  queued: 'busy',
}

export interface ReplayPlan {
  readonly spec: WorldSpec
  /** The state to start from, at or before `fromUs`; null for the start of the run. */
  readonly start: Snapshot | null
  /** The time after which findings are logged. It must be a whole second. With 0, logging starts at the first event. */
  readonly fromUs: number
  /** Called at each whole second to decide whether to audit the outcome. Null disables audits. */
  readonly isAuditDue: ((us: number) => boolean) | null
  /** Logs every note under the topic `noteTopic(code)`. */
  readonly logsEveryNote?: boolean
  /**
   * If set, the replay samples the reasons why requests are waiting. Reruns skip the sampling, because only their
   * finding counts are compared.
   */
  readonly explainsWaits?: boolean
}

export function noteTopic(code: string): string {
  return `note ${code}`
}

/** Failures get one topic per mechanism, because each mechanism may be due to a different fault. */
function failureTopic({ mechanism = '' }: AccountEvent): string {
  return `errors ${mechanism.replace(/ [\d.,]+/g, '')}`
}

/** Returns the last whole second strictly before `us`, or 0 if there is none. */
export function secondBefore(us: number): number {
  return Math.max(0, Math.floor((us - 1) / SECOND_US) * SECOND_US)
}

export class Replay {
  readonly log: FindingLog
  /** The log is complete up to this time; -1 before the first event. */
  untilUs: number
  private readonly system: System
  private readonly plan: ReplayPlan
  private readonly world: World
  /**
   * A shallow copy of the world at the latest tick. It must not inherit from the world itself: V8 gives each prototype
   * its own hidden class, which slows every later run.
   */
  private readonly view: World = Object.create(World.prototype)
  private readonly notes: NoteCollector
  private readonly requests: RequestWatch
  private readonly audit: HarmAudit | null
  private maxRows: number
  private loggedViolations: number

  constructor(system: System, plan: ReplayPlan, log: FindingLog) {
    const { spec, start, fromUs } = plan
    this.system = system
    this.plan = plan
    this.log = log
    this.notes = new NoteCollector(spec.nodes.map(({ id }) => id))
    this.world = createWorld(spec, { trace: this.notes })
    if (start !== null) this.world.restore(start)
    while (fromUs > 0 && this.world.step(fromUs));
    this.maxRows = this.world.rows + MAX_ROWS
    this.loggedViolations = this.world.violations.length
    this.untilUs = fromUs > 0 ? fromUs : -1
    const { events = {} } = system.words
    this.notes.isWanted = (code) => plan.logsEveryNote || code in events || code in ORDER_NOTES
    this.requests = new RequestWatch(system, this.world, log)
    if (plan.explainsWaits && !system.isSampled)
      this.notes.watchMessages(this.world.inFlight(), this.requests)
    this.audit = plan.isAuditDue && new HarmAudit(system, this.world, log, plan.explainsWaits === true)
  }

  /** Replays whole seconds until `us` is covered. */
  advanceTo(us: number, afterSecond?: (world: World, us: number) => void): void {
    this.repeatWhile(
      () => this.untilUs < us,
      () => {
        this.replaySecond()
        afterSecond?.(this.world, this.untilUs)
      },
    )
  }

  /** Replays until the request has ended or `limitUs` is covered. It may stop in mid-second, and runs no audits. */
  advancePast(request: Request, limitUs: number): void {
    const isOpen = () => this.untilUs < request.invokedUs || this.requests.isPending(request)
    this.repeatWhile(
      () => this.untilUs < limitUs && isOpen(),
      () => this.replayTick(),
    )
  }

  private repeatWhile(isNeeded: () => boolean, step: () => void): void {
    try {
      while (isNeeded() && this.world.rows < this.maxRows) step()
    } catch (error) {
      // If an action stopped an overload, the rerun without that action can exceed the size limits. Stop replaying, but
      // keep the findings so far.
      if (!isRunTooLarge(error)) throw error
      this.maxRows = 0
    }
  }

  private replaySecond(): void {
    for (let tick = 0; tick < SECOND_US / TICK_US; tick++) this.replayTick()
    if (this.plan.isAuditDue?.(this.untilUs)) this.audit?.run(this.untilUs)
  }

  private replayTick(): void {
    const us = Math.max(this.untilUs, 0) + TICK_US
    const { world } = this
    for (;;) {
      while (world.step(Math.min(us, world.interventionUs - 1))) this.read()
      if (world.interventionUs > us) break
      this.stepNearIntervention()
    }
    this.tick(us)
    this.untilUs = us
  }

  /**
   * Runs one event that may be an intervention. The nodes' roles are captured first, because the description of an
   * intervention uses the roles from before it took effect.
   */
  private stepNearIntervention(): void {
    const { world } = this
    const next = world.nextIntervention
    const { faults } = world
    const roles = this.listRoles()
    const busyUntilUs = world.nodes.map((node) => node.busyUntilUs)
    const down = world.nodes.flatMap(({ id, up }) => (up ? [] : id))
    const syncing = world.nodes.flatMap(({ id, diskState }) => (diskState.syncing > 0 ? id : []))
    const intervention = world.interventions[next]!
    // "Why not?" sees only the present, so once a fault has ended, it cannot say why a request waited.
    const endsFault = faults.length > 0 && isRepair({ interventions: [intervention] })
    // A crash erases what its node was waiting for. Under an earlier fault, even a short wait matters.
    const isCrash = intervention.do.kind === 'crash'
    const isUnderFault = isCrash && faults.some(({ sinceUs }) => sinceUs < intervention.atUs)
    if (this.plan.explainsWaits && (endsFault || isCrash))
      this.requests.sampleDelays(intervention.atUs, true, isUnderFault ? 0 : undefined)
    world.step()
    this.read()
    if (world.nextIntervention === next) return
    if (!isSlowdown(intervention.do) && world.faults.some((fault) => !faults.includes(fault)))
      this.requests.interrupt()
    const obstacle = this.findObstacle(intervention)
    this.log.occurrences.set(intervention.id, {
      row: world.row,
      atUs: world.nowUs,
      roles,
      busyUntilUs,
      down,
      syncing,
      obstacle,
    })
    const following = world.interventions[next + 1]
    if (!following || !areOneChange(this.plan.spec, intervention, following)) this.tick(world.nowUs, true)
  }

  private listRoles(): ReadonlyMap<string, string> {
    const { world, system } = this
    const roles = new Map<string, string>()
    if (world.rows < world.nodes.length) return roles
    for (const { id } of world.nodes) {
      const role = system.words.role?.(id, world)
      if (role) roles.set(id, role)
    }
    return roles
  }

  private findObstacle({ do: command }: Intervention): Occurrence['obstacle'] {
    if (command.kind !== 'tell') return null
    const note = this.notes.collected.find(({ code }) => code in ORDER_NOTES)
    return note === undefined ? haltedStatusOf(this.world, command.node) : ORDER_NOTES[note.code]!
  }

  private read(): void {
    const isExplained = this.plan.explainsWaits && !this.system.isSampled
    if (isExplained) this.log.paths.record(this.world, this.notes)
    this.requests.update(this.notes.rowKind === ROW_INTERVENTION, this.notes.flight?.from)
    if (isExplained) this.requests.resolveOldest()
    const { collected } = this.notes
    for (let i = 0; i < collected.length; i++) this.readNote(collected[i]!, i)
    this.audit?.collect()
    while (this.loggedViolations < this.world.violations.length) this.readViolation()
  }

  private readViolation(): void {
    const { invariant, row, atUs, params } = this.world.violations[this.loggedViolations++]!
    const { invariants, words } = this.system.sim
    const template = invariants.find(({ id }) => id === invariant)?.broken ?? invariant
    const text = fill(template, params, '', words.reasons)
    const mechanism = this.plan.explainsWaits && this.system.words.explainHarm?.(invariant, row, this.world)
    this.log.add({
      ...(mechanism && { mechanism }),
      topic: `${VIOLATION} ${invariant}`,
      tone: 'harm',
      text,
      count: 1,
      row,
      atUs,
      seenUs: atUs,
    })
  }

  private readNote({ node, code, params }: TraceNote, noteIndex: number): void {
    const { world, system, log } = this
    const { row, nowUs: atUs } = world
    const place = { row, atUs, seenUs: atUs, count: 1 }
    if (this.plan.logsEveryNote) log.add({ topic: noteTopic(code), tone: 'event', text: '', ...place })
    const fields = nameFields(system.sim.words.fields?.[code], params)
    const events = system.words.events?.[code]?.(fields, node, world)
    const note = system.isSampled ? '' : [node, code, ...params].join()
    if (note !== '') log.notes.add({ note, seenUs: atUs, count: 1 })
    if (!events) return
    for (const event of [events].flat()) {
      if (event.topic === 'errors') log.add({ ...event, topic: failureTopic(event), tone: 'harm', ...place })
      else log.add(this.bySubject({ topic: code, tone: 'event', note, noteIndex, ...event, ...place }))
    }
  }

  /** Under load, which component is affected is not a matter of chance, so each is attributed separately. */
  private bySubject(finding: Finding & Pick<Condition, 'origin'>): Finding {
    const { topic, subject, origin } = finding
    return (this.system.isSampled || finding.isPerSubject) && subject
      ? { ...finding, topic: `${topic} ${subject}${origin ? ` ${origin}` : ''}`, group: topic }
      : finding
  }

  private reportBacklog({ topic, text, node, size, explain }: Backlog): Condition & Pick<Finding, 'size'> {
    return {
      size,
      topic,
      text,
      tone: 'event',
      ...(node && { node }),
      ...(this.plan.explainsWaits && { mechanism: explain() }),
    }
  }

  private tick(seenUs: number, isAction = false): void {
    const { world, log } = this
    const place = { row: world.row, atUs: world.nowUs, seenUs, count: 1 } as const
    // A condition such as a lag can begin between two events, so it is dated by this check.
    const due = seenUs > world.nowUs && { dueUs: seenUs }
    const hasBooted = seenUs > 0
    // An idle world's clock stays at its latest event, so override `nowUs` with the tick time.
    const view: World = Object.assign(this.view, world, { nowUs: seenUs })
    const backlogs = (hasBooted && this.system.words.backlogs?.(view)) || []
    const conditions = [
      ...((hasBooted && this.system.words.conditions?.(view)) || []),
      ...backlogs.filter(({ isLong }) => isLong).map((each) => this.reportBacklog(each)),
    ]
    // A state between two actions of the same instant delays nothing.
    const isMomentary = isAction && world.interventionUs === seenUs
    for (const condition of conditions)
      if (condition.tone === 'stuck' || (condition.tone === 'event' && !isMomentary))
        log.add(this.bySubject({ isCondition: true, ...condition, ...place, ...due }))
    const textsOf = (tone: string) => conditions.filter((each) => each.tone === tone).map(({ text }) => text)
    if (this.plan.explainsWaits) this.requests.sample(view)
    const isWaiting = this.requests.longestWaitUs(seenUs) > LONG_WAIT_US
    const isFaulty = this.plan.explainsWaits && hasBooted && world.faults.length > 0
    const effects = isFaulty ? describeEffects(this.system, view) : null
    const blocking = conditions.filter((each) => each.tone === 'stuck' && !each.sparesClients)
    log.ticks.add({
      hash: world.print.a,
      stuck: textsOf('stuck'),
      blocking,
      backlogs: backlogs.map(({ explain: _, ...reading }) => reading),
      safe: textsOf('safe')[0] ?? null,
      isWaiting,
      effects,
      slowest: (this.plan.explainsWaits && hasBooted && this.system.words.slowestRequest?.(view)) || null,
      latencies: isAction || seenUs % SECOND_US === 0 ? this.system.words.histogram?.copy(view) : undefined,
      gauges: seenUs % SECOND_US === 0 ? this.readGauges(view) : undefined,
      ...place,
    })
  }

  private readGauges({ nodes, nowUs }: World): Tick['gauges'] {
    const { sim, words } = this.system
    if (words.loadShift === undefined) return undefined
    return {
      nodes: nodes.map(({ id, process, plan }) => ({ id, process, plan })),
      values: sim.gauges!(nodes, nowUs),
    }
  }
}
