// Explains why a Kafka partition cannot take or commit records. The sentences hold both tenses, as in "[is|was]".

import {
  type AccountView,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  listNodes,
  type NodeId,
  pluralize,
} from '../../../src/kit/index.ts'
import type { LoadSystem } from '../system.ts'
import type { kafka } from './kafka.ts'
import { type Cluster, listClusters } from './status.ts'

type View = Pick<AccountView<LoadSystem>, 'faults' | 'nodes'>

export interface Outage {
  readonly topic: string
  readonly text: string
}

function findOutage(
  view: View,
  { box, plan }: Cluster,
  { leader, isr }: kafka.PartitionState,
): Outage | null {
  const outage = (topic: string, text: string) => ({ topic: `${topic} ${box}`, text: `${box} ${text}` })
  if (leader === null)
    return outage(
      'offline',
      `[has|had] offline partitions, which only their last in-sync replica, ${isr[0]}, [may|could] lead`,
    )
  if (haltedStatusOf(view, leader))
    return outage('leader', `still [has|had] partitions led by ${describeAbsent(view, [leader])}`)
  const harm =
    plan.acks === 'all' ? '[refuses|refused] writes to' : '[delivers|delivered] no new records from'
  if (isr.length < plan.minInsyncReplicas)
    return outage(
      'minimum',
      `${harm} partitions with ${pluralize(isr.length, 'in-sync replica')}, because min.insync.replicas is ${plan.minInsyncReplicas}`,
    )
  const absent = isr.filter((id) => !canTalk(view, leader, id))
  const isIsolated =
    absent.length > 1 &&
    absent.length === isr.length - 1 &&
    absent.every((id) => canTalk(view, id, absent[0]!))
  if (isIsolated)
    return outage(
      'follower',
      `[cannot|could not] commit records in the partitions that [list|listed] ${leader} as in sync, because ${leader} [is|was] cut off from ${listNodes(absent)}`,
    )
  return absent.length === 0
    ? null
    : outage(
        'follower',
        `[cannot|could not] commit records on ${leader}, which [waits|waited] for the in-sync ${absent.length === 1 ? 'replica' : 'replicas'} ${listNodes(absent)}`,
      )
}

/** Lists one outage of each kind. */
export function listOutages(view: View, cluster: Cluster, states = cluster.states): Outage[] {
  const all = states.flatMap((state) => findOutage(view, cluster, state) ?? [])
  return all.filter(({ topic }, i) => all.findIndex((each) => each.topic === topic) === i)
}

export function inTense({ text }: Pick<Outage, 'text'>, tense: 'present' | 'past'): string {
  return text.replace(/\[(.*?)\|(.*?)\]/g, tense === 'present' ? '$1' : '$2')
}

/** Explains, as a clause, why a call to this broker is held up or refused. Returns null for any other server. */
export function explainBroker(view: View, id: NodeId): string | null {
  const cluster = listClusters(view.nodes).find(({ plan }) => plan.brokers.includes(id))
  if (cluster === undefined) return null
  const own = cluster.states.filter(
    ({ leader }) => leader === null || (leader === id && cluster.plan.acks === 'all'),
  )
  const [outage] = listOutages(view, cluster, own)
  return outage ? inTense(outage, 'past') : null
}

/** Names the setting that decided what the loss of a broker cost. Returns null if the component has no brokers. */
export function explainBrokerLoss(nodes: View['nodes'], name: string): string | null {
  const plan = listClusters(nodes).find(({ box }) => box === name)?.plan
  if (plan === undefined) return null
  if (plan.brokers.length === 1) return `${name} has no other broker.`
  return plan.minInsyncReplicas === plan.replicationFactor
    ? `${name} has no replica to spare, because min.insync.replicas is ${plan.minInsyncReplicas}.`
    : `A broker’s partitions fail over only after the broker session timeout, which is ${plan.brokerSessionUs / 1e6} s.`
}
