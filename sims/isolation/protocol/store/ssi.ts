// Serializable snapshot isolation (Cahill et al. 2008; Ports and Grittner 2012).
//
// A has a read-write conflict to B if B wrote into a range that A read, and A's snapshot missed the write. Under snapshot
// isolation, every dependency cycle contains two such conflicts in a row, in → pivot → out, where `out` commits first
// (§3.3.1 of Ports and Grittner). Aborting one of the three prevents the cycle. The pattern can also occur without a
// cycle, so some aborts are false positives.

import { covers } from '../sql.ts'
import { type Committed, isSeenByAll, type Store, sees, type Transaction } from './mvcc.ts'

/**
 * Whether the transaction must abort because it is part of an in → pivot → out structure. Called after each statement
 * and at commit. The victim is the pivot, or the `in` transaction if the pivot has already committed.
 */
export function isInDangerousStructure(store: Store, transaction: Transaction): boolean {
  const concurrent = listConcurrent(store, transaction)
  const outs = concurrent.filter((other) => hasConflict(transaction, other))
  const out = outs[0]
  if (out === undefined) return false
  if (outs.some(({ hasConflictOut }) => hasConflictOut)) return true
  const active = store.active.filter((other) => other !== transaction && !other.isCommitting)
  // The read-only optimization (§4.1): in the structure in → pivot → out, a read-only `in` transaction can cause an
  // anomaly only if `out` committed before `in` took its snapshot.
  const later = concurrent
    .slice(concurrent.indexOf(out))
    .filter(({ writes, snapshot }) => writes.length > 0 || sees(snapshot, out.xid))
  return [...active, ...later].some((other) => hasConflict(other, transaction))
}

/**
 * Retains a committed transaction's predicate locks, because a concurrent transaction may still write into the locked
 * ranges.
 */
export function rememberCommit(store: Store, transaction: Transaction): void {
  const { xid, snapshot, reads, writes } = transaction
  if (snapshot === null) return
  const hasConflictOut = listConcurrent(store, transaction).some((other) => hasConflict(transaction, other))
  const { committed } = store
  while (committed.length > 0 && isSeenByAll(store, committed[0]!.xid)) committed.shift()
  committed.push(Object.freeze({ xid, snapshot, reads, writes, hasConflictOut }))
}

/** The committed transactions that this transaction's snapshot does not see, in commit order. */
function listConcurrent({ committed }: Store, { snapshot }: Transaction): Committed[] {
  if (snapshot === null) return []
  // Writing transactions become visible in commit order. A read-only transaction needs no flush, so it can overtake
  // them.
  const lastSeen = committed.findLastIndex(({ xid, writes }) => writes.length > 0 && sees(snapshot, xid))
  return committed.slice(lastSeen + 1).filter(({ xid }) => !sees(snapshot, xid))
}

function hasConflict({ reads }: Pick<Committed, 'reads'>, { writes }: Pick<Committed, 'writes'>): boolean {
  return writes.some((key) => reads.some((range) => covers(range, key)))
}
