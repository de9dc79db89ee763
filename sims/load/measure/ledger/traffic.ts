// Counts every request in the run. This is needed because the history holds only a sample, and a load generator node
// loses its own totals in a crash.

import { boxPlan } from '../../../../src/design/plan.ts'
import {
  type EventRef,
  type Incidents,
  incidentsAt,
  noIncidents,
  recordIncident,
} from '../../../../src/kit/index.ts'
import {
  findLongestOutage,
  findOutages,
  listOutages,
  type RequestClass,
} from '../../../../src/kit/outcome/outages.ts'
import type { FlowOutcome, Outage } from '../../../../src/kit/outcome/outcome.ts'
import type { Silence } from '../../../../src/kit/outcome/stalls.ts'
import { MIN_SILENCE_US } from '../../../../src/kit/outcome/stalls.ts'
import type { Traffic } from '../../../../src/kit/outcome/traffic.ts'
import { type Hop, hopsIn } from '../../model/calls/hops.ts'
import type { Cause } from '../../model/requests/causes.ts'
import type { RequestId, UserReceipt } from '../../model/requests/receipts.ts'
import { NO_FLOW } from '../../model/requests/requestMetadata.ts'
import { listFlows } from '../../model/users/flows.ts'
import type { NodeView, WorldView } from '../../system.ts'
import { type ClassTally, recordResult, recordSent } from './batches.ts'
import { addLatency, latencyAtUs } from './histogram.ts'
import { dropGapsBefore, noOutages, type Outages, recordAnswer, recordBadWait } from './outages.ts'
import { explainCause, type RecentReasons } from './reasons.ts'

interface Pending extends EventRef {
  readonly request: number
  readonly dueUs: number
  readonly flow: number
  /** The index in `Tally.classes`. */
  readonly class: number
}

interface FlowTally {
  readonly name: string
  requests: number
  confirmed: number
  declined: number
  failed: number
  readonly latencies: number[]
}

type Ending = 'confirmed' | 'declined' | 'failed'

export interface Tally {
  /** Includes declined requests, which got a valid answer. */
  succeeded: number
  /** The pending requests, indexed by node and then by the request's slot in that node. */
  readonly pending: (Pending | null)[][]
  /**
   * The number of requests whose load generator node crashed. These requests are reported as pending, but no client is
   * waiting for them.
   */
  abandoned: number
  readonly abandonedOverdue: EventRef[]
  readonly errors: Incidents
  readonly slow: Incidents
  readonly latencies: number[]
  readonly writeLatencies: number[]
  readonly outages: Outages
  /** Reads, then writes, of each flow, and then of each group of users that has no flows. */
  readonly classes: readonly ClassTally[]
  /** By node, the index of its group’s reads in `classes`. */
  readonly groupClasses: readonly number[]
  readonly silences: Silence[]
  readonly flows: readonly FlowTally[]
  /** By flow, the number of fire-and-forget calls that failed. */
  readonly dropped: Record<number, number>
  readonly drops: Incidents
  readonly reasons: RecentReasons
}

const ANSWERS_PER_CLEANUP = 256

export function emptyTally(nodes: readonly NodeView[]): Tally {
  const flows = listFlows(nodes).map(({ name }) => ({ flow: name }))
  const groups = [...new Set(nodes.flatMap((node) => (node.process === 'users' ? boxPlan(node).box : [])))]
  return {
    succeeded: 0,
    pending: nodes.map(() => []),
    abandoned: 0,
    abandonedOverdue: [],
    errors: noIncidents(),
    slow: noIncidents(),
    latencies: [],
    writeLatencies: [],
    outages: noOutages(),
    classes: [...flows, ...groups.map((client) => ({ client }))].flatMap((source) =>
      (['read', 'write'] as const).map((operation) => ({
        scope: { ...source, operation },
        closed: [],
        open: [],
      })),
    ),
    groupClasses: nodes.map((node) => 2 * (flows.length + groups.indexOf(boxPlan(node).box))),
    silences: [],
    flows: flows.map(({ flow: name }) => ({
      name,
      requests: 0,
      confirmed: 0,
      declined: 0,
      failed: 0,
      latencies: [],
    })),
    dropped: {},
    drops: noIncidents(),
    reasons: {},
  }
}

