// Answers the page's verbs with a session. The same host stands in the worker and, without one, in Node and tests.
// Whatever goes wrong behind a verb, there is a run to show afterwards and a sentence that says what happened.

import { defaultPlace, type RunDocument, readDocument, scenarioOf } from '../../document/document.ts'
import { type LinkReading, readRun } from '../../document/links/link.ts'
import type { Registry } from '../../document/registry.ts'
import { isRunTooLarge } from '../../engine/stateSize.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import type { Trouble } from '../run/words/trouble.ts'
import { troubleOf } from '../run/words/trouble.ts'
import { scenarioCard, simCard } from '../session/cards.ts'
import type { Kept } from '../session/kept.ts'
import { Session } from '../session/session.ts'
import { sessionWith } from '../session/sessionWith.ts'
import type { GallerySection, LabState } from '../session/state.ts'

/** What takes more than the session on show. */
interface HostVerbs {
  open(text: string, kept?: Kept | null, isApart?: boolean): void
  practise(task: string): void
  fetchSystems(): void
  gallery(): readonly GallerySection[]
}

/** The page can call every method of the session on show by its name. */
export type Verbs = Omit<Session, 'document' | 'state' | 'curtain' | 'open'> & HostVerbs
export type Verb = keyof Verbs
/** What the page is told. */
export type Told<V extends Verb> = Awaited<ReturnType<Verbs[V]>>
export type Call = { [V in Verb]: { readonly verb: V; readonly args: Parameters<Verbs[V]> } }[Verb]

export interface Answer {
  readonly value: unknown
  readonly state: LabState
  /** Why there is no value. */
  readonly problem?: string | undefined
}

export class Host {
  private readonly registry: Registry
  private session: Session | null = null
  private isApart = false

  constructor(registry: Registry) {
    this.registry = registry
  }

  async answer(call: Call): Promise<Answer> {
    if (call.verb === 'open') return this.open(...call.args)
    if (call.verb === 'fetchSystems') return this.fetchSystems()
    const session = await this.sessionNow()
    if (isHeldBack(session, call))
      return this.recover(session, { sentence: ANSWER_FIRST, original: '', isKept: true })
    try {
      return { value: await this.act(session, call), state: await stateOf(session) }
    } catch (error) {
      // A load test runs apart from the session, which is unharmed.
      if (call.verb === 'tryLoad' && isRunTooLarge(error))
        return { value: null, state: session.state, problem: error.message }
      const { verb, args } = call
      const reason = `${verb} cannot be computed: ${messageOf(error)}`
      return this.recover(session, troubleOf(reason, JSON.stringify(args)))
    }
  }

  private async open(text: string, kept: Kept | null = null, isApart = false): Promise<Answer> {
    const before = this.session
    try {
      const sims = await this.registry.of(text)
      const reading = await readRun(text, sims)
      if (reading.isUnread && before !== null) return this.keep(before, reading.problem ?? '', text)
      if (before !== null && !isApart && !this.isApart && canGoOn(before, reading)) before.open(reading, text)
      else this.session = (await resumed(sims, reading, text, kept)) ?? new Session(sims, reading, text)
      this.isApart = isApart
      return { value: null, state: await stateOf(this.session!) }
    } catch (error) {
      const reason = `this run cannot be opened: ${messageOf(error)}`
      return this.keep(before ?? (await this.begin()), reason, text)
    }
  }

  /** What was open stays open. */
  private keep(session: Session, reason: string, text: string): Promise<Answer> {
    this.session = session
    return this.recover(session, { ...troubleOf(reason, text), isKept: true })
  }

  /** Where none has been opened yet, one is begun; but a run that was opened meanwhile stays open. */
  private async sessionNow(): Promise<Session> {
    const begun = this.session ?? (await this.begin())
    this.session ??= begun
    return this.session
  }

  /** What opens without a wish. */
  private async begin(): Promise<Session> {
    const sims = await this.registry.of('')
    return sessionWith(sims, defaultPlace(sims))
  }

  private act(session: Session, call: Exclude<Call, { verb: 'open' | 'fetchSystems' }>): unknown {
    if (call.verb === 'gallery') return this.gallery()
    if (call.verb === 'practise') return this.practise(session, ...call.args)
    const verb = session[call.verb] as (...args: readonly unknown[]) => unknown
    return verb.apply(session, call.args)
  }

  private async practise(session: Session, task: string): Promise<void> {
    const { readingOf } = await import('../session/practice/practice.ts')
    const place = scenarioOf(await this.registry.of(session.document.scenario), session.document)
    session.open(await readingOf(place, task), task)
  }

  /** Other calls are answered meanwhile. A system that does not come is reported by the call that needs it. */
  private async fetchSystems(): Promise<Answer> {
    await this.registry.all().catch(() => {})
    return { value: null, state: (await this.sessionNow()).state }
  }

  /** An idle page asks for this in order to work offline, so it also fetches the chunk of the analysis tools. */
  private async gallery(): Promise<GallerySection[]> {
    const [sims] = await Promise.all([this.registry.all(), import('../run/charts/charts.ts').catch(() => {})])
    return sims.map((sim) => ({
      sim: simCard(sim),
      scenarios: sim.scenarios.filter(({ isRetired }) => isRetired !== true).map(scenarioCard),
    }))
  }

  /** The session is as it was before the call; if even that cannot be shown, it begins again. */
  private async recover(session: Session, trouble: Trouble): Promise<Answer> {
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

/** A lesson stays usable even if the steps for the user's own fault cannot be loaded or computed. */
async function stateOf(session: Session): Promise<LabState> {
  await session.explainExperiment().catch(() => {})
  return session.state
}

/** A handed run has a session of its own: no undo and no branch leads from it to the author's, or to another candidate's. */
function canGoOn(session: Session, { document }: LinkReading): boolean {
  const isHanded = session.state.isHanded || document.handout !== undefined
  return session.document.scenario === document.scenario && !isHanded
}

const ANSWER_FIRST = 'Answer the question first: until then the run stays as it was handed over.'

/** Verbs that would tell of the future, or change what the question is about. */
const AFTER_THE_ANSWER: readonly Verb[] = [
  'inject',
  'injectAll',
  'editInterventions',
  'setInterventions',
  'setSeed',
  'setLine',
  'setAtStart',
  'contrast',
  'compare',
  'practise',
  'export',
  'candidateFile',
  'script',
  'probe',
  'placing',
  'tryLoad',
]

function isHeldBack(session: Session, { verb, args }: Call): boolean {
  if (session.curtain === null || !AFTER_THE_ANSWER.includes(verb)) return false
  // What the story itself asks to be pressed leads to its question.
  return verb !== 'inject' || !isSameJson(args[0], session.state.press?.does)
}

/** The session that was kept, as it was left; null where there is none of this scenario, or another version kept it. */
async function resumed(
  sims: readonly Sim[],
  reading: LinkReading,
  text: string,
  kept: Kept | null,
): Promise<Session | null> {
  try {
    const documents =
      kept?.tree.versions.flatMap(({ branches }) => branches.map(({ document }) => document)) ?? []
    const isGood = (document: RunDocument) =>
      document.scenario === reading.document.scenario &&
      isSameJson(readDocument(document, sims), { document, problem: null })
    if (kept === null || ![...new Set(documents)].every(isGood)) return null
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
