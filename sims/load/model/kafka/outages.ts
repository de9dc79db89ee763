// Explains why a Kafka partition cannot take or commit records.

import { type AccountView, canTalk, haltedStatusOf, listNodes, pluralize } from '../../../../src/kit/index.ts'
import type { LoadSystem } from '../../system.ts'
import { kafka } from './kafka.ts'
import type { Cluster } from './status.ts'

type View = Pick<AccountView<LoadSystem>, 'faults' | 'nodes'>

export interface Outage {
  readonly topic: string
  readonly text: string
  /** False if only the consumers wait, because producers do not wait for a commit. */
  readonly blocksProducers: boolean
}

function findOutage(
  view: View,
  { box, plan, controller }: Cluster,
  state: kafka.PartitionState,
): Outage | null {
  const { leader, isr } = state
  const outage = (topic: string, text: string) => ({
    topic: `${topic} ${box}`,
    text: `${box} ${text}`,
    blocksProducers: plan.acks === 'all' || topic === 'offline' || topic === 'leader',
  })
  if (leader === null)
    return outage(
      'offline',
      `has offline partitions, which only ${kafka.describeCandidates(controller.disk, state)} may lead`,
    )
  if (haltedStatusOf(view, leader))
    return outage('leader', `still has partitions led by ${leader}, which is ${haltedStatusOf(view, leader)}`)
  const harm = plan.acks === 'all' ? 'refuses writes to' : 'delivers no new records from'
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
      `cannot commit records while the in-sync ${leader} is cut off from ${listNodes(absent)}`,
    )
  return absent.length === 0
    ? null
    : outage(
        'follower',
        `cannot commit records on ${leader}, which waits for the in-sync ${absent.length === 1 ? 'replica' : 'replicas'} ${listNodes(absent)}`,
      )
}

/** Lists one outage of each kind. */
export function listOutages(view: View, cluster: Cluster): Outage[] {
  const all = cluster.states.flatMap((state) => findOutage(view, cluster, state) ?? [])
  return all.filter(({ topic }, i) => all.findIndex((each) => each.topic === topic) === i)
}
