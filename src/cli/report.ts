// The result of a run, used for both the text and the --json output.

import { nameRowKeys } from '../design/rowKeys.ts'
import type { Place, RunDocument } from '../document/document.ts'
import type { Trace } from '../engine/trace.ts'
import type { World } from '../engine/world.ts'
import { metricText } from '../kit/metrics/metric.ts'
import { type MeasuredOutcome, measureOutcome } from '../kit/outcome/measure.ts'
import type { RunOutcome } from '../kit/outcome/outcome.ts'
import {
  describeHarm,
  describeRequests,
  describeService,
  detailMetrics,
  harmTitle,
} from '../kit/outcome/text.ts'
import type { Scenario } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import { fill, milliseconds } from '../kit/system/words.ts'
import { describeSampleFactor, formatEstimate } from '../kit/util/estimate.ts'
import { type Account, NO_HARM, NO_SAMPLED_HARM } from '../lab/explain/account/picture.ts'
import { formatAccount } from '../lab/explain/account/text.ts'
import { formatSteps } from './harmSteps.ts'
import { printLine } from './output.ts'

export interface Report {
  readonly scenario: string
  readonly seed: string
  /** As in the outcome. */
  readonly sample?: number
  readonly events: number
  readonly simulatedUs: number
  readonly fingerprint: string
  readonly outcome: RunOutcome
  readonly violations: readonly {
    readonly invariant: string
    readonly event: number
    readonly atUs: number
    readonly sentence: string
  }[]
  /**
   * Operation counts from the history. In the load system the history is only a sample, whereas `outcome` counts every
   * request.
   */
  readonly history: {
    readonly ok: number
    readonly fail: number
    readonly unknown: number
    readonly pending: number
  }
}

export function reportOf(sim: Sim, scenario: Scenario, seed: string, world: World): Report {
  const history = { ok: 0, fail: 0, unknown: 0, pending: 0 }
  for (const { outcome } of world.history) history[outcome]++
  const { outcome } = measureOutcome(sim, world)
  return {
    scenario: scenario.id,
    seed,
    ...(outcome.sample && { sample: outcome.sample }),
    events: world.rows,
    simulatedUs: world.nowUs,
    fingerprint: world.fingerprint(),
    outcome,
    violations: world.violations.map(({ invariant, row, atUs, params }) => ({
      invariant,
      event: row + 1,
      atUs,
      sentence: fill(
        sim.invariants.find(({ id }) => id === invariant)?.broken ?? invariant,
        params,
        '',
        sim.words.reasons,
      ),
    })),
    history,
  }
}

/** Builds the account up to the world's position, as the page shows it. Under load, reruns are made only on request. */
export async function accountOf(
  place: Place,
  document: RunDocument,
  world: World,
  { reruns = place.sim.underLoad === undefined }: { readonly reruns?: boolean },
): Promise<Account> {
  const { spec, row, nowUs, violations } = world
  const { harms, sample } = measureOutcome(place.sim, world).outcome
  const isQuiet = spec.interventions.length + violations.length + harms.length === 0
  // The account needs a second run, with checkpoints.
  if (isQuiet)
    return {
      untilUs: nowUs,
      ...(sample && { sample }),
      summary: sample ? NO_SAMPLED_HARM : NO_HARM,
      actions: [],
    }
  const { Recording } = await import('../lab/run/recording/recording.ts')
  const { Explainer } = await import('../lab/session/explainer.ts')
  const recording = new Recording(place, document)
  const end = recording.seek({ us: nowUs }, { row: -1, us: 0 })
  return (await Explainer.load(recording)).account(recording, { ...end, row: Math.min(row, end.row) }, reruns)
}

/** A scenario's story already covers its own interventions, so their account is printed only on request. */
export async function printAccount(
  place: Place,
  document: RunDocument,
  world: World,
  options: { readonly reruns?: boolean },
): Promise<void> {
  if (document.added.length === 0 && !options.reruns) return
  const account = await accountOf(place, document, world, options)
  if (account.actions.every(({ isPlanned }) => isPlanned) && !options.reruns) return
  // A recording has a size limit, which the run itself does not.
  printLine(
    `What happened${account.untilUs < world.nowUs ? ` in the first ${milliseconds(account.untilUs)} ms` : ''}`,
  )
  for (const line of formatAccount(account)) printLine(line)
}

