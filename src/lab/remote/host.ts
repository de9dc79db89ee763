// Executes calls from the main thread against a session. The same host runs in the worker and, when there is no worker,
// directly in Node and in tests. If a call fails, the reply still contains a usable state and an error message.

import type { Board } from '../../design/canvas.ts'
import { checkCanvas } from '../../design/canvasSchema.ts'
import type { PageChoice } from '../../design/import/diagram.ts'
import type { Imported } from '../../design/import/imported.ts'
import { designsOf } from '../../design/support.ts'
import {
  defaultPlace,
  loadGrammarsFor,
  type RunDocument,
  readDocument,
  stockPlaceOf,
} from '../../document/document.ts'
import { checkRunnableDesign } from '../../document/line.ts'
import { type LinkReadResult, readRun } from '../../document/links/link.ts'
import { readSavedRun } from '../../document/links/savedRun.ts'
import { DESIGN_SCENARIO } from '../../document/links/stockLink.ts'
import type { Registry } from '../../document/registry.ts'
import { isRunTooLarge } from '../../engine/stateSize.ts'
import { listScenarios } from '../../kit/system/listed.ts'
import type { Sim } from '../../kit/system/sim.ts'
import type { TextReading } from '../../kit/topology/topology.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import type { InputProblem } from '../run/words/inputProblem.ts'
import { toInputProblem } from '../run/words/inputProblem.ts'
import { scenarioCard, simCard } from '../session/cards.ts'
import { createDefaultSession } from '../session/defaultSession.ts'
import { Session } from '../session/session.ts'
import type { GallerySection, LabState, OpenOptions } from '../session/state.ts'
import type { StoredSession } from '../session/storedSession.ts'
import { findHeldCode, type HeldCode } from './codeGate.ts'
import { emptyState } from './emptyState.ts'

export interface OpenRequest extends OpenOptions {
  /** The id of the session, if a new one starts. */
  readonly id: number
  readonly trusted?: readonly string[]
}

/** Calls that the host handles itself, because they replace the current session or need to load other systems. */
interface HostVerbs {
  /** If `trusted` is given and the run has other code, opens nothing and returns that code. */
  open(text: string, request: OpenRequest): HeldCode | null
  fetchSystems(): void
  importDesign(text: string, page?: PageChoice): TextReading<Imported>
  gallery(): readonly GallerySection[]
}

/** The calls that the page can make by name: the current session's methods plus the host's own. */
export type Verbs = Omit<Session, 'id' | 'document' | 'state' | 'curtain' | 'trouble' | 'open'> & HostVerbs
export type Verb = keyof Verbs
export type VerbResult<V extends Verb> = Awaited<ReturnType<Verbs[V]>>
export type Call = { [V in Verb]: { readonly verb: V; readonly args: Parameters<Verbs[V]> } }[Verb]

export interface Answer {
  readonly value: unknown
  readonly state: LabState
  readonly problem?: string | undefined
}

export class Host {
  private readonly registry: Registry
  private session: Session | null = null

  constructor(registry: Registry) {
    this.registry = registry
  }

  async answer(call: Call): Promise<Answer> {
    if (call.verb === 'open') return this.open(...call.args)
    if (call.verb === 'fetchSystems') return this.fetchSystems()
    const session = await this.sessionNow()
    if (isBlockedUntilAnswered(session, call))
      return this.recover(session, { sentence: ANSWER_FIRST, original: '', isKept: true })
    try {
      return { value: await this.act(session, call), state: await stateOf(session) }
    } catch (error) {
      // A load test runs outside the session, so the session needs no recovery.
      if (call.verb === 'tryLoad' && isRunTooLarge(error))
        return { value: null, state: session.state, problem: error.message }
      const { verb, args } = call
      const reason = `${verb} cannot be computed: ${messageOf(error)}`
      return this.recover(session, toInputProblem(reason, JSON.stringify(args)))
    }
  }

  private async open(text: string, request: OpenRequest): Promise<Answer> {
    const { id, kept = null, isApart, isDocument, isStored, foldsLiveChanges, board, trusted } = request
    const before = this.session
    try {
      const sims = await this.registry.of(text)
      const read = await readRun(text, sims)
      const reading = board ? await withBoard(sims, read.document, board) : read
      if (isStored && reading.isDamaged)
        return this.keep(before ?? (await this.begin()), reading.problem!, text, { isDamaged: true })
      if (reading.isUnread && before !== null) return this.keep(before, reading.problem ?? '', text)
      const isReused = before !== null && !isApart && !kept && canReuseSession(before, reading)
      const restored = isReused ? null : await restoreSession(sims, reading, text, kept)
      const held = trusted && !restored && findHeldCode(reading, trusted, before?.state.tree ?? null)
      if (held) return { value: held, state: before?.state ?? emptyState() }
      if (isReused) before.open(reading, text)
      else this.session = Object.assign(restored ?? new Session(sims, reading, text), { id })
      // What could be read of a document must neither replace it nor be saved beside it, until the user edits it.
      if (isDocument && !restored && reading.problem === null) this.session!.keep()
      if (foldsLiveChanges) this.session!.foldLiveChanges()
      return { value: null, state: await stateOf(this.session!) }
    } catch (error) {
      const reason = `this run cannot be opened: ${messageOf(error)}`
      return this.keep(before ?? (await this.begin()), reason, text)
    }
  }

  /** Reports a failed `open` and leaves the previous session open. */
  private keep(
    session: Session,
    reason: string,
    text: string,
    details: Partial<InputProblem> = {},
  ): Promise<Answer> {
    this.session = session
    return this.recover(session, { ...toInputProblem(reason, text), ...details, isKept: true })
  }

