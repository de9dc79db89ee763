// What keeps a partition from being written or read. A broker acts on its own metadata, which can lag the controller's.

import * as kit from '../../../src/kit/index.ts'
import { explainLateLeader, listDelays } from '../delays.ts'
import { listRequired } from '../protocol/leader.ts'
import { controllerOf, findLedReplica, findOwner, minIsrOf } from '../protocol/metadata.ts'
import type { Partition, PartitionState, Replica, System } from '../system.ts'

type View = kit.AccountView<System>

export const NOTABLE_WAIT_US = 500 * kit.MS

export function conditions(view: View): readonly kit.Condition[] {
  const { id, disk } = controllerOf(view)
  const found = Object.values(disk.states).flatMap((state) => describePartition(view, state))
  if (!kit.haltedStatusOf(view, id)) return found
  const text =
    'Without the controller, no election, ISR change, rebalance or offset commit [is|was] possible (real Kafka runs the last two on a broker)'
  return [...found, { topic: 'controller', tone: 'event', text }]
}

function describePartition(view: View, state: PartitionState): readonly kit.Condition[] {
  const { partition, replicas } = state
  const deposed = replicas.find(
    (id) =>
      id !== state.leader &&
      findLedReplica(view, id, partition) &&
      !kit.haltedStatusOf(view, id) &&
      !kit.canTalk(view, id, controllerOf(view).id),
  )
  const leader = state.leader ?? deposed
  if (leader === undefined) {
    if (kit.canTalk(view, state.isr[0]!, controllerOf(view).id))
      return [kit.stuck(`offline ${partition}`, `${partition} [is|was] marked offline, pending an election`)]
    const reason = view.settings.uncleanElection
      ? 'the sessions of all its replicas [have|had] expired'
      : `only ${state.isr[0]}, its last in-sync replica, [may|could] lead it`
    return [kit.stuck(`offline ${partition}`, `${partition} [is|was] offline: ${reason}`)]
  }
  const found = [...describeWrites(view, partition, leader), ...describeReads(view, partition, leader)]
  if (deposed === undefined || !kit.isCut(view, controllerOf(view).id, deposed)) return found
  const text =
    state.leader === null
      ? `The controller marked ${partition} offline, but could not tell ${deposed}, which kept acting as its leader`
      : `${deposed} did not hear of the election, and kept acting as the leader of ${partition}`
  return [...found, { topic: `unaware ${partition} ${deposed}`, tone: 'event', text }]
}

function describeWrites(view: View, partition: Partition, leader: kit.NodeId): readonly kit.Condition[] {
  const stuck = (topic: string, text: string) => [kit.stuck(`${topic} ${partition} ${leader}`, text)]
  if (kit.haltedStatusOf(view, leader))
    return stuck('leader', `The leader of ${partition} [is|was] still ${kit.describeAbsent(view, [leader])}`)
  const replica = findLedReplica(view, leader, partition)
  if (replica !== undefined)
    return [...describeCommits(view, replica), ...describeProducers(view, partition, leader)]
  if (!kit.canTalk(view, leader, controllerOf(view).id))
    return stuck(
      'untold',
      `${leader} [cannot|could not] lead ${partition} without hearing from the controller`,
    )
  const delay = explainLateLeader(view, partition)
  return delay === null ? [] : stuck('untold', `${partition} [has|had] no active leader: ${delay}`)
}

function describeProducers(view: View, partition: Partition, leader: kit.NodeId): readonly kit.Condition[] {
  const name = `${leader}, the leader of ${partition}`
  return kit.nodesRunning(view.nodes, 'client').flatMap(({ id }) => {
    if (kit.haltedStatusOf(view, id) || kit.canTalk(view, id, leader)) return []
    const isHeard = kit.dropsOnlyReplies(view, id, leader)
    if (isHeard && view.settings.acks === 'none') return []
    return kit.stuck(
      `stranded ${id} ${leader}`,
      `${id} [cannot|could not] ${isHeard ? 'get replies from' : 'reach'} ${name}`,
    )
  })
}

