// The inputs that determine a run.

import type { DiceVersion } from './dice.ts'
import type { Located } from './distance.ts'
import type { Distribution } from './distribution.ts'
import type { Intervention } from './intervention.ts'
import type { Json } from './json.ts'
import type { NetworkOptions } from './network.ts'
import type { Observer } from './observer.ts'
import type { AnyProcess, NodeId, Plan, Settings } from './process.ts'

export interface WorldSpec {
  readonly seed: string
  /** The random stream version. Defaults to the latest. */
  readonly dice?: DiceVersion
  readonly nodes: readonly (Located & {
    readonly id: NodeId
    readonly process: AnyProcess
    readonly disk?: Json
    readonly plan?: Plan
  })[]
  readonly settings: Settings
  /** Protocol rules that are disabled from the start. */
  readonly broken: readonly string[]
  readonly network: (settings: Settings) => NetworkOptions
  readonly disk: (settings: Settings) => { readonly sync: Distribution }
  // biome-ignore lint/suspicious/noExplicitAny: an observer's state is its own
  readonly observer: Observer<any> | null
  readonly interventions: readonly Intervention[]
  /** Parameter names for each note code and guarantee id, for code that reads the trace. */
  readonly fieldNames?: Record<
    'notes' | 'guarantees',
    Readonly<Record<string, readonly string[] | undefined>>
  >
}
