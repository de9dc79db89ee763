// The type definitions for this system's messages, notes and guarantees, and the kit's generic types specialized for
// them.

import type * as kit from '../../src/kit/index.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { CacheMemory } from './protocol/cache.ts'
import type { ClientMemory } from './protocol/clientState.ts'
import type { DatabaseDisk, DatabaseMemory } from './protocol/database.ts'
import type { DirectoryDisk, DirectoryMemory } from './protocol/directory.ts'
import type { StoreMessage } from './protocol/messages.ts'
import type { Disk, Memory } from './protocol/state.ts'
import type { rules } from './rules.ts'
import type { StoreSettings } from './settings.ts'
import type { notes, reasons } from './view/words.ts'

/** The types of the non-numeric fields in notes and violations. */
interface Fields
  extends Record<'member' | 'owner' | 'client' | 'from' | 'to', kit.NodeId>,
    Record<'key' | 'nextKey' | 'write' | 'domains' | 'op' | 'order' | 'query', string> {
  value: number | null
  message: StoreMessage['type']
  scheme: Reason
  wants: Reason
  why: Reason
}

type Reason = kit.CodeOf<keyof typeof reasons>

export interface HashingSystem {
  message: StoreMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: 'view' | 'retry' | 'workload' | 'tick' | 'ops' | 'hints' | 'pull'
  settings: StoreSettings
  nodes: {
    cache: { disk: object; memory: CacheMemory }
    client: { disk: object; memory: ClientMemory }
    database: { disk: DatabaseDisk; memory: DatabaseMemory }
    directory: { disk: DirectoryDisk; memory: DirectoryMemory }
    store: { disk: Disk; memory: Memory }
  }
  truth: Truth
}

type NoteCode = kit.NoteCode<HashingSystem>
type ProcessName = kit.ProcessName<HashingSystem>
export type Ctx<Disk> = kit.Ctx<Disk, HashingSystem['message'], HashingSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, HashingSystem['message'], HashingSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<HashingSystem, P>
export type Observer = kit.Observer<Truth, HashingSystem>
export type WorldView = kit.WorldView<HashingSystem>
export type Report = kit.Report<HashingSystem>
export type PictureView = kit.PictureView<HashingSystem>
export type OwnPast = kit.LocalHistory<HashingSystem>
export type Knowing = kit.LocalViewRenderer<HashingSystem>
export type ActionSpec = kit.ActionSpec<HashingSystem>
export type Scenario = kit.Scenario<HashingSystem>
export type Story = kit.Story<HashingSystem>
export type Practice = kit.Practice<HashingSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<HashingSystem, Code>
