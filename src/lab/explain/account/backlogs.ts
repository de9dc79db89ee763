// Follows a backlog that an action caused: how large it grew, and when it had drained.

import type { Backlog } from '../../../kit/account/words.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Action, isRepair, isSameTarget } from './actions.ts'
import { explainGrowth } from './backlogGrowth.ts'
import type { Blame } from './blame.ts'
import { type Horizon, placeOfCheck } from './consequences.ts'
import { type Finding, type Series, TICK_US, type Tick } from './findings.ts'
import { isWithinExpected } from './oracle.ts'
import type { Consequence } from './picture.ts'
import { SECOND_US } from './replay.ts'

/** A backlog near its threshold comes and goes, so it has drained only after this many checks without it. */
const CALM_CHECKS = 4
/** An action has relieved a backlog that is still long, if the backlog would be this many times larger without it. */
const MIN_RELIEF_RATIO = 2
const MAX_COMPARED_US = 15_000_000
/** A repair's effect on a backlog is measured this long after it. */
const EASING_US = 3_000_000
const MIN_RATE_PERIOD_US = 2_000_000
const MIN_REWOUND = 10
const MIN_ARRIVAL_RISE = 1.5

interface Reading {
  readonly tick: Tick
  readonly backlog: Omit<Backlog, 'explain'>
}

interface Buildup {
  readonly cause: Action
  readonly findings: readonly Finding[]
  /** From the first check that found the backlog to the last, or to the playhead. */
  readonly readings: readonly Reading[]
  readonly end: Reading | undefined
}

export function listBuildups(blame: Blame, horizon: Horizon): readonly Buildup[] {
  return blame.suspects.flatMap((cause) =>
    [...(blame.effects.get(cause.id)?.values() ?? [])].flatMap(
      (series) => findBuildup(blame, cause, series, horizon) ?? [],
    ),
  )
}

/** Adds each backlog's size to the line that reports it, and a line for each one that drained after this action. */
export function followBacklogs(
  blame: Blame,
  action: Action,
  lines: readonly Consequence[],
  buildups: readonly Buildup[],
): readonly Consequence[] {
  if (buildups.length === 0) return lines
  const sized = lines.map((line) => {
    const own = buildups.find(
      ({ cause, readings }) => cause === action && readings[0]!.backlog.topic === line.topic,
    )
    return own
      ? {
          ...line,
          text: describeOnset(blame, own) + describeSize(own),
          mechanism: [
            describeInflux(blame, own) ?? [],
            explainGrowth(listMeasured(own)),
            describeRewind(blame, own) ?? [],
            describeRates(blame, own) ?? [],
          ]
            .flat()
            .join('\n'),
          ...compareWithRerun(blame, own),
        }
      : line
  })
  // Several faults can feed one backlog, which drains only once.
  const drained = new Map(buildups.flatMap((each) => (each.end ? [[each.end.backlog, each]] : [])))
  const ends = [...drained.values()].filter((each) => findRelief(blame, each) === action)
  const open = new Map(buildups.map((each) => [each.readings[0]!.backlog.topic, each]))
  const eased = [...open.values()].flatMap((each) => describeEasing(blame, action, each) ?? [])
  return [...sized, ...ends.map(describeEnd), ...eased].sort((a, b) => a.row - b.row)
}

/** Until a backlog has drained, a repair would seem to have made no difference to it. */
function describeEasing({ oracle }: Blame, repair: Action, { readings, end }: Buildup): Consequence | null {
  if (end || !isRepair(repair) || readings[0]!.tick.seenUs > repair.atUs) return null
  const reading = readings.find(({ tick }) => tick.seenUs >= repair.atUs + EASING_US)
  if (reading === undefined) return null
  const { tick, backlog } = reading
  const without = oracle
    .logWithout(repair, tick.seenUs)
    .tickAt(tick.seenUs)
    ?.backlogs.find(({ topic }) => topic === backlog.topic)
  if (!without?.isLong || isWithinExpected(without.size, backlog.size)) return null
  const text = `${backlog.name} was ${pluralize(backlog.size, backlog.unit)}, against ${formatThousands(without.size)} in a rerun without this action`
  return { text, tone: 'event', topic: 'drained', ...placeOfCheck(tick) }
}

