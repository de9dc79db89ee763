// What changes only when the run does: landmarks, bands, fault spans, interventions, the story's beats. Beats and
// the prediction are read off the run as long as its scenario says, so that playing on past it moves none of them.

import type { Place, RunDocument } from '../../../document/document.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { predictionOf, type Sentence, sentencesOf } from '../../../kit/story/narration.ts'
import type { Scenario, Story } from '../../../kit/story/scenario.ts'
import { settingText } from '../../../kit/system/settingText.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { RunInfo } from '../frame.ts'
import { actionTitle, faultTitle } from '../words/titles.ts'
import { allLandmarks, type Chronicle } from './chronicle.ts'
import { isStock } from './difference.ts'
import { faultSpans } from './faultSpans.ts'
import { limitOf } from './limits.ts'
import type { Timeline } from './timeline.ts'

/** What the scenario tells over this run. */
export interface Telling {
  readonly beats: RunInfo['beats']
  readonly predict: RunInfo['predict']
  /** What each option of the question is answered with. */
  readonly feedback: readonly string[]
  /** Index of the right option; -1 where none is right. */
  readonly answer: number
  /** The step at which the run shows the answer. Lazy, because it replays parts of the run. */
  readonly findAnswerRow?: () => number
  readonly learnt: RunInfo['learnt']
  readonly openingRow: number
  readonly warmUp?: RunInfo['warmUp']
  /** The scenario's own thing to press does in this run what its label says. */
  readonly isPressTrue: boolean
  /** Somebody wrote it in the page: its question need not stand at one of its steps. */
  readonly isOwn?: true
}

export function tell(place: Place, document: RunDocument, story: Story, timeline: Timeline): Telling {
  const { scenario } = place
  const { trace } = timeline
  const timeOf = (row: number) => (row < 0 ? 0 : trace.atUs(row))
  const asked = predictionOf(scenario.predict, story)
  const openingRow = openingOf(scenario, story, timeline)
  const isAsked = asked !== null && !isOwnExperiment(document, scenario, timeOf(openingRow))
  return {
    beats: joined(sentencesOf(scenario, story)).map(({ row, text, ...rest }) => ({
      ...rest,
      row,
      atUs: timeOf(row),
      say: text,
    })),
    predict: isAsked
      ? { row: asked.row, atUs: timeOf(asked.row), question: asked.question, options: asked.options }
      : null,
    feedback: asked?.feedback ?? [],
    answer: asked?.answer ?? -1,
    learnt: isStock(place, document) ? (scenario.learnt ?? null) : null,
    openingRow,
    ...(place.sim.gauges && { warmUp: measureOutcome(place.sim, timeline.at(openingRow)).outcome }),
    isPressTrue:
      (scenario.press.when?.(story) ?? true) && keepsPromise(scenario, timeline, timeOf(openingRow)),
  }
}

/** Whoever tries something else than the story does is not interrupted by its question. */
function isOwnExperiment({ added, disabled }: RunDocument, { press }: Scenario, openingUs: number): boolean {
  const isOfStory = ({ atUs }: Intervention) => press.does !== 'next' && atUs === openingUs
  return added.some((one) => !disabled.includes(one.id) && !isOfStory(one))
}

/** What the first thing to press promises is yet to be done: where the scenario opens on that very intervention, the run stands before it. */
function openingOf({ opensAt, press }: Scenario, story: Story, { trace, spec }: Timeline): number {
  const opening = opensAt(story) ?? -1
  let row = opening
  for (let at = opening; at >= 0 && trace.atUs(at) === trace.atUs(opening); at--) {
    const intervention = spec.interventions.find(
      ({ id }) => trace.kind(at) === 'intervention' && id === trace.label(at),
    )
    if (intervention !== undefined && isPromised(press.label, intervention.do)) row = at - 1
  }
  return row
}

/** In a changed run the intervention that the button stands for may have been left out. */
function keepsPromise({ interventions, press }: Scenario, { spec }: Timeline, openingUs: number): boolean {
  const promised = interventions.find(
    ({ atUs, do: command }) => atUs >= openingUs && isPromised(press.label, command),
  )
  return promised === undefined || spec.interventions.some(({ id }) => id === promised.id)
}

/** Orders to clients are what a story begins with. A fault may have been there before, unless the label names it. */
function isPromised(label: string, { kind }: Command): boolean {
  return kind === 'tell' || label.toLowerCase().startsWith(kind)
}

/** Sentences that met in one event are told in one breath, so that Next never stands still. */
export function joined(sentences: readonly Sentence[]): Sentence[] {
  const steps: Sentence[] = []
  for (const sentence of sentences) {
    const last = steps.at(-1)
    if (last?.row === sentence.row)
      steps[steps.length - 1] = { ...last, ...sentence, text: `${last.text} ${sentence.text}` }
    else steps.push(sentence)
  }
  return steps
}

export function runInfoOf(
  timeline: Timeline,
  chronicle: Chronicle,
  telling: Telling,
  interventions: RunInfo['interventions'],
  endUs: number,
): RunInfo {
  const { rows, end } = timeline
  return {
    landmarks: allLandmarks(chronicle, end.violations, telling.beats),
    bands: chronicle.lanes
      .filter(({ style }) => style === 'leads')
      .map(({ node, fromUs, untilUs, hue }) => ({
        fromUs,
        untilUs: untilUs ?? timeline.endUs,
        hue,
        label: `${node} leads`,
      })),
    faultSpans: faultSpans(
      interventions.filter(({ isDisabled }) => !isDisabled),
      endUs,
    ),
    interventions,
    beats: telling.beats,
    stops: stopsOf(telling, chronicle, interventions, timeline),
    predict: telling.predict,
    learnt: telling.learnt,
    ...(telling.warmUp && { warmUp: telling.warmUp }),
    rows,
    endUs,
    isWhole: timeline.endUs >= endUs,
    limit: limitOf(timeline),
  }
}

/** Whoever steps through a story does not step over what they did themselves. */
function stopsOf(
  { beats, predict, isOwn }: Telling,
  { interventionRows }: Chronicle,
  interventions: RunInfo['interventions'],
  { trace }: Timeline,
): RunInfo['stops'] {
  const own = interventions.flatMap(({ id, isPlanned }) =>
    isPlanned ? [] : (interventionRows.get(id) ?? []),
  )
  const rows = new Set([...beats.map(({ row }) => row), ...own])
  if (isOwn && predict !== null) rows.add(predict.row)
  return [...rows].sort((a, b) => a - b).map((row) => ({ row, atUs: row < 0 ? 0 : trace.atUs(row) }))
}

/** A heal is titled by what it ends: "Heal n1 crashed". */
export function titleFor(sim: Sim, command: Command, interventions: readonly Intervention[]): string {
  if (command.kind === 'heal' && command.fault !== undefined) {
    const healed = interventions.find(({ id }) => id === command.fault)
    return healed === undefined ? actionTitle(command) : `Heal: ${faultTitle(healed.do)}`
  }
  if (command.kind === 'set') {
    const spec = sim.settings.find(({ key }) => key === command.key)
    return spec === undefined
      ? actionTitle(command)
      : `Set ${spec.title.toLowerCase()} to ${settingText(spec, command.value)}`
  }
  if (command.kind === 'rule') {
    const rule = sim.rules.find(({ id }) => id === command.rule)
    const title = rule?.title ?? command.rule
    return command.broken ? `Leave out a rule: ${title}` : `Restore a rule: ${title}`
  }
  return actionTitle(command, sim.describeOrder)
}
