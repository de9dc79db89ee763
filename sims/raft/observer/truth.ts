// The observer's global state: the leader of each term, every entry ever seen, everything ever committed, and each
// node's state after the last event. These are history variables, as in the proofs; no server can see them.

import type { CrashRecord, EventRef, Json, NodeId, WrongOperation } from '../../../src/kit/index.ts'
import { compactedIndex, entryAt, type Log, lastLogIndex } from '../protocol/log.ts'
import { isJsonEqual } from '../protocol/machine.ts'
import type { Configuration, Entry } from '../protocol/state.ts'

/**
 * An entry seen in some log, with the term of the preceding entry. `other` links to further entries at the same index.
 * Immutable.
 */
interface SeenEntry {
  readonly entry: Entry
  readonly prevTerm: number
  readonly other: SeenEntry | null
}

/** A committed entry. Immutable. */
interface CommittedEntry {
  readonly entry: Entry
  /** The term of the leader that committed the entry. */
  readonly term: number
  /**
   * Whether the state machine executes this entry. False for internal entries, for requests without a session, and for
   * duplicates of executed requests.
   */
  readonly isExecuted: boolean
  readonly isCopy: boolean
  readonly atUs: number
  /** `Truth.sessionSum` after this entry. */
  readonly sessionSum: number
  /** The key's value after this entry, and the index of the previous command on that key (0 if none). */
  readonly value: Json
  readonly previous: number
}

export interface ServerMemo {
  up: boolean
  leads: boolean
  term: number
  lastApplied: number
  /** The index of the last compacted entry (`compacted`) and of the last log entry (`length`). */
  compacted: number
  length: number
  last: Entry | null
  /** The latest configuration on the server's disk, whether or not the server has adopted it. */
  configuration: Configuration
  /** True once the server has had a lying-disk fault, after which it cannot know what is durable. */
  wasLiedTo: boolean
  /** The terms of the log entries after lastApplied. The terms of earlier entries are in `Truth.committed`. */
  tail: number[]
  /** The first index at which the server last replaced conflicting entries with its leader's, and when. */
  replaced: { readonly firstIndex: number; readonly atUs: number } | null
  /** The server's latest crash. Reset to null once its log changes or its applied index advances. */
  crash: CrashRecord<Entry> | null
  /**
   * A snapshot taken when the server last made progress: its lastApplied, the lowest nextIndex that the leader has had
   * for this server, and the number of snapshot keys received.
   */
  progress: {
    readonly lastApplied: number
    readonly nextIndex: number
    readonly received: number
    readonly sinceUs: number
  }
  /**
   * For a leader: the latest heartbeat round that a majority acknowledged, and the time at which the observer first saw
   * that acknowledgement.
   */
  quorum: { readonly term: number; readonly round: number; readonly sinceUs: number }
  /** False if the server has been paused or slow, or has had a clock fault, since it became the leader. */
  keepsTime: boolean
  /**
   * True if the server was slow and has not started an election since, so its election timeout may still be queued
   * behind old messages.
   */
  mayBeBacklogged: boolean
}

export interface ClientMemo {
  finished: number
  operation: number
  /** The log index of the latest command on the operation's key that any client had seen when the operation began. */
  floor: number
}

/** A write that was acknowledged to its client. Immutable. */
export interface AckedWrite extends Pick<Entry, 'clientId' | 'sequenceNum'> {
  readonly operation: number
  readonly index: number
}

export interface Truth {
  /** Indexed like the world's nodes; null for nodes of another kind. */
  servers: (ServerMemo | null)[]
  clients: (ClientMemo | null)[]
  /** The leader of each term, keyed as "t3" for term 3. */
  leaders: Record<string, NodeId>
  /** `seen` and `committed` are both indexed by log index - 1. */
  seen: SeenEntry[]
  committed: CommittedEntry[]
  /**
   * For each key, the log index of the latest committed command (`latest`) and of the latest command that a client has
   * seen (`told`).
   */
  latest: Record<string, number>
  told: Record<string, number>
  /** The latest executed request of each client. */
  executed: Record<string, { readonly sequenceNum: number; readonly index: number }>
  /** Registered sessions that have not expired, and the current time according to the timestamps in the log. */
  sessions: Record<string, { readonly ttlUs: number; readonly activeUs: number }>
  timeUs: number | null
  /** A checksum of the sessions: the sum of the index of each session's latest entry. */
  sessionSum: number
  /** The highest term that had a leader. */
  ledTerm: number
  /** The highest term so far, and the server that started it. */
  newestTerm: { readonly term: number; readonly candidate: NodeId | null }
  /** The latest leader that stepped down for a higher term although it had no successor. */
  deposal: { readonly leader: NodeId; readonly term: number; readonly by: NodeId } | null
  /**
   * The latest TimeoutNow message, kept until its outcome has been checked. `isBehind` means that the target lacked
   * some of the leader's entries.
   */
  handover: {
    readonly from: NodeId
    readonly to: NodeId
    readonly term: number
    readonly sentUs: number
    isBehind: boolean
  } | null
  /** The highest log index of an acknowledged command, and the id of its operation. */
  ackedIndex: number
  ackedOperation: number
  acked: AckedWrite[]
  /** The event in which a write was applied a second time, keyed by "clientId#sequenceNum". */
  duplicates: Record<string, EventRef & { readonly mechanism: string; readonly operation?: number }>
  /**
   * True if two servers applied different entries at the same index, so that `committed` no longer describes every
   * server.
   */
  hasDiverged: boolean
  /** Operations whose results are known to be wrong. */
  wrong: WrongOperation[]
  /** The last time that a server became the leader or stopped being the leader. */
  reignUs: number
  /** The time of the next liveness check, and the timeouts that the check uses. */
  nextCheckUs: number
  patience: LivenessTimeouts
}

export interface LivenessTimeouts {
  /** The time allowed for a lagging server to make progress. */
  readonly progressUs: number
  /** The time allowed for a leader without a majority to step down. */
  readonly quorumUs: number
  /** The time allowed for electing a leader. */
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

/** Returns the log index that `record` holds for a key, or 0 if there is none. */
export function indexForKey(record: Readonly<Record<string, number>>, key: string): number {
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
    isJsonEqual(a.value, b.value) &&
    isJsonEqual(a.expect, b.expect)
  )
}

/**
 * Whether the entry is in the log or covered by the snapshot. The `sameState` check ensures that a snapshot reflects
 * the committed entries.
 */
export function containsEntry(disk: Log, index: number, entry: Entry): boolean {
  return (
    index <= compactedIndex(disk) || (index <= lastLogIndex(disk) && isSameEntry(entryAt(disk, index), entry))
  )
}
