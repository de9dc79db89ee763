// What the observer knows: who led each term, every entry ever seen, what was ever committed, and for each node what
// it looked like after the last event. History variables in the sense of the proofs; no server can see them.

import type { CrashRecord, EventRef, Json, NodeId, WrongOperation } from '../../../src/kit/index.ts'
import { compactedIndex, entryAt, type Log, lastLogIndex } from '../protocol/log.ts'
import { isSame } from '../protocol/machine.ts'
import type { Configuration, Entry } from '../protocol/state.ts'

/** An entry that some log held, and the term of the entry before it. Frozen; others of that index follow. */
export interface Seen {
  readonly entry: Entry
  readonly prevTerm: number
  readonly other: Seen | null
}

/** A committed entry. Frozen. */
export interface Committed {
  readonly entry: Entry
  /** Term of the leader that committed it. */
  readonly term: number
  /** False for Raft's own entries, for requests without a session, and for copies of requests executed before. */
  readonly isExecuted: boolean
  readonly isCopy: boolean
  readonly atUs: number
  /** `Truth.sessionSum` after it. */
  readonly sessionSum: number
  /** What its key holds from then on, and the index of the command before it on that key; 0 for none. */
  readonly value: Json
  readonly previous: number
}

/** Entries that a follower removed because they conflicted with its leader's. Frozen. */
export interface Replaced {
  readonly firstIndex: number
  readonly entries: readonly Entry[]
  readonly atUs: number
}

export interface ServerMemo {
  up: boolean
  leads: boolean
  term: number
  lastApplied: number
  /** Where its log began and ended. */
  compacted: number
  length: number
  last: Entry | null
  /** The latest on its disk, whatever the server makes of it. */
  configuration: Configuration
  /** Its disk has lied, so it cannot know what is durable. */
  wasLiedTo: boolean
  /** Terms of its entries after lastApplied; those before are the committed ones. */
  tail: number[]
  replaced: Replaced | null
  /** Null again once its log or its applied index has moved on. */
  crash: CrashRecord<Entry> | null
  /** How far it was, the farthest that its leader had gone back, and how much of a snapshot it had, when it was last seen to get on. */
  progress: {
    readonly lastApplied: number
    readonly nextIndex: number
    readonly received: number
    readonly sinceUs: number
  }
  /** While it leads: the latest round that a majority acknowledged, and when that was first seen. */
  quorum: { readonly term: number; readonly round: number; readonly sinceUs: number }
  /** Since it began to lead, was it neither paused nor slow, and its clock right? */
  keepsTime: boolean
  /** It was slow, and has not started an election since: its timer may still be queued behind old messages. */
  mayBeBacklogged: boolean
}

export interface ClientMemo {
  finished: number
  operation: number
  /** The latest command on the operation's key that some client knew of when the operation began. */
  floor: number
}

/** Frozen. */
export interface AckedWrite extends Pick<Entry, 'clientId' | 'sequenceNum'> {
  readonly operation: number
  readonly index: number
}

export interface Truth {
  /** By index of the node; null for nodes of another kind. */
  servers: (ServerMemo | null)[]
  clients: (ClientMemo | null)[]
  /** By "t" and the term. */
  leaders: Record<string, NodeId>
  /** By index - 1. */
  seen: Seen[]
  committed: Committed[]
  /** By key: index of the latest command on it, and of the latest that a client was told of. */
  latest: Record<string, number>
  told: Record<string, number>
  /** By client: the latest request executed. */
  executed: Record<string, { readonly sequenceNum: number; readonly index: number }>
  /** Registered sessions that have not expired, and the time by the log. */
  sessions: Record<string, { readonly ttlUs: number; readonly activeUs: number }>
  timeUs: number | null
  /** The indexes of the latest entries of all sessions, added up: a checksum of them. */
  sessionSum: number
  /** The highest term that had a leader. */
  ledTerm: number
  /** The latest TimeoutNow, until it is judged. `isBehind`: the target lacked entries of the leader. */
  handover: {
    readonly from: NodeId
    readonly to: NodeId
    readonly term: number
    readonly sentUs: number
    isBehind: boolean
  } | null
  /** The latest transfer that a leader began because its disk was full. */
  fullDiskTransfer: { readonly from: NodeId; readonly to: NodeId; readonly term: number } | null
  /** The acknowledged command that is highest in the log, and its operation. */
  ackedIndex: number
  ackedOperation: number
  acked: AckedWrite[]
  /** By id of the write: the event that applied it a second time. */
  duplicates: Record<string, EventRef>
  /** Two servers applied different entries at one index, so `committed` no longer describes every server. */
  hasDiverged: boolean
  /** Answers known to be wrong. */
  wrong: WrongOperation[]
  /** When a server last began to lead, or ceased to. */
  reignUs: number
  /** When liveness.ts is to look again, and how long it waits for what must come about. */
  nextLookUs: number
  patience: Patience
}

export interface Patience {
  /** For a server to get on. */
  readonly progressUs: number
  /** For a leader without a majority to step down. */
  readonly quorumUs: number
  /** For a leader to be elected. */
  readonly electionUs: number
}

export function freshServerMemo(configuration: Configuration): ServerMemo {
  return {
    up: false,
    leads: false,
    term: 0,
    lastApplied: 0,
    compacted: 0,
    configuration,
    wasLiedTo: false,
    length: 0,
    last: null,
    tail: [],
    replaced: null,
    crash: null,
    progress: { lastApplied: 0, nextIndex: 0, received: 0, sinceUs: 0 },
    quorum: { term: 0, round: 0, sinceUs: 0 },
    keepsTime: true,
    mayBeBacklogged: false,
  }
}

/** Index of the latest command on a key; 0 for none. */
export function at(record: Readonly<Record<string, number>>, key: string): number {
  return Object.hasOwn(record, key) ? record[key]! : 0
}

export function isSameEntry(a: Entry, b: Entry): boolean {
  if (a === b) return true
  return (
    a.term === b.term &&
    a.op === b.op &&
    a.key === b.key &&
    a.clientId === b.clientId &&
    a.sequenceNum === b.sequenceNum &&
    isSame(a.value, b.value) &&
    isSame(a.expect, b.expect)
  )
}

/** In its log, or in its snapshot: `sameState` sees to it that a snapshot is of the committed entries. */
export function has(disk: Log, index: number, entry: Entry): boolean {
  return (
    index <= compactedIndex(disk) || (index <= lastLogIndex(disk) && isSameEntry(entryAt(disk, index), entry))
  )
}
