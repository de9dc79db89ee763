// The session's commands and queries on its cluster, design or code. `Lab` documents each of them.

import { type Board, type Canvas, EMPTY_CANVAS } from '../../design/canvas.ts'
import { checkCanvas } from '../../design/canvasSchema.ts'
import type { Design } from '../../design/design.ts'
import type { DesignModel } from '../../design/model.ts'
import { type DesignSupport, designsOf, resolveRunningDesign } from '../../design/support.ts'
import { isDesignText } from '../../design/text/detect.ts'
import type { ParsedBoard } from '../../design/text/parse.ts'
import { checkCode } from '../../document/code.ts'
import { stockPlaceOf } from '../../document/document.ts'
import { checkDraft } from '../../document/draft.ts'
import {
  checkRunnableDesign,
  findRefusal,
  linePart,
  lineProblem,
  type TopologyPart,
} from '../../document/line.ts'
import type { ChallengeBrief } from '../../kit/challenge/brief.ts'
import type { Grader } from '../../kit/challenge/grader.ts'
import type { PricedDesign } from '../../kit/challenge/score.ts'
import { CODE_API_VERSION, type CodeProblem } from '../../kit/code/program.ts'
import { LATEST_GRAMMAR } from '../../kit/topology/grammar.ts'
import type { Refusal, TextReading } from '../../kit/topology/topology.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import { topologyRecipe, withLiveChangesFolded } from '../run/document/recipes.ts'
import type { Target } from '../run/timeline/seek.ts'
import type { Step } from './branches.ts'
import { SessionEditor } from './editor.ts'
import type { DesignEdit, LineEdit, LineProblem, LoadEdit } from './state.ts'
import { applyRenamesToStory } from './story/renames.ts'
import { type DraftEdit, isSameCanvas, MAIN } from './tree.ts'

const CHANGE_LOAD = 'Change the load'

export abstract class TopologyEditor extends SessionEditor {
  abstract seek(target: Target): void
  protected abstract refuse(reason: string, original: string): void
  protected abstract refuseAction(reason: string): void

  /** Asynchronous only for a design, whose readers are loaded on demand. */
  setLine(line: string, edit: LineEdit = {}): void | Promise<void> {
    if (this.designs) return this.setDesignText(line, edit)
    const place = stockPlaceOf(this.sims, this.document)
    const problem = lineProblem(place, line, LATEST_GRAMMAR)
    if (problem !== null) return this.refuse(problem, line)
    this.setTopology(linePart(place, line, LATEST_GRAMMAR), edit)
  }

  setDesign(design: Design, edit: DesignEdit = {}): void | Promise<void> {
    const checked = checkRunnableDesign(this.recording.place, design)
    if (!checked.ok) return this.refuse(checked.error, JSON.stringify(design ?? null))
    const canvas = checkCanvas(edit.canvas ?? this.branches.canvas)
    if (!canvas.ok) return this.refuse(canvas.error, JSON.stringify(edit.canvas))
    const step = { title: 'Change the design', ...edit }
    if (isSameJson(checked.value, this.recording.place.scenario.design)) this.draw(step, canvas.value, null)
    else if (edit.isLive) return this.setLiveDesign(checked.value, step, canvas.value)
    else this.setTopology({ design: checked.value }, step, canvas.value)
  }

  async setLoad(value: number, { flow = null, isContinued = false }: LoadEdit = {}): Promise<void> {
    const { planLoadChange } = await import('./liveChanges.ts')
    const { recording, branches } = this
    const planned = recording.fullAt(this.playhead) ?? planLoadChange(recording, this.world(), value, flow)
    if (typeof planned === 'string') return this.refuseAction(planned)
    if (isContinued && branches.continueEdit(CHANGE_LOAD, planned.document)) this.computeEdit()
    else this.edit(CHANGE_LOAD, () => planned.document as never)
    this.standOn(planned.focus!)
  }

  /** Runs the latest design and load from the start. A story, or a run as a candidate received it, keeps its timing. */
  foldLiveChanges(): void {
    const { branches, document } = this
    if (branches.story !== null || (branches.isHanded && branches.current.id === MAIN)) return
    const folded = withLiveChangesFolded(stockPlaceOf(this.sims, document), document)
    if (folded === document) return
    branches.replaceRun(folded)
    this.recompute({ row: -1, us: 0 })
  }

  setCode(source: string): void {
    const code = checkCode(this.recording.place.sim, { api: CODE_API_VERSION, source })
    if (!code.ok) return this.refuse(code.error, '')
    if (this.document.added.length === 0) this.seek({ to: 'opening' })
    if (source !== this.recording.place.sim.code!.program.source)
      this.setTopology({ code: code.value }, { title: 'Change the code' })
  }

  checkSource(source: string): CodeProblem | null {
    return this.recording.place.sim.code?.withSource(source).code?.program.problem ?? null
  }

  setCanvas(canvas: Canvas, step: Step = { title: 'Change the drawing' }): void {
    const checked = checkCanvas(canvas)
    if (!checked.ok) return this.refuse(checked.error, JSON.stringify(canvas ?? null))
    this.draw(step, checked.value, this.branches.draft)
  }

  setDraft(draft: DraftEdit, step: Step): void {
    const checked = checkDraft(this.recording.place, draft.content)
    if (!checked.ok) return this.refuse(checked.error, JSON.stringify(draft.content))
    this.draw(step, this.branches.canvas, { ...draft, content: checked.value })
  }

