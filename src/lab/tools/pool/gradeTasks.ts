// Grading tasks that run in a worker. Each task runs one trial, and the results are combined into a scorecard with
// links.

import type { Canvas } from '../../../design/canvas.ts'
import { designOf, designsOf } from '../../../design/support.ts'
import {
  findPlace,
  type Place,
  placeOf,
  type RunDocument,
  specOfRun,
  stockDocument,
  withCanvas,
  withTopology,
} from '../../../document/document.ts'
import { writeLink } from '../../../document/links/link.ts'
import { isRunTooLarge } from '../../../engine/stateSize.ts'
import { createWorld } from '../../../engine/world.ts'
import type { Grader, Submission, Trial, TrialResult } from '../../../kit/challenge/grader.ts'
import { isNotApplicable } from '../../../kit/challenge/score.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { applyLabels } from '../../run/words/labels.ts'
import type { GradedRequirement, GradeRequest, Scorecard } from '../grade/types.ts'
import type { Task } from './tasks.ts'

export type GradeTask = Extract<Task, { name: 'challenge' | 'trials' | 'trial' | 'scorecard' }>

export async function runGradeTask(sims: readonly Sim[], task: GradeTask): Promise<Result<unknown>> {
  const id = task.name === 'challenge' ? task.challenge : task.design.challenge
  const place = findPlace(sims, id)
  const grader = await place?.sim.challenges?.[place.scenario.id]?.()
  if (task.name === 'challenge') return { ok: true, value: grader?.brief ?? null }
  const successor = place?.scenario.interview?.successor
  if (successor) return { ok: false, error: `${id} is no longer graded; its successor is ${successor.id}` }
  if (place === null || grader === undefined) {
    const known = sims.flatMap(({ challenges = {} }) => Object.keys(challenges))
    return {
      ok: false,
      error: `${quoted(id)} has no challenge; try ${known.join(', ') || 'load/url-shortener'}`,
    }
  }
  const { followUp } = task.design
  const selected = followUp === undefined ? grader : grader.forFollowUp?.(followUp)
  if (selected === undefined) return { ok: false, error: `${id} has no follow-up ${quoted(followUp!)}` }
  if (task.design.design === undefined) await designsOf(place.sim)?.loadGrammars()
  const prepared = prepareOnce(place.sim, selected, task.design)
  if (!prepared.ok) return prepared
  const submission = prepared.value
  if (task.name === 'trials') return { ok: true, value: submission.trials.map(({ title }) => title) }
  if (task.name === 'trial') return runTrial(place, submission, submission.trials[task.index]!)
  return {
    ok: true,
    value: await writeScorecard(place, submission, task.results, await canvasFor(submission, task.design)),
  }
}

type Prepared = ReturnType<Grader['prepare']>

const latestSubmissions = new WeakMap<Sim, { readonly key: string; readonly prepared: Prepared }>()

/** Each trial is a task of its own, and would otherwise parse and compile the same design again. */
function prepareOnce(sim: Sim, grader: Grader, request: GradeRequest): Prepared {
  const key = JSON.stringify(request)
  if (latestSubmissions.get(sim)?.key !== key)
    latestSubmissions.set(sim, { key, prepared: grader.prepare(request.design ?? request.line ?? '') })
  return latestSubmissions.get(sim)!.prepared
}

/** A challenge can rename the users. It keeps the order of the components, which pairs their names. */
async function canvasFor(
  submission: Submission,
  { design, canvas }: GradeRequest,
): Promise<Canvas | undefined> {
  const graded = designOf(submission)!
  if (!design || !canvas) return canvas
  // A static import would make the tools of every system load the design layer.
  const { carryCanvas } = await import('../../../design/carryCanvas.ts')
  return carryCanvas(
    canvas,
    graded,
    new Map(design.components.map(({ name }, i) => [name, graded.components[i]!.name])),
  )
}

function createDocument(place: Place, submission: Submission, seed: string): RunDocument {
  return withTopology({ ...stockDocument(place), seed }, { design: designOf(submission)! })
}

function runTrial(place: Place, submission: Submission, trial: Trial): Result<TrialResult> {
  const document = createDocument(place, submission, trial.seed)
  try {
    return trial.run(createWorld(specOfRun(placeOf(place, document), document)))
  } catch (error) {
    if (isRunTooLarge(error)) return { ok: false, error: error.message }
    throw error
  }
}

async function writeScorecard(
  place: Place,
  submission: Submission,
  results: readonly TrialResult[],
  canvas: Canvas | undefined,
): Promise<Scorecard> {
  const { line, overrides, cost, trials } = submission
  const graded = placeOf(place, createDocument(place, submission, place.scenario.seed))
  const requirements = await Promise.all(
    applyLabels(graded, submission.score(results)).map(
      async ({ worst, ...score }): Promise<GradedRequirement> => {
        if (worst === null) return { ...score, watch: null }
        const document: RunDocument = {
          ...withCanvas(createDocument(place, submission, trials[worst.trial]!.seed), canvas),
          added: results[worst.trial]!.interventions,
          at: { us: worst.atUs, row: null },
        }
        const link = await writeLink(document, [place.sim])
        return { ...score, watch: { atMs: worst.atUs / 1000, link, document } }
      },
    ),
  )
  const applicable = requirements.filter((each) => !isNotApplicable(each))
  const others = requirements.length - applicable.length
  const met = applicable.filter(({ status }) => status === 'passed').length
  return {
    challenge: place.scenario.id,
    passed: met === applicable.length,
    summary: `${met} of ${applicable.length} requirements met${others > 0 ? `, ${others} not applicable` : ''}`,
    requirements,
    overrides,
    cost,
    line,
    design: designOf(submission)!,
    runs: trials.length,
  }
}
