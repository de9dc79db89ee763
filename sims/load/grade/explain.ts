// Explains why a limit was missed: a bottleneck, the fault, or a component that rejected requests.

import { isElected, isQueueKind, type Measurement } from '../../../src/design/index.ts'
import { boxPlan, type CallPlan, queuePlan } from '../../../src/design/plan.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import { percent, pluralize } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { explainOutage } from '../database/findings.ts'
import { countNeeded, listShards, type ShardStatus } from '../database/status.ts'
import { countNodes, isReplicated } from '../design/databases.ts'
import { callOptionsInEffect, distanceUs } from '../design/defaults.ts'
import { isAwaited } from '../design/wire.ts'
import { downstreamOf as componentsBehind, type Wire } from '../design/wiring.ts'
import { downstreamOf } from '../ledger/design.ts'
import type { FailureReason } from '../parts/messages.ts'
import type { Call } from '../protocol/call/callState.ts'
import { explainBrokerLoss } from '../stream/outages.ts'
import { type ComponentUsage, measureBetween } from '../window.ts'
import { type DrillRun, SAMPLES_PER_S } from './drill.ts'
import { describeConflict, describeFanOut, describeReadFanOut } from './evidence.ts'
import { listUsers } from './roles.ts'
import type { Request, Sample } from './run.ts'

export type Finding = Pick<Measurement, 'explanation' | 'component'>

/** The interval of a grading run over which one of a requirement's limits is measured. */
export interface Span extends DrillRun {
  readonly samples: readonly Sample[]
  readonly from: Sample
  readonly to: Sample
}

const SATURATED = 0.85
/** A long drill's average can hide a burst, so 2 s windows are checked too. */
const BURST_SAMPLES = 2 * SAMPLES_PER_S
const SATURATED_IN_BURST = 0.95

export function formatShare(share: number): string {
  return `${Number((share * 100).toFixed(share < 0.1 ? 1 : 0))}%`
}

/** Builds a finding whose explanation lists the faults that the drill injected, followed by `text`. */
export function withCause({ strikes }: Span, text: string, component?: string): Finding {
  const cause = [...new Set(strikes.map((strike) => strike.text && `${strike.text}. `))].join('')
  return {
    explanation: `${cause}${text}`.trim(),
    component: component ?? strikes[0]?.component?.name ?? null,
  }
}

function listUsage({ from, to }: Span, names: readonly string[]): ComponentUsage[] {
  return measureBetween(from, to).components.filter(({ name }) => names.includes(name))
}

/** The names of the components that users wait for synchronously. */
function listAwaited({ graded }: Span): string[] {
  return componentsBehind(graded.wires, listUsers(graded), ({ role }) => role !== 'consume').map(
    ({ name }) => name,
  )
}

function listBursts(span: Span): Span[] {
  return span.samples.slice(BURST_SAMPLES).map((to, i) => ({ ...span, from: span.samples[i]!, to }))
}

function findBottleneck(span: Span, names: readonly string[], bursts = listBursts(span)): Finding | null {
  const usage =
    listUsage(span, names).find(({ peakUtilization }) => peakUtilization >= SATURATED) ??
    bursts
      .flatMap((burst) => listUsage(burst, names))
      .find(({ utilization }) => utilization >= SATURATED_IN_BURST)
  if (usage === undefined) return null
  const { name, busiest, utilization, peakUtilization } = usage
  const load =
    utilization < 0.75 * peakUtilization && span.strikes.every(({ component }) => component?.name !== name)
      ? `${busiest} is ${percent(peakUtilization)}% busy, while the group averages ${percent(utilization)}%`
      : `its workers are ${percent(peakUtilization)}% busy`
  return withCause(span, `${name} is the bottleneck: ${load}.`, name)
}

export function explainErrors(span: Span, errors: readonly Request[]): Finding {
  if (!span.graded.challenge.flows || errors.length === 0) return findErrorCause(span, errors)
  const finding = findErrorCause(predatesFaults(span, errors) ? { ...span, strikes: [] } : span, errors)
  const fanOut = errors.some(({ why }) => why === 'full') && describeFanOut(span.run, span.to.atUs)
  return fanOut ? { ...finding, explanation: `${finding.explanation} ${fanOut}` } : finding
}

