// The text of the "What happened" panel for distributed transactions.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  faultsDuring,
  hasFault,
  listNodes,
  type NodeId,
  nodeNamed,
  nodesRunning,
  type Operation,
  type Order,
  pluralize,
} from '../../src/kit/index.ts'
import { because } from './account/aborts.ts'
import { conditions, tolerance } from './account/conditions.ts'
import { describeRepeatsOf, describeUndoing, explainHarm, explainWipe } from './account/harms.ts'
import {
  describeBlocker,
  failure,
  findSoleCoordinator,
  hasTimedOut,
  nameAttempt,
  resolution,
  wasCompensated,
} from './account/requests.ts'
import { sagaEvents } from './account/sagaEvents.ts'
import { hasLostCommit, listCommittedRuns, listErasedVotes } from './account/writes.ts'
import { requestOf } from './observer/truth.ts'
import type { LogRecord } from './protocol/state.ts'
import { isSagaIn, isSite, memoryOf } from './protocol/state.ts'
import type { TransactionsSystem } from './system.ts'
import { rowName } from './view/names.ts'

type View = AccountView<TransactionsSystem>

/** The release of a participant's locks is reported if it was in doubt for at least this long. */
const LONG_DOUBT_US = 700_000

const owner = (account: unknown) => rowName(String(account))

const ORDERS: Readonly<Record<string, (order: Order) => string>> = {
  order: () => 'placed an order',
  audit: () => 'audited all accounts',
  transfer: ({ from, to, amount }) => `asked to move $${amount} from ${owner(from)} to ${owner(to)}`,
  deposit: ({ from, to, amount }) => `asked to move $${amount} from ${owner(from)} to ${owner(to)}`,
}

const were = (count: number) => (count === 1 ? 'was' : 'were')
const pastTense = (outcome: string | null) => (outcome === 'commit' ? 'committed' : 'aborted')

/** Events of the Raft cluster that stores replicated decisions. */
const RAFT_EVENTS = {
  elected: (_: unknown, node: NodeId): AccountEvent => ({ text: `The Raft cluster elected ${node}` }),
}

