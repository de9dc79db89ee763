// The crowd: all of a server's real requests, of which a sampled run simulates only a few. It is one number, the level.
// Below 0 a slot is free, from 0 the level counts the waiting requests, and from the queue size on they are refused.
//
// Stepping through every real request would cost as much as simulating it. The level therefore moves as a reflected
// Brownian motion, which takes one draw for any length of time. Its drift is the real one. Its variance and its floor are
// chosen so that, in a steady state, every queue length is exactly as likely as in an M/M/c/K queue.

import { exp, ln } from '../../../../src/kit/index.ts'

/** Slots that requests hold for a while, and a queue for them. All values are those of one real server. */
export interface Station {
  readonly arrivalsPerUs: number
  readonly slots: number
  readonly holdUs: number
  readonly places: number
  /** The squared coefficients of variation of the gaps between arrivals and of the holding times. 1 is random. */
  readonly arrivalVariability: number
  readonly holdVariability: number
}

export interface Crowd {
  level: number
  /** The requests that are served, as of the latest step. */
  servedPerUs: number
}

type Random = () => number

/** The range and steady state of the level, whose density is proportional to exp(-decay × level). */
interface Shape {
  readonly floor: number
  readonly ceiling: number
  readonly decay: number
  readonly driftPerUs: number
  readonly variancePerUs: number
}

const MIN_UTILIZATION = 1e-6
/** At a utilization of exactly 1, the formulas would divide by 0. */
const MIN_SLACK = 1e-6
/** Odds beyond these make no difference. */
const MAX_ODDS = 1e12
const MAX_EXPONENT = 40
const MAX_PARTS = 16
/** A queue that is this many times longer than in a steady state is a backlog, which keeps every slot busy. */
const BACKLOG_FACTOR = 10

export function emptyCrowd(): Crowd {
  return { level: -MAX_ODDS, servedPerUs: 0 }
}

export function capacityPerUs({ slots, holdUs }: Station): number {
  return slots / holdUs
}

export function waitingIn({ level }: Crowd): number {
  return Math.max(0, Math.floor(level))
}

export function stepCrowd(crowd: Crowd, station: Station, elapsedUs: number, random: Random): void {
  // Less variability shortens the queue in proportion (Kingman 1961), which is modeled by splitting each request.
  const parts = Math.min(MAX_PARTS, 2 / (station.arrivalVariability + station.holdVariability))
  const shape = shapeOf(station, parts)
  const before = crowd.level > 0 ? crowd.level * parts : crowd.level
  const after = move(clamp(before, shape), shape, elapsedUs * parts, random)
  crowd.level = after > 0 ? after / parts : after
  const isDraining = after * shape.decay > BACKLOG_FACTOR
  const admittedPerUs = station.arrivalsPerUs * (1 - refusedShareOf(shape))
  crowd.servedPerUs = isDraining ? capacityPerUs(station) : admittedPerUs
}

/** Nothing is served, so every request waits. */
export function stepStalledCrowd(crowd: Crowd, station: Station, elapsedUs: number): void {
  crowd.level = Math.min(station.places, Math.max(0, crowd.level) + station.arrivalsPerUs * elapsedUs)
  crowd.servedPerUs = 0
}

function shapeOf(station: Station, parts: number): Shape {
  const capacity = capacityPerUs(station)
  const measured = Math.max(MIN_UTILIZATION, station.arrivalsPerUs / capacity)
  const utilization = Math.abs(1 - measured) < MIN_SLACK ? 1 - MIN_SLACK : measured
  const decay = -ln(utilization)
  const driftPerUs = (utilization - 1) * capacity
  // Regular arrivals find a free slot as often as random ones do among more slots (Hayward's approximation).
  const slots = Math.round((2 * station.slots) / (1 + station.arrivalVariability))
  const odds = oddsOfFreeSlot(slots, utilization * slots)
  return {
    floor: -ln(Math.max(1 / MAX_ODDS, 1 + odds * (1 - utilization))) / decay,
    ceiling: station.places * parts + 1,
    decay,
    driftPerUs,
    variancePerUs: (-2 * driftPerUs) / decay,
  }
}

/** How much likelier a free slot is than all slots busy with nobody waiting: 1/B - 1, for Erlang's B formula. */
function oddsOfFreeSlot(slots: number, load: number): number {
  let odds = 0
  let term = 1
  for (let busy = slots; busy > 0 && odds < MAX_ODDS && term > odds / MAX_ODDS; busy--) {
    term *= busy / load
    odds += term
  }
  return odds
}

function refusedShareOf({ floor, ceiling, decay }: Shape): number {
  return (boundedExp(decay) - 1) / (boundedExp(decay * (ceiling - floor)) - 1)
}

/** Reflects the path at each end, using the extremes of a Brownian bridge (Lépingle 1995). */
function move(level: number, shape: Shape, elapsedUs: number, random: Random): number {
  if (elapsedUs <= 0) return level
  const { floor, ceiling, driftPerUs } = shape
  const variance = shape.variancePerUs * elapsedUs
  // A path that can touch both ends has forgotten where it began.
  if (3 * Math.sqrt(variance) > ceiling - floor) return drawSteadyLevel(shape, random())
  const step = driftPerUs * elapsedUs + Math.sqrt(variance) * drawNormal(random)
  const reach = Math.sqrt(step * step - 2 * variance * ln(1 - random()))
  const [lowest, highest] = [floor + (reach + step) / 2, ceiling - (reach - step) / 2]
  const free = level + step
  // The end toward which the level drifts is the one that it touched last.
  const reflected =
    driftPerUs < 0 ? Math.max(lowest, Math.min(highest, free)) : Math.min(highest, Math.max(lowest, free))
  return clamp(reflected, shape)
}

function drawSteadyLevel({ floor, ceiling, decay }: Shape, u: number): number {
  const steepness = Math.abs(decay)
  const distance = -ln(1 - u * (1 - boundedExp(-steepness * (ceiling - floor)))) / steepness
  return decay > 0 ? floor + distance : ceiling - distance
}

/** Marsaglia's polar method, which needs no trigonometry. */
function drawNormal(random: Random): number {
  for (;;) {
    const [x, y] = [2 * random() - 1, 2 * random() - 1]
    const square = x * x + y * y
    if (square > 0 && square < 1) return x * Math.sqrt((-2 * ln(square)) / square)
  }
}

function clamp(level: number, { floor, ceiling }: Shape): number {
  return Math.min(ceiling - MIN_SLACK, Math.max(floor, level))
}

function boundedExp(x: number): number {
  return exp(Math.min(MAX_EXPONENT, Math.max(-MAX_EXPONENT, x)))
}
