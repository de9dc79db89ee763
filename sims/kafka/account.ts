// Kafka's wording for "What happened".

import * as kit from '../../src/kit/index.ts'
import { conditions, findFollowerFault, NOTABLE_WAIT_US } from './account/conditions.ts'
import { explainHarm, resolution } from './account/harms.ts'
import { describeDelays, listDelays } from './delays.ts'
import { invariants } from './guarantees.ts'
import { acksOf } from './observer/losses.ts'
import { formatRecord } from './protocol/log.ts'
import { controllerOf } from './protocol/metadata.ts'
import { type Batch, partitionAt, type System } from './system.ts'

type View = kit.AccountView<System>

const countRecords = (count: number) => `${kit.pluralize(count, 'record')} ${count === 1 ? 'was' : 'were'}`

export const account: kit.AccountWords<System> = {
  events: {
    fences: ({ broker, limitUs }, _, view) => describeExpiry(view, broker, 'broker', limitUs),
    evicts: ({ consumer, limitUs }, _, view) => describeExpiry(view, consumer, 'consumer', limitUs),
    elects: ({ partition, broker, epoch }, _, view) => ({
      ...(view.truth.logs[partition]!.leader !== broker &&
        explainEmptyDisk(view, view.truth.logs[partition]!.leader)),
      topic: `elects ${partition} ${broker}`,
      text: `The controller elected ${broker} from the ISR to lead ${partition} in epoch ${epoch}`,
      repeats: () => `The controller elected ${broker} to lead ${partition} again`,
      isRepeatImportant: true,
    }),
    storesOffset({ consumer, partition, offset, previous }, _, { violations }) {
      const violation = violations.find(({ invariant }) => invariant === 'offsetsAdvance')
      if (violation === undefined) return null
      const { partition: rewound, before } = kit.readViolation(invariants, violation)
      const text = `${consumer} committed offset ${offset} in ${partition}, which undid the rewind of the group’s offset`
      return rewound === partition && previous < Number(before) && offset >= Number(before)
        ? { topic: 'offsetRestored', text }
        : null
    },
    electsUnclean: ({ partition, broker }) => ({
      topic: `unclean ${partition} ${broker}`,
      text: `With no in-sync replica left, the controller elected ${broker} to lead ${partition} in an unclean election`,
    }),
    lags({ partition, brokers, limitUs }, node, view) {
      const { id } = controllerOf(view)
      if (isReplaced(view, node, partition)) return null
      const isHeard = !kit.haltedStatusOf(view, id) && !kit.isCut(view, node, id)
      const followers = brokers.split(', ')
      const own = listDelays(view, node, followers).filter((delay) => delay.node === node)
      return {
        ...(own.length > 0 &&
          followers.every((each) => kit.canTalk(view, node, each)) && {
            mechanism: `The leader answered fetches late, because ${describeDelays(own, 'past')}.`,
          }),
        topic: `lags ${node} ${brokers}`,
        ...findFollowerFault(view, node, followers),
        text: `${kit.listNodes(followers)} lagged for over ${kit.formatSeconds(limitUs)}, so ${node} asked to shrink the ISR${hasOnePartition(view) ? '' : ` of its partition ${partition}`}${isHeard ? '' : `, but the controller was ${kit.unavailabilityReason(view, id)}`}`,
      }
    },
    leavesIsr: ({ partition, broker }, _, view) => ({
      topic: `leaves ${broker}`,
      ...explainEmptyDisk(view, broker),
      ...(hasOnePartition(view)
        ? { subject: broker, text: `left the ISR of ${partition}` }
        : { subject: partition, text: `dropped ${broker} from the ISR` }),
    }),
    joinsIsr: ({ partition, broker }, _, view) => describeRejoin(view, partition, broker),
    truncates: ({ partition, offset, record }, node, { broken }) => ({
      topic: `truncates ${partition}`,
      subject: node,
      isMinor: !broken?.truncatesToWatermark,
      text: `truncated ${partition} at offset ${offset}${broken?.truncatesToWatermark ? '' : ', where the log diverged from the leader’s'}`,
      mechanism: `${node} dropped its copy of ${record}, and of any later record.`,
    }),
    refuses: ({ record, error }, node, view) => describeRefusal(node, record, error, view),
    // With a lower `acks`, such records are reported as lost.
    appends({ partition }, node, view) {
      if (view.settings.acks !== 'all' || !isReplaced(view, node, partition)) return null
      const tally = (count: number) =>
        `appended ${kit.pluralize(count, 'record')} to ${partition}, unaware that it was no longer the leader`
      return { topic: `appendsStale ${partition} ${node}`, subject: node, text: tally(1), tally }
    },
    // A replaced leader only recognizes its own copy, which it will truncate.
    deduplicates: ({ record, partition }, node, view) =>
      isReplaced(view, node, partition)
        ? null
        : {
            text: `${node} received ${record} again, recognized its sequence number, and did not append it twice`,
            repeats: (count) => `Sequence numbers caught ${kit.pluralize(count, 'more duplicate')}`,
            isMinor: true,
          },
    joins(_, node, view) {
      const { id, memory } = controllerOf(view)
      const { generation } = kit.nodeNamed(view, node, 'consumer').memory!
      if (generation === 0 || memory === null || node in memory.serials) return null
      const crashUs = kit
        .faultsDuring(view, 0, view.nowUs)
        .faults.findLast(({ command }) => command.kind === 'crash' && command.node === id)?.sinceUs
      // A consumer that was already out of touch may have lost its membership before the crash.
      return crashUs === undefined || kit.canTalk(kit.faultsDuring(view, crashUs - 1), node, id)
        ? {
            subject: node,
            text: `had to rejoin the group, because ${id} forgot its members when it restarted`,
          }
        : { topic: 'rejoinsAfterAbsence', subject: node, text: 'asked to rejoin the group' }
    },
    assigns({ generation, assignment }, _, view) {
      const shares = controllerOf(view).memory!.group.members.flatMap(({ id, owned }) =>
        owned.length > 0 ? `${kit.joinWithAnd(owned.map(partitionAt).sort())} to ${id}` : [],
      )
      if (generation === 1 || shares.length === 0) return null
      return { topic: assignment, subject: 'A rebalance', text: `assigned ${shares.join(', and ')}` }
    },
    processes({ partition, offset }, node, view) {
      const { isResumed, previous } = view.truth.logs[partition]!.poll
      const previousUs = previous.atUs
      const poll = kit.nodeNamed(view, node, 'consumer').memory!.lastPoll!
      if (offset !== poll.offset) return null
      if (!isResumed) return null
      return {
        topic: `consumes ${partition} ${node}`,
        text: `Consumption of ${partition} resumed: ${node} read ${kit.pluralize(poll.entries.length, 'record')}`,
        mechanism: describePause(view, partition, node),
        repeats: (count) =>
          count === 1
            ? `Consumption of ${partition} resumed again, after no record since ${kit.milliseconds(previousUs)} ms`
            : `Consumption of ${partition} stalled and resumed ${count} more times`,
        isRepeatImportant: true,
        ...blameSlowFollower(view, partition, node),
      }
    },
    resets: ({ partition, offset }, node) => ({
      topic: `resets ${partition} ${node}`,
      text: `${node} was past the end of ${partition}, and moved back to offset ${offset}`,
      mechanism:
        'The group had already processed records that the leader does not have. New records reuse their offsets.',
    }),
    givesUp({ record }, node, { history, row, settings }) {
      const ended = history.filter(({ completedRow }) => completedRow === row)
      // One timeout ends several records, and each has a note.
      if (record !== `${ended[0]?.key}=${ended[0]?.value}`) return null
      const error = ended[0]?.result
      const rest =
        ended.length > 1
          ? `, and on ${kit.pluralize(ended.length - 1, 'later record')} in flight to that partition`
          : ''
      return {
        topic: `givesUp ${node}`,
        text: `${node} gave up on ${record} at its ${kit.formatSeconds(settings.deliveryTimeoutUs)} delivery timeout${rest}`,
        ...(typeof error === 'string' && { mechanism: `Its last refusal was ${error}.` }),
        repeats: (count) =>
          `${node}’s delivery timeout expired ${count > 1 ? `${count} more times, most recently` : 'again,'} for ${record}${ended.length > 1 ? ` and ${kit.pluralize(ended.length - 1, 'later record')}` : ''}`,
        isRepeatImportant: true,
      }
    },
    rejectsCommit: ({ consumer }) => ({
      text: `The controller rejected an offset commit from ${consumer}, whose group membership was out of date`,
      isMinor: true,
    }),
  },
  conditions,
  role(id, view) {
    const states = Object.values(controllerOf(view).disk.states)
    const led = states.filter(({ leader }) => leader === id)
    if (led.length > 0) return `the leader of ${kit.joinWithAnd(led.map(({ partition }) => partition))}`
    const replicas = kit.nodesRunning(view.nodes, 'broker').find((each) => each.id === id)?.memory?.replicas
    const claimed = states.filter(({ partition }) => replicas?.[partition]?.state.leader === id)
    if (claimed.length > 0)
      return `the former leader of ${kit.joinWithAnd(claimed.map(({ partition }) => partition))}`
    return {
      broker:
        kit.nodeNamed(view, id).up && states.some(({ leader, replicas }) => leader && replicas.includes(id))
          ? 'a follower'
          : 'a broker',
      controller: 'the controller',
      consumer: 'a consumer',
      client: 'a producer',
    }[kit.nodeNamed(view, id).process]
  },
  reply({ id, client, outcome, result, invokedUs }, { truth, nowUs, settings }) {
    const occasion =
      nowUs - invokedUs < settings.deliveryTimeoutUs ? ' at the delivery timeout of an earlier record' : ''
    if (outcome === 'fail') return `${client} gave up${occasion} without ever sending it`
    const isUncommitted = Object.values(truth.logs).some(({ ids, committed }) => ids.indexOf(id) >= committed)
    if (outcome !== 'ok')
      return `${client} gave up${occasion}, so the outcome is unknown${isUncommitted ? ': the leader had appended it, and could still commit it' : ''}`
    const acks = acksOf(truth, id)
    if (acks === 'none') return `Sent to ${result} without waiting`
    const copies = Object.values(truth.logs).flatMap(({ ids }) => ids.filter((each) => each === id)).length
    if (copies > 1) return `Acknowledged, after ${result} had stored it ${copies} times`
    return acks === 'all'
      ? `Acknowledged as committed to ${result}`
      : `Acknowledged without waiting for the followers of ${result}`
  },
  obstacle({ id, client }, view) {
    const send = kit.nodeNamed(view, client, 'client').memory?.sends.find(({ batch }) => batch.id === id)
    return send?.error ? `${send.broker} refused it with ${send.error}, and ${client} kept retrying` : null
  },
  resolution,
  explainHarm,
  tolerance({ command }, view) {
    if (!('node' in command) || command.kind === 'clock') return null
    const { process, id } = kit.nodeNamed(view, command.node)
    if (process === 'consumer' && (command.kind === 'slowDisk' || command.kind === 'lyingDisk'))
      return 'A consumer keeps nothing on disk.'
    if (process === 'consumer' && !(id in view.truth.polls)) return `${id} had not been reading any records.`
    const isReplica = Object.values(controllerOf(view).disk.states).some(({ replicas }) =>
      replicas.includes(id),
    )
    return process === 'broker' && !isReplica ? `${id} held no replica.` : null
  },
  operationIdOf: (message) => ('id' in message ? message.id : null),
  harms: {
    lostWrites: (count) => `${countRecords(count)} lost after the producer had reported success`,
    duplicateWrites: (count) => `${countRecords(count)} stored more than once`,
    reprocessed: (count) => `${countRecords(count)} processed again`,
    skipped: (count) => `${countRecords(count)} skipped by the consumer group`,
    outOfOrder: (count) =>
      `Consumers processed a record out of order ${count === 1 ? 'once' : `${kit.formatThousands(count)} times`}`,
  },
}

