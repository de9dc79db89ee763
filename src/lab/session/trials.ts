// A lesson's trials: the runs behind the options of its control, and behind its follow-up question. Each one changes
// the unmodified lesson, so that what is said about it can be tested.

import { type Place, type RunDocument, stockDocument } from '../../document/document.ts'
import type { Metric } from '../../kit/metrics/metric.ts'
import { measureOutcome } from '../../kit/outcome/measure.ts'
import type { LessonEnding } from '../../kit/story/ending.ts'
import { sentencesOf } from '../../kit/story/narration.ts'
import type { Beat, Change, Story } from '../../kit/story/scenario.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import { withChange } from '../run/document/contrast.ts'
import { shareLayout } from '../run/frame/layoutHints.ts'
import { Recording } from '../run/recording/recording.ts'
import { type ResolvedStory, toSteps } from '../run/timeline/runInfo.ts'
import type { TrialId } from './state.ts'

export interface Trial {
  readonly id: TrialId
  /** The name of the trial's branch and undo step. */
  readonly title: string
  readonly recording: Recording
  readonly telling: ResolvedStory
  /** Null for the follow-up. */
  readonly metric: Metric | null
}

type TrialPlan = Pick<Trial, 'id' | 'title'> & { readonly change: Change }

/** Keeps every trial that it has run, so that dragging a slider back and forth costs only a frame. */
export class Trials {
  private readonly place: Place
  private readonly plans: readonly TrialPlan[]
  private readonly cache = new Map<TrialId, Trial>()

  constructor(place: Place) {
    this.place = place
    this.plans = place.scenario.ending === undefined ? [] : planTrials(place.scenario.ending)
  }

  get(id: TrialId | undefined): Trial | null {
    const plan = this.plans.find((each) => each.id === id)
    if (plan === undefined) return null
    if (!this.cache.has(plan.id)) this.cache.set(plan.id, runTrial(this.place, plan))
    return this.cache.get(plan.id)!
  }

  /** Recognizes a trial by the latest undo step, so that undo, redo and a reload all return to it. */
  find(lastTitle: string | null, document: RunDocument): Trial | null {
    const trial = this.get(this.plans.find(({ title }) => title === lastTitle)?.id)
    return trial !== null && isSameJson(trial.recording.document, document) ? trial : null
  }
}

function planTrials({ control, followUp }: LessonEnding): TrialPlan[] {
  return [
    ...control.options.map(({ label, change }, id) => ({ id, title: `${control.label}: ${label}`, change })),
    { id: 'followUp', title: 'Follow-up question', change: followUp.change },
  ]
}

function runTrial(place: Place, { id, title, change }: TrialPlan): Trial {
  const { sim, scenario } = place
  const { control, followUp } = scenario.ending!
  const document = withChange(stockDocument(place), change)
  // The lesson's own narration is not needed, and resolving it would replay parts of the run.
  const { predict: _predict, contrast: _contrast, ...bare } = scenario
  const recording = new Recording({ sim, scenario: { ...bare, beats: [] } }, document)
  shareLayout(recording.place.scenario, place)
  const { timeline, stockTelling } = recording
  const story = timeline.story()
  const isFollowUp = id === 'followUp'
  const metric = isFollowUp ? null : control.measure(story, measureOutcome(sim, timeline.end).outcome)
  const written = isFollowUp ? followUp.steps : listControlSteps(control, story, stockTelling.openingRow)
  const beats = toSteps(sentencesOf({ ...scenario, beats: written }, story), timeline.trace)
  const telling = { ...stockTelling, beats, openingRow: beats[0]?.row ?? -1, isPressTrue: false }
  return { id, title, recording, telling, metric }
}

function listControlSteps(control: LessonEnding['control'], story: Story, openingRow: number): Beat[] {
  const { row, ...result } = control.result(story)
  const fromRow = control.replayFrom?.(story) ?? openingRow
  return [
    { at: () => (fromRow < row ? fromRow : null), say: control.prompt, hidesOtherMessages: false },
    { at: () => row, ...result, hidesOtherMessages: true },
  ]
}
