// Executes search tasks. There is one host per worker, or one in the caller's thread for a local search.

import { checkCode } from '../../../document/code.ts'
import {
  findPlace,
  type RunDocument,
  scenarioOf,
  stockDocument,
  unknownScenario,
  withTopology,
} from '../../../document/document.ts'
import { writeLink } from '../../../document/links/link.ts'
import type { Registry } from '../../../document/registry.ts'
import { CODE_API_VERSION } from '../../../kit/code/program.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { pluralize } from '../../../kit/system/words.ts'
import type { Result } from '../../../kit/util/result.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { loadRandomDesigns } from '../batch/anyCluster.ts'
import { generateIncident } from '../diagnose/generate.ts'
import { generateQuestion } from '../questions/generate.ts'
import { runAttempt } from '../search/attempt.ts'
import { reportNothing } from '../search/effort.ts'
import { PREVIOUS_ATTEMPT } from '../search/exercise.ts'
import { findHiddenState } from '../search/hiddenState.ts'
import { type FailingRun, RunCrashed } from '../search/replay.ts'
import { reportFailure, reportSafer } from '../search/result.ts'
import { findSafer, type SaferSteps, toRecheckSpace } from '../search/safer.ts'
import { listDesignChanges } from '../search/saferDesigns.ts'
import { Shrinker } from '../search/shrink.ts'
import { createSpace, listOptions, type SearchSpace } from '../search/space.ts'
import { hasRequests } from '../search/traffic.ts'
import type { SearchProgress, SearchRequest } from '../search/types.ts'
import { runGradeTask } from './gradeTasks.ts'
import type { AttemptResult, SaferReply, Task, TaskReply } from './tasks.ts'

/** Events per slice of work, about 100 ms of real time. The slice size does not affect the result. */
const sliceEventsOf = ({ code }: Sim): number => (code ? 1_500 : 25_000)
const SLICE_TRIES = 150
const NOT_REPEATABLE =
  'A run failed once, but not when it was repeated. The protocol keeps state outside its nodes, such as in a closure.'
const NO_REQUESTS =
  'Nothing failed, but no client generates traffic, so the search is inconclusive. Add a client, or raise its request rate.'

interface Shrinking {
  readonly attempt: number
  readonly shrinker: Shrinker
  readonly steps: Generator<void>
}

interface Checking {
  readonly run: FailingRun
  readonly steps: SaferSteps
}

export class SearchHost {
  private readonly registry: Registry
  private current: { readonly request: SearchRequest; readonly space: Result<SearchSpace> } | null = null
  private shrinking: Shrinking | null = null
  private checking: Checking | null = null

  constructor(registry: Registry) {
    this.registry = registry
  }

  async run(task: Task): Promise<TaskReply> {
    let sims: readonly Sim[] = []
    try {
      sims = await loadSystem(this.registry, task)
      const result = await this.dispatch(sims, task)
      return result.ok ? { value: result.value } : { error: result.error, isBadRequest: true }
    } catch (error) {
      const link = error instanceof RunCrashed ? `\n${await writeLink(error.document, sims)}` : ''
      return { error: `${error instanceof Error ? error.message : error}${link}`, isBadRequest: false }
    }
  }

  private async dispatch(sims: readonly Sim[], task: Task): Promise<Result<unknown>> {
    if (task.name === 'options') return listOptions(sims, task.subject)
    if (task.name === 'incident') return generateIncident(sims, task)
    if (task.name === 'question') return generateQuestion(this.registry, task)
    if (task.name === 'submission') return readSubmission(sims, task.exercise, task.source)
    if (task.name === 'hiddenState') {
      const { document } = task.subject
      return { ok: true, value: findHiddenState(scenarioOf(sims, document), document) }
    }
    if (!('request' in task)) return runGradeTask(sims, task)
    const space = this.spaceOf(sims, task.request)
    if (!space.ok) return space
    const isNothingFound = task.name === 'result' && task.attempt === null && !task.isCancelled
    if (isNothingFound && !hasRequests(space.value)) return { ok: false, error: NO_REQUESTS }
    return { ok: true, value: await this.work(space.value, task) }
  }

