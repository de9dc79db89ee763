// Crash recovery from a site's log. A participant redoes committed transactions, and reacquires the locks of in-doubt
// transactions (prepared, but with no logged outcome) before it takes new work. A coordinator resumes sending its
// logged decisions, and aborts transactions that it began but did not decide.

import { acceptanceFrom } from './paxosCommit/acceptor.ts'
import { freshLead } from './paxosCommit/acceptorGroup.ts'
import { recoverChargeStep } from './payment/charge.ts'
import { recoveredHold, resumeHold } from './payment/hold.ts'
import type { PaymentRecord } from './payment/paymentState.ts'
import { freshTransaction } from './phases/transaction.ts'
import { outboxKey } from './saga/outbox.ts'
import { acquire } from './site/locks.ts'
import { rowOf } from './site/rows.ts'
import {
  type CoordinatorRecord,
  type Disk,
  freshMemory,
  type Memory,
  type ParticipantRecord,
  type Saga,
  type SagaRecord,
  type StepRecord,
  type Task,
  type Transaction,
} from './state.ts'

/** Rebuilds a site's memory from its disk. `isForgetful` enables the bug that drops prepared transactions. */
export function recover(disk: Disk, nowUs: number, isForgetful: boolean): Memory {
  const memory = freshMemory({ ...disk.rows })
  const promised: Record<string, ParticipantRecord> = {}
  for (const record of disk.log) {
    if (record.role === 'coordinator') replayCoordinatorRecord(memory, record, nowUs)
    else if (record.role === 'acceptor') memory.acceptances[record.tx] = acceptanceFrom(record)
    else if (record.role === 'saga') replaySagaRecord(memory, record, nowUs)
    else if (record.role === 'step') redo(memory, record, nowUs)
    else if (record.role === 'payment') replayPayment(memory, record, nowUs)
    else if (record.kind === 'prepared') promised[record.tx] = record
    else replayOutcome(memory, record, promised)
  }
  if (!isForgetful) for (const tx of Object.keys(promised)) restoreInDoubtTask(memory, promised[tx]!, nowUs)
  for (const hold of Object.values(memory.holds))
    resumeHold(hold, memory.tasks[hold.tx] !== undefined, memory.decided[hold.tx], nowUs)
  return memory
}

function replayPayment(memory: Memory, record: PaymentRecord, nowUs: number): void {
  if (record.kind === 'charging') memory.errands[record.name] = recoverChargeStep(record, nowUs)
  else if (record.kind === 'holding') memory.holds[record.tx] = recoveredHold(record)
  else delete memory.holds[record.tx]
}

function replayOutcome(
  memory: Memory,
  record: ParticipantRecord,
  promised: Record<string, ParticipantRecord>,
): void {
  if (record.kind === 'commit')
    for (const effect of record.effects) memory.rows[effect.key] = rowOf(effect, record.tx)
  if (record.kind !== 'prepared') memory.decided[record.tx] = record.kind
  delete promised[record.tx]
}

function restoreInDoubtTask(memory: Memory, record: ParticipantRecord, nowUs: number): void {
  const { tx, coordinator, presumption, writers, effects, reads = [], council } = record
  const ops = [
    ...effects.map(({ key }) => ({ key, kind: 'add' as const, add: 0, least: null })),
    ...reads.map((key) => ({ key, kind: 'read' as const, add: 0, least: null })),
  ]
  const task: Task = {
    ...{
      tx,
      coordinator,
      presumption,
      ops,
      writers,
      effects,
      phase: 'prepared',
      values: [],
      isLast: false,
      asked: 0,
      isPre: false,
      isRecovered: true,
      standings: null,
    },
    ...{ sinceUs: nowUs, doubtUs: nowUs, dueUs: nowUs },
    ...(council !== undefined && { council }),
  }
  memory.tasks[tx] = task
  for (const { key } of effects) acquire(memory.locks, key, { tx, mode: 'exclusive', sinceUs: nowUs })
  for (const key of reads) acquire(memory.locks, key, { tx, mode: 'shared', sinceUs: nowUs })
}

/**
 * Replays a coordinator record. A begin record without a decision becomes an abort that must be sent to all
 * participants.
 */
function replayCoordinatorRecord(memory: Memory, record: CoordinatorRecord, nowUs: number): void {
  const { tx, kind, request, presumption, values, sites } = record
  const why = kind === 'commit' ? '' : 'restarted'
  if (kind === 'end' || (kind === 'commit' && presumption === 'commit')) delete memory.deals[tx]
  else memory.deals[tx] = transactionOf(record, nowUs, why)
  // Under three-phase commit and Paxos Commit, other nodes may have finished the transaction while this node was down.
  if (kind === 'begin' && presumption === 'nothing' && sites.length > 0) {
    const phase = record.council === undefined ? 'asks' : 'claims'
    // Keep the logged read values, which the client needs if the transaction turns out to have committed.
    Object.assign(memory.deals[tx]!, { phase, outcome: null, values })
    memory.requests[request] = { tx, outcome: null, why: '', values: [] }
    return
  }
  if (kind !== 'end' && request !== '')
    memory.requests[request] = { tx, outcome: kind === 'commit' ? 'commit' : 'abort', why, values }
}

function transactionOf(record: CoordinatorRecord, nowUs: number, why: string): Transaction {
  const { tx, request, presumption, kind, sites, council } = record
  const outcome = kind === 'commit' ? 'commit' : 'abort'
  const transaction = freshTransaction({ tx, request, client: null, presumption, parts: [] }, nowUs)
  const told = { phase: 'tells', why, outcome, tell: sites, queue: [...sites], dueUs: nowUs } as const
  return Object.assign(transaction, told, council !== undefined && { council, lead: freshLead() })
}

// Recovery of sagas.

function replaySagaRecord(memory: Memory, record: SagaRecord, nowUs: number): void {
  const { tx, kind, request, parts, outcome, why, values } = record
  if (kind === 'begun') {
    const start = { direction: 'forward', step: 0, attempts: 0, values: [], why: '' } as const
    memory.sagas[tx] = { tx, request, client: null, parts, ...start, sinceUs: nowUs, dueUs: nowUs }
    memory.requests[request] = { tx, outcome: null, why: '', values: [] }
  }
  const saga = memory.sagas[tx]
  if (kind === 'ended') {
    delete memory.sagas[tx]
    memory.requests[request] = { tx, outcome, why, values }
  } else if (saga !== undefined) restoreSagaProgress(saga, record)
}

function restoreSagaProgress(saga: Saga, { kind, step, why, values }: SagaRecord): void {
  if (kind === 'did') {
    saga.step = step + 1
    saga.values = values
  }
  if (kind === 'undid') saga.step = Math.max(0, step - 1)
  if (kind !== 'turned') return
  saga.direction = 'back'
  saga.step = step
  saga.why = why
}

/**
 * Replays a step record: reapplies the step's writes and puts the step's follow-up event back in the outbox. A later
 * 'sent' record removes the event again.
 */
function redo(memory: Memory, { kind, tx, name, effects, emits }: StepRecord, nowUs: number): void {
  if (kind === 'sent') {
    delete memory.outbox[name]
    return
  }
  for (const effect of effects) memory.rows[effect.key] = rowOf(effect, tx)
  memory.steps[name] = kind
  delete memory.errands[name]
  if (emits !== null)
    memory.outbox[outboxKey(emits)] = { to: emits.parts[emits.step]!.site, event: emits, dueUs: nowUs }
}
