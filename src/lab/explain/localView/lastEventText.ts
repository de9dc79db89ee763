// Describes a node's most recent event, and how long ago it happened, in the system's own terms.

import type { LocalHistory } from '../../../kit/pictures/localView.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { renderNote } from '../../run/words/narrate.ts'
import type { Interpreter } from './buildLocalView.ts'

export function lastEventSentence(past: LocalHistory, sim: Interpreter): string {
  const text = lastEventText(past, sim)
  return /[.?…]$/.test(text) ? text : `${text}.`
}

function lastEventText(past: LocalHistory, sim: Interpreter): string {
  const { self, nowUs } = past
  if (!self.up) return `${self.id} is down. When it restarts, it will know only what is on its disk`
  const last = findLastEvent(past, sim)
  if (last === null) return `Nothing has happened to ${self.id} yet`
  if (last.atUs === nowUs) return last.text
  return `${milliseconds(nowUs - last.atUs)} ms ago: ${last.text}`
}

function findLastEvent(
  { self, heard, noted }: LocalHistory,
  sim: Interpreter,
): { text: string; atUs: number } | null {
  const [message, note] = [heard.at(-1), noted.at(-1)]
  // Prefer the node's notes over the message itself, because the notes describe how the node handled the message.
  if (note !== undefined && (message === undefined || note.atUs >= message.atUs)) {
    const together = noted.filter(({ atUs }) => atUs === note.atUs)
    const best = together.find(({ code }) => sim.landmarks[code] !== undefined) ?? together[0] ?? note
    return { text: renderNote(sim, { node: self.id, ...best }), atUs: note.atUs }
  }
  if (message === undefined) return null
  return { text: sim.arrival(message.message, message.from, self.id), atUs: message.atUs }
}
