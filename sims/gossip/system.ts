// The type definitions for SWIM's messages and node state, and the kit's generic types specialized for them.

import type * as kit from '../../src/kit/index.ts'
import type { invariants, rules } from './guarantees.ts'
import type { Truth } from './observer/observer.ts'
import type { GossipSettings } from './settings.ts'
import type { notes } from './view/words.ts'

export type Status = 'alive' | 'suspect' | 'dead'
/** An entry of a membership list. Only the member itself raises its incarnation number. */
export type Entry = { readonly member: kit.NodeId; readonly status: Status; readonly incarnation: number }

/**
 * The fields of every probe message. `origin` is the member that started the probe, and `seq` is the sequence number of
 * that member's protocol period.
 */
export type ProbeFields = {
  origin: kit.NodeId
  target: kit.NodeId
  seq: number
  /** For display: whether the message belongs to an indirect, all-to-all or user-requested probe. */
  isNotable: boolean
}
export type Probe = ProbeFields & {
  type: 'Ping' | 'PingReq' | 'Ack'
  updates: readonly Entry[]
  /**
   * The first update as display text, such as "n4 dead". It is a separate field because the trace does not store lists.
   */
  news: string | null
}
export type Sync = { type: 'Sync' | 'SyncReply'; entries: readonly Entry[] }
export type Message =
  | Probe
  | Sync
  | { type: 'Lookup' | 'Request' | 'Response'; n: number }
  | { type: 'Instances'; n: number; instances: readonly kit.NodeId[] }

export interface MemberMemory {
  /** The membership list, including the member itself. */
  members: Record<kit.NodeId, Entry>
  /**
   * Maps each member to the number of times its entry has been piggybacked. The count is removed when it reaches the
   * retransmit limit.
   */
  transmissions: Record<kit.NodeId, number>
  seq: number
  /** The probe targets that have not sent an ack in this period. */
  awaited: kit.NodeId[]
  /** Whether this period was started by a user-requested probe. */
  isOrdered: boolean
  /** The targets that remain to be probed in the current round-robin pass. */
  upcoming: kit.NodeId[]
  syncCount: number
  /** Running totals for the observer. */
  changeCount: number
  sentCount: number
  periodCount: number
}

export type Task = 'request' | 'lookup'
export type ClientMemory = kit.RetryingMemory<Task> & {
  n: number
  /** The member that the client queries for the list of instances. */
  registry: kit.NodeId
  instances: readonly kit.NodeId[]
  fetchedUs: number | null
  isLookingUp: boolean
  /** The instance that got the latest request. */
  target: kit.NodeId | null
  requestCount: number
  lookupCount: number
}

/** The types of the non-numeric fields in notes and violations. */
type Fields = Record<'member' | 'from' | 'observer' | 'order', string> & Record<'status' | 'earlier', Status>

export interface System {
  message: Message
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer | 'period' | 'ack' | 'sync' | `suspect ${string}`
  settings: GossipSettings
  nodes: {
    member: { disk: object; memory: MemberMemory }
    client: { disk: object; memory: ClientMemory }
  }
  truth: Truth
}

export type Ctx = kit.Ctx<object, Message, System>
export type World = kit.WorldView<System>
export type Report = kit.Report<System>
export type PictureView = kit.PictureView<System>
export type Scenario = kit.Scenario<System>
export type Story = kit.Story<System>
export type Measure = kit.Measure<System>
