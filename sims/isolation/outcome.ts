// The outcome for clients. An anomaly counts as harm even if the isolation level allows it. An abort counts only if it
// is not retried.

import {
  completionOf,
  count,
  duration,
  type Findings,
  harm,
  harmfulDetail,
  type Incidents,
  incidentsAt,
  type Metric,
  type Operation,
  type OutcomeView,
  pluralize,
} from '../../src/kit/index.ts'
import type { Truth } from './observer/observer.ts'
import { MAX_TRANSACTION_ATTEMPTS } from './protocol/client.ts'
import type { Reply, SqlError } from './protocol/sql.ts'

type View = Pick<OutcomeView<Truth>, 'truth' | 'history' | 'nowUs'>

const ASYNC_COMMIT = 'Asynchronous commit does not protect against this.'
const DISK_FAILURE = 'The commit record was not on the disk after the crash, and there is no replica.'
const LOCK_WAIT = 'A statement is waiting for a row lock that an open transaction holds.'
const GAVE_UP = `The client gave up after ${MAX_TRANSACTION_ATTEMPTS} attempts.`
const NO_RETRY = 'The client did not retry.'
const DECLINES: Readonly<Partial<Record<SqlError, string>>> = {
  writeConflict: 'a serialization failure',
  dependencyCycle: 'a serialization failure',
  deadlock: 'a deadlock',
}
const ANOMALIES = [
  ['lostUpdates', 'lost update'],
  ['nonRepeatableReads', 'non-repeatable read'],
  ['phantomReads', 'phantom read'],
  ['readSkews', 'read skew'],
  ['writeSkews', 'write skew'],
] as const

export function replyOf({ result }: Operation): Reply | null {
  return result as Reply | null
}

/** An SQL error counts as a valid reply. A lost connection or a timeout does not. */
export function isAnswer(operation: Operation): boolean {
  const error = replyOf(operation)?.error
  return error !== undefined && error !== 'connectionLost' && error !== 'timeout'
}

function listFailures(history: readonly Operation[], ...errors: readonly SqlError[]): Operation[] {
  return history.filter(
    (operation) => operation.outcome === 'fail' && errors.includes(replyOf(operation)!.error!),
  )
}

export function listAborts(history: readonly Operation[]): Operation[] {
  return listFailures(history, 'writeConflict', 'dependencyCycle', 'deadlock')
}

function countCommits(history: readonly Operation[]): number {
  return history.filter(({ f, outcome }) => f === 'commit' && outcome === 'ok').length
}

function measureLockWaitUs({ truth, nowUs }: View): number {
  return truth.open.reduce(
    (us, { waiting }) => us + nowUs - (waiting?.sinceUs ?? nowUs),
    truth.endedLockWaitUs,
  )
}

/**
 * Finds the acknowledged commits that were lost in a crash. Each loss is dated at the crash or at the commit's
 * acknowledgment, whichever came later.
 */
function findLostCommits({ truth, history }: View): NonNullable<Findings['lostWrites']> {
  const losses = truth.lost
    .filter(({ operation }) => history[operation]!.outcome === 'ok')
    .map((lost) => {
      const acknowledged = completionOf(history[lost.operation]!)
      const { row, atUs } = acknowledged.row > lost.row ? acknowledged : lost
      return {
        row,
        atUs,
        operation: lost.operation,
        explanation: lost.isOnLostDisk ? DISK_FAILURE : ASYNC_COMMIT,
        mechanism: `T${lost.xid}’s commit was acknowledged, but ${lost.isOnLostDisk ? 'its commit record was not on the disk after the crash' : 'the database crashed before it had flushed the commit record'}.`,
      }
    })
  return incidentsAt(losses)
}

/**
 * Finds the aborts that were not retried, either because the client had used up its attempts or because it never
 * retries.
 */
function findAbandoned(history: readonly Operation[], aborts: readonly Operation[]): Incidents {
  const final = new Set(aborts.filter((each) => !replyOf(each)!.isRetried))
  const retrying = new Set<string>()
  const events = []
  for (const operation of final.size === 0 ? [] : history) {
    const { client, f, outcome } = operation
    if (final.has(operation))
      events.push({
        ...completionOf(operation),
        operation: operation.id,
        explanation: retrying.has(client) ? GAVE_UP : NO_RETRY,
        mechanism: `${client}’s transaction aborted with ${DECLINES[replyOf(operation)!.error!]}, and ${client} did not run it again.`,
      })
    if (replyOf(operation)?.isRetried) retrying.add(client)
    else if (outcome !== 'ok' || f === 'commit' || f === 'rollback') retrying.delete(client)
  }
  return incidentsAt(events)
}

function isOnlyWaitingForLocks({ truth, history }: View): boolean {
  const waiting = truth.open.filter((open) => open.waiting !== null).length
  return waiting > 0 && history.filter((operation) => !isAnswer(operation)).length === waiting
}

function explainDeclines(history: readonly Operation[]): string {
  const declined = history.filter((each) => each.outcome === 'fail' && isAnswer(each))
  const kinds = new Set(declined.map((each) => DECLINES[replyOf(each)!.error!] ?? 'another SQL error'))
  const retried = declined.filter((each) => replyOf(each)!.isRetried).length
  return `${[...kinds].join(' or ')}${retried > 0 ? `; ${retried} retried by the client` : ''}`
}

export function outcome(view: View): Findings {
  const { truth, history } = view
  const aborts = listAborts(history)
  const deadlocks = listFailures(aborts, 'deadlock').length
  const abandoned = findAbandoned(history, aborts)
  return {
    lostWrites: findLostCommits(view),
    ...(isOnlyWaitingForLocks(view) && { outageExplanation: LOCK_WAIT }),
    ...(aborts.length > 0 && { declineReason: explainDeclines(history) }),
    details: [
      // Anomalies and aborts come first because they are the main trade-off, and a comparison of runs shows only the
      // first few differences.
      { id: 'anomalies', title: 'anomalies', value: truth.wrong.length },
      { id: 'aborts', title: 'aborts', value: aborts.length },
      ...ANOMALIES.map(([id, kind]) => {
        const describe = (n: number) =>
          kind.endsWith('skew') ? `${pluralize(n, 'transaction')} with ${kind}` : pluralize(n, kind)
        return harmfulDetail(id, `${kind}s`, truth.anomalies[kind], describe)
      }),
      harmfulDetail(
        'abandonedTransactions',
        'abandoned transactions',
        abandoned,
        (n) => `${pluralize(n, 'transaction')} abandoned after an abort`,
      ),
      { id: 'commits', title: 'commits', value: countCommits(history), isNeutral: true },
      { id: 'deadlocks', title: 'deadlocks', value: deadlocks },
      { id: 'lockWaitMs', title: 'lock wait', value: measureLockWaitUs(view) / 1000 },
    ],
  }
}

export function metrics(view: View): readonly Metric[] {
  const { history, truth } = view
  return [
    { ...count('commits', countCommits(history)), insteadOf: 'writes answered' },
    { ...harm('anomalies', truth.wrong.length), insteadOf: 'stale reads' },
    { ...harm('acknowledged writes lost', findLostCommits(view).count), kind: 'lostWrites' },
    { ...count('aborts', listAborts(history).length), insteadOf: 'slowest write' },
    duration('lock wait', measureLockWaitUs(view)),
  ]
}
