// Creates a session with a scenario's default run, as opened from the gallery.

import { type Place, stockDocument } from '../../document/document.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { Session } from './session.ts'

export function createDefaultSession(sims: readonly Sim[], place: Place): Session {
  return new Session(sims, { document: stockDocument(place), problem: null }, '')
}
