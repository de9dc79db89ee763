// The result of a capacity search as text, shared by the command line and the page.

import { listNodes } from '../account/reachability.ts'
import { formatThousands } from '../util/result.ts'
import { type ComponentLoad, type Imbalance, type Knee, type LoadPoint, MAX_LOAD_PER_S } from './knee.ts'

export const KNEE_COLUMNS = ['Load', 'Goodput', 'Errors', 'p99', 'Backlog', 'Tightest resource'] as const

export const NO_FIXED_RATE =
  'The capacity search needs users with a fixed request rate, such as users(100/s).'

/** Formats a load point as a table row, with one cell for each of KNEE_COLUMNS. */
export function formatPoint({
  offered,
  inTime,
  errorRate,
  flow,
  p99Us,
  backlog,
  boxes,
}: LoadPoint): readonly string[] {
  return [
    `${formatNumber(offered)}/s`,
    `${formatNumber(inTime)}/s`,
    `${flow === null ? '' : `(${flow.name} ${formatErrors(flow.errorRate)}) `}${formatErrors(errorRate)}`,
    p99Us === null ? '-' : `${formatNumber(p99Us / 1000)} ms`,
    backlog === null ? '-' : `+${formatNumber(backlog.growthPerS)}/s`,
    boxes[0] === undefined ? '' : formatComponent(boxes[0]),
  ]
}

/** Describes the result: the capacity verdict first, then caveats about imbalance and autoscaling. */
export function describeKnee(knee: Knee): readonly string[] {
  return [...describeLimit(knee), ...describeImbalance(knee), ...describeAutoscaling(knee)]
}

/**
 * Describes the highest tested load that meets the p99 target. Capacity is defined by timeouts and errors, so a design
 * can be within capacity and still miss this target.
 */
export function describeLatencyGoal({ points, most }: Knee, goalUs: number): string {
  const rates = points
    .filter(({ offered, p99Us }) => offered <= (most?.offered ?? 0) && p99Us !== null && p99Us <= goalUs)
    .map(({ offered }) => offered)
  const verdict =
    rates.length === 0
      ? 'No sustained load tested meets it.'
      : `The highest sustained load tested that meets it is ${formatRate(Math.max(...rates))}.`
  return `Capacity does not depend on the p99 target of ${formatNumber(goalUs / 1000)} ms. ${verdict}`
}

function describeLimit({ most, over, bottleneck, saturationPerS }: Knee): readonly string[] {
  if (over === null) return most === null ? [] : describeHeadroom(most, saturationPerS)
  const cause =
    bottleneck === null
      ? 'Nothing is overloaded: check that timeouts exceed response times and that every queue has a consumer.'
      : `The bottleneck is ${formatComponent(bottleneck)}.`
  const symptom = describeSymptom(over)
  if (most === null) {
    const ceiling =
      saturationPerS === null
        ? ''
        : `Capacity is at most ${formatRate(saturationPerS)}, where ${over.boxes[0]!.box} saturates. `
    return [`${ceiling}None of the loads tested is sustained.`, `${symptom} ${cause}`]
  }
  const verdict = [`Capacity is about ${formatRate(most.offered)}. ${cause}`, symptom]
  if (saturationPerS === null || saturationPerS < 1.1 * most.offered) return verdict
  return [
    ...verdict,
    `It saturates near ${formatRate(saturationPerS)}, but bursts cause failures before that.`,
  ]
}

function describeHeadroom(most: LoadPoint, saturationPerS: number | null): readonly string[] {
  const verdict = `Requests are answered in time at every load up to ${formatRate(most.offered)}, the highest tested.`
  const advice =
    most.targetPerS < MAX_LOAD_PER_S
      ? 'Raise the request rate to test higher loads.'
      : `The search stops at ${formatRate(MAX_LOAD_PER_S)}.`
  if (saturationPerS === null) return [verdict, advice]
  return [
    verdict,
    `By extrapolation, ${most.boxes[0]!.box} saturates near ${formatRate(saturationPerS)}. ${advice}`,
  ]
}

function describeSymptom({ offered, errorRate, flow, backlog }: LoadPoint): string {
  if (flow !== null)
    return `At ${formatRate(offered)}, ${formatErrors(flow.errorRate)} of the requests of ${flow.name} fail.`
  return backlog === null
    ? `At ${formatRate(offered)}, ${formatErrors(errorRate)} of requests fail.`
    : `At ${formatRate(offered)}, the backlog in ${backlog.box} grows by ${formatNumber(backlog.growthPerS)} per second.`
}

function describeImbalance({ most, over, bottleneck }: Knee): readonly string[] {
  const tightest = over === null ? most?.boxes[0] : bottleneck
  if (tightest?.imbalance === undefined) return []
  const { hot, others } = tightest.imbalance
  const names = listNodes(hot.map(nameHotServer))
  const range = [...new Set([hot.at(-1)!, hot[0]!].map(({ utilization }) => formatShare(utilization)))]
  const [mean, max] = [others.meanUtilization, others.maxUtilization].map(formatShare)
  const rest =
    others.count === 1
      ? `server is at ${mean}`
      : `${formatThousands(others.count)} servers average ${mean}${max === mean ? '' : ` (at most ${max})`}`
  return [
    `Load on ${tightest.box} is uneven: ${names} ${hot.length === 1 ? 'is' : 'are'} at ${range.join(' to ')}, while the other ${rest}.`,
  ]
}

function nameHotServer({ server, role, count }: Imbalance['hot'][number]): string {
  const notes = [role, count > 1 && `stands for ${formatThousands(count)} servers`].filter(Boolean)
  return notes.length === 0 ? server : `${server} (${notes.join(', ')})`
}

function describeAutoscaling({ most, over, bottleneck }: Knee): readonly string[] {
  return ((over ?? most)?.boxes ?? []).flatMap(({ box, autoscaling }) => {
    if (autoscaling === undefined) return []
    const caveat =
      box === bottleneck?.box && !autoscaling.isAboveTarget
        ? 'Its utilization is too low to trigger the autoscaler, so it may never scale that far: lower the target.'
        : 'It handles less until the autoscaler has started them.'
    return [`This assumes ${box} has scaled out to all ${autoscaling.servers} servers. ${caveat}`]
  })
}

function formatComponent({ box, resource, utilization, imbalance }: ComponentLoad): string {
  const where = imbalance === undefined ? '' : ` on ${imbalance.hot[0]!.server}`
  return `${box} (${resource}${utilization === null ? '' : ` ${formatShare(utilization)} used`}${where})`
}

function formatShare(share: number): string {
  return `${Math.round(100 * share)}%`
}

function formatErrors(share: number): string {
  return `${(100 * share).toFixed(1)}%`
}

function formatRate(perS: number): string {
  return `${formatNumber(perS)} req/s`
}

function formatNumber(value: number): string {
  return value >= 100
    ? formatThousands(Math.round(value))
    : String(Number(value.toPrecision(value < 10 ? 2 : 3)))
}
