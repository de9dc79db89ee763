// State charts for each role in a transaction: the two-phase commit coordinator and participants, the Paxos Commit
// leaders and acceptors, the saga orchestrator, and a saga step at its site. The charts are drawn beside the run, and
// tests check every state change against them. A transition that passes through several states in one event is not
// drawn.

import { undoName } from '../protocol/site/step.ts'
import type { Memory } from '../protocol/state.ts'
import type { TransactionSettings } from '../settings.ts'
import type { SiteView } from '../system.ts'

export type ChartName = 'coordinator' | 'participant' | 'leader' | 'acceptor' | 'saga' | 'step'

interface Move {
  readonly from: string
  readonly to: string
  readonly event: string
  /**
   * The arrow's label, or null to hide the arrow. Transitions that combine several others or can start in any state are
   * hidden.
   */
  readonly label: string | null
}

export interface RoleChart {
  readonly title: string
  /**
   * State titles by id, in drawing order. The first entry is the idle state, in which the node has no record of the
   * transaction.
   */
  readonly roles: Readonly<Record<string, string>>
  readonly moves: readonly Move[]
  /**
   * Returns the chart state of a transaction or saga step at a running node. `name` is the transaction id or the step
   * name.
   */
  readonly roleIn: (memory: Memory, name: string) => string
}

type Line = readonly [from: string, to: string, event: string, label?: string]

function moves(roles: readonly string[], lines: readonly Line[]): readonly Move[] {
  const drawn = lines.map(([from, to, event, label]) => ({ from, to, event, label: label ?? null }))
  const crashes = roles.map((from) => ({ from, to: 'down', event: 'CRASH', label: null }))
  return [...drawn, ...crashes]
}

const DOWN = { down: 'Down' } as const

// Two-phase commit, with the extra states of three-phase commit.

const COORDINATOR = {
  none: 'Idle',
  works: 'Executing',
  votes: 'Voting',
  precommits: 'Pre-committing',
  decides: 'Deciding',
  asks: 'Inquiring',
  tells: 'Notifying',
}

function coordinatorRole({ deals }: Memory, tx: string): string {
  return deals[tx]?.phase ?? 'none'
}

const PARTICIPANT = {
  none: 'Idle',
  waits: 'Waiting',
  worked: 'Executed',
  prepared: 'In doubt',
  warned: 'Pre-committed',
  commit: 'Committed',
  abort: 'Aborted',
}

function participantRole({ tasks, decided }: Memory, tx: string): string {
  if (tasks[tx]?.isPre === true) return 'warned'
  return tasks[tx]?.phase ?? decided[tx] ?? 'none'
}

// The state charts for Paxos Commit.

const LEADER = {
  none: 'Idle',
  works: 'Executing',
  votes: 'Collecting',
  claims: 'Phase 1',
  proposes: 'Phase 2',
  tells: 'Notifying',
}

const ACCEPTOR = {
  none: 'Idle',
  gathers: 'Collecting',
  accepted: 'Accepted',
  promised: 'Promised',
}

/**
 * The acceptor's chart state. It is 'accepted' only if the acceptor has accepted the votes in the ballot that it last
 * promised.
 */
function acceptorRole({ acceptances }: Memory, tx: string): string {
  const acceptance = acceptances[tx]
  if (acceptance === undefined) return 'none'
  if (acceptance.whole === acceptance.promised) return 'accepted'
  return acceptance.promised > 0 ? 'promised' : 'gathers'
}

// Sagas.

const SAGA = { none: 'Idle', forward: 'Running', back: 'Compensating', commit: 'Done', abort: 'Undone' }

function sagaRole({ sagas, requests }: Memory, tx: string): string {
  const ended = Object.values(requests).find((known) => known.tx === tx)?.outcome
  return sagas[tx]?.direction ?? ended ?? 'none'
}

const STEP = {
  none: 'Idle',
  waits: 'Waiting',
  pays: 'Charging',
  unknown: 'Unknown',
  writes: 'Writing',
  done: 'Done',
  undoes: 'Compensating',
  undone: 'Undone',
  refused: 'Rejected',
}

function stepRole({ errands, steps }: Memory, name: string): string {
  if (errands[undoName(name)] !== undefined) return 'undoes'
  if (errands[name]?.payment?.isUnknown === true) return 'unknown'
  return errands[name]?.phase ?? steps[name] ?? 'none'
}

/** States that are drawn only while a node is in them or when the run's configuration uses them. */
export const OPTIONAL_STATES: readonly string[] = [
  'down',
  'asks',
  'precommits',
  'warned',
  'claims',
  'proposes',
  'promised',
  'pays',
  'unknown',
]

