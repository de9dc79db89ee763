// Measures one run from its first fault onward, so that start-up and earlier traffic do not skew a comparison between
// runs.

import type { World } from '../../../engine/world.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import { count, duration, type Metric, percentile, share } from '../../../kit/metrics/metric.ts'
import { clientTimeoutUs, type MeasuredOutcome, measureOutcome } from '../../../kit/outcome/measure.ts'
import { DATA_HARMS } from '../../../kit/outcome/outcome.ts'
import { errorFraction, requestStatus } from '../../../kit/outcome/requests.ts'
import { findLongestWait, findStalls, lengthUs } from '../../../kit/outcome/stalls.ts'
import { detailMetrics, harmTitle } from '../../../kit/outcome/text.ts'
import { measureTraffic } from '../../../kit/outcome/traffic.ts'
import type { ComparisonRules } from '../../../kit/sandbox/sandbox.ts'
import { storyOf } from '../../../kit/story/story.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { GAVE_UP_US } from '../../run/frame/clientStatus.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'
import { findLastFaultyUs } from './moments.ts'

/** A metric measured over the time window. Lower is better for every metric. */
interface WindowFigure extends Metric {
  readonly id: string
  /** True if the value dates from before the measurement window. */
  readonly isUnchanged?: boolean
  /** True if it can include time before the measurement window. */
  readonly isOfWholeRun?: boolean
  /** True if another figure already shows about the same. */
  readonly isImplied?: boolean
  /** True if it counts a protocol's reactions, such as elections, which a recovery needs too. */
  readonly isReaction?: boolean
  /** True if it is a latency of the answered requests only, which a side lowers by failing the slow ones. */
  readonly isOfSurvivors?: boolean
  /** True if it is shown only for a setting that names it as a key figure. */
  readonly isKeyOnly?: boolean
  /** True if any amount harms clients, so that it is shown even if both sides have it. */
  readonly isHarm?: boolean
  /** For a rate, the number of cases. */
  readonly cases?: number
  /** For the error rate, the number of requests that succeeded. */
  readonly successes?: number
}

export function isHarmToData({ id, isHarm }: WindowFigure): boolean {
  return isHarm === true && id !== 'errorRate'
}

export interface WindowResult {
  readonly figures: readonly WindowFigure[]
  /** The titles of the violated guarantees, in the order in which they broke. */
  readonly broken: readonly string[]
}

/** One client's outage gets a row only if the other clients' answers hide this much of it. */
const MIN_EXTRA_OUTAGE_US = 500_000
/** Under load, a brief stall delays too few requests to move the p99. It gets a row if it is this much longer. */
const MIN_STALL_FACTOR = 2

export function measureWindow(
  sim: Sim,
  rules: ComparisonRules,
  timeline: Timeline,
  fromUs: number,
): WindowResult {
  const { trace, endUs } = timeline
  // The recording's own world stops at its last event, which would cut short a wait that is still going on.
  const end = timeline.at(trace.rows - 1, endUs, 'end')
  const story = storyOf(end, trace, endUs)
  const start = timeline.at(trace.rowAt(fromUs - 1), Math.max(0, fromUs - 1))
  const [before, after] = [measureOutcome(sim, start), measureOutcome(sim, end)]
  const latencies = rules.latenciesBetween?.(start.truth, end.truth)
  const faulty = () => timeline.at(trace.rowAt(findLastFaultyUs(timeline)), undefined, 'lastFault')
  const figures = [
    ...measureHarms(before, after, sim.outcome?.(end).lossUnit),
    ...(rules.counters ?? []).map(({ note, title }) => ({
      id: note,
      isReaction: true,
      ...count(
        title,
        story.count(note, ({ atUs }) => atUs >= fromUs),
      ),
    })),
    ...measureDetails(before, after, rules),
    ...Object.entries(rules.measure?.(start, end, faulty) ?? {}).map(([id, metric]) => ({ id, ...metric })),
    ...(latencies ? subtractTraffic(before, after, latencies) : measureHistory(sim, end, fromUs)),
  ]
  const broken = story.violations.flatMap(({ invariant }) =>
    sim.invariants.filter(({ id }) => id === invariant).map(({ title }) => title),
  )
  return { figures, broken }
}

function measureHarms(before: MeasuredOutcome, after: MeasuredOutcome, lossUnit?: string): WindowFigure[] {
  return DATA_HARMS.flatMap((id) => {
    const total = after.outcome[id]
    const title = id === 'lostWrites' && lossUnit ? `${lossUnit}s with lost updates` : harmTitle(after, id)
    return total === null ? [] : [{ id, isHarm: true, ...count(title, increase(before.outcome[id], total)) }]
  })
}

function measureDetails(
  before: MeasuredOutcome,
  after: MeasuredOutcome,
  { levels = [], ignored = [] }: ComparisonRules,
): WindowFigure[] {
  const details = after.details.filter(
    ({ id, value, isNeutral }) => value !== null && !isNeutral && !ignored.includes(id),
  )
  return detailMetrics({ ...after, details }).map((metric, i) => {
    const { id, value, harm } = details[i]!
    const earlier = before.outcome.details[id] ?? null
    const isUnchanged = value === earlier
    if (levels.includes(id) && metric.unit === 'count')
      return { id, ...metric, title: `${metric.title} at the end`, isUnchanged }
    return metric.unit === 'count'
      ? { id, isHarm: harm !== undefined, ...metric, amount: increase(earlier, value!) }
      : { id, ...metric, isUnchanged, isOfWholeRun: true }
  })
}

