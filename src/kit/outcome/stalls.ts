// Finds outages that are hidden by a long client timeout: a fault keeps every client waiting, but no request times out.

import { faultsAfter } from '../../engine/faultsInForce.ts'
import type { ActiveFault, Intervention } from '../../engine/intervention.ts'
import { milliseconds, pluralize } from '../system/words.ts'
import type { Incident } from './findings.ts'

export interface Span {
  readonly fromUs: number
  readonly untilUs: number
}

export const NO_SPAN: Span = { fromUs: 0, untilUs: 0 }

/**
 * A silence is an interval in which no client received a reply, although a request was pending and had not timed out.
 */
export interface Silence extends Span {
  /** The event at which the oldest pending request started. */
  readonly request: Incident
  /** Earlier than `fromUs` if requests had already failed since the last reply. */
  readonly outageFromUs: number
  /** Set if every request that waited long in it went on to be late or to fail, and so counts as that harm. */
  readonly isOtherHarm?: boolean
}

export interface Outages {
  /** The longest time without an answer in which a request was late or failed. */
  readonly longestOutageUs: number
  readonly outageFromUs: number
  /** Set if the requests were counted as the run went, because its history is only a sample. */
  readonly isTallied?: true
  readonly silences: readonly Silence[]
}

/**
 * A silence is an interval in which a request is pending but no client receives a reply. Silences shorter than this are
 * common and harmless, so they are not recorded.
 */
export const MIN_SILENCE_US = 100_000
/**
 * An interval without replies counts as a stall only if it is this much longer than the longest such interval before
 * the first fault. A system that is always slow therefore has no stalls. A fault before the first reply leaves no
 * such baseline, so any silence of this length counts.
 */
export const STALL_MARGIN_US = 1_000_000
/** Recovery takes time, so a silence that starts this soon after a fault ends is still attributed to the fault. */
const RECOVERY_US = 1_000_000
const MAX_LISTED = 3

export function findStalls(
  silences: readonly Silence[],
  interventions: readonly Intervention[],
): readonly Silence[] {
  if (lengthUs(findLongest(silences)) <= STALL_MARGIN_US) return []
  const faults = faultSpans(interventions)
  if (faults.length === 0) return []
  const normalUs = lengthUs(findLongest(silences.filter(({ untilUs }) => untilUs <= faults[0]!.fromUs)))
  return silences.filter(
    ({ fromUs, untilUs }) =>
      untilUs - fromUs > normalUs + STALL_MARGIN_US &&
      faults.some(
        (fault) => untilUs - fault.fromUs > STALL_MARGIN_US && fromUs < fault.untilUs + RECOVERY_US,
      ),
  )
}

/**
 * Once a request has been late or has failed, any wait of a second without an answer is an outage too. Given a complete
 * history, so is a shorter one during a fault. In a run without such a request, only a stall is.
 */
export function findLongestWait(
  { silences, longestOutageUs, isTallied }: Outages,
  stalls: readonly Silence[],
  interventions: readonly Intervention[],
): Span {
  if (longestOutageUs === 0) return findLongest(stalls.map(withFailures))
  const faults = isTallied ? [] : faultSpans(interventions)
  const isFaulty = ({ fromUs, untilUs }: Span) =>
    faults.some((fault) => fault.fromUs < untilUs && fromUs < fault.untilUs)
  return findLongest(
    silences.flatMap((each) =>
      lengthUs(each) >= STALL_MARGIN_US ? withFailures(each) : isFaulty(each) ? each : [],
    ),
  )
}

/** Includes the failures that led into a silence. */
function withFailures({ outageFromUs, untilUs }: Silence): Span {
  return { fromUs: outageFromUs, untilUs }
}

/** Gives the times of the stalls, or of the longest of many, so that none is mistaken for an outage in which requests timed out. */
export function describeStalls(stalls: readonly Silence[], longestOutageUs: number): string {
  // Beside a longer outage, a stall covers only the time in which a request waited.
  const isLongest = lengthUs(findLongest(stalls.map(withFailures))) >= longestOutageUs
  const spans = isLongest ? stalls.map(withFailures) : stalls
  const longest = findLongest(spans)
  const period = (spans.length > MAX_LISTED ? [longest] : spans)
    .map(({ fromUs, untilUs }) => `from ${milliseconds(fromUs)} to ${milliseconds(untilUs)} ms`)
    .join(', or ')
  const length = `of ${spans.length > 1 ? 'up to ' : ''}${milliseconds(lengthUs(longest))} ms`
  // No stall is detected while any request is past its timeout.
  const count = `${longestOutageUs > 0 ? 'At least ' : ''}${pluralize(stalls.length, 'stall')}`
  return `${count} ${length} (no request succeeded ${period})${isLongest ? '' : '. There was also a longer outage'}`
}

export function lengthUs({ fromUs, untilUs }: Span): number {
  return untilUs - fromUs
}

export function findLongest(spans: readonly Span[]): Span {
  return spans.reduce((longest, each) => (lengthUs(each) > lengthUs(longest) ? each : longest), NO_SPAN)
}

/** Returns the intervals during which any fault is active. `interventions` must be in time order. */
export function faultSpans(interventions: readonly Intervention[]): readonly Span[] {
  let active: readonly ActiveFault[] = []
  return interventions.flatMap((intervention, i) => {
    active = faultsAfter(active, intervention)
    const untilUs = interventions[i + 1]?.atUs ?? Number.POSITIVE_INFINITY
    return active.length === 0 ? [] : [{ fromUs: intervention.atUs, untilUs }]
  })
}
