// What the observer knows: every write that ever took effect, in order; which of them clients were told of; and who was in
// charge. From it each answer is judged: how many versions and how long it is behind. No replica can see any of it.

import type { CrashRecord, EventRef, Json, NodeId, WrongOperation } from '../../../src/kit/index.ts'
import type { Entry } from '../protocol/log.ts'
import { shown } from '../protocol/machine.ts'
import type { Level } from '../protocol/messages.ts'
import type { ReplicationSettings } from '../settings.ts'
import type { Report, WorldView } from '../system.ts'
import type { GroupChanges } from './groupChanges.ts'

/** A write that took effect, or was acknowledged. Frozen; a newer one takes its place. */
export interface Known {
  readonly id: string
  /** Its operation in the history; -1 for none. */
  readonly operation: number
  /** Where it stands in the log; 0 while it stands in none. */
  readonly index: number
  /** When it took effect; -1 for never. */
  readonly sinceUs: number
  /** When a client was first told of it, by an acknowledgement or by a read; -1 for never. */
  readonly toldUs: number
  readonly isAcknowledged: boolean
  /** It was acknowledged while durability was promised. */
  readonly isSafe: boolean
  /** Whoever is in charge does not have it any more. */
  readonly isLost: boolean
  /** Conflict resolution discarded it. */
  readonly isDropped: boolean
  /** Who put it into the committed log: its client, or a replica that handed it over. Empty until then. */
  readonly source: string
}

/** A value of a key, from some moment on. Frozen. */
export interface Version {
  readonly id: string
  readonly value: Json
}

export interface ReplicaMemo {
  up: boolean
  commitIndex: number
  applied: number
  matched: number
  answers: number
  alone: number
  /** Writes accepted while cut off that are not handed over yet. */
  held: number
  isInCharge: boolean
  lastIndex: number
  lastEntry: Entry | null
  /** Null again once its log or its commit index has moved on. */
  crash: CrashRecord<Entry> | null
}

/** A log index, and when something was last seen there. The index is 0 until then. */
export interface Sighting {
  index: number
  atUs: number
}

export interface ClientMemo {
  finished: number
  operation: number
  level: Level
  /** Latest version of the operation's key that some client, or this one, had been told of when it began. */
  floor: number
  ownFloor: number
  seenFloor: number
  /** Where it was asked; null while no client was cut off from the master. */
  side: Side | null
  /** Its latest stale read and the replica that served it, unless a retry leaves that in doubt. */
  stale: { readonly operation: number; readonly replica: string } | null
}

export type Side = 'reached' | 'cutOff'

/** Operations asked and answered while a cut kept clients from the master, on one side of it. */
export interface Tally {
  asked: number
  answered: number
}

export interface Truth {
  /** By index of the node; null for nodes of another kind. */
  replicas: (ReplicaMemo | null)[]
  clients: (ClientMemo | null)[]
  /** Who last took charge, and in which epoch. */
  chief: NodeId
  chiefEpoch: number
  /** When it replaced another primary; -1 if it was the first. */
  promotedUs: number
  groupChanges: GroupChanges
  /** The first index at which a log differed from the primary's, and the first write that the latest loss removed. */
  divergence: Sighting
  loss: Sighting
  /** By id. */
  writes: Record<string, Known>
  /** By key, in the order in which they took effect. */
  versions: Record<string, Version[]>
  /** By key: values when a snapshot was last taken. */
  snapshot: Record<string, Version>
  /** Ids by index - 1 of what some replica first took to be committed there. */
  committed: string[]
  /** By client and key: the latest version it wrote, and the latest it read. */
  own: Record<string, Record<string, number>>
  seen: Record<string, Record<string, number>>
  /** Answers known to be wrong. */
  wrong: WrongOperation[]
  /** By id of the write: the event that applied it a second time. */
  duplicates: Record<string, EventRef>
  /** Some replica has accepted a write while it was cut off. */
  hasWrittenAlone: boolean
  reads: number
  reached: Tally
  cutOff: Tally
}

