// Explains a slow or failed job by where its time went, from the observer's spans and the faults of each moment.

import {
  type AccountView,
  canTalk,
  dropsOnlyReplies,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  isCut,
  isLossy,
  isSlow,
  joinWithAnd,
  meanLatencyUs,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import type { Grant, Span, SpanKind } from '../observer/truth.ts'
import { workerOf } from '../protocol/client.ts'
import type { LeasesSystem } from '../system.ts'
import { describeBlock, describeSlowness } from './faults.ts'
import { addDuration, dropShortPhases, type Phase } from './phases.ts'
import { describeSlowRequest, findExchange, isInTransit, mayAwaitStorage } from './transit.ts'

type View = AccountView<LeasesSystem>
type Faults = Pick<View, 'faults'>

interface Moment extends Faults {
  readonly view: View
  readonly us: number
  /** The spans that were open. */
  readonly spans: readonly Span[]
}

const MAX_PHASES = 4
/** A phase that took a smaller share of the job is left out. */
const MIN_SHARE = 0.1
/** The time that the listed phases leave unexplained is stated from this share of the job. */
const MIN_REST_SHARE = 0.15
/** Steps that every job takes are left out if the other phases account for this share of it. */
const EXPLAINED_SHARE = 0.6
const ROUTINE_STEP =
  /^(\S+ (worked on the job|waited for the grant|held the lock for its own job)|the lock was free .* arrived)$/

export function explainJob(operation: Operation, view: View): string | null {
  const { invokedUs } = operation
  const totalUs = view.nowUs - invokedUs
  const phases = dropShortPhases(measurePhases(operation, view), MIN_SHARE * totalUs)
  const unusual = phases.filter(([text]) => !ROUTINE_STEP.test(text))
  const isExplained = unusual.reduce((sum, [, { us }]) => sum + us, 0) >= EXPLAINED_SHARE * totalUs
  const longest = [...(isExplained ? unusual : phases)].sort((a, b) => b[1].us - a[1].us).slice(0, MAX_PHASES)
  if (longest.length === 0) return null
  const clauses = phases
    .filter((phase) => longest.includes(phase))
    .map(([text, phase]) => (longest.length === 1 ? text : addDuration(text, phase)))
  const restUs = longest.reduce((us, [, phase]) => us - phase.us, totalUs)
  if (longest.length > 1 && restUs >= MIN_REST_SHARE * totalUs)
    clauses.push(`other waits and steps took the remaining ${milliseconds(restUs)} ms`)
  const restarts = describeRestarts(
    view,
    workerOf(view.nodes, operation.client),
    findStartUs(operation, view),
  )
  const isContention =
    unusual.length === 0 && restarts === '' && phases.some(([text]) => text.endsWith('own job'))
  return `${isContention ? 'the workers competed for the lock; ' : ''}${clauses.join('; ')}${restarts}`
}

/** Returns the total time spent for each reason, in order of first occurrence. */
function measurePhases(operation: Operation, view: View): ReadonlyMap<string, Phase> {
  const { invokedUs } = operation
  const { truth, nowUs, interventions } = view
  const all = [...truth.past.filter(({ untilUs }) => untilUs > invokedUs), ...truth.open]
  const changes = [
    findArrivalUs(operation, view),
    ...[...all, ...truth.slowExchanges].flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]),
    ...[...interventions, ...truth.closures].map(({ atUs }) => atUs),
  ].filter((us) => invokedUs < us && us < nowUs)
  const starts = [invokedUs, ...new Set(changes)].sort((a, b) => a - b)
  const phases = new Map<string, Phase>()
  let previous = ''
  const texts = starts.map((us) => {
    const spans = all.filter(({ fromUs, untilUs }) => fromUs <= us && (untilUs < 0 || us < untilUs))
    return describeMoment({ view, us, spans, ...faultsDuring(view, us) }, operation)
  })
  for (const [i, us] of starts.entries()) {
    // A holder that stops renewing halfway still causes one wait.
    const plain = texts[i]!.replace('held and renewed', 'held')
    const text = texts.includes(plain) ? plain : texts[i]!
    const phase = phases.get(text) ?? { us: 0, periods: 0 }
    phase.us += (starts[i + 1] ?? nowUs) - us
    if (text !== previous) phase.periods++
    phases.set(text, phase)
    previous = text
  }
  return phases
}