  checkLine(line: string): LineProblem | null | Promise<LineProblem | null> {
    if (this.designs) return this.checkDesignText(line).then(toLineProblem)
    return toLineProblem(findRefusal(this.recording.place.sim, line, LATEST_GRAMMAR))
  }

  describeDesign(design?: Design): DesignModel | null {
    const described = design ?? resolveRunningDesign(this.recording.place)
    return described && (this.designs?.describe(described) ?? null)
  }

  async resolveDesign(text: string): Promise<TextReading<Design>> {
    const { designs } = this
    if (designs === undefined) return { ok: false, error: 'This system has no designs', from: 0, to: 0 }
    if (isDesignText(text)) {
      const parsed = await this.readBoard(text)
      return parsed.ok ? { ok: true, value: parsed.value.design } : parsed
    }
    await designs.loadGrammars()
    return designs.resolve(text)
  }

  async challenge(id?: string): Promise<ChallengeBrief | null> {
    return (await this.loadGrader(id))?.brief ?? null
  }

  listChallenges(): Pick<ChallengeBrief, 'id' | 'title'>[] {
    const { scenarios, challenges = {} } = this.recording.place.sim
    return scenarios.filter(({ id }) => id in challenges).map(({ id, title }) => ({ id, title }))
  }

  async priceDesign(submitted: Design): Promise<PricedDesign | null> {
    const submission = (await this.loadGrader())?.prepare(submitted)
    if (!submission?.ok) return null
    const { cost, line, design, overrides } = submission.value
    return { ...cost, line, design, overrides }
  }

  private get designs(): DesignSupport | undefined {
    return designsOf(this.recording.place.sim)
  }

  /** Design text is read without the importers, which are a large download. */
  private async readBoard(text: string): Promise<TextReading<Board & Partial<ParsedBoard>>> {
    if (isDesignText(text)) return (await import('../../design/text/parse.ts')).parseBoard(text)
    const imported = await this.designs!.importDesign(text)
    return imported.ok ? { ok: true, value: imported.value.board } : imported
  }

  private async checkDesignText(text: string): Promise<Refusal | null> {
    const parsed = await this.readBoard(text)
    if (!parsed.ok) return parsed
    const { design, spans } = parsed.value
    const { problem } = this.designs!.describe(design)
    const { locate } = await import('../../design/text/parse.ts')
    return problem && { ...problem, ...(spans && locate(spans, problem)) }
  }

  private async setDesignText(text: string, edit: LineEdit): Promise<void> {
    const parsed = await this.readBoard(text)
    if (!parsed.ok) return this.refuse(parsed.error, text)
    const { design, canvas } = parsed.value
    // `LabState.line` omits the canvas, so text without one must not erase the drawing.
    await this.setDesign(design, isSameJson(canvas, EMPTY_CANVAS) ? edit : { ...edit, canvas })
  }

  private draw(step: Step, canvas: Canvas, draft: DraftEdit | null): void {
    const { branches } = this
    if (isSameCanvas(canvas, branches.canvas) && isSameJson(draft, branches.draft)) return
    branches.draw(step, canvas, draft)
    branches.markAsDocument()
    this.shown = null
  }

  private async setLiveDesign(design: Design, step: DesignEdit & Step, canvas: Canvas): Promise<void> {
    const { planDesignChange } = await import('./liveChanges.ts')
    const { recording, branches, playhead } = this
    const isRunning = !step.isUnrelated && playhead.us > 0 && recording.fullAt(playhead) === null
    const planned = isRunning ? planDesignChange(recording, this.world(), design) : null
    if (planned === null) {
      // After an edit the run is replayed up to the playhead, which is slow if that is far into the run.
      this.seek({ to: 'opening' })
      return this.setTopology({ design }, step, canvas)
    }
    const restart = topologyRecipe(stockPlaceOf(this.sims, this.document), { design })
    branches.editTopology(step.title, playhead, () => planned.document as never, { canvas }, restart)
    this.computeEdit()
    branches.markAsDocument()
    if (planned.focus !== null) this.standOn(planned.focus)
  }

  /** Interventions on nodes that no longer exist are dropped. */
  private setTopology(part: TopologyPart, edit: LineEdit, canvas?: Canvas): void {
    const { title = 'Change the system', renamed = {} } = edit
    const { branches, playhead } = this
    const isAtOpening = playhead.row === this.recording.telling.openingRow
    const recipe = topologyRecipe(stockPlaceOf(this.sims, this.document), part, renamed, edit.isUnrelated)
    if (!branches.editTopology(title, playhead, recipe, canvas ? { canvas } : {}))
      return this.draw({ title }, canvas ?? branches.canvas, null)
    if (branches.story !== null && !branches.isHanded)
      branches.tell(applyRenamesToStory(branches.story, renamed), null)
    this.computeEdit()
    // Code is saved as it is typed, in a document of its own.
    if (part.code === undefined) branches.markAsDocument()
    if (!isAtOpening) return
    this.seek({ to: 'opening' })
    branches.arrivedAt(this.playhead)
  }

  private loadGrader(id?: string): Promise<Grader> | undefined {
    const { sim, scenario } = this.recording.place
    return sim.challenges?.[id ?? scenario.id]?.()
  }
}

function toLineProblem(refusal: Refusal | null): LineProblem | null {
  if (refusal === null) return null
  const { ok: _, ...problem } = refusal
  return problem
}
