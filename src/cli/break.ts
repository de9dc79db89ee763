// The `break` command: searches for a failure and prints it as a few steps and a link.

import { milliseconds, pluralize } from '../kit/system/words.ts'
import { quoted } from '../kit/util/result.ts'
import {
  describeNoSafer,
  type FailureFound,
  type FaultKind,
  type SaferRun,
  type SearchResult,
  type TargetId,
} from '../lab/tools/search/types.ts'
import { BadInput } from './badInput.ts'
import { type BreakQuestion, findFailure } from './breakSearch.ts'
import { printLine } from './output.ts'
import { INTERRUPTED, interruptibly, progressLine } from './progress.ts'
import type { TopologyOptions } from './topology.ts'

export interface BreakOptions extends TopologyOptions {
  readonly anyCluster?: boolean
  readonly seed?: string
  readonly set: readonly string[]
  readonly switch: readonly string[]
  readonly target?: string
  readonly faults?: string
  readonly maxFaulty?: string
  readonly maxFaults?: string
  readonly budget?: string
  readonly json?: boolean
}

export async function runBreakCommand(source: string, options: BreakOptions): Promise<number> {
  const question = toQuestion(options)
  const line = progressLine()
  const onFailure = (failure: FailureFound) => {
    line.end()
    if (!options.json) printLine(describeFailure(failure).join('\n'))
  }
  const { result, isStopped } = await interruptibly(async (signal) => ({
    result: await findFailure(source, {
      ...question,
      signal,
      onFailure,
      onProgress: ({ text }) => line.say(text),
    }),
    isStopped: signal.aborted,
  })).finally(() => line.end())
  printLine(
    options.json ? JSON.stringify(withoutDocuments(result)) : describeEnding(result, isStopped).join('\n'),
  )
  if (result.found) return 1
  return result.isCancelled ? INTERRUPTED : 0
}

/**
 * Converts command-line options to a search request. The search itself validates targets and fault kinds, because the
 * valid values depend on what is being tested.
 */
function toQuestion(options: BreakOptions): BreakQuestion {
  const { cluster, design, code, anyCluster, seed, target, faults } = options
  const settings = options.set.map((assignment) => {
    const [key, ...value] = assignment.split('=')
    if (value.length === 0) throw new BadInput(`--set ${quoted(assignment)}: it must be key=value`)
    return [key, value.join('=')]
  })
  return {
    cluster,
    design,
    code,
    anyCluster,
    seed,
    settings: Object.fromEntries(settings),
    rules: options.switch,
    target: target as TargetId | undefined,
    faults:
      faults === 'none' ? [] : (faults?.split(',').map((kind) => kind.trim()) as FaultKind[] | undefined),
    limits: {
      maxFaultyNodes: parseCount('--max-faulty', options.maxFaulty),
      maxFaults: parseCount('--max-faults', options.maxFaults),
    },
    budget: parseCount('--budget', options.budget),
  }
}

const SUFFIXES: Readonly<Record<string, number>> = { '': 1, k: 1_000, m: 1_000_000 }

function parseCount(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  const [, digits, suffix = ''] = /^([1-9]\d{0,11})([km]?)$/i.exec(text) ?? []
  if (digits === undefined)
    throw new BadInput(`${option} ${quoted(text)}: it must be a positive whole number, like 2, 500k or 20M`)
  return Number(digits) * SUFFIXES[suffix.toLowerCase()]!
}

/** Drops the run documents from the JSON output, since the links contain the same runs. */
function withoutDocuments(result: SearchResult): unknown {
  if (!result.found) return result
  return { ...result, document: undefined, safer: result.safer && { ...result.safer, document: undefined } }
}

/**
 * Returns the lines that remain to be printed when the search ends. If a failure was found, it has already been
 * printed.
 */
function describeEnding(result: SearchResult, isStopped: boolean): string[] {
  if (result.found && result.document.sim === 'code') return []
  if (result.found) return result.safer === null ? [describeNoSafer(isStopped)] : describeSafer(result.safer)
  return [
    result.isCancelled ? 'Stopped before any failure was found.' : 'No failure found.',
    result.tried.text,
  ]
}

export function describeFailure(result: FailureFound): string[] {
  const { failure, document, settings, interventions, events, link, tried, note } = result
  const topology = document.design ? 'your design' : document.line
  return [
    `${failure.text.replace(/[^?]$/, '$&.')}${failure.explanation === null ? '' : ` ${failure.explanation}`}`,
    ...(note === null ? [] : [note]),
    '',
    `  ${document.scenario}${topology === undefined ? '' : ` on ${topology}`}, seed ${document.seed}`,
    ...settings.map(({ text }) => `  ${text}`),
    ...describeSteps(result),
    '',
    `${pluralize(interventions, 'intervention')}, ${pluralize(events, 'event')}. Found after ${pluralize(tried.runs, 'run')}.`,
    `  ${link}`,
  ]
}

function describeSteps({ steps, failure, mechanism }: FailureFound): readonly string[] {
  const last = { text: `Failure at event ${failure.event}: ${failure.text}`, atUs: failure.atMs * 1000 }
  return [
    ...[...steps, last].map(({ atUs, text }) => `${milliseconds(atUs).padStart(9)} ms  ${text}`),
    ...(mechanism === null ? [] : [`${' '.repeat(16)}${mechanism}`]),
  ]
}

function describeSafer({ title, givesUp, link }: SaferRun): string[] {
  const cost = givesUp.length === 0 ? '' : ` That gives up: ${givesUp.join('; ')}.`
  return [`${title}, the same faults do not cause this failure.${cost}`, `  ${link}`]
}
