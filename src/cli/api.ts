// The package's public API, for tests, notebooks and talks: `import { netsplit, sweep, findFailure } from 'netsplit'`.

import { SIMS } from '../app/registry.ts'
import { SYSTEMS } from '../app/systems.ts'
import { stockDocument } from '../document/document.ts'
import { checkRule, checkSetting, type SettingValue } from '../kit/system/worldSpec.ts'
import { createHandle, type Glance, type Netsplit } from '../lab/remote/console/handle.ts'
import { createLocalLab } from '../lab/remote/local.ts'
import { unwrapInput } from './badInput.ts'
import { placeNamed } from './choices.ts'
import type { DesignInput } from './designInput.ts'
import { loadRunDocument, nameFor } from './source.ts'
import type { SweepAnswer, SweepHarm } from './sweepAnswer.ts'
import { type SweepControl, sweepSeeds } from './sweepSeeds.ts'
import { parseShard } from './sweepShards.ts'

export type { Board } from '../design/canvas.ts'
export type { Design } from '../design/design.ts'
export type { Command } from '../engine/intervention.ts'
export type { Harm, RunOutcome } from '../kit/outcome/outcome.ts'
export type { Format } from '../lab/explain/export/format.ts'
export type { Scorecard } from '../lab/tools/grade/types.ts'
export type { FailureFound, NothingFound, SearchResult } from '../lab/tools/search/types.ts'
export { type BreakQuestion, findFailure } from './breakSearch.ts'
export { type GradeQuestion, gradeDesign } from './gradeDesign.ts'
export { mergeSweeps } from './sweepShards.ts'
export type { DesignInput, Glance, Netsplit, SweepAnswer, SweepControl, SweepHarm }

/** Creates an independent lab. Times are in milliseconds. Call `load` first, since nothing is loaded initially. */
export function netsplit(): Netsplit {
  return createHandle(createLocalLab(SIMS, () => SYSTEMS.of('code')))
}

export interface SweepQuestion extends SweepControl {
  /** The design to sweep. The target must be `load` or one of its editable scenarios. */
  readonly design?: DesignInput
  /** The first and the last seed. Defaults to 1 and 100. */
  readonly seeds?: readonly [from: number, to: number]
  /** Injects random faults, all of which are healed after two thirds of the run. */
  readonly chaos?: boolean
  /**
   * Simulated duration of each run. Defaults to the scenario's duration for a scenario without `chaos`, and otherwise
   * to 20 seconds.
   */
  readonly ms?: number
  readonly settings?: Readonly<Record<string, SettingValue>>
  /** Protocol rules to disable. */
  readonly rules?: readonly string[]
  /** Runs only every `count`th seed, starting with the `index`th (1-based). `mergeSweeps` combines the results. */
  readonly shard?: readonly [index: number, count: number]
}

const SWEEP_MS = 20_000

/**
 * Runs a system or one of its stories with many seeds, in parallel, and checks every guarantee after every event.
 */
export async function sweep(target: string, question: SweepQuestion = {}): Promise<SweepAnswer> {
  const { seeds: [from, to] = [1, 100], chaos = false, ms, settings = {}, rules = [], shard } = question
  const { design } = question
  const name = nameFor(target, { design })
  const { sim, scenario } = placeNamed(name)
  for (const [key, value] of Object.entries(settings)) unwrapInput(checkSetting(sim, key, value))
  const isScenario = name.includes('/')
  const job = {
    document:
      design === undefined ? stockDocument({ sim, scenario }) : await loadRunDocument(name, { design }),
    isScenario,
    settings,
    broken: rules.map((rule) => unwrapInput(checkRule(sim, rule)).id),
    isChaotic: chaos,
    endUs: ms === undefined && isScenario && !chaos ? scenario.durationUs : (ms ?? SWEEP_MS) * 1000,
  }
  return sweepSeeds(job, { from, to, shard: shard ? parseShard(shard.join('/')) : null }, question)
}