/** Names the fault that keeps these followers from their leader, if only one fault can be to blame. */
export function findFollowerFault(
  view: View,
  leader: kit.NodeId,
  followers: readonly kit.NodeId[],
): Pick<kit.Condition, 'fault'> {
  const faults = followers.map((id) => [
    ...view.faults.flatMap((fault) => (kit.canTalk({ faults: [fault] }, leader, id) ? [] : fault.id)),
    ...listDelays(view, leader, [id]).map(({ fault }) => fault),
  ])
  const fault = faults[0]?.[0]
  return fault && faults.every((own) => own.length === 1 && own[0] === fault) ? { fault } : {}
}

function describeCommits(view: View, replica: Replica): readonly kit.Condition[] {
  const { partition, leader, isr, replicas } = replica.state
  const isAwaited = view.settings.acks === 'all'
  const min = minIsrOf(replica.state, view.settings)
  if (isr.length < min) {
    const effect = isAwaited
      ? '[rejects|rejected] writes'
      : '[cannot|could not] pass any new record on to consumers'
    const text = `${partition} ${effect}: it [has|had] ${kit.pluralize(isr.length, 'in-sync replica')}, and min.insync.replicas is ${min}`
    const missing = replicas.filter((id) => !isr.includes(id))
    const cause = {
      mechanism: `${kit.listNodes(missing)} had left the ISR. Below that minimum, the high watermark does not advance, so consumers do not get even the records that the whole ISR has.`,
      ...findFollowerFault(view, leader!, missing),
    }
    return [
      { ...kit.stuck(`minimum ${partition}`, text), ...cause, sparesClients: !isAwaited },
      ...missing.flatMap((id) => describeFencedFollower(view, replica, id)),
      ...describeUncommittedCopies(view, replica),
    ]
  }
  if (isAwaited && isr.length === 1 && replicas.length > 1 && replica.proposedIsr === null) {
    const text = `With only ${leader} in the ISR and min.insync.replicas at 1, acks=all needed just one copy of a write to ${partition}`
    return [{ topic: `one copy ${partition}`, tone: 'event', text }]
  }
  const required = (view.broken?.shrinksIsrAlone && replica.proposedIsr) || listRequired(replica)
  // An absent follower that has already fetched the next record does not hold it up.
  const absent = required.filter((id) => !kit.canTalk(view, leader!, id) && lacksNext(replica, id))
  const spare = view.broken?.commitsOnMajority ? required.length - kit.majoritySize(required.length) : 0
  const mayHaveWrites =
    replica.highWatermark < kit.nodeNamed(view, leader!, 'broker').disk[partition].length ||
    (isAwaited && kit.nodesRunning(view.nodes, 'client').some(({ id }) => !kit.isCut(view, id, leader!)))
  if (absent.length <= spare || !mayHaveWrites) return describeSlowFollowers(view, replica, required)
  const followers = absent.some((id) => kit.haltedStatusOf(view, id))
    ? kit.describeAbsent(view, absent)
    : `${kit.listNodes(absent)}, cut off from ${leader}`
  const waits = isAwaited
    ? `Commits to ${partition} [wait|waited]`
    : `The high watermark of ${partition} [waits|waited]`
  const isKnown = absent.some((id) => controllerOf(view).disk.states[partition]!.isr.includes(id))
  const isOutdated = !isKnown && !kit.canTalk(view, leader!, controllerOf(view).id)
  const text = `${waits} for ${followers} but still in ${isOutdated ? `${leader}’s outdated copy of ` : ''}the ISR`
  return [{ ...kit.stuck(`follower ${partition} ${absent}`, text), sparesClients: !isAwaited }]
}

function lacksNext({ followers, highWatermark }: Replica, id: kit.NodeId): boolean {
  return (followers[id]?.endOffset ?? 0) <= highWatermark
}

