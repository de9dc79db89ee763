// Checks the guarantees after every event. It inspects only the node on which the event happened.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import { activeCallsOf, type Call, MAX_TOKENS, MILLITOKENS_PER_TOKEN } from '../../model/calls/callState.ts'
import { type Hop, hopsIn } from '../../model/calls/hops.ts'
import { NO_FLOW } from '../../model/requests/requestMetadata.ts'
import { isQueue, isServer, isStateless } from '../../model/roles.ts'
import { sampleOf } from '../../model/sampling/weight.ts'
import { activeJobCount } from '../../model/servers/jobs.ts'
import { activeRequestCount, queuedRequestCount } from '../../model/servers/service.ts'
import type { NodeView, Observer, Report, ServerName, WorldView } from '../../system.ts'
import { estimateHistoryBytes } from '../invariants/history.ts'
import { hasDisasterSince } from '../ledger/disasters.ts'
import { estimateBytes } from '../ledger/entries.ts'
import { emptyLedger, type Ledger, updateLedger } from '../ledger/ledger.ts'
import { countServers, type Period, trackSample } from '../sampling.ts'
import { checkFreshness, emptyFreshness, type Freshness } from './freshness.ts'
import { checkJobs, checkOrphans, emptyObservedJobs, type ObservedJobs } from './jobs.ts'
import { type Level, raiseLevel, resetLevels, toRealExcess } from './levels.ts'
import { checkRecovery, initialRecovery, type Recovery } from './recovery.ts'
import { afterScaler, type ObservedScaler } from './scaling.ts'

interface ObservedServer {
  passed: number
  requests: number
  busyUs: number
  /**
   * The largest capacity that the queue and each connection pool have ever had. The maximum is needed because lowering
   * a capacity does not evict requests that were already admitted.
   */
  places: number
  pools: number[]
  /** By call, the retries that were sent while it had no budget. */
  freeRetries: number[]
}

export interface Truth {
  readonly ledger: Ledger
  /**
   * The number of requests that each node has received, or sent in the case of a load generator. Unlike a node's own
   * totals, these survive a crash.
   */
  readonly requests: number[]
  /** For each node, the total busy time of its workers. This total also survives a crash. */
  readonly busyUs: number[]
  readonly recovery: Record<string, Recovery>
  /** By node index. Null while the node is down. */
  readonly seen: (ObservedServer | null)[]
  readonly levels: Record<string, Level>
  readonly jobs: ObservedJobs
  readonly keys: Freshness
  readonly scalers: Record<string, ObservedScaler>
  samplePeriods: readonly Period[]
}

export const observer: Observer = {
  start: (nodes) => ({
    ledger: emptyLedger(nodes),
    requests: nodes.map(() => 0),
    busyUs: nodes.map(() => 0),
    recovery: {},
    seen: nodes.map(() => null),
    levels: {},
    jobs: emptyObservedJobs(),
    keys: emptyFreshness(),
    scalers: {},
    samplePeriods: [],
  }),

  join(truth, nodes) {
    const [a, b] = [truth, observer.start(nodes)].map((each) => {
      const { ledger } = each
      return [each, ledger, ledger.tally, ledger.history ?? {}]
    })
    for (const [i, part] of a!.entries()) extendLists(part, b![i]!)
  },

  outcomeBytes: ({ ledger }) => estimateBytes(ledger.entries) + estimateHistoryBytes(ledger.history),

  after(truth, world, index, report) {
    const node = world.nodes[index]!
    if (node.process === 'users') trackSample(truth, node, world.nowUs)
    updateLedger(truth.ledger, world, index)
    const holdsData = !isStateless(node) && node.process !== 'users'
    if (holdsData) checkJobs(truth.jobs, truth.ledger.entries, world, index, report)
    if (truth.jobs.orphans.length > 0) checkOrphans(truth.jobs, world, report)
    if (holdsData) checkFreshness(truth.keys, world, index, report)
    if (!node.up || node.memory === null) {
      truth.seen[index] = null
      resetLevels(truth.levels, node.id)
      return
    }
    truth.seen[index] ??= nothingSeen(node.memory.calls)
    const seen = truth.seen[index]
    const requests = requestsOf(node)
    truth.requests[index]! += requests - seen.requests
    seen.requests = requests
    if (node.process === 'users') afterUsers(truth, world, node, report)
    else if (node.process === 'scaler') afterScaler(truth.scalers, world, node, report)
    else if (isServer(node)) {
      const { busyUs } = node.memory!.workers
      truth.busyUs[index]! += busyUs - seen.busyUs
      seen.busyUs = busyUs
      afterServer(truth, seen, world, node, report)
    }
    const { calls } = node.memory
    if (calls.length === 0) return
    const plans = hopsIn(node, NO_FLOW)
    for (let i = 0; i < calls.length; i++) afterCall(seen, world, node, calls[i]!, plans[i]!, report)
  },
}