/** Whether requests failed at least half as often before the first fault. */
function predatesFaults({ run, strikes, from, to }: Span, errors: readonly Request[]): boolean {
  const faultUs = strikes[0]?.atUs ?? 0
  const reasons = new Set(errors.map(({ why }) => why))
  const earlier = run.requests.filter(({ why, endUs }) => why !== '' && reasons.has(why) && endUs! <= faultUs)
  return 2 * earlier.length * (to.atUs - from.atUs) > errors.length * faultUs
}

function findErrorCause(span: Span, errors: readonly Request[]): Finding {
  const countOf = (why: FailureReason) => errors.filter((request) => request.why === why).length
  const why = [...new Set(errors.map((request) => request.why))].sort((a, b) => countOf(b) - countOf(a))[0]
  if (why === 'limit') {
    const name = findRefuser(span, why)
    return withCause(
      span,
      `The rate limit of ${name} rejected requests.${describeReadFanOut(span.run)}`,
      name,
    )
  }
  if (why === 'conflict') return withCause(span, describeConflict(span.run))
  const outage = explainOutage(span.run).outageExplanation
  if (outage !== undefined) return withCause(span, outage)
  const bottleneck = findBottleneck(span, listAwaited(span))
  if (bottleneck !== null) return bottleneck
  if (why === 'full') {
    const name = findRefuser(span, why)
    return withCause(span, `The queue of ${name} was full.`, name)
  }
  const { counts, atUs: startUs } = span.run.samples[0]!
  const earlier = span.run.requests.filter(
    (each) => each.why !== '' && each.why === why && each.endUs! <= startUs,
  )
  if (earlier.length > counts.succeeded / 100)
    return {
      explanation: `${describeFailure(span, why)} This happens without any fault too.`,
      component: null,
    }
  const exposure = describeExposure(span)
  if (exposure && span.graded.challenge.flows)
    return withCause({ ...span, strikes: [findCrash(span)!] }, exposure)
  return withCause(span, exposure ?? describeRetries(span, why) ?? describeFailure(span, why))
}

function findRefuser({ run, from, to }: Span, why: 'limit' | 'full'): string {
  const refused = run.nodes.map((_, i) => (to.totals[i]?.refused ?? 0) - (from.totals[i]?.refused ?? 0))
  // Callers also count the rejections that they propagate, so the source is the furthest downstream component that has
  // rejections. A server without a rate limit rejects only because its queue is full.
  const refusers = run.nodes
    .filter((node, i) => refused[i]! > 0 && (why === 'full' || boxPlan(node).limit > 0))
    .sort((a, b) => refused[run.nodes.indexOf(b)]! - refused[run.nodes.indexOf(a)]!)
  const origin = refusers.find(
    (node) => !downstreamOf(node, run.nodes).some((each) => refusers.includes(each)),
  )
  return origin === undefined ? 'a server' : boxPlan(origin).box
}

/** The fault whose target still has a server down. */
function findCrash({ strikes, run }: Span): Span['strikes'][number] | undefined {
  return strikes.find(({ component }) =>
    run.nodes.some((node) => !node.up && boxPlan(node).box === component?.name),
  )
}

/** After lost responses, names the retry settings of the calls that lead to the component that lost them. */
function describeRetries(
  { strikes, graded: { wires }, deadlineUs }: Span,
  why: FailureReason | undefined,
): string | null {
  const lossy = strikes
    .filter(({ commands }) => commands[0]?.kind === 'loss')
    .map(({ component }) => component)
  if (lossy.length === 0 || (why !== 'timeout' && why !== '')) return null
  const settings = wires
    .filter(
      (wire) =>
        isAwaited(wire) &&
        componentsBehind(wires, wire.targets, isAwaited).some((each) => lossy.includes(each)),
    )
    .map((wire) => {
      const { timeoutUs, retries = 0 } = callOptionsInEffect(wire, wire.connections[0]!)
      return `${wire.from.name} → ${wire.targets[0]!.name} has ${retries || 'no'} ${retries === 1 ? 'retry' : 'retries'} and a ${Number(timeoutUs) / 1000} ms timeout`
    })
  return `Some caller must time out and retry, before its own caller gives up and within ${deadlineUs / S} s: ${settings.join('; ')}.`
}

