// Reports that an action made requests slower or faster, by comparing them with a rerun without the action.

import type { AccountWords } from '../../../kit/account/words.ts'
import { joinWithAnd } from '../../../kit/explain/obstacles.ts'
import { percentile } from '../../../kit/metrics/metric.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { type Action, isDegradation, isOfKind, isRepair } from './actions.ts'
import type { Blame } from './blame.ts'
import { describeDetours, describeRedirect } from './detours.ts'
import {
  countFailures,
  type FindingLog,
  isLate,
  type Success,
  TICK_US,
  type Tick,
  type Wait,
} from './findings.ts'
import type { AccountLine, Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'
import { tellRequest } from './requestStory.ts'

/** A large change shows in the first period. A small one, or one that affects only writes, needs a longer one. */
const PERIODS_US = [1_500_000, 3_000_000, 5_000_000]
const SLOWDOWNS: readonly string[] = ['slow', 'slowDisk', 'degrade']
const MAX_RESTART_DELAY_US = 10_000_000
const MIN_SAMPLES = 3
/** A repair shifts which requests are sent, so a few fast ones prove little. */
const MIN_RELIABLE_SAMPLES = 6
/** A latency change is reported only if it reaches both the factor and the minimum difference. */
const P50_CHANGE = { factor: 1.25, minUs: 15_000 }
/** One client has few requests, so its median is noisy. */
const CLIENT_CHANGE = { factor: 3, minUs: 100_000 }
const QUARTILES = [0.25, 0.75]
const WORST_CHANGE = { factor: 1.5, minUs: 40_000 }
const MIN_HISTOGRAM_SAMPLES = 20
export const PERCENTILES = [
  { name: 'p50', fraction: 0.5, threshold: P50_CHANGE },
  { name: 'p99', fraction: 0.99, threshold: { factor: 2, minUs: 100_000 } },
  // A fault that delays one shard's writes, for example, moves neither of the others enough.
  { name: 'p90', fraction: 0.9, threshold: { factor: 1.5, minUs: 40_000 } },
]
const IN_RERUN = 'in a rerun without this action'

interface Kind {
  readonly noun: string
  readonly f?: string
  readonly client?: string
}

const KINDS: readonly Kind[] = [
  { noun: 'Requests' },
  { noun: 'Writes', f: 'write' },
  { noun: 'Reads', f: 'read' },
  { noun: 'Commits', f: 'commit' },
]

/** The successful requests of the actual run, and those of the rerun. */
type Answers = readonly (readonly Success[])[]

type Histogram = NonNullable<AccountWords['histogram']>

type Change = AccountLine & Pick<Consequence, 'mechanism'> & Pick<LatencyChange, 'isSlowdown'>

interface Period {
  readonly log: FindingLog
  readonly rerun: FindingLog
  readonly action: Action
  readonly untilUs: number
}

export interface LatencyChange {
  /** Null if the latency did not change. */
  readonly line: Consequence | null
  /** True if many requests became slower, rather than just one. */
  readonly isSlowdown?: boolean
  /** The result is based on the events up to this time. */
  readonly knownUs: number
}

/**
 * Returns null if it is too early to tell. The comparison ends at `next`, the next action that is not a request. A
 * slowdown is followed beyond that, because it may show only once another node has failed.
 */
export function findLatencyChange(
  { log, oracle, system, suspects }: Blame,
  action: Action,
  next: Action | undefined,
  lastUs: number,
): LatencyChange | null {
  const startUs = findStartUs(suspects, action)
  const isLasting = isDegradation(action) || startUs > action.atUs
  const endUs = isLasting ? action.untilUs : (next?.atUs ?? Number.POSITIVE_INFINITY)
  const { histogram } = system.words
  const ends = PERIODS_US.slice(histogram ? 1 : 0).map((us) => Math.min(startUs + us, endUs))
  for (const knownUs of new Set(ends)) {
    if (knownUs > lastUs) return null
    // With a histogram, the recorded successes are a sample that can be empty.
    if (!histogram && log.successes.countBetween(action.atUs, knownUs) === 0) continue
    const rerun = isLasting
      ? oracle.reruns.runEdited({ removed: [action] }, knownUs)
      : oracle.logWithout(action, knownUs)
    const period = { log, rerun, action, untilUs: knownUs }
    const change = histogram
      ? compareUnderLoad(period, histogram)
      : compareRequests(period, isLasting && knownUs < ends.at(-1)!)
    if (change === undefined) continue
    const later = suspects.slice(suspects.indexOf(action) + 1).filter(({ atUs }) => atUs < change.atUs)
    const overlap =
      later.length > 0 &&
      `Both runs include the other ${later.length > 1 ? 'actions' : 'action'} at ${formatTimes(later)}.`
    const sync =
      histogram &&
      change.isSlowdown &&
      isOfKind(action, 'slowDisk') &&
      'A node’s messages wait for its pending fsync, which delays any request that needs its answer, whether or not that request writes.'
    const mechanism = [change.mechanism, sync, overlap].filter(Boolean).join(' ')
    const { isSlowdown = false, ...line } = change
    return {
      knownUs,
      isSlowdown,
      line: { ...line, ...(mechanism && { mechanism }), tone: 'event', topic: 'latency', isState: true },
    }
  }
  return { knownUs: ends.at(-1)!, line: null }
}

/** A slowdown of a crashed node begins at its restart. */
function findStartUs(actions: readonly Action[], { atUs, interventions }: Action): number {
  const command = interventions[0]!.do
  if (interventions.length > 1 || !SLOWDOWNS.includes(command.kind) || !('node' in command)) return atUs
  const crash = actions.find(
    (action) =>
      action.atUs <= atUs &&
      atUs < action.untilUs &&
      action.interventions.some(({ do: each }) => each.kind === 'crash' && each.node === command.node),
  )
  return crash && crash.untilUs - atUs <= MAX_RESTART_DELAY_US ? crash.untilUs : atUs
}

export function floorToSecond(us: number): number {
  return us - (us % SECOND_US)
}

export function formatTimes(actions: readonly Action[]): string {
  return joinWithAnd([...new Set(actions.map(({ atUs }) => `${milliseconds(atUs)} ms`))])
}

/** Positive if the action made more requests fail. A run's slowest requests are missing from its successes if they fail. */
function countExtraFailures({ log, rerun, action, untilUs }: Period): number {
  const count = (each: FindingLog) => countFailures(each, action.atUs, untilUs)
  return count(log) - count(rerun)
}

/** With `isEarly`, only medians count: one slow request would understate a lasting slowdown. */
function compareRequests(period: Period, isEarly: boolean): Change | undefined {
  const { log, rerun, action, untilUs } = period
  // A request that had long been waiting was delayed by something else.
  const isNew = ({ atUs, latencyUs }: Success) => atUs - latencyUs > action.atUs - TICK_US
  const answered = [log, rerun].map(({ successes }) => successes.between(action.atUs, untilUs).filter(isNew))
  const begun = answered.map((all) => all.filter(({ atUs, latencyUs }) => atUs - latencyUs >= action.atUs))
  const kinds = [...KINDS, ...[...log.clients].map((client) => ({ noun: `Requests from ${client}`, client }))]
  const [typical] = kinds.flatMap((kind) =>
    compareTypical(begun, kind, isRepair(action), untilUs - action.atUs),
  )
  // A command, such as a leadership transfer, delays a request or two. That is no change in the typical latency.
  const isLastRequestNormal = () =>
    !isDegradation(action) &&
    answered[1]!.some(({ latencyUs }) => latencyUs >= answered[0]!.at(-1)!.latencyUs)
  const isBrief =
    typical?.isSlowdown &&
    answered[0]!.length < MIN_RELIABLE_SAMPLES &&
    (isOfKind(action, 'tell') || isLastRequestNormal())
  if (isBrief) return undefined
  // Under a slowdown, retries are an effect of the delay, not its cause.
  const isUnexplained = typical?.isSlowdown && !typical.mechanism && !isDegradation(action)
  const detours = isUnexplained && describeDetours(begun[0]!, begun[1]!)
  if (detours) return { ...typical, mechanism: detours }
  if (typical || isEarly || isRepair(action) || countExtraFailures(period) < 0) return typical
  // The slowest request of the rerun may not have finished.
  const slowest = rerun.tickAt(untilUs)?.isWaiting ? [] : compareWorst(begun, untilUs - action.atUs)
  const successOf = (change: Change) => answered[0]!.find(({ row }) => row === change.row)!
  const inFlight = answered.map((all, i) => all.filter((each) => !begun[i]!.includes(each)))
  const [worst] = [
    ...[...slowest, ...compareSameRequests(inFlight, WORST_CHANGE)].sort(
      (a, b) => successOf(b).latencyUs - successOf(a).latencyUs,
    ),
    ...(isDegradation(action) ? compareSameRequests(answered, CLIENT_CHANGE) : []),
  ]
  if (worst === undefined) return undefined
  const { wait, latencyUs } = successOf(worst)
  const isBlocked = wait?.delays.some((each) => each.isBlocked && each.faults.length > 0)
  // One slow request long after the action is more likely due to shifted timing.
  if (!isBlocked && worst.atUs - latencyUs > action.untilUs + SECOND_US) return undefined
  // A late request has a line of its own, which says if it needs no fault.
  if (wait && isLate(log, wait, untilUs)) return undefined
  const mechanism =
    (wait?.delays.some((each) => each.isBlocked) && tellRequest(wait, worst.row)?.text) ||
    (wait &&
      (describeRedirect(wait) ??
        (worst.atUs - latencyUs < action.atUs && tellRequest(wait, worst.row)?.text)))
  return mechanism ? { ...worst, mechanism } : worst
}

/** A brief slowdown is reported over the seconds that it lasted, or it would seem to have come after its own end. */
function compareUnderLoad(period: Period, histogram: Histogram): Change | undefined {
  const change = compareHistograms(period, histogram)
  if (!change?.isSlowdown) return change
  let untilUs = floorToSecond(period.untilUs)
  while (untilUs - SECOND_US > period.action.atUs && isLastSecondNormal({ ...period, untilUs }, histogram))
    untilUs -= SECOND_US
  const trimmed = compareHistograms({ ...period, untilUs }, histogram)
  return trimmed?.isSlowdown ? trimmed : change
}

function isLastSecondNormal({ log, rerun, untilUs }: Period, { percentileUs }: Histogram): boolean {
  const [actual, other] = [log, rerun].map((each) =>
    countLatencies(each.tickAt(untilUs - SECOND_US), each, untilUs),
  )
  const measure = (counts: readonly number[]) =>
    PERCENTILES.map(({ fraction }) => percentileUs(counts, fraction)!)
  return !!actual && !!other && isNoSlower(measure(actual), measure(other))
}

/** Compares the `PERCENTILES` of the actual run with those of a rerun. */
export function isNoSlower(actualUs: readonly number[], otherUs: readonly number[]): boolean {
  return PERCENTILES.every(
    ({ threshold }, i) => !compareLatencies(actualUs[i]!, otherUs[i]!, threshold)?.isWorse,
  )
}

/** Compares all successful requests up to the period's last whole second. */
function compareHistograms(period: Period, { percentileUs }: Histogram): Change | undefined {
  const { log, rerun, action } = period
  const untilUs = floorToSecond(period.untilUs)
  const counts = [log, rerun].map((each) => countLatencies(log.tickAt(action.atUs), each, untilUs))
  if (counts.includes(null)) return undefined
  const changes = PERCENTILES.flatMap(({ name, fraction, threshold }) => {
    const [actualUs, otherUs] = counts.map((each) => percentileUs(each!, fraction)!)
    const change = compareLatencies(actualUs!, otherUs!, threshold)
    const isFair = change?.isWorse
      ? !isRepair(action) && countExtraFailures(period) >= 0
      : name !== 'p90' && countExtraFailures(period) <= 0
    return change && isFair ? { ...change, name } : []
  })
  // A breaker that skips a slow call lowers the median, which must not hide the requests that waited for it.
  const isWorse = changes.some((each) => each.isWorse)
  const alike = changes
    .filter((each) => each.isWorse === isWorse)
    .filter(({ name }, i) => i === 0 || name !== 'p90')
  if (alike.length === 0) return undefined
  const better = isWorse && changes.find((each) => !each.isWorse)
  const [actual, other] = [
    alike.map(({ name, actual }) => `${name} was ${actual}`),
    alike.map((each) => each.other),
  ].map(joinWithAnd)
  const text = `Successful requests ${describeDirection(isWorse)}: in the ${milliseconds(untilUs - action.atUs)} ms after this action, ${actual}, against ${other} ${IN_RERUN}`
  const { row, atUs } = log.ticks.between(untilUs, untilUs)[0]!
  const mechanism = [
    isWorse &&
      explainSlowest(
        { ...period, untilUs },
        percentileUs(counts[1]!, 0.99)!,
        percentileUs(counts[0]!, 0.99)!,
      ),
    better && `However, ${better.name} fell from ${better.other} to ${better.actual}.`,
  ]
    .filter(Boolean)
    .join(' ')
  return { text, row, atUs, isSlowdown: isWorse, ...(mechanism && { mechanism }) }
}

/** Names what most checks found the oldest request waiting for, once it was older than `normalUs`. */
function explainSlowest(period: Period, normalUs: number, actualUs: number): string | undefined {
  const { log, action, untilUs } = period
  // A request that is far older than the slowest successes is about to fail, and says nothing about them.
  const maxUs = countExtraFailures(period) > 0 ? 2 * actualUs : Number.POSITIVE_INFINITY
  const found = log.ticks
    .between(action.atUs, untilUs)
    .flatMap(({ slowest }) =>
      slowest && slowest.waitUs > normalUs ? [slowest.waitUs > maxUs ? null : slowest.awaited] : [],
    )
  const usual = found.find((awaited) => 2 * found.filter((each) => each === awaited).length > found.length)
  return usual ? `The oldest pending requests mostly waited for ${usual}.` : undefined
}

/** The histogram of the requests between a tick and a whole second. Null if they are too few. */
export function countLatencies(
  start: Tick | undefined,
  { ticks }: FindingLog,
  untilUs: number,
): readonly number[] | null {
  const counts = ticks
    .between(untilUs, untilUs)[0]
    ?.latencies?.map((count, i) => count - (start?.latencies?.[i] ?? 0))
  return counts && counts.reduce((a, b) => a + b, 0) >= MIN_HISTOGRAM_SAMPLES ? counts : null
}

function describeDirection(isWorse: boolean): string {
  return isWorse ? 'became slower' : 'were faster than they would have been'
}

function compareTypical(
  answered: Answers,
  { noun, f, client }: Kind,
  isAfterRepair: boolean,
  periodUs: number,
): readonly Change[] {
  const meant = answered.map((all) =>
    all.filter((each) => (f ?? each.f) === each.f && (client ?? each.client) === each.client),
  )
  const pairs = pairLatencies(meant)
  const change = compare(pairs, 0.5, client ? CLIENT_CHANGE : P50_CHANGE)
  if (change === null || pairs[0].length < (change.isWorse || client ? MIN_SAMPLES : MIN_RELIABLE_SAMPLES))
    return []
  // Among a few fast reads and slow writes, a single request can move the median.
  const moved = QUARTILES.filter((fraction) => compare(pairs, fraction, P50_CHANGE) !== null)
  if (moved.length < (change.isWorse ? 1 : QUARTILES.length)) return []
  // Pairing makes the test fair, but the figures must be those of all requests.
  const [actualUs, otherUs] = meant.map((all) => all.map(({ latencyUs }) => latencyUs))
  const overall = compare([actualUs!, otherUs!], 0.5, P50_CHANGE)
  if (overall?.isWorse !== change.isWorse) return []
  // Without the repair, only the requests that avoid the fault succeed, and those tend to be the fast ones.
  if (isAfterRepair && change.isWorse) return []
  const { row, atUs } = meant[0]!.at(-1)!
  const text = `${noun} ${describeDirection(change.isWorse)}: the p50 of those that began and finished in the ${milliseconds(periodUs)} ms after this action was ${overall.actual}, against ${overall.other} ${IN_RERUN}`
  return [{ text, row, atUs, isSlowdown: change.isWorse }]
}

/** Compares the slowest request of each kind, because a slow read can be faster than an ordinary write. */
function compareWorst(answered: Answers, periodUs: number): readonly Change[] {
  const slowest = [...answered[0]!].sort((a, b) => b.latencyUs - a.latencyUs)
  return [...new Set(slowest.map(({ f }) => f))].flatMap((f) => {
    const { row, atUs, latencyUs, wait } = slowest.find((each) => each.f === f)!
    const other = answered[1]!.filter((each) => each.f === f).map((each) => each.latencyUs)
    const change = compare([[latencyUs], other], 1, WORST_CHANGE)
    const text = `The slowest ${nameKind(f, wait)} that began and finished in the ${milliseconds(periodUs)} ms after this action took ${change?.actual}, against ${change?.other} ${IN_RERUN}`
    return change?.isWorse ? [{ text, row, atUs }] : []
  })
}

/** Compares the requests that both runs sent at the same time. Another fault can hide their delay in any summary. */
function compareSameRequests([actual, other]: Answers, threshold: typeof P50_CHANGE): readonly Change[] {
  return actual!.flatMap(({ client, f, wait, row, atUs, latencyUs }) => {
    const sentUs = atUs - latencyUs
    const same = other!.find(
      (each) => each.client === client && each.f === f && each.atUs - each.latencyUs === sentUs,
    )
    const change = same && compareLatencies(latencyUs, same.latencyUs, threshold)
    if (!change?.isWorse) return []
    const text = `${client}’s ${wait?.name ?? nameKind(f)}, sent at ${milliseconds(sentUs)} ms, took ${change.actual}, against ${change.other} ${IN_RERUN}`
    return [{ text, row, atUs }]
  })
}

/** A request's name starts with the kind that users know, which can differ from `f`. */
function nameKind(f: string, wait?: Wait): string {
  const kind = wait?.name.match(/^[a-z]+(?= of )/)?.[0] ?? f
  return ['read', 'write', 'commit', 'request'].includes(kind) ? kind : `“${kind}” request`
}

function compare(
  [actual, other]: readonly [number[], number[]],
  fraction: number,
  threshold: typeof P50_CHANGE,
): ReturnType<typeof compareLatencies> {
  if (actual.length === 0 || other.length === 0) return null
  return compareLatencies(percentile(actual, fraction)!, percentile(other, fraction)!, threshold)
}

function compareLatencies(
  actualUs: number,
  otherUs: number,
  { factor, minUs }: typeof P50_CHANGE,
): { readonly isWorse: boolean; readonly actual: string; readonly other: string } | null {
  const [lowUs, highUs] = [Math.min(actualUs, otherUs), Math.max(actualUs, otherUs)]
  if (highUs < factor * lowUs || highUs - lowUs < minUs) return null
  return {
    isWorse: actualUs > otherUs,
    actual: `${milliseconds(actualUs)} ms`,
    other: `${milliseconds(otherUs)} ms`,
  }
}

/** Lists the latencies of the actual run and of the rerun, taking as many of each client from both. */
function pairLatencies(both: Answers): [number[], number[]] {
  const pairs: [number[], number[]] = [[], []]
  for (const client of new Set(both[0]!.map((each) => each.client))) {
    const own = both.map((all) => all.filter((each) => each.client === client))
    const length = Math.min(...own.map((each) => each.length))
    for (const [i, list] of own.entries())
      pairs[i]!.push(...list.slice(0, length).map(({ latencyUs }) => latencyUs))
  }
  return pairs
}