/** The latency of a request that is already pending at `fromUs` is measured from `fromUs`. */
function measureHistory(sim: Sim, world: World, fromUs: number): WindowFigure[] {
  const history = world.history
    .filter(({ completedUs, abandonedUs }) => (completedUs ?? abandonedUs ?? fromUs) >= fromUs)
    .map((operation) => (operation.invokedUs < fromUs ? { ...operation, invokedUs: fromUs } : operation))
  const timeoutUs = sim.outcome?.(world).timeoutUs ?? clientTimeoutUs(world.settings)
  const traffic = measureTraffic(history, world.nowUs, timeoutUs, sim.isAnswer)
  // As in the outcome, a long wait is an outage even if it ends just within the client timeout.
  const stalls = findStalls(traffic.silences, world.interventions)
  const outageUs = Math.max(
    traffic.longestOutageUs,
    lengthUs(findLongestWait(traffic, stalls, world.interventions)),
  )
  const byClient = [...new Set(history.map(({ client }) => client))].map((id) =>
    history.filter(({ client }) => client === id),
  )
  const worstUs = Math.max(
    0,
    ...byClient.map((own) => measureClientOutageUs(sim, own, world.nowUs, timeoutUs)),
  )
  // A request that a fault delayed can end in a valid refusal, such as a register that was already set.
  const listAnswersUs = (f?: string) =>
    history.flatMap((each) =>
      (f ?? each.f) === each.f && requestStatus(each, sim.isAnswer) === 'answered'
        ? each.completedUs! - each.invokedUs
        : [],
    )
  const answersUs = listAnswersUs()
  const latencies = { p50Us: percentile(answersUs, 0.5), p99Us: percentile(answersUs, 0.99) }
  return [
    ...serviceFigures(
      answersUs.length,
      traffic.errors.count,
      latencies,
      sim.isAnswer ? 'successes and declines' : 'successes',
    ),
    ...['read', 'write'].map((f) => latencyOfKind(f, percentile(listAnswersUs(f), 0.5))),
    {
      id: 'clientOutageMs',
      ...duration('longest outage of one client', worstUs),
      isImplied: worstUs < outageUs + MIN_EXTRA_OUTAGE_US,
    },
    outageFigure(outageUs),
  ]
}

/** As in the sandbox's headline, the outage lasts until the client's next answer, unless the client stops asking. */
function measureClientOutageUs(
  sim: Sim,
  own: readonly Operation[],
  nowUs: number,
  timeoutUs: number,
): number {
  const { longestOutageUs, outageFromUs = 0 } = measureTraffic(own, nowUs, timeoutUs, sim.isAnswer)
  const untilUs = outageFromUs + longestOutageUs
  const next = own.find(
    (each) => requestStatus(each, sim.isAnswer) === 'answered' && each.completedUs! >= untilUs,
  )
  const isSoon = longestOutageUs > 0 && next !== undefined && next.invokedUs - untilUs <= GAVE_UP_US
  return isSoon ? next.completedUs! - outageFromUs : longestOutageUs
}

type Latencies = ReturnType<NonNullable<ComparisonRules['latenciesBetween']>>

function subtractTraffic(
  { outcome: before }: MeasuredOutcome,
  { outcome: after }: MeasuredOutcome,
  latencies: Latencies,
): WindowFigure[] {
  const isUnchanged = after.longestOutageMs === before.longestOutageMs
  return [
    ...serviceFigures(after.succeeded - before.succeeded, after.failed - before.failed, latencies),
    latencyOfKind('write', latencies.writeP50Us),
    {
      id: 'maxMs',
      isOfSurvivors: true,
      ...duration('slowest success', latencies.maxUs),
      none: 'no successes',
      isImplied: (latencies.maxUs ?? 0) < MIN_STALL_FACTOR * (latencies.p99Us ?? 1),
    },
    { ...outageFigure((after.longestOutageMs ?? 0) * 1000), isUnchanged },
  ]
}

function serviceFigures(
  succeeded: number,
  failed: number,
  { p50Us, p99Us }: Pick<Latencies, 'p50Us' | 'p99Us'>,
  noun = 'successes',
): WindowFigure[] {
  return [
    {
      id: 'errorRate',
      isHarm: true,
      cases: failed,
      successes: succeeded,
      ...share('error rate', errorFraction(succeeded, failed)),
      none: 'no request finished',
    },
    { id: 'p50Ms', isOfSurvivors: true, ...duration(`p50 of ${noun}`, p50Us), none: 'no successes' },
    { id: 'p99Ms', isOfSurvivors: true, ...duration(`p99 of ${noun}`, p99Us), none: 'no successes' },
  ]
}

/** A setting that affects only reads or only writes can leave the median of all requests unchanged. */
function latencyOfKind(kind: string, us: number | null): WindowFigure {
  const metric = duration(`p50 of successful ${kind}s`, us)
  return { id: `${kind}P50Ms`, isOfSurvivors: true, isKeyOnly: true, ...metric, none: 'no successes' }
}

function outageFigure(us: number): WindowFigure {
  return { id: 'longestOutageMs', ...duration('longest outage', us) }
}

/** A cumulative count can decrease, as when a write that seemed lost reappears, so the result is clamped to 0. */
function increase(before: number | null, after: number): number {
  return Math.max(0, after - (before ?? 0))
}
