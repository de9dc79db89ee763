// Checks the saga guarantees against the logs: each step takes effect once, a finished saga is either fully done or
// fully compensated, and compensations run in reverse order. A crash may erase log records that were not yet synced.

import { isAccount, isCard } from '../protocol/requests.ts'
import type { SagaRecord, StepRecord } from '../protocol/state.ts'
import type { NodeView, Report, WorldView } from '../system.ts'
import { type Fate, requestOf, type SagaFate, type Truth } from './truth.ts'

/** The maximum number of sagas tracked. Only finished sagas are evicted to meet this limit. */
const MAX_SAGAS = 400

function sagaOf(truth: Truth, tx: string, nowUs: number): SagaFate {
  const known = truth.sagas[tx]
  if (known !== undefined) return known
  const saga: SagaFate = {
    tx,
    net: {},
    undone: {},
    parts: [],
    refused: null,
    isGoingBack: false,
    ended: null,
    sinceUs: nowUs,
    movedUs: nowUs,
    halfUs: 0,
  }
  truth.begun++
  truth.sagas[tx] = saga
  truth.sagaNames.push(tx)
  while (truth.sagaNames.length > MAX_SAGAS && truth.sagas[truth.sagaNames[0]!]!.ended !== null)
    delete truth.sagas[truth.sagaNames.shift()!]
  return saga
}

/** The step number in the record's name: "2" for "c1.1/2". */
function stepOf({ name }: StepRecord): string {
  return name.slice(name.lastIndexOf('/') + 1)
}

export function onStepRecord(truth: Truth, world: WorldView, record: StepRecord, report: Report): void {
  if (record.kind === 'sent') return
  const saga = sagaOf(truth, record.tx, world.nowUs)
  const step = `s${stepOf(record)}`
  if (record.emits !== null) saga.parts = record.emits.parts
  if (record.kind === 'refused') saga.refused = step
  if (record.kind !== 'done') saga.isGoingBack = true
  recordSagaProgress(truth, saga, world.nowUs)
  if (record.kind === 'done' && record.effects.length > 0) onDone(truth, saga, step, record, report)
  if (record.kind === 'undone') onUndone(saga, step, record, report)
}

function onDone(truth: Truth, saga: SagaFate, step: string, { name }: StepRecord, report: Report): void {
  const request = `${requestOf(saga.tx)}/${step}`
  const other = truth.done[request]
  if ((saga.net[step] ?? 0) > 0)
    report.violate('onceOnly', requestOf(saga.tx), siteOf(saga, step), saga.tx, saga.tx)
  else if (other !== undefined && other !== saga.tx)
    report.violate('onceOnly', requestOf(saga.tx), siteOf(saga, step), other, saga.tx)
  truth.done[request] = saga.tx
  saga.net[step] = (saga.net[step] ?? 0) + 1
  if (saga.undone[step] === true || saga.ended === 'abort') report.violate('wholeOrUndone', saga.tx, name)
}

function onUndone(saga: SagaFate, step: string, { name, effects }: StepRecord, report: Report): void {
  saga.undone[step] = true
  if (effects.length === 0) return
  saga.net[step] = (saga.net[step] ?? 0) - 1
  if (saga.net[step]! < 0)
    report.violate('onceOnly', requestOf(saga.tx), siteOf(saga, step), 'undone once', 'undone again')
  const later = Object.keys(saga.net).find(
    (other) => numberOf(other) > numberOf(step) && saga.net[other]! > 0,
  )
  if (later !== undefined) report.violate('inReverse', saga.tx, name, later.slice(1))
}

function siteOf({ parts }: SagaFate, step: string): string {
  return parts[numberOf(step) - 1]?.site ?? 'one service'
}

function numberOf(step: string): number {
  return Number(step.slice(1))
}

/** Reverts the effect of a step record that a crash erased before it was synced. */
export function onLostRecord(truth: Truth, record: StepRecord): void {
  const saga = truth.sagas[record.tx]
  if (saga === undefined || record.effects.length === 0) return
  const step = `s${stepOf(record)}`
  saga.net[step] = (saga.net[step] ?? 0) + (record.kind === 'done' ? -1 : 1)
  if (record.kind === 'undone') delete saga.undone[step]
}

