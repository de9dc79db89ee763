// Decides which of the records that Kafka brokers accepted still exist. A record counts as lost once the newest
// leader of its partition lacks it.

import { boxPlan } from '../../../../src/design/plan.ts'
import { streamPlan } from '../../../../src/design/stream.ts'
import { listEpochEnds, logOf, offsetAfter, type PartitionSurvey } from '../../model/kafka/state.ts'
import { clusterOf, leaderLogOf, listPositions } from '../../model/kafka/status.ts'
import type { LogPlace } from '../../model/requests/receipts.ts'
import type { NodeView } from '../../system.ts'
import type { Fact } from './entries.ts'

const DISKS_LOST = 'Every in-sync replica that held the record lost it from its disk.'

function toFact(partition: PartitionSurvey, fate: string, explanation: string): Fact {
  return { kind: 'surveyed', versions: {}, jobs: 0, partition, fate, explanation }
}

export function surveyTakeover(leader: NodeView, survey: PartitionSurvey): Fact {
  const fate = `the partition’s new leader, ${leader.id}, did not have it`
  if (survey.isUnclean)
    return toFact(
      survey,
      fate,
      `An unclean election made ${leader.id} the leader, although it was not in sync.`,
    )
  return toFact(
    survey,
    fate,
    streamPlan(leader).acks === 'all'
      ? DISKS_LOST
      : 'With acks=1, the leader acknowledges a record before any follower has it.',
  )
}

/** A partition whose in-sync replicas were all destroyed may never get another leader, so it is surveyed at once. */
export function surveyDestroyed(broker: NodeView, nodes: readonly NodeView[]): Fact[] {
  const { brokers, states } = clusterOf(broker, nodes)
  return states.flatMap(({ isr, epoch }, part) => {
    if (!isr.includes(broker.id) || brokers.some(({ id, disk }) => isr.includes(id) && !disk.isNew)) return []
    const ends = listEpochEnds(...brokers.map(({ disk }) => logOf(disk, part)))
    return toFact(
      { part, epoch: epoch + 1, ends, isUnclean: false },
      `no copy was left when ${broker.id} crashed`,
      DISKS_LOST,
    )
  })
}

export function isInLog([, epoch, position]: LogPlace, survey: PartitionSurvey): boolean {
  return epoch >= survey.epoch || position < (survey.ends[epoch] ?? 0)
}

/** Returns a test for whether a consumer group has moved past a batch. */
export function createSkipTest(
  broker: NodeView,
  nodes: readonly NodeView[],
): (place: LogPlace, group: number) => boolean {
  const cluster = clusterOf(broker, nodes)
  const positions = Object.keys(boxPlan(broker).calls).map((box) => listPositions(cluster, box, nodes))
  return ([part, epoch, position], group) => {
    const [log, next] = [leaderLogOf(cluster, part), positions[group]?.[part]]
    // A consumer that is past the end of a truncated log will move back.
    if (next === undefined || log[position]?.epoch !== epoch || next > offsetAfter(log, log.length, group))
      return false
    const end = offsetAfter(log, position + 1, group)
    return end > offsetAfter(log, position, group) && end <= next
  }
}
