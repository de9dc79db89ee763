// Converts harms that only the system can count, such as lost writes and stale reads, into timestamped findings. Each
// audit compares the system's outcome with that of the previous audit.

import type { World } from '../../../engine/world.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import {
  type EventRef,
  type Findings,
  type Incident,
  type Incidents,
  incidentsAt,
  MAX_DATED,
} from '../../../kit/outcome/findings.ts'
import type { Traffic } from '../../../kit/outcome/traffic.ts'
import { completionOf } from '../../../kit/outcome/traffic.ts'
import { ALL_COPIES_LOST } from '../../../kit/outcome/wrongAnswers.ts'
import { pluralize } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { explainBuildup } from './backlogGrowth.ts'
import type { Finding, FindingLog } from './findings.ts'
import type { System } from './requestWatch.ts'
import { measureTotals } from './totals.ts'

interface Harm extends Incidents {
  readonly topic: string
  readonly counted: (count: number) => string
  readonly backlog?: string
}

/** Collecting this often keeps every incident, as long as an event causes at most four of one kind. */
const COLLECT_EVERY_ROWS = MAX_DATED / 4

const DISCARDED = {
  text: 'By then, a conflicting write had replaced it everywhere',
  explanation: 'It was never acknowledged, so it does not count as a lost write.',
  tone: 'event',
  topic: 'overwrite',
  isState: true,
} as const

const were = (count: number) => (count === 1 ? 'was' : 'were')

const COMMON_HARMS = {
  lostWrites: (n: number) => `${pluralize(n, 'acknowledged write')} ${were(n)} lost`,
  duplicateWrites: (n: number) => `${pluralize(n, 'write')} ${were(n)} applied more than once`,
  staleReads: (n: number) => `${pluralize(n, 'read')} returned stale data`,
  conflictingReads: (n: number) => `${pluralize(n, 'read')} returned conflicting values`,
} as const

export class HarmAudit {
  private readonly system: System
  private readonly world: World
  private readonly log: FindingLog
  private readonly isExplained: boolean
  private harms: ReadonlyMap<string, Harm>
  private row: number
  /** For each of the system's running counts, its latest value and its incidents since the previous audit. */
  private readonly running = new Map<string, { count: number; readonly events: Incident[] }>()

  constructor(system: System, world: World, log: FindingLog, isExplained: boolean) {
    this.isExplained = isExplained
    this.system = system
    this.world = world
    this.log = log
    this.harms = byTopic(this.listHarms(system.sim.outcome?.(world) ?? {}))
    this.row = world.row
    for (const [topic, { count }] of Object.entries(system.words.runningHarms?.(world) ?? {}))
      this.running.set(topic, { count, events: [] })
  }

  /** Call this after every event. It saves the events of frequent incidents before the observer drops them. */
  collect(): void {
    if (this.running.size > 0 && this.world.row % COLLECT_EVERY_ROWS === 0) this.readRunning()
  }

  private readRunning(): void {
    const harms = this.system.words.runningHarms?.(this.world)
    for (const [topic, seen] of this.running) {
      const { count, events = [] } = harms![topic]!
      if (count > seen.count) seen.events.push(...events.slice(seen.count - count))
      seen.count = count
    }
  }

