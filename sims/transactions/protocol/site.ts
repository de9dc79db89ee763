// The site process, which acts as coordinator, participant or both, and dispatches the messages of all protocols.
// Two-phase commit makes a transaction atomic across several sites, despite crashes and lost messages. See Gray 1978;
// Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery", chapter 7; Mohan, Lindsay and Obermarck 1986
// for presumed abort and presumed commit; Lampson and Lomet 1993 for the cost of each.
//
// A client sends a coordinator a transaction with one part per participant. The coordinator distributes the parts. Each
// participant locks its rows, reads them and computes their new values. Up to this point, any node may abort.
//
// In phase one, the coordinator asks all participants to prepare. A participant that can commit forces a prepare record
// to disk and votes yes; otherwise it votes no. A read-only participant votes "read" and skips phase two (the read-only
// optimization). In phase two, the coordinator decides to commit if no participant voted no, forces the decision to its
// log, and sends it out. The participants apply it, release their locks and acknowledge. Once all have acknowledged,
// the coordinator may forget the transaction.
//
// Between its yes vote and the outcome, a participant is in doubt: it may neither commit nor abort, and must hold its
// locks. If the coordinator crashes then, all participants that voted yes are blocked until it restarts. Three-phase
// commit avoids this as long as the network never partitions, and Paxos Commit avoids it as long as a majority of
// acceptors is reachable. Sagas use compensations instead of a commit protocol.
//
// A coordinator must reply to inquiries about transactions of which it has no record. It presumes abort, unless it has
// ensured that only commits are ever forgotten (presumed commit). Each presumption saves different messages and forced
// writes.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import { onHoldDue, onHoldReply } from './commit/authorisation.ts'
import {
  onAck,
  onInquiry,
  onLogged,
  onOrder,
  onTransactionDue,
  onVote,
  onWorked,
} from './commit/coordinator.ts'
import { onAbort, onCancel, onCommit, onPrepare, onWork, resumeIfLocksHeld } from './commit/participant.ts'
import { onGiveWay, onProbe } from './commit/probes.ts'
import { onClientReply, onProposalDue } from './commit/replicated.ts'
import { onPeerInquiry, onTaskTimeout, onUnsure } from './commit/termination.ts'
import { onLearned, onPreAck, onRecovered } from './commit/thirdPhase.ts'
import { onPreCommit, onStateAsk, onStateTell } from './commit/threePhase.ts'
import type { Event, Order, TransactionMessage } from './messages.ts'
import { onClaim, onPropose } from './paxosCommit/acceptor.ts'
import { onAccepted, onOutbid, onPromised, onSettled } from './paxosCommit/leader.ts'
import { onAcceptedHere } from './paxosCommit/voter.ts'
import type { ProviderReply } from './payment/providerMessages.ts'
import { recover } from './recovery.ts'
import { emit, onChoreographedOrder, onEnded, onGot } from './saga/outbox.ts'
import { onSagaDue, onSagaOrder, onStepped } from './saga/saga.ts'
import { onChargeReply, onProviderTimeout } from './saga/settlement.ts'
import { onStep, onStepLogged, onUndo, refuse, wake } from './saga/steps.ts'
import { addRecoveredDeadlines, nextDeadlineUs, stillDue, takeDue } from './site/deadlines.ts'
import { nextLocalMessage, onForced, wakeAt } from './site/siteLog.ts'
import type { Disk, Memory, PendingStep, SiteCtx, State } from './state.ts'

