// The quorum store's system type, and the kit types specialized for it.

import type * as kit from '../../src/kit/index.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { ClientDisk, ClientMemory } from './protocol/client.ts'
import type { QuorumMessage, WriteReason } from './protocol/messages.ts'
import type { Disk, Memory } from './protocol/state.ts'
import type { rules } from './rules.ts'
import type { QuorumSettings } from './settings.ts'
import type { notes } from './view/words.ts'

/** The types of the non-numeric fields in notes and violations. */
interface Fields
  extends Record<'replica' | 'from' | 'client' | 'server' | 'owner' | 'fallback' | 'peer', kit.NodeId>,
    Record<'key' | 'value' | 'old' | 'own' | 'latest' | 'other' | 'write' | 'order', string> {
  why: WriteReason | 'exchange'
  op: 'read' | 'write'
  outcome: 'fail' | 'unknown'
}

export interface QuorumSystem {
  message: QuorumMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: 'answer' | 'workload' | 'exchange' | 'handoff' | 'patience'
  settings: QuorumSettings
  nodes: {
    client: { disk: ClientDisk; memory: ClientMemory }
    replica: { disk: Disk; memory: Memory }
  }
  truth: Truth
}

export type NoteCode = kit.NoteCode<QuorumSystem>
type ProcessName = kit.ProcessName<QuorumSystem>
export type Ctx<Disk> = kit.Ctx<Disk, QuorumSystem['message'], QuorumSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, QuorumSystem['message'], QuorumSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<QuorumSystem, P>
export type Observer = kit.Observer<Truth, QuorumSystem>
export type WorldView = kit.WorldView<QuorumSystem>
export type Report = kit.Report<QuorumSystem>
export type PictureView = kit.PictureView<QuorumSystem>
export type ActionSpec = kit.ActionSpec<QuorumSystem>
export type Scenario = kit.Scenario<QuorumSystem>
export type Story = kit.Story<QuorumSystem>
export type Practice = kit.Practice<QuorumSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<QuorumSystem, Code>
