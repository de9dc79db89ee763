// The transactions system type, and the kit types specialized for it.

import type * as kit from '../../src/kit/index.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { ClientDisk, ClientMemory } from './protocol/client.ts'
import type { Choice, TransactionMessage } from './protocol/messages.ts'
import type { ProviderDisk, ProviderMemory } from './protocol/payment/provider.ts'
import type { Disk, Memory, Outcome } from './protocol/state.ts'
import type { RaftDisk, RaftMemory, RaftMessage } from './raft.ts'
import type { rules } from './rules.ts'
import type { TransactionSettings } from './settings.ts'
import type { notes, reasons } from './view/words.ts'

/** The types of the non-numeric fields in notes and violations. */
interface Fields
  extends Record<
      'site' | 'client' | 'from' | 'to' | 'coordinator' | 'server' | 'leader' | 'missing',
      kit.NodeId
    >,
    Record<'tx' | 'request' | 'name' | 'other' | 'blocker' | 'initiator' | 'victim' | 'later', string>,
    Record<'key' | 'card' | 'lock' | 'kind' | 'why' | 'before' | 'anomaly', string> {
  outcome: Outcome | null
  vote: Choice
  status: keyof typeof reasons
  mode: 'forced' | 'lazy'
  inquirer: kit.NodeId | null
}

export interface TransactionsSystem {
  message: TransactionMessage | RaftMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: 'election' | 'retry' | 'workload' | 'tick'
  settings: TransactionSettings
  nodes: {
    participant: { disk: Disk; memory: Memory }
    coordinator: { disk: Disk; memory: Memory }
    server: { disk: RaftDisk; memory: RaftMemory }
    client: { disk: ClientDisk; memory: ClientMemory }
    provider: { disk: ProviderDisk; memory: ProviderMemory }
  }
  truth: Truth
}

export type NoteCode = kit.NoteCode<TransactionsSystem>
type ProcessName = kit.ProcessName<TransactionsSystem>
export type Ctx<Disk> = kit.Ctx<Disk, TransactionsSystem['message'], TransactionsSystem>
export type Process<Disk, Memory> = kit.Process<
  Disk,
  Memory,
  TransactionsSystem['message'],
  TransactionsSystem
>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<TransactionsSystem, P>
export type SiteView = NodeView<'participant' | 'coordinator'>
export type Observer = kit.Observer<Truth, TransactionsSystem>
export type WorldView = kit.WorldView<TransactionsSystem>
export type Report = kit.Report<TransactionsSystem>
export type PictureView = kit.PictureView<TransactionsSystem>
export type Scenario = kit.Scenario<TransactionsSystem>
export type Ending = NonNullable<Scenario['ending']>
export type Story = kit.Story<TransactionsSystem>
export type Measure = kit.Measure<TransactionsSystem>
export type Beat = kit.Beat<TransactionsSystem>
export type Practice = kit.Practice<TransactionsSystem>
export type GoalPart = kit.GoalPart<TransactionsSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<TransactionsSystem, Code>