/** Creates the site process. Participants and coordinators run the same code, so that one node can be both. */
export function createSiteProcess(name: 'participant' | 'coordinator'): Process<Disk, Memory> {
  return {
    name,

    format: () => ({ rows: {}, log: [], epoch: 0 }),

    boot(disk, ctx) {
      ctx.write('epoch', disk.epoch + 1)
      ctx.sync()
      const memory = recover(disk, ctx.now(), ctx.broken.forgetsPrepared === true)
      memory.writes = memory.asked = memory.pending = 1
      const state = { disk, memory }
      const inDoubt = Object.keys(memory.tasks).length
      const { deals, sagas, outbox, errands, holds } = memory
      const open = [deals, sagas, outbox].reduce((sum, all) => sum + Object.keys(all).length, 0)
      if (disk.epoch > 1) ctx.note('recovers', inDoubt, open)
      const unpaid =
        Object.keys(errands).length + Object.values(holds).filter(({ dueUs }) => dueUs >= 0).length
      if (unpaid > 0) ctx.note('recoversCharges', unpaid)
      addRecoveredDeadlines(memory)
      if (inDoubt + open + unpaid > 0) wakeAt(state, ctx.now(), ctx)
      return memory
    },

    onMessage(state, from, message, ctx) {
      if (state.memory.touched.length > 0) state.memory.touched = []
      if (message.type === 'ClientReply') onClientReply(state, from, message, ctx)
      else receive(state, from, message as TransactionMessage, ctx)
      drainLocalMessages(state, ctx)
    },

    onTimer(state, timer, ctx) {
      if (state.memory.touched.length > 0) state.memory.touched = []
      if (timer === 'tick') onTick(state, ctx)
      drainLocalMessages(state, ctx)
    },

    onOrder(state, order, ctx) {
      if (state.memory.touched.length > 0) state.memory.touched = []
      ctx.note('orderUnknown', order.name)
    },

    onSynced(state, ctx) {
      if (state.memory.touched.length > 0) state.memory.touched = []
      onForced(state)
      drainLocalMessages(state, ctx)
    },
  }
}

function drainLocalMessages(state: State, ctx: SiteCtx): void {
  for (;;) {
    resumeGrantedWaiters(state, ctx)
    const message = nextLocalMessage(state)
    if (message === null) return
    receive(state, ctx.id, message, ctx)
  }
}

/** Resumes the tasks and saga steps that were granted a lock in this event. */
function resumeGrantedWaiters(state: State, ctx: SiteCtx): void {
  const { memory } = state
  for (let id = memory.ready.shift(); id !== undefined; id = memory.ready.shift()) {
    const task = memory.tasks[id]
    const pendingStep = memory.errands[id]
    if (task !== undefined) resumeIfLocksHeld(state, task, ctx)
    if (pendingStep !== undefined) wake(state, pendingStep, ctx)
  }
}

function receive(state: State, from: NodeId, message: TransactionMessage, ctx: SiteCtx): void {
  switch (message.type) {
    case 'Order':
      return begin(state, from, message, ctx)
    case 'Work':
      return onWork(state, from, message, ctx)
    case 'Worked':
      return onWorked(state, from, message, ctx)
    case 'Cancel':
      return onCancel(state, from, message, ctx)
    case 'Prepare':
      return onPrepare(state, from, message, ctx)
    case 'Vote':
      return onVote(state, from, message, ctx)
    case 'Commit':
      if (!onLearned(state, from, message.tx, 'commit', ctx)) onCommit(state, from, message, ctx)
      return
    case 'Abort':
      if (!onLearned(state, from, message.tx, 'abort', ctx)) onAbort(state, from, message, ctx)
      return
    case 'PreCommit':
      return onPreCommit(state, from, message, ctx)
    case 'PreAck':
      return onPreAck(state, from, message, ctx)
    case 'StateAsk':
      return onStateAsk(state, from, message, ctx)
    case 'StateTell':
      if (message.standing !== 'recovered') onStateTell(state, from, message, ctx)
      else if (!onRecovered(state, from, message.tx, ctx)) ctx.note('heardUnsure', from, message.tx)
      return
    case 'Claim':
      return onClaim(state, from, message, ctx)
    case 'Promised':
      return onPromised(state, from, message, ctx)
    case 'Propose':
      return onPropose(state, from, message, ctx)
    case 'Accepted':
      onAccepted(state, from, message, ctx)
      return onAcceptedHere(state, from, message, ctx)
    case 'Outbid':
      return onOutbid(state, from, message, ctx)
    case 'Settled':
      return onSettled(state, from, message, ctx)
    case 'Ack':
      return onAck(state, from, message, ctx)
    case 'Inquiry':
      return message.asks === 'peer'
        ? onPeerInquiry(state, from, message, ctx)
        : onInquiry(state, from, message, ctx)
    case 'Unsure':
      return onUnsure(state, from, message, ctx)
    case 'Logged':
      return onOwnLogged(state, message.tx, ctx)
    case 'Probe':
      return onProbe(state, from, message, ctx)
    case 'GiveWay':
      return onGiveWay(state, from, message, ctx)
    case 'Step':
      return onStep(state, from, message, ctx)
    case 'Undo':
      return onUndo(state, from, message, ctx)
    case 'Stepped':
      return onStepped(state, from, message, ctx)
    case 'Event':
      return onEvent(state, from, message, ctx)
    case 'Got':
      return onGot(state, from, message, ctx)
    case 'Told':
      return onProviderReply(state, from, message, ctx)
    case 'Answer':
    case 'Charge':
    case 'Capture':
    case 'Refund':
    case 'Lookup':
      return
  }
}

