// Combines the client history with a system's findings into the outcome of a run, up to the world's current moment.

import type { World } from '../../engine/world.ts'
import type { Sim } from '../system/sim.ts'
import { pluralize } from '../system/words.ts'
import { roundEstimate } from '../util/estimate.ts'
import { formatThousands } from '../util/result.ts'
import { type CauseCounts, countCause, sumCauses, summarizeCauses } from './causes.ts'
import {
  type DescribeCount,
  type Detail,
  type Findings,
  findLatestUs,
  type Incident,
  type Incidents,
  incidentsAt,
  type OutcomeView,
  qualifyCount,
} from './findings.ts'
import { listTimedRequests } from './manualMode.ts'
import { findOutageScope } from './outageScope.ts'
import { findBlackout, findLongestOutage, listOutages } from './outages.ts'
import { DATA_HARMS, type Harm, type Outage, type RunOutcome } from './outcome.ts'
import { errorFraction } from './requests.ts'
import {
  describeStalls,
  faultSpans,
  findStalls,
  lengthUs,
  type Silence,
  type Span,
  STALL_MARGIN_US,
} from './stalls.ts'
import { measureTraffic, type Traffic } from './traffic.ts'

/** The timeout for systems that have no `clientTimeoutUs` setting. */
const DEFAULT_TIMEOUT_US = 1_000_000
/** Requests that failed longer ago than this were not victims of the current outage. */
const RECENT_ERROR_US = 5_000_000

export interface MeasuredOutcome {
  readonly outcome: RunOutcome
  /** `outcome.details` with their titles, for display. */
  readonly details: readonly MeasuredDetail[]
}

/** Every frame carries these, so they omit the incidents' events, of which a backlog has one per job. */
export type MeasuredDetail = Omit<Detail, 'harm'> & {
  readonly harm?: Omit<NonNullable<Detail['harm']>, 'events' | 'describe'>
}

/** The incidents behind one of the outcome's harms. */
export interface HarmRecord {
  readonly kind: string
  readonly incidents: Incidents
  readonly describe: DescribeCount
}

export interface Assessment extends MeasuredOutcome {
  /** In the order of `outcome.harms`. */
  readonly records: readonly HarmRecord[]
  readonly recoveriesUs: readonly number[]
  /** Those of different classes of requests can overlap. */
  readonly outages: readonly Outage[]
}

type MeasuredView = OutcomeView<unknown> & Pick<World, 'interventions' | 'broken'>

export function clientTimeoutUs(settings: World['settings']): number {
  return Number(settings.clientTimeoutUs ?? DEFAULT_TIMEOUT_US)
}

export function measureOutcome(sim: Sim, view: MeasuredView): MeasuredOutcome {
  const { outcome, details } = assessOutcome(sim, view)
  return { outcome, details }
}

export function assessOutcome(sim: Sim, view: MeasuredView): Assessment {
  const findings = sim.outcome?.(view) ?? {}
  const timeoutUs = findings.timeoutUs ?? clientTimeoutUs(view.settings)
  const { history, nowUs } = view
  const timed = listTimedRequests(history, view.interventions, nowUs)
  const traffic = findings.traffic ?? measureTraffic(history, nowUs, timeoutUs, sim.isAnswer, timed)
  const stalls = findStalls(traffic.silences, view.interventions)
  const records = listRecords(traffic, qualifyOutage(findings, traffic, view), stalls)
  const bugs = sim.rules.filter(({ id }) => view.broken[id])
  const harms = records.map((record) => mentionBugs(toHarm(record), bugs, sim))
  const blackout = findBlackout(traffic, view.interventions)
  const totals = combine(traffic, findings, harms, blackout)
  const scope = findOutageScope(totals, { history: timed, nowUs }, timeoutUs, sim.isAnswer)
  const outages = listOutages(traffic, view, scope)
  const outage = findLongestOutage(outages)
  const outageMs = totals.requests === 0 ? null : (outage?.durationMs ?? 0)
  return {
    outcome: { ...totals, ...scope, outageMs, ...(outage && { outage }) },
    outages,
    details: (findings.details ?? []).map(toMeasured),
    records,
    recoveriesUs: traffic.recoveriesUs,
  }
}

