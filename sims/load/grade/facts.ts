// What was measured or recorded in a drill that missed a limit. These sentences state facts, and never a cause.

import { group } from 'd3-array'
import type { Measurement } from '../../../src/design/index.ts'
import { boxPlan, type CallPlan, queuePlan } from '../../../src/design/plan.ts'
import { formatThousands, joinWithAnd, percent, pluralize } from '../../../src/kit/index.ts'
import { describeOutage } from '../../../src/kit/outcome/text.ts'
import { S } from '../../../src/kit/util/time.ts'
import { distanceUs } from '../compile/defaults.ts'
import { downstreamOf as componentsBehind } from '../compile/wiring.ts'
import { downstreamOf } from '../measure/ledger/design.ts'
import { findOutageSince } from '../measure/ledger/traffic.ts'
import { measureBetween } from '../measure/window.ts'
import type { Call } from '../model/calls/callState.ts'
import type { FailureReason } from '../model/requests/messages.ts'
import type { DrillRun } from './drill.ts'
import { describeConflict, describeFanOut, describeReadFanOut } from './evidence.ts'
import { listUsers, sampleOfChallenge } from './roles.ts'
import type { Request, Sample } from './run.ts'

export type Finding = Pick<Measurement, 'explanation' | 'component'>

/** The interval of a grading run over which one of a requirement's limits is measured. */
export interface Span extends DrillRun {
  readonly samples: readonly Sample[]
  readonly from: Sample
  readonly to: Sample
}

/** A sentence, or nothing to report. */
export type Fact = string | null | false

/** Below this utilization, even the busiest server is not worth reporting. */
const BUSY = 0.7

const OUTCOMES: Partial<Record<FailureReason, string>> = {
  '': 'missed the deadline',
  timeout: 'timed out',
  expired: 'expired in a queue',
  limit: 'hit a rate limit',
  full: 'hit a full queue',
  open: 'hit an open circuit breaker',
  pool: 'found no free connection',
  nobody: 'found no healthy server',
  noLeader: 'found no leader',
  noQuorum: 'found no quorum',
  underMinIsr: 'found too few in-sync replicas',
  conflict: 'gave up on a conflict',
}

/** Estimates how many real requests or jobs a count in the sample stands for. */
export function toRealCount({ graded }: Span, count: number): number {
  return count * sampleOfChallenge(graded.challenge)
}

/** Rounds down, to match the clock in the sandbox. */
export function formatTime(us: number): string {
  return `${(Math.floor(us / 100_000) / 10).toFixed(1)} s`
}

/** Lists the facts, and then the faults that the drill injected. The component defaults to the first fault's target. */
export function withFaults({ strikes }: Span, facts: readonly Fact[], component?: string): Finding {
  const faults = [...new Set(strikes.flatMap(({ text }) => text || []))]
  return {
    explanation: [...facts, faults.length > 0 && `Injected: ${faults.join('; ')}.`].filter(Boolean).join(' '),
    component: component ?? strikes[0]?.component?.name ?? null,
  }
}

/** Counts each component's failed calls, with retries. A restart resets the counters, so every sample is compared. */
function countFailedCalls({ run, samples }: Span) {
  const increases = samples.slice(1).flatMap(({ totals }, previous) =>
    totals.flatMap((now, node) =>
      (now?.calls ?? []).map(({ box, bad }, call) => ({
        from: boxPlan(run.nodes[node]!).box,
        to: box,
        count: bad - (samples[previous]!.totals[node]?.calls[call]?.bad ?? 0),
      })),
    ),
  )
  const byConnection = group(
    increases.filter(({ count }) => count > 0),
    ({ from, to }) => `${from} ${to}`,
  )
  return [...byConnection.values()]
    .map((all) => ({ ...all[0]!, count: all.reduce((sum, { count }) => sum + count, 0) }))
    .sort((a, b) => b.count - a.count)
}

/** Reports the failed calls among these components, and their busiest server. `component` is the one to highlight. */
function observe(span: Span, names: readonly string[]) {
  const calls = countFailedCalls(span).filter(({ to }) => names.includes(to))
  const busy = measureBetween(span.from, span.to).components.find(
    ({ name, peakUtilization }) => names.includes(name) && peakUtilization >= BUSY,
  )
  const counts = calls.map(
    ({ from, to, count }) => `${formatThousands(toRealCount(span, count))} from ${from} to ${to}`,
  )
  const average =
    busy && busy.utilization < BUSY ? `, and ${busy.name} averaged ${percent(busy.utilization)}%` : ''
  const facts: Fact[] = [
    calls.length > 0 && `Failed calls up to ${formatTime(span.to.atUs)}: ${joinWithAnd(counts)}.`,
    busy ? `${busy.busiest} was ${percent(busy.peakUtilization)}% busy${average}.` : null,
    describeOpenBreaker(span, (callee) => names.includes(callee)),
  ]
  // A caller passes its callees' failures on, so those are subtracted from its own.
  const countOwn = (name: string) =>
    calls.reduce((sum, { from, to, count }) => sum + (to === name ? count : from === name ? -count : 0), 0)
  const [failing] = calls.map(({ to }) => to).sort((a, b) => countOwn(b) - countOwn(a))
  return { facts, component: failing ?? busy?.name }
}

