// The interface that a replication protocol implements so that a database in a design can use the protocol. The host
// queues requests, simulates their service time, and then submits them to the protocol's unmodified server process.

import type { Json } from '../../engine/json.ts'
import type { AnyProcess, Ctx, Message, NodeId, NodeState, Settings } from '../../engine/process.ts'
import type { Sim } from './sim.ts'

export interface HostedRequest {
  /**
   * The client session, which is also the address for the reply. The protocol deduplicates writes by session and serial
   * number.
   */
  readonly session: string
  readonly serial: number
  readonly key: string
  /** The value to write; null for a read. */
  readonly value: number | null
  /** Data that the protocol replicates along with the value. */
  readonly payload?: string
  /** Set if the read is only a preliminary step of a write. */
  readonly isForWrite?: boolean
}

export interface HostedReply {
  readonly serial: number
  /** `moved`: this server is not the leader. `unavailable`: too few replicas answered. */
  readonly status: 'ok' | 'moved' | 'unavailable'
  /** The value that a read returned; 0 if the key has none. */
  readonly value: number
  /** From a protocol without a log, the value that a read found, together with its payload. */
  readonly stored?: Json
}

export interface HostedProtocol<Disk = unknown, Memory = unknown>
  extends Pick<Sim, 'words' | 'describe' | 'style' | 'arrival'> {
  readonly id: string
  readonly server: AnyProcess
  readonly manager?: AnyProcess
  /** True if the manager's failover is blocked because too few replicas have responded to choose a primary safely. */
  isFailoverBlocked?(manager: NodeState<never, never>, nowUs: number): boolean
  readonly messageTypes: readonly string[]
  /**
   * Returns the protocol's settings. The timeouts in these settings must exceed `roundTripUs`, the round-trip time
   * between the farthest nodes.
   */
  settings(roundTripUs: number): Settings
  toMessage(request: HostedRequest, ctx: Pick<Ctx, 'id' | 'settings'>): Message
  /** Converts a protocol message that is addressed to a client session into a `HostedReply`. */
  toReply(message: Message): HostedReply
  /** Returns the newest value of a key on this server, whether or not it is committed, or 0 if there is none. */
  latest(state: NodeState<Disk, Memory>, key: string): number
  /** Access to the replicated log. A leaderless protocol omits this and implements `holdings` instead. */
  readonly log?: HostedLog<Disk, Memory>
  /** Returns the key-value pairs that a server has on disk or is about to receive. */
  holdings?(disk: Disk, incoming: readonly Message[]): readonly (readonly [key: string, value: number])[]
}

interface HostedLog<Disk, Memory> {
  /**
   * Returns the log entries on a disk. `stampUs` is the time at which the leader accepted an entry, if the protocol
   * records it.
   */
  entriesOn(disk: Disk): readonly {
    readonly key: string
    readonly value: Json
    readonly clientId: string
    readonly sequenceNum: number
    readonly stampUs?: number
  }[]
  /** Returns the term or epoch of the entry at a 1-based index, or 0 if there is no such entry. */
  termAt(disk: Disk, index: number): number
  /** Returns a copy of the disk with only the first entries. Omitted if the protocol cannot survive that. */
  truncated?(disk: Disk, length: number): Disk
  /** Returns the number of entries that the server has applied. */
  applied(memory: Memory): number
  /** Returns the latest write that the server has executed for this session. */
  session(memory: Memory, id: string): { readonly sequenceNum: number; readonly index: number } | undefined
  /**
   * Returns the term in which the server considers itself the leader, or 0 if it does not consider itself the leader.
   */
  leaderTerm(state: NodeState<Disk, Memory>, id: NodeId): number
  /** Whether a leader may serve requests now, for protocols that also require a lease. */
  canServe?(state: NodeState<Disk, Memory>, ctx: Ctx<Disk>): boolean
  /** Called when the host turns a request away, because this server cannot serve as the leader. */
  onTurnedAway?(state: NodeState<Disk, Memory>, ctx: Ctx<Disk>): void
  /** Returns the role of a non-leader, such as "follower" or "candidate". */
  role(memory: Memory | null): string
}

/** The value that a log entry stores for a request. */
export function encodeValue(value: number | null, payload?: string): Json {
  return payload === undefined ? value : `${value} ${payload}`
}

export function decodeValue(stored: Json): number {
  return typeof stored === 'string' ? Number.parseFloat(stored) : Number(stored)
}

export function decodePayload(stored: Json): string | null {
  return typeof stored === 'string' ? stored.slice(stored.indexOf(' ') + 1) : null
}
