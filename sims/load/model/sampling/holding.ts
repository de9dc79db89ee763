// Measures how long sampled requests hold a thread or a connection. The time of those still open counts too, so a
// dependency that hangs shows before its first timeout.

import { addEvent, addSpan, confidenceOf, followChange, freshRate, type Rate } from './rate.ts'

export interface Holding {
  /** Releases per held microsecond. */
  readonly rate: Rate
  open: number
  /** The open requests whose time counts. */
  timed: number
  atUs: number
}

/** Fewer slow requests than this are outliers. */
const MIN_WITNESSES = 3

export function noHolding(nowUs: number): Holding {
  return { rate: freshRate(), open: 0, timed: 0, atUs: nowUs }
}

/** Must be called whenever the number of open or timed requests has changed. */
export function trackHolding(holding: Holding, open: number, nowUs: number, timed = open): void {
  const { rate } = holding
  addSpan(rate, holding.timed * (nowUs - holding.atUs))
  for (let released = holding.open - open; released > 0; released--) addEvent(rate)
  followChange(rate, ({ events }) => events + open >= MIN_WITNESSES)
  holding.open = open
  holding.timed = timed
  holding.atUs = nowUs
}

export function meanHoldUs({ rate }: Holding): number {
  return (confidenceOf(rate) * rate.spanUs) / Math.max(1, rate.events)
}
