// Finds outages that are hidden by a long client timeout: a fault keeps every client waiting, but no request times out.

import { faultsAfter } from '../../engine/faultsInForce.ts'
import type { ActiveFault, Intervention } from '../../engine/intervention.ts'
import { milliseconds, pluralize } from '../system/words.ts'
import type { EventRef } from './findings.ts'

export interface Span {
  readonly fromUs: number
  readonly untilUs: number
}

/**
 * A silence is an interval in which no client received a reply, although a request was pending and had not timed out.
 */
export interface Silence extends Span {
  /** The event at which the oldest pending request started. */
  readonly request: EventRef
  /** Earlier than `fromUs` if requests had already failed since the last reply. */
  readonly outageFromUs: number
  /** Set if every request that waited long in it went on to be late or to fail, and so counts as that harm. */
  readonly isOtherHarm?: boolean
}

/**
 * A silence is an interval in which a request is pending but no client receives a reply. Silences shorter than this are
 * common and harmless, so they are not recorded.
 */
export const MIN_SILENCE_US = 100_000
/**
 * An interval without replies counts as a stall only if it is this much longer than the longest such interval before
 * the first fault. A system that is always slow therefore has no stalls.
 */
export const STALL_MARGIN_US = 1_000_000
/** Recovery takes time, so a silence that starts this soon after a fault ends is still attributed to the fault. */
const RECOVERY_US = 1_000_000

export function findStalls(
  silences: readonly Silence[],
  interventions: readonly Intervention[],
): readonly Silence[] {
  if (longestUs(silences) <= STALL_MARGIN_US) return []
  const faults = faultSpans(interventions)
  if (faults.length === 0) return []
  const normalUs = longestUs(silences.filter(({ untilUs }) => untilUs <= faults[0]!.fromUs))
  return silences.filter(
    ({ fromUs, untilUs }) =>
      untilUs - fromUs > normalUs + STALL_MARGIN_US &&
      faults.some(
        (fault) => untilUs - fault.fromUs > STALL_MARGIN_US && fromUs < fault.untilUs + RECOVERY_US,
      ),
  )
}

export function isLongSilence({ fromUs, untilUs }: Silence): boolean {
  return untilUs - fromUs >= STALL_MARGIN_US
}

/** Includes the failures that led into each stall. */
export function longestStallUs(stalls: readonly Silence[]): number {
  return longestUs(stalls.map(({ outageFromUs, untilUs }) => ({ fromUs: outageFromUs, untilUs })))
}

/** Gives the times of the longest stall, so that it is not mistaken for an outage in which requests timed out. */
export function describeStalls(stalls: readonly Silence[], longestOutageUs: number): string {
  const lengthUs = longestStallUs(stalls)
  const { outageFromUs, untilUs } = stalls.find((each) => each.untilUs - each.outageFromUs === lengthUs)!
  const length = `${stalls.length > 1 ? 'up to ' : ''}${milliseconds(lengthUs)} ms`
  const period = `from ${milliseconds(outageFromUs)} to ${milliseconds(untilUs)} ms${stalls.length > 1 ? ' (the longest)' : ''}`
  const scope =
    longestOutageUs > lengthUs
      ? ' (longer gaps due to late or failed requests are not counted as stalls)'
      : ''
  return `${pluralize(stalls.length, 'stall')} of ${length}: ${period}, clients waited and no request succeeded${scope}`
}

function longestUs(spans: readonly Span[]): number {
  return spans.reduce((maxUs, { fromUs, untilUs }) => Math.max(maxUs, untilUs - fromUs), 0)
}

/** Returns the intervals during which any fault is active. `interventions` must be in time order. */
function faultSpans(interventions: readonly Intervention[]): readonly Span[] {
  let active: readonly ActiveFault[] = []
  return interventions.flatMap((intervention, i) => {
    active = faultsAfter(active, intervention)
    const untilUs = interventions[i + 1]?.atUs ?? Number.POSITIVE_INFINITY
    return active.length === 0 ? [] : [{ fromUs: intervention.atUs, untilUs }]
  })
}
