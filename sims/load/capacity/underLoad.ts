// Measures a design's steady state at a given request rate.

import type { ScenarioNode } from '../../../src/kit/index.ts'
import type { CapacityModel, ComponentLoad, LoadPoint } from '../../../src/kit/metrics/knee.ts'
import { noLatencies, percentileUs } from '../parts/latency.ts'
import { recommendCount } from '../protocol/scaler/recommendation.ts'
import { gaugeOffsetsOf, usersBetween } from '../view/gauges.ts'
import { growingBacklog, rankComponents } from './bottleneck.ts'
import { type Measurement, measureWindow } from './measurement.ts'
import { usageOf } from './resources.ts'
import { loadOf, scaleOut, scalersOf, timingOf, withLoad } from './setup.ts'

export const underLoad: CapacityModel = {
  loadOf,

  scaleOutOf: (nodes) => Math.max(1, ...scalersOf(nodes).map(({ to, min }) => to.length / min)),

  measure(nodes, perS, start) {
    const { warmUpUs, windowUs } = timingOf(nodes, perS)
    const run = start(withLoad(scaleOut(nodes), perS))
    run.advanceTo(warmUpUs)
    const measured = measureWindow(run, windowUs)
    const traffic = trafficOf(measured)
    const usage = usageOf(measured)
    const backlog = growingBacklog(measured, usage)
    const ranked = rankComponents(measured, usage, { errorRate: traffic.errorRate, backlog })
    return { targetPerS: perS, ...traffic, backlog, boxes: ranked.map((one) => withAutoscaling(one, nodes)) }
  },
}

type Traffic = Pick<LoadPoint, 'offered' | 'inTime' | 'errorRate' | 'p99Us'>

function trafficOf({ nodes, before, after, seconds }: Measurement): Traffic {
  const all = gaugeOffsetsOf(nodes).users.map(({ at }) => usersBetween(before, after, at))
  const sum = (of: (one: (typeof all)[number]) => number) => all.reduce((total, one) => total + of(one), 0)
  const succeeded = sum(({ inTime }) => inTime)
  const failed = sum((one) => one.failed)
  const latencies = noLatencies().map((_, i) => sum((one) => one.latencies[i]!))
  return {
    offered: sum(({ wanted }) => wanted) / seconds,
    inTime: succeeded / seconds,
    errorRate: succeeded === 0 ? 1 : failed / (succeeded + failed),
    p99Us: percentileUs(latencies, 0.99),
  }
}

function withAutoscaling(component: ComponentLoad, nodes: readonly ScenarioNode[]): ComponentLoad {
  const { id } = nodes.find(({ plan }) => plan?.box === component.box)!
  const scaler = scalersOf(nodes).find(({ to }) => to.includes(id))
  if (scaler === undefined) return component
  const isAboveTarget =
    recommendCount(1, { busy: [component.busy], starting: 0, missing: 0 }, scaler.target) > 1
  return { ...component, autoscaling: { servers: scaler.to.length, isAboveTarget } }
}