/** The names of the components that users wait for. */
function listAwaited({ graded }: Span): string[] {
  return componentsBehind(graded.wires, listUsers(graded), ({ role }) => role !== 'consume').map(
    ({ name }) => name,
  )
}

export function reportErrors(span: Span, errors: readonly Request[]): Finding {
  if (errors.length === 0) return withFaults(span, ['No request failed.'])
  const { run, strikes, to } = span
  const outcomes = [...group(errors, ({ why }) => OUTCOMES[why] ?? 'got an error')]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([outcome, all]) => `${pluralize(toRealCount(span, all.length), 'request')} ${outcome}`)
  const faultUs = strikes[0]?.atUs ?? 0
  const earlier = run.requests.filter(({ why, endUs }) => why !== '' && endUs! <= faultUs).length
  // Requests count by when they were sent, and calls by when they failed.
  const later = errors.filter(({ endUs }) => endUs === null || endUs > to.atUs).length
  const outage = findOutageSince(run.truth.ledger.tally, run, span.from.atUs)
  const has = (reason: FailureReason) => errors.some(({ why }) => why === reason)
  const { facts, component } = observe(span, listAwaited(span))
  return withFaults(
    span,
    [
      `${joinWithAnd(outcomes)}.`,
      later > 0 &&
        `${formatThousands(toRealCount(span, later))} of them were still waiting at ${formatTime(to.atUs)}.`,
      outage !== undefined && `${describeOutage(outage)}.`,
      earlier > 0 &&
        `${pluralize(toRealCount(span, earlier), 'request')} had already failed before the first fault.`,
      ...facts,
      has('conflict') && describeConflict(run),
      has('full') && describeFanOut(run, to.atUs),
      has('limit') && describeReadFanOut(run),
    ],
    component,
  )
}

/** Names a circuit breaker that was open during the span, on one of the calls that `isWanted` accepts. */
export function describeOpenBreaker(
  { run, from }: Span,
  isWanted: (callee: string, plan: CallPlan) => boolean,
): Fact {
  for (const node of run.nodes) {
    const calls: readonly Call[] = node.memory?.calls ?? []
    const plans = boxPlan(node).calls
    const open = calls.find(
      ({ box, breakers }) =>
        isWanted(box, plans[box]!) && breakers.some(({ untilUs }) => untilUs > from.atUs),
    )
    if (open)
      return `The circuit breaker from ${boxPlan(node).box} to ${open.box} was open, and rejects calls for ${plans[open.box]!.openUs / S} s each time.`
  }
  return null
}

function describeDistance({ graded: { design, wires } }: Span, users: string): Fact {
  const wire = wires.find(({ from }) => from.name === users)!
  const home = wire.from.placement[0]?.region
  const regions = wire.targets.flatMap(({ placement }) => placement.map(({ region }) => region))
  if (home === undefined || regions.length === 0 || regions.includes(home)) return null
  const roundTripUs = 2 * Math.min(...regions.map((region) => distanceUs(design, home, region)))
  return `The round trip from ${users} to the nearest server of ${wire.targets[0]!.name} takes ${roundTripUs / 1000} ms.`
}

export function reportLatency(span: Span, { users }: Request, waitsUs: readonly number[]): Finding {
  const [medianMs, maxMs] = [waitsUs[waitsUs.length >> 1]!, waitsUs.at(-1)!].map((us) =>
    formatThousands(Math.round(us / 1000)),
  )
  const { facts, component } = observe(span, listAwaited(span))
  const spread = `The median request took ${medianMs} ms, and the slowest ${maxMs} ms.`
  return withFaults(span, [spread, describeDistance(span, users), ...facts], component)
}

/** The oldest pending item of a sample, and what its consumers did. */
export function observeBacklog(span: Span, { atUs, oldest, waitingJobs }: Sample) {
  if (oldest === null) return { facts: [], component: undefined }
  const { nodes } = span.run
  const holder = nodes[oldest.node]!
  const { box } = boxPlan(holder)
  const age = `${((atUs - oldest.atUs) / S).toFixed(1)} s`
  if (holder.process === 'cache')
    return { facts: [`${box} held an unflushed write for ${age}.`], component: box }
  const { sessionUs, visibleUs } = queuePlan(holder)
  const isLog = holder.process === 'log' || holder.process === 'broker'
  const timeout = isLog ? `session timeout is ${sessionUs / S} s` : `visibility timeout is ${visibleUs / S} s`
  const backlog = oldest.isDead
    ? `${box} dead-lettered a valid job, which is never processed.`
    : `The backlog of ${box} was ${pluralize(toRealCount(span, waitingJobs), 'job')}, and the oldest had waited ${age}. Its ${timeout}.`
  const behind = downstreamOf(holder, nodes).map((node) => boxPlan(node).box)
  const { facts, component = box } = observe(span, behind)
  return { facts: [backlog, ...facts], component }
}
