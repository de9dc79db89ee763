// `import { netsplit, sweep, findFailure } from 'netsplit'`: what the page's console can do, for tests, notebooks and talks.

import { SIMS } from '../app/registry.ts'
import { stockDocument } from '../document/document.ts'
import { checkRule, checkSetting, type SettingValue } from '../kit/system/worldSpec.ts'
import { createHandle, type Glance, type Netsplit } from '../lab/remote/console/handle.ts'
import { createLocalLab } from '../lab/remote/local.ts'
import { need } from './badInput.ts'
import { placeNamed } from './choices.ts'
import type { SweepAnswer, SweepHarm } from './sweepAnswer.ts'
import { type SweepControl, sweepSeeds } from './sweepSeeds.ts'
import { parseShard } from './sweepShards.ts'

export type { Command } from '../engine/intervention.ts'
export type { Harm, RunOutcome } from '../kit/outcome/outcome.ts'
export type { Format } from '../lab/explain/export/format.ts'
export type { Scorecard } from '../lab/tools/grade/types.ts'
export type { FailureFound, NothingFound, SearchResult } from '../lab/tools/search/types.ts'
export { type BreakQuestion, findFailure } from './breakSearch.ts'
export { type GradeQuestion, gradeDesign } from './gradeDesign.ts'
export { mergeSweeps } from './sweepShards.ts'
export type { Glance, Netsplit, SweepAnswer, SweepControl, SweepHarm }

/** A lab of its own. Times are in milliseconds. Nothing is loaded yet: begin with `load`. */
export function netsplit(): Netsplit {
  return createHandle(createLocalLab(SIMS))
}

export interface SweepQuestion extends SweepControl {
  /** The first and the last seed. 1 to 100 when left out. */
  readonly seeds?: readonly [from: number, to: number]
  /** With random faults, all healed after two thirds of the run. */
  readonly chaos?: boolean
  /** How long each run is: 20 seconds when left out, or as long as the story. */
  readonly ms?: number
  readonly settings?: Readonly<Record<string, SettingValue>>
  /** Rules to leave out. */
  readonly rules?: readonly string[]
  /** Runs only every `count`th seed, starting with the `index`th, from 1. `mergeSweeps` combines the answers. */
  readonly shard?: readonly [index: number, count: number]
}

const SWEEP_MS = 20_000

/** Runs a system, or one of its stories, on many seeds, on all cores, and checks every guarantee after every event. */
export async function sweep(target: string, question: SweepQuestion = {}): Promise<SweepAnswer> {
  const { seeds: [from, to] = [1, 100], chaos = false, ms, settings = {}, rules = [], shard } = question
  const { sim, scenario } = placeNamed(target)
  for (const [key, value] of Object.entries(settings)) need(checkSetting(sim, key, value))
  const isScenario = target.includes('/')
  const job = {
    document: stockDocument({ sim, scenario }),
    isScenario,
    settings,
    broken: rules.map((rule) => need(checkRule(sim, rule)).id),
    isChaotic: chaos,
    endUs: ms === undefined && isScenario && !chaos ? scenario.durationUs : (ms ?? SWEEP_MS) * 1000,
  }
  return sweepSeeds(job, { from, to, shard: shard ? parseShard(shard.join('/')) : null }, question)
}