/** True if the controller has elected another leader. */
function isReplaced(view: View, broker: kit.NodeId, partition: string): boolean {
  return (controllerOf(view).disk.states[partition]!.leader ?? broker) !== broker
}

function describeRejoin(view: View, partition: string, broker: kit.NodeId): kit.AccountEvent {
  const leader = controllerOf(view).disk.states[partition]!.leader!
  const repeats = (count: number) =>
    count === 1
      ? `${broker} rejoined the ISR after leaving it again`
      : `${broker} was flapping: it left and rejoined the ISR ${count} more times`
  const flapping = hasOnePartition(view) && { repeats, isRepeatImportant: true }
  if (kit.isCut(view, leader, broker)) {
    const text = `${broker} rejoined the ISR of ${partition} although it could not hear the leader, because it had every committed record`
    return { topic: `joins unheard ${broker}`, text, ...flapping }
  }
  return {
    topic: `joins ${broker}`,
    ...(listDelays(view, leader, [broker]).length > 0 && {
      mechanism:
        'Reaching the high watermark is enough to rejoin, but lag is measured against the end of the log, so the ISR can flap.',
    }),
    ...(flapping
      ? { text: `${broker} caught up and rejoined the ISR of ${partition}`, ...flapping }
      : { subject: partition, text: `took ${broker} back into the ISR` }),
  }
}

