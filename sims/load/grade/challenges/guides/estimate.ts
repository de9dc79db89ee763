// The estimation exercise of a mock interview. The facts and the real figures both come from the graded workload.

import { kindSpecOf } from '../../../../../src/design/kinds.ts'
import type { EstimateBrief } from '../../../../../src/kit/challenge/brief.ts'
import { formatThousands, joinWithAnd, MS } from '../../../../../src/kit/index.ts'
import { estimateLoad } from '../../../../../src/kit/metrics/estimate.ts'
import { S } from '../../../../../src/kit/util/time.ts'
import type { Challenge, FixedFlow } from '../../challenge.ts'
import { serverOf } from '../../roles.ts'

const SECONDS_PER_DAY = 86_400
const ROW_BYTES = 1_000

const sumRates = (flows: readonly FixedFlow[]): number => flows.reduce((sum, { rate }) => sum + rate, 0)

export function listEstimates(challenge: Challenge): EstimateBrief[] {
  const flows = challenge.flows!
  const { name, rate } = flows[0]!
  const { options } = serverOf(challenge, 'store')
  const [workers, serviceUs] = [Number(options.workers), Number(options.serviceUs)]
  const capacityPerS = (workers * S) / serviceUs
  const daily = flows.map((flow) => `${formatThousands(flow.rate * SECONDS_PER_DAY)} “${flow.name}”`)
  const year = { usersADay: rate, requests: SECONDS_PER_DAY, bytes: ROW_BYTES, writes: 1, peak: 1, years: 1 }
  return [
    {
      id: 'average',
      title: 'Average load',
      facts: `A day has ${joinWithAnd(daily)} requests.`,
      unit: 'req/s',
      real: sumRates(flows),
    },
    ...describePeak(challenge, flows),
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
      facts: `It has ${workers} workers, and an operation takes ${serviceUs / MS} ms.${compareWithTypical(capacityPerS)}`,
      unit: 'ops/s',
      real: capacityPerS,
    },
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