  run(nowUs: number): void {
    this.readRunning()
    const { sim } = this.system
    // The world's clock stands at its latest event, and a job can grow old after that.
    const { nodes, history, settings, truth } = this.world
    const findings = sim.outcome?.({ nowUs, nodes, history, settings, truth }) ?? {}
    this.log.audits.add({ seenUs: nowUs, count: 1, totals: measureTotals(sim, this.world, findings) })
    const harms = this.listHarms(findings)
    for (const harm of [...harms, ...listEmptied(this.harms, harms)]) {
      const before = this.harms.get(harm.topic)
      const undoneRows = listUndoneRows(before, harm, this.running.get(harm.topic)?.events)
      const change = harm.count - (before?.count ?? 0)
      const undone = Math.max(undoneRows.length, -change)
      if (undone > 0) {
        const undoing = this.system.words.undoing?.(harm.topic, this.world)
        const series = undoing ? this.log.replacements : this.log.retractions
        series.add({ topic: harm.topic, count: undone, undoneRows, undoing, ...this.now(nowUs) })
      }
      if (change + undone > 0) this.report(harm, change + undone, nowUs)
      if (change < 0 && harm.topic === 'lostWrites') this.reportRecovery(-change, nowUs)
    }
    if (this.isExplained) {
      this.followRequests(findings.lostWrites?.events ?? [], nowUs)
      this.followOverwrites()
      this.followDiscards()
      this.followFates(harms)
      this.logAppliedFailures(nowUs)
    }
    this.harms = byTopic(harms)
    this.row = this.world.row
    for (const { events } of this.running.values()) events.length = 0
  }

  /** Tells each explicitly requested write that has been lost or has reappeared since the previous audit. */
  private followRequests(incidents: readonly Incident[], nowUs: number): void {
    const losses = this.log.topics.get('lostWrites')?.between(0, nowUs) ?? []
    if (losses.length === 0) return
    const lost = this.listLostWrites()
    const recent = losses.filter(({ row }) => row > this.row)
    for (const [id, { lines }] of this.log.ordered) {
      const operation = this.world.history[id]!
      const last = lines.findLast(({ topic }) => topic === 'reply' || topic === 'loss')
      const own = incidents.find((each) => each.operation === id)
      const isLost = own !== undefined || lost.includes(operation)
      if (last === undefined || operation.outcome !== 'ok' || isLost === (last.tone === 'harm')) continue
      const later = recent.filter(({ row }) => row >= last.row)
      const loss = isLost ? (later.find(({ harmed }) => harmed === operation) ?? later.at(-1)) : undefined
      const { row, atUs } = own ?? loss ?? this.now(nowUs)
      const isExact = own !== undefined || loss?.harmed === operation || later[0]?.row === row
      const text = isExact
        ? `${describeExtent(operation, own)} ${row === last.row ? 'was already' : 'was later'} lost`
        : 'By then, the write had been lost'
      // Several writes that are lost in one event can each have their own mechanism.
      const [only, ...others] = later.filter((each) => each.row === row)
      const mechanism = isExact && only?.count === 1 && others.length === 0 && only.mechanism
      if (isLost)
        lines.push({ text, ...(mechanism && { mechanism }), tone: 'harm', topic: 'loss', row, atUs })
      else if (last.topic === 'loss' || operation.f === 'write')
        lines.push({
          text: 'By then, the write had reappeared',
          tone: 'event',
          topic: 'loss',
          isState: true,
          row,
          atUs,
        })
    }
  }

  private logAppliedFailures(seenUs: number): void {
    for (const each of this.system.words.appliedFailures?.(this.world) ?? [])
      if (each.row > this.row) this.log.appliedFailures.add({ seenUs, count: 1, ...each })
  }

  private followFates(harms: readonly Harm[]): void {
    if (this.log.ordered.size === 0) return
    for (const { operation = -1, fate: text, row, atUs } of harms.flatMap(({ events = [] }) => events))
      if (text !== undefined && row > this.row)
        this.log.ordered.get(operation)?.lines.push({ text, tone: 'harm', topic: 'effect', row, atUs })
  }

  private followOverwrites(): void {
    const { words, sim } = this.system
    for (const [id, { lines }] of words.findOverwrite ? this.log.ordered : []) {
      const reply = lines.at(-1)
      if (reply?.topic !== 'reply' || reply.tone === 'harm') continue
      const overwrite = words.findOverwrite!(this.world.history[id]!, this.world)
      if (overwrite === undefined) continue
      const { by } = overwrite
      const text =
        overwrite.text ??
        `${by.client} overwrote it with ${sim.operation(by).label}, so it does not count as lost`
      const { row, atUs } = by.completedRow! > reply.row ? completionOf(by) : reply
      lines.push({ text, tone: 'event', topic: 'overwrite', row, atUs })
    }
  }