/** A wiped broker that restarts within its session is removed without any timeout, so no other line gives the reason. */
function explainEmptyDisk(view: View, broker: kit.NodeId): Pick<kit.AccountEvent, 'mechanism'> {
  const isNew = kit.nodesRunning(view.nodes, 'broker').some(({ id, disk }) => id === broker && disk.isNew)
  return isNew && controllerOf(view).memory!.heardUs[broker] === view.nowUs
    ? { mechanism: `${broker} had reported an empty disk, so it was no longer in sync.` }
    : {}
}

function describePause(view: View, partition: string, consumer: kit.NodeId): string {
  const { leader, poll } = view.truth.logs[partition]!
  const { faults } = kit.faultsDuring(view, (poll.previous.atUs + view.nowUs) / 2)
  const then = { faults, nodes: view.nodes, settings: view.settings }
  const { isr, replicas } = controllerOf(view).disk.states[partition]!
  const findDelays = (ids: readonly kit.NodeId[]) =>
    listDelays(then, leader, [consumer, ...ids.filter((id) => id !== leader)]).filter(
      ({ us }) => us > NOTABLE_WAIT_US,
    )
  // Followers count only if the consumer was waiting for commits. The slow one may have just left the ISR.
  const followers = findDelays(isr).length > 0 || kit.isLossy(then, leader) ? isr : replicas
  const delays = findDelays(wasConnected(view, partition, consumer) ? followers : [])
  // After an election, the consumer was mostly waiting to find the new leader.
  const cause =
    delays.length > 0 && poll.previous.epoch === poll.epoch
      ? ` A record must be committed and then fetched, and ${describeDelays(delays, 'past')}.`
      : ''
  return `The group had processed no record of ${partition} ${poll.previous.id ? `since ${kit.milliseconds(poll.previous.atUs)} ms` : 'before'}.${cause}`
}