/**
 * Prints the report. The outcome comes before the guarantees, because a run can satisfy every guarantee and still lose
 * data.
 */
export function printReport(report: Report, measured: MeasuredOutcome): void {
  printLine(`${report.scenario}, seed ${report.seed}`)
  for (const line of outcomeLines(measured)) printLine(`  ${line}`)
  if (report.violations.length === 0 && !report.outcome.harms.some(({ steps }) => steps))
    printLine(`  ${describeNoViolation(report.outcome.harms.length > 0)}`)
  for (const { invariant, event, atUs, sentence } of report.violations)
    printLine(`  broken: ${invariant} at event ${event}, ${milliseconds(atUs)} ms: ${sentence}`)
  printLine(
    `  ${report.events} event${report.events === 1 ? '' : 's'} in ${milliseconds(report.simulatedUs)} ms of simulated time`,
  )
  printLine(`  fingerprint ${report.fingerprint}`)
}

function outcomeLines(measured: MeasuredOutcome): string[] {
  const { outcome } = measured
  const details = detailMetrics(measured).filter(({ amount, isBroken }) => amount !== 0 && !isBroken)
  return [
    ...describeSample(measured),
    ...outcome.harms.flatMap((harm) => [
      `${describeHarm(harm)} First at event ${harm.event}, ${milliseconds(harm.atMs * 1000)} ms.`,
      ...formatSteps(harm.steps),
    ]),
    describeRequests(outcome),
    describeService(outcome),
    details.map((metric) => `${metric.title} ${metricText(metric)}`).join(', '),
    ...formatFlowTable(outcome),
  ].filter(Boolean)
}

function describeSample(measured: MeasuredOutcome): string[] {
  const { sample, estimates = {} } = measured.outcome
  if (sample === undefined) return []
  const absent = Object.keys(estimates).flatMap((kind) =>
    estimates[kind] === 0 ? harmTitle(measured, kind) : [],
  )
  return [
    `${describeSampleFactor(sample)}. Counts are estimates, unless they are “in the sample”.`,
    absent.length > 0 ? `${absent.join(', ')}: none in the sample` : '',
  ]
}

const FLOW_COUNTS = ['requests', 'confirmed', 'declined', 'failed', 'dropped', 'pending'] as const

/** The name comes last, because arbitrary text has no predictable width. */
function formatFlowTable({ flows = [], sample }: RunOutcome): string[] {
  if (flows.length === 0) return []
  const formatRow = (cells: readonly (string | number)[], name: string) =>
    `${cells.map((cell) => String(cell).padStart(9)).join(' ')}  ${name.replace(/\p{Cc}+/gu, ' ')}`
  const rows = flows.map((flow) => {
    const latencies = [flow.p50Ms, flow.p99Ms].map((ms) => ms?.toFixed(1) ?? '-')
    return formatRow(
      [...FLOW_COUNTS.map((key) => (sample ? formatEstimate(flow[key]) : flow[key])), ...latencies],
      flow.name,
    )
  })
  return [formatRow([...FLOW_COUNTS, 'p50 ms', 'p99 ms'], 'flow'), ...rows]
}

export function describeNoViolation(isHarmed: boolean): string {
  return isHarmed
    ? 'no guarantee was violated: this configuration does not promise to prevent the harm above'
    : 'every guarantee held'
}

/** Prints one line per trace row: time, node, kind, and the row's notes or message. */
export function printEvents(sim: Sim, trace: Trace): void {
  for (let row = 0; row < trace.rows; row++) {
    const node = trace.nodeIds[trace.node(row)] ?? ''
    const sentences = trace.notes(row).flatMap(({ code, params, node: on }) => {
      const template = sim.words.notes[code]
      return template === undefined ? [] : [fill(template, params, on, sim.words.reasons)]
    })
    const message =
      trace.message(row) < 0 ? trace.label(row) : sim.describe(trace.messageAt(trace.message(row)).message)
    const what = sentences.length > 0 ? nameRowKeys(sentences.join('; ')) : message
    printLine(
      `${milliseconds(trace.atUs(row)).padStart(9)} ms  ${node.padEnd(4)} ${trace.kind(row).padEnd(12)} ${what}`,
    )
  }
}
