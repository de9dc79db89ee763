// Replication-specific text for "What happened".

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  haltedStatusOf,
  hasFault,
  isSlow,
  listNodes,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
  pluralize,
  safe,
  slownessText,
  strandedClients,
  stuck,
} from '../../src/kit/index.ts'
import { describeBlockedFailover, explainSplitBrain } from './account/blockedFailover.ts'
import {
  describeExpiry,
  describeFence,
  describeInterruption,
  describeLaggingSpares,
  describeLateActivation,
  describeLeaseWait,
  describeMembership,
  describeSilentFallback,
  explainPromotion,
  groupIn,
  managerIn,
  replicaNamed,
} from './account/events.ts'
import { describeRestored, describeUnsyncedLoss, explainHarm } from './account/harms.ts'
import {
  describeCatchUp,
  describeHandover,
  describeRebuild,
  describeRollback,
} from './account/reconciliation.ts'
import { delay, describeBulkChange, failure, resolution } from './account/requests.ts'
import { findPrimary } from './actions.ts'
import { isForcing } from './protocol/master.ts'
import { hasSlowLink } from './replicas.ts'
import type { ReplicationSystem } from './system.ts'

type View = AccountView<ReplicationSystem>

/** A request to a slow replica is reported once it has waited this long, which a healthy replica rarely needs. */
const MIN_QUEUED_US = 100_000

const REQUESTS: Readonly<Record<string, string>> = {
  wipe: 'deleted everything',
  snapshot: 'took a backup',
  restore: 'restored the last backup',
}

const REQUEST_NAMES: Readonly<Record<string, string>> = {
  wipe: 'delete',
  snapshot: 'backup',
  restore: 'restore',
}

const PROMOTIONS: Readonly<Record<string, string>> = {
  promote: 'asked to promote',
  forcePromote: 'forced the promotion of',
}

const RESOLUTIONS = {
  siblings: 'both values were kept',
  lastWriter: 'last-write-wins dropped one value',
  merge: 'the values were merged',
} as const