/** One write that asked for availability gives up the same guarantees as the setting that does so for all of them. */
export function settingsInEffect({ hasWrittenAlone }: Truth, { settings }: WorldView): ReplicationSettings {
  return hasWrittenAlone && settings.whenCutOff !== 'answer'
    ? { ...settings, whenCutOff: 'answer' }
    : settings
}

export function freshTruth(): Omit<Truth, 'replicas' | 'clients'> {
  return {
    chief: '',
    chiefEpoch: 0,
    promotedUs: -1,
    groupChanges: { trigger: null, removals: {}, failover: null },
    divergence: { index: 0, atUs: 0 },
    loss: { index: 0, atUs: 0 },
    writes: {},
    versions: {},
    snapshot: {},
    committed: [],
    own: {},
    seen: {},
    wrong: [],
    duplicates: {},
    hasWrittenAlone: false,
    reads: 0,
    reached: { asked: 0, answered: 0 },
    cutOff: { asked: 0, answered: 0 },
  }
}

export function freshReplicaMemo(): ReplicaMemo {
  return {
    up: false,
    commitIndex: 0,
    applied: 0,
    matched: -1,
    answers: 0,
    alone: 0,
    held: 0,
    isInCharge: false,
    lastIndex: 0,
    lastEntry: null,
    crash: null,
  }
}

export function freshClientMemo(): ClientMemo {
  return {
    finished: -1,
    operation: -1,
    level: 'strong',
    floor: 0,
    ownFloor: 0,
    seenFloor: 0,
    stale: null,
    side: null,
  }
}

// Versions count from 1; 0 is before the first.

export function versionsOf(truth: Truth, key: string): readonly Version[] {
  return Object.hasOwn(truth.versions, key) ? truth.versions[key]! : []
}

/** Place of a write among the versions of a key; 0 if it is none of them. Without an id: where there was nothing. */
export function versionNumber(truth: Truth, key: string, id: string): number {
  const isIt = (version: Version) => (id === '' ? version.value === null : version.id === id)
  return versionsOf(truth, key).findLastIndex(isIt) + 1
}

export function isLost(truth: Truth, id: string): boolean {
  return truth.writes[id]?.isLost === true
}

/** The latest version that is not lost, among the first `upTo`; null before the first. */
export function latest(truth: Truth, key: string, upTo = Number.MAX_SAFE_INTEGER): Version | null {
  return (
    versionsOf(truth, key)
      .slice(0, upTo)
      .findLast(({ id }) => !isLost(truth, id)) ?? null
  )
}

/** Place of the latest version that some client was told of. */
export function latestTold(truth: Truth, key: string): number {
  const isTold = ({ id }: Version) => (truth.writes[id]?.toldUs ?? -1) >= 0 && !isLost(truth, id)
  return versionsOf(truth, key).findLastIndex(isTold) + 1
}

export function addVersion(truth: Truth, key: string, id: string, value: Json, report: Report): void {
  const before = latest(truth, key)?.value ?? null
  if (!Object.hasOwn(truth.versions, key)) truth.versions[key] = []
  truth.versions[key]!.push(Object.freeze({ id, value }))
  if (JSON.stringify(before) !== JSON.stringify(value)) tellTruth(key, value, report)
}

/** From now on this is so. */
export function tellTruth(key: string, value: Json, report: Report): void {
  if (value === null) report.note('gone', key)
  else report.note('truth', key, shown(value))
}

/** Changes what is known of a write, or begins to know of it. */
export function know(truth: Truth, id: string, change: Partial<Known>): Known {
  const known = truth.writes[id] ?? UNKNOWN
  const next = Object.freeze({ id, ...known, ...change })
  truth.writes[id] = next
  return next
}

const UNKNOWN: Omit<Known, 'id'> = {
  operation: -1,
  index: 0,
  sinceUs: -1,
  toldUs: -1,
  isAcknowledged: false,
  isSafe: false,
  isLost: false,
  isDropped: false,
  source: '',
}