  /**
   * Returns the current session, creating the default session if there is none. If another session is opened while the
   * default session is loading, the newly opened session takes precedence.
   */
  private async sessionNow(): Promise<Session> {
    const begun = this.session ?? (await this.begin())
    this.session ??= begun
    return this.session
  }

  private async begin(): Promise<Session> {
    const sims = await this.registry.of('')
    return createDefaultSession(sims, defaultPlace(sims))
  }

  private act(session: Session, call: Exclude<Call, { verb: 'open' | 'fetchSystems' }>): unknown {
    if (call.verb === 'gallery') return this.gallery()
    if (call.verb === 'importDesign') return this.importDesign(...call.args)
    const verb = session[call.verb] as (...args: readonly unknown[]) => unknown
    return verb.apply(session, call.args)
  }

  /** A diagram can be pasted while any system is open, so the importer does not come from the session. */
  private async importDesign(text: string, page?: PageChoice): Promise<TextReading<Imported>> {
    const [sim] = await this.registry.of(DESIGN_SCENARIO)
    return designsOf(sim!)!.importDesign(text, page)
  }

  /**
   * Loads all systems without blocking other calls. If a system fails to load, the error is reported later by the call
   * that needs that system.
   */
  private async fetchSystems(): Promise<Answer> {
    await this.registry.all().catch(() => {})
    return { value: null, state: (await this.sessionNow()).state }
  }

  /**
   * Lists the gallery's sections. The page calls this when it is idle to prepare for offline use, so this method also
   * prefetches the analysis tools.
   */
  private async gallery(): Promise<GallerySection[]> {
    const [sims] = await Promise.all([this.registry.all(), import('../tools/pool/host.ts').catch(() => {})])
    return sims.map((sim) => ({
      sim: simCard(sim),
      scenarios: listScenarios(sim).map(scenarioCard),
    }))
  }

  /**
   * Reports an error on the session. A failed call leaves the session unchanged, but if the session's state cannot be
   * computed, this method falls back to a new default session.
   */
  private async recover(session: Session, trouble: InputProblem): Promise<Answer> {
    try {
      session.report(trouble)
      return { value: null, state: session.state, problem: trouble.sentence }
    } catch {
      this.session = await this.begin()
      this.session.report(trouble)
      return { value: null, state: this.session.state, problem: trouble.sentence }
    }
  }
}

/**
 * Returns the session's state, after adding lesson steps for the user's own faults. Errors in loading or computing
 * those steps are ignored, so that the lesson stays usable.
 */
async function stateOf(session: Session): Promise<LabState> {
  await session.explainExperiment().catch(() => {})
  await session.prepareComparison()
  await session.updateWork()
  return session.state
}

/**
 * True if the link can be opened in the existing session. It must not become an edit of the user's document. A handout
 * always gets its own session, so that a candidate cannot use undo or branches to see anyone else's run.
 */
function canReuseSession({ state }: Session, { document }: LinkReadResult): boolean {
  const isHanded = state.isHanded || document.handout !== undefined
  return state.scenario.id === document.scenario && !isHanded && state.work === null
}

function withBoard(sims: readonly Sim[], document: RunDocument, board: Board): Promise<LinkReadResult> {
  const canRun = checkRunnableDesign(stockPlaceOf(sims, document), board.design).ok
  const replaced = canRun ? { ...board, line: undefined, draft: null } : { draft: board }
  const run = JSON.stringify({
    ...document,
    ...replaced,
    startDesign: null,
    added: [],
    disabled: [],
    marks: [],
  })
  return readSavedRun(run, sims)
}

const ANSWER_FIRST = 'Answer the question first: until then the run stays as it was handed over.'

/**
 * Calls that are rejected until the question in a shared run is answered, because they would reveal later events or
 * change the run.
 */
const VERBS_BLOCKED_UNTIL_ANSWERED: readonly Verb[] = [
  'inject',
  'injectAll',
  'editInterventions',
  'setInterventions',
  'setSeed',
  'setLine',
  'setDesign',
  'setLoad',
  'setDraft',
  'setCode',
  'setAtStart',
  'contrast',
  'openTrial',
  'openRerun',
  'rerun',
  'compare',
  'practise',
  'export',
  'candidateFile',
  'script',
  'probe',
  'placing',
  'tryLoad',
]

function isBlockedUntilAnswered(session: Session, { verb, args }: Call): boolean {
  if (session.curtain === null || !VERBS_BLOCKED_UNTIL_ANSWERED.includes(verb)) return false
  // Allow the action that the story itself prompts for, because that action leads up to the question.
  return verb !== 'inject' || !isSameJson(args[0], session.state.press?.does)
}

/**
 * Restores a stored session. Returns null if there is none for this scenario, or if it was stored by another version of
 * Netsplit.
 */
async function restoreSession(
  sims: readonly Sim[],
  reading: LinkReadResult,
  text: string,
  kept: StoredSession | null,
): Promise<Session | null> {
  try {
    const branches = kept?.tree.versions.flatMap((version) => version.branches) ?? []
    const documents = branches.map(({ document }) => document)
    const canvases = branches.flatMap(({ canvas }) => canvas ?? [])
    await loadGrammarsFor(sims, reading.document.scenario, documents)
    const isGood = (document: RunDocument) =>
      document.scenario === reading.document.scenario &&
      isSameJson(readDocument(document, sims), { document, problem: null })
    if (kept === null || ![...new Set(documents)].every(isGood)) return null
    if (![...new Set(canvases)].every((canvas) => checkCanvas(canvas).ok)) return null
    const session = new Session(sims, reading, text, kept)
    await session.seeAs(kept.seenBy)
    return session
  } catch {
    return null
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
