// Explains why a statement aborted, waited or read an old version. The causes cannot be reconstructed after the
// transactions end, so the observer records them when the statement runs.

import { covers, isWrite, nameRange, type Range, type SqlError, type Statement } from '../protocol/sql.ts'

export interface Party {
  readonly xid: number
  readonly reads: readonly Range[]
  readonly writes: readonly (readonly [key: string, ...rest: unknown[]])[] | null
}

export interface Abort {
  readonly victim: Party
  /** The statement that failed. */
  readonly statement: Statement
  /** The transactions that committed after the victim's snapshot, in commit order. */
  readonly committed: readonly Party[]
  readonly open: readonly (Party & { readonly waiting: { readonly holder: number } | null })[]
}

export function explainAbort(error: SqlError, abort: Abort): string | null {
  const { victim, statement, committed, open } = abort
  const [name, { key }] = [`T${victim.xid}`, statement]
  if (error === 'dependencyCycle') return explainDangerousStructure(abort)
  if (error === 'duplicateKey')
    return `A row ${key} exists. The unique check sees it even if the snapshot does not.`
  if (error === 'writeConflict') {
    const winner = committed.find((other) => findConflict([statement], other.writes) !== undefined)
    return winner
      ? `T${winner.xid} changed row ${key} after ${name} took its snapshot. The first updater wins, so ${name} aborts.`
      : null
  }
  const waiter = open.find(({ waiting }) => waiting?.holder === victim.xid)
  if (error !== 'deadlock' || waiter === undefined) return null
  return `T${waiter.xid} waits for ${name}, so waiting for the lock on row ${key} would close a cycle. ${name} is aborted instead.`
}

function explainDangerousStructure({ victim, statement, committed, open }: Abort): string | null {
  const name = `T${victim.xid}`
  const reads = statement.verb === 'commit' ? victim.reads : [...victim.reads, statement]
  const writes = [...(victim.writes ?? []), ...(isWrite(statement.verb) ? [[statement.key] as const] : [])]
  const out = committed.find((other) => findConflict(reads, other.writes) !== undefined)
  if (out === undefined) return null
  const incoming = [...committed, ...open].find((other) => findConflict(other.reads, writes) !== undefined)
  const second = incoming
    ? describeConflict(incoming.xid, victim.xid, findConflict(incoming.reads, writes)!)
    : `a transaction whose write ${name} missed had missed one itself`
  const first = describeConflict(victim.xid, out.xid, findConflict(reads, out.writes)!)
  return `${first}, and ${second}. Two such conflicts can form a cycle, so serializable aborts ${name}.`
}

interface Conflict {
  readonly read: Range
  readonly key: string
}

function findConflict(reads: readonly Range[], writes: Party['writes']): Conflict | undefined {
  return reads.flatMap((read) =>
    (writes ?? []).flatMap(([key]) => (covers(read, key) ? { read, key } : [])),
  )[0]
}

function describeConflict(reader: number, writer: number, { read, key }: Conflict): string {
  return `T${reader} read ${nameRange(read)} without T${writer}’s write to ${key}`
}

/** Explains why a snapshot read returned old data. Returns null if the read missed no commit. */
export function explainSnapshotRead(reader: Party, range: Range, committed: readonly Party[]): string | null {
  const missed = committed.find((other) => findConflict([range], other.writes) !== undefined)
  return missed
    ? `T${reader.xid} reads from its snapshot, which was taken before T${missed.xid} committed.`
    : null
}

export function explainResumed(
  xid: number,
  { holder, hasAborted }: { readonly holder: number; readonly hasAborted?: true },
): string {
  const ending = hasAborted
    ? `T${holder} later aborted, which undid its writes and released the lock, so T${xid} went ahead`
    : `T${holder} later committed and released the lock, so T${xid} went ahead with the latest committed version`
  return `T${xid} waited for T${holder}’s row lock. ${ending}.`
}
