// The type definitions for this system's messages, notes and guarantees, and the kit's generic types specialized for
// them.

import type * as kit from '../../src/kit/index.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { ClientDisk, ClientMemory } from './protocol/client.ts'
import type { LockDisk, LockMemory } from './protocol/lockServer.ts'
import type { LeaseMessage } from './protocol/messages.ts'
import type { StorageDisk, StorageMemory } from './protocol/storage.ts'
import type { WorkerMemory } from './protocol/worker.ts'
import type { rules } from './rules.ts'
import type { LeaseSettings } from './settings.ts'
import type { notes } from './view/words.ts'

/** The types of the non-numeric fields in notes and violations. */
interface Fields extends Record<'worker' | 'holder' | 'other' | 'client' | 'storage', kit.NodeId> {
  why: LockMemory['closedFor']
  message: LeaseMessage['type']
  order: string
}

export interface LeasesSystem {
  message: LeaseMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer | 'expiry' | 'next' | 'ask' | 'renew' | 'work' | 'send'
  settings: LeaseSettings
  nodes: {
    client: { disk: ClientDisk; memory: ClientMemory }
    lock: { disk: LockDisk; memory: LockMemory }
    storage: { disk: StorageDisk; memory: StorageMemory }
    worker: { disk: object; memory: WorkerMemory }
  }
  truth: Truth
}

export type NoteCode = kit.NoteCode<LeasesSystem>
type ProcessName = kit.ProcessName<LeasesSystem>
export type Ctx<Disk> = kit.Ctx<Disk, LeasesSystem['message'], LeasesSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, LeasesSystem['message'], LeasesSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<LeasesSystem, P>
export type Observer = kit.Observer<Truth, LeasesSystem>
export type WorldView = kit.WorldView<LeasesSystem>
export type Report = kit.Report<LeasesSystem>
export type PictureView = kit.PictureView<LeasesSystem>
export type Scenario = kit.Scenario<LeasesSystem>
export type Story = kit.Story<LeasesSystem>
export type Measure = kit.Measure<LeasesSystem>
export type Beat = kit.Beat<LeasesSystem>
export type Claim = kit.Claim<LeasesSystem>
export type Practice = kit.Practice<LeasesSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<LeasesSystem, Code>
