// Finds the transactions that an anomaly is about, so that it is not explained with another one that ran at the time.

import type { AccountView } from '../../../src/kit/index.ts'
import { readViolation } from '../../../src/kit/index.ts'
import { invariants } from '../guarantees.ts'
import { requestOf } from '../observer/truth.ts'
import type { TransactionsSystem } from '../system.ts'
import { listErasedVotes, type Write } from './writes.ts'

type View = AccountView<TransactionsSystem>

export type IsSubject = (tx: string) => boolean

/** Anomalies of the data as a whole, to which any transaction can contribute. */
const GLOBAL_TOPICS: readonly string[] = ['partialResults', 'oneTotal', 'totalAtEnd', 'serializable']

export function matchSubjects(topic: string, row: number, view: View, writes: readonly Write[]): IsSubject {
  if (GLOBAL_TOPICS.includes(topic)) return () => true
  const violation = view.violations.find(({ invariant }) => invariant === topic)
  const fields = violation && readViolation(invariants, violation)
  const names = fields
    ? [fields.tx, fields.other, fields.request].map(String)
    : listAffected(row, view, writes)
  const requests = new Set(names.map(requestOf))
  return (tx) => requests.has(requestOf(tx))
}

/** The transactions that the event at this row answered, logged or erased. */
function listAffected(row: number, view: View, writes: readonly Write[]): readonly string[] {
  const { requests, changes } = view.truth.ledger
  const answered = view.history.filter(({ completedRow }) => completedRow === row)
  const changed = changes.filter((each) => each.row === row)
  return [
    ...answered.flatMap(({ id }) => requests[id]?.request ?? []),
    ...changed.flatMap(({ site, record }) => record?.tx ?? listErasedVotes(view, site, row)),
    ...writes.filter(({ erasedRow }) => erasedRow === row).map(({ tx }) => tx),
  ]
}
