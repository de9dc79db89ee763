// The settings under which a guarantee does not apply, and why.

import type { EventsSettings } from './settings.ts'

export function whyMayLose(settings: EventsSettings): string | null {
  return settings.commit === 'before' ? 'the offset is committed first' : null
}

export function whyMayDouble(settings: EventsSettings): string | null {
  const { commit, looksAtNumber } = settings
  return commit === 'after' && !looksAtNumber ? 'an event that is delivered again is applied again' : null
}

export function whyMayStall(settings: EventsSettings): string | null {
  return settings.lossProbability > 0 ? 'messages get lost' : null
}