/** True if this consumer made the previous poll too, and it and every replica could reach the leader since. */
function wasConnected(view: View, partition: string, consumer: kit.NodeId): boolean {
  const { leader, poll } = view.truth.logs[partition]!
  const past = kit.faultsDuring(view, poll.previous.atUs, view.nowUs)
  const { replicas } = controllerOf(view).disk.states[partition]!
  return poll.previous.id === consumer && [consumer, ...replicas].every((id) => kit.canTalk(past, leader, id))
}

/** A consumer that could read all along was waiting for commits, which a slow follower holds up again and again. */
function blameSlowFollower(view: View, partition: string, consumer: kit.NodeId): Partial<kit.AccountEvent> {
  const { leader } = view.truth.logs[partition]!
  const { replicas } = controllerOf(view).disk.states[partition]!
  const slow = replicas.filter(
    (id) => id !== leader && listDelays(view, leader, [id]).some(({ node }) => node === id),
  )
  if (slow.length === 0 || !wasConnected(view, partition, consumer)) return {}
  return { topic: `consumes late ${partition}`, ...findFollowerFault(view, leader, slow) }
}

function hasOnePartition(view: View): boolean {
  return Object.keys(controllerOf(view).disk.states).length === 1
}

function describeExpiry(view: View, subject: kit.NodeId, kind: string, limitUs: number): kit.AccountEvent {
  const { id } = controllerOf(view)
  const wasPaused = kit.haltedStatusOf(kit.faultsDuring(view, view.nowUs - 1), id) === 'paused'
  return {
    subject,
    topic: `${kind}SessionExpired`,
    isPerSubject: true,
    text: `hit the ${kind} session timeout: the controller saw no heartbeat for ${kit.formatSeconds(limitUs)}`,
    ...(wasPaused && {
      mechanism: `${id} had been paused, and checked the sessions before it had read all queued heartbeats.`,
    }),
  }
}

