// The estimation exercise of a mock interview. The facts and the real figures both come from the graded workload.

import { kindSpecOf } from '../../../../../src/design/kinds.ts'
import type { EstimateBrief } from '../../../../../src/kit/challenge/brief.ts'
import { formatThousands, joinWithAnd, MS } from '../../../../../src/kit/index.ts'
import { estimateLoad } from '../../../../../src/kit/metrics/estimate.ts'
import { S } from '../../../../../src/kit/util/time.ts'
import type { Challenge, FixedFlow, ServerKind } from '../../challenge.ts'
import { serverOf } from '../../roles.ts'

const SECONDS_PER_DAY = 86_400
const ROW_BYTES = 1_000
const TARGET_UTILIZATION = 0.7

const sumRates = (flows: readonly FixedFlow[]): number => flows.reduce((sum, { rate }) => sum + rate, 0)

export function listEstimates(challenge: Challenge, audience: string | undefined): EstimateBrief[] {
  const flows = challenge.flows!
  const { name, rate } = flows[0]!
  const { workers, serviceUs, perS } = capacityOf(challenge, 'store')
  const peak = describePeak(challenge, flows)
  const year = { usersADay: rate, requests: SECONDS_PER_DAY, bytes: ROW_BYTES, writes: 1, peak: 1, years: 1 }
  return [
    {
      id: 'average',
      title: 'Average load',
      facts: describeDay(flows, audience),
      unit: 'req/s',
      real: sumRates(flows),
    },
    ...peak,
    {
      id: 'storage',
      title: 'Storage per year',
      facts: `Assume that each “${name}” request stores ${ROW_BYTES / 1_000} kB, without replicas.`,
      unit: 'GB',
      real: Math.round(estimateLoad(year).storageBytes / 1e9),
    },
    {
      id: 'capacity',
      title: 'Capacity of this challenge’s database server',
      facts: `It has ${workers} workers, and an operation takes ${serviceUs / MS} ms.${compareWithTypical(perS)}`,
      unit: 'ops/s',
      real: perS,
    },
    ...(audience ? [describeServers(challenge, peak[0]?.real ?? sumRates(flows))] : []),
  ]
}

/** A candidate must not take the capacity of a scaled-down server for a figure to quote in an interview. */
function compareWithTypical(capacityPerS: number): string {
  const { workers, serviceUs } = kindSpecOf('store').defaults
  const typicalPerS = (workers! * S) / serviceUs!
  return capacityPerS < typicalPerS
    ? ` A real server handles about ${formatThousands(typicalPerS)} simple operations per second.`
    : ''
}

function capacityOf(challenge: Challenge, kind: ServerKind) {
  const { options } = serverOf(challenge, kind)
  const [workers, serviceUs] = [Number(options.workers), Number(options.serviceUs)]
  return { workers, serviceUs, perS: (workers * S) / serviceUs }
}

/** An interviewer rounds a real product's figures. */
function describeDay(flows: readonly FixedFlow[], audience: string | undefined): string {
  const format = (count: number) =>
    audience ? `${formatThousands(Number((count / 1e6).toPrecision(2)))} million` : formatThousands(count)
  const daily = joinWithAnd(flows.map(({ name, rate }) => `${format(rate * SECONDS_PER_DAY)} “${name}”`))
  return audience ? `${audience} send ${daily} requests a day.` : `A day has ${daily} requests.`
}

function describeServers(challenge: Challenge, peakPerS: number): EstimateBrief {
  const { workers, serviceUs, perS } = capacityOf(challenge, 'service')
  return {
    id: 'servers',
    title: 'Application servers',
    facts: `Each has ${workers} workers, and a request takes ${serviceUs / MS} ms. Keep them under ${TARGET_UTILIZATION * 100}% utilization at the highest load.`,
    unit: 'servers',
    real: Math.ceil(peakPerS / (perS * TARGET_UTILIZATION)),
  }
}

/** The heaviest traffic of any graded drill. Empty if none raises it. */
function describePeak({ requirements }: Challenge, flows: readonly FixedFlow[]): EstimateBrief[] {
  const peaks = requirements
    .flatMap(({ drill }) => drill.faults)
    .flatMap((fault) => {
      if (fault.kind !== 'traffic') return []
      const raised = flows.filter(({ action }) => action === (fault.action ?? action))
      const what = raised.length === flows.length ? 'all traffic' : `“${raised[0]!.name}” traffic alone`
      const facts = `At peak, ${what} is ${fault.factor} times its average.`
      const real = sumRates(flows) + sumRates(raised) * (fault.factor - 1)
      return { id: 'peak', title: 'Total load at peak', facts, unit: 'req/s', real }
    })
  return peaks.toSorted((a, b) => b.real - a.real).slice(0, 1)
}
