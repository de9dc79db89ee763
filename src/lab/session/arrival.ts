// Coming to the moment that a link names, and noticing when the run there is not the one that was written down.

import type { Reading, RunDocument, SavedMoment } from '../../document/document.ts'
import { partingWords } from '../../document/links/marks.ts'
import type { Recording } from '../run/recording/recording.ts'
import type { Playhead } from '../run/timeline/seek.ts'

interface Arrival {
  readonly playhead: Playhead
  /** The story's question is behind it. */
  readonly isPastQuestion: boolean
  /** What is wrong with the link; null when all is as it says. */
  readonly reason: string | null
}

export function arrivalOf(recording: Recording, { document, problem }: Reading, from: Playhead): Arrival {
  const playhead = arrivalAt(recording, document.at, from)
  const { predict } = recording.telling
  const isPastQuestion = predict !== null && playhead.row > predict.row
  return { playhead, isPastQuestion, reason: problem ?? differenceFrom(document, recording, playhead) }
}

/** Without a playhead: where the scenario opens. */
function arrivalAt(recording: Recording, at: SavedMoment | null, from: Playhead): Playhead {
  if (at === null) return recording.seek({ to: 'opening' }, from)
  if (at.row === null) return recording.seek({ us: at.us }, from)
  recording.extendTo(at.us)
  return recording.stay({ row: at.row, us: at.us })
}

/** In words from which event on this run is another than the one a link was written for; null if it is the same. */
function differenceFrom(
  { fingerprint, marks }: RunDocument,
  recording: Recording,
  playhead: Playhead,
): string | null {
  const isChecked = fingerprint !== null
  if (isChecked && fingerprint === recording.world(playhead).fingerprint()) return null
  const events = isChecked ? playhead.row + 1 : recording.timeline.rows
  if (isChecked && marks.length === 0)
    return `this run was recorded with another version and differs here, at or before event ${events}`
  const words = partingWords(marks, recording.marks(events), isChecked ? events : null)
  return words === null ? null : `this run was recorded with another version: ${words}`
}