export const CHARTS: Readonly<Record<ChartName, RoleChart>> = {
  coordinator: {
    title: 'its coordinator',
    roles: { ...COORDINATOR, ...DOWN },
    roleIn: coordinatorRole,
    moves: moves(Object.keys(COORDINATOR), [
      ['none', 'works', 'ORDER', 'sends out the work'],
      ['works', 'votes', 'WORKED', 'all work is done'],
      // These transitions occur when all the work is on the coordinator's own site.
      ['none', 'votes', 'WORKED_AT_ONCE'],
      ['none', 'tells', 'NO_AT_ONCE'],
      ['votes', 'decides', 'VOTED', 'all voted yes, or one no'],
      ['decides', 'tells', 'FORCED', 'the decision is on disk'],
      ['tells', 'none', 'FORGET', 'all have acknowledged'],
      ['works', 'none', 'CANCEL', 'aborts early'],
      ['votes', 'tells', 'NO', 'aborts without a sync'],
      ['votes', 'none', 'ONLY_READ'],
      ['works', 'tells', 'EARLY_NO'],
      ['works', 'decides', 'EARLY_NO_FORCED'],
      ['votes', 'precommits', 'ALL_YES', 'all voted yes: pre-commit'],
      ['precommits', 'decides', 'WARNED', 'all have the pre-commit'],
      ['down', 'asks', 'RECOVER_UNSURE', 'finds no decision in its log'],
      ['asks', 'decides', 'LEARNT', 'learns the outcome'],
      ['decides', 'none', 'FORCED_AND_FORGET'],
      ['down', 'tells', 'RECOVER', 'finds it in its log'],
      ['down', 'none', 'START'],
    ]),
  },
  participant: {
    title: 'its participants',
    roles: { ...PARTICIPANT, ...DOWN },
    roleIn: participantRole,
    moves: moves(Object.keys(PARTICIPANT), [
      ['none', 'waits', 'WORK', 'waits for a lock'],
      ['none', 'worked', 'WORK_AT_ONCE', 'has its locks'],
      ['waits', 'worked', 'LOCKED', 'gets its locks'],
      ['worked', 'prepared', 'YES', 'votes yes'],
      ['prepared', 'commit', 'COMMIT', 'learns: commit'],
      ['prepared', 'abort', 'ABORT', 'learns: abort'],
      ['worked', 'abort', 'NO', 'votes no'],
      ['waits', 'none', 'GIVE_UP', 'gives up'],
      ['worked', 'none', 'LET_GO', 'has only read, or gives up'],
      ['none', 'abort', 'REFUSE'],
      ['none', 'prepared', 'LAST_YES_AT_ONCE'],
      ['waits', 'prepared', 'LAST_YES'],
      ['waits', 'abort', 'LAST_NO'],
      ['prepared', 'warned', 'WARN', 'gets the pre-commit'],
      ['warned', 'commit', 'COMMIT', 'learns: commit'],
      ['down', 'prepared', 'DOUBT', 'finds its vote in its log'],
      ['down', 'commit', 'DID'],
      ['down', 'abort', 'DID_NOT'],
      ['down', 'none', 'START'],
    ]),
  },
  leader: {
    title: 'its leaders',
    roles: { ...LEADER, ...DOWN },
    roleIn: coordinatorRole,
    moves: moves(Object.keys(LEADER), [
      ['none', 'works', 'ORDER', 'sends out the work'],
      ['works', 'votes', 'WORKED', 'all work is done'],
      ['votes', 'tells', 'CHOSEN', 'a majority accepted all'],
      ['tells', 'none', 'FORGET', 'all have acknowledged'],
      ['works', 'none', 'CANCEL', 'aborts early'],
      ['votes', 'claims', 'SILENCE', 'times out'],
      ['none', 'claims', 'ASKED', 'is asked, and takes over'],
      ['claims', 'proposes', 'PROMISED', 'a majority promised'],
      ['proposes', 'tells', 'ACCEPTED', 'a majority accepted'],
      ['proposes', 'claims', 'TRY_AGAIN', 'no majority: a higher ballot'],
      ['claims', 'none', 'GIVE_WAY', 'another took over'],
      ['proposes', 'none', 'GIVE_WAY'],
      ['claims', 'tells', 'LEARNT'],
      ['works', 'claims', 'OWN_NO'],
      ['works', 'tells', 'EARLY_NO'],
      ['votes', 'none', 'ONLY_READ'],
      ['down', 'claims', 'RECOVER_UNSURE', 'finds no outcome in its log'],
      ['down', 'tells', 'RECOVER', 'finds it in its log'],
      ['down', 'none', 'START'],
    ]),
  },
  acceptor: {
    title: 'its acceptors',
    roles: { ...ACCEPTOR, ...DOWN },
    roleIn: acceptorRole,
    moves: moves(Object.keys(ACCEPTOR), [
      ['none', 'gathers', 'VOTE', 'keeps a vote'],
      ['gathers', 'accepted', 'ALL', 'has all votes, writes them'],
      ['none', 'accepted', 'PROPOSED'],
      ['none', 'promised', 'CLAIM', 'promises a ballot'],
      ['gathers', 'promised', 'CLAIM', 'promises a ballot'],
      ['accepted', 'promised', 'CLAIM', 'promises a higher ballot'],
      ['promised', 'accepted', 'PROPOSED', 'accepts a proposal'],
      ['down', 'accepted', 'KEPT', 'finds it in its log'],
      ['down', 'promised', 'PROMISED'],
      ['down', 'none', 'START'],
    ]),
  },
  saga: {
    title: 'its orchestrator',
    roles: { ...SAGA, ...DOWN },
    roleIn: sagaRole,
    moves: moves(Object.keys(SAGA), [
      ['none', 'forward', 'ORDER', 'begins'],
      ['forward', 'commit', 'LAST_DONE', 'the last step is done'],
      ['forward', 'back', 'REFUSED', 'a step fails or gets no response'],
      ['forward', 'abort', 'NOTHING_DONE', 'nothing to undo'],
      ['back', 'abort', 'FIRST_UNDONE', 'the first step is undone'],
      ['down', 'forward', 'RESUME', 'continues from its log'],
      ['down', 'back', 'RESUME_BACK', 'undoes from its log'],
      ['down', 'commit', 'DID'],
      ['down', 'abort', 'DID_NOT'],
      ['down', 'none', 'START'],
    ]),
  },
  step: {
    title: 'its steps',
    roles: { ...STEP, ...DOWN },
    roleIn: stepRole,
    moves: moves(Object.keys(STEP), [
      ['none', 'waits', 'STEP', 'waits for a row'],
      ['none', 'writes', 'STEP_AT_ONCE', 'executes'],
      ['waits', 'writes', 'LOCKED', 'gets its locks'],
      ['waits', 'none', 'GIVE_UP', 'gives up'],
      ['none', 'pays', 'CHARGE', 'asks the provider'],
      ['waits', 'pays', 'LOCKED_AND_CHARGE'],
      ['pays', 'unknown', 'SILENCE', 'gets no response'],
      ['pays', 'writes', 'TOLD', 'gets the response'],
      ['unknown', 'writes', 'RECONCILE', 'reconciles'],
      ['pays', 'waits', 'TOLD_AND_WAITS'],
      ['unknown', 'waits', 'RECONCILE_AND_WAITS'],
      ['pays', 'undoes', 'UNDO_CHARGE'],
      ['unknown', 'undoes', 'UNDO_UNKNOWN'],
      ['down', 'unknown', 'RECOVER_CHARGE'],
      ['writes', 'done', 'FORCED', 'is on disk'],
      ['writes', 'refused', 'FORCED_NO', 'refuses'],
      ['writes', 'none', 'READ'],
      ['done', 'undoes', 'UNDO', 'compensation'],
      ['none', 'undoes', 'UNDO_FIRST', 'compensation comes first'],
      ['waits', 'undoes', 'UNDO_WAITING'],
      ['writes', 'undoes', 'FORCED_AND_UNDO'],
      ['refused', 'undoes', 'UNDO_REFUSED'],
      ['undoes', 'undone', 'UNDONE', 'is on disk'],
      ['undoes', 'done', 'ROW_HELD', 'not now: the row is locked'],
      ['down', 'done', 'DID'],
      ['down', 'refused', 'DID_NOT'],
      ['down', 'undone', 'UNDID'],
      ['down', 'none', 'START'],
    ]),
  },
}

export function roleOf(chart: ChartName, { memory }: Pick<SiteView, 'memory'>, name: string): string {
  return memory === null ? 'down' : CHARTS[chart].roleIn(memory, name)
}

/** The charts shown for each protocol. A choreographed saga has no orchestrator, and so no saga chart. */
export const CHARTS_OF: Readonly<Record<TransactionSettings['protocol'], readonly ChartName[]>> = {
  twoPhase: ['coordinator', 'participant'],
  threePhase: ['coordinator', 'participant'],
  paxosCommit: ['leader', 'acceptor', 'participant'],
  orchestrated: ['saga', 'step'],
  choreographed: ['step'],
}
