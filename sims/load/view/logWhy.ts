// Explains why consumers lag: a stalled partition, an outage, a rebalance, or too little capacity.

import { boxPlan } from '../../../src/design/plan.ts'
import type { Fact, WhyNotQuestion } from '../../../src/kit/index.ts'
import { isSlow, pluralize } from '../../../src/kit/index.ts'
import { groupLagsOf } from '../measure/backlog/lag.ts'
import { explainShortage } from '../measure/backlog/shortage.ts'
import { listStalls, listSubscriptions } from '../measure/backlog/stalls.ts'
import { countServers } from '../measure/sampling.ts'
import { listOutages } from '../model/kafka/outages.ts'
import { clusterOf } from '../model/kafka/status.ts'
import type { PictureNode, PictureView } from '../system.ts'
import { perServer, pluralizeReal, toPartitionLag } from './realCounts.ts'

export function whyBehind(
  log: PictureNode<'log' | 'controller'>,
  view: PictureView,
): readonly WhyNotQuestion[] {
  const { groups } = log.memory!
  const [outage] = log.process === 'controller' ? listOutages(view, clusterOf(log, view.nodes)) : []
  return groupLagsOf(log, view.nodes).flatMap((lag, i) => {
    const { box, byPart, all } = lag
    if (all === 0) return []
    const { members, untilUs } = groups[i]!
    const isRebalancing = untilUs > 0
    const facts: Fact[] = [
      {
        holds: members.length > 0,
        text: `The group has ${pluralize(
          countServers(
            view.nodes,
            members.map(({ id }) => id),
          ),
          'consumer',
        )}`,
      },
      {
        holds: !isRebalancing,
        text: isRebalancing ? 'A rebalance is in progress' : 'No rebalance is in progress',
      },
      {
        holds: false,
        text: `The largest partition lag is ${pluralizeReal(log, Math.max(...byPart.map((each, part) => toPartitionLag(log, each, part))), 'record')}`,
      },
    ]
    const subscription = listSubscriptions(view.nodes).find(
      ({ source, group }) => source === log && group === box,
    )!
    const obstacle = listStalls(view, subscription)[0] ?? outage
    const slowed = subscription.workers.find((each) => boxPlan(each).slower > 1 || isSlow(view, each.id))
    const say = isRebalancing
      ? 'A rebalance is in progress: partitions are assigned once all members have rejoined'
      : slowed
        ? `${slowed.id} is running slowly, and processes fewer records than usual`
        : explainShortage(subscription, lag)
    return [
      {
        id: `behind ${box}`,
        ask: `Why is ${box} ${pluralizeReal(log, perServer(log, all), 'record')} behind?`,
        about: { node: log.id },
        answer: { say: obstacle?.text ?? say, facts: log.plan?.pubSub ? [] : facts, rule: null },
      },
    ]
  })
}
