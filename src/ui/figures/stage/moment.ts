// The moment that the stage draws. Only timers and messages read it, so playback renders nothing else between events.

import { createContext } from 'react'
import type { FlightPicture } from '../../../kit/pictures/picture.ts'

export const MomentContext = createContext(0)

/** How far a message has come: linear in time, up to where it is lost. A held message waits halfway. */
export function shareAt(flight: FlightPicture, atUs: number): number {
  const endUs = flight.lost ? flight.lost.atUs : flight.arrivesUs
  if (endUs <= flight.sentUs) return flight.isHeld ? 0.5 : 1
  const share = (atUs - flight.sentUs) / (endUs - flight.sentUs)
  return Math.max(0, Math.min(flight.isHeld ? 0.5 : 1, share))
}
