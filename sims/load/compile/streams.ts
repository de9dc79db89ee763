// Compiles and checks an event log that runs on Kafka brokers.

import { type Component, labelOf } from '../../../src/design/index.ts'
import { replicationFactorOf } from '../../../src/design/options/brokers.ts'
import { checkStream, hasBrokers, type StreamPlan, streamOptionsOf } from '../../../src/design/stream.ts'
import { listNodes } from './databases.ts'
import { distanceUs, optionsInEffect, type Wired } from './defaults.ts'
import type { Problem } from './problem.ts'

/** Every heartbeat of a broker visits every partition, so more take too long to simulate. */
export function maxSimulatedPartitionsOf(component: Component): number {
  return hasBrokers(component) ? 200 : 1_000
}

export function buildStream(component: Component, wired: Wired): StreamPlan {
  const ids = listNodes(component).map(({ id }) => id)
  const regions = component.placement.map(({ region }) => region)
  return {
    ...streamOptionsOf(component.options),
    brokers: ids.slice(0, -1),
    controller: ids.at(-1)!,
    partitions: Number(optionsInEffect(component, wired).partitions),
    replicationFactor: replicationFactorOf(component.options),
    roundTripUs:
      2 * Math.max(0, ...regions.flatMap((a) => regions.map((b) => distanceUs(wired.design, a, b)))),
  }
}

export function findStreamProblem(component: Component): Problem | null {
  const conflict = checkStream(component.options)
  return conflict === null ? null : { error: `${labelOf(component)}: ${conflict}`, component: component.name }
}

/** Notes on what the loss of one broker does, if it is more than a failover. */
export function describeStreamRisks(component: Component): string[] {
  if (!hasBrokers(component)) return []
  const { acks, minInsyncReplicas } = streamOptionsOf(component.options)
  const [label, replicas] = [labelOf(component), replicationFactorOf(component.options)]
  return [
    ...(minInsyncReplicas === replicas
      ? [`${label} needs every replica in sync, so one broker crash stops its partitions.`]
      : []),
    ...(acks === '1' && replicas > 1
      ? [
          `With acks=1, the followers of ${label} lag by up to 50 ms here. A leader crash loses those records.`,
        ]
      : []),
  ]
}