export const account: AccountWords<TransactionsSystem> = {
  events: {
    ...RAFT_EVENTS,
    begins: ({ tx }, node, view) => describeAttempt(view, node, tx),
    beginsSaga: ({ tx }, node, view) => describeAttempt(view, node, tx),
    cancels({ tx, why }, node, view) {
      const blocker = why === 'lockTimeout' ? describeBlocker(requestOf(tx), view) : null
      const text = `${node} aborted transaction ${tx}${blocker ?? because(view, tx, why)}`
      return {
        // Aborts from ordinary contention can have a different cause than those from an unresponsive node.
        topic: blocker !== null || why === 'tooSlow' ? 'cancels unanswered' : 'cancels',
        text,
        repeats: (count) => (count === 1 ? text : `${count} more transactions were aborted before the vote`),
      }
    },
    decides({ tx, outcome }, node, view) {
      if (outcome !== 'abort') return null
      const why = memoryOf(view, node)?.requests[requestOf(tx)]?.why
      const mechanism = why === 'tooFew' && explainWipe(view, view.row)
      return {
        text: `${node} decided to abort transaction ${tx}${because(view, tx, why)}`,
        ...(mechanism && { mechanism }),
      }
    },
    commits: ({ tx, from }, node, view) =>
      describeEarlyCommit(view, node, tx) ?? describeDecision(view, node, from, tx, 'commit'),
    aborts: ({ tx, from }, node, view) => describeDecision(view, node, from, tx, 'abort'),
    givesUp: ({ tx }, node) => ({
      subject: node,
      text: 'timed out waiting for a prepare request and rolled back',
      mechanism: `${node} had kept ${tx} open until then, with any locks, because no abort had followed its operations. An abort that overtakes them is ignored.`,
    }),
    recovers: ({ inDoubt, open }, node, view) =>
      describeForgottenVotes(view, node) ?? (inDoubt + open === 0 ? null : describeRecovery(view, node)),
    presumes: ({ tx, outcome }, node, view) =>
      isRemembered(view, node, tx, outcome) || (isSettled(view, tx) && !hasLostCommit(view, node, tx))
        ? null
        : {
            text: hasLostCommit(view, node, tx)
              ? `${node}’s crash had erased its decision to commit ${tx}${explainLostDecision(view, node, tx)}. With no record of it, ${node} presumed ${outcome}`
              : `${node} had no record of transaction ${tx}, so it presumed ${outcome}`,
            ...(outcome === 'commit' && explainLostBegin(view, node, tx)),
          },
    tellsInquirer: ({ from, tx, outcome }, node, view) => describeAnswer(view, node, from, tx, outcome),
    unsureToo: ({ from, tx }, node) => ({
      text: `${from} asked ${node} for the outcome of ${tx}, but ${node} was in doubt too`,
      mechanism: 'Cooperative termination needs a participant that knows the outcome or has not voted yet.',
    }),
    abortsAlone: ({ tx }, node) => ({
      topic: `abortsAlone ${node}`,
      text: `${node} timed out and aborted ${tx} on its own, despite its yes vote`,
    }),
    finishesAlone: ({ tx, outcome }, node, view) => ({
      topic: `finishesAlone ${node}`,
      text: `${node} ${pastTense(outcome)} ${tx} without the coordinator${nameAbsentPeers(view, node, tx)}`,
      mechanism: explainTermination(view, node, tx, outcome),
    }),
    takesOver: ({ tx }, node) => ({ text: `${node} took over transaction ${tx}` }),
    clusterSays: ({ tx, outcome }, node) => ({
      text: `${node} learned from the Raft cluster that ${tx} had ${pastTense(outcome)}`,
    }),
    endsCircle: ({ tx }, node) => ({ text: `${node} aborted ${tx} to end a deadlock` }),
    ...sagaEvents,
    outcomeUnknown: ({ card }, node) => ({ text: `${node} could not tell whether ${card} had been charged` }),
    keyKnown: () => ({
      text: 'The payment provider recognized a retry by its idempotency key',
      isMinor: true,
    }),
  },
  conditions: (view) => [...conditions(view), ...findUnsyncedVotes(view)],
  tolerance,
  sharesRequestNames: true,
  requestName: ({ f, value }) => (value === null ? f : `${f === 'deposit' ? 'transfer' : f} of $${value}`),
  role(node, view) {
    if (view.nodes.find(({ id }) => id === node)!.process === 'provider') return 'the payment provider'
    if (findSoleCoordinator(view) !== node) return null
    return view.settings.protocol === 'orchestrated' ? 'the orchestrator' : 'the coordinator'
  },
  order: (order) => ORDERS[order.name]?.(order) ?? null,
  reply,
  failure,
  resolution,
  explainHarm,
  undoing: describeUndoing,
  harms: {
    inconsistentOutcomes: (n) =>
      `${pluralize(n, 'transaction')} committed at one participant and aborted at another`,
    lostUpdates: (n) => `${pluralize(n, 'update')} ${were(n)} lost`,
    abortedButApplied: (n) => `${pluralize(n, 'request')} ${were(n)} reported as aborted but took effect`,
    doubleCharges: (n) => `${pluralize(n, 'order')} ${were(n)} charged twice`,
    chargedButAborted: (n) => `${pluralize(n, 'failed order')} ${were(n)} charged anyway`,
    oversold: (n) => `${pluralize(n, 'item')} ${were(n)} oversold`,
    partialResults: (n) => `${pluralize(n, 'audit')} saw a wrong total`,
  },
}

