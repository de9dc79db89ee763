// Grades a design against a challenge: applies the conditions, checks the wiring, lists the runs, and scores their
// results.

import type {
  Cost,
  Grader,
  Measurement,
  Result,
  ScoredRequirement,
  Submission,
  TextReading,
  Trial,
  TrialResult,
} from '../../../src/design/index.ts'
import { formatThousands, type Scenario, type World } from '../../../src/kit/index.ts'
import { findFlow } from './actionFlows.ts'
import {
  describeBudget,
  describeJob,
  describeLimit,
  describeRequirement,
  formatMeasured,
  writeBrief,
} from './brief.ts'
import type { Challenge, Drill, Limit, Requirement } from './challenge.ts'
import { priceDesign } from './cost.ts'
import { runDrill } from './drill.ts'
import { countTargets } from './faults.ts'
import { findBrokenFlow } from './flowRules.ts'
import { measure } from './metrics.ts'
import { type GradedDesign, selectComponents } from './roles.ts'
import { findBrokenRoute } from './routes.ts'
import { TooManyEvents } from './run.ts'
import { submitDesign, submitText } from './submit.ts'

const SEEDS = 3
const UNMEASURED = {
  measured: null,
  required: null,
  metric: null,
  drill: null,
  seed: null,
  method: null,
  explanation: null,
  component: null,
  worst: null,
}

interface DrillTrial extends Trial {
  readonly requirement: Requirement
}

export function createGrader(challenge: Challenge, scenario: Scenario): Grader {
  return { brief: writeBrief(challenge, scenario), prepare: (design) => prepare(challenge, design) }
}

function prepare(challenge: Challenge, design: string | object): TextReading<Submission> {
  const submitted =
    typeof design === 'string' ? submitText(challenge, design) : submitDesign(challenge, design)
  if (!submitted.ok) return submitted
  const { wired, ...conditioned } = submitted.value
  const graded: GradedDesign = { ...wired, challenge }
  const brokenRoute = challenge.flows ? findBrokenFlow(graded, challenge.flows) : findBrokenRoute(graded)
  const trials =
    brokenRoute === null ? challenge.requirements.flatMap((each) => listTrials(graded, each)) : []
  const cost = priceDesign(graded)
  const score = (results: readonly TrialResult[]): ScoredRequirement[] => [
    {
      ...UNMEASURED,
      ...describeJob(challenge),
      status: brokenRoute === null ? 'passed' : 'failed',
      explanation: brokenRoute,
    },
    ...challenge.requirements.map(
      (each): ScoredRequirement =>
        brokenRoute === null
          ? scoreRequirement(graded, each, trials, results)
          : { ...UNMEASURED, ...describeRequirement(each), status: 'skipped' },
    ),
    scoreBudget(challenge, cost),
  ]
  return { ok: true, value: { ...conditioned, cost, trials, score } }
}

/**
 * Lists the runs for a requirement. Each fault target gets at least one run. The drill is skipped if the design has
 * nothing that the drill's faults could target.
 */
function listTrials(graded: GradedDesign, requirement: Requirement): DrillTrial[] {
  const { title, drill } = requirement
  const targets = drill.faults
    .filter((fault) => !fault.isBackground)
    .map((fault) => countTargets(graded, fault))
  const count = targets.length > 0 && Math.max(...targets) === 0 ? 0 : Math.max(SEEDS, ...targets)
  return Array.from({ length: count }, (_, turn) => ({
    requirement,
    title,
    seed: String(turn + 1),
    run: (world) => runTrial(graded, requirement, turn, world),
  }))
}

function runTrial(
  graded: GradedDesign,
  { title, drill, limits }: Requirement,
  turn: number,
  world: World,
): Result<TrialResult> {
  try {
    const drilled = runDrill(
      graded,
      drill,
      turn,
      world,
      limits.some(({ metric }) => metric === 'unanswered'),
    )
    const { interventions, samples } = drilled.run
    const measurements = limits.map((limit) => measure(drilled, limit))
    const startUs = (drilled.strikes[0] ?? samples[0]!).atUs + 1
    return { ok: true, value: { interventions, startUs, measurements } }
  } catch (error) {
    if (!(error instanceof TooManyEvents)) throw error
    return {
      ok: false,
      error: `${title}: this design sends too many messages to be graded. Check for very frequent health checks or retries`,
    }
  }
}

/** The amount by which the measurement misses the limit. The result is positive only if the limit is missed. */
function excessOf(limit: Limit, { value }: Measurement): number {
  return value === null ? Number.MAX_VALUE : 'max' in limit ? value - limit.max : limit.min - value
}

function scoreRequirement(
  graded: GradedDesign,
  requirement: Requirement,
  trials: readonly DrillTrial[],
  results: readonly TrialResult[],
): ScoredRequirement {
  const { id, title, drill, limits } = requirement
  const common = {
    ...UNMEASURED,
    ...describeRequirement(requirement),
    drill: { id, title, text: drill.text },
  }
  const own = trials.flatMap((trial, i) => (trial.requirement === requirement ? i : []))
  if (own.length === 0)
    return {
      ...common,
      status: 'passed',
      explanation: `${explainExemption(graded, drill)}, so this drill does not apply.`,
    }
  const worstRuns = limits.map((limit, index) =>
    own
      .map((trial) => ({ limit, trial, ...results[trial]!.measurements[index]! }))
      .reduce((a, b) => (excessOf(limit, b) > excessOf(limit, a) ? b : a)),
  )
  const missed = worstRuns.find((each) => excessOf(each.limit, each) > 0)
  const { limit, trial, value, atUs, method, explanation, component, steps } = missed ?? worstRuns[0]!
  return {
    ...common,
    status: missed ? 'failed' : 'passed',
    metric: limit.metric,
    measured: value === null ? null : { value, text: formatMeasured(limit, value) },
    required: describeLimit(limit),
    seed: trials[trial]!.seed,
    method,
    ...(missed && { explanation, component }),
    ...(missed && steps && { steps }),
    worst: { trial, atUs: missed ? atUs : results[trial]!.startUs },
  }
}

function explainExemption(graded: GradedDesign, { faults }: Drill): string {
  const { target, action } = faults.flatMap((fault) => ('target' in fault ? fault : []))[0]!
  const flow = action && findFlow(graded.design, action)
  const components = selectComponents(graded, target)
  const used = components.find(({ name }) => flow?.hops.some(({ to }) => to === name) ?? true)
  if (used) return `${used.name} is a managed, replicated service`
  const noun = typeof target === 'string' ? target : target.name
  return components.length > 0
    ? `“${flow!.name}” uses no ${noun}`
    : `The design has no ${noun === 'log' ? 'log such as Kafka' : noun}`
}

function scoreBudget(challenge: Challenge, { total, limit, items }: Cost): ScoredRequirement {
  const [largest] = [...items].sort((a, b) => b.cost - a.cost)
  return {
    ...UNMEASURED,
    ...describeBudget(challenge),
    status: total > limit ? 'failed' : 'passed',
    metric: 'cost',
    measured: { value: total, text: `${formatThousands(total)} units` },
    required: { value: limit, text: `at most ${formatThousands(limit)} units` },
    ...(total > limit && {
      explanation: `The largest item is ${largest!.component}, at ${formatThousands(largest!.cost)} units.`,
      component: largest!.component,
    }),
  }
}
