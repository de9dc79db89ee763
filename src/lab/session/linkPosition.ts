// Seeks to the position stored in a link, and checks whether the replayed run differs from the run that was originally
// shared.

import {
  type DocumentReadResult,
  type RunDocument,
  type SavedMoment,
  specOfRun,
} from '../../document/document.ts'
import { divergenceText } from '../../document/links/marks.ts'
import { createWorld } from '../../engine/world.ts'
import { reachesFingerprint } from '../run/document/sharedMoment.ts'
import type { Recording } from '../run/recording/recording.ts'
import type { Playhead } from '../run/timeline/seek.ts'

interface LinkPosition {
  readonly playhead: Playhead
  readonly isPastQuestion: boolean
  /** A description of the problem with the link, or null if there is none. */
  readonly reason: string | null
}

export function resolveLinkPosition(
  recording: Recording,
  { document, problem }: DocumentReadResult,
  from: Playhead,
): LinkPosition {
  const playhead = seekToSavedMoment(recording, document.at, from)
  const { predict } = recording.telling
  const isPastQuestion = predict !== null && playhead.row > predict.row
  return {
    playhead,
    isPastQuestion,
    reason: problem ?? describeVersionMismatch(document, recording, playhead),
  }
}

/** Seeks to the saved position, or to the scenario's opening if `at` is null. */
function seekToSavedMoment(recording: Recording, at: SavedMoment | null, from: Playhead): Playhead {
  if (at === null) return recording.seek({ to: 'opening' }, from)
  if (at.row === null) return recording.seek({ us: at.us }, from)
  recording.extendTo(at.us)
  return recording.stay({ row: at.row, us: at.us })
}

/** Describes where the replayed run diverges from the run that was originally shared. Returns null if they match. */
function describeVersionMismatch(
  document: RunDocument,
  recording: Recording,
  playhead: Playhead,
): string | null {
  const { fingerprint, marks } = document
  const isChecked = fingerprint !== null
  if (isChecked && fingerprint === recording.world(playhead).fingerprint()) return null
  if (isChecked && reachesFingerprint(createWorld(specOfRun(recording.place, document)), document))
    return null
  const events = isChecked ? playhead.row + 1 : recording.timeline.rows
  if (isChecked && marks.length === 0)
    return `this run was recorded with another version and differs here, at or before event ${events}`
  const words = divergenceText(marks, recording.marks(events), isChecked ? events : null)
  return words === null ? null : `this run was recorded with another version: ${words}`
}