function begin(state: State, from: NodeId, message: Order, ctx: SiteCtx): void {
  const { protocol } = ctx.settings
  if (protocol === 'choreographed') onChoreographedOrder(state, from, message, ctx)
  else if (protocol === 'orchestrated') onSagaOrder(state, from, message, ctx)
  else onOrder(state, from, message, ctx)
}

function onEvent(state: State, from: NodeId, message: Event, ctx: SiteCtx): void {
  if (message.kind === 'do') onStep(state, from, message, ctx)
  else if (message.kind === 'undo') onUndo(state, from, message, ctx)
  else onEnded(state, from, message, ctx)
}

/** Handles a saga step's timeout while waiting for a lock or for the provider. */
function onPendingStepDue(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  if (pendingStep.phase === 'pays') onProviderTimeout(state, pendingStep, ctx)
  else refuse(state, pendingStep, 'lockTimeout', ctx)
}

function onOwnLogged(state: State, name: string, ctx: SiteCtx): void {
  const pendingStep = state.memory.errands[name]
  if (pendingStep === undefined) onLogged(state, name, ctx)
  else onStepLogged(state, pendingStep, ctx)
}

/**
 * Routes a provider reply by its idempotency key: a saga's charge is keyed by step name, and a hold by transaction id.
 */
function onProviderReply(state: State, from: NodeId, message: ProviderReply, ctx: SiteCtx): void {
  if (message.key.includes('/')) onChargeReply(state, from, message, ctx)
  else onHoldReply(state, from, message, ctx)
}

/** Handles all expired deadlines, then sets the timer for the next one. */
function onTick(state: State, ctx: SiteCtx): void {
  const { memory } = state
  const nowUs = ctx.now()
  const due = takeDue(memory, nowUs)
  memory.tickUs = -1
  for (const task of stillDue(memory.tasks, due.tasks, nowUs)) onTaskTimeout(state, task, ctx)
  for (const transaction of stillDue(memory.deals, due.deals, nowUs))
    onTransactionDue(state, transaction, ctx)
  for (const pendingStep of stillDue(memory.errands, due.errands, nowUs))
    onPendingStepDue(state, pendingStep, ctx)
  for (const hold of stillDue(memory.holds, due.holds, nowUs)) onHoldDue(state, hold, ctx)
  for (const saga of stillDue(memory.sagas, due.sagas, nowUs)) onSagaDue(state, saga, ctx)
  for (const proposal of stillDue(memory.proposals, due.proposals, nowUs)) onProposalDue(state, proposal, ctx)
  for (const outgoing of stillDue(memory.outbox, due.outbox, nowUs)) emit(state, outgoing, ctx)
  const next = nextDeadlineUs(memory)
  if (next !== null) wakeAt(state, next, ctx)
}