export const account: AccountWords<ReplicationSystem> = {
  events: {
    fences: ({ why, replica }, node, view) => describeFence(why, replica, node, view),
    activated: (_, node, view) => describeLateActivation(node, view),
    waits: ({ why }, _, view) => describeLeaseWait(why, view),
    asksForPromotion(_, node, view) {
      const { id } = managerIn(view)
      if (canTalk(view, node, id)) return null
      const halt = haltedStatusOf(view, id)
      const obstacle = halt === null ? `${node} could not reach it` : `${id} was ${halt}`
      return { text: `Only ${id} can promote ${node}, and ${obstacle}` }
    },
    wanted: ({ replica }, _, view) => describeRefusal(replica, view) ?? describeOverlap(replica, view),
    promotes({ primary, epoch }, node, view) {
      if (epoch === 1) return null
      const text = `${node} promoted ${primary} to ${groupIn(view)?.shape === 'chain' ? 'head' : 'primary'}`
      const restored = describeRestored(primary, view)
      if (restored !== null)
        return { topic: 'restored', text: `${text}: ${restored}`, ...explainPromotion(view) }
      // A requested promotion has its own topic, because a failover might have followed without the request.
      const { requested } = view.truth.groupChanges
      if (requested?.epoch === epoch && requested.replica === primary)
        return { topic: `promotes ${primary} on request`, text }
      return (
        describePassedOver(view) ?? {
          text,
          ...explainPromotion(view),
          repeats: (count) => `${pluralize(count, 'more failover')} followed, ending with ${primary}`,
          isRepeatImportant: true,
        }
      )
    },
    keeps: (_, node, view) => describePassedOver(view) ?? describeMembership(node, view),
    restarted: ({ length }, node, view) => describeUnsyncedLoss(node, length, view),
    appended: ({ index, from }, node, view) =>
      (index === 1 && describeRebuild(node, from, view)) || describeCatchUp(node, from, index, view),
    leaseOut: (_, node, view) => describeExpiry(node, view),
    mayNotAnswer: ({ client }, node) => ({
      text: `${node} committed ${client}’s write, but could not acknowledge it without a lease`,
    }),
    defies: (_, node, view) => ({
      topic: `defies ${node}`,
      text: `${node} ignored ${managerIn(view).id}’s order to stop acting as primary, because fencing is off`,
    }),
    // Without this, a primary that ignores its lease would seem to compete with its successor until the repair.
    outdated: ({ from, ownEpoch }, node, { broken }) =>
      broken?.ignoresLease
        ? { text: `${from} rejected ${node}’s message from epoch ${ownEpoch}, so ${node} stopped serving` }
        : null,
    dropped: (_, node, view) => describeRollback(node, view),
    fallsBack: (_, node) => ({ text: `${node} fell back to async replication` }),
    answersAnyway: (_, node, view) => describeSilentFallback(node, view),
    aloneForgotten: ({ count }, node) => ({
      text: `${node} discarded ${pluralize(count, 'write')} that it had accepted without a lease`,
    }),
    waitsAgain: (_, node, { broken }) =>
      broken?.fallsBackSilently ? null : { text: `${node} went back to waiting for its replicas` },
    refused: (_, node, view) => describeMissingLease(node, view),
    notReady: ({ client }, node, view) => describeInterruption(node, client, view),
    takenAlone({ key, value }, node, view) {
      const isAppend = replicaNamed(view, node).disk.alone.at(-1)?.op === 'append'
      return {
        text: `${node} accepted ${key}${isAppend ? '+=' : '='}${value} without replicating it`,
        mechanism: 'In AP mode, a replica keeps accepting writes without a lease.',
      }
    },
    handedIn: ({ replica, key }, node, view) => describeHandover(replica, key, node, view),
    conflict: ({ replica, key, value, policy }) => ({
      topic: `conflict ${key}`,
      text: `Both sides had written ${key}: ${RESOLUTIONS[policy]}, so ${policy === 'siblings' ? `${key} held the siblings “${value}”` : `${key} became ${value}`}`,
      mechanism: `The conflict surfaced when ${replica} handed over the writes that it had accepted alone.`,
    }),
  },
  conditions: (view) => [
    ...conditions(view),
    ...describeLaggingSpares(view),
    ...describeSlowAcks(view),
    ...describeSlowServers(view),
  ],
  role(node, view) {
    if (managerIn(view).id === node) return 'the failover manager'
    const group = groupIn(view)
    if (findPrimary(view.nodes) === node && group?.members[0] === node)
      return group.shape === 'chain' ? 'the head' : 'the primary'
    return group?.shape === 'chain' && group.members.at(-1) === node ? 'the tail' : null
  },
  order({ name, key, level }, node) {
    if (name === 'read' && level === 'eventual') return `read ${key} at the nearest replica`
    return name in PROMOTIONS ? `${PROMOTIONS[name]} ${node}` : (REQUESTS[name] ?? null)
  },
  requestName: ({ f, value }) => (f === 'append' ? `append of ${value}` : (REQUEST_NAMES[f] ?? null)),
  reply,
  failure,
  delay,
  resolution,
  explainHarm,
  tolerance,
  redirectOf: (message) => (message.type === 'Reply' ? message.hint : null),
  contactOf: ({ client }, { nodes }) =>
    nodesRunning(nodes, 'client').find(({ id }) => id === client)?.memory?.server,
}

function tolerance({ command }: View['faults'][number], { truth, broken }: View): string | null {
  if (truth.hasWrittenAlone) return null
  if (command.kind === 'duplicate' && !broken?.noDedup && !broken?.skipsGaps)
    return 'Idempotency keys and log positions keep a duplicate from being applied twice.'
  return command.kind === 'clock' && command.driftPpm === 0
    ? 'Leases and timeouts use monotonic clocks, which an offset does not change.'
    : null
}

/** A replica that is cut off from a running failover manager has its own topic, because it has its own cause. */
function describeMissingLease(node: NodeId, view: View): AccountEvent | null {
  // A backup that has left the group would reject the request with or without a lease.
  const wasPrimary = view.truth.groupChanges.removals[node]?.members[0] === node
  if (groupIn(view)?.members.includes(node) === false && (!wasPrimary || view.broken?.ignoresLease))
    return null
  const { id } = managerIn(view)
  const isCutOff = haltedStatusOf(view, id) === null && !canTalk(view, node, id)
  const event = { subject: node, text: 'rejected requests for lack of a lease', isMinor: true }
  if (isCutOff) return { ...event, topic: `no lease ${node}` }
  const roundTripUs = meanRoundTripUs(view, node, id)
  const mechanism = `A lease counts from the heartbeat that asked for it, and the round trip between ${node} and ${id} took ${milliseconds(roundTripUs)} ms.`
  return roundTripUs >= view.settings.leaseUs / 2 ? { ...event, mechanism } : event
}

