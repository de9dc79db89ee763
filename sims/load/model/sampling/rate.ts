// Estimates a rate from few samples. A long, fading window keeps the estimate steady. Beside it, CUSUM detectors (Page
// 1954) each test whether the rate has changed by some factor, and replace the window as soon as it has.

import { ln } from '../../../../src/kit/index.ts'

export interface Tally {
  /** Independent events. The calls that one request makes together are a single event. */
  events: number
  amount: number
  spanUs: number
}

interface Detector extends Tally {
  /** The log-likelihood ratio in favor of the change. */
  evidence: number
}

export interface Rate extends Tally {
  readonly detectors: Detector[]
}

/** The estimate's standard deviation is then 3%. */
const WINDOW_EVENTS = 512
const CHANGES = [1 / 32, 1 / 3, 0.7, 1.4, 3, 32]
const LOG_CHANGES = CHANGES.map(ln)
/** Chance reaches this much evidence about once in a million events. */
const CONVINCING = 12
const MIN_VARIABILITY = 1 / 3
/** A young estimate is discounted as if this many more events had been expected. */
const DOUBT_EVENTS = 3
const YOUNG_EVENTS = 64

export function freshRate(): Rate {
  const empty = { events: 0, amount: 0, spanUs: 0 }
  return { ...empty, detectors: CHANGES.map(() => ({ ...empty, evidence: 0 })) }
}

export function addSpan(rate: Rate, spanUs: number): void {
  if (spanUs <= 0) return
  const expected = rate.spanUs === 0 ? 0 : (spanUs * Math.max(1, rate.events)) / rate.spanUs
  rate.spanUs += spanUs
  for (let i = 0; i < CHANGES.length; i++) {
    const detector = rate.detectors[i]!
    detector.spanUs += spanUs
    weigh(detector, (1 - CHANGES[i]!) * expected)
  }
}

export function addEvent(rate: Rate): void {
  if (rate.events >= WINDOW_EVENTS) fade(rate, 1 - 1 / rate.events)
  rate.events++
  for (let i = 0; i < CHANGES.length; i++) {
    const detector = rate.detectors[i]!
    detector.events++
    weigh(detector, LOG_CHANGES[i]!)
  }
}

export function addAmount(rate: Rate): void {
  rate.amount++
  for (const detector of rate.detectors) if (detector.events > 0) detector.amount++
}

/**
 * Restarts the estimate from the evidence for a change, if that is convincing and `isLasting` accepts it. Events that
 * vary less than random ones, with a `variability` below 1, convince sooner.
 */
export function followChange(rate: Rate, isLasting: (since: Tally) => boolean, variability = 1): void {
  const threshold = CONVINCING * Math.max(MIN_VARIABILITY, variability)
  const detector = rate.detectors.find((each) => each.evidence > threshold && isLasting(each))
  if (detector === undefined) return
  const { events, amount, spanUs } = detector
  Object.assign(rate, freshRate(), { events, amount, spanUs })
}

/** From 0 to 1. Loads are multiplied by it, so that a few unlucky samples do not show an overload. */
export function confidenceOf({ events }: Tally): number {
  const young = Math.max(0, 1 - events / YOUNG_EVENTS)
  return 1 - (young * DOUBT_EVENTS) / (Math.max(1, events) + DOUBT_EVENTS)
}

function weigh(detector: Detector, evidence: number): void {
  detector.evidence += evidence
  if (detector.evidence > 0) return
  detector.evidence = 0
  fade(detector, 0)
}

function fade(tally: Tally, factor: number): void {
  tally.events *= factor
  tally.amount *= factor
  tally.spanUs *= factor
}
