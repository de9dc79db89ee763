// The replication system type, and the kit types specialized for it.

import type * as kit from '../../src/kit/index.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { ClientMemory } from './protocol/client.ts'
import type { MasterDisk, MasterMemory } from './protocol/masterState.ts'
import type { Op, ReplicationMessage } from './protocol/messages.ts'
import type { Disk, Memory } from './protocol/state.ts'
import type { ReplicaRole } from './protocol/views.ts'
import type { rules } from './rules.ts'
import type { ReplicationSettings } from './settings.ts'
import type { notes, reasons } from './view/words.ts'

export type Reason = kit.CodeOf<keyof typeof reasons>

/** The types of the non-numeric fields in notes and violations. */
interface Fields
  extends Record<'replica' | 'primary' | 'previous' | 'from' | 'client' | 'server' | 'hint', kit.NodeId>,
    Record<'key' | 'members' | 'write' | 'otherWrite' | 'reply' | 'order', string>,
    Record<'value' | 'seenValue', kit.Scalar> {
  why: Reason
  op: Op | 'resolve'
  result: `${Op}Done`
  role: ReplicaRole
  policy: ReplicationSettings['conflicts']
  isPrimary: boolean
}

export interface ReplicationSystem {
  message: ReplicationMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: 'apply' | 'retry' | 'workload' | 'tick' | 'decide' | 'patience' | 'lease' | 'ship'
  settings: ReplicationSettings
  nodes: {
    client: { disk: kit.ClientDisk; memory: ClientMemory }
    master: { disk: MasterDisk; memory: MasterMemory }
    replica: { disk: Disk; memory: Memory }
  }
  truth: Truth
}

type NoteCode = kit.NoteCode<ReplicationSystem>
type ProcessName = kit.ProcessName<ReplicationSystem>
export type Ctx<Disk> = kit.Ctx<Disk, ReplicationSystem['message'], ReplicationSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, ReplicationSystem['message'], ReplicationSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<ReplicationSystem, P>
export type Observer = kit.Observer<Truth, ReplicationSystem>
export type WorldView = kit.WorldView<ReplicationSystem>
export type Report = kit.Report<ReplicationSystem>
export type PictureView = kit.PictureView<ReplicationSystem>
export type ActionSpec = kit.ActionSpec<ReplicationSystem>
export type Scenario = kit.Scenario<ReplicationSystem>
export type Story = kit.Story<ReplicationSystem>
export type Practice = kit.Practice<ReplicationSystem>
export type GoalPart = kit.GoalPart<ReplicationSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<ReplicationSystem, Code>
