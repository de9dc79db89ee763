// The metrics that a requirement can limit: how each is measured in a drill and how it is formatted.

import { findComponent, type Measurement } from '../../../src/design/index.ts'
import { boxPlan } from '../../../src/design/plan.ts'
import { formatThousands, type Incidents, pluralize } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { INVARIANTS, type InvariantId } from '../measure/invariants/index.ts'
import { downstreamOf } from '../measure/ledger/design.ts'
import { auditLedger, findLosses } from '../measure/ledger/partitions.ts'
import { isCountedElsewhere } from '../model/limits/limits.ts'
import type { Limit, Metric } from './challenge.ts'
import { type DrillRun, SAMPLES_PER_S } from './drill.ts'
import { measureActiveServers, measureOutdated } from './effects.ts'
import {
  describeOpenBreaker,
  formatTime,
  observeBacklog,
  reportErrors,
  reportLatency,
  type Span,
  toRealCount,
  withFaults,
} from './facts.ts'
import { measureInvariant, measureUnanswered } from './invariants.ts'
import { holdsOnlyRecord } from './records.ts'
import { componentOf, isSameName, sampleOfChallenge } from './roles.ts'
import type { Request } from './run.ts'

interface MetricSpec {
  /** Formats a value with its unit and name, as in "42 ms p99". */
  readonly format: (value: number) => string
  readonly measure: (span: Span, limit: Limit) => Measurement
}

/** Like violations of invariants, these are not multiplied: one incident in a sample says little about how many are real. */
const SAMPLE_COUNTS: readonly Metric[] = [
  'lostWrites',
  'lostRecords',
  'duplicateWrites',
  'outdatedWrites',
  'deadLetters',
]

const round = (value: number) => formatThousands(value >= 10 ? Math.round(value) : Number(value.toFixed(1)))
const formatShare = (share: number) => `${Number((share * 100).toFixed(share < 0.1 ? 1 : 0))}%`
const countOf = (noun: string) => (count: number) => (count === 0 ? `no ${noun}s` : pluralize(count, noun))

const INVARIANT_METRICS = Object.entries(INVARIANTS).map(([id, { noun }]) => [
  id,
  { format: countOf(noun), measure: (span: Span) => measureInvariant(span, id as InvariantId) },
])

export const METRICS: Readonly<Record<Metric, MetricSpec>> = {
  ...(Object.fromEntries(INVARIANT_METRICS) as Record<InvariantId, MetricSpec>),
  unanswered: { format: (share) => `${formatShare(share)} without a result`, measure: measureUnanswered },
  errorRate: { format: (share) => `${formatShare(share)} errors`, measure: measureErrors },
  p50Ms: {
    format: (ms) => `${round(ms)} ms p50`,
    measure: (span, limit) => measureLatency(span, limit, 0.5),
  },
  p99Ms: {
    format: (ms) => `${round(ms)} ms p99`,
    measure: (span, limit) => measureLatency(span, limit, 0.99),
  },
  goodput: { format: (perS) => `${round(perS)} req/s served`, measure: measureGoodput },
  lostWrites: { format: countOf('lost write'), measure: measureLosses },
  lostRecords: { format: countOf('lost record'), measure: measureLostRecords },
  duplicateWrites: {
    format: countOf('duplicate write'),
    measure: (span) =>
      fromIncidents(span, auditLedger(span.run.truth.ledger.entries, span.run.nodes).duplicates),
  },
  jobDelayS: { format: (seconds) => `${round(seconds)} s job delay`, measure: measureJobDelay },
  deadLetters: { format: countOf('dead letter'), measure: measureDeadLetters },
  degraded: { format: (share) => `${formatShare(share)} degraded responses`, measure: measureDegraded },
  requestRate: { format: (perS) => `${round(perS)} req/s`, measure: measureRequestRate },
  activeServers: { format: countOf('active server'), measure: measureActiveServers },
  outdatedWrites: { format: countOf('outdated write'), measure: measureOutdated },
}

export function measure(drilled: DrillRun, stated: Limit): Measurement & { readonly method: string } {
  const limit = stated.afterS ? { ...stated, afterS: stated.afterS + drilled.run.extraS } : stated
  const samples = drilled.run.samples.slice((limit.afterS ?? 0) * SAMPLES_PER_S)
  const span = { ...drilled, samples, from: samples[0]!, to: samples.at(-1)! }
  const method = describeMethod(span, limit) + describeSampling(span, limit)
  return { ...METRICS[limit.metric].measure(span, limit), method }
}

