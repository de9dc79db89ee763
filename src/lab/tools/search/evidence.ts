// Lists the events that make up a failure itself, such as the acknowledgement of the write that was then lost.

import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { FindingLog } from '../../explain/account/findings.ts'
import type { AccountLine } from '../../explain/account/picture.ts'
import { listEvidence } from '../../run/timeline/causes.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'
import { createInterventionLookup, narrate } from '../../run/words/narrate.ts'
import type { FailingRun } from './replay.ts'

const MAX_LINES = 10

export function listFailureEvidence(run: FailingRun, timeline: Timeline, log: FindingLog): AccountLine[] {
  const { place, failure } = run
  const { harms } = measureOutcome(place.sim, timeline.end).outcome
  const steps = harms.find(({ kind }) => kind === failure.id)?.steps
  const lines =
    steps?.map(({ event, atMs, request, text }) => ({
      row: event - 1,
      atUs: Math.round(atMs * 1000),
      text: `Request ${request}: ${text}`,
    })) ?? listEvents(run, timeline, log)
  return lines.filter(({ row }) => row < failure.event - 1).slice(-MAX_LINES)
}

function listEvents(run: FailingRun, timeline: Timeline, { topics }: FindingLog): AccountLine[] {
  const harmRow = run.failure.event - 1
  const harm = [...topics.values()]
    .flatMap(({ items }) => items)
    .find((each) => each.row === harmRow && each.evidence)
  const rows =
    harm?.evidence ?? listEvidence({ trace: timeline.trace, basisOf: run.place.sim.basisOf }, harmRow)
  return [...new Set(rows)]
    .map((row, i) => ({
      ...narrateRow(run, timeline, row),
      ...(i === 0 && harm?.premise && { text: harm.premise }),
    }))
    .sort((a, b) => a.row - b.row)
    .map((line, i, all) => (all[i - 1]?.text === line.text ? { ...line, text: `${line.text} again` } : line))
}

export function narrateRow(
  { place: { sim } }: Pick<FailingRun, 'place'>,
  { trace, spec }: Timeline,
  row: number,
): AccountLine {
  const interventionOf = createInterventionLookup(spec.interventions, [])
  const { text } = narrate({ sim, trace, landmarkOf: () => null, interventionOf }, row)
  return { row, atUs: trace.atUs(row), text }
}