export function startRequest(
  tally: Tally,
  { nodes, row, nowUs }: WorldView,
  node: number,
  { slot, flow, n, isWrite }: Extract<UserReceipt, { kind: 'started' }>,
): void {
  const dueUs = nowUs + clientTimeoutUs(hopsIn(nodes[node]!, flow))
  const pending = tally.pending[node]!
  // Fire-and-forget calls take slots too, which would leave holes.
  while (pending.length < slot) pending.push(null)
  const index = (flow === NO_FLOW ? tally.groupClasses[node]! : 2 * flow) + Number(isWrite)
  pending[slot] = { row, atUs: nowUs, request: n, dueUs, flow, class: index }
  recordSent(tally.classes[index]!, nowUs)
  if (flow !== NO_FLOW) tally.flows[flow]!.requests++
}

function endFlowRequest(flow: FlowTally, ending: Ending, latencyUs: number): void {
  flow[ending]++
  if (ending === 'confirmed') addLatency(flow.latencies, latencyUs)
}

/** Records the end of a request, and returns the event at which the request started. */
export function endRequest(
  tally: Tally,
  world: WorldView,
  node: number,
  receipt: Exclude<UserReceipt, { kind: 'started' }>,
): EventRef & Pick<Pending, 'flow'> {
  const { slot, cause } = receipt
  const ending = receipt.kind === 'failed' ? 'failed' : receipt.isDeclined ? 'declined' : 'confirmed'
  const isOk = ending !== 'failed'
  const { nowUs } = world
  const request = tally.pending[node]![slot]!
  const silence = isOk ? currentSilence(tally, nowUs) : null
  if (silence !== null) tally.silences.push(silence)
  tally.pending[node]![slot] = null
  if (request.flow !== NO_FLOW) endFlowRequest(tally.flows[request.flow]!, ending, nowUs - request.atUs)
  const isHarmed = !isOk || nowUs > request.dueUs
  recordResult(tally.classes[request.class]!, request.atUs, nowUs, isHarmed ? 'failed' : 'succeeded')
  if (isHarmed) {
    recordFailure(tally, isOk ? tally.slow : tally.errors, world, receipt, cause)
    recordBadWait(tally.outages, request.atUs, nowUs)
  }
  if (!isOk) return request
  addLatency(tally.latencies, nowUs - request.atUs)
  recordAnswer(tally.outages, nowUs)
  if (++tally.succeeded % ANSWERS_PER_CLEANUP === 0)
    dropGapsBefore(tally.outages, oldestPendingUs(tally) ?? nowUs)
  return request
}

export function recordFailure(
  tally: Tally,
  incidents: Incidents,
  world: WorldView,
  request: RequestId,
  cause: Cause | null,
): void {
  const reason = cause && explainCause(tally.reasons, world, cause, request)
  recordIncident(incidents, world, null, reason ? { request: request.n, reason } : { request: request.n })
}

export function abandonRequests(tally: Tally, node: number, nowUs: number): void {
  for (const request of tally.pending[node]!.splice(0)) {
    if (request === null) continue
    tally.abandoned++
    recordResult(
      tally.classes[request.class]!,
      request.atUs,
      nowUs,
      nowUs > request.dueUs ? 'failed' : 'abandoned',
    )
    if (nowUs <= request.dueUs) continue
    tally.abandonedOverdue.push(Object.freeze(request))
    recordBadWait(tally.outages, request.atUs, nowUs)
  }
}

export function oldestPendingUs(tally: Tally): number | null {
  return oldestPending(tally)?.atUs ?? null
}

function oldestPending({ pending }: Tally): Pending | null {
  let oldest: Pending | null = null
  for (const requests of pending)
    for (const request of requests)
      if (request !== null && (oldest === null || request.atUs < oldest.atUs)) oldest = request
  return oldest
}