function findBuildup(
  { log, suspects, effects }: Blame,
  cause: Action,
  series: Series,
  horizon: Horizon,
): Buildup | null {
  const [first] = series.items
  if (first?.size === undefined || first.row > horizon.playheadRow) return null
  const measured = log.ticks.between(first.seenUs, horizon.playheadUs).flatMap((tick) => {
    const backlog = tick.backlogs.find(({ topic }) => topic === first.topic)
    return backlog && tick.row >= first.row ? { tick, backlog } : []
  })
  if (!measured[0]?.backlog.isLong) return null
  // At a crash, the lag jumps back to the committed offset, although a commit may still be in flight.
  const later = measured.filter(({ tick }) => tick.seenUs > cause.atUs)
  const all = later[0] && later[0].backlog.size < measured[0].backlog.size ? later : measured
  const findings = series.between(0, horizon.playheadUs)
  const lastUs = findings.at(-1)!.seenUs
  // What a later action adds to the backlog is not this one's.
  const nextUs = Math.min(horizon.playheadUs, lastUs + CALM_CHECKS * TICK_US)
  const isContinued = suspects.some(
    ({ id, atUs }) =>
      atUs > cause.atUs &&
      effects
        .get(id)
        ?.get(first.topic)
        ?.countBetween(lastUs + 1, nextUs),
  )
  if (isContinued) {
    const readings = all.filter(({ tick }, i) => i === 0 || tick.seenUs <= lastUs)
    return { cause, findings, readings, end: undefined }
  }
  const isCalmFrom = (i: number) =>
    all.slice(i, i + CALM_CHECKS).filter(({ backlog }) => !backlog.isLong).length === CALM_CHECKS
  const end = all.findIndex(
    ({ tick, backlog }, i) => backlog.isLost || (tick.seenUs > lastUs && isCalmFrom(i)),
  )
  if (end < 0) return { cause, findings, readings: all, end: undefined }
  const [lowest] = all.slice(end, end + CALM_CHECKS).sort((a, b) => a.backlog.size - b.backlog.size)
  return { cause, findings, readings: all.slice(0, Math.max(1, end)), end: lowest }
}

/** The latest repair while the backlog lasted, or a change such as less traffic that it needed. Without one, the system caught up despite the fault. */
function findRelief({ suspects, oracle, log }: Blame, { cause, readings, end }: Buildup): Action {
  if (end!.backlog.isLost) return suspects.findLast(({ atUs }) => atUs <= end!.tick.seenUs)!
  const isDuring = ({ atUs }: Action) =>
    Math.min(cause.untilUs, readings[0]!.tick.seenUs) <= atUs && atUs < end!.tick.seenUs
  const { topic } = end!.backlog
  const isLongerWithout = (action: Action): boolean => {
    const untilUs = Math.min(end!.tick.seenUs, action.atUs + MAX_COMPARED_US)
    const [actual, without] = [log, oracle.logWithout(action, untilUs)].map((each) =>
      each.tickAt(untilUs)?.backlogs.find((backlog) => backlog.topic === topic),
    )
    return without?.isLong === true && (!actual?.isLong || without.size >= MIN_RELIEF_RATIO * actual.size)
  }
  const isNeeded = (action: Action) =>
    cause.atUs < action.atUs &&
    (isSameTarget(cause, action) || action.untilUs === action.atUs) &&
    isLongerWithout(action)
  return suspects.findLast((each) => isDuring(each) && (isRepair(each) || isNeeded(each))) ?? cause
}

function describeOnset({ log }: Blame, { cause, readings, findings }: Buildup): string {
  const { backlog } = readings[0]!
  const existed = log.countBetween(backlog.topic, cause.atUs - TICK_US, findings[0]!.seenUs - 1) > 0
  return existed ? `${backlog.name} grew, and` : `${backlog.text}, which`
}

function listMeasured({ findings, readings }: Buildup): readonly Finding[] {
  const measured = findings.filter(({ seenUs }) => seenUs >= readings[0]!.tick.seenUs)
  return measured.length > 0 ? measured : findings
}

function findPeak(readings: readonly Reading[]): Reading {
  return readings.reduce((a, b) => (b.backlog.size >= a.backlog.size ? b : a))
}

