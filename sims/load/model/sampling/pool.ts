// A connection pool in a sampled run. The crowd holds its connections for as long as the sampled calls take.

import { S } from '../../../../src/kit/util/time.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Job } from '../servers/jobs.ts'
import { type Arrivals, arrivalsPerUs, awaitArrivals, countArrival, noArrivals } from './arrivals.ts'
import { type Crowd, emptyCrowd, stepCrowd } from './crowd.ts'
import { type Holding, meanHoldUs, noHolding, trackHolding } from './holding.ts'

export interface PoolCrowd extends Crowd {
  readonly calls: Arrivals
  readonly connections: Holding
  /** The mean number of connections in use on each real server. */
  inUse: number
  admittedUs: number
}

/** A full pool admits few sampled calls, and only those can show that the callee is fast again. */
const PROBE_US = S

export function startPoolCrowd(bootUs: number, nowUs: number): PoolCrowd {
  const [calls, connections] = [noArrivals(bootUs), noHolding(nowUs)]
  return { ...emptyCrowd(), calls, connections, inUse: 0, admittedUs: nowUs }
}

/** Returns false if the call finds the pool full. */
export function joinPool(
  crowd: PoolCrowd,
  { n, try: attempt }: Pick<Job, 'n' | 'try'>,
  size: number,
  weight: number,
  ctx: LoadCtx,
): boolean {
  const { calls, connections } = crowd
  const nowUs = ctx.now()
  const elapsedUs = nowUs - calls.atUs
  awaitArrivals(calls, nowUs)
  trackHolding(connections, connections.open, nowUs)
  const holdUs = Math.max(1, meanHoldUs(connections))
  const station = {
    arrivalsPerUs: weight * arrivalsPerUs(calls),
    slots: size,
    holdUs,
    places: 0,
    // Calls follow service times, which undo any regularity of the requests.
    arrivalVariability: 1,
    holdVariability: 1,
  }
  // The real calls between two sampled ones give the pool time to change, even if these two come together.
  stepCrowd(crowd, station, Math.max(elapsedUs, holdUs), () => ctx.random('crowd'))
  countArrival(calls, n, attempt)
  const isIgnored = ctx.broken.onePool === true
  crowd.inUse = isIgnored ? station.arrivalsPerUs * holdUs : Math.min(size, crowd.servedPerUs * holdUs)
  const isProbe = connections.open === 0 && nowUs - crowd.admittedUs >= Math.max(PROBE_US, 2 * elapsedUs)
  if (crowd.level >= 0 && !isIgnored && !isProbe) return false
  crowd.admittedUs = nowUs
  return true
}