/** When a job that was sent over a slow link reached its worker. Without such a link, when it was sent. */
function findArrivalUs({ client, invokedUs }: Operation, view: View): number {
  return invokedUs + meanLatencyUs(faultsDuring(view, invokedUs), client, workerOf(view.nodes, client))
}

/** Until then, the worker may be busy with an earlier job that its client gave up on. */
function findStartUs({ id }: Operation, { truth, nowUs }: View): number {
  return truth.ledger.startedUs[id] ?? nowUs
}

function findSpan({ spans }: Moment, node: NodeId, kind: SpanKind): Span | undefined {
  return spans.findLast((span) => span.node === node && span.kind === kind)
}

/** Tokens can be reissued, so the time is needed too. */
function findGrant({ truth }: View, { token, fromUs }: Span): Grant | undefined {
  return truth.grants.findLast((grant) => grant.token === token && grant.atUs <= fromUs)
}

function describeMoment(moment: Moment, operation: Operation): string {
  const { client, invokedUs } = operation
  const worker = workerOf(moment.view.nodes, client)
  const [ask, hold] = [findSpan(moment, worker, 'asks'), findSpan(moment, worker, 'holds')]
  if (!ask && !hold && isCut(moment, client, worker)) return `${client} could not reach ${worker}`
  const isInFlight = moment.us < findArrivalUs(operation, moment.view)
  const transit = isInFlight && describeSlowness(faultsDuring(moment.view, invokedUs), client, worker)
  if (transit) return transit
  const halt = haltedStatusOf(moment, worker)
  if (halt !== null) return `its worker, ${worker}, was ${halt}`
  if (ask) return describeSlowRequest(moment.view, ask, moment.us) ?? describeLockWait(moment, worker)
  if (hold) return describeWork(moment, worker, moment.us < findStartUs(operation, moment.view))
  return describeBlock(moment, client, worker) ?? describeSilence(moment, operation, worker)
}

function describeWork(moment: Moment, worker: NodeId, isEarlierJob: boolean): string {
  const file = nodesRunning(moment.view.nodes, 'storage')[0]!.id
  const obstacle = describeObstacle(moment, worker, file) ?? describeResend(moment, worker, file)
  if (obstacle !== null) return obstacle
  // A repair does not speed up an fsync or a message that is already under way.
  const slowed = {
    ...moment,
    ...faultsDuring(
      moment.view,
      findExchange(moment.view, worker, moment.us)?.fromUs ?? moment.us,
      moment.us,
    ),
  }
  return isEarlierJob
    ? `${worker} worked on an earlier job${during(describeSlowness(slowed, worker, file))}`
    : describeStep(slowed, worker, file, `${worker} worked on the job`)
}

/** After a fault has dropped its request or the reply, a worker still waits for its retry timer. */
function describeResend(moment: Moment, worker: NodeId, file: NodeId): string | null {
  const { view, us } = moment
  const exchange = findExchange(view, worker, us)
  if (exchange === undefined || exchange.untilUs - exchange.fromUs < view.settings.retryUs) return null
  if (!mayAwaitStorage(view, worker, us)) return null
  const past = faultsDuring(view, exchange.fromUs, us)
  if (canTalk(withoutPauses(past), worker, file) || isInTransit(view, worker, file, us)) return null
  return `${worker} had to retry an unanswered request to ${file}`
}

/** A pause delays messages, but drops none. */
function withoutPauses({ faults }: Faults): Faults {
  return { faults: faults.filter(({ command }) => command.kind !== 'pause') }
}