function describeRefusal(
  node: kit.NodeId,
  record: string,
  error: string,
  view: View,
): kit.AccountEvent | null {
  const isOutOfSequence = error === 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  if (isOutOfSequence && lacksAcknowledged(view, node, record))
    return {
      topic: 'sequenceGap',
      text: `${node} refused ${record} as out of sequence, because it lacked earlier records that had been acknowledged`,
      mechanism:
        'No retry can fill that gap. If the leader has changed, the producer starts a new producer epoch and renumbers its pending records.',
      repeats: () => 'Further records were refused because of that gap',
      isMinor: true,
    }
  if (isOutOfSequence)
    return {
      topic: 'outOfSequence',
      text: `${node} refused ${record} as out of sequence`,
      mechanism:
        'With idempotence, a broker accepts a producer’s records only in order, and an earlier one had not been appended yet. Each refusal costs another retry.',
      repeats: () => 'Further records were refused as out of sequence',
      isMinor: true,
      isRecovery: view.faults.length === 0,
    }
  // The periodic check can miss an ISR that is only briefly too small.
  if (error !== 'NOT_ENOUGH_REPLICAS_AFTER_APPEND') return null
  return {
    text: `${node} refused ${record} after appending it, because the ISR had shrunk below min.insync.replicas`,
    mechanism: 'The record stays in the log, so it can still be committed.',
    repeats: (count) => `The leader refused ${kit.pluralize(count, 'more append')} in the same way`,
  }
}

/** True if the broker's log ends before the oldest record that the producer still has to deliver. */
function lacksAcknowledged({ nodes }: View, broker: kit.NodeId, record: string): boolean {
  const sends = kit.nodesRunning(nodes, 'client').flatMap(({ memory }) => memory?.sends ?? [])
  const refused = sends.find(({ batch }) => formatRecord(batch) === record)
  if (refused === undefined) return false
  const { partition, batch } = refused
  const isOwn = (each: Batch) =>
    each.producerId === batch.producerId && each.producerEpoch === batch.producerEpoch
  const pending = sends.flatMap((each) =>
    each.partition === partition && isOwn(each.batch) ? (each.batch.sequence ?? []) : [],
  )
  const log = kit.nodesRunning(nodes, 'broker').find(({ id }) => id === broker)!.disk[partition]
  return pending.length > 0 && (log.findLast(isOwn)?.sequence ?? -1) + 1 < Math.min(...pending)
}