/** Reports a crash that came between a participant's decision to vote yes and the fsync of that vote. */
function findUnsyncedVotes(view: View): readonly Condition[] {
  return view.faults.flatMap(({ command, sinceUs }): Condition[] => {
    if (command.kind !== 'crash' || command.loseDisk || sinceUs !== view.nowUs) return []
    const { node } = command
    const earlier = listErasedVotes(view, node, view.row - 1)
    const names = listErasedVotes(view, node, view.row).filter((tx) => !earlier.includes(tx))
    const state = hasFault(view, 'lyingDisk', node)
      ? 'was not durable (its disk had ignored fsync)'
      : 'was not on disk yet'
    const text = `${node}’s yes vote on ${listNodes(names)} ${state}, so the crash erased it`
    return names.length === 0 ? [] : [{ topic: `unsynced ${node}`, tone: 'event', text }]
  })
}

/** Whether the coordinator knows that it decided this outcome, so that presuming it is no news. */
function isRemembered(view: View, node: NodeId, tx: string, outcome: string | null): boolean {
  const known = memoryOf(view, node)?.requests[requestOf(tx)]
  return known?.tx === tx && known.outcome === outcome && known.why !== 'restarted'
}

/** A peer's answer is reported on arrival, because the coordinator's may overtake it. */
function describeDecision(
  view: View,
  node: NodeId,
  from: NodeId,
  tx: string,
  outcome: 'commit' | 'abort',
): readonly AccountEvent[] {
  const isFromPeer = from !== node && view.truth.fates[tx]?.writers.includes(from)
  const answer = { topic: 'tellsPeer', text: `${from} told ${node} that ${tx} had ${pastTense(outcome)}` }
  return [isFromPeer ? answer : [], describeRelease(view, node, tx, outcome) ?? []].flat()
}

/** Reports the answer to an inquiry about a transaction's outcome, unless a partition blocks that answer. */
function describeAnswer(
  view: View,
  node: NodeId,
  inquirer: NodeId,
  tx: string,
  outcome: string | null,
): AccountEvent | null {
  return canTalk(view, node, inquirer)
    ? { text: `${node} told ${inquirer} that ${tx} had ${pastTense(outcome)}` }
    : null
}

/** A suffix that names the participants of `tx` that `node` cannot consult. Empty if it reaches the coordinator. */
function nameAbsentPeers(view: View, node: NodeId, tx: string): string {
  const coordinator = findSoleCoordinator(view)
  if (coordinator !== null && canTalk(view, node, coordinator)) return ''
  const absent = (view.truth.fates[tx]?.writers ?? []).filter((id) => id !== node && !canTalk(view, node, id))
  return absent.length === 0 ? '' : `, and without ${describeAbsent(view, absent)}`
}

/** Reports a commit whose decision left the coordinator before a crash erased it there. */
function describeEarlyCommit(view: View, node: NodeId, tx: string): AccountEvent | null {
  const coordinator = view.broken?.tellsBeforeForce ? findSoleCoordinator(view) : null
  if (coordinator === null || !hasLostCommit(view, coordinator, tx)) return null
  const text = `committed ${tx}: ${coordinator} had sent that decision before its crash erased it`
  return { topic: 'earlyCommit', subject: node, text }
}

/** Reports the end of a long wait for a transaction's outcome. */
function describeRelease(view: View, node: NodeId, tx: string, outcome: string): AccountEvent | null {
  const doubt = view.truth.past.findLast(
    (span) => span.kind === 'doubts' && span.node === node && span.tx === tx,
  )
  if (doubt === undefined || view.nowUs - doubt.fromUs < LONG_DOUBT_US) return null
  const isMisled = outcome === 'abort' && Object.values(view.truth.fates[tx]?.ended ?? {}).includes('commit')
  const text = `${isMisled ? 'was told' : 'learned'} that ${tx} had ${pastTense(outcome)} and released the locks`
  return { topic: `released ${tx}`, subject: node, text }
}