/** Explains a moment at which the worker is idle. If it stays idle for longer than a message takes, one was lost. */
function describeSilence(moment: Moment, { client, invokedUs }: Operation, worker: NodeId): string {
  const { view, us } = moment
  const edges = [...view.truth.past, ...view.truth.open]
    .filter(({ node }) => node === worker)
    .flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])
  const fromUs = Math.max(invokedUs, ...edges.filter((each) => each <= us))
  const untilUs = Math.min(view.nowUs, ...edges.filter((each) => each > us))
  const { settings } = view
  const past = { settings, ...withoutPauses(faultsDuring(view, fromUs, untilUs)) }
  const transitUs =
    2 *
      Math.max(
        settings.latencyMaxUs,
        meanLatencyUs(past, client, worker),
        meanLatencyUs(past, worker, client),
      ) +
    (isSlow(past, worker) ? settings.clientTimeoutUs / 2 : 0)
  const hasTimedOut = untilUs >= invokedUs + settings.clientTimeoutUs && untilUs - fromUs > transitUs
  const loss = `${client} waited to time out, because the job or its reply had been lost`
  if (hasTimedOut && !canTalk(past, client, worker))
    return `${loss} while ${worker} was ${unavailabilityReason(past, worker)}`
  if (hasTimedOut && isLossy(past, client, worker)) return `${loss} in the network`
  return describeStep(moment, client, worker, `${client} waited to hear from ${worker}`)
}

/** Steps that the same fault slows down share one phase. A random fault may have missed a step, so it never replaces it. */
function describeStep(moment: Moment, from: NodeId, to: NodeId, step: string): string {
  const cause = describeSlowness(moment, from, to)
  return cause?.includes('was slow') ? cause : step + during(cause)
}

function describeLockWait(moment: Moment, worker: NodeId): string {
  const { view, us } = moment
  const lock = nodesRunning(view.nodes, 'lock')[0]!.id
  const block = describeObstacle(moment, worker, lock)
  const closedFor = view.truth.closures.findLast(({ atUs }) => atUs <= us)?.closedFor
  const grant = view.truth.grants.findLast(({ atUs }) => atUs <= us)
  // A lease that is renewed later would have kept the worker waiting anyway.
  if (
    (block !== null || closedFor) &&
    grant &&
    grant.worker !== worker &&
    grant.renewalsUs?.some((at) => at > us)
  ) {
    const file = nodesRunning(view.nodes, 'storage')[0]!.id
    const obstacle = describeObstacle(moment, grant.worker, file)
    // A holder that makes progress will release the lock, so the worker's own blockage matters more.
    if (obstacle !== null || block === null) return `${grant.worker} kept the lock${during(obstacle)}`
  }
  if (block !== null) return block.replace(new RegExp(`\\b${lock}\\b`), 'the lock server')
  if (closedFor === 'restart') return 'the lock server waited out the TTL after its crash'
  if (closedFor === 'delay') return 'the lock server waited out the lock-delay that follows an expired lease'
  const asking = describeStep(moment, worker, lock, `${worker} waited for the grant`)
  // The lease that a restarted server has forgotten can still be open too.
  if (!grant || !moment.spans.some(({ kind, token }) => kind === 'given' && token === grant.token))
    return describeStep(
      withPendingFsync(moment, lock),
      worker,
      lock,
      'the lock was free until a worker’s next request for it arrived',
    )
  return isForgottenBetween(view, grant.atUs, us)
    ? asking
    : (describeLease(moment, grant, worker, lock) ?? asking)
}

/** True if the lock server lost its leases in this period. */
function isForgottenBetween(view: View, fromUs: number, untilUs: number): boolean {
  const lock = nodesRunning(view.nodes, 'lock')[0]!.id
  return faultsDuring(view, fromUs, untilUs).faults.some(
    ({ command }) =>
      command.kind === 'crash' && command.node === lock && (command.loseDisk || view.broken?.forgetsLeases),
  )
}

