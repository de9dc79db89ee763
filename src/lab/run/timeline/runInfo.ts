// Data that depends on the run but not on the playhead: landmarks, bands, fault spans, interventions and story steps.
// Steps and the prediction question are located within the scenario's duration only, so playing past its end does not
// move them.

import type { Place, RunDocument } from '../../../document/document.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { predictionOf, type Sentence, sentencesOf } from '../../../kit/story/narration.ts'
import type { Scenario, Story } from '../../../kit/story/scenario.ts'
import { settingText } from '../../../kit/system/settingText.ts'
import type { RunInfo, Step } from '../frame.ts'
import { applyLabels } from '../words/labels.ts'
import { toShownCommand } from '../words/standIns.ts'
import { actionTitle, faultTitle } from '../words/titles.ts'
import { allLandmarks, type Chronicle } from './chronicle.ts'
import { isStock } from './difference.ts'
import { faultSpans } from './faultSpans.ts'
import { runLimitText } from './limits.ts'
import type { Timeline } from './timeline.ts'

/** A story whose steps and question have been located in a specific run. */
export interface ResolvedStory {
  readonly beats: RunInfo['beats']
  readonly predict: RunInfo['predict']
  readonly feedback: readonly string[]
  /** Index of the correct option, or -1 if none is correct. */
  readonly answer: number
  /**
   * Returns the row of the step that reveals the answer. It is computed lazily, because doing so replays parts of the
   * run.
   */
  readonly findAnswerRow?: () => number
  readonly learnt: RunInfo['learnt']
  readonly openingRow: number
  readonly warmUp?: RunInfo['warmUp']
  /** True if the label of the scenario's primary button is still accurate for this run. */
  readonly isPressTrue: boolean
  /** Set for a user-written story. Its question may be asked at a moment that is not one of its steps. */
  readonly isOwn?: true
}

export function resolveScenarioStory(
  place: Place,
  document: RunDocument,
  story: Story,
  timeline: Timeline,
): ResolvedStory {
  const { scenario } = place
  const { trace } = timeline
  const timeOf = (row: number) => (row < 0 ? 0 : trace.atUs(row))
  const asked = predictionOf(scenario.predict, story)
  const openingRow = openingOf(scenario, story, timeline)
  const isAsked = asked !== null && !isOwnExperiment(document, scenario, timeOf(openingRow))
  return {
    beats: toSteps(sentencesOf(scenario, story), trace),
    predict: isAsked
      ? { row: asked.row, atUs: timeOf(asked.row), question: asked.question, options: asked.options }
      : null,
    feedback: asked?.feedback ?? [],
    answer: asked?.answer ?? -1,
    learnt: isStock(place, document) ? (scenario.learnt ?? null) : null,
    openingRow,
    ...(place.sim.gauges && { warmUp: measureOutcome(place.sim, timeline.at(openingRow)).outcome }),
    isPressTrue:
      (scenario.press.when?.(story) ?? true) &&
      hasAnnouncedIntervention(scenario, timeline, timeOf(openingRow)),
  }
}

/** True if the user added an intervention that is not part of the story. The story's question is then not asked. */
function isOwnExperiment({ added, disabled }: RunDocument, { press }: Scenario, openingUs: number): boolean {
  const isOfStory = ({ atUs }: Intervention) => press.does !== 'next' && atUs === openingUs
  return added.some((one) => !disabled.includes(one.id) && !isOfStory(one))
}

/**
 * Returns the trace row at which the story opens. If the intervention that the primary button announces occurs at the
 * same simulated time, returns the row before it, so that it does not happen until the button is pressed.
 */
function openingOf({ opensAt, press }: Scenario, story: Story, { trace, spec }: Timeline): number {
  const opening = opensAt(story) ?? -1
  let row = opening
  for (let at = opening; at >= 0 && trace.atUs(at) === trace.atUs(opening); at--) {
    const intervention = spec.interventions.find(
      ({ id }) => trace.kind(at) === 'intervention' && id === trace.label(at),
    )
    if (intervention !== undefined && isAnnouncedBy(press.label, intervention.do)) row = at - 1
  }
  return row
}

