// What the observer knows and no node does: how everybody voted on each transaction and how it ended everywhere, and for how
// long locks were waited for, held, and held in doubt.

import type { NodeId, WrongAnswer } from '../../../src/kit/index.ts'
import type { Choice, Part } from '../protocol/messages.ts'
import type { Standing } from '../protocol/payment/providerMessages.ts'
import { ITEM } from '../protocol/requests.ts'
import type { AcceptorRecord, LogRecord, Outcome, StepRecord } from '../protocol/state.ts'
import { forget, type Isolation, suspect } from './isolation.ts'
import type { Ledger } from './ledger.ts'

/** One transaction, as seen from outside. */
export interface Fate {
  readonly tx: string
  /** The how many-th to begin. */
  readonly nth: number
  /** The how many-th to commit; -1 before. */
  commitRank: number
  /** Sites that were to change something; empty until known. */
  writers: readonly NodeId[]
  /** Who voted yes, in whatever life. */
  yes: Record<NodeId, true>
  /** The first word of each writer, and of the coordinator. */
  ended: Record<NodeId, Outcome>
  coordinator: Outcome | null
  /** How it was counted: by its coordinator, or by its sites if that has not said. */
  counted: Outcome | null
  readonly sinceUs: number
  /** When its coordinator decided; -1 before. */
  decidedUs: number
  /** When a site last ended it, and for how long it had been done by half by then. */
  movedUs: number
  halfUs: number
  /** Under Paxos Commit. */
  instances?: Instances
}

export interface Instances {
  /** By site, ballot and vote: who has it on disk. */
  readonly acceptors: Record<string, readonly NodeId[]>
  /** By site. */
  readonly chosen: Record<NodeId, Choice>
  /** By acceptor: the highest ballot that a leader knows it has promised itself to. */
  readonly promised: Record<NodeId, number>
}

export type SpanKind = 'waits' | 'locks' | 'doubts' | 'unknown'

/**
 * A stretch of time in which a transaction waited for, held, or held in doubt some rows of a node, or in which the outcome
 * of a charge was unknown to it.
 */
export interface Span {
  /** The how many-th to begin. */
  readonly nth: number
  readonly node: NodeId
  readonly tx: string
  readonly kind: SpanKind
  readonly rows: number
  readonly fromUs: number
  /** -1 while it lasts. */
  untilUs: number
}

/** One saga, as seen from outside. Steps are named s1, s2 … */
export interface SagaFate {
  readonly tx: string
  /** How often each step stands done, compensations taken off. */
  net: Record<string, number>
  undone: Record<string, true>
  /** What was to be done where; empty until known. */
  parts: readonly Part[]
  /** The step that was refused; null if none was. */
  refused: string | null
  isGoingBack: boolean
  ended: Outcome | null
  readonly sinceUs: number
  /** When it last came further, and for how long it had been done by half by then. */
  movedUs: number
  halfUs: number
}

export interface NodeMemo {
  up: boolean
  /** Records of its log that were looked at. */
  log: number
  /** The latest steps on it, with their places: a crash may take them back. */
  steps: { readonly at: number; readonly record: StepRecord }[]
  /** What it has accepted, with its place, that comes to its disk with that sync of this life. */
  accepting: { readonly at: number; readonly after: number; readonly record: AcceptorRecord }[]
}

export interface Wrong extends WrongAnswer {
  readonly operation: number
}

/** A record, when it came to a log. */
export interface Logged {
  readonly node: NodeId
  readonly atUs: number
  readonly tx: string
  readonly kind: LogRecord['kind'] | Standing
  readonly isForced: boolean
}

export interface Truth {
  readonly ledger: Ledger
  /** By index of the node; null for clients. */
  nodes: (NodeMemo | null)[]
  clients: ({ finished: number } | null)[]
  /** The latest transactions; their names, oldest first. */
  fates: Record<string, Fate>
  names: string[]
  begun: number
  sagas: Record<string, SagaFate>
  sagaNames: string[]
  /** The longest that a saga, or a transaction at its sites, was done by half. */
  longestHalfUs: number
  /** By request: the transaction that committed it. */
  done: Record<string, string>
  /** What rows held at the start. */
  initial: Readonly<Record<string, number>>
  /** Those that last, by node and transaction. */
  open: Record<NodeId, Record<string, Span[]>>
  spans: number
  past: Span[]
  isolation: Isolation
  /** The latest records of all logs. */
  logged: Logged[]
  /** Time in µs, each times the rows concerned, of spans that are over; and the longest of these spans. */
  spent: Record<SpanKind, number>
  longestUs: Record<SpanKind, number>
  committed: number
  aborted: number
  /** That ended one way at one site and another way at another. */
  parted: number
  /** Of those aborted: because of a row that another had, or had changed. */
  conflicts: number
  /** Cards are kept by a provider outside. */
  hasProvider: boolean
  /** By order: the key under which it was charged last. */
  charged: Record<string, string>
  doubleCharges: number
  /** Orders whose clients were told that all is done. */
  sold: number
  records: number
  forced: number
  nextLookUs: number
  wrong: Wrong[]
}

/** Of those that are over; those under way are all kept, however many there are. */
const MAX_FATES = 400

function isOver({ coordinator, writers, ended }: Fate): boolean {
  if (coordinator === 'abort') return true
  return coordinator !== null && writers.every((site) => ended[site] !== undefined)
}

/** Committed at one site and aborted at another: that stays so. */
export function isParted({ writers, ended }: Fate): boolean {
  return writers.some((site) => ended[site] === 'abort') && writers.some((site) => ended[site] === 'commit')
}

export function fateOf(truth: Truth, tx: string, nowUs: number): Fate {
  const known = truth.fates[tx]
  if (known !== undefined) return known
  const fate: Fate = {
    tx,
    nth: truth.begun++,
    commitRank: -1,
    writers: [],
    yes: {},
    ended: {},
    coordinator: null,
    counted: null,
    sinceUs: nowUs,
    decidedUs: -1,
    movedUs: nowUs,
    halfUs: 0,
  }
  truth.fates[tx] = fate
  truth.names.push(tx)
  // It may have been forgotten, and with it its first place in the order of commits.
  if (truth.done[requestOf(tx)] !== undefined) suspect(truth.isolation, fate)
  while (truth.names.length > MAX_FATES && isOver(truth.fates[truth.names[0]!]!)) {
    const oldest = truth.names.shift()!
    delete truth.fates[oldest]
    forget(truth.isolation, oldest)
  }
  return fate
}

/** Those that last, at one node or at all, the oldest first. */
export function openSpans({ open }: Truth, node?: NodeId): readonly Span[] {
  const nodes = node === undefined ? Object.values(open) : [open[node] ?? {}]
  return nodes.flatMap((byTx) => Object.values(byTx).flat()).sort((a, b) => a.nth - b.nth)
}

/** What a client called it: a coordinator that begins a request anew adds to the name. */
export function requestOf(tx: string): string {
  for (let i = 0; i < tx.length; i++) if (tx[i] === '@' || tx[i] === '+') return tx.slice(0, i)
  return tx
}

/** Orders that were told that they have an item, beyond the items there were. */
export function oversold({ sold, initial }: Truth): number {
  return Math.max(0, sold - (initial[ITEM] ?? 0))
}