/** A grant is recorded only after its fsync, which a repair does not speed up. */
function withPendingFsync(moment: Moment, lock: NodeId): Moment {
  const { view, us } = moment
  const grantUs = view.truth.grants.find(({ atUs }) => atUs > us)?.atUs ?? view.nowUs
  const previousUs = view.truth.grants.findLast(({ atUs }) => atUs <= us)?.atUs ?? 0
  const wasSlowAt = (startUs: number) =>
    startUs >= previousUs && hasFault(faultsDuring(view, startUs), 'slowDisk', lock)
  const ended = faultsDuring(view, previousUs, us).faults.filter(
    ({ command }) => command.kind === 'slowDisk' && wasSlowAt(grantUs - command.syncUs),
  )
  return { ...moment, faults: [...moment.faults, ...ended] }
}

/** Says why a lease keeps the worker waiting. Null if it is the worker's own, and the grant is on its way. */
function describeLease(moment: Moment, grant: Grant, worker: NodeId, lock: NodeId): string | null {
  const { view, us } = moment
  const holder = grant.worker
  const since = faultsDuring(view, grant.atUs, us)
  const expiry = `${holder}’s ${holder === worker ? 'earlier ' : ''}lease ${view.broken?.noTtl ? 'stayed in force without a TTL' : 'had to expire'}`
  if (hasFault(since, 'crash', holder)) return `${expiry} after ${holder} crashed`
  const isHeld = findSpan(moment, holder, 'holds') !== undefined
  const wasHeld = view.truth.past.some(
    (span) =>
      span.kind === 'holds' && span.token === grant.token && span.fromUs >= grant.atUs && span.untilUs <= us,
  )
  if (!isHeld && wasHeld && grant.end !== 'letGo' && grant.isLetGo)
    return `${expiry}, because its release was lost or late${during(describeBlock(since, holder, lock))}`
  if (holder === worker) return null
  const file = nodesRunning(view.nodes, 'storage')[0]!.id
  const canRenew = canTalk(moment, holder, lock) || dropsOnlyReplies(moment, holder, lock)
  const isRenewed = canRenew && wasRenewedDuring(moment, grant)
  // A holder that is still at work would keep the lock even if it could reach the lock server.
  const isWorking = isHeld && canTalk(moment, holder, file)
  const obstacle =
    (isRenewed || isWorking ? null : describeBlock(moment, holder, lock)) ??
    describeObstacle(moment, holder, file) ??
    describeResend(moment, holder, file) ??
    describeSlowness(moment, holder, file) ??
    // Between its grant and its release, a holder does not wait for the lock server.
    (isHeld ? null : describeSlowness(moment, holder, lock))
  const earlier = isHeld && describeSlowness(since, holder, file)
  if (obstacle === null && earlier)
    return `${holder} still held the lock, because ${earlier} earlier in its job`
  if (obstacle === null) return `${holder} held the lock for its own job`
  if (!isHeld && !wasHeld && isCut(moment, lock, holder))
    return `the lock was granted to ${holder}, but the grant could not reach it`
  const verb = isReacquired(moment, grant) ? 'held and reacquired' : isRenewed ? 'held and renewed' : 'held'
  return `${holder} ${verb} the lock while ${obstacle.startsWith(`${holder} `) ? obstacle.replace(holder, 'it') : obstacle}`
}

/** True if the grant is one of several in a row that a worker needed for one job, under this moment's faults. */
function isReacquired(moment: Moment, grant: Grant): boolean {
  const { grants } = moment.view.truth
  const at = grants.indexOf(grant)
  return [at - 1, at].some(
    (i) =>
      grants[i]?.isAborted &&
      grants[i].worker === grants[i + 1]?.worker &&
      grants
        .slice(i, i + 3)
        .filter(({ worker, atUs }) => worker === grant.worker && areFaultsActiveAt(moment, atUs)).length > 1,
  )
}

/** True if the lease was renewed while all faults of this moment were in force. */
function wasRenewedDuring(moment: Moment, { renewalsUs = [] }: Grant): boolean {
  const renewedUs = renewalsUs.find((us) => moment.faults.every(({ sinceUs }) => sinceUs < us))
  return renewedUs !== undefined && areFaultsActiveAt(moment, renewedUs)
}

function areFaultsActiveAt({ view, faults }: Moment, us: number): boolean {
  const then = faultsDuring(view, us).faults
  return faults.every(({ id }) => then.some((each) => each.id === id))
}