/** Reports that writes cannot collect enough acknowledgements without a slow replica. */
function describeSlowAcks(view: View): readonly Condition[] {
  const group = groupIn(view)
  if (group === null || group.shape === 'chain') return []
  const primary = group.members[0]!
  const { memory } = replicaNamed(view, primary)
  if (memory === null || memory.isAsync || memory.waiting.length === 0) return []
  const reached = group.members.slice(1).filter((id) => canTalk(view, primary, id))
  const slow = reached.filter((id) => slownessText(view, id) !== null)
  if (reached.length < group.acks || reached.length - slow.length >= group.acks) return []
  const text = `Writes [need|needed] confirmation from a slow replica (${listNodes(slow)})`
  return [{ topic: 'slowAcks', tone: 'event', text }]
}

/** Reports the slow replicas at which a client's request is waiting. */
function describeSlowServers(view: View): readonly Condition[] {
  const servers = nodesRunning(view.nodes, 'client').flatMap(({ id, memory }) => {
    if (!memory?.task || !memory.server || !canTalk(view, id, memory.server)) return []
    const waitedUs = view.nowUs - view.history[memory.operation]!.invokedUs
    return waitedUs > MIN_QUEUED_US && isSlow(view, memory.server) ? [memory.server] : []
  })
  return [...new Set(servers)].map((id) => ({
    topic: `slowServer ${id}`,
    tone: 'event',
    text: `Requests to ${id} [wait|waited] for that slow replica to process them`,
  }))
}

/**
 * Explains why the failover manager cannot grant a request to promote a replica. Null if the request may still be
 * granted.
 */
function describeRefusal(replica: NodeId, view: View): AccountEvent | null {
  const { id, disk, memory } = managerIn(view)
  if (memory === null || memory.wanted !== replica || isForcing({ disk, memory })) return null
  const topic = `refused ${replica}`
  if (memory.change === null) return { topic, text: `${replica} was already the primary` }
  if (disk.base === null || disk.base.members.includes(replica)) return null
  const reason =
    'it is not in the group and may lack acknowledged writes. Only a forced promotion overrides this'
  return { topic, text: `${id} refused to promote ${replica}: ${reason}` }
}

/** The failover manager handles one promotion at a time, and the latest request wins. */
function describeOverlap(replica: NodeId, view: View): AccountEvent | null {
  const { id, disk } = managerIn(view)
  const { requested } = view.truth.groupChanges
  if (requested?.epoch !== disk.epoch || requested.replica !== replica) return null
  if (requested.sinceUs < view.nowUs)
    return {
      topic: `repeated ${replica}`,
      text: `${id} was already handling that promotion, so this changed nothing`,
    }
  if (requested.replaced === null) return null
  const earlier =
    requested.replaced === replica
      ? `the ${requested.isForced ? 'ordinary' : 'forced'} promotion`
      : `the promotion of ${requested.replaced}`
  return { topic: `replaced by ${replica}`, text: `This replaced ${earlier}, which ${id} had not finished` }
}

/** Explains why a requested change of primary, which has just ended, did not choose the requested member. */
function describePassedOver(view: View): AccountEvent | null {
  const { id, disk } = managerIn(view)
  const { requested } = view.truth.groupChanges
  const { epoch, members } = groupIn(view)!
  if (requested?.epoch !== epoch || requested.replica === members[0]) return null
  const { replica } = requested
  if (!disk.base?.members.includes(replica)) return null
  const reason = members.includes(replica) ? 'whose log was behind' : 'which did not answer in time'
  const removal = members.includes(replica) ? '' : ` The new group left out ${replica}.`
  const fence = view.broken?.noFencing
    ? ''
    : `${id} had fenced the group for the promotion, so no primary accepted writes meanwhile.`
  return {
    topic: `refused ${replica}`,
    text: `${id} chose ${members[0]} instead of ${replica}, ${reason}`,
    mechanism: `${fence}${removal}`.trim(),
  }
}

