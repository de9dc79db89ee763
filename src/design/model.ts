// The editor's model of a design: every kind, option and default, plus any problems. The load system fills in this
// plain data, and `Lab.describeDesign` returns it.

import type { Notice } from '../kit/topology/grammar.ts'
import type { Distance, Refusal } from '../kit/topology/topology.ts'
import type { Database } from './database.ts'
import type { Design, OptionValue, Placement } from './design.ts'
import type { Kind } from './kinds.ts'
import type { OperationId } from './operations.ts'
import type { Choice, OptionType } from './options/spec.ts'

export interface OptionField {
  readonly key: string
  readonly title: string
  readonly help: string
  /** The heading under which the option is shown, such as "Rate limiting". */
  readonly group: string
  readonly type: OptionType
  /** The unit of `value`, `min` and `max`. 'share' means a fraction from 0 to 1. */
  readonly unit: 'µs' | 'req/s' | 'share' | null
  readonly min: number
  readonly max: number
  readonly choices: readonly Omit<Choice, 'spellings'>[]
  /** The word to display for the value 0, if 0 turns the feature off. Otherwise null. */
  readonly zero: 'none' | 'unlimited' | null
  /**
   * The effective value, before the design is scaled down for simulation. Null for an option that is unset and has no
   * default.
   */
  readonly value: OptionValue | null
  /** The value for display: "500ms", "Round robin", "unlimited". */
  readonly text: string
  readonly isDefault: boolean
  readonly isBasic: boolean
  /** The options with which this one is shown, once they are turned on. */
  readonly shownWith: readonly string[]
}

export interface ComponentModel {
  readonly name: string
  /** The name to display. */
  readonly label: string
  readonly product: string | null
  readonly kind: Kind
  readonly count: number
  readonly placement: readonly Placement[]
  /** The ids of the component's nodes in the run. Empty if the design cannot run. */
  readonly nodes: readonly string[]
  readonly options: readonly OptionField[]
  readonly database: Database | null
}

/**
 * The role of a call. `balanced`: one of several targets, among which the caller picks. `lookup`: a cache that the
 * caller reads first. `miss`: called for writes and cache misses. `fallback`: called only while a cache is down.
 * `consume`: a queue delivers jobs.
 */
export type ConnectionRole = 'call' | 'balanced' | 'lookup' | 'miss' | 'fallback' | 'consume'

export interface ConnectionModel {
  readonly from: string
  readonly to: string
  readonly step: number
  readonly isAsync: boolean
  readonly role: ConnectionRole
  readonly options: readonly OptionField[]
}

export interface StepModel {
  /** The operation in effect, which the action implies if the hop names none. */
  readonly operation: OperationId | null
  /** The step can do without an operation. */
  readonly isOptional: boolean
  /** What the operation acts on, such as "the item’s stock". */
  readonly row: string
  readonly options: readonly OptionField[]
}

interface FlowModel {
  readonly name: string
  /** The role of each hop, which can differ from its connection's role in other flows. */
  readonly roles: readonly ConnectionRole[]
  /** One for each hop. Empty if the flow has no action. */
  readonly steps: readonly StepModel[]
  readonly options: readonly OptionField[]
}

/** The span is empty unless the design was read from text. */
export interface DesignProblem extends Refusal {
  readonly component?: string
  readonly flow?: string
  /** An index into the flow's hops. */
  readonly hop?: number
  /** The design with this problem corrected. */
  readonly fix?: Design
}

export interface DesignModel {
  readonly design: Design
  readonly components: readonly ComponentModel[]
  readonly connections: readonly ConnectionModel[]
  readonly flows: readonly FlowModel[]
  /** One entry for every pair of regions. */
  readonly distances: readonly (Distance & { readonly isDefault: boolean })[]
  /**
   * The scale factor and its label, such as "1:100 slice: simulating 1,000 of 100,000 req/s". Null if the design is
   * simulated at full size.
   */
  readonly slice: { readonly factor: number; readonly label: string } | null
  readonly notices: readonly Notice[]
  /** The reason why the design cannot run, or null if it can. */
  readonly problem: DesignProblem | null
}

export interface ComponentTotal {
  readonly name: string
  readonly kind: Kind
  /**
   * The number of attempts that reached any of the component's servers, including retries and jobs. For the users
   * component, this field counts the requests sent.
   */
  readonly requests: number
}
