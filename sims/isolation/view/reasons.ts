// Explains a statement's result, and keeps explaining lost commits and anomalies after their statements have scrolled
// out of view.

import { type Operation, pluralize } from '../../../src/kit/index.ts'
import type { Truth } from '../observer/observer.ts'
import { replyOf } from '../outcome.ts'
import type { PictureView } from '../system.ts'

/** The figure has room for about this many statements. */
const VISIBLE_STATEMENTS = 8

export function explainStatement(operation: Operation, view: PictureView): string | null {
  const { id } = operation
  const anomaly = view.truth.wrong.findLast((wrong) => wrong.operation === id)
  if (anomaly !== undefined) return describeAnomaly(anomaly)
  return (
    view.truth.remarks.findLast((remark) => remark.operation === id)?.text ?? explainError(operation, view)
  )
}

function describeAnomaly({ explanation, cause }: Truth['wrong'][number]): string {
  return `${explanation}. No serial order gives this result.${cause === null ? '' : ` ${cause}`}`
}

function explainError(operation: Operation, view: PictureView): string | null {
  const { error, xid } = replyOf(operation) ?? {}
  const doubt = operation.outcome === 'unknown' ? ' The session cannot tell whether it committed.' : ''
  if (error === 'alreadyAborted') return 'After an error, a transaction accepts only ROLLBACK.'
  if (error === 'connectionLost')
    return `T${xid} is no longer open: a restart or a session timeout ended it.${doubt}`
  if (error !== 'timeout') return null
  const { clientTimeoutUs, clientRetries } = view.settings
  return `The session gave up after ${pluralize(clientRetries + 1, 'attempt')} of ${clientTimeoutUs / 1e6} s without a reply.${doubt}`
}

export function explainWait(holder: number, key: string, view: PictureView): string {
  const seconds = view.settings.sessionTimeoutUs / 1e6
  return `T${holder} holds the row lock on ${key} until it ends, or until its session has been silent for over ${seconds} s.`
}

export function explainDamage({ truth: { lost, wrong }, history }: PictureView): string | null {
  const loss = lost.at(-1)
  if (loss !== undefined) {
    const cause = loss.isOnLostDisk
      ? 'The disk lost its data, and the database has no replica.'
      : 'Asynchronous commit replies before the WAL is flushed, and the crash came first.'
    const isReused = history.some(
      (each) => each.id > loss.operation && each.f === 'begin' && replyOf(each)?.xid === loss.xid,
    )
    const name = isReused ? `an earlier T${loss.xid}, whose ID has been reused` : `T${loss.xid}`
    return `${pluralize(lost.length, 'acknowledged commit')} lost, most recently ${name}. ${cause}`
  }
  const anomaly = wrong.at(-1)
  if (anomaly === undefined || history.length - anomaly.operation <= VISIBLE_STATEMENTS) return null
  return `Latest anomaly: ${anomaly.word}. ${describeAnomaly(anomaly)}`
}
