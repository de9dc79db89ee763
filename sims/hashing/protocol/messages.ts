// The store's message types. Requests carry the epoch of the sender's view, which lets nodes detect that their views
// differ.

import type { NodeId } from '../../../src/kit/index.ts'
import type { QueryBy } from './keys.ts'
import type { View } from './layout.ts'

// Membership.

/** A view, announced by the directory or forwarded to a node that has an older one. */
export interface ViewMessage {
  readonly type: 'View'
  readonly epoch: number
  readonly view: View
}

interface ViewSeen {
  readonly type: 'ViewSeen'
  readonly epoch: number
}

/** Requests a view newer than `epoch`. */
interface AskView {
  readonly type: 'AskView'
  readonly epoch: number
}

/** A node's request to join or leave the cluster. */
interface Wish {
  readonly type: 'Wish'
  readonly wants: 'in' | 'out'
}

interface Ping {
  readonly type: 'Ping'
}

interface Pong {
  readonly type: 'Pong'
}

/** A client's request to the directory for the owner of a partition. */
export interface Lookup {
  readonly type: 'Lookup'
  readonly part: number
}

export interface Located {
  readonly type: 'Located'
  readonly part: number
  readonly owner: NodeId
  readonly epoch: number
}

// Messages between clients and nodes. A forwarded request retains the client's id and counts its hops.

export interface Get {
  readonly type: 'Get'
  readonly n: number
  readonly key: string
  readonly client: NodeId
  readonly hops: number
  readonly epoch: number
}

export interface Put {
  readonly type: 'Put'
  readonly n: number
  readonly key: string
  readonly value: number
  readonly version: number
  readonly tag: string
  readonly client: NodeId
  readonly hops: number
  readonly epoch: number
}

/** The reply to a Get. Version 0 means that the key was not found. */
export interface Got {
  readonly type: 'Got'
  readonly n: number
  readonly key: string
  readonly value: number | null
  readonly version: number
  readonly tag: string
  readonly epoch: number
}

export interface Done {
  readonly type: 'Done'
  readonly n: number
  readonly key: string
  readonly version: number
  readonly epoch: number
}

/** Asks a node to count the matching posts for which it is the primary owner. */
export interface Scan {
  readonly type: 'Scan'
  readonly n: number
  readonly query: QueryBy
  readonly of: string
  /** The epoch of the client's view. Absent in runs recorded with random stream version 1. */
  readonly epoch?: number
}

export interface Scanned {
  readonly type: 'Scanned'
  readonly n: number
  readonly count: number
  /** Echoes the epoch of the Scan. */
  readonly epoch?: number
}

// Messages between the replicas of a key.

export interface Read {
  readonly type: 'Read'
  readonly op: number
  readonly key: string
  readonly epoch: number
}

export interface ReadReply {
  readonly type: 'ReadReply'
  readonly op: number
  readonly value: number | null
  readonly version: number
  readonly tag: string
  readonly epoch: number
}

/** A replica write. `op` is 0 for a read repair, which gets no reply, and negative for a hint delivery. */
export interface Store {
  readonly type: 'Store'
  readonly op: number
  readonly key: string
  readonly value: number
  readonly version: number
  readonly tag: string
  readonly epoch: number
}

export interface Stored {
  readonly type: 'Stored'
  readonly op: number
  readonly epoch: number
}

// Rebalancing. New owners pull keys from the previous owners.

/** Requests a digest of the recipient's keys that now belong to the sender. */
export interface Ask {
  readonly type: 'Ask'
  readonly epoch: number
}

export interface Item {
  readonly key: string
  readonly version: number
  readonly tag: string
}

export interface Digest {
  readonly type: 'Digest'
  readonly epoch: number
  readonly count: number
  readonly items: readonly Item[]
  readonly $meta?: { readonly wasWiped: true }
}

export interface Want {
  readonly type: 'Want'
  readonly epoch: number
  readonly count: number
  readonly keys: readonly string[]
}

export interface Data {
  readonly type: 'Data'
  readonly epoch: number
  readonly count: number
  readonly records: readonly (Item & { readonly value: number })[]
  /** Set if the source no longer has some of the requested keys. */
  readonly $meta?: { readonly isPartial: true }
}

/** Reports that a member has received all its keys for this epoch. */
export interface Ready {
  readonly type: 'Ready'
  readonly epoch: number
}

// Messages between caches and the database.

/** A cache's read from the database, after a miss. */
export interface Load {
  readonly type: 'Load'
  readonly op: number
  readonly key: string
}

/** A write-through from a cache. The client's request number makes the write idempotent. */
export interface Save {
  readonly type: 'Save'
  readonly op: number
  readonly key: string
  readonly value: number
  readonly client: NodeId
  readonly n: number
}

/** The database's reply to a Load or a Save: the key's current record. */
export interface Loaded {
  readonly type: 'Loaded'
  readonly op: number
  readonly key: string
  readonly value: number
  readonly version: number
  readonly tag: string
}

export type ReplicaMessage = Read | Store | Ask | Want
export type StoreMessage =
  | ViewMessage
  | ViewSeen
  | AskView
  | Wish
  | Ping
  | Pong
  | Lookup
  | Located
  | Get
  | Put
  | Got
  | Done
  | Scan
  | Scanned
  | Read
  | ReadReply
  | Store
  | Stored
  | Ask
  | Digest
  | Want
  | Data
  | Ready
  | Load
  | Save
  | Loaded
