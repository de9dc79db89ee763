// "What happened" text for Kafka clusters. A fault affects many partitions alike, so they are reported together.

import { boxPlan } from '../../../src/design/plan.ts'
import { streamPlan } from '../../../src/design/stream.ts'
import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  formatSeconds,
  haltedStatusOf,
  pluralize,
  safe,
  stuck,
} from '../../../src/kit/index.ts'
import { isKafka } from '../parts/roles.ts'
import type { LoadSystem } from '../system.ts'
import { listOutages } from './outages.ts'
import { type Cluster, clusterOf, listClusters, listLed } from './status.ts'

type View = AccountView<LoadSystem>

export const kafkaEvents: AccountWords<LoadSystem>['events'] = {
  'kafka fences': ({ broker, limitUs }) => ({
    topic: `fences ${broker}`,
    text: `The session of ${broker} expired after ${formatSeconds(limitUs)} without a heartbeat`,
  }),
  'kafka elects': ({ broker }) => ({
    topic: `elects ${broker}`,
    text: `The controller elected ${broker}, an in-sync replica, as a new partition leader`,
  }),
  'kafka electsUnclean': ({ broker }) => ({
    topic: `unclean ${broker}`,
    text: `With no in-sync replica left, the controller elected ${broker} in an unclean election`,
  }),
  'kafka leavesIsr': ({ partition, broker }, _, { faults }) => ({
    topic: `leaves ${broker}`,
    ...blameCrash(faults, broker),
    subject: partition,
    text: `dropped ${broker} from the in-sync replicas (ISR)`,
  }),
  'kafka joinsIsr': ({ partition, broker }) => ({
    topic: `joins ${broker}`,
    subject: partition,
    text: `added ${broker} back to the ISR once it had caught up`,
  }),
  'kafka truncates': (_, node, { nodes }) => ({
    subject: node,
    text: 'discarded records that the new leader did not have',
    ...(streamPlan(nodes.find(({ id }) => id === node)!).acks !== 'all' && {
      mechanism:
        'With acks=1, their producers may already have had an acknowledgment, and then do not resend them.',
    }),
  }),
}

/** A broker that is down leaves the ISR when its session expires, even if an earlier cut would have removed it later. */
function blameCrash(faults: View['faults'], broker: string): Pick<AccountEvent, 'fault'> {
  const crash = faults.find(({ command }) => command.kind === 'crash' && command.node === broker)
  return crash ? { fault: crash.id } : {}
}

export function describeStreams(view: View): Condition[] {
  return listClusters(view.nodes).flatMap((cluster) => {
    const outages = listOutages(view, cluster).map(({ topic, text }) => stuck(topic, text))
    const problems = [...outages, ...findStranded(view, cluster)]
    const { box, controller, states } = cluster
    if (haltedStatusOf(view, controller.id)) {
      const text = `${box} [keeps|kept] its leaders but [can|could] elect none. Rebalances and commits [stop|stopped] too, because here, unlike in Kafka, the controller coordinates groups`
      return [...problems, { topic: `controller ${box}`, tone: 'event', text }]
    }
    if (problems.length > 0 || states.every(({ isr, replicas }) => isr.length === replicas.length))
      return problems
    return [safe(`By then, every partition of ${box} had a leader and enough in-sync replicas`)]
  })
}

/** A leader that still reaches the controller is not replaced, even if its clients cannot reach it. */
function findStranded(view: View, cluster: Cluster): Condition[] {
  const { box, plan, controller } = cluster
  const leaders = plan.brokers.filter(
    (id) => listLed(cluster, id).length > 0 && canTalk(view, id, controller.id),
  )
  return view.nodes
    .filter((node) => box in boxPlan(node).calls || boxPlan(node).box in boxPlan(controller).calls)
    .flatMap(({ id }) => {
      const leader = haltedStatusOf(view, id) ? undefined : leaders.find((each) => !canTalk(view, id, each))
      return leader
        ? stuck(
            `stranded ${id} ${box}`,
            `${id} [cannot|could not] reach ${leader}, which still [leads|led] its partitions`,
          )
        : []
    })
}

export function describeKafkaRole(id: string, { nodes }: View): string | null {
  const node = nodes.find((each) => each.id === id)
  if (node === undefined || !isKafka(node)) return null
  if (node.process === 'controller') return 'the Kafka controller'
  const { length } = listLed(clusterOf(node, nodes), id)
  return length === 0 ? 'a follower' : `the leader of ${pluralize(length, 'partition')}`
}

/** Explains the writes that were lost at `row`, if that is when a partition lost records. */
export function explainLostRecords(row: number, { truth }: View): string | null {
  const fact = truth.ledger.entries.shared.findLast((entry) => entry.row === row)?.fact
  return (fact?.kind === 'surveyed' && fact.partition && fact.explanation) || null
}
