// Formats the outcome of a run as text. The page and the command line share these functions, so that they always agree.

import { joinWithAnd } from '../explain/obstacles.ts'
import { count, duration, harm, type Metric, metricText, share } from '../metrics/metric.ts'
import { milliseconds, pluralize } from '../system/words.ts'
import { roundEstimate } from '../util/estimate.ts'
import { formatThousands } from '../util/result.ts'
import { formatDuration } from '../util/seconds.ts'
import type { MeasuredOutcome } from './measure.ts'
import {
  type ClientOutage,
  DATA_HARMS,
  type Harm,
  type Outage,
  type OutageScope,
  type RunOutcome,
} from './outcome.ts'
import { MIN_SILENCE_US } from './stalls.ts'

/**
 * Formats a client-visible failure with its explanation, such as "1 acknowledged write lost. Async replication does not
 * protect against this."
 */
export function describeHarm({ text, explanation }: Harm): string {
  return explanation === null ? `${text}.` : `${text}. ${explanation}`
}

/** Formats the request counts: "40 requests: 36 succeeded, 3 failed, 1 pending". */
export function describeRequests(outcome: RunOutcome): string {
  const { appliedFailures } = outcome.details
  const isEstimate = outcome.sample !== undefined && outcome.requests > 0
  const round = isEstimate ? roundEstimate : Number
  const applied = appliedFailures
    ? `; ${pluralize(round(appliedFailures), 'failed request')} wrote data anyway`
    : ''
  return (isEstimate ? 'About ' : '') + formatCounts(outcome, round) + applied
}

function formatCounts(outcome: RunOutcome, round: (count: number) => number): string {
  const { requests, succeeded, failed, declined, declineReason, pending, unknown = 0 } = outcome
  if (requests === 0) return 'No client requests'
  if (succeeded === requests) return `${pluralize(round(requests), 'request')} succeeded`
  const counts = {
    failed: failed - declined - unknown,
    'with an unknown outcome': unknown,
    [`declined (a valid refusal, not an error${declineReason ? `: ${declineReason}` : ''})`]: declined,
    pending,
  }
  const others = Object.entries(counts).filter(([, n]) => n > 0)
  const parts = [
    `${formatThousands(round(succeeded))} succeeded`,
    ...others.map(([label, n]) => `${formatThousands(round(n))} ${label}`),
  ]
  return `${pluralize(round(requests), 'request')}: ${parts.join(', ')}`
}

/**
 * Formats the error rate, latency and longest outage. Latency is always shown with the error rate, because the
 * percentiles exclude failed requests.
 */
export function describeService(outcome: RunOutcome): string {
  const { errorRate, failed, pending, p50Ms, p99Ms } = outcome
  return [
    errorRate !== null &&
      `error rate ${metricText(share('', errorRate))}${failed > 0 && pending > 0 ? ' of finished requests' : ''}`,
    p50Ms !== null && `p50 ${formatMs(p50Ms)}`,
    p99Ms !== null && `p99 ${formatMs(p99Ms)}${failed > 0 ? ' (successes only)' : ''}`,
    describeLongestOutage(outcome),
  ]
    .filter(Boolean)
    .join(', ')
}

/** "Outage of 4.0 s for writes of checkout". */
export function describeOutage(outage: Outage, noun = 'Outage'): string {
  return `${noun} of ${formatDuration(outage.durationMs * 1000)}${formatScope(outage)}`
}

function formatScope({ flow, client, operation }: OutageScope): string {
  const parts = [operation && `${operation}s`, flow ?? client].filter(Boolean)
  return parts.length === 0 ? '' : ` for ${parts.join(' of ')}`
}

function describeLongestOutage(outcome: RunOutcome): string | null {
  const { outage, longestOutageMs, longestOutageAtMs, clientOutage } = outcome
  const isBlackout =
    longestOutageAtMs !== undefined && outcome.outageMs! <= (clientOutage?.durationMs ?? longestOutageMs!)
  if (isBlackout) return describeBlackout(outcome)
  if (outage === undefined) return null
  const { atMs, durationMs, isOngoing } = outage
  const length = `${formatMs(durationMs)}${formatScope(outage)}`
  return isOngoing
    ? `longest outage at least ${length} (from ${formatMs(atMs)}, with no recovery yet)`
    : `longest outage ${length} (most failed or were late from ${milliseconds(atMs * 1000)} to ${formatMs(atMs + durationMs)})`
}

