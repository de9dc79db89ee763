// The request totals and latencies of a sampled run, as real numbers.

import { sum } from 'd3-array'
import type { FlowOutcome } from '../../../src/kit/outcome/outcome.ts'
import type { Traffic } from '../../../src/kit/outcome/traffic.ts'
import { latencyAtUs } from './ledger/histogram.ts'
import { type Counted, estimateTotal, hasSamplesFor, type Totals, toRealIncidents } from './sampling.ts'

export function toRealTraffic(traffic: Traffic, truth: Counted): Traffic {
  const factor = truth.samplePeriods.at(-1)?.factor
  if (factor === undefined) return traffic
  const declined = estimateTotal(truth, ({ flows }) => sum(flows, (flow) => flow.declined))
  const [p50Us, p99Us] = estimateLatenciesUs(truth, ({ latencies }) => latencies)
  return {
    ...traffic,
    succeeded: estimateTotal(truth, ({ succeeded }) => succeeded) - declined,
    declined,
    pending: traffic.pending * factor,
    errors: toRealIncidents(traffic.errors, truth),
    overdue: toRealIncidents(traffic.overdue, truth),
    slow: toRealIncidents(traffic.slow, truth),
    p50Us,
    p99Us,
  }
}

export function toRealFlow(flow: FlowOutcome, index: number, truth: Counted): FlowOutcome {
  const factor = truth.samplePeriods.at(-1)?.factor
  if (factor === undefined) return flow
  const estimate = (ending: 'confirmed' | 'declined' | 'failed') =>
    estimateTotal(truth, ({ flows }) => flows[index]![ending])
  const counts = {
    confirmed: estimate('confirmed'),
    declined: estimate('declined'),
    failed: estimate('failed'),
    pending: flow.pending * factor,
  }
  const [p50Us, p99Us] = estimateLatenciesUs(truth, ({ flows }) => flows[index]!.latencies)
  return {
    ...flow,
    ...counts,
    requests: sum(Object.values(counts)),
    dropped: estimateTotal(truth, ({ dropped }) => dropped[index]),
    p50Ms: p50Us && p50Us / 1000,
    p99Ms: p99Us && p99Us / 1000,
  }
}

function estimateLatenciesUs(
  truth: Counted,
  read: (totals: Omit<Totals, 'requests'>) => readonly number[],
): [p50Us: number | null, p99Us: number | null] {
  const sampled = read(truth.ledger.tally)
  const real = sampled.map((_, bucket) => estimateTotal(truth, (totals) => read(totals)[bucket]))
  const at = (quantile: number) =>
    hasSamplesFor(quantile, sum(sampled), true) ? latencyAtUs(real, quantile) : null
  return [at(0.5), at(0.99)]
}
