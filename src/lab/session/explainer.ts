// A session's entry point for causal explanations. It builds the "What happened" summary (an `Account`), answers
// "Why?", and converts the summary into lesson or story steps. The module is loaded on first use, and reuses one
// builder for all runs with the same initial state.

import type { OwnStory } from '../../document/ownStory.ts'
import { STORY_LIMITS } from '../../document/storyLimits.ts'
import { PERSISTENT } from '../../engine/intervention.ts'
import { AccountBuilder, loadSystem, lookAheadOf } from '../explain/account/account.ts'
import { explainEvent, explainWait, listHarmEvidence } from '../explain/account/attribute.ts'
import type { Account, AccountLine } from '../explain/account/picture.ts'
import type { System } from '../explain/account/requestWatch.ts'
import { listSteps } from '../explain/account/text.ts'
import { type Chain, type WhyQuery, whyOf } from '../explain/why/why.ts'
import type { Experiment, OwnActions } from '../run/document/experiment.ts'
import type { Recording } from '../run/recording/recording.ts'
import { type CausalRun, chainOf } from '../run/timeline/causes.ts'
import { firstDifferenceUs } from '../run/timeline/difference.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import { applyLabels } from '../run/words/labels.ts'
import { momentAt } from './story/customStory.ts'

export class Explainer {
  private readonly system: System
  private last: { readonly recording: Recording; readonly builder: AccountBuilder } | null = null

  private constructor(system: System) {
    this.system = system
  }

  static async load({ place, timeline }: Recording): Promise<Explainer> {
    return new Explainer(await loadSystem(place.sim, timeline.spec))
  }

  account(recording: Recording, playhead: Playhead): Account {
    // The user must be able to seek to every line of "What happened", even a line past the current end of the run.
    recording.allowSeeksUntil(lookAheadOf(playhead).us)
    return this.accountUntil(recording, playhead, lookAheadOf(playhead))
  }

  /** Builds the "What happened" summary without revealing any event after `limit`. */
  accountUntil(recording: Recording, playhead: Playhead, limit = playhead): Account {
    return applyLabels(recording.place, this.builderFor(recording).build(playhead, limit))
  }

  why(recording: Recording, asked: WhyQuery, playhead: Playhead): Chain {
    const { timeline } = recording
    const run = { ...recording.causal(), ...causalWords(this.system) }
    const explain = (row: number) => {
      const atUs = timeline.trace.atUs(row)
      const wait = 'row' in asked ? asked.wait : undefined
      if (wait === undefined && timeline.spec.interventions.every((each) => each.atUs > atUs))
        return chainOf(run, row)
      const { blame } = this.builderFor(recording)
      blame.advanceTo(atUs)
      return (wait && explainWait(run, blame, row, wait)) || explainEvent(run, blame, row)
    }
    const listEvidence = (row: number) => {
      const atUs = timeline.trace.atUs(row)
      const hasAction = timeline.spec.interventions.some((each) => each.atUs <= atUs)
      return hasAction ? listHarmEvidence(this.builderFor(recording).blame, row, atUs) : []
    }
    return whyOf(recording.narrated(), run, timeline, asked, playhead.row, explain, listEvidence)
  }

  /**
   * Builds lesson steps from the user's actions and their consequences. If the story has no step for a later scripted
   * action, the consequences of that scripted action are included too.
   */
  experiment(recording: Recording, { ids, untilUs }: OwnActions): Experiment {
    const { actions } = this.accountUntil(recording, { row: Number.POSITIVE_INFINITY, us: untilUs })
    const isTold = (row: number) => recording.telling.beats.some((beat) => beat.row === row)
    const first = Math.max(
      0,
      actions.findIndex(({ id }) => ids.includes(id)),
    )
    const lines = actions.slice(first).flatMap((action): readonly AccountLine[] => {
      if (ids.includes(action.id)) return [action, ...action.consequences]
      const news = action.consequences.filter(({ topic }) => topic !== 'verdict')
      if (action.kind === 'tell' || news.length === 0 || isTold(action.row)) return []
      // A scripted action gets its own story step only if it is a persistent fault. Setup actions, such as aligning
      // timers, do not.
      return PERSISTENT.has(action.kind) ? [action, ...news] : news
    })
    return { steps: listSteps(lines).map(({ text, ...place }) => ({ ...place, say: text })), untilUs }
  }

  /**
   * Converts the "What happened" summary, up to the playhead, into a story. Returns null if there were no actions.
   * Lines beyond the step limit go into the story's notes.
   */
  story(recording: Recording, playhead: Playhead): OwnStory | null {
    const { actions } = this.accountUntil(recording, playhead)
    const lines = listSteps(actions.flatMap((action) => [action, ...action.consequences]))
    if (lines.length === 0) return null
    const steps = lines.slice(0, STORY_LIMITS.steps).map(({ row, atUs, text }) => ({
      at: momentAt(recording.timeline.trace, { row, us: atUs }),
      say: text.slice(0, STORY_LIMITS.sentence),
      notes: '',
    }))
    const rest = lines.slice(STORY_LIMITS.steps).map(({ text }) => text)
    const notes =
      rest.length === 0 ? '' : ['After the last step:', ...rest].join('\n').slice(0, STORY_LIMITS.notes)
    return { title: 'What happened', steps, question: null, learnt: '', notes }
  }

  private builderFor(recording: Recording): AccountBuilder {
    const { last } = this
    const { timeline, place, document } = recording
    const run = { timeline, plannedIds: recording.plannedIds() }
    const isSameStart =
      last !== null && firstDifferenceUs(last.recording.document, document, place.scenario) !== 0
    const builder = isSameStart ? last.builder : new AccountBuilder(this.system, run)
    builder.follow(run)
    this.last = { recording, builder }
    return builder
  }
}

function causalWords({ sim, words }: System): Pick<CausalRun, 'arrivalTimers' | 'requestFields'> {
  const arrivalTimers = new Set(words.arrivalTimers ?? ['workload'])
  if (words.requestFields === undefined) return { arrivalTimers }
  const { note, message } = words.requestFields
  const places = Object.entries(sim.words.fields ?? {}).flatMap(([code, names]) =>
    names.includes(note) ? [[code, names.indexOf(note)] as const] : [],
  )
  return { arrivalTimers, requestFields: { places: new Map(places), message } }
}
