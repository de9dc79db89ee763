// Raft's system type, and the kit types specialized for it.

import type { Target as TargetOf } from '../../src/kit/chaos/faultPlan.ts'
import type * as kit from '../../src/kit/index.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { ClientMemory } from './protocol/client.ts'
import type { AdminRequest, RaftMessage } from './protocol/messages.ts'
import type { Command, Disk, Memory } from './protocol/state.ts'
import type { rules } from './rules.ts'
import type { RaftSettings } from './settings.ts'
import type { notes, reasons } from './view/words.ts'

export type Reason = kit.CodeOf<keyof typeof reasons>

type NodeField = 'server' | 'leader' | 'follower' | 'candidate' | 'client' | 'target' | 'from' | 'other'
/** Node ids joined with commas: "n1, n2". */
type NodeListField = 'servers' | 'voters' | 'outgoing' | 'learners'

/**
 * The types of the non-numeric fields in notes and violations.
 * @public Exported because the generated type declarations refer to it.
 */
export interface Fields
  extends Record<NodeField, kit.NodeId>,
    Record<NodeListField | 'key' | 'order', string> {
  why: Reason
  status: Reason
  op: Command['op'] | AdminRequest['op'] | 'read'
  value: kit.Scalar
  otherValue: kit.Scalar
  votedFor: kit.NodeId | null
  session: string | null
  /** The value that caused a refusal: a term, an index, or the server that already has the vote. */
  theirs: number | kit.NodeId
  part: 'values' | 'sessions'
}

export interface RaftSystem {
  message: RaftMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: 'compact' | 'retry' | 'operator' | 'workload' | 'heartbeat' | 'quorum' | 'election' | 'transfer'
  settings: RaftSettings
  nodes: {
    client: { disk: kit.ClientDisk; memory: ClientMemory }
    server: { disk: Disk; memory: Memory }
  }
  truth: Truth
}

export type NoteCode = kit.NoteCode<RaftSystem>
type ProcessName = kit.ProcessName<RaftSystem>
export type Ctx<Disk> = kit.Ctx<Disk, RaftSystem['message'], RaftSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, RaftSystem['message'], RaftSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<RaftSystem, P>
export type ServerView = NodeView<'server'>
export type RunningServer = ServerView & { readonly up: true; readonly memory: Memory }
export type Observer = kit.Observer<Truth, RaftSystem>
export type WorldView = kit.WorldView<RaftSystem>
export type Report = kit.Report<RaftSystem>
export type PictureView = kit.PictureView<RaftSystem>
export type ActionSpec = kit.ActionSpec<RaftSystem>
export type NodeActionsView = kit.NodeActionsView<RaftSystem>
export type OwnPast = kit.LocalHistory<RaftSystem>
export type Knowing = kit.LocalViewRenderer<RaftSystem>
export type Scenario = kit.Scenario<RaftSystem>
export type Story = kit.Story<RaftSystem>
export type Measure = kit.Measure<RaftSystem>
export type Beat = kit.Beat<RaftSystem>
export type Claim = kit.Claim<RaftSystem>
export type Practice = kit.Practice<RaftSystem>
export type GoalPart = kit.GoalPart<RaftSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<RaftSystem, Code>
export type FaultPlan = kit.FaultPlan<RaftSystem>
export type Target = TargetOf<RaftSystem>
export type Ending = NonNullable<Scenario['ending']>