/** Explains why the loss of the targeted server caused errors. Returns null if that server is no longer down. */
function describeExposure(span: Span): string | null {
  const { component, commands = [] } = findCrash(span) ?? {}
  if (!component || commands.length > 1) return null
  const { run } = span
  const { name, kind } = component
  if (hasBrokers(component)) return explainBrokerLoss(run.nodes, name)
  if (kind === 'store' && !isReplicated(component)) return `${name} has no replica to take over.`
  const isShort = ({ box, plan, members }: ShardStatus) =>
    box === name && members.filter(({ up }) => up).length < countNeeded(plan)
  if (kind === 'store')
    return listShards(run.nodes).some(isShort)
      ? `${name} has too few nodes left for its replication mode.`
      : null
  if (isElected(component) && component.count > 1)
    return `No standby of ${name} had taken over: the lease must expire first.`
  const isCalledByUsers = span.graded.wires.some(
    ({ from, targets }) => from.kind === 'users' && targets.includes(component),
  )
  return countNodes(component) === 1
    ? `${name} has no other server.`
    : `Requests were still sent to it: check the health checks and retries of the calls to ${name}.${isCalledByUsers ? ' Users call it without a load balancer.' : ''}`
}

/** Names a circuit breaker that was open during the span, on one of the calls that `isWanted` accepts. */
export function describeOpenBreaker({ run, from }: Span, isWanted = (_: CallPlan) => true): string | null {
  for (const node of run.nodes) {
    const calls: readonly Call[] = node.memory?.calls ?? []
    const plans = boxPlan(node).calls
    const open = calls.find(
      ({ box, breakers }) => isWanted(plans[box]!) && breakers.some(({ untilUs }) => untilUs > from.atUs),
    )
    if (open)
      return `The circuit breaker from ${boxPlan(node).box} to ${open.box} was open, and rejects calls for ${plans[open.box]!.openUs / S} s each time.`
  }
  return null
}

function describeFailure(span: Span, why: FailureReason | undefined): string {
  if (why === '') return `Requests took longer than ${span.deadlineUs / S} s.`
  if (why === 'open') return describeOpenBreaker(span) ?? 'An open circuit breaker rejected requests.'
  if (why === 'pool') return 'A connection pool was exhausted.'
  return why === 'timeout' || why === 'expired'
    ? 'Requests timed out waiting for a required call.'
    : 'A required call failed, and with it the request.'
}

/**
 * Returns a finding if the round trip from the users to the first component accounts for over half of the latency;
 * otherwise null.
 */
function findDistantEntry(span: Span, { users }: Request, waitUs: number): Finding | null {
  const { design, wires } = span.graded
  const wire = wires.find(({ from }) => from.name === users)!
  const [home] = wire.from.placement
  const distances = wire.targets.flatMap(({ placement }) =>
    placement.map(({ region }) => distanceUs(design, home?.region ?? region, region)),
  )
  const roundTripUs = distances.length === 0 ? 0 : 2 * Math.min(...distances)
  const { name } = wire.targets[0]!
  const text = `${name} has no server in the region of ${users}, and the round trip takes ${roundTripUs / 1000} ms.`
  return roundTripUs > waitUs / 2 ? withCause(span, text, name) : null
}