function during(cause: string | null): string {
  return cause === null ? '' : ` while ${cause}`
}

/** A fault does not hold up a worker whose message is still crossing a slow link. */
function describeObstacle(moment: Moment, worker: NodeId, server: NodeId): string | null {
  const { view, us } = moment
  const isUnused = nodesRunning(view.nodes, 'storage')[0]!.id === server && !mayAwaitStorage(view, worker, us)
  if (isUnused && haltedStatusOf(moment, worker) === null) return null
  const block = describeBlock(moment, worker, server)
  return block !== null && isInTransit(view, worker, server, us) ? null : block
}

/** Says why the worker had to acquire the lock more than once, as a sentence to append. */
function describeRestarts(view: View, worker: NodeId, sinceUs: number): string {
  const spans = view.truth.past.filter(
    ({ node, kind, untilUs }) => node === worker && kind === 'holds' && untilUs > sinceUs,
  )
  const grants = spans.flatMap((span) => findGrant(view, span) ?? [])
  const rejected = grants.filter(({ refused }) => refused > 0).map(({ token }) => String(token))
  const lost = grants.filter(({ refused, isAborted }) => refused === 0 && isAborted)
  const lostSpan = lost.length === 1 && spans.findLast((span) => findGrant(view, span) === lost[0])
  const remark = lostSpan ? describeFailedRenewal(view, worker, lostSpan.untilUs) : ` (${lost.length} times)`
  const tokens =
    rejected.length > 3
      ? `${rejected.length} of its tokens`
      : `its token${rejected.length > 1 ? 's' : ''} ${joinWithAnd(rejected)}`
  const causes = [
    ...(lost.length > 0 ? [describeLeaseLoss(view, lost) + remark] : []),
    ...(rejected.length > 0
      ? [`the storage rejected ${view.settings.storage === 'tokens' ? tokens : 'its write'}`]
      : []),
  ]
  const isReissued = ({ refused, token, atUs }: Grant) =>
    refused > 0 && view.truth.grants.some((other) => other.atUs < atUs && other.token > token)
  const origin =
    view.settings.storage === 'tokens' && grants.some(isReissued)
      ? '; the lock server was reissuing old tokens after its crash'
      : ''
  return causes.length === 0
    ? ''
    : `. ${worker} had to request the lock again, because ${joinWithAnd(causes)}${origin}${describeSlowGrant(view, lost[0])}`
}

function describeSlowGrant(view: View, grant: Grant | undefined): string {
  if (grant === undefined || view.broken?.countsFromAnswer) return ''
  const lock = nodesRunning(view.nodes, 'lock')[0]!.id
  const then = faultsDuring(view, grant.atUs)
  const roundTripUs = meanRoundTripUs(then, grant.worker, lock)
  const { ttlUs } = view.settings
  const effect =
    roundTripUs < ttlUs
      ? 'the slow link to the lock server used up much of it'
      : `it had expired before the grant arrived: the round trip to the lock server took ${milliseconds(roundTripUs)} ms`
  return roundTripUs < ttlUs / 2 ? '' : `. A worker counts its lease from when it asks, so ${effect}`
}

function describeFailedRenewal(view: View, worker: NodeId, endUs: number): string {
  const lock = nodesRunning(view.nodes, 'lock')[0]!.id
  const block = view.settings.renews && describeBlock(faultsDuring(view, endUs - 1), worker, lock)
  return block ? ` (it could not renew it: ${block})` : ''
}

/** A worker releases a lease in the middle of a job only if its own clock says that the lease is over. */
function describeLeaseLoss(view: View, grants: readonly Grant[]): string {
  const { ttlUs } = view.settings
  const lease = `its ${milliseconds(ttlUs)} ms lease`
  if (grants.every(({ atUs }) => isForgottenBetween(view, atUs, Math.min(view.nowUs, atUs + ttlUs))))
    return `the lock server’s crash had erased ${lease}`
  return grants.every(({ end }) => end === 'letGo')
    ? `it considered ${lease} expired`
    : `${lease} ended before the job was done`
}