function describeSampling({ graded }: Span, { metric }: Limit): string {
  const sample = sampleOfChallenge(graded.challenge)
  if (sample === 1) return ''
  const share = `1 in ${formatThousands(sample)} requests`
  return metric in INVARIANTS || SAMPLE_COUNTS.includes(metric)
    ? ` The count is that of the simulated sample, ${share}.`
    : ` Estimated from ${share}.`
}

function describeMethod({ run, from, to, deadlineUs }: Span, { metric, afterS }: Limit): string {
  const start = afterS ? `${formatTime(from.atUs)} (${afterS} s into the drill)` : formatTime(from.atUs)
  const window = `from ${start} to ${formatTime(to.atUs)}`
  if (metric in INVARIANTS) return `Counted from what users were told, up to ${formatTime(run.nowUs)}.`
  switch (metric) {
    case 'unanswered':
      return `Measured on requests sent ${window}. Each must be confirmed or declined within ${deadlineUs / S} s.`
    case 'errorRate':
    case 'goodput':
      return `Measured on requests sent ${window}. No reply within ${deadlineUs / S} s counts as an error.`
    case 'p50Ms':
    case 'p99Ms':
      return `Measured on requests sent ${window}, except those that failed.`
    case 'lostRecords':
      return `Counted over the whole run, up to ${formatTime(run.nowUs)}, in a database that holds the only permanent record of a request.`
    case 'lostWrites':
    case 'duplicateWrites':
    case 'outdatedWrites':
      return `Counted over the whole run, up to ${formatTime(run.nowUs)}.`
    case 'deadLetters':
      return `Counted at the end of the drill, at ${formatTime(to.atUs)}.`
    case 'jobDelayS':
      return `The peak age of the oldest unprocessed job ${window}.`
    default:
      return `Measured ${window}.`
  }
}

function selectRequests({ run, from, to }: Span, { users, only }: Pick<Limit, 'users' | 'only'>): Request[] {
  return run.requests.filter(
    (request) =>
      request.startUs >= from.atUs &&
      request.startUs < to.atUs &&
      request.users === (users ?? request.users) &&
      // If a request was rejected immediately, its type is unknown, so the request counts as both a read and a write.
      (only === undefined || request.isWrite === (only === 'writes') || request.endUs === request.startUs),
  )
}

function isError({ deadlineUs }: Span, { startUs, endUs, why }: Request): boolean {
  return endUs === null || why !== '' || endUs - startUs > deadlineUs
}

function measureErrors(span: Span, limit: Limit): Measurement {
  const requests = selectRequests(span, limit)
  const errors = requests.filter((request) => isError(span, request))
  const typical = errors[errors.length >> 1]
  return {
    value: requests.length === 0 ? null : errors.length / requests.length,
    atUs: typical === undefined ? span.from.atUs : (typical.endUs ?? typical.startUs + span.deadlineUs),
    ...reportErrors(span, errors),
  }
}

/**
 * Measures a latency percentile over the requests that did not fail. For a pending request, the time elapsed so far is
 * used.
 */
function measureLatency(span: Span, limit: Limit, share: number): Measurement {
  const endOf = ({ endUs }: Request) => endUs ?? span.run.nowUs
  const waitOf = (request: Request) => endOf(request) - request.startUs
  const requests = selectRequests(span, limit).filter(({ why }) => why === '')
  const request = requests.sort((a, b) => waitOf(a) - waitOf(b))[Math.ceil(share * requests.length) - 1]
  if (request === undefined) return { ...measureErrors(span, limit), value: null }
  return {
    value: waitOf(request) / 1000,
    atUs: endOf(request),
    ...reportLatency(span, request, requests.map(waitOf)),
  }
}

function secondsOf({ from, to }: Span): number {
  return (to.atUs - from.atUs) / S
}

function measureGoodput(span: Span, limit: Limit): Measurement {
  const served = selectRequests(span, limit).filter((request) => !isError(span, request))
  const value = toRealCount(span, served.length) / secondsOf(span)
  if ('min' in limit) return { ...measureErrors(span, limit), value }
  const explanation = `Too many requests from ${limit.users ?? 'the users'} were admitted.${describeLocalLimit(span)}`
  return { value, atUs: span.to.atUs, explanation, component: null }
}