  private async work(space: SearchSpace, task: Extract<Task, { request: SearchRequest }>): Promise<unknown> {
    switch (task.name) {
      case 'budget':
        return space.budget
      case 'attempts': {
        const { recheck, first, count } = task
        if (recheck === undefined) return runAttempts(space, first, count)
        const setup = { place: scenarioOf([space.sim], recheck.document), document: recheck.document }
        return runAttempts(toRecheckSpace(space, setup, recheck), first, count)
      }
      case 'shrink':
        // The user has already studied this run, so it is shown again as it is.
        if (space.sim.code && task.attempt === PREVIOUS_ATTEMPT) return null
        return shrinkSlice(this.shrinkingOf(space, task.attempt))
      case 'result': {
        if (task.attempt === null) return reportNothing(space, task.tried, task.isCancelled)
        const { shrinker } = this.shrinkingOf(space, task.attempt)
        const run = shrinker.finish()
        const steps = findSafer(space, run, await listDesignChanges(space.fixed), task.tried.events)
        this.shrinking = null
        this.checking = { run, steps }
        return reportFailure(space, run, task.tried)
      }
      case 'safer':
        return checkSlice(this.checking!, task.results)
    }
  }

  private spaceOf(sims: readonly Sim[], request: SearchRequest): Result<SearchSpace> {
    if (this.current === null || !isSameJson(this.current.request, request)) {
      this.current = { request, space: createSpace(sims, request) }
      this.shrinking = null
    }
    return this.current.space
  }

  /** Returns the shrinking state for an attempt. The attempt may have run in another worker, so it is rerun here. */
  private shrinkingOf(space: SearchSpace, attempt: number): Shrinking {
    if (this.shrinking?.attempt === attempt) return this.shrinking
    const run = runAttempt(space, attempt, { runs: 0, events: 0 })
    if (run === null) throw new Error(NOT_REPEATABLE)
    const shrinker = new Shrinker(space, run)
    this.shrinking = { attempt, shrinker, steps: shrinker.steps() }
    return this.shrinking
  }
}

function readSubmission(sims: readonly Sim[], exercise: string, source: string): Result<RunDocument> {
  const place = findPlace(sims, exercise)
  if (place === null) return { ok: false, error: unknownScenario(sims, exercise) }
  const code = checkCode(place.sim, { api: CODE_API_VERSION, source })
  return code.ok ? { ok: true, value: withTopology(stockDocument(place), { code: code.value }) } : code
}

async function loadSystem(registry: Registry, task: Task): Promise<readonly Sim[]> {
  if (task.name === 'incident') return registry.of(task.system)
  if (task.name === 'question') return []
  if (task.name === 'challenge') return registry.of(task.challenge)
  if (task.name === 'submission') return registry.of(task.exercise)
  if ('design' in task) return registry.of(task.design.challenge)
  const subject = 'subject' in task ? task.subject : task.request.subject
  if ('document' in subject) return registry.ofDocument(subject.document)
  const sims = await registry.of(subject.system)
  await loadRandomDesigns(sims)
  return sims
}

function runAttempts(space: SearchSpace, first: number, count: number): AttemptResult[] {
  const results: AttemptResult[] = []
  for (
    let events = 0;
    results.length < count && events < sliceEventsOf(space.sim) && results.at(-1)?.reached !== 'goal';
  ) {
    const meter = { runs: 0, events: 0 }
    const run = runAttempt(space, first + results.length, meter)
    const isGoal = run !== null && (space.goal.ids?.includes(run.failure.id) ?? true)
    results.push({ ...meter, reached: run === null ? null : isGoal ? 'goal' : 'fallback' })
    events += meter.events
  }
  return results
}

function shrinkSlice({ shrinker, steps }: Shrinking): SearchProgress | null {
  const tries = Math.max(
    1,
    Math.min(SLICE_TRIES, sliceEventsOf(shrinker.best.place.sim) / shrinker.best.events),
  )
  for (let i = 0; i < tries; i++) if (steps.next().done) return null
  const { moves, events } = shrinker.best
  const text = `Found a failure. Shrinking it: ${pluralize(moves.length, 'intervention')}, ${pluralize(events, 'event')}`
  return { phase: 'shrinking', share: shrinker.spentShare, text }
}

/**
 * Feeds `results` to the check of safer settings. Stops when all results are consumed, or when the check of one
 * candidate setting ends.
 */
async function checkSlice({ run, steps }: Checking, results: readonly AttemptResult[]): Promise<SaferReply> {
  let step = steps.next(results[0])
  for (let i = 1; i < results.length && !step.done && step.value.needs !== null; i++)
    step = steps.next(results[i])
  if (step.done) return { isDone: true, safer: step.value && (await reportSafer(step.value, run)) }
  const { needs, share, candidate } = step.value
  const text = `Checking a safer setting: candidate ${candidate}, ${Math.floor(100 * share)}%`
  return { isDone: false, progress: { phase: 'checking', share, text }, needs }
}
