// Checks the recovery guarantee. The success rate is measured before the first fault, and again once all faults have
// been healed for a while. The second rate must be at least half of the first. The guarantee does not apply if the load
// has grown or the system's configuration has changed.

import { S } from '../../../../src/kit/util/time.ts'
import type { NodeView, WorldView } from '../../system.ts'
import { burstUsed, type Level } from './levels.ts'

/** A snapshot of the load generator's running totals. */
interface Count {
  readonly atUs: number
  readonly wanted: number
  readonly inTime: number
}

/**
 * A success rate measurement in progress. It holds the load generator's totals and the system's configuration from when
 * the measurement began.
 */
interface OpenMeasurement {
  readonly from: Count
  readonly system: string
}

/** The success rate that a configuration achieved at a given request rate. */
interface Baseline {
  readonly share: number
  readonly rate: number
  readonly system: string
}

export interface Recovery {
  /** The time of the latest fault, repair or other external change that the observer has seen. */
  disturbedUs: number
  /** The totals at the start of the current measurement. `system` is the configuration at that time. */
  from: Count
  system: string
  /** The baseline before the first fault. Null until the first disturbance, or if there was too little data. */
  before: Baseline | null
  /**
   * The measurement in progress, which began at the last external change to the system. Null while a fault is active.
   */
  faultless: OpenMeasurement | null
  /**
   * A more recent baseline, measured between a change and the next fault, provided that the system was healthy in that
   * period. This baseline is needed because the system may have been scaled up since `before` was measured.
   */
  lately: Baseline | null
  stage: 'calm' | 'disturbed' | 'measured'
}

export interface Failure {
  readonly afterS: number
  readonly inTime: number
  readonly wanted: number
}

const MEASURED_US = 3 * S
/**
 * At low rates, the measurement is extended until this many successes are expected. Otherwise a few requests still in
 * flight would look like an outage.
 */
const MIN_EXPECTED_SUCCESSES = 10
/** A success rate measured over less time than this is unreliable. */
const MIN_CALM_US = 2 * S
/** A system counts as healthy after a change once it has kept this success rate for `COPES_US`. */
const COPES_SHARE = 0.9
const COPES_US = 8 * S

export function initialRecovery(world: WorldView): Recovery {
  const from = { atUs: 0, wanted: 0, inTime: 0 }
  return {
    disturbedUs: world.disturbedUs,
    from,
    system: systemOf(world),
    before: null,
    faultless: null,
    lately: null,
    stage: 'calm',
  }
}

/**
 * Updates the measurement after an event on a users node. Returns the failure if service has not recovered, or else
 * null.
 */
export function checkRecovery(
  recovery: Recovery,
  world: WorldView,
  users: NodeView<'users'>,
  levels: Readonly<Record<string, Level>>,
): Failure | null {
  const { nowUs, disturbedUs, faults, settings } = world
  if (disturbedUs !== recovery.disturbedUs) recordDisturbance(recovery, world, users, burstUsed(levels))
  if (recovery.stage === 'calm' || faults.length > 0) return null
  const { recoveryUs } = settings
  if (nowUs < disturbedUs + recoveryUs) return null
  if (recovery.stage === 'disturbed') {
    recovery.stage = 'measured'
    recovery.from = countOf(users, nowUs)
    return null
  }
  if (nowUs < recovery.from.atUs + MEASURED_US || needsMoreSamples(recovery, users)) return null
  return compareWithBaseline(recovery, world, users)
}

function needsMoreSamples({ before, lately, from }: Recovery, { memory }: NodeView<'users'>): boolean {
  const { wanted } = memory!
  const share = Math.max(before?.share ?? 0, lately?.share ?? 0)
  return share > 0 && share * (wanted - from.wanted) < MIN_EXPECTED_SUCCESSES
}

function recordDisturbance(
  recovery: Recovery,
  world: WorldView,
  users: NodeView<'users'>,
  burst: number,
): void {
  const isFaulty = world.faults.length > 0
  if (recovery.stage === 'calm') recovery.before = measureBaseline(recovery, world, users, burst)
  else if (isFaulty) recovery.lately ??= healthyBaselineOf(recovery.faultless, world, users, burst)
  recovery.faultless = isFaulty ? null : { from: countOf(users, world.nowUs), system: systemOf(world) }
  recovery.disturbedUs = world.disturbedUs
  recovery.stage = 'disturbed'
}

function healthyBaselineOf(
  stretch: OpenMeasurement | null,
  world: WorldView,
  users: NodeView<'users'>,
  burst: number,
): Baseline | null {
  if (stretch === null || world.nowUs - stretch.from.atUs < COPES_US) return null
  const baseline = measureBaseline(stretch, world, users, burst)
  return baseline !== null && baseline.share >= COPES_SHARE ? baseline : null
}

function countOf({ memory }: NodeView<'users'>, atUs: number): Count {
  const { wanted, inTime } = memory!
  return { atUs, wanted, inTime }
}

function measureBaseline(
  { from, system }: OpenMeasurement,
  world: WorldView,
  users: NodeView<'users'>,
  burst: number,
): Baseline | null {
  const { atUs, wanted, inTime } = countOf(users, world.nowUs)
  if (atUs - from.atUs < MIN_CALM_US || wanted === from.wanted) return null
  return {
    // A limiter allows its burst only once, so requests from the burst are excluded from the sustainable success rate.
    share: (inTime - from.inTime - burst) / (wanted - from.wanted),
    rate: (wanted - from.wanted) / (atUs - from.atUs),
    // Use the configuration from before the fault, because the fault may have changed a component's capacity.
    system,
  }
}

function compareWithBaseline(recovery: Recovery, world: WorldView, users: NodeView<'users'>): Failure | null {
  const now = countOf(users, world.nowUs)
  const { from, before, lately, disturbedUs } = recovery
  recovery.stage = 'calm'
  recovery.from = now
  recovery.system = systemOf(world)
  recovery.lately = null
  const wanted = now.wanted - from.wanted
  const inTime = now.inTime - from.inTime
  const rate = wanted / (now.atUs - from.atUs)
  const isFarBelow = (baseline: Baseline | null) =>
    baseline?.system === recovery.system &&
    rate <= baseline.rate * MAX_RATE_GROWTH &&
    inTime < (baseline.share * wanted) / 2
  if (wanted === 0 || ![before, lately].some(isFarBelow)) return null
  return { afterS: Math.round((now.atUs - disturbedUs) / S), inTime, wanted }
}

/** The request rate may exceed the baseline's by this factor, to allow for random variation. */
const MAX_RATE_GROWTH = 1.15

/** Returns a string that identifies the system's configuration. It covers all plans except the users' workload. */
function systemOf({ nodes }: WorldView): string {
  const plans = nodes.map(({ process, plan }) => (process === 'users' ? plan.calls : plan))
  return JSON.stringify(plans)
}
