// Explains why a database failed over, or why it did not.

import { boxPlan, type ShardPlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  type Condition,
  canTalk,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  hasLatencyBetween,
  isCut,
  listNodes,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  pluralize,
  stuck,
} from '../../../src/kit/index.ts'
import { describeLeaseWait } from '../database/account.ts'
import {
  countMatching,
  countNeeded,
  listOutOfSync,
  listShards,
  managerOf,
  memberSetTitle,
  type Server,
} from '../database/status.ts'
import { SLOW_ROUND_TRIP_US } from './network.ts'
import { explainOutage, findNode, isDegraded, nameLeaseObstacle, type View } from './waits.ts'

interface Fence {
  readonly why: string
  readonly replica: NodeId
  readonly silentUs: number
}

interface Promotion {
  readonly primary: NodeId
  readonly previous: NodeId
  readonly epoch: number
  readonly members: string
}

/** A healthy replica has rejoined this long after a repair. */
const REJOIN_US = 2_000_000
/** A failover would have begun this long after a fault. */
const DETECTION_US = 500_000
/** Healthy replicas confirm a new primary's log well within this time. */
const SLOW_ACTIVATION_US = 200_000

/** Tells what made the failover manager start a reconfiguration. */
export function describeSuspicion(
  { why, replica, silentUs }: Fence,
  manager: NodeId,
  view: View,
): AccountEvent | null {
  const topic = `${why} ${replica}`
  switch (why) {
    case 'replication primarySilent': {
      const text = `${manager} suspected ${replica} after ${milliseconds(silentUs)} ms without a heartbeat`
      const past = faultsDuring(view, view.nowUs - silentUs, view.nowUs)
      return canTalk(past, manager, replica) && hasFault(past, 'slowDisk', replica)
        ? { topic, text, mechanism: `${replica} sends no heartbeats while it waits for an fsync.` }
        : { topic, text }
    }
    case 'replication restarted':
    case 'replication wiped':
      return { topic, text: `${replica} told ${manager} that it had restarted and needed a new epoch` }
    case 'replication unreachable': {
      const plan = boxPlan(findNode(view, replica)).shard!
      const { change } = managerOf(view.nodes, plan)!
      const replicas = listNodes(change?.leaving ?? [replica])
      const text = `The primary reported that it was getting no acknowledgements from ${replicas}`
      const rejected = plan.settings.reads === 'primary' ? 'reads as well as writes' : 'writes'
      const mechanism = `A fenced primary rejects ${rejected} until ${manager} forms a new ${memberSetTitle(plan)}${canFormGroup(view, plan) ? '' : ', and too few nodes were left for one'}.`
      return { topic, text: `${text}, so ${manager} fenced the primary`, mechanism }
    }
    case 'replication joins': {
      const roundTripUs = meanRoundTripUs(view, manager, replica)
      const delay =
        roundTripUs >= SLOW_ROUND_TRIP_US
          ? `needs a round trip of ${milliseconds(roundTripUs)} ms`
          : hasFault(view, 'slowDisk', replica) && 'waits for its slow disk'
      if (!delay) return null
      const mechanism = `${replica} had caught up, but its answer ${delay}. If it is too late, ${manager} tries again.`
      return { topic, text: `${manager} fenced the primary to add ${replica} back`, mechanism }
    }
    default:
      return null
  }
}

function canFormGroup(faults: Pick<View, 'faults'>, plan: ShardPlan): boolean {
  return plan.members.filter((id) => canTalk(faults, id, plan.manager!)).length >= countNeeded(plan)
}