function currentSilence(tally: Tally, nowUs: number): Silence | null {
  const { answeredUs, failingUs } = tally.outages
  if (nowUs - answeredUs < MIN_SILENCE_US) return null
  const oldest = oldestPending(tally)
  if (oldest === null || nowUs - oldest.atUs < MIN_SILENCE_US || nowUs > oldest.dueUs) return null
  const { row, atUs, request } = oldest
  const fromUs = Math.max(answeredUs, atUs)
  const outageFromUs = Math.min(fromUs, failingUs ?? fromUs)
  return Object.freeze({ fromUs, outageFromUs, untilUs: nowUs, request: { row, atUs, request } })
}

/** Counts the requests that are overdue at `nowUs` as failed. */
function listClasses({ classes, pending }: Tally, nowUs: number): RequestClass[] {
  const copies = classes.map(({ open }) => ({ open: open.map((batch) => ({ ...batch })) }))
  for (const request of pending.flat())
    if (request !== null && nowUs > request.dueUs)
      recordResult(copies[request.class]!, request.atUs, nowUs, 'failed')
  return classes.map(({ scope, closed }, i) => ({ scope, batches: closed.concat(copies[i]!.open) }))
}

export function summarizeTraffic(tally: Tally, nowUs: number): Traffic {
  const pending = tally.pending.flat().filter((request) => request !== null)
  const overdue = pending.filter(({ dueUs }) => nowUs > dueUs)
  const outages = { ...tally.outages, gaps: [...tally.outages.gaps] }
  for (const { atUs } of overdue) recordBadWait(outages, atUs, nowUs)
  const declined = tally.flows.reduce((sum, flow) => sum + flow.declined, 0)
  return {
    succeeded: tally.succeeded - declined,
    declined,
    pending: pending.length + tally.abandoned,
    errors: { ...tally.errors },
    overdue: incidentsAt([...overdue, ...tally.abandonedOverdue]),
    slow: { ...tally.slow },
    recoveriesUs: outages.recoveriesUs,
    classes: listClasses(tally, nowUs),
    longestOutageUs: outages.longestUs,
    outageFromUs: outages.longestFromUs,
    isTallied: true,
    silences: tally.silences.concat(currentSilence(tally, nowUs) ?? []),
    p50Us: latencyAtUs(tally.latencies, 0.5),
    p99Us: latencyAtUs(tally.latencies, 0.99),
  }
}

/** The outcome's outage, among those that lasted past `sinceUs`. */
export function findOutageSince(
  tally: Tally,
  { interventions = [], nowUs }: Pick<WorldView, 'interventions' | 'nowUs'>,
  sinceUs: number,
): Outage | undefined {
  return findLongestOutage(listOutages(summarizeTraffic(tally, nowUs), { interventions, nowUs }), sinceUs)
}

export function summarizeFlows(
  { flows, dropped }: Tally,
  { classes }: Traffic,
  nowUs: number,
): FlowOutcome[] {
  return flows.map(({ name, requests, confirmed, declined, failed, latencies }, flow) => {
    const latencyMs = (share: number) => (confirmed === 0 ? null : latencyAtUs(latencies, share)! / 1000)
    const outages = findOutages(
      classes.filter(({ scope }) => scope.flow === name),
      nowUs,
    )
    return {
      name,
      requests,
      confirmed,
      declined,
      failed,
      dropped: dropped[flow] ?? 0,
      pending: requests - confirmed - declined - failed,
      outageMs: findLongestOutage(outages)?.durationMs ?? 0,
      p50Ms: latencyMs(0.5),
      p99Ms: latencyMs(0.99),
    }
  })
}

const timeoutsUs = new WeakMap<readonly Hop[], number>()

/**
 * The longest time that a request can take without a retry. Steps run in sequence, and the calls within a step run in
 * parallel.
 */
function clientTimeoutUs(hops: readonly Hop[]): number {
  const knownUs = timeoutsUs.get(hops)
  if (knownUs !== undefined) return knownUs
  const stepsUs: number[] = []
  for (const { step, timeoutUs, onlyIfDown = 0, asyncMode } of hops)
    if (onlyIfDown === 0 && asyncMode === undefined) stepsUs[step] = Math.max(stepsUs[step] ?? 0, timeoutUs)
  const totalUs = stepsUs.reduce((sum, us) => sum + us, 0)
  timeoutsUs.set(hops, totalUs)
  return totalUs
}
