// The type definitions for this system's messages, notes and guarantees, and the kit's generic types specialized for
// them.

import type * as kit from '../../src/kit/index.ts'
import type { Levels as LevelsOf } from '../../src/kit/metrics/timeCharts.ts'
import type { invariants } from './guarantees.ts'
import type { Truth } from './observer/truth.ts'
import type { ClientMemory, Task } from './protocol/client.ts'
import type { EventsMessage } from './protocol/messages.ts'
import type { ProjectorDisk, ProjectorMemory } from './protocol/state.ts'
import type { WriterDisk, WriterMemory } from './protocol/writer.ts'
import type { rules } from './rules.ts'
import type { EventsSettings } from './settings.ts'
import type { notes, reasons } from './view/words.ts'

/** The types of the non-numeric fields in notes and violations. */
interface Fields extends Record<'client' | 'model' | 'server' | 'previous', kit.NodeId> {
  key: string
  event: string
  shown: string
  order: string
  op: Task['f']
  commit: ProjectorMemory['commit']
  why: keyof typeof reasons
  /**
   * In a client's note, the sender of the ignored reply. In a projector's note, the first offset of the ignored batch.
   */
  source: kit.NodeId | number
}

export interface EventsSystem {
  message: EventsMessage
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer | 'fetch' | 'apply'
  settings: EventsSettings
  nodes: {
    client: { disk: object; memory: ClientMemory }
    projector: { disk: ProjectorDisk; memory: ProjectorMemory }
    writer: { disk: WriterDisk; memory: WriterMemory }
  }
  truth: Truth
}

export type NoteCode = kit.NoteCode<EventsSystem>
type ProcessName = kit.ProcessName<EventsSystem>
export type Ctx<Disk> = kit.Ctx<Disk, EventsSystem['message'], EventsSystem>
export type Process<Disk, Memory> = kit.Process<Disk, Memory, EventsSystem['message'], EventsSystem>
export type NodeView<P extends ProcessName = ProcessName> = kit.NodeOf<EventsSystem, P>
export type Observer = kit.Observer<Truth, EventsSystem>
export type WorldView = kit.WorldView<EventsSystem>
export type Report = kit.Report<EventsSystem>
export type PictureView = kit.PictureView<EventsSystem>
export type ActionSpec = kit.ActionSpec<EventsSystem>
export type Levels = LevelsOf<EventsSystem>
export type Scenario = kit.Scenario<EventsSystem>
export type Story = kit.Story<EventsSystem>
export type Measure = kit.Measure<EventsSystem>
export type Beat = kit.Beat<EventsSystem>
export type Practice = kit.Practice<EventsSystem>
export type StoryNote<Code extends NoteCode = NoteCode> = kit.StoryNote<EventsSystem, Code>