export function onSagaRecord(truth: Truth, world: WorldView, record: SagaRecord, report: Report): void {
  const saga = sagaOf(truth, record.tx, world.nowUs)
  if (record.kind === 'begun') saga.parts = record.parts
  if (record.kind === 'turned') {
    saga.isGoingBack = true
    saga.refused ??= `s${record.step + 2}`
  }
  if (record.kind !== 'ended') return
  if (saga.ended === null) {
    if (record.outcome === 'commit') truth.committed++
    else truth.aborted++
  }
  recordSagaProgress(truth, saga, world.nowUs)
  saga.ended = record.outcome
  checkEnd(saga, record.step, report)
}

/** Checks that a committed saga applied every step once, and that an aborted saga left no step uncompensated. */
function checkEnd({ tx, net, ended }: SagaFate, steps: number, report: Report): void {
  const wanted = ended === 'commit' ? 1 : 0
  for (let step = 1; step <= steps; step++)
    if ((net[`s${step}`] ?? 0) !== wanted) return report.violate('wholeOrUndone', tx, `${tx}/${step}`)
}

/**
 * Records that the saga made progress. If it was partially applied, adds the time since its last progress to the total
 * time spent in that state.
 */
function recordSagaProgress(truth: Truth, saga: SagaFate, nowUs: number): void {
  if (isPartlyApplied(saga)) addPartialTime(truth, saga, nowUs)
  saga.movedUs = nowUs
}

/** Adds the time since `movedUs` to the time that a saga or transaction has spent partially applied. */
export function addPartialTime(truth: Truth, one: Pick<SagaFate, 'movedUs' | 'halfUs'>, nowUs: number): void {
  one.halfUs += nowUs - one.movedUs
  truth.longestHalfUs = Math.max(truth.longestHalfUs, one.halfUs)
}

export function isHalfDone({ net, ended }: SagaFate): boolean {
  return ended === null && Object.keys(net).some((step) => net[step]! > 0)
}

/** Once every step is in effect, the data is consistent, even if the orchestrator has yet to hear of it. */
function isPartlyApplied(saga: SagaFate): boolean {
  const { parts, net } = saga
  return isHalfDone(saga) && (parts.length === 0 || parts.some((_, i) => !net[`s${i + 1}`]))
}

/** The longest time that any saga or transaction was partially applied, and whether that period is still ongoing. */
export function longestPartialTime(
  { longestHalfUs, sagas, fates }: Truth,
  nowUs: number,
): { readonly us: number; readonly isOpen: boolean } {
  const open = [
    ...Object.values(sagas).filter(isPartlyApplied),
    ...Object.values(fates).filter(isPartlyCommitted),
  ]
  const openUs = Math.max(0, ...open.map(({ movedUs, halfUs }) => halfUs + nowUs - movedUs))
  return openUs > longestHalfUs ? { us: openUs, isOpen: true } : { us: longestHalfUs, isOpen: false }
}

/** Whether the transaction has committed at some, but not yet all, of the sites that it writes to. */
export function isPartlyCommitted({ writers, ended }: Fate): boolean {
  const done = writers.filter((site) => ended[site] === 'commit').length
  return done > 0 && done < writers.length
}

/** Reports partially applied sagas that have made no progress since `sinceUs`. */
export function checkStuck(truth: Truth, sinceUs: number, report: Report): void {
  for (const tx of truth.sagaNames) {
    const saga = truth.sagas[tx]!
    if (isHalfDone(saga) && saga.movedUs < sinceUs) report.violate('wholeOrUndone', tx, `${tx}/1`)
  }
}

/** The sum of all money rows at the participants. Meaningful only when no transaction is in progress. */
export function totalMoney(nodes: readonly NodeView[]): number {
  let total = 0
  for (const { process, memory } of nodes) {
    if (process !== 'participant' || memory === null) continue
    for (const key of Object.keys(memory.rows)) if (isMoney(key)) total += memory.rows[key]!.value
  }
  return total
}

export function isMoney(key: string): boolean {
  return key === 'shop' || isAccount(key) || isCard(key)
}