  private followDiscards(): void {
    const { world, system } = this
    for (const { operation, lines } of this.log.ordered.values()) {
      const mechanism =
        lines.at(-1)?.topic === 'resolution' &&
        system.words.explainDiscard?.(world.history[operation.id]!, world)
      if (mechanism && !`${lines.at(-1)!.text}.`.endsWith(mechanism))
        lines.push({ ...DISCARDED, mechanism, row: world.row, atUs: world.nowUs })
    }
  }

  private listHarms(findings: Findings): readonly Harm[] {
    const { words } = this.system
    const common = Object.entries(COMMON_HARMS).flatMap(([topic, counted]) => {
      const incidents = findings[topic as keyof typeof COMMON_HARMS]
      return incidents === undefined
        ? []
        : [{ ...incidents, topic, counted: words.harms?.[topic] ?? counted }]
    })
    const own = (findings.details ?? []).flatMap(({ id, title, harm }) => {
      if (harm === undefined) return []
      const { count, text } = harm
      const fallback = (n: number) =>
        n === count ? text : n > 1 ? `${formatThousands(n)} ${title}` : `1 more case of ${title}`
      return splitByBacklog({ ...harm, topic: id, counted: words.harms?.[id] ?? fallback })
    })
    return [...common, ...own, ...(findings.traffic === undefined ? [] : listLate(findings.traffic))]
  }

  /**
   * Logs the new incidents of one kind of failure; `added` is their count. An incident that cannot be traced to an
   * event gets the time of the latest incident that can, or else the time of this audit.
   */
  private report(harm: Harm, added: number, nowUs: number): void {
    const { topic, counted, first, explanation, backlog } = harm
    const events = this.running.get(topic)?.events ?? harm.events ?? []
    const isComplete = events.length === harm.count
    const candidates: readonly (Incident & { readonly explanation?: string | null })[] =
      isComplete || first === null || first.row === events[0]?.row ? events : [first, ...events]
    const known = candidates.filter(({ row }) => row > this.row).sort((a, b) => a.row - b.row)
    const dated = known.slice(-added).map((each) => ({ ...each, seenUs: each.atUs, count: 1 }))
    const rest = added - dated.length
    const last = isComplete || events.length === 0 ? undefined : dated.at(-1)
    if (last !== undefined) last.count += rest
    else if (rest > 0) dated.push({ ...this.now(nowUs), count: rest })
    for (const { row, atUs, seenUs, count, ...incident } of dated) {
      const harmed = this.system.words.findHarmed?.(row, this.world)
      const isNamed = topic === 'lostWrites' && (added === 1 || harmed !== undefined)
      const text = isNamed ? this.nameLostWrite(harmed ?? onlyOf(this.listLostWrites())) : ''
      // Prefer this incident's own explanation, because the overall explanation may describe only the first incident.
      const isOverall = incident.mechanism === undefined && (row === first?.row || harm.count === added)
      const explained = incident.explanation ?? (isOverall ? explanation : null)
      const mechanism = incident.mechanism ?? (this.isExplained && this.explain(harm, row, nowUs))
      this.log.add({
        topic: [topic, incident.mechanism ?? incident.variant ?? []].flat().join(' '),
        ...(mechanism && { mechanism }),
        tone: 'harm',
        text,
        counted,
        backlog,
        ...(backlog !== undefined && { jobs: listNewJobs(this.harms.get(topic), harm) }),
        ...(incident.request !== undefined && { request: incident.request }),
        ...(incident.evidence && { evidence: incident.evidence, premise: incident.premise }),
        originRow: incident.originRow,
        harmed,
        explanation: mechanism && explained === ALL_COPIES_LOST ? undefined : (explained ?? undefined),
        row,
        atUs,
        seenUs,
        count,
      })
    }
  }