/** A follower can keep up with its leader while its heartbeats fail to reach the controller. */
function describeFencedFollower(view: View, { state }: Replica, id: kit.NodeId): readonly kit.Condition[] {
  const controller = controllerOf(view)
  const { partition, leader } = state
  const lengthAt = (broker: kit.NodeId) => kit.nodeNamed(view, broker, 'broker').disk[partition].length
  const isCaughtUp =
    kit.canTalk(view, leader!, id) && !kit.isSlow(view, id) && lengthAt(id) === lengthAt(leader!)
  if (!controller.disk.fenced.includes(id)) return []
  if (!isCaughtUp) {
    const isStranded = kit.canTalk(view, leader!, id) && !kit.canTalk(view, id, controller.id)
    const text = `${id} was running, but could not rejoin the ISR without the controller, ${controller.id}, which was ${kit.unavailabilityReason(view, controller.id, id)}`
    return isStranded ? [{ topic: `stranded follower ${id}`, tone: 'event', text }] : []
  }
  const text = `${id} had all of ${leader}’s log, but ${controller.id} kept it out of the ISR: its session had expired, and no heartbeat had renewed it`
  return [{ topic: `fenced ${id}`, tone: 'event', text }]
}

/** The outcome counts a duplicate only once it is committed, which cannot happen below min.insync.replicas. */
function describeUncommittedCopies(view: View, { state }: Replica): readonly kit.Condition[] {
  const ids = kit.nodeNamed(view, state.leader!, 'broker').disk[state.partition].map(({ id }) => id)
  const hasCopies = (end: number) => new Set(ids.slice(0, end)).size < end
  if (!hasCopies(ids.length) || hasCopies(view.truth.logs[state.partition]!.committed)) return []
  return [
    {
      topic: `uncommitted copies ${state.partition}`,
      tone: 'event',
      text: `Producer retries left duplicates in ${state.leader}’s log of ${state.partition}`,
      mechanism: 'They count as duplicate writes, and reach the consumers, only if they are committed.',
    },
  ]
}

/** A slow follower holds up consumers whatever `acks` is, because they read only committed records. */
function describeSlowFollowers(
  view: View,
  replica: Replica,
  required: readonly kit.NodeId[],
): readonly kit.Condition[] {
  const { partition, leader } = replica.state
  const oldest = kit.nodeNamed(view, leader!, 'broker').disk[partition][replica.highWatermark]
  if (oldest === undefined || view.nowUs - view.history[oldest.id]!.invokedUs < NOTABLE_WAIT_US) return []
  return required.flatMap((id): kit.Condition[] => {
    const isBehind = id !== leader && lacksNext(replica, id)
    if (!isBehind || !listDelays(view, leader!, [id]).some(({ node }) => node === id)) return []
    const text = `The high watermark of ${partition} waited for the slow ${id}, so consumers could not read new records yet`
    return [
      {
        topic: `slowFollower ${partition} ${id}`,
        tone: 'event',
        text,
        ...findFollowerFault(view, leader!, [id]),
      },
    ]
  })
}

function describeLostFetches(
  view: View,
  partition: Partition,
  consumer: kit.NodeId,
  leader: kit.NodeId,
): readonly kit.Condition[] {
  const { ids, consumed, committed } = view.truth.logs[partition]!
  if (consumed >= committed || !kit.isLossy(view, consumer, leader)) return []
  const { nowUs, history, settings } = view
  if (nowUs - (history[ids[consumed]!]!.completedUs ?? nowUs) < settings.clientTimeoutUs) return []
  const text = `${consumer} fell behind on ${partition}: the network was lossy, and a lost fetch is retried only after a timeout`
  return [{ topic: `behind ${partition}`, tone: 'event', text }]
}

/** A consumer that has found the new leader reads nothing either, if no producer can write there. */
function describeIdleLeader(
  view: View,
  partition: Partition,
  consumer: kit.NodeId,
  leader: kit.NodeId,
): readonly kit.Condition[] {
  const isNew = controllerOf(view).disk.states[partition]!.replicas[0] !== leader
  if (!isNew || kit.nodesRunning(view.nodes, 'client').some(({ id }) => !kit.isCut(view, id, leader)))
    return []
  const text = `${consumer} had switched to ${leader} for ${partition}, but no producer could send new records there`
  return [{ topic: `idle ${partition}`, tone: 'event', text }]
}