export function describePromotion(
  { primary, epoch, members, previous }: Promotion,
  manager: NodeId,
  view: View,
): AccountEvent | null {
  if (previous === '') return null
  const plan = boxPlan(findNode(view, primary)).shard!
  const { reports } = managerOf(view.nodes, plan)!
  const unchanged = [previous, ...members.split(' '), ...listOutOfSync(view.nodes, plan)]
  const removed = plan.members.filter((id) => !unchanged.includes(id))
  const isAlone = plan.settings.acks === 'all' && members === primary
  // Callers also read from a replica that is out of sync.
  const readers = plan.members.filter(
    (id) => id !== primary && (members.split(' ').includes(id) || canTalk(view, primary, id)),
  )
  const mechanism = [
    reports[previous]?.epoch !== epoch &&
      `The old primary, ${previous}, had not answered ${manager}’s fence.`,
    describeLeaseWait(view, plan, epoch, [previous]),
    `No candidate that answered had a more recent log than ${primary}.`,
    members !== primary && `The ${memberSetTitle(plan)} was now ${listNodes(members.split(' '))}.`,
    removed.length > 0 && `The new ${memberSetTitle(plan)} also left out ${listNodes(removed)}.`,
    describeMove(view, previous, primary),
    plan.settings.reads === 'anywhere' &&
      (readers.includes(previous) && !members.split(' ').includes(previous)
        ? `Replica reads need no lease, so ${previous} still served them to any caller that reached it.`
        : readers.length === 1 &&
          `That left ${readers[0]} as its only read replica, because replica reads avoid the primary.`),
  ]
  return {
    text: `${primary} was promoted${isAlone ? ' with no other in-sync replica, so sync writes needed only one copy' : ''}`,
    begins: `failover ${primary}`,
    ...(plan.settings.failover !== 'byHand' && { mechanism: mechanism.filter(Boolean).join(' ') }),
    repeats: (count) =>
      `${pluralize(count, 'more failover')} followed, ending with ${primary} as the primary`,
  }
}

/** Reports the end of a reconfiguration whose primary could not serve as soon as it was chosen. */
export function describeActivation(
  members: readonly NodeId[],
  manager: NodeId,
  view: View,
): AccountEvent | null {
  const plan = boxPlan(findNode(view, members[0]!)).shard!
  const waitUs = view.nowUs - managerOf(view.nodes, plan)!.pendingSinceUs
  if (waitUs < SLOW_ACTIVATION_US) return null
  return {
    topic: `activated ${manager}`,
    text: `${members[0]} could serve as the primary from here on, because enough replicas had copied its log`,
  }
}

/** Reports the chosen primaries that cannot serve yet. */
export function findUnreadyPrimaries(view: View): readonly Condition[] {
  return listShards(view.nodes).flatMap(({ name, plan }): readonly Condition[] => {
    const { pending, pendingSinceUs = 0, change } = managerOf(view.nodes, plan) ?? {}
    const [primary, ...replicas] = pending ?? []
    if (primary === undefined || replicas.length === 0 || change) return []
    if (view.nowUs - pendingSinceUs < SLOW_ACTIVATION_US || !canTalk(view, primary, plan.manager!)) return []
    const delays = replicas.flatMap((id) => describeCopyDelay(view, primary, id) ?? [])
    const text = `${name} [has|had] no working primary: ${primary} [is|was] chosen, but first [has|had] to copy its log to ${listNodes(replicas)}`
    const mechanism = [...delays, `If that takes too long, ${plan.manager} starts over.`].join(' ')
    return [{ ...stuck(`unready ${plan.manager}`, text), mechanism }]
  })
}

function describeCopyDelay(view: View, primary: NodeId, replica: NodeId): string | null {
  if (!canTalk(view, primary, replica))
    return `${replica} was ${haltedStatusOf(view, replica) ?? `cut off from ${primary}`}.`
  const roundTripUs = meanRoundTripUs(view, primary, replica)
  if (roundTripUs >= SLOW_ROUND_TRIP_US)
    return `The link between ${primary} and ${replica} was slow (${milliseconds(roundTripUs)} ms round trip).`
  return hasFault(view, 'slowDisk', replica) ? `${replica} had a slow disk.` : null
}

function describeMove({ spec }: View, previous: NodeId, primary: NodeId): string | null {
  const [from, to] = [previous, primary].map((node) => spec.nodes.find(({ id }) => id === node)!)
  const oneWayUs = from!.distancesUs?.[to!.region ?? '']
  return from!.region === to!.region || oneWayUs === undefined
    ? null
    : `The primary had moved from ${from!.region} to ${to!.region}, a round trip of ${milliseconds(2 * oneWayUs)} ms away.`
}