function conditions(view: View): readonly Condition[] {
  const group = groupIn(view)
  const blocked = describeBlockedFailover(view, group)
  if (blocked !== null) return [{ ...stuck('noFailover', blocked), ...explainSplitBrain(view) }]
  if (group === null) return []
  const primary = group.members[0]!
  const { memory } = replicaNamed(view, primary)
  if (memory === null || haltedStatusOf(view, primary) !== null) return []
  const others = group.members.slice(1)
  const isChain = group.shape === 'chain'
  const absent = others.filter((id, i) => !canTalk(view, isChain ? group.members[i]! : primary, id))
  const reached = others.length - absent.length
  const isShort = isChain ? absent.length > 0 : reached < group.acks && !memory.isAsync
  const awaited = isChain ? absent[0] : absent.join(group.acks - reached < absent.length ? ' or ' : ' and ')
  const skipsWait = isChain ? view.broken?.headAnswers : view.broken?.fallsBackSilently
  if (isShort && memory.waiting.length > 0 && !skipsWait)
    return [stuck('noAcks', `Writes [wait|waited] for ${awaited} to confirm them`)]
  const stranded = strandedClients(
    view,
    nodesRunning(view.nodes, 'replica').map(({ id }) => id),
    'any replica',
  )
  if (isShort || !memory.isActive || !canTalk(view, primary, managerIn(view).id)) return stranded
  if (!nodesRunning(view.nodes, 'client').some(({ id }) => canTalk(view, id, primary))) return stranded
  if (isChain) return [...stranded, safe(`The chain was ${group.members.join(' → ')}`)]
  const away = nodesRunning(view.nodes, 'replica')
    .map(({ id }) => id)
    .filter((id) => !canTalk(view, primary, id))
  if (away.length === 0) return stranded
  if (others.length === 0)
    return [
      ...stranded,
      safe(`The group [is|was] down to ${primary}, which [can|could] acknowledge writes alone`),
    ]
  const lagging = others.filter((id) => hasSlowLink(view, primary, id))
  const reason =
    group.acks === 0 || memory.isAsync
      ? `Async replication [does|did] not wait for ${listNodes([...new Set([...away, ...lagging])].sort())}`
      : view.settings.acks === 'all'
        ? `Sync replication waits only for the replicas in the group, which no longer [includes|included] ${listNodes(away)}`
        : `Writes [need|needed] ${pluralize(group.acks, 'replica')} to confirm them, and ${primary} still [has|had] ${reached}`
  return [...stranded, safe(reason)]
}

function reply(request: Operation, view: View): string | null {
  const { id: operation, client, f, outcome } = request
  if (outcome !== 'ok' || f === 'read') return null
  if (f !== 'write' && f !== 'append') return describeBulkChange(request, view)
  const replicas = nodesRunning(view.nodes, 'replica')
  const sender = nodesRunning(view.nodes, 'client').find(({ id }) => id === client)?.memory
  if (sender?.finished !== operation) return null
  // Match by client id and sequence number, because another write may have the same key and value.
  const isIt = (write: { readonly clientId: string; readonly sequenceNum: number }) =>
    write.clientId === sender.clientId && write.sequenceNum === sender.finishedNum
  // What a deposed primary accepted from an earlier attempt is a second write, not a copy of the acknowledged one.
  const epochs = replicas.map(
    ({ disk }) => disk.log.findLast(isIt)?.epoch ?? (disk.alone.some(isIt) ? 0 : -1),
  )
  const holders = replicas.filter((_, i) => epochs[i] === Math.max(0, ...epochs)).map(({ id }) => id)
  if (holders.length === 0) return null
  const lone = replicas.find(({ id, disk }) => disk.alone.some(isIt) && !holders.includes(id))
  if (lone && canTalk(view, lone.id, client) && !holders.some((id) => canTalk(view, id, client)))
    return `Acknowledged by ${lone.id}, which had no lease. An earlier attempt had reached ${listNodes(holders)}`
  const lacking = replicas.map(({ id }) => id).filter((id) => !holders.includes(id))
  if (lacking.length > 0) {
    const copies = holders.length === 1 ? `while only ${holders[0]} had it` : `without ${listNodes(lacking)}`
    const waitsForAll = view.settings.acks === 'all' || view.settings.protocol === 'chain'
    // A write that was accepted without a lease has epoch 0, and ignores the group.
    const deposed = replicas.filter(({ id }, i) => lacking.includes(id) && epochs[i]! > 0).map(({ id }) => id)
    const earlier =
      deposed.length > 0
        ? `, apart from an earlier attempt that ${listNodes(deposed)} held from a former epoch`
        : ''
    return `Acknowledged ${copies}${earlier}${waitsForAll && Math.max(...epochs) > 0 ? describeRemoved(lacking, view) : ''}`
  }
  const unsynced = replicas
    .filter(
      ({ id, disk }) =>
        hasFault(view, 'slowDisk', id) &&
        disk.log.findLastIndex(isIt) >= view.unsynced(id).syncedLengths.log!,
    )
    .map(({ id }) => id)
  return unsynced.length > 0
    ? `Acknowledged before ${listNodes(unsynced)} had synced it to disk${describeRemoved(unsynced, view)}`
    : 'Acknowledged with a copy on every replica'
}

function describeRemoved(replicas: readonly NodeId[], view: View): string {
  const removed = replicas.filter((id) => managerIn(view).disk.base?.members.includes(id) === false)
  return removed.length > 0 ? `. The group no longer included ${listNodes(removed)}` : ''
}