/** A suffix that says why no other consumer takes over. Empty if the reader's session will expire. */
function describeKeptSession(view: View, reader: kit.NodeId, owner: kit.NodeId | null | undefined): string {
  const { id } = controllerOf(view)
  const isHeard = kit.canTalk(view, reader, id) || kit.dropsOnlyReplies(view, reader, id)
  return reader === owner && isHeard && !kit.haltedStatusOf(view, id)
    ? `. Its heartbeats still [reach|reached] ${id}, so it [keeps|kept] the partition`
    : ''
}

const METADATA_REFRESH =
  'A consumer asks for new metadata only after a fetch has timed out, and then switches to the new leader.'

function describeReads(view: View, partition: Partition, leader: kit.NodeId): readonly kit.Condition[] {
  const consumers = kit.nodesRunning(view.nodes, 'consumer')
  if (consumers.length === 0 || kit.haltedStatusOf(view, leader)) return []
  const stuck = (topic: string, reason: string) => [
    {
      ...kit.stuck(`${topic} ${partition}`, `No consumer [is|was] reading ${partition}: ${reason}`),
      sparesClients: true,
    },
  ]
  // A consumer that has been dropped from the group reads on until it finds out.
  const readers = consumers.filter(
    ({ id, memory }) => memory?.positions[partition] !== undefined && !kit.haltedStatusOf(view, id),
  )
  const connected = readers.filter(({ id }) => kit.canTalk(view, id, leader))
  if (connected.length > 0) {
    const sources = connected.map(({ memory }) => memory!.states[partition]?.leader ?? leader)
    const [{ id }, source] = [connected[0]!, sources[0]!]
    if (!sources.includes(leader) && !kit.canTalk(view, id, source)) {
      const text = `${id} still [sends|sent] its fetches for ${partition} to the former leader ${source}`
      return [{ topic: `outdated ${partition} ${source}`, tone: 'event', text, mechanism: METADATA_REFRESH }]
    }
    return !sources.includes(leader) && findLedReplica(view, source, partition)
      ? stuck('deposed', `${id} still [fetches|fetched] from the former leader ${source}`).map(
          (condition) => ({
            ...condition,
            mechanism: `${source} believed that it was still the leader, and kept answering fetches. ${METADATA_REFRESH}`,
          }),
        )
      : [
          ...describeLostFetches(view, partition, id, leader),
          ...(source === leader ? describeIdleLeader(view, partition, id, leader) : []),
        ]
  }
  const { id: controller, memory } = controllerOf(view)
  const members = memory?.group.members ?? []
  const owner = findOwner(view, partition)
  if (owner && kit.haltedStatusOf(view, owner))
    return stuck(`unread ${owner}`, `it [is|was] still assigned to ${kit.describeAbsent(view, [owner])}`)
  const reader = readers.find(({ id }) => id === (owner ?? id))?.id
  const isEmpty = members.length === 0 && !consumers.some(({ id }) => kit.canTalk(view, id, controller))
  if (reader && (!isEmpty || kit.haltedStatusOf(view, controller)))
    return stuck(
      `unreachable ${reader}`,
      `${reader} [is|was] cut off from the leader, ${leader}${describeKeptSession(view, reader, owner)}`,
    )
  if (kit.haltedStatusOf(view, controller))
    return stuck('uncoordinated', `a rebalance [needs|needed] ${kit.describeAbsent(view, [controller])}`)
  if (isEmpty) return stuck('empty', 'the group [has|had] no members left')
  const awaited = members
    .filter(({ id, hasJoined }) => (memory!.group.untilUs > 0 ? !hasJoined : id === owner))
    .flatMap(({ id }) => (kit.canTalk(view, id, controller) ? [] : id))
  if (awaited.length === 0) return []
  const [wait] = stuck('rebalance', `the rebalance [waits|waited] for ${kit.describeAbsent(view, awaited)}`)
  const { untilUs } = memory!.group
  const mechanism = `A member that has not rejoined by the rebalance’s deadline, ${kit.milliseconds(untilUs)} ms, is dropped from the group even if its heartbeats arrive.`
  return [{ ...wait!, ...(untilUs > 0 && { mechanism }) }]
}