/** Reports the primaries that fail their callers but look healthy to the failover manager. */
export function findMissedFailovers(view: View): readonly Condition[] {
  if (view.faults.length === 0) return []
  const lasting = { faults: view.faults.filter(({ sinceUs }) => view.nowUs - sinceUs >= DETECTION_US) }
  return listShards(view.nodes).flatMap(({ leader, plan }): readonly Condition[] => {
    const { manager } = plan
    if (manager === null) return []
    const { inSync, leaseUs, change } = managerOf(view.nodes, plan)!
    const id = leader?.id ?? (change ? undefined : inSync?.[0])
    if (id === undefined || !canTalk(view, id, manager)) return []
    const isTooFar = meanRoundTripUs(lasting, id, manager) >= leaseUs
    if (leader === null && !isTooFar) return []
    const isCutOff = view.nodes.some(
      (caller) =>
        haltedStatusOf(view, caller.id) === null &&
        Object.values(boxPlan(caller).calls).some(({ to, onlyIfDown }) => !onlyIfDown && to.includes(id)) &&
        !canTalk(lasting, caller.id, id) &&
        canTalk(view, caller.id, manager),
    )
    if (!isCutOff && !isTooFar && !isDegraded(lasting, id, 'hangs') && !isDegraded(lasting, id, 'errors'))
      return []
    const text = `${id} stayed the primary, because its heartbeats still reached ${manager}`
    return [{ topic: `no failover ${id}`, tone: 'event', text }]
  })
}

/** Reports the running replicas that stay outside the replica set, where they cannot be promoted. */
export function findExcludedReplicas(view: View): readonly Condition[] {
  if (view.faults.length === 0 || view.nowUs - view.disturbedUs < REJOIN_US) return []
  return listShards(view.nodes).flatMap(({ leader, plan }) =>
    listOutOfSync(view.nodes, plan)
      .filter(
        (id) =>
          leader !== null &&
          id !== leader.id &&
          canTalk(view, id, leader.id) &&
          canTalk(view, id, plan.manager!) &&
          countMatching(plan, leader, findNode(view, id) as Server) < countMatching(plan, leader, leader),
      )
      .map(
        (id): Condition => ({
          topic: `excluded ${id}`,
          tone: 'event',
          text: `${id} [is|was] running, but ${plan.manager} [has|had] not added it back yet: it first [has|had] to catch up with ${leader!.id}`,
          ...(hasLatencyBetween(view, id, leader!.id) && {
            mechanism: 'Over the slow link, it can stay behind for as long as new writes keep arriving.',
          }),
        }),
      ),
  )
}

export function describeLeaseExpiry(node: NodeId, view: View): AccountEvent {
  const plan = boxPlan(findNode(view, node)).shard!
  const manager = plan.manager!
  const roundTripUs = meanRoundTripUs(view, node, manager)
  const isLate = roundTripUs >= SLOW_ROUND_TRIP_US && canTalk(view, node, manager)
  return {
    topic: `leaseOut ${node}`,
    text: `${node} stopped serving as the primary, because its lease had expired`,
    ...(isLate && {
      mechanism: `Each renewal needed a round trip of ${milliseconds(roundTripUs)} ms to ${manager}, and a lease lasts ${milliseconds(managerOf(view.nodes, plan)!.leaseUs)} ms.`,
    }),
    repeats: () => `${node}’s lease expired again`,
    // In a partition, this is what prevents a split brain.
    isMinor: !isCut(view, node, manager) && !isCut(view, manager, node),
  }
}

/** Says why `previous` rejected a call that is now resent to `server`, as a clause. */
export function explainRejection(view: View, previous: NodeId, server: NodeId, waitUs: number): string {
  const plan = boxPlan(findNode(view, previous)).shard
  const manager = plan?.manager
  if (!manager || previous !== server)
    return `it could not serve as the ${manager ? 'primary' : 'leader'} at the time`
  const then = faultsDuring(view, view.nowUs - waitUs, view.nowUs)
  if (meanRoundTripUs(then, server, manager) >= SLOW_ROUND_TRIP_US)
    return `its lease renewals crossed a slow link to ${manager}`
  if (canTalk(then, server, manager) && !canFormGroup(then, plan))
    return `too few nodes were available for ${manager} to confirm a primary`
  const obstacle = nameLeaseObstacle(view, then, server, manager) ?? explainOutage(view, server, then)
  return obstacle === null && canTalk(then, server, manager)
    ? `${manager} fences the primary whenever it changes the ${memberSetTitle(plan)}`
    : `it had no lease, or ${manager} had fenced it`
}
