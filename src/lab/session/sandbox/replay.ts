// Implements "Replay my faults with the other setting": runs the user's actions under both settings and compares the
// outcomes in a trade-off table.

import { interventionsOf } from '../../../document/document.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { SUCCEEDED_TITLE } from '../../../kit/outcome/text.ts'
import { compareRuns, type TradeoffPicture } from '../../explain/tradeoff.ts'
import { Recording } from '../../run/recording/recording.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { listComparisons, loadSandbox } from './controls.ts'
import { withSettings } from './edits.ts'

/** Both runs are measured for at least this long after the last action, so that its consequences count. */
const SETTLE_US = 8_000_000
const START: Playhead = { row: -1, us: 0 }

export async function replayWithAlternative(
  recording: Recording,
  playhead: Playhead,
  alternative: number,
): Promise<TradeoffPicture | null> {
  const { place, document } = recording
  const sandbox = await loadSandbox(place.sim)
  const sides = listComparisons(sandbox, place, recording.world(playhead).settings)[alternative]
  if (sides === undefined) return null
  const other = withSettings(sandbox, recording, sides[1].settings)
  const documents = [document, other.document]
  const actionsUs = documents.flatMap((run) => interventionsOf(run, place.scenario).map(({ atUs }) => atUs))
  const untilUs = Math.max(playhead.us, Math.max(0, ...actionsUs) + SETTLE_US)
  const runs = [
    new Recording(place, document, recording),
    new Recording(other.place, other.document),
  ] as const
  const pictureUs = Math.min(untilUs, ...runs.map((run) => findFirstWrongAnswerUs(run, untilUs)))
  const title = `${sides[0].name} vs ${sides[1].name}`
  const table = compareRuns(runs, { title, sides, pictureAt: (story) => story.at(pictureUs) }, untilUs)
  // Drop the success count: the error rate carries the same information and is not skewed by requests still in flight
  // at the end.
  const rows = table.rows.filter((row) => row.title !== SUCCEEDED_TITLE)
  return { ...table, rows, title: rows.length > 0 ? title : `${title}: no difference for these faults` }
}

/**
 * Returns the time of the first lost write or stale read, or `untilUs` if there is none. Later writes soon hide these
 * anomalies, so they must be drawn at the time they occur. An outage is still visible at the end of the run.
 */
function findFirstWrongAnswerUs(recording: Recording, untilUs: number): number {
  const { harms } = measureOutcome(
    recording.place.sim,
    recording.world(recording.seek({ us: untilUs }, START)),
  ).outcome
  const harm = harms.find(({ kind }) => kind === 'lostWrites' || kind === 'staleReads')
  return harm === undefined ? untilUs : Math.round(harm.atMs * 1000)
}
