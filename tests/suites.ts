// The files of the three suites: `npm test`, LONG=1 (as in CI) and NIGHTLY=1. A file that the command line names always runs.

import { BaseSequencer, parseCLI, type TestSpecification } from 'vitest/node'
import { IS_LONG } from './effort.ts'

const EVERY_FILE = ['tests/**/*.test.{ts,tsx}']

/** What `npm test` runs, less `SLOW_FILES`. */
const QUICK_FILES: readonly string[] = [
  // Static checks
  'tests/{architecture,catalog,dataDriven,determinism,suites}.test.ts',
  'tests/docs/pages.test.ts',
  // Module tests, which include the fingerprints and the stored formats
  'tests/{engine,check,kit,design,document,lab,ui,cli,sims,outcome,paper,questions}/**/*.test.{ts,tsx}',
  // The core lessons on their own seeds, and fixed bugs of the account
  'tests/stories/core.test.ts',
  'tests/experiments/regressions.test.ts',
]

/**
 * LONG=1 adds these. A file belongs here if `npm test` lists it as over its budget, unless it pins fingerprints or released
 * formats, or is the main test of its module. The order is roughly slowest first.
 */
export const SLOW_FILES: readonly string[] = [
  'tests/sims/load/grade/verdicts.test.ts',
  'tests/lab/tools/search/search.test.ts',
  'tests/sims/load/grade/challenges.test.ts',
  'tests/lab/tools/search/walkthrough.test.ts',
  'tests/design/import/properties.test.ts',
  'tests/lab/scenarios.test.ts',
  'tests/lab/laws.test.ts',
  'tests/lab/run/window.test.ts',
  'tests/cli/break.test.ts',
  'tests/sims/scenarios.test.ts',
  'tests/lab/tools/diagnose/cases.test.ts',
  'tests/lab/run/document/contrast.test.ts',
  'tests/cli/design.test.ts',
  'tests/sims/load/grade/guides.test.ts',
  'tests/sims/load/grade/hints.test.ts',
  'tests/lab/session/live.test.ts',
  'tests/sims/load/products/behavior.test.ts',
  'tests/sims/load/lessons/shop.test.ts',
  'tests/lab/session/sandbox/triggers.test.ts',
  'tests/questions/overload.test.ts',
  'tests/lab/session/examples.test.ts',
  'tests/questions/caching.test.ts',
  'tests/design/onDemand.test.ts',
  'tests/outcome/summaries.test.ts',
  'tests/lab/explain/localView/localView.test.ts',
  'tests/lab/manual/property.test.ts',
  'tests/sims/load/compile/live.test.ts',
  'tests/kit/chaos/chaos.test.ts',
  'tests/sims/load/model/logShipping.test.ts',
  'tests/ui/flow/live.test.ts',
  'tests/ui/actionViews.test.ts',
  'tests/sims/load/measure/account.test.ts',
  'tests/sims/code/exercises/walkthrough.test.ts',
  'tests/lab/run/frame/decisions.test.ts',
  'tests/lab/session/until/until.test.ts',
  'tests/kit/cluster/runs.test.ts',
  'tests/lab/session/sandbox/sandbox.test.ts',
  'tests/cli/code.test.ts',
  'tests/sims/load/compile/freeText.test.ts',
  'tests/engine/stateSize.test.ts',
  'tests/lab/tools/batch/sweepLinks.test.ts',
  'tests/outcome/stores.test.ts',
  'tests/outcome/incidents.test.ts',
  'tests/sims/sweep.test.ts',
  'tests/sims/load/grade/shortcuts.test.ts',
  'tests/sims/load/measure/advice.test.ts',
  'tests/cli/process.test.ts',
  'tests/lab/explain/export/file.test.ts',
  'tests/sims/load/compile/databases.test.ts',
  'tests/sims/load/products/failover.test.ts',
  'tests/sims/load/model/requestFlows/random.test.ts',
  'tests/design/text/properties.test.ts',
  'tests/sims/typedLines.test.ts',
  'tests/sims/load/model/actions/operations.test.ts',
  'tests/sims/multileader/convergence.test.ts',
  'tests/lab/session/sandbox/comparison.test.ts',
  'tests/sims/paxos/search.test.ts',
  'tests/check/isolationLevels.test.ts',
  'tests/sims/load/randomDesigns.test.ts',
  'tests/sims/load/model/backups/recount.test.ts',
  'tests/sims/load/compile/databaseSandbox.test.ts',
  'tests/sims/transactions/crashPoints.test.ts',
  'tests/lab/tools/diagnose/incident.test.ts',
  'tests/ui/stage/layout.test.ts',
  'tests/sims/load/model/kafka/brokers.test.ts',
  'tests/cli/grade.test.ts',
  'tests/lab/tools/search/workers.test.ts',
  'tests/outcome/databases.test.ts',
  'tests/cli/open.test.ts',
  'tests/check/causalCheckers.test.ts',
  'tests/lab/session/design.test.ts',
  'tests/lab/explain/why/causes.test.ts',
  'tests/sims/transactions/threePhase.test.ts',
  'tests/kit/cluster/text.test.ts',
  'tests/lab/session/trials.test.ts',
  'tests/sims/load/model/kafka/design.test.ts',
  'tests/kit/chaos/chaosSeeds.test.ts',
  'tests/outcome/load.test.ts',
  'tests/lab/explain/impact/impact.test.ts',
  'tests/sims/load/model/actions/explanations.test.ts',
  'tests/lab/session/recordings.test.ts',
  'tests/sims/code/exercises/grading.test.ts',
  'tests/sims/load/view/incidents.test.ts',
  'tests/sims/load/compile/explicit.test.ts',
  'tests/sims/load/model/requestFlows/async.test.ts',
  'tests/sims/load/model/requestFlows/capacity.test.ts',
  'tests/sims/raft/whyNot.test.ts',
  'tests/sims/recovery.test.ts',
  'tests/cli/pipes.test.ts',
  'tests/sims/load/model/backups/backups.test.ts',
  'tests/sims/replication/diskLoss.test.ts',
  'tests/cli/corrections.test.ts',
  'tests/sims/load/compile/behavior.test.ts',
  'tests/sims/draws.test.ts',
  'tests/engine/independence.test.ts',
  'tests/lab/run/diagram/diagram.test.ts',
  'tests/lab/explain/export/judged.test.ts',
  'tests/engine/traceFork.test.ts',
  'tests/lab/explain/export/shiviz.test.ts',
  'tests/sims/load/model/metastable.test.ts',
  'tests/sims/raft/regressions.test.ts',
  'tests/check/inOrder.test.ts',
  'tests/sims/raft/sweep.test.ts',
  'tests/design/import/patterns.test.ts',
  'tests/sims/load/sampling/accuracy.test.ts',
  'tests/sims/load/sampling/scale.test.ts',
  'tests/lab/session/sampled.test.ts',
]

