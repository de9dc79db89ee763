// A session's entry point for "What happened": the account, its reruns, request traces, "Why?", and the steps of a
// lesson or story that are made from the account. The module is loaded on first use.

import type { OwnStory } from '../../document/ownStory.ts'
import { MAX_RUN_TIME_US } from '../../document/schema.ts'
import { STORY_LIMITS } from '../../document/storyLimits.ts'
import type { RequestReport, RequestSelector, Vitals } from '../../kit/pictures/requestPicture.ts'
import type { Sandbox } from '../../kit/sandbox/sandbox.ts'
import { AccountBuilder } from '../explain/account/account.ts'
import { findFixedUntilUs, listVariants, type Variant } from '../explain/account/changes.ts'
import {
  type Account,
  type ActionAccount,
  isAction,
  listLines,
  type Moment,
  type RerunTable,
  selectLines,
} from '../explain/account/picture.ts'
import { Reruns } from '../explain/account/reruns.ts'
import { formatSummary } from '../explain/account/sentences.ts'
import { loadSystem, type System } from '../explain/account/system.ts'
import { listSteps } from '../explain/account/text.ts'
import { withReruns } from '../explain/account/totals.ts'
import { annotate, reportRequest, reportVitals } from '../explain/request/report.ts'
import { type Chain, type WhyQuery, whyOf } from '../explain/why/why.ts'
import type { Experiment, OwnActions } from '../run/document/experiment.ts'
import { Recording } from '../run/recording/recording.ts'
import type { CausalRun } from '../run/timeline/causes.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import { applyLabels } from '../run/words/labels.ts'
import { loadSandbox } from './sandbox/controls.ts'
import { listSettingVariants } from './sandbox/settingVariant.ts'
import { findFirstFaultUs } from './sandbox/sides.ts'
import { shorten, toStep } from './story/captions.ts'
import { momentAt } from './story/customStory.ts'

/** Next looks for a key event in steps of this length, up to the limit. */
const LOOKAHEAD_STEP_US = 1_000_000
const MAX_LOOKAHEAD_US = 5_000_000

export class Explainer {
  private readonly system: System
  private readonly sandbox: Sandbox
  private readonly builder: AccountBuilder
  private latest: {
    recording: Recording
    actionCount: number
    reruns: Reruns
  } | null = null

  private constructor(system: System, sandbox: Sandbox, recording: Recording) {
    this.system = system
    this.sandbox = sandbox
    this.builder = new AccountBuilder(system, recording)
  }

  static async load(recording: Recording): Promise<Explainer> {
    const { sim } = recording.place
    return new Explainer(await loadSystem(sim), await loadSandbox(sim), recording)
  }

  account(recording: Recording, playhead: Playhead, hasReruns = false): Account {
    const account = this.builder.follow(recording).build(playhead)
    const table = hasReruns
      ? this.rerunsFor(recording, playhead).reruns.advance(playhead, Number.POSITIVE_INFINITY)
      : null
    return applyLabels(recording.place, table ? withReruns(account, table) : account)
  }

  /** Runs a slice of the reruns. Returns their table once they have all reached the playhead. */
  rerun(recording: Recording, playhead: Playhead, maxEvents: number): RerunTable | null {
    return applyLabels(
      recording.place,
      this.rerunsFor(recording, playhead).reruns.advance(playhead, maxEvents),
    )
  }

  /** The run behind a row of the table. */
  variant(recording: Recording, playhead: Playhead, index: number): Variant | undefined {
    const { reruns } = this.rerunsFor(recording, playhead)
    // Which setting has a row depends on the results.
    if (index >= reruns.shown.length) reruns.advance(playhead, Number.POSITIVE_INFINITY)
    return reruns.shown[index]
  }

  /** The next or previous line of the account. Null if there is none, or if the next is far away or after `limitUs`. */
  findLine(recording: Recording, from: Playhead, step: 1 | -1, limitUs = MAX_RUN_TIME_US): Moment | null {
    const listUntil = (playhead: Playhead) => listLines(this.builder.follow(recording).build(playhead))
    const compare = ({ row, atUs }: Moment) => row - from.row || atUs - from.us
    if (step === -1) return listUntil(from).findLast((line) => compare(line) < 0) ?? null
    for (let aheadUs = LOOKAHEAD_STEP_US; aheadUs <= MAX_LOOKAHEAD_US; aheadUs += LOOKAHEAD_STEP_US) {
      const until = recording.seek({ us: Math.min(from.us + aheadUs, limitUs) }, from)
      const line = listUntil(until).find((each) => compare(each) > 0)
      if (line !== undefined) return line
    }
    return null
  }

