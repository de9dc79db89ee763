// The `sweep` and `merge` commands. Each failure is printed with a link to its run and the command that repeats it.
// Ctrl-C stops a sweep and still prints what it found.

import { SYSTEMS } from '../app/systems.ts'
import { scenarioOf } from '../document/document.ts'
import { pluralize } from '../kit/system/words.ts'
import { formatThousands, quoted } from '../kit/util/result.ts'
import { canDrawCluster } from '../lab/tools/batch/anyCluster.ts'
import type { SweepJob } from '../lab/tools/batch/sweepJob.ts'
import { MAX_EVENTS } from '../lab/tools/batch/trial.ts'
import { BadInput } from './badInput.ts'
import { changesFrom, seedRange, untilUs } from './choices.ts'
import type { CodeFile } from './codeInput.ts'
import { COMMAND } from './command.ts'
import type { DesignFile } from './designInput.ts'
import { textFrom } from './files.ts'
import { printLine } from './output.ts'
import { INTERRUPTED, interruptibly, progressBar } from './progress.ts'
import { describeNoViolation } from './report.ts'
import { isSystem, loadRunDocument, nameFor } from './source.ts'
import type { SweepAnswer } from './sweepAnswer.ts'
import { countSeeds, sweepSeeds } from './sweepSeeds.ts'
import { mergeSweeps, parseShard, parseShardResult } from './sweepShards.ts'

export interface SweepOptions {
  readonly seeds: string
  readonly cluster?: string
  readonly design?: DesignFile
  readonly code?: CodeFile
  readonly anyCluster?: boolean
  readonly chaos?: boolean
  readonly shard?: string
  readonly until?: string
  readonly set: readonly string[]
  readonly switch: readonly string[]
  readonly json?: boolean
}

/** Default length of a run: long enough for several elections, or for chaos and recovery. */
const SWEEP_US = 20_000_000
/**
 * The anomalies that get a link in the text output. Other failures, such as slow requests, are expected under faults
 * and have links only in the JSON output.
 */
const HARMS_WITH_LINKS: readonly string[] = ['lostWrites', 'duplicateWrites', 'staleReads']

export async function sweep(target: string, options: SweepOptions): Promise<number> {
  const isAnyCluster = options.anyCluster === true
  const name = isAnyCluster ? await customScenarioId(target, options) : nameFor(target, options)
  const document = await loadRunDocument(name, options)
  const place = scenarioOf(SYSTEMS.loaded(), document)
  const [from, to] = seedRange(options.seeds)
  const isScenario = !isSystem(name)
  const changes = changesFrom(place, options.set, options.switch)
  const defaultUs =
    isScenario && !options.chaos ? Math.max(place.scenario.durationUs, document.at?.us ?? 0) : SWEEP_US
  const designs = isAnyCluster ? place.sim.randomDesigns : undefined
  const endUs = untilUs(options.until, designs?.durationUs ?? defaultUs)
  const job: SweepJob = {
    document,
    isScenario,
    isAnyCluster,
    ...changes,
    isChaotic: options.chaos === true,
    endUs,
  }
  const seeds = { from, to, shard: options.shard === undefined ? null : parseShard(options.shard) }
  const bar = progressBar(countSeeds(seeds), options.json !== true)
  const answer = await interruptibly((signal) =>
    sweepSeeds(job, seeds, { signal, onProgress: (done) => bar.update(done) }),
  ).finally(() => bar.stop())
  const guarantees = place.sim.invariants.filter(({ unless }) => unless === undefined).map(({ id }) => id)
  return report(withCommands({ ...answer, guarantees }, target, options), options)
}

export async function merge(files: readonly string[], options: Pick<SweepOptions, 'json'>): Promise<number> {
  const shards = await Promise.all(files.map(async (file) => parseShardResult(file, await textFrom(file))))
  return report(mergeSweeps(shards), options)
}