/** A backlog can move downstream, when a repair releases the work that had piled up elsewhere. */
function describeInflux({ log }: Blame, { readings }: Buildup): string | null {
  const { tick, backlog } = readings[0]!
  const before = log.tickAt(tick.seenUs - TICK_US)
  const sizeIn = (each: Tick, topic: string) =>
    each.backlogs.find((other) => other.topic === topic)?.size ?? 0
  const arrivedBefore = before?.backlogs.find(({ topic }) => topic === backlog.topic)?.arrived
  if (backlog.arrived === undefined || arrivedBefore === undefined) return null
  const added = backlog.arrived - arrivedBefore
  const source = before!.backlogs.find(
    ({ topic, size, isLong, downstream }) =>
      isLong && downstream.includes(backlog.component) && size - sizeIn(tick, topic) >= added / 2,
  )
  return source && added >= backlog.size / 2
    ? `${source.name} moved here: ${pluralize(added, backlog.unit)} arrived within ${milliseconds(tick.seenUs - before!.seenUs)} ms.`
    : null
}

/** A backlog that grows by more than what arrived has taken back finished work. */
function describeRewind({ log }: Blame, { cause, readings: [first] }: Buildup): string | null {
  const { topic, size, arrived, unit } = first!.backlog
  const before = log.tickAt(cause.atUs - 1)?.backlogs.find((each) => each.topic === topic)
  if (arrived === undefined || before?.arrived === undefined) return null
  const rewound = size - before.size - (arrived - before.arrived)
  return rewound >= MIN_REWOUND
    ? `The lag began with at least ${pluralize(rewound, unit)} that had been processed but not committed, and so had to be processed again.`
    : null
}

/** The rates show whether more work arrived or less was finished, whichever fault the reasons mention. */
function describeRates({ log }: Blame, { cause, readings }: Buildup): string | null {
  const [first, peak] = [readings[0]!, findPeak(readings)]
  const periodUs = peak.tick.seenUs - first.tick.seenUs
  const { arrived, size, unit, topic } = peak.backlog
  if (arrived === undefined || periodUs < MIN_RATE_PERIOD_US) return null
  const added = arrived - first.backlog.arrived!
  const finished = added - (size - first.backlog.size)
  // A crash can move a consumer back to its committed offset, and a wipe empties the source.
  if (finished < 0 || added <= 0) return null
  const perSecond = (count: number, us = periodUs) => Math.round((count * SECOND_US) / us)
  const before = log.tickAt(cause.atUs)!
  const earlier = before.backlogs.find((each) => each.topic === topic)?.arrived
  const usual = earlier && before.seenUs >= MIN_RATE_PERIOD_US ? perSecond(earlier, before.seenUs) : 0
  const format = (rate: number) => `${formatThousands(rate)} ${unit}s/s`
  const hasRisen = usual > 0 && perSecond(added) >= MIN_ARRIVAL_RISE * usual
  const rise = hasRisen ? ` Before this action, ${format(usual)} came in.` : ''
  return `From ${milliseconds(first.tick.seenUs)} to ${milliseconds(peak.tick.seenUs)} ms, the mean rate was ${format(perSecond(added))} in and ${format(perSecond(finished))} out.${rise}`
}

function describeSize({ readings, end }: Buildup): string {
  const peak = findPeak(readings)
  const format = ({ tick, backlog: { size, unit } }: Reading) =>
    `${pluralize(size, unit)} at ${milliseconds(tick.seenUs)} ms`
  const latest = readings.at(-1)!
  return ` reached ${format(peak)}${end || latest === peak ? '' : ` and was ${format(latest)}`}`
}

/** Consumers that are near their capacity fall behind anyway, so a backlog may outlast its cause. */
function compareWithRerun({ oracle }: Blame, { cause, readings }: Buildup): Pick<Consequence, 'explanation'> {
  const latest = readings.findLast(({ tick }) => tick.seenUs <= cause.atUs + MAX_COMPARED_US)
  if (latest === undefined) return {}
  const { seenUs } = latest.tick
  const other = oracle
    .logWithout(cause, seenUs)
    .tickAt(seenUs)
    ?.backlogs.find(({ topic }) => topic === latest.backlog.topic)
  if (!other?.isLong) return {}
  return {
    explanation: `A rerun without this action or later faults also fell behind, by ${pluralize(other.size, other.unit)} at ${milliseconds(seenUs)} ms, so this action explains only part of it.`,
  }
}

function describeEnd({ readings, end }: Buildup): Consequence {
  const {
    tick,
    backlog: { name, size, unit, isLost },
  } = end!
  const text = isLost
    ? `${name}, about ${pluralize(readings.at(-1)!.backlog.size, unit)}, was lost with the disk`
    : `${name} was ${size === 0 ? 'gone' : `back down to ${pluralize(size, unit)}`}`
  return { text, tone: 'event', topic: 'drained', ...placeOfCheck(tick) }
}