/**
 * A system explains the outage that it is in now. Requests that failed before the latest fault may have other causes,
 * and an outage that has harmed no request yet explains nothing.
 */
function qualifyOutage(
  findings: Findings,
  { errors, overdue }: Traffic,
  { interventions, nowUs }: Pick<World, 'interventions' | 'nowUs'>,
): Findings {
  const { outageExplanation: _, ...rest } = findings
  if (overdue.count === 0 && errors.count > 0 && nowUs - findLatestUs(errors) > RECENT_ERROR_US) return rest
  const isLater = ({ fromUs }: Span) => errors.first!.atUs < fromUs && fromUs <= nowUs
  return findings.outageExplanation && errors.first && faultSpans(interventions).some(isLater)
    ? { ...findings, outageExplanation: `${findings.outageExplanation} Earlier cases may have other causes.` }
    : findings
}

/** A system explains harm by its settings, which would make the effect of a disabled rule look normal. */
function mentionBugs(harm: Harm, disabled: Sim['rules'], { invariants }: Sim): Harm {
  const bugs = disabled.filter(
    ({ breaks }) => invariants.find(({ id }) => id === breaks)?.prevents?.includes(harm.kind) ?? true,
  )
  if (bugs.length === 0 || !DATA_HARMS.some((kind) => kind === harm.kind)) return harm
  const titles = bugs.map(({ title }) => `“${title}”`).join(', ')
  const remark = `This run has ${bugs.length === 1 ? 'a deliberate bug' : 'deliberate bugs'} (${titles}).`
  return { ...harm, explanation: [harm.explanation, remark].filter(Boolean).join(' ') }
}

function toMeasured(detail: Detail): MeasuredDetail {
  if (detail.harm === undefined) return detail
  const { events: _, describe: __, ...harm } = detail.harm
  return { ...detail, harm }
}

function combine(
  traffic: Traffic,
  findings: Findings,
  harms: readonly Harm[],
  blackout: Span,
): Omit<RunOutcome, 'outageMs'> {
  const { succeeded, declined, pending, errors, overdue } = traffic
  const finished = succeeded + declined + errors.count
  const requests = finished + pending
  const outageUs = lengthUs(blackout)
  return {
    requests,
    succeeded,
    failed: declined + errors.count,
    pending,
    declined,
    ...(findings.declineReason && { declineReason: findings.declineReason }),
    ...(traffic.unknown !== undefined && { unknown: traffic.unknown }),
    availability: finished === 0 ? null : (succeeded + declined) / (finished + overdue.count),
    errorRate: errorFraction(succeeded + declined, errors.count),
    longestOutageMs: requests === 0 ? null : toMs(outageUs),
    ...(outageUs > 0 && !traffic.isTallied && { longestOutageAtMs: blackout.fromUs / 1000 }),
    p50Ms: toMs(traffic.p50Us),
    p99Ms: toMs(traffic.p99Us),
    lostWrites: findings.lostWrites?.count ?? null,
    duplicateWrites: findings.duplicateWrites?.count ?? null,
    staleReads: findings.staleReads?.count ?? null,
    conflictingReads: findings.conflictingReads?.count ?? null,
    details: Object.fromEntries((findings.details ?? []).map(({ id, value }) => [id, value])),
    harms,
    ...(findings.flows && { flows: findings.flows }),
    ...describeSampling(findings),
  }
}

function describeSampling(findings: Findings): Pick<RunOutcome, 'sample' | 'estimates'> {
  const sample = findings.samplePeriods?.at(-1)?.factor
  if (sample === undefined) return {}
  const estimates = [
    ...DATA_HARMS.map((kind) => [kind, findings[kind]?.estimate]),
    ...(findings.details ?? []).map(({ id, value, harm }) => [
      id,
      value === null ? undefined : harm?.estimate,
    ]),
  ]
  return { sample, estimates: Object.fromEntries(estimates.filter(([, estimate]) => estimate !== undefined)) }
}

