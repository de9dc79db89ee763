// Redacts the state of a run shared with a candidate or an audience until the run's question is answered. Events after
// the question are removed here, in one place, so that no view can show them by mistake.

import type { Chain } from '../explain/why/why.ts'
import type { RunInfo } from '../run/frame.ts'
import type { Recording } from '../run/recording/recording.ts'
import { faultSpans } from '../run/timeline/faultSpans.ts'
import type { LabState } from './state.ts'

type OpenQuestion = NonNullable<RunInfo['predict']>

/** Caches redacted runs, because the page compares runs by identity. */
const redactedRuns = new WeakMap<RunInfo, RunInfo>()

export function redactState(state: LabState, curtain: OpenQuestion, recording: Recording): LabState {
  const { frame } = state
  const run = redactedRuns.get(state.run) ?? redactRunInfo(curtain, recording)
  redactedRuns.set(state.run, run)
  const faults = frame.faults.map((fault) => ({
    ...fault,
    effect: fault.effect.replace('on this run', 'yet'),
  }))
  const { hints } = frame.cluster
  // A sandbox's hints do not depend on its run, so the hints can stay visible.
  const cluster =
    hints && !state.isSandbox ? { ...frame.cluster, hints: { ...hints, isHidden: true } } : frame.cluster
  const code = state.code?.violation ? { ...state.code, error: null, violation: null } : state.code
  return { ...state, code, run, frame: { ...frame, rows: run.rows, faults, cluster }, compare: null }
}

export function redactChain(curtain: OpenQuestion, { lines, effect }: Chain): Chain {
  if (lines.some(({ row }) => row > curtain.row)) return { lines: [], effect: null }
  return { lines, effect: effect !== null && effect <= curtain.row ? effect : null }
}

function redactRunInfo({ row, atUs }: OpenQuestion, recording: Recording): RunInfo {
  const { experiment: _future, ...run } = recording.info()
  const isPast = (one: { readonly row: number }) => one.row <= row
  const interventions = run.interventions.filter(
    ({ id }) => (recording.chronicle.interventionRows.get(id) ?? row + 1) <= row,
  )
  return {
    ...run,
    landmarks: run.landmarks.filter(isPast),
    bands: run.bands
      .filter(({ fromUs }) => fromUs <= atUs)
      .map((band) => ({ ...band, untilUs: Math.min(band.untilUs, atUs) })),
    faultSpans: faultSpans(recording.place, interventions, run.endUs),
    interventions,
    beats: run.beats.filter(isPast),
    stops: [...run.stops.filter((stop) => stop.row < row), { row, atUs }],
    learnt: null,
    rows: row + 1,
    limit: null,
  }
}