  private explain(
    { topic, backlog, events = [] }: Harm,
    row: number,
    nowUs: number,
  ): string | null | undefined {
    const shared = events.every(({ mechanism }) => mechanism) && events[0]?.mechanism
    const buildup = backlog && (shared || explainBuildup(this.log.topics.get(backlog), nowUs))
    return buildup || this.system.words.explainHarm?.(topic, row, this.world)
  }

  private nameLostWrite(operation: Operation | undefined): string {
    if (operation?.f !== 'write') return ''
    return `The acknowledged write ${this.system.sim.operation(operation).label} was lost`
  }

  private listLostWrites(): readonly Operation[] {
    const { system, world } = this
    return Object.entries(system.sim.wrong(world.truth, world.violations))
      .filter(([, { word }]) => word === 'lost' || word === 'dropped')
      .map(([id]) => world.history[Number(id)]!)
  }

  private reportRecovery(writes: number, nowUs: number): void {
    const text = `By then, ${writes === 1 ? 'a missing write' : 'missing writes'} had reappeared`
    this.log.add({ topic: 'writeRecovered', tone: 'event', text, count: 1, ...this.now(nowUs) })
  }

  private now(seenUs: number): EventRef & Pick<Finding, 'seenUs'> {
    return { row: this.world.row, atUs: this.world.nowUs, seenUs }
  }
}

function describeExtent({ f }: Operation, loss: Incident | undefined): string {
  if (loss === undefined || f === 'write') return 'The write'
  return loss.isPartial ? 'Part of what the request wrote' : 'What the request wrote'
}

function onlyOf<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined
}

/** Overdue requests have their own topic, because each is retracted once it is answered or fails. */
function listLate({ slow, overdue }: Traffic): readonly Harm[] {
  return [
    { ...slow, topic: 'slow', counted: String },
    { count: overdue.count, first: null, explanation: null, topic: 'slow overdue', counted: String },
  ]
}

/** Jobs in different queues wait for different reasons. */
function splitByBacklog(harm: Harm): readonly Harm[] {
  if (harm.events?.[0]?.backlog === undefined) return [harm]
  return [...new Set(harm.events.map((each) => each.backlog!))].map((backlog) => ({
    ...harm,
    ...incidentsAt(harm.events!.filter((each) => each.backlog === backlog)),
    explanation: null,
    topic: `${harm.topic} ${backlog}`,
    backlog,
  }))
}

function listNewJobs(before: Harm | undefined, { events = [] }: Harm): readonly EventRef[] {
  const known = new Set(before?.events?.map(({ row }) => row))
  return events.filter(({ row }) => !known.has(row))
}

function listEmptied(before: ReadonlyMap<string, Harm>, now: readonly Harm[]): readonly Harm[] {
  return [...before.values()]
    .filter(({ topic, backlog }) => backlog !== undefined && now.every((each) => each.topic !== topic))
    .map((harm) => ({ ...harm, ...incidentsAt([]), events: [] }))
}

/** Copies the event lists, because an observer may keep adding to them. */
function byTopic(harms: readonly Harm[]): ReadonlyMap<string, Harm> {
  return new Map(harms.map((harm) => [harm.topic, { ...harm, events: [...(harm.events ?? [])] }]))
}

/** Lists the incidents that are no longer counted. They are known only if both audits list all of their incidents. */
function listUndoneRows(
  before: Harm | undefined,
  now: Harm,
  between: readonly Incident[] = [],
): readonly number[] {
  const isComplete = ({ events = [], count }: Harm) => events.length === count
  if (before === undefined || !isComplete(before) || !isComplete(now)) return []
  // One event can cause several incidents, of which only some are undone.
  const counts = new Map<number, number>()
  for (const { row } of [...(before.events ?? []), ...between]) counts.set(row, (counts.get(row) ?? 0) + 1)
  for (const { row } of now.events ?? []) counts.set(row, (counts.get(row) ?? 0) - 1)
  return [...counts].flatMap(([row, count]) => Array<number>(Math.max(0, count)).fill(row))
}