/** Empty unless several servers of a component have a rate limit, and share no counter. */
function describeLocalLimit({ run }: Span): string {
  const local = run.nodes.map(boxPlan).filter((plan) => plan.limit > 0 && !isCountedElsewhere(plan))
  const plan = local.find(({ box }, i) => local[i + 1]?.box === box)
  return plan
    ? ` The rate limit of ${plan.box} applies to each server separately, unless they share a counter.`
    : ''
}

function fromIncidents(span: Span, { count, first, explanation }: Incidents): Measurement {
  return { value: count, atUs: first?.atUs ?? span.from.atUs, ...withFaults(span, [explanation]) }
}

function measureLosses(span: Span): Measurement {
  const { nodes, truth } = span.run
  const { incidents, byNode } = findLosses(auditLedger(truth.ledger.entries, nodes), nodes)
  const loser = nodes.find((_, i) => byNode[i]! > 0)
  return { ...fromIncidents(span, incidents), component: loser === undefined ? null : boxPlan(loser).box }
}

function measureLostRecords(span: Span): Measurement {
  const losses = measureLosses(span)
  const hitsOnlyRecord = span.strikes.some(
    ({ component }) => component && holdsOnlyRecord(span.graded, component.name),
  )
  return hitsOnlyRecord ? losses : { ...losses, value: 0 }
}

function measureJobDelay(span: Span): Measurement {
  const delayOf = ({ atUs, oldest }: Span['to']) => (oldest === null ? 0 : atUs - oldest.atUs)
  const worst = span.samples.reduce((a, b) => (delayOf(b) > delayOf(a) ? b : a))
  const { facts, component } = observeBacklog(span, worst)
  return { value: delayOf(worst) / S, atUs: worst.atUs, ...withFaults(span, facts, component) }
}

function measureDeadLetters(span: Span, limit: Limit): Measurement {
  const text =
    'min' in limit
      ? 'No job was moved to a dead-letter queue.'
      : 'Jobs ran out of attempts and were dead-lettered.'
  return {
    value: span.to.deadLetters,
    atUs: span.run.truth.ledger.deadLetters.first?.atUs ?? span.to.atUs,
    ...withFaults(span, [text]),
  }
}

/**
 * Measures the fraction of responses that are degraded. A response is degraded if it lacks the result of an optional
 * call that leads to the component, directly or indirectly.
 */
function measureDegraded(span: Span, { component }: Limit): Measurement {
  const { run, from, to, graded } = span
  const names = component ? [component] : graded.challenge.givens!.map((given) => componentOf(given).name)
  const leadsThere = (id: string) => {
    const node = run.nodes.find((each) => each.id === id)!
    return [node, ...downstreamOf(node, run.nodes)].some((each) =>
      names.some((name) => isSameName(boxPlan(each).box, name)),
    )
  }
  const missed = run.nodes.flatMap((node, i) => {
    const [before, after] = [from.totals[i], to.totals[i]]
    if (!before || !after) return []
    return after.calls.map(({ box, good, bad, missed }, call) => {
      const plan = boxPlan(node).calls[box]!
      if (!plan.optional || !plan.to.some(leadsThere)) return 0
      // Calls that are skipped because of a cache hit are not missing, so count only the failed calls.
      if (plan.unlessHit !== undefined) return bad - before.calls[call]!.bad
      // With flows, the node also serves requests that are not meant to make this call.
      if (boxPlan(node).hops !== undefined && plan.share === 1) return missed - before.calls[call]!.missed
      return Math.max(0, after.served - before.served - (good - before.calls[call]!.good))
    })
  })
  const served = to.counts.succeeded - from.counts.succeeded
  const finding = withFaults(span, [
    `Responses went without an optional call${component ? ` to ${component}` : ''}.`,
    describeOpenBreaker(span, (_, { to }) => to.some(leadsThere)),
  ])
  return {
    value: served === 0 ? null : Math.min(1, missed.reduce((a, b) => a + b, 0) / served),
    atUs: to.atUs,
    ...finding,
  }
}

function measureRequestRate(span: Span, { component = '' }: Limit): Measurement {
  const { run, from, to, graded } = span
  const simulated = run.nodes.reduce(
    (sum, node, i) =>
      sum + (isSameName(boxPlan(node).box, component) ? to.requests[i]! - from.requests[i]! : 0),
    0,
  )
  const requests = toRealCount(span, simulated)
  const { explanation } = withFaults(span, [
    `${component} received ${pluralize(requests, 'request')} in ${secondsOf(span)} s, including retries.`,
  ])
  return {
    value: requests / secondsOf(span),
    atUs: to.atUs,
    explanation,
    component: findComponent(graded.design, component)?.name ?? null,
  }
}
