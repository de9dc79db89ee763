// Kafka's wording for "What happened".

import * as kit from '../../src/kit/index.ts'
import { controllerOf, minIsrOf } from './protocol/metadata.ts'
import { PARTITIONS, type PartitionState, type System } from './system.ts'

type View = kit.AccountView<System>

const countRecords = (count: number) => `${kit.pluralize(count, 'record')} ${count === 1 ? 'was' : 'were'}`

export const account: kit.AccountWords<System> = {
  events: {
    fences: ({ broker, limitUs }) => ({
      topic: `fences ${broker}`,
      text: `The session of ${broker} expired after ${kit.formatSeconds(limitUs)} without a heartbeat`,
    }),
    elects: ({ partition, broker, epoch }) => ({
      topic: `elects ${partition} ${broker}`,
      text: `The controller elected ${broker}, an in-sync replica, to lead ${partition} in epoch ${epoch}`,
    }),
    electsUnclean: ({ partition, broker }) => ({
      topic: `unclean ${partition}`,
      text: `With no in-sync replica left, the controller elected ${broker} to lead ${partition}`,
    }),
    lags: ({ partition, brokers, limitUs }) => ({
      topic: `lags ${partition} ${brokers}`,
      text: `${brokers} did not catch up with ${partition} within the lag limit of ${kit.formatSeconds(limitUs)}`,
    }),
    leavesIsr: ({ partition, broker }) => ({
      topic: `leaves ${partition} ${broker}`,
      text: `${broker} left the ISR of ${partition}`,
    }),
    joinsIsr: ({ partition, broker }) => ({
      topic: `joins ${partition} ${broker}`,
      text: `${broker} caught up and rejoined the ISR of ${partition}`,
    }),
    truncates: ({ partition, offset }, node) => ({
      topic: `truncates ${node}`,
      text: `${node} dropped its records of ${partition} from offset ${offset} on`,
    }),
    deduplicates: (_, node) => ({
      text: `${node} recognized a repeated record by its sequence number, and stored it once`,
      isMinor: true,
    }),
    assigns: ({ generation, assignment }) =>
      generation === 1 ? null : { topic: assignment, text: `A rebalance assigned ${assignment}` },
    rejectsCommit: ({ consumer }) => ({
      text: `The controller rejected an offset commit from ${consumer}, whose membership had ended`,
      isMinor: true,
    }),
  },
  conditions: (view) => [
    ...Object.values(controllerOf(view).disk.states).flatMap((state) => [
      ...describeWrites(view, state),
      ...describeReads(view, state),
    ]),
    ...describeController(view),
  ],
  role(id, view) {
    const led = Object.values(controllerOf(view).disk.states).filter(({ leader }) => leader === id)
    if (led.length > 0) return `the leader of ${kit.joinWithAnd(led.map(({ partition }) => partition))}`
    return {
      broker: 'a follower',
      controller: 'the controller',
      consumer: 'a consumer',
      client: 'a producer',
    }[kit.nodeNamed(view, id).process]
  },
  reply: ({ result }, { settings: { acks } }) =>
    ({
      all: `Committed to ${result}`,
      leader: `Appended by the leader of ${result}`,
      none: `Sent to ${result} without waiting`,
    })[acks],
  obstacle({ id, client }, view) {
    const send = kit.nodeNamed(view, client, 'client').memory?.sends.find(({ batch }) => batch.id === id)
    return send?.error ? `${send.broker} refused it with ${send.error}, and ${client} kept retrying` : null
  },
  resolution: ({ id }, { truth }) =>
    Object.values(truth.logs).some(
      ({ ids, committed }) => committed > 0 && ids.lastIndexOf(id, committed - 1) >= 0,
    )
      ? 'took effect: the leader committed it'
      : null,
  explainHarm(topic, row, { truth }) {
    if (topic === 'reprocessed')
      return truth.reprocessed.events?.find((event) => event.row === row)?.mechanism ?? null
    if (topic === 'duplicateWrites')
      return 'The record was sent again, and the leader appended it without recognizing the first copy'
    return truth.wrong.find(({ incident }) => incident.row === row)?.incident.mechanism ?? null
  },
  harms: {
    lostWrites: (count) => `${countRecords(count)} considered written but lost`,
    reprocessed: (count) => `${countRecords(count)} processed again`,
    outOfOrder: (count) => `${countRecords(count)} processed out of order`,
  },
}

function describeWrites(view: View, state: PartitionState): readonly kit.Condition[] {
  const { partition, leader, isr } = state
  const stuck = (topic: string, text: string) => [kit.stuck(`${topic} ${partition}`, text)]
  if (leader === null)
    return stuck(
      'offline',
      `${partition} [is|was] offline: only ${isr[0]}, its last in-sync replica, [may|could] lead it`,
    )
  if (kit.haltedStatusOf(view, leader))
    return stuck('leader', `${partition} [is|was] still assigned to ${kit.describeAbsent(view, [leader])}`)
  const min = minIsrOf(state, view.settings)
  if (isr.length < min)
    return stuck(
      'minimum',
      `${partition} [rejects|rejected] acks=all and [commits|committed] nothing with ${kit.pluralize(isr.length, 'in-sync replica')}: min.insync.replicas is ${min}`,
    )
  const absent = isr.filter((id) => !kit.canTalk(view, leader, id))
  if (absent.length > 0)
    return stuck(
      'follower',
      `Commits to ${partition} [wait|waited] for ${kit.describeAbsent(view, absent)} but still in the ISR`,
    )
  return kit.strandedClients(view, [leader], `the leader of ${partition}`)
}

function describeReads(view: View, { partition, leader }: PartitionState): kit.Condition[] {
  const owner = controllerOf(view).memory?.group.members.find(({ owned }) =>
    owned.includes(PARTITIONS.indexOf(partition)),
  )?.id
  if (owner === undefined || leader === null || kit.haltedStatusOf(view, leader)) return []
  const stuck = (topic: string, reason: string) => [
    kit.stuck(`${topic} ${partition}`, `Nobody [reads|read] ${partition}: ${reason}`),
  ]
  if (kit.haltedStatusOf(view, owner))
    return stuck('unread', `it still [belongs|belonged] to ${kit.describeAbsent(view, [owner])}`)
  if (!kit.canTalk(view, owner, leader))
    return stuck('unreachable', `its consumer ${owner} [cannot|could not] reach ${leader}`)
  const source = kit.nodeNamed(view, owner, 'consumer').memory?.states[partition]?.leader ?? leader
  return source !== leader && kit.canTalk(view, owner, source)
    ? stuck('deposed', `${owner} still [fetches|fetched] from the former leader ${source}`)
    : []
}

function describeController(view: View): kit.Condition[] {
  const text =
    'Leaders [keep|kept] their partitions, but no election, ISR change or offset commit [is|was] possible (real Kafka commits offsets through a broker)'
  return kit.haltedStatusOf(view, controllerOf(view).id) ? [{ topic: 'controller', tone: 'event', text }] : []
}
