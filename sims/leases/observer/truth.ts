// What the observer knows and no node does: which leases are in force, who believes that it holds the lock, for how long two
// believed it at once, and what that cost.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Entry } from '../protocol/storage.ts'
import type { Phase } from '../protocol/worker.ts'
import type { Ledger } from './ledger.ts'

/** A lease in force, by the word and the clock of the lock server. */
export interface InForce {
  readonly worker: NodeId
  readonly token: number
  untilUs: number
}

/** A grant, for the table: who was given the token, and what became of it. */
export interface Grant {
  readonly token: number
  readonly worker: NodeId
  readonly atUs: number
  /** Its end, by the latest word and the clock of the lock server. */
  untilUs: number
  writes: number
  lost: number
  refused: number
  /** By the lock server. */
  end: 'letGo' | 'ranOut' | null
  /** Its holder let go of it while it was in force: word of it may be on its way, or lost. */
  isLetGo: boolean
}

/** Waiting for the lock, having it, having it by the server, or believing so after it was over. */
export type SpanKind = 'asks' | 'holds' | 'given' | 'believes'

export interface Span {
  readonly node: NodeId
  readonly kind: SpanKind
  /** 0 while it is only asked for. */
  readonly token: number
  readonly fromUs: number
  /** -1 while it lasts. */
  untilUs: number
}

export interface WorkerMemo {
  phase: Phase | 'down'
  /** The token that it believes in; 0 for none. */
  token: number
  /** When it began to ask; -1 when it does not. */
  asksSinceUs: number
}

export interface Wrong {
  readonly operation: number
  readonly word: string
  readonly truth: string
}

export interface Truth {
  readonly ledger: Ledger
  /** By index of the node; null where it is no worker. */
  workers: (WorkerMemo | null)[]
  /** A clock was set or ran at its own pace: from then on no two need agree. */
  areClocksApart: boolean
  inForce: InForce[]
  /** By worker: the token of a lease that the server restarted without waiting out. */
  forgotten: Record<NodeId, number>
  /** Of what the lock server said, how much was looked at; -1 while it is down. */
  heard: number
  newestToken: number
  /** The latest token that was granted a second time; 0 for none. */
  reissuedToken: number
  /** The latest token that expired since the server started. Its grant may still be waiting for the disk. */
  expiredToken: number
  /** When the lock was last given to anybody. */
  grantedUs: number
  grants: Grant[]
  open: Span[]
  past: Span[]
  /** Stretches in which several believed that they had it: how many, how long, and since when; -1: not now. */
  overlap: { count: number; us: number; sinceUs: number }
  /** After the death of a holder nobody had it: how long in all, and since when. */
  idle: { deaths: number; us: number; sinceUs: number }
  /** The latest waits for the lock that came to an end. */
  waits: number[]
  refused: number
  /** The latest request that the storage rejected for its token. */
  lastFenced: {
    readonly worker: NodeId
    readonly token: number
    readonly newest: number
    readonly atUs: number
  } | null
  /** Overwritten writes, whether or not their job was acknowledged. */
  lost: number
  /** The latest write that overwrote newer ones, and how many. */
  lastOverwrite: (Pick<Entry, 'worker' | 'token' | 'value'> & { readonly count: number }) | null
  /** Acknowledged writes that the storage's disk lost. */
  lostByDisk: number
  /** Version of the file when a worker was last told that its write is done. */
  toldVersion: number
  /** The newest token under which the storage has answered a worker. */
  toldToken: number
  /** Entries of the log that were looked at. */
  written: number
  value: number
  /** By client and number: the operation of the job. */
  jobs: Record<string, number>
  wrong: Wrong[]
  nextLookUs: number
}

const MAX_PAST = 300
const MAX_WAITS = 1_000
const MAX_GRANTS = 400

export function begin(truth: Truth, span: Omit<Span, 'untilUs'>): void {
  truth.open.push({ ...span, untilUs: -1 })
}

/** Ends all that match. */
export function end(truth: Truth, nowUs: number, isMeant: (span: Span) => boolean): void {
  const over = truth.open.filter(isMeant)
  if (over.length === 0) return
  truth.open = truth.open.filter((span) => !over.includes(span))
  for (const span of over) truth.past.push({ ...span, untilUs: nowUs })
  if (truth.past.length > MAX_PAST) truth.past.splice(0, truth.past.length - MAX_PAST)
}

export function waited(truth: Truth, us: number): void {
  truth.waits.push(us)
  if (truth.waits.length > MAX_WAITS) truth.waits.shift()
}

export function granted(truth: Truth, grant: Pick<Grant, 'worker' | 'token' | 'atUs' | 'untilUs'>): void {
  truth.grants.push({ ...grant, writes: 0, lost: 0, refused: 0, end: null, isLetGo: false })
  if (truth.grants.length > MAX_GRANTS) truth.grants.shift()
}

/** The latest grant of that token. */
export function grantOf(truth: Truth, token: number): Grant | undefined {
  return truth.grants.findLast((grant) => grant.token === token)
}

/** How long a stretch has taken that may still go on. */
export function soFar({ us, sinceUs }: { us: number; sinceUs: number }, nowUs: number): number {
  return us + (sinceUs < 0 ? 0 : nowUs - sinceUs)
}
