// The type definitions for this system's messages, notes and state, and the kit's generic types specialized for them.

import type * as kit from '../../src/kit/index.ts'
import type { invariants, rules } from './guarantees.ts'
import type { Truth } from './observer/observer.ts'
import type { ClientMemory } from './protocol/client.ts'
import type { DatabaseMemory } from './protocol/database.ts'
import type { Row, SqlError, Statement } from './protocol/sql.ts'
import type { Disk } from './protocol/store/wal.ts'
import type { IsolationSettings } from './settings.ts'
import type { notes, reasons } from './view/words.ts'

/**
 * `n` is the request number. The transaction is identified by both `xid` and `bootUs`, because an xid can be reused
 * after a crash.
 */
type Header = { readonly n: number; readonly xid: number; readonly bootUs: number }
export type Query = { readonly type: 'Query' } & Header & Statement
export type Result = Header & {
  readonly type: 'Result'
  readonly rows: readonly Row[]
  readonly error: SqlError | null
}
/** `Busy` answers a retransmission of a statement that is still running. */
export type Message =
  Query | Result | { readonly type: 'Busy'; readonly n: number } | { readonly type: 'Keepalive' }

/** The types of the non-numeric fields in notes and violations. */
interface Fields
  extends Record<'client' | 'key' | 'sql' | 'reply' | 'order' | 'range' | 'found' | 'expected', string> {
  why: keyof typeof reasons
  anomaly: string
  explanation: string
  /** The trace rows that make up the anomaly, separated by commas. */
  evidence: string
}

export interface System {
  message: Message
  notes: kit.NotesOf<typeof notes, Fields>
  guarantees: kit.GuaranteesOf<typeof invariants, Fields>
  rule: (typeof rules)[number]['id']
  timer: kit.ClientTimer | 'keepalive' | 'sweep' | 'walWriter'
  settings: IsolationSettings
  nodes: {
    database: { disk: Disk; memory: DatabaseMemory }
    client: { disk: object; memory: ClientMemory }
  }
  truth: Truth
}

export type Ctx<D> = kit.Ctx<D, Message, System>
export type Rules = Ctx<object>['broken']
export type Process<D, Memory> = kit.Process<D, Memory, Message, System>
export type NodeView<P extends kit.ProcessName<System> = kit.ProcessName<System>> = kit.NodeOf<System, P>
export type WorldView = kit.WorldView<System>
export type Report = kit.Report<System>
export type PictureView = kit.PictureView<System>
export type Scenario = kit.Scenario<System>
export type Ending = NonNullable<Scenario['ending']>
export type Story = kit.Story<System>
export type Measure = kit.Measure<System>
export type Beat = kit.Beat<System>
export type Claim = kit.Claim<System>