function nothingSeen(calls: readonly Call[]): ObservedServer {
  const [pools, freeRetries] = [calls.map(() => 0), calls.map(() => 0)]
  return { passed: 0, requests: 0, busyUs: 0, places: 0, pools, freeRetries }
}

/** Only the lists that are indexed by node can be longer in a fresh state. */
function extendLists(state: object, fresh: object): void {
  for (const [key, list] of Object.entries(state)) {
    const more = Array.isArray(list) ? Reflect.get(fresh, key).slice(list.length) : []
    if (more.length > 0) Reflect.set(state, key, [...list, ...more])
  }
}

function requestsOf(node: NodeView): number {
  if (node.process === 'users') return node.memory!.wanted
  if (node.process === 'broker') return node.memory!.requests
  if (isQueue(node) && node.process !== 'controller') return node.memory!.receipts.total
  return isServer(node) ? node.memory!.came - (node.memory!.lease?.calls ?? 0) : 0
}

function toReal(node: NodeView, first: number, second: number): [number, number] {
  return [first * sampleOf(node), second * sampleOf(node)]
}

function afterUsers(truth: Truth, world: WorldView, node: NodeView<'users'>, report: Report): void {
  const memory = node.memory!
  const { wanted, inTime, failed, jobs } = memory
  const known = inTime + failed + activeJobCount(jobs)
  if (known !== wanted) report.violate('accounted', node.id, ...toReal(node, wanted, known))
  truth.recovery[node.id] ??= initialRecovery(world)
  const failure = checkRecovery(truth.recovery[node.id]!, world, node, truth.levels)
  // Healing faults does not bring back a table.
  if (failure !== null && !hasDisasterSince(truth.ledger.disasters, world.disturbedUs))
    report.violate('comesBack', failure.afterS, ...toReal(node, failure.inTime, failure.wanted), node.id)
}

function afterServer(
  truth: Truth,
  seen: ObservedServer,
  world: WorldView,
  node: NodeView<ServerName>,
  report: Report,
): void {
  const memory = node.memory!
  const { came, served, refused, failed, expired } = memory
  const known = served + refused + failed + expired + activeRequestCount(memory)
  if (known !== came) report.violate('accounted', node.id, ...toReal(node, came, known))
  const { places } = boxPlan(node)
  const waiting = queuedRequestCount(memory)
  if (places > seen.places) seen.places = places
  if (waiting > seen.places) report.violate('boundKept', node.id, waiting, places)
  if (memory.limits.passed !== seen.passed) checkLimits(truth, seen, world, node, report)
}

function checkLimits(
  truth: Truth,
  seen: ObservedServer,
  world: WorldView,
  node: NodeView<ServerName>,
  report: Report,
): void {
  const { limits } = node.memory!
  for (const whose of limits.batch.slice(seen.passed - limits.passed)) {
    const excess = raiseLevel(truth.levels, node.id, limits, whose)
    if (excess === null) continue
    const { count, limit, burst } = toRealExcess(excess, node, world.nodes)
    report.violate('limitKept', whose, count, limit, burst)
  }
  seen.passed = limits.passed
}

function afterCall(
  seen: ObservedServer,
  world: WorldView,
  node: NodeView,
  call: Call,
  plan: Hop,
  report: Report,
): void {
  const { id } = node
  const active = activeCallsOf(call)
  const size = plan.pool || active
  if (size > seen.pools[plan.call]!) seen.pools[plan.call] = size
  if (active > seen.pools[plan.call]!) report.violate('poolKept', id, call.box, active, plan.pool)
  if (call.again > 0) checkBudget(seen, node, call, plan, report)
  if (plan.breakAt > 0) checkProbes(id, call, plan, report)
  if (call.usable.length === 0) checkNoneIsUp(world, id, plan, report)
}

function checkBudget(
  { freeRetries }: ObservedServer,
  node: NodeView,
  { box, again, earned }: Call,
  plan: Hop,
  report: Report,
): void {
  const paid = MAX_TOKENS + Math.floor(earned / MILLITOKENS_PER_TOKEN)
  if (plan.isUnbudgeted) freeRetries[plan.call] = again
  else if (again - freeRetries[plan.call]! > paid && !plan.triesNextServer)
    report.violate('budgetKept', node.id, box, ...toReal(node, again, paid))
}

function checkProbes(id: NodeId, { box, breakers }: Call, plan: Hop, report: Report): void {
  for (const { state, probes } of breakers)
    if (state === 'half' && probes > plan.probes) report.violate('probesOnly', id, box, probes, plan.probes)
}

/**
 * A caller must consider at least one server usable while any is up. Calls to a cache are exempt, because callers bypass
 * an unhealthy cache on purpose.
 */
function checkNoneIsUp({ nodes }: WorldView, id: NodeId, { box, cache, to }: Hop, report: Report): void {
  if (cache === undefined && nodes.some((node) => node.up && to.includes(node.id)))
    report.violate('someServe', id, box, countServers(nodes, to))
}
