// Computes the desired server count by the exact rules of the Kubernetes autoscaler: a recommendation from utilization,
// then the stabilization window, then a limit on the scale-up rate.

/** Measurements from the servers that the autoscaler expects to be running. */
export interface Measured {
  /** The utilization of each ready server, from 0 to 1. */
  readonly busy: readonly number[]
  /** The number of servers that are starting. */
  readonly starting: number
  /** The number of servers that did not report their utilization. */
  readonly missing: number
}

export interface Recommendation {
  readonly atUs: number
  readonly servers: number
}

export interface Bounds {
  readonly min: number
  readonly max: number
}

const TOLERANCE = 0.1
/** One scale-up adds at most this many servers, or doubles the server count if doubling adds more. */
const MAX_SCALE_UP_STEP = 4

/**
 * The recommended server count: ceil(current count × utilization / target). Servers without a measurement are counted
 * conservatively, so that they dampen the change.
 */
export function recommendCount(now: number, measured: Measured, target: number): number {
  const { busy, starting, missing } = measured
  if (busy.length === 0) return now
  const ratio = ratioOf(busy, target)
  const isUp = ratio > 1
  if (missing === 0 && !(isUp && starting > 0))
    return isWithinTolerance(ratio) ? now : times(ratio, busy.length)
  const unknown = isUp ? zeros(missing + starting) : new Array<number>(missing).fill(Math.max(1, target))
  const all = [...busy, ...unknown]
  const careful = ratioOf(all, target)
  if (isWithinTolerance(careful) || careful > 1 !== isUp) return now
  const wish = times(careful, all.length)
  return wish > now === isUp ? wish : now
}

/** The ratio of mean utilization to the target, both in whole percent as in Kubernetes. */
function ratioOf(busy: readonly number[], target: number): number {
  const sum = busy.reduce((total, one) => total + one, 0)
  return Math.floor((sum * 100) / busy.length + 1e-6) / Math.round(target * 100)
}

function isWithinTolerance(ratio: number): boolean {
  return Math.abs(ratio - 1) <= TOLERANCE + 1e-9
}

function times(ratio: number, servers: number): number {
  return Math.ceil(ratio * servers - 1e-9)
}

function zeros(count: number): number[] {
  return new Array<number>(count).fill(0)
}

/**
 * Returns the next server count. Scaling up is immediate, but scaling down never goes below the highest recommendation
 * in the stabilization window.
 */
export function nextCount(
  now: number,
  wish: number,
  lately: readonly Recommendation[],
  { min, max }: Bounds,
): number {
  const highest = lately.reduce((peak, { servers }) => Math.max(peak, servers), wish)
  const steady = wish > now ? wish : Math.min(now, highest)
  const stepLimit = Math.max(2 * now, now + MAX_SCALE_UP_STEP)
  return Math.max(min, Math.min(max, stepLimit, steady))
}
