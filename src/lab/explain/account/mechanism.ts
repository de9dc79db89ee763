// Explains why a request had no reply, and describes how a request ended after a fault interrupted it. The reasons are
// the system's own "Why not?" answers. They are sampled while the request is pending, because the client moves on to
// its next request after a timeout.

import type { World } from '../../../engine/world.ts'
import type { WhyNot } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { pictureView } from '../../run/frame/clusterOf.ts'
import type { Delay, Series, Wait } from './findings.ts'
import type { Consequence } from './picture.ts'

/**
 * The display priority of the line that says how an interrupted request ended. It ranks below the system's own events,
 * and above the follow-up lines about repeated events.
 */
const FATE_RANK = 4.5

/** Returns the current reason why each pending operation has no reply, by operation id. */
export function sampleDelays(whyNot: WhyNot, world: World, seenUs: number): ReadonlyMap<number, Delay> {
  const delays = new Map<number, Delay>()
  for (const { about, answer } of whyNot(pictureView(world, null))) {
    if (about.operation === undefined || delays.has(about.operation)) continue
    const isBlocked = answer.facts.some(({ holds }) => !holds)
    delays.set(about.operation, { seenUs, text: answer.say, isBlocked })
  }
  return delays
}

/**
 * Explains a request's wait, using the reason that applied for the longest time. Ties go to a reason that blocks the
 * reply, and then to the earliest reason.
 */
export function explainDelays(client: string, delays: readonly Delay[]): string | undefined {
  const weigh = ({ text, isBlocked }: Delay) =>
    2 * delays.filter((each) => each.text === text).length + Number(isBlocked)
  if (delays.length === 0) return undefined
  const { seenUs, text } = delays.reduce((best, each) => (weigh(each) > weigh(best) ? each : best))
  return `Why ${client} had no reply at ${milliseconds(seenUs)} ms: ${text.replace(/^(The|An?|It|No)\b(?= [a-z])/, lower)}.`
}

function lower(word: string): string {
  return word.toLowerCase()
}

/**
 * Returns a line that says how a failed or delayed request ended after a fault interrupted it. If there are several
 * such requests, describes the one that ended first.
 */
export function describeFate(
  requests: readonly Series[],
  horizon: { readonly lastRow: number; readonly lastUs: number },
): readonly { readonly line: Consequence; readonly rank: number }[] {
  const fates = requests
    .map(({ items }) => items[0]!.wait)
    .map((wait) =>
      wait?.resolution && wait.resolution.row <= horizon.lastRow ? wait.resolution : wait?.fate,
    )
    .filter((fate): fate is NonNullable<Wait['fate']> => fate !== undefined)
    .filter(({ row, atUs }) => row <= horizon.lastRow && atUs <= horizon.lastUs)
    .sort((a, b) => a.row - b.row)
  return fates
    .slice(0, 1)
    .map((fate) => ({ rank: FATE_RANK, line: { ...fate, tone: 'event', topic: 'fate' } }))
}
