// Builds a core lesson from a real failure: the symptoms and a question, the mechanism, and the fix on the same seed.
// The question's options are also the control's, so the learner can run each of them.

import type { SystemTypes } from '../../engine/systemTypes.ts'
import type { LessonEnding } from './ending.ts'
import type { Beat, Change, Measure, Scenario, StepDetails, Story } from './scenario.ts'
import type { About } from './subject.ts'

interface Remedy<S extends SystemTypes> {
  readonly label: string
  readonly change: Change<S>
  readonly feedback: string
}

type Caption = StepDetails & { readonly say: string }
type Run = 'id' | 'title' | 'blurb' | 'settings' | 'rules' | 'interventions' | 'durationUs'

interface Outage<S extends SystemTypes> extends Pick<Scenario<S>, Run> {
  readonly learnt: string
  /** The address of the public report. */
  readonly report: string
  /** What the model scales down or omits. */
  readonly limits: string
  readonly opensUs: number
  /** What happened in reality. */
  readonly symptoms: Caption
  readonly question: string
  /** Whether a run shows the reported mechanism. Its steps are told only in such runs. */
  readonly fails: (story: Story<S>) => boolean
  readonly steps: readonly Beat<S>[]
  readonly fix: Remedy<S> & {
    readonly intro: Caption
    readonly step: Beat<S>
    readonly result: Caption
    readonly works: (story: Story<S>) => boolean
  }
  /** Plausible changes that do not help. */
  readonly alternatives: readonly Remedy<S>[]
  readonly conclusion: string
  /** The control compares the first row. */
  readonly rows: readonly [Measure<S>, ...Measure<S>[]]
  /** Describes the end of any run, for the control. */
  readonly summary: { readonly say: (story: Story<S>) => string; readonly about: About }
  readonly interview: Omit<LessonEnding<S>, 'control'>
}

const lastRow = (story: Story) => story.at(story.endUs)

export function outageLesson<S extends SystemTypes>(outage: Outage<S>): Omit<Scenario<S>, 'topology'> {
  const { id, title, blurb, learnt, question, settings, rules, interventions, durationUs } = outage
  const { fails, fix } = outage
  const remedies = [fix, ...outage.alternatives]
  const opensAt = (story: Story<S>) => story.at(outage.opensUs)
  return {
    ...{ id, title, blurb, learnt, question, settings, rules, interventions, durationUs, opensAt },
    sim: id.split('/')[0]!,
    minutes: 4,
    seed: '1',
    press: { label: 'Next', does: 'next' },
    hidesOtherMessages: true,
    beats: listSteps(outage, opensAt),
    predict: {
      at: opensAt,
      question,
      options: remedies.map(({ label, feedback }) => ({ text: label, feedback })),
      answer: (story) => (fails(story) ? 0 : null),
    },
    contrast: buildContrast(outage),
    ending: buildEnding(outage),
  }
}

function listSteps<S extends SystemTypes>(outage: Outage<S>, opensAt: Beat<S>['at']): Beat<S>[] {
  const { symptoms, report, steps, fails, fix } = outage
  const onlyIf = (holds: (story: Story<S>) => boolean, step: Beat<S>): Beat<S> => ({
    ...step,
    at: (story) => (holds(story) ? step.at(story) : null),
  })
  const opening = { ...symptoms, at: opensAt, source: report }
  return [
    ...[opening, ...steps.slice(0, -1)].map((step) => onlyIf(fails, step)),
    onlyIf(fails, { ...steps.at(-1)!, showsAnswer: true }),
    onlyIf(fix.works, { ...fix.step, isForChangedRuns: true }),
  ]
}

function buildContrast<S extends SystemTypes>(outage: Outage<S>): NonNullable<Scenario<S>['contrast']> {
  const { fix, fails, conclusion, rows, limits, report } = outage
  const { say: text, ...details } = fix.result
  return {
    ...fix.intro,
    change: fix.change,
    claims: [{ ...details, text, holds: (story) => fix.works(story) && !fails(story) }],
    tradeoff: {
      title: conclusion,
      sides: [{ name: 'Without the fix' }, { name: 'With the fix', summary: fix.label }],
      rows,
      pictureAt: lastRow,
      note: `${limits} Report: ${report}`,
    },
  }
}

function buildEnding<S extends SystemTypes>(outage: Outage<S>): LessonEnding<S> {
  const { interview, alternatives, fix, rows, summary } = outage
  return {
    ...interview,
    control: {
      label: 'Remedy',
      prompt: 'Would the other answers have worked? Run each of them against the same failure.',
      options: [{ label: 'None', change: {} }, ...alternatives, fix].map(({ label, change }) => ({
        label,
        change,
      })),
      measure: rows[0],
      result: (story) => ({ row: lastRow(story), say: summary.say(story), about: summary.about }),
    },
  }
}
