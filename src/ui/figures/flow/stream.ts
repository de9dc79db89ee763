// Decides when a connection's traffic is drawn as a continuous stream, and computes the stream's stripes. Both
// calculations are pure functions of playback speed and request rate.

import type { WirePicture } from '../../../kit/pictures/flowPicture.ts'

/** A message hop that takes less playback time than this is too fast to see. */
const MIN_VISIBLE_HOP_MS = 150
/** A message hop that takes at least this much playback time is easy to follow. */
const MIN_FOLLOWABLE_HOP_MS = 500
/** Requests per second per pixel of width. The scale is fixed, so widths are comparable across wires and runs. */
const RATE_PER_PX = 33
const MIN_STREAM_PX = 2
const MAX_STREAM_PX = 20

function hopMs(hopUs: number, usPerSecond: number): number {
  return (hopUs / usPerSecond) * 1000
}

export function isStream(hopUs: number, usPerSecond: number): boolean {
  return hopMs(hopUs, usPerSecond) < MIN_VISIBLE_HOP_MS
}

/**
 * Returns the index of the fastest speed at which individual messages can be followed, or 0 if none. `speeds` must be
 * sorted slowest first.
 */
export function speedToFollow(hopUs: number, speeds: readonly { readonly usPerSecond: number }[]): number {
  const slow = speeds.filter(({ usPerSecond }) => hopMs(hopUs, usPerSecond) >= MIN_FOLLOWABLE_HOP_MS)
  return Math.max(0, slow.length - 1)
}

export function widthOf(perS: number): number {
  return perS <= 0 ? 0 : Math.max(MIN_STREAM_PX, Math.min(MAX_STREAM_PX, perS / RATE_PER_PX))
}

/** One stripe of a stream: its width, and the offset of its center from the wire. */
interface Stripe {
  readonly width: number
  readonly aside: number
}

export interface Stripes {
  readonly width: number
  readonly first: Stripe
  readonly again: Stripe
  /** Failing requests, whether first attempts or retries. Drawn dashed. */
  readonly failing: Stripe
}

type Rates = Pick<WirePicture, 'perS' | 'againPerS' | 'failedPerS'>

export function stripesOf({ perS, againPerS, failedPerS }: Rates): Stripes {
  const width = widthOf(perS)
  const share = (part: number) => (perS <= 0 ? 0 : Math.max(0, Math.min(1, part / perS)))
  const again = width * share(againPerS)
  const failing = failingOf(width, share(failedPerS))
  return {
    width,
    first: { width: width - again, aside: -again / 2 },
    again: { width: again, aside: (width - again) / 2 },
    failing: { width: failing, aside: (width - failing) / 2 },
  }
}

/**
 * Returns the width of the stripe for failing requests. The measured failure rate lags behind the request rate, so a
 * failure ratio above 90% is drawn as 100%. A ratio below 5% is not drawn, and any larger ratio gets a minimum visible
 * width.
 */
function failingOf(width: number, share: number): number {
  if (share < 0.05) return 0
  return share > 0.9 ? width : Math.min(width, Math.max(MIN_STREAM_PX, width * share))
}

/** Combines several wires, such as those of a group, into one. */
export function combineWires(
  wires: readonly WirePicture[],
): Rates & Pick<WirePicture, 'breaker' | 'out' | 'isOptional'> {
  const sum = (of: (wire: WirePicture) => number) => wires.reduce((total, wire) => total + of(wire), 0)
  const broken = wires.flatMap(({ breaker }) => (breaker === null ? [] : [breaker]))
  const first = broken.find(({ state }) => state === 'open') ?? broken[0] ?? null
  const isSome = broken.length > 0 && broken.length < wires.length
  return {
    perS: sum(({ perS }) => perS),
    againPerS: sum(({ againPerS }) => againPerS),
    failedPerS: sum(({ failedPerS }) => failedPerS),
    breaker: isSome && first ? { ...first, says: `open for ${broken.length} of ${wires.length}` } : first,
    out: wires.every(({ out }) => out !== null) ? (wires[0]?.out ?? null) : null,
    isOptional: wires.every(({ isOptional }) => isOptional),
  }
}