  request(recording: Recording, which: RequestSelector, until: Playhead): RequestReport {
    const report = reportRequest(this.system, recording, which, until)
    const request =
      report.request && annotate(recording, report.request, this.builder.follow(recording).build(until))
    return applyLabels(recording.place, { ...report, request })
  }

  vitals(recording: Recording, playhead: Playhead): Vitals | null {
    return applyLabels(recording.place, reportVitals(this.system, recording, playhead))
  }

  why(recording: Recording, asked: WhyQuery, playhead: Playhead): Chain {
    const run = { ...recording.causal(), ...causalWords(this.system) }
    const listEvidence = (row: number) => this.builder.follow(recording).listEvidenceAt(row)
    return whyOf(recording.narrated(), run, recording.timeline, asked, playhead.row, listEvidence)
  }

  /** Builds lesson steps from what followed the user's own actions, except for what the story tells itself. */
  experiment(recording: Recording, { ids, untilUs }: OwnActions): Experiment {
    // Looking ahead in the run itself would move its end, which links refer to.
    const ahead = new Recording(recording.place, recording.document, recording)
    const end = ahead.seek({ us: untilUs }, { row: -1, us: 0 })
    const account = this.account(ahead, end)
    const lines = listLines(account)
    const isOwn = (action: ActionAccount) => action.ids.some((id) => ids.includes(id))
    const first = lines.findIndex((line) => isAction(line) && isOwn(line))
    const isTold = (row: number) => recording.telling.beats.some((beat) => beat.row === row)
    const news = lines.slice(Math.max(0, first)).filter((line) => {
      if (!isAction(line)) return line.tone === 'harm' || line.tone === 'stuck' || !isTold(line.row)
      return isOwn(line) || (line.kind !== 'tell' && line.kind !== 'align' && !isTold(line.row))
    })
    const closing = { row: end.row, atUs: end.us, text: formatSummary(account.summary) }
    return {
      steps: listSteps([...news.map(toStep), closing]).map(({ text, ...place }) => ({ ...place, say: text })),
      untilUs,
    }
  }

  /** Converts the account into a story. Returns null if there were no actions. Lines beyond the step limit go into the notes. */
  story(recording: Recording, playhead: Playhead): OwnStory | null {
    const account = this.account(recording, playhead)
    if (account.actions.length === 0) return null
    const lines = listSteps(selectLines(account).map(toStep))
    const steps = lines.slice(0, STORY_LIMITS.steps).map(({ row, atUs, text }) => ({
      at: momentAt(recording.timeline.trace, { row, us: atUs }),
      say: shorten(text, STORY_LIMITS.sentence),
      notes: '',
    }))
    const rest = lines.slice(STORY_LIMITS.steps).map(({ text }) => text)
    const notes =
      rest.length === 0 ? '' : ['After the last step:', ...rest].join('\n').slice(0, STORY_LIMITS.notes)
    const learnt = shorten(formatSummary(account.summary), STORY_LIMITS.sentence)
    return { title: 'What happened', steps, question: null, learnt, notes }
  }

  private rerunsFor(recording: Recording, playhead: Playhead) {
    const actionCount = recording.timeline.spec.interventions.filter(({ atUs }) => atUs <= playhead.us).length
    if (this.latest?.recording !== recording || this.latest.actionCount !== actionCount) {
      const changes = listVariants(this.system, recording, playhead.us)
      const hasSetting = changes.length > 0 && findFixedUntilUs(recording, playhead.us) === null
      const setting = hasSetting ? listSettingVariants(this.sandbox, recording, playhead) : []
      const firstFaultUs = findFirstFaultUs(recording, playhead) ?? 0
      this.latest = {
        recording,
        actionCount,
        reruns: new Reruns(recording, changes.concat(setting), firstFaultUs),
      }
    }
    return this.latest
  }
}

function causalWords({ sim, hooks }: System): Pick<CausalRun, 'arrivalTimers' | 'requestFields'> {
  const arrivalTimers = new Set(hooks.arrivalTimers ?? ['workload'])
  if (hooks.requestFields === undefined) return { arrivalTimers }
  const { note, message } = hooks.requestFields
  const places = Object.entries(sim.words.fields ?? {}).flatMap(([code, names]) =>
    names.includes(note) ? [[code, names.indexOf(note)] as const] : [],
  )
  return { arrivalTimers, requestFields: { places: new Map(places), message } }
}