function describeForgottenVotes({ nodes, broken }: View, node: NodeId): AccountEvent | null {
  if (!broken?.forgetsPrepared) return null
  const log = nodes.filter(isSite).find(({ id }) => id === node)?.disk.log ?? []
  const latest = new Map(log.filter(({ role }) => role === 'participant').map(({ tx, kind }) => [tx, kind]))
  const names = [...latest.keys()].filter((tx) => latest.get(tx) === 'prepared')
  const text = `${node} restarted and, because of the deliberate bug, forgot its yes vote and its locks for ${listNodes(names)}`
  return names.length === 0 ? null : { topic: `recovers ${node}`, text }
}

/** Reports what a restarted node must finish. Transactions that every participant has already ended are omitted. */
function describeRecovery(view: View, node: NodeId): AccountEvent | null {
  const { tasks = {}, deals = {}, sagas = {} } = memoryOf(view, node) ?? {}
  const participants = nodesRunning(view.nodes, 'participant')
  const isAwaited = (tx: string) =>
    participants.some(({ memory, disk }) =>
      memory === null ? disk.log.findLast((each) => each.tx === tx)?.kind === 'prepared' : tx in memory.tasks,
    )
  const awaited = Object.keys(deals).filter(isAwaited)
  const names = [...new Set([...Object.keys({ ...tasks, ...sagas }), ...awaited])]
  if (names.length === 0) return null
  const topic = `recovers ${node}`
  if (names.every((tx) => deals[tx]?.phase === 'tells'))
    return {
      topic,
      text: names.some((tx) => lastRecordOf(view, node, tx)?.kind === 'begin')
        ? `${node} found ${listNodes(names)} unfinished in its log. It aborted whatever had no logged decision, and told the participants`
        : `${node} recovered its decision on ${listNodes(names)} from its log and sent it to the participants`,
    }
  if (names.every((tx) => tx in tasks))
    return {
      topic,
      text: `${node} found its yes vote on ${listNodes(names)} in its log, but no decision, so it was still in doubt`,
    }
  const noun = isSagaIn(view.settings) ? 'unfinished saga' : 'unfinished transaction'
  return {
    topic,
    text: `${node} found ${pluralize(names.length, noun)} in its log: ${listNodes(names)}`,
    ...(names.every((tx) => tx in sagas) && {
      mechanism: 'It resent each pending step, with a fresh retry count.',
    }),
  }
}

/** A suffix that says why a logged commit did not survive the coordinator's crash. */
function explainLostDecision(view: View, node: NodeId, tx: string): string {
  const { atUs } = view.truth.logged.findLast(
    (each) => each.node === node && each.tx === tx && each.kind === 'commit',
  )!
  const own = faultsDuring(view, atUs, view.nowUs).faults.filter(
    ({ command }) => 'node' in command && command.node === node,
  )
  const crash = own.find(({ command }) => command.kind === 'crash')
  if (crash !== undefined && crash.sinceUs - atUs >= view.settings.diskSyncUs) {
    const isWiped = view.interventions
      .slice(0, view.nextIntervention)
      .some(
        (each) => each.atUs >= atUs && each.do.kind === 'crash' && each.do.node === node && each.do.loseDisk,
      )
    if (isWiped) return ', along with the rest of its disk'
    if (own.some(({ command }) => command.kind === 'lyingDisk')) return ', because its disk ignored fsync'
  }
  return ', which was not yet on disk'
}

function lastRecordOf(view: View, node: NodeId, tx: string): LogRecord | undefined {
  return nodeNamed(view, node, 'coordinator').disk.log.findLast((record) => record.tx === tx)
}

/** Presumed commit is safe only because the begin record is forced to disk before any vote. */
function explainLostBegin(view: View, node: NodeId, tx: string): Pick<AccountEvent, 'mechanism'> {
  return hasLostCommit(view, node, tx) && lastRecordOf(view, node, tx) === undefined
    ? {
        mechanism: `The begin record of ${tx} was lost too. With only that record, ${node} would have aborted it.`,
      }
    : {}
}