function listRecords(traffic: Traffic, findings: Findings, allStalls: readonly Silence[]): HarmRecord[] {
  const { succeeded, declined, errors, unknown = 0, overdue, slow, longestOutageUs } = traffic
  const { lostWrites, lossUnit, duplicateWrites, staleReads, conflictingReads, details = [] } = findings
  const finished = (errors.isEstimate ? roundEstimate : Number)(succeeded + declined + errors.count)
  const explain = (incidents: Incidents) => ({
    ...incidents,
    explanation: findings.outageExplanation ?? incidents.explanation,
  })
  const record = (kind: string, incidents: Incidents | undefined, describe: HarmRecord['describe']) =>
    incidents?.count ? { kind, incidents, describe: qualifyCount(describe, incidents) } : []
  const stalls = allStalls.filter(({ isOtherHarm }) => !isOtherHarm)
  const stalled = stalls.map(({ request, fromUs }) => ({ ...request, dueUs: fromUs + STALL_MARGIN_US }))
  return [
    record('lostWrites', lostWrites, (n) =>
      lossUnit
        ? `${pluralize(n, `acknowledged ${lossUnit}`)} with lost updates`
        : `${pluralize(n, 'acknowledged write')} lost`,
    ),
    record('duplicateWrites', duplicateWrites, (n) => `${pluralize(n, 'write')} applied more than once`),
    record('staleReads', staleReads, (n) => pluralize(n, 'stale read')),
    record(
      'conflictingReads',
      conflictingReads,
      (n) => `${pluralize(n, 'read')} returned conflicting values`,
    ),
    ...details.map(({ id, harm }) => (harm ? record(id, harm, harm.describe) : [])),
    record(
      'errors',
      explain(errors),
      (n) => `${formatThousands(n)} of ${pluralize(finished, 'request')} ${describeEnding(n, unknown)}`,
    ),
    record(
      'overdue',
      explain(overdue),
      (n) => `${pluralize(n, 'request')} unanswered past the client timeout`,
    ),
    record('slow', slow, (n) => `${pluralize(n, 'request')} delayed past the client timeout`),
    record('stalls', explain(incidentsAt(stalled)), () => describeStalls(stalls, longestOutageUs)),
  ].flat()
}

function describeEnding(errors: number, unknown: number): string {
  if (unknown === 0) return 'failed'
  return `${unknown < errors ? 'failed or ' : ''}ended with an unknown outcome`
}

function toHarm({ kind, incidents, describe }: HarmRecord): Harm {
  const { count, first, steps } = incidents
  return {
    kind,
    count,
    text: describe(count),
    explanation: explainAll(incidents),
    event: first!.row + 1,
    atMs: first!.atUs / 1000,
    ...(steps && { steps }),
  }
}

function explainAll({ count, explanation, otherCauses, events = [] }: Incidents): string | null {
  if (!explanation) return summarizeCauses(countReasons(events), count) || null
  if (otherCauses)
    return summarizeCauses({ [explanation]: count - sumCauses(otherCauses), ...otherCauses }, count)
  const causes = events.flatMap((each) =>
    'explanation' in each && each.explanation ? String(each.explanation) : [],
  )
  return summarizeCauses(
    (causes.includes(explanation) ? causes : [explanation, ...causes]).reduce(countCause, {}),
    count,
  )
}

/** A server's reason is counted with its component's, if that occurs too. */
function countReasons(events: readonly Incident[]): CauseCounts {
  const counts: Record<string, number> = {}
  const texts = new Set(events.flatMap(({ reason }) => reason?.text ?? []))
  for (const { reason, streak } of events) {
    if (!reason) continue
    const { text, partOf = text } = reason
    const sentence = `${texts.has(partOf) ? partOf : text}.`
    counts[sentence] = (counts[sentence] ?? 0) + (streak?.count ?? 1)
  }
  return counts
}

function toMs(us: number | null): number | null {
  return us === null ? null : us / 1000
}
