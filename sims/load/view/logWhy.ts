// Explains why consumers lag: a stalled partition, an outage, a rebalance, or the limit of one record at a time.

import type { Fact, WhyNotQuestion } from '../../../src/kit/index.ts'
import { pluralize } from '../../../src/kit/index.ts'
import { groupLagsOf } from '../backlog/lag.ts'
import { listStalls, listSubscriptions } from '../backlog/stalls.ts'
import { inTense, listOutages } from '../stream/outages.ts'
import { clusterOf } from '../stream/status.ts'
import type { PictureNode, PictureView } from '../system.ts'

export function whyBehind(
  log: PictureNode<'log' | 'controller'>,
  view: PictureView,
): readonly WhyNotQuestion[] {
  const { groups } = log.memory!
  const [outage] = log.process === 'controller' ? listOutages(view, clusterOf(log, view.nodes)) : []
  return groupLagsOf(log, view.nodes).flatMap(({ box, byPart, all }, i) => {
    if (all === 0) return []
    const { members, untilUs } = groups[i]!
    const isRebalancing = untilUs > 0
    const facts: Fact[] = [
      { holds: members.length > 0, text: `The group has ${pluralize(members.length, 'consumer')}` },
      {
        holds: !isRebalancing,
        text: isRebalancing ? 'A rebalance is in progress' : 'No rebalance is in progress',
      },
      { holds: false, text: `The largest partition lag is ${pluralize(Math.max(...byPart), 'record')}` },
    ]
    const subscription = listSubscriptions(view.nodes).find(
      ({ source, group }) => source === log && group === box,
    )!
    const obstacle = listStalls(view, subscription)[0] ?? outage
    const say = isRebalancing
      ? 'A rebalance is in progress: partitions are assigned once all members have rejoined'
      : `Each partition is processed in order, one record at a time`
    return [
      {
        id: `behind ${box}`,
        ask: `Why is ${box} ${pluralize(all, 'record')} behind?`,
        about: { node: log.id },
        answer: { say: obstacle ? inTense(obstacle, 'present') : say, facts, rule: null },
      },
    ]
  })
}
