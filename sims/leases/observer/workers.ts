// Who believes that it has the lock: since when, and whether another believes so too. A worker believes as long as it has
// not noticed that its lease is over, and one that stands still notices nothing.

import type { WorkerMemory } from '../protocol/worker.ts'
import type { NodeView, Report, WorldView } from '../system.ts'
import { begin, end, grantOf, type Truth, type WorkerMemo, waited } from './truth.ts'

export function watchWorker(
  truth: Truth,
  world: WorldView,
  node: NodeView<'worker'>,
  memo: WorkerMemo,
): void {
  const { memory } = node
  const phase = memory?.phase ?? 'down'
  const token = memory?.held?.token ?? 0
  if (memory === null && memo.token > 0) onDeath(truth, memo.token, world.nowUs)
  if (phase !== memo.phase) watchAsking(truth, world.nowUs, node.id, memo, phase)
  if (token !== memo.token) {
    noteLetGo(truth, memo.token, memory)
    watchHolding(truth, world.nowUs, node.id, memo, token)
  }
  memo.phase = phase
  memo.token = token
  countOverlap(truth, world.nowUs)
}

function watchAsking(
  truth: Truth,
  nowUs: number,
  node: string,
  memo: WorkerMemo,
  phase: WorkerMemo['phase'],
): void {
  if (phase === 'asks') {
    memo.asksSinceUs = nowUs
    begin(truth, { node, kind: 'asks', token: 0, fromUs: nowUs })
  } else if (memo.phase === 'asks') {
    if (phase === 'reads') waited(truth, nowUs - memo.asksSinceUs)
    memo.asksSinceUs = -1
    end(truth, nowUs, (span) => span.node === node && span.kind === 'asks')
  }
}

function watchHolding(truth: Truth, nowUs: number, node: string, memo: WorkerMemo, token: number): void {
  if (memo.token > 0)
    end(truth, nowUs, (span) => span.node === node && (span.kind === 'holds' || span.kind === 'believes'))
  if (token > 0) begin(truth, { node, kind: 'holds', token, fromUs: nowUs })
}

/** It is done, or it was refused and gives up: both tell the lock server. */
function noteLetGo(truth: Truth, token: number, memory: WorkerMemory | null): void {
  const grant = grantOf(truth, token)
  if (grant === undefined || memory === null) return
  const isInForce = truth.inForce.some((lease) => lease.token === token)
  grant.isLetGo = isInForce && (memory.phase === 'idle' || memory.refusal?.token === token)
}

/** What a worker takes for the end of its lease must not be later than what the lock server does. */
export function checkCount(
  truth: Truth,
  node: string,
  { held }: Pick<WorkerMemory, 'held'>,
  report: Report,
): void {
  const grant = held === null || truth.areClocksApart ? undefined : grantOf(truth, held.token)
  if (grant === undefined || held!.untilUs <= grant.untilUs) return
  report.violate('countsShort', node, grant.token, held!.untilUs - grant.untilUs)
}

/** The lock is idle until it is given to somebody else, if it was in force. */
function onDeath(truth: Truth, token: number, nowUs: number): void {
  if (!truth.inForce.some((lease) => lease.token === token)) return
  truth.idle.deaths++
  if (truth.idle.sinceUs < 0) truth.idle.sinceUs = nowUs
}

function countOverlap({ overlap, workers }: Truth, nowUs: number): void {
  const isNow = workers.filter((memo) => memo !== null && memo.token > 0).length > 1
  if (isNow === overlap.sinceUs >= 0) return
  if (isNow) {
    overlap.count++
    overlap.sinceUs = nowUs
  } else {
    overlap.us += nowUs - overlap.sinceUs
    overlap.sinceUs = -1
  }
}

/** Belief that is not so: the lease is over, and the worker goes on. */
export function watchBelief(truth: Truth, nowUs: number): void {
  for (const { node, kind, token } of truth.open.filter((span) => span.kind === 'holds')) {
    const isSo = truth.inForce.some((lease) => lease.token === token && lease.worker === node)
    const isKnown = truth.open.some((span) => span.kind === 'believes' && span.node === node)
    if (kind === 'holds' && !isSo && !isKnown) begin(truth, { node, kind: 'believes', token, fromUs: nowUs })
  }
}