export function explainLatency(span: Span, request: Request, waitUs: number): Finding {
  const distant = findDistantEntry(span, request, waitUs)
  if (distant !== null) return distant
  const awaited = listAwaited(span)
  const bottleneck = findBottleneck(span, awaited)
  if (bottleneck !== null) return bottleneck
  if (span.strikes.some(({ component }) => awaited.includes(component?.name ?? '')))
    return withCause(
      span,
      'Requests waited for it: check the timeouts and retries of the calls that lead there.',
    )
  const workOf = ({ name }: ComponentUsage) =>
    boxPlan(span.run.nodes.find((node) => boxPlan(node).box === name)!).workUs
  const [slowest] = listUsage(span, awaited).sort(
    (a, b) => workOf(b) / (1 - b.peakUtilization) - workOf(a) / (1 - a.peakUtilization),
  )
  if (slowest === undefined) return withCause(span, 'Requests waited for timeouts or the network.')
  const network = span.graded.design.components.some(({ placement }) => placement.length > 0)
    ? ' Calls between regions add to that.'
    : ''
  const text = `The slowest component that users wait for is ${slowest.name}: ${workOf(slowest) / 1000} ms per request before queueing, and ${percent(slowest.peakUtilization)}% busy.${describeSequence(span)}${network}`
  return withCause(span, text, slowest.name)
}

function describeSequence({ graded }: Span): string {
  const isWaited = ({ role, targets }: Wire) => role === 'call' && !isQueueKind(targets[0]!.kind)
  const calls = graded.wires.filter(isWaited)
  const later = calls.find(({ from, step }) =>
    calls.some((other) => other.from === from && other.step < step),
  )
  return later === undefined ? '' : ` ${later.from.name} makes its calls in sequence, so their times add up.`
}

/** A backlog of at most this many jobs is attributed to a few stuck jobs rather than to a stalled queue. */
const MAX_STUCK_JOBS = 5

export function explainBacklog(span: Span, { atUs, oldest, waitingJobs }: Sample): Finding {
  if (oldest === null) return { explanation: null, component: null }
  const { run, strikes, to } = span
  const holder = run.nodes[oldest.node]!
  const { box } = boxPlan(holder)
  if (holder.process === 'cache') return withCause(span, `${box} holds writes that it has not flushed.`, box)
  if (oldest.isDead)
    return withCause(span, `${box} dead-lettered a valid job, which is never processed.`, box)
  const behind = downstreamOf(holder, run.nodes)
  const names = behind.map((node) => boxPlan(node).box)
  const struck = [findCrash(span), ...strikes].find((strike) =>
    names.includes(strike?.component?.name ?? ''),
  )?.component
  const isConsumerLost = behind.some(({ process, up }) => process === 'worker' && !up)
  const hasFailures = behind.some((node) =>
    to.totals[run.nodes.indexOf(node)]?.calls.some(({ bad }) => bad > 0),
  )
  const isLog = holder.process === 'log' || holder.process === 'broker'
  const brokerLoss =
    strikes.some(({ component }) => component?.name === box) && explainBrokerLoss(run.nodes, box)
  const isStuck =
    hasFailures && waitingJobs <= MAX_STUCK_JOBS && atUs - oldest.atUs > 3 * queuePlan(holder).visibleUs
  const reasons: readonly (readonly [applies: unknown, text: string])[] = [
    [brokerLoss, String(brokerLoss)],
    [struck && isConsumerLost && countNodes(struck) === 1, `${struck?.name} has no other server.`],
    [
      isLog && isConsumerLost,
      `The partitions of a lost consumer stall for the session timeout, which is ${queuePlan(holder).sessionUs / S} s.`,
    ],
    [isLog && hasFailures, 'A record that fails holds up its partition.'],
    [isLog, 'Each partition is processed one record at a time, which limits its throughput.'],
    [
      isStuck,
      'The oldest fails on every delivery: a job that exceeds the timeout of a call does so each time.',
    ],
    [
      struck || hasFailures,
      `A job that fails or is abandoned comes back only after the visibility timeout of ${queuePlan(holder).visibleUs / S} s.`,
    ],
    [true, 'Its consumers did not keep up.'],
  ]
  const text = `The backlog of ${box} was ${pluralize(waitingJobs, 'job')}. ${reasons.find(([applies]) => applies)![1]}`
  // Do not treat a short burst of high utilization as a bottleneck, because consumers are also busy while they catch up
  // after a stall.
  return findBottleneck(span, names, []) ?? withCause(span, text, box)
}