function describeBlackout(outcome: RunOutcome): string | null {
  const { longestOutageMs: durationMs, longestOutageAtMs: atMs, recoveredAtMs = 0 } = outcome
  const { longestOutageClients: clients, clientOutage } = outcome
  if (durationMs === null || atMs === undefined) return null
  const own = clientOutage && formatOutage(clientOutage, outcome)
  // If the other clients were only idle, the gaps between their requests say nothing.
  if (own && clients) return `longest outage ${own}`
  if (own)
    return `longest outage ${own}, and no request succeeded${outcome.declined ? ' or was declined' : ''} for ${(recoveredAtMs ?? 0) > atMs + durationMs + 1 ? 'at least ' : ''}${formatMs(durationMs)} (from ${milliseconds(atMs * 1000)} to ${formatMs(atMs + durationMs)})`
  // The period is that of the whole service, so another client's answer can end it.
  const scope = clients ? `, which mainly affected ${joinWithAnd(clients)}` : ''
  return `longest outage ${formatOutage({ atMs, durationMs, recoveredAtMs }, outcome)}${scope}`
}

function formatOutage(
  { client, atMs, durationMs, recoveredAtMs }: Omit<ClientOutage, 'client'> & { readonly client?: string },
  { pending }: RunOutcome,
): string {
  const scope = client ? ` for ${client}` : ''
  const length = `${formatMs(durationMs)}${scope}`
  if (recoveredAtMs === null && pending > 0)
    return `at least ${length} (from ${formatMs(atMs)}, with no recovery yet)`
  const period = `${scope ? '' : 'no request succeeded '}from ${milliseconds(atMs * 1000)} to ${formatMs(atMs + durationMs)}`
  if (recoveredAtMs === null)
    return `at least ${length} (${period}; no later request has tested whether it is over)`
  // The figure ends with the last failure, but the system may have stayed down while no request tested it.
  return recoveredAtMs > atMs + durationMs + MIN_SILENCE_US / 1000
    ? `at least ${length} (${period}; the next request was served at ${formatMs(recoveredAtMs)})`
    : `${length} (${period})`
}

function formatMs(ms: number): string {
  return `${milliseconds(ms * 1000)} ms`
}

const SUCCEEDED_TITLE = 'requests succeeded'

/** Formats the outcome as table rows. Omits anomaly counts, such as stale reads, that the system does not measure. */
export function outcomeMetrics(measured: MeasuredOutcome): readonly Metric[] {
  const { outcome } = measured
  return [
    ...DATA_HARMS.flatMap((kind) =>
      outcome[kind] === null ? [] : [markSampled(harm(HARM_TITLES[kind]!, outcome[kind]), kind, outcome)],
    ),
    ...detailMetrics(measured),
    markSampled(count(SUCCEEDED_TITLE, outcome.succeeded, outcome.requests), 'succeeded', outcome),
    { ...share('error rate', outcome.errorRate), isBroken: Boolean(outcome.errorRate) },
    durationMs('p50 of successes', outcome.p50Ms),
    durationMs('p99 of successes', outcome.p99Ms),
    durationMs('longest outage', outcome.outageMs),
  ]
}

export function detailMetrics({ details, outcome }: MeasuredOutcome): readonly Metric[] {
  return details
    .filter(({ value }) => value !== null)
    .map(({ id, title, value, harm: incidents }) => ({
      ...(id.endsWith('Ms') ? durationMs(title, value) : markSampled(count(title, value), id, outcome)),
      isBroken: Boolean(incidents?.count),
    }))
}

/** Makes the metric of one of the outcome's counts say whether it is that of a sample, or an estimate. */
function markSampled(metric: Metric, id: string, { estimates }: Pick<RunOutcome, 'estimates'>): Metric {
  if (estimates === undefined) return metric
  const estimate = estimates[id]
  return estimate === undefined ? { ...metric, isEstimate: true } : { ...metric, estimate }
}

function durationMs(title: string, ms: number | null): Metric {
  return duration(title, ms === null ? null : ms * 1000)
}

export const HARM_TITLES: Readonly<Record<string, string>> = {
  lostWrites: 'acknowledged writes lost',
  duplicateWrites: 'duplicate writes',
  staleReads: 'stale reads',
  conflictingReads: 'conflicting reads',
  errors: 'failed requests',
  overdue: 'unanswered requests',
  stalls: 'stalls',
  slow: 'delayed requests',
}

/** Returns the title of a kind of client-visible failure, without a count. Used for tallies over many runs. */
export function harmTitle({ details }: MeasuredOutcome, kind: string): string {
  return HARM_TITLES[kind] ?? details.find(({ id }) => id === kind)!.title
}