async function customScenarioId(system: string, { cluster, design }: SweepOptions): Promise<string> {
  if (cluster !== undefined) throw new BadInput('--any-cluster draws the clusters: leave out --cluster')
  if (design !== undefined) throw new BadInput('--any-cluster draws the designs: leave out --design')
  const id = `${system}/own`
  if (isSystem(system) && (await SYSTEMS.of(id)).some(canDrawCluster)) return id
  const known = (await SYSTEMS.all()).filter(canDrawCluster).map((sim) => sim.id)
  throw new BadInput(`--any-cluster draws no clusters of ${quoted(system)}; try ${known.join(', ')}`)
}

function shellQuote(word: string): string {
  return /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
}

/** The command that reproduces the violation for one seed. */
function reproduce(target: string, options: SweepOptions, seed: string): string {
  const words = [`${COMMAND} sweep`, shellQuote(target), '--seeds', seed]
  if (options.cluster !== undefined) words.push('--cluster', shellQuote(options.cluster))
  if (options.design !== undefined) words.push('--design', shellQuote(options.design.file))
  if (options.code !== undefined) words.push('--code', shellQuote(options.code.file))
  if (options.anyCluster) words.push('--any-cluster')
  if (options.chaos) words.push('--chaos')
  if (options.until !== undefined) words.push('--until', options.until)
  for (const assignment of options.set) words.push('--set', assignment)
  for (const rule of options.switch) words.push('--switch', rule)
  return words.join(' ')
}

function withCommands(answer: SweepAnswer, target: string, options: SweepOptions): SweepAnswer {
  const [stuckSeed] = answer.stuck
  return {
    ...answer,
    target,
    violations: answer.violations.map((each) => ({
      ...each,
      reproduce: reproduce(target, options, each.firstSeed),
    })),
    stuckReproduce: stuckSeed && reproduce(target, options, stuckSeed),
  }
}

function report(answer: SweepAnswer, { json }: Pick<SweepOptions, 'json'>): number {
  printLine(json ? JSON.stringify(answer) : describeSweep(answer).join('\n'))
  if (!answer.whole) return INTERRUPTED
  return answer.violations.length > 0 || answer.stuck.length > 0 ? 1 : 0
}

function describeSweep(answer: SweepAnswer): string[] {
  const { seeds, whole, events, answered, harms, harmLinks, violations, stuck, truncated, shard } = answer
  const part = shard === undefined ? '' : `shard ${shard.index}/${shard.count}: `
  if (shard !== undefined && seeds === 0 && whole)
    return [
      `shard ${shard.index}/${shard.count} is empty: there are fewer seeds than shards, so nothing was checked`,
    ]
  const lines = [
    `${part}${pluralize(seeds, 'seed')}${whole ? '' : ' (stopped)'}, ${events} events, ${answered} operations answered`,
  ]
  for (const { kind, title, seeds: count, firstSeed } of harms) {
    lines.push(`${title} in ${pluralize(count, 'seed')}, first in seed ${firstSeed}`)
    if (HARMS_WITH_LINKS.includes(kind)) lines.push(describeLink(harmLinks[kind]))
  }
  if (violations.length === 0) {
    const isHarmed = harms.length > 0 || stuck.length > 0
    lines.push(describeNoViolation(isHarmed))
    if (isHarmed && answer.guarantees?.length)
      lines.push(`held in every seed: ${answer.guarantees.join(', ')}`)
  }
  for (const { invariant, seeds: count, sentence, cluster, link, reproduce: command } of violations) {
    lines.push(`broken in ${pluralize(count, 'seed')}: ${invariant}`, `  ${sentence}`)
    lines.push(...describeRun(command, cluster, link))
  }
  if (truncated > 0)
    lines.push(
      `${pluralize(truncated, 'seed')} stopped early at the limit of ${formatThousands(MAX_EVENTS)} events; the rest was not checked`,
    )
  if (stuck.length > 0) {
    lines.push(`no answer after the heal in ${pluralize(stuck.length, 'seed')}`)
    lines.push(...describeRun(answer.stuckReproduce, answer.stuckCluster, answer.stuckLink))
  }
  return lines
}

function describeRun(command?: string, cluster?: string, link?: string | null): string[] {
  return [...(command ? [`  ${command}`] : []), ...(cluster ? [`  on ${cluster}`] : []), describeLink(link)]
}

function describeLink(link?: string | null): string {
  return `  ${link ?? 'no link: a link holds at most 600 s and 10,000 interventions'}`
}