/** False if the primary button's label describes an intervention that was removed from this run. */
function hasAnnouncedIntervention(
  { interventions, press }: Scenario,
  { spec }: Timeline,
  openingUs: number,
): boolean {
  const promised = interventions.find(
    ({ atUs, do: command }) => atUs >= openingUs && isAnnouncedBy(press.label, command),
  )
  return promised === undefined || spec.interventions.some(({ id }) => id === promised.id)
}

/**
 * True if the button's label describes this command. A client request always matches. A fault matches only if the label
 * names it, because other faults may be part of the story's setup.
 */
function isAnnouncedBy(label: string, { kind }: Command): boolean {
  return kind === 'tell' || label.toLowerCase().startsWith(kind)
}

/** Merges sentences on the same row into one step, so that Next always advances the playhead. */
export function toSteps(sentences: readonly Sentence[], trace: Timeline['trace']): Step[] {
  const steps: Step[] = []
  for (const { text, ...rest } of sentences) {
    const step = { ...rest, atUs: rest.row < 0 ? 0 : trace.atUs(rest.row), say: text }
    steps.push(steps.at(-1)?.row === step.row ? mergeSteps(steps.pop()!, step) : step)
  }
  return steps
}

function mergeSteps({ source, ...first }: Step, second: Step): Step {
  const subjects = [...(first.subjects ?? []), ...(second.subjects ?? [])]
  return {
    ...first,
    ...(source && !second.why && { source }),
    ...second,
    ...(subjects.length > 0 && { subjects }),
    say: `${first.say} ${second.say}`,
  }
}

export function runInfoOf(
  place: Place,
  timeline: Timeline,
  chronicle: Chronicle,
  telling: ResolvedStory,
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
        label: applyLabels(place, `${node} leads`),
      })),
    faultSpans: applyLabels(
      place,
      faultSpans(
        place,
        interventions.filter(({ isDisabled }) => !isDisabled),
        endUs,
      ),
    ),
    interventions: applyLabels(place, interventions),
    beats: telling.beats,
    stops: stopsOf(telling, chronicle, interventions),
    predict: telling.predict,
    learnt: telling.learnt,
    ...(telling.warmUp && { warmUp: telling.warmUp }),
    rows,
    endUs,
    isWhole: timeline.endUs >= endUs || timeline.isBusy,
    limit: runLimitText(timeline),
  }
}

/** Lists the rows at which Next stops: the story's steps and the user's own interventions. */
function stopsOf(
  { beats, predict, isOwn }: ResolvedStory,
  { interventionRows }: Chronicle,
  interventions: RunInfo['interventions'],
): RunInfo['stops'] {
  const own = interventions.flatMap(({ id, isPlanned, atUs }) => {
    const row = isPlanned ? undefined : interventionRows.get(id)
    return row === undefined ? [] : { row, atUs }
  })
  const stops = [...beats, ...own, ...(isOwn && predict !== null ? [predict] : [])]
  const byRow = new Map(stops.map(({ row, atUs }) => [row, { row, atUs }]))
  return [...byRow.values()].sort((a, b) => a.row - b.row)
}

/** Returns the title of a command. A heal is named after the fault it ends: "Heal: n1 crashed". */
export function commandTitleOf(
  place: Place,
  intervention: Intervention,
  interventions: readonly Intervention[],
): string {
  const { sim } = place
  const command = toShownCommand(place, intervention, interventions)
  if (command.kind === 'heal' && command.fault !== undefined) {
    const healed = interventions.find(({ id }) => id === command.fault)
    if (healed?.do.kind === 'manual') return actionTitle(command, { fault: () => healed.do })
    return healed === undefined
      ? actionTitle(command)
      : `Heal: ${faultTitle(toShownCommand(place, healed, interventions))}`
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
  return actionTitle(command, sim.describeOrder && { order: sim.describeOrder })
}
