// Distributed deadlock detection by edge chasing. When a transaction must wait at a site, the site sends a probe to the
// coordinator of each blocking transaction (blocker). The coordinator forwards the probe to the sites where the blocker
// may itself be waiting, and those sites forward it to the next blockers. A probe that returns to its initiator has
// found a cycle. The victim is the transaction that began waiting last. Probes carry the victim's id, so all probes
// that traverse a cycle pick the same victim. The victim has not voted, so aborting it is safe even if the cycle no
// longer exists.
//
// Lock queues are FIFO, so when the last transaction joins a cycle, all other edges of the cycle already exist. It is
// therefore enough to send probes when a wait begins and to forward each probe once. If a probe is lost, the lock
// timeout ends the deadlock.
//
// Based on Chandy, Misra and Haas 1983. The coordinator corresponds to the controller in that paper, which knows where
// its process is waiting.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { GiveWay, Probe } from '../messages.ts'
import { drop } from '../phases/task.ts'
import { blockersOf } from '../site/locks.ts'
import { keysOf } from '../site/rows.ts'
import { post } from '../site/siteLog.ts'
import type { SiteCtx, State, Task, Transaction } from '../state.ts'

/** A waiting transaction, the site where it waits, and when the wait began. */
type Wait = Pick<Probe, 'last' | 'lastAt' | 'lastUs'>

// Deadlock detection at a participant.

/** Sends a probe for each blocker when a task starts waiting at this site. */
export function sendProbes(state: State, task: Task, ctx: SiteCtx): void {
  if (ctx.settings.deadlocks !== 'detected') return
  const wait = waitOf(task, ctx)
  for (const blocker of blockers(state, task)) {
    ctx.note('probes', task.tx, blocker.tx, blocker.coordinator)
    const { tx, coordinator } = blocker
    const probe = { type: 'Probe', asks: 'coordinator', initiator: task.tx, at: ctx.id, tx, ...wait } as const
    post(state, coordinator, probe, ctx)
  }
}

function waitOf({ tx, sinceUs }: Task, ctx: SiteCtx): Wait {
  return { last: tx, lastAt: ctx.id, lastUs: sinceUs }
}

/**
 * The tasks that block the given task at this site. Saga steps are excluded, because they never wait at another site.
 */
function blockers({ memory }: State, { tx, ops }: Task): readonly Task[] {
  return blockersOf(memory.locks, tx, keysOf(ops)).flatMap((other) => memory.tasks[other] ?? [])
}

/**
 * If the probed transaction is waiting at this site, forwards the probe to the transactions that block it. Each
 * initiator's probe is forwarded only once.
 */
function forwardProbe(state: State, from: NodeId, m: Probe, ctx: SiteCtx): void {
  const task = state.memory.tasks[m.tx]
  if (task?.phase !== 'waits') return ctx.note('probeEnds', from, m.initiator, m.tx)
  const known = task.probedBy ?? []
  if (known.includes(m.initiator)) return ctx.note('probeAgain', from, m.initiator, m.tx)
  task.probedBy = [...known, m.initiator]
  const last = laterOf(m, waitOf(task, ctx))
  for (const blocker of blockers(state, task)) {
    ctx.note('probeGoesOn', m.initiator, m.tx, blocker.tx, blocker.coordinator)
    post(state, blocker.coordinator, { ...m, ...last, asks: 'coordinator', tx: blocker.tx }, ctx)
  }
}

/**
 * Returns whichever of two lock waits began later. Site clocks may differ, but each wait is timestamped only once, so
 * all deadlock probes make the same choice.
 */
function laterOf({ last, lastAt, lastUs }: Wait, other: Wait): Wait {
  const isLater = other.lastUs > lastUs || (other.lastUs === lastUs && other.last > last)
  return isLater ? other : { last, lastAt, lastUs }
}

/** Aborts the deadlock victim if it is still waiting, in which case it has not voted. */
export function onGiveWay(state: State, from: NodeId, { tx }: GiveWay, ctx: SiteCtx): void {
  const task = state.memory.tasks[tx]
  if (task?.phase !== 'waits') return ctx.note('notMine', from, tx, 'order to give way')
  ctx.note('endsCircle', tx)
  post(state, task.coordinator, { type: 'Worked', tx, isDone: false, why: 'deadlock', values: [] }, ctx)
  drop(state, task, ctx)
}

// Probe handling on the coordinator.

export function onProbe(state: State, from: NodeId, m: Probe, ctx: SiteCtx): void {
  if (m.asks === 'site') return forwardProbe(state, from, m, ctx)
  const transaction = state.memory.deals[m.tx]
  if (transaction?.phase !== 'works') return ctx.note('probeEnds', from, m.initiator, m.tx)
  if (m.tx === m.initiator) return onProbeReturned(state, from, m, transaction, ctx)
  const sites = sitesAtWork(transaction, ctx)
  ctx.note('passesProbe', m.initiator, m.tx, sites.length)
  for (const site of sites) post(state, site, { ...m, asks: 'site' }, ctx)
}

/** The sites where the transaction may be waiting, because its work there is unfinished. */
function sitesAtWork({ parts, worked }: Transaction, ctx: SiteCtx): readonly NodeId[] {
  const left = parts.map(({ site }) => site).filter((site) => worked[site] === undefined)
  return ctx.settings.workOrder === 'inOrder' ? left.slice(0, 1) : left
}

/**
 * Handles a deadlock detection probe that has returned to its initiator. If the initiator is still in the wait that
 * started the probe, there is a deadlock.
 */
function onProbeReturned(state: State, from: NodeId, m: Probe, { worked }: Transaction, ctx: SiteCtx): void {
  if (worked[m.at] !== undefined) return ctx.note('probeEnds', from, m.initiator, m.tx)
  ctx.note('findsCircle', m.initiator, m.last, m.lastAt)
  post(state, m.lastAt, { type: 'GiveWay', tx: m.last }, ctx)
}
