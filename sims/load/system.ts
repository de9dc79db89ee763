// The type definitions for this system's messages, notes and guarantees, and the kit's generic types specialized for
// them.

import type * as kit from '../../src/kit/index.ts'
import type { invariants, rules } from './guarantees.ts'
import type { Truth } from './measure/observer/observer.ts'
import type { StorageDisk, StorageMemory } from './model/backups/storage.ts'
import type { CacheMemory } from './model/caching/cache.ts'
import type { MissReason } from './model/caching/entries.ts'
import type { Breaker } from './model/calls/breaker.ts'
import type { Versions } from './model/calls/callState.ts'
import type { DatabaseMemory } from './model/databases/server.ts'
import type { StoreMemory } from './model/databases/store.ts'
import type { ControllerDisk, ControllerMemory } from './model/kafka/controller.ts'
import type { BrokerDisk, BrokerMemory } from './model/kafka/state.ts'
import type { LogDisk, LogMemory } from './model/logs/records.ts'
import type { QueueDisk } from './model/queues/disk.ts'
import type { QueueMemory } from './model/queues/queue.ts'
import type { WorkerMemory } from './model/queues/worker.ts'
import type { FailureReason, LoadMessage } from './model/requests/messages.ts'
import type { ScalerDisk, ScalerMemory } from './model/scaling/scaler.ts'
import type { ServiceMemory } from './model/servers/service.ts'
import type { UsersMemory } from './model/users/users.ts'
import type { LoadSettings } from './settings.ts'
import type { notes } from './view/words.ts'

/**
 * The types of the non-numeric fields in notes and violations.
 * @public The declaration build must be able to name it.
 */
export interface Fields
  extends Record<
    'server' | 'worker' | 'caller' | 'queue' | 'users' | 'scaler' | 'primary' | 'previous' | 'replica',
    kit.NodeId
  > {
  box: string
  broker: string
  brokers: string
  partition: string
  record: string
  members: string
  whose: string
  access: string
  why: FailureReason
  cause: MissReason
  obstacle: 'restoring' | 'noSnapshot'
  state: Breaker['state']
}

/** The notes that this system reads from the replication protocols that run inside its databases. */
type ProtocolNotes = Record<
  | `replication ${'promotes' | 'keeps'}(primary, epoch, members, previous)`
  | 'replication fences(epoch, why, replica, silentUs)'
  | 'replication counts(epoch, members)'
  | 'replication leaseBack(epoch, isPrimary)'
  | 'raft steppedDown(why, term, from)'
  | `replication ${'dropped' | 'leaseOut' | 'failsafe'}`,
  string
>

/** One timer for each component that a node calls or consumes from. */
type ComponentTimer =
  `${'timeout' | 'probe' | 'metadata' | 'check' | 'sweep' | 'extend' | 'commit' | 'heartbeat'} ${string}`

/** The contents of a database node's disk are defined by the replication protocol that the node hosts. */
type DatabaseNode = { disk: Versions; memory: DatabaseMemory }

export interface LoadSystem {
  message: LoadMessage
  notes: kit.NotesOf<typeof notes & ProtocolNotes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer:
    | 'save'
    | 'group'
    | 'delivery'
    | 'visible'
    | 'look'
    | 'decide'
    | 'delay'
    | 'crowd'
    | 'partition'
    | 'power'
    | 'renew'
    | 'snapshot'
    | 'persist'
    | 'archive'
    | 'backupRetry'
    | 'next'
    | 'think'
    | 'poll'
    | 'again'
    | 'changes'
    | 'replicate'
    | `kafka ${'heartbeat' | 'sessions'}`
    | `work ${number}`
    | ComponentTimer
  settings: LoadSettings
  nodes: {
    balancer: { disk: Versions; memory: ServiceMemory }
    service: { disk: Versions; memory: ServiceMemory }
    backup: { disk: StorageDisk; memory: StorageMemory }
    cache: { disk: Versions; memory: CacheMemory }
    store: { disk: Versions; memory: StoreMemory }
    worker: { disk: Versions; memory: WorkerMemory }
    replica: DatabaseNode
    failoverManager: DatabaseNode
    raftNode: DatabaseNode
    quorumNode: DatabaseNode
    log: { disk: LogDisk; memory: LogMemory }
    broker: { disk: BrokerDisk; memory: BrokerMemory }
    controller: { disk: ControllerDisk; memory: ControllerMemory }
    queue: { disk: QueueDisk; memory: QueueMemory }
    scaler: { disk: ScalerDisk; memory: ScalerMemory }
    users: { disk: Versions; memory: UsersMemory }
  }
  truth: Truth
}

type NoteCode = kit.NoteCode<LoadSystem>
export type ProcessName = kit.ProcessName<LoadSystem>
export type DatabaseName = 'replica' | 'failoverManager' | 'raftNode' | 'quorumNode'
/** The processes that queue and serve requests. */
export type ServerName = 'balancer' | 'service' | 'cache' | 'store' | 'worker' | DatabaseName
export type Timer = LoadSystem['timer']
export type Ctx<Disk> = kit.Ctx<Disk, LoadSystem['message'], LoadSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, LoadSystem['message'], LoadSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<LoadSystem, P>
export type Observer = kit.Observer<Truth, LoadSystem>
export type WorldView = kit.WorldView<LoadSystem>
export type Report = kit.Report<LoadSystem>
export type PictureView = kit.PictureView<LoadSystem>
export type PictureNode<P extends ProcessName = ProcessName> = PictureView['nodes'][number] & {
  readonly process: P
}
export type Scenario = kit.Scenario<LoadSystem>
export type Story = kit.Story<LoadSystem>
export type Measure = kit.Measure<LoadSystem>
export type Practice = kit.Practice<LoadSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<LoadSystem, Code>
