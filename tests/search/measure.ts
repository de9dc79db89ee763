// Runs one search and checks its result from the link alone, without the search's own code.

import { SIMS } from '../../src/app/registry.ts'
import {
  findPlace,
  type RunDocument,
  scenarioOf,
  specOfRun,
  stockDocument,
} from '../../src/document/document.ts'
import { readRun } from '../../src/document/links/link.ts'
import { registryWith } from '../../src/document/registry.ts'
import type { Intervention } from '../../src/engine/intervention.ts'
import type { Settings } from '../../src/engine/process.ts'
import { createWorld, type World } from '../../src/engine/world.ts'
import { percentile } from '../../src/kit/metrics/metric.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import type { RuleSwitch, Sim } from '../../src/kit/system/sim.ts'
import { createLocalRunner } from '../../src/lab/tools/pool/local.ts'
import { requestSearch, type SearchControl } from '../../src/lab/tools/pool/requestSearch.ts'
import type { Failure, SearchRequest, SearchResult, TargetId } from '../../src/lab/tools/search/types.ts'

export interface Measurement {
  readonly result: SearchResult
  readonly cpuS: number
  /** The link opens without a complaint, and reaches its fingerprint. */
  readonly isSameRun: boolean
  /** The failure goes away without any one of the interventions. */
  readonly isMinimal: boolean
}

export function documentOf(scenario: string, settings: Settings = {}, line?: string): RunDocument {
  return { ...stockDocument(findPlace(SIMS, scenario)!), settings, ...(line && { line, design: undefined }) }
}

function configuration(name: string, scenario: string, settings: Settings, target: TargetId) {
  const request: SearchRequest = { subject: { document: documentOf(scenario, settings) }, target }
  return { name, request }
}

/** All use the default budget and fault limits. */
export const CONFIGURATIONS = [
  configuration('async replication loses a write', 'replication/own', { acks: 'none' }, 'lostWrite'),
  configuration('R = W = 1 reads stale data', 'quorum/own', { r: 1, w: 1 }, 'staleRead'),
  configuration('2PC blocks', 'transactions/own', {}, 'blocked'),
  configuration('Raft loses no write', 'raft/own', {}, 'lostWrite'),
] as const

export function search(request: SearchRequest, sims = SIMS, control?: SearchControl): Promise<SearchResult> {
  return requestSearch([createLocalRunner(registryWith(sims))], request, control)
}

export async function measure(request: SearchRequest, sims = SIMS): Promise<Measurement> {
  const before = process.cpuUsage()
  const result = await search(request, sims)
  const { user, system } = process.cpuUsage(before)
  const cpuS = (user + system) / 1e6
  if (!result.found) return { result, cpuS, isSameRun: true, isMinimal: true }
  const { document, problem } = await readRun(result.link, sims)
  const world = createWorld(specOfRun(scenarioOf(sims, document), document))
  while (world.rows < result.events && world.step());
  const isSameRun = problem === null && world.fingerprint() === document.fingerprint
  const stillFails = (added: readonly Intervention[]) =>
    showsFailure({ ...document, added }, result.failure, sims)
  const isMinimal = !listRemovals(document.added).some(stillFails)
  return { result, cpuS, isSameRun: isSameRun && stillFails(document.added), isMinimal }
}

/** The list without each generated intervention and its end. */
function listRemovals(list: readonly Intervention[]): Intervention[][] {
  const isEnd = ({ do: command }: Intervention) =>
    command.kind === 'heal' || (command.kind === 'message' && command.act === 'deliver')
  const ends = ({ id, do: command }: Intervention, { do: end }: Intervention) =>
    (end.kind === 'heal' && end.fault === id) ||
    JSON.stringify(end) ===
      JSON.stringify({ ...command, act: command.kind === 'message' && command.act === 'hold' && 'deliver' })
  return list
    .filter((each) => /^h\d/.test(each.id) && !isEnd(each))
    .map((removed) => list.filter((each) => each !== removed && !ends(removed, each)))
}

export function runWhole(document: RunDocument, sims = SIMS): World {
  const place = scenarioOf(sims, document)
  const world = createWorld(specOfRun(place, document))
  world.advanceTo(Math.max(place.scenario.durationUs, document.at?.us ?? 0))
  return world
}

const LONG_WAIT_MS = 3000

/** By what `netsplit run` would report. */
export function showsFailure(document: RunDocument, { target, id }: Failure, sims = SIMS): boolean {
  const world = runWhole(document, sims)
  if (target === 'guarantee') return world.violations.some(({ invariant }) => invariant === id)
  const { outcome } = measureOutcome(scenarioOf(sims, document).sim, world)
  if (target === 'blocked') return outcome.details.blockedMs! >= LONG_WAIT_MS
  if (target === 'outage') return outcome.longestOutageMs! >= LONG_WAIT_MS
  return outcome.harms.some(({ kind }) => kind === id)
}

export function summarize(rows: readonly (Measurement & { sim: Sim; rule: RuleSwitch })[]): string[] {
  const finds = rows.flatMap(({ result, ...rest }) =>
    result.found && result.failure.id === rest.rule.breaks ? [{ ...rest, ...result }] : [],
  )
  const protocols = finds.filter(({ sim }) => sim.underLoad === undefined)
  const spread = (values: readonly number[]) =>
    `median ${percentile(values, 0.5)}, 90th percentile ${percentile(values, 0.9)}`
  const count = (isCounted: (find: (typeof finds)[number]) => boolean) => finds.filter(isCounted).length
  const missed = rows.filter(({ rule }) => finds.every((find) => find.rule !== rule))
  return [
    `1. Links with the same fingerprint: ${count((find) => find.isSameRun)} of ${finds.length}; under 700 characters: ${count(({ link }) => link.length < 700)}`,
    `2. Of ${rows.length} switches, found within 1M events: ${count(({ tried }) => tried.events <= 1e6)}; within 20M: ${finds.length}`,
    `   Missed: ${missed.map(({ rule }) => rule.id).join(', ') || 'none'}`,
    `3. Outside load, interventions: ${spread(protocols.map(({ interventions }) => interventions))}; events: ${spread(protocols.map(({ events }) => events))}`,
    `   No intervention can be removed: ${count(({ isMinimal }) => isMinimal)} of ${finds.length}`,
    `4. CPU seconds from request to result: ${spread(finds.map(({ cpuS }) => Math.round(10 * cpuS) / 10))}`,
  ]
}