/** Says which termination rule of 3PC let a participant decide. */
function explainTermination({ truth }: View, node: NodeId, tx: string, outcome: string | null): string {
  const takeover = truth.ledger.takeovers[node]?.tx === tx ? truth.ledger.takeovers[node] : undefined
  const peer = Object.entries(takeover?.standings ?? {}).find(([, state]) => state === outcome)?.[0]
  if (peer !== undefined) return `${node} timed out and asked ${peer}, which had ${pastTense(outcome)}.`
  const rule =
    outcome === 'commit'
      ? `${takeover?.preCommitAt ?? 'A participant'} had the pre-commit, which proves that all voted yes, so 3PC commits on a timeout.`
      : `${node} timed out without the pre-commit and heard from no participant that had it, so 3PC aborts.`
  const { writers = [], ended = {} } = truth.fates[tx] ?? {}
  const others = writers.filter((id) => id !== node)
  const isAgreed = others.length > 0 && others.every((id) => ended[id] === outcome)
  return isAgreed ? `${rule} ${listNodes(others)} had already ${pastTense(outcome)} it too.` : rule
}

/** Reports a request that runs again under a new transaction id. */
function describeAttempt(view: View, node: NodeId, tx: string): AccountEvent | null {
  const request = requestOf(tx)
  if (tx === request) return null
  if (tx.endsWith('+') || request in view.truth.fates || request in view.truth.sagas)
    return {
      topic: 'rerun',
      text: `${node} received request ${request} again and ran it as a new transaction, ${tx}`,
    }
  return null
}

function describeFailure({ f, result }: Operation, name: string, view: View): string {
  const reason = because(view, name, result)
  const cause = f === 'order' ? reason : reason.replace('stock or ', '')
  if (!isSagaIn(view.settings)) return `Transaction ${name} was aborted${cause}`
  return `Saga ${name} failed${wasCompensated(name, view) ? ' and was compensated' : ''}${cause}${describeRepeatsOf(name, view)}`
}

/** A client is told only that its request committed, even if it ran twice or a participant aborted it. */
function describeCommit(tx: string, view: View): string {
  const { writers = [], ended = {} } = view.truth.fates[tx] ?? {}
  const aborters = writers.filter((site) => ended[site] === 'abort')
  if (aborters.length > 0)
    return `Transaction ${tx} was reported as committed, although ${listNodes(aborters)} had already aborted it`
  const runs = listCommittedRuns(view, requestOf(tx))
  return runs.length > 1
    ? `The request committed ${runs.length} times instead of once, as transactions ${listNodes(runs)}`
    : `Transaction ${tx} committed`
}

function reply(operation: Operation, view: View): string | null {
  const { id, client, outcome, result } = operation
  const request = view.truth.ledger.requests[id]?.request
  if (request === undefined) return null
  const name = nameAttempt(view, request)
  if (outcome === 'unknown') return `${client} gave up: request ${request} may or may not have taken effect`
  if (hasTimedOut(operation)) return 'The audit got no reply'
  const epoch = /@\d+/.exec(name)?.[0]
  const origin = epoch
    ? ` (request ${request}; “${epoch}” is the coordinator’s epoch, which each restart increments)`
    : ''
  if (outcome === 'fail') return describeFailure(operation, name, view) + origin
  if (outcome !== 'ok') return null
  if (result !== null) return `The accounts added up to ${result}`
  return `${isSagaIn(view.settings) ? `Saga ${name} completed${describeRepeatsOf(name, view)}` : describeCommit(name, view)}${origin}`
}

/** Once every participant has committed, the answer to a late inquiry changes nothing. */
function isSettled({ truth }: View, tx: string): boolean {
  const fate = truth.fates[tx]
  return Boolean(fate?.writers.length) && fate!.writers.every((id) => fate!.ended[id] === 'commit')
}