/** NIGHTLY=1 adds these. They measure quality over many seeds, and other files test the same code on a few. */
export const NIGHTLY_FILES: readonly string[] = [
  'tests/sims/code/exercises/raftMistakes.test.ts',
  'tests/sims/code/exercises/solutions.test.ts',
  'tests/sims/load/model/actions/recount.test.ts',
  'tests/sims/load/grade/fairGrading.test.ts',
  'tests/sims/load/measure/knee.test.ts',
  'tests/sims/tables.test.ts',
  'tests/sims/quorum/pbs.test.ts',
  'tests/design/import/audit.test.ts',
]

/**
 * These take a minute or more in the long or the nightly suite, where each gets a new process. In a process that has run other files, V8 has
 * seen too many object shapes to optimize them well, which costs more than loading the sources again.
 */
export const ISOLATED_FILES: readonly string[] = [
  'tests/sims/code/exercises/raftMistakes.test.ts',
  'tests/sims/code/exercises/solutions.test.ts',
  'tests/sims/load/grade/verdicts.test.ts',
  'tests/sims/load/model/actions/recount.test.ts',
  'tests/sims/load/grade/challenges.test.ts',
  'tests/lab/scenarios.test.ts',
  'tests/lab/tools/search/search.test.ts',
  'tests/design/import/properties.test.ts',
  'tests/sims/load/measure/knee.test.ts',
  'tests/lab/laws.test.ts',
  'tests/sims/load/compile/freeText.test.ts',
  'tests/sims/load/grade/guides.test.ts',
  'tests/sims/multileader/convergence.test.ts',
  'tests/design/import/audit.test.ts',
  'tests/lab/tools/diagnose/cases.test.ts',
  'tests/lab/tools/search/walkthrough.test.ts',
  'tests/lab/explain/export/file.test.ts',
  'tests/lab/links.test.ts',
  'tests/sims/load/model/actions/operations.test.ts',
  'tests/sims/load/grade/shortcuts.test.ts',
  'tests/cards/load.test.ts',
  'tests/lab/run/window.test.ts',
  'tests/lab/run/document/contrast.test.ts',
  'tests/sims/scenarios.test.ts',
  'tests/outcome/incidents.test.ts',
]

interface Suite {
  readonly include: readonly string[]
  readonly exclude: readonly string[]
}

/** `args` are Vitest's command line arguments. */
export function selectSuite(args: readonly string[], env: NodeJS.ProcessEnv): Suite {
  const { filter, options } = parseCLI(['vitest', ...args])
  const isSelection = filter.length > 0 || options.related !== undefined
  if (env.NIGHTLY === '1' || env.REWRITE === '1' || isSelection) return { include: EVERY_FILE, exclude: [] }
  if (env.LONG === '1') return { include: EVERY_FILE, exclude: NIGHTLY_FILES }
  return { include: QUICK_FILES, exclude: [...SLOW_FILES, ...NIGHTLY_FILES] }
}

/** Starts the slow files first, so that no core is left running one alone at the end. */
export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files.toSorted((a, b) => rank(a) - rank(b) || (a.moduleId < b.moduleId ? -1 : 1))
  }
}

function rank({ moduleId }: TestSpecification): number {
  const order = [...(IS_LONG ? ISOLATED_FILES : []), ...SLOW_FILES]
  const index = order.findIndex((path) => moduleId.endsWith(`/${path}`))
  return index < 0 ? order.length : index
}
