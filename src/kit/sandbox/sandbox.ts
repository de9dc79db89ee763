// Types for the controls that a system offers in its sandbox, in addition to the faults that every system has.

import type { Command } from '../../engine/intervention.ts'
import type { Operation, WorldView } from '../../engine/observer.ts'
import type { Settings } from '../../engine/process.ts'
import type { AnySystem, SettingsOf, SystemTypes } from '../../engine/systemTypes.ts'
import { count, type Metric } from '../metrics/metric.ts'
import { groupByStatus, type IsAnswer } from '../outcome/requests.ts'
import type { ScenarioNode, StoryNote } from '../story/scenario.ts'
import type { TradeoffSide } from '../story/tradeoff.ts'

export interface Sandbox<S extends SystemTypes = AnySystem> {
  /** What the system is meant to guarantee under these settings, in one short sentence. */
  readonly guarantee?: string | ((settings: SettingsOf<S>, nodes: readonly ScenarioNode[]) => string)
  /**
   * The two or three controls that define the system's trade-off. For a comparison, the user's faults are replayed with
   * the most relevant control switched to a contrasting option. A design is exposed as the setting `design`, in
   * JSON, so a control's option can replace it too.
   */
  controls?(
    settings: SettingsOf<S> & { readonly design?: Settings[string] },
    nodes: readonly ScenarioNode[],
  ): readonly SettingControl[]
  /** The request buttons on the toolbar. Default: the actions with the shortcuts W and Q, labelled Write and Read. */
  readonly requests?: BySettings<S, readonly RequestTool[]>
  readonly triggers?: readonly Trigger<S>[]
  incidents?(nodes: readonly ScenarioNode[]): readonly ScriptedIncident[]
  /**
   * The metrics to show next to availability, taken from the outcome's fields or details. Default: lost writes and
   * stale reads.
   */
  readonly figures?: BySettings<S, readonly OutcomeFigure[]>
  readonly comparison?: ComparisonRules<S>
  /** The choice that the scenario `<system>/versus` shows side by side. */
  readonly pair?: Pair
}

export interface Pair {
  /** The scenario itself has the first side's settings. */
  readonly sides: readonly [SettingOption, SettingOption]
  /** The ids of the three figures that the choice trades. */
  readonly keyFigures: readonly string[]
  /** The fault that shows the difference: a trigger's id, or commands. */
  readonly suggestion: { readonly title: string } & (
    | { readonly trigger: string }
    | { readonly commands: readonly Command[] }
  )
}

/**
 * System-specific rules for comparing runs under two settings. The comparison measures each run from the first fault
 * onward.
 */
export interface ComparisonRules<S extends SystemTypes = AnySystem> {
  /** Extra metrics. Each metric counts the notes that have a given code, and uses that code as its id. */
  readonly counters?: readonly { readonly note: StoryNote<S>['code']; readonly title: string }[]
  /** Extra metrics of the period between two moments, by id. One with `isHarm` is red while it is not zero. */
  measure?(
    before: Moment<S>,
    after: Moment<S>,
  ): Readonly<Record<string, Metric & { readonly isHarm?: boolean }>>
  /** Ids of the outcome's details that are instantaneous values (gauges) rather than running totals. */
  readonly levels?: readonly string[]
  /**
   * Returns the latency percentiles between two moments. Needed by systems whose history records only a sample of their
   * requests.
   */
  latenciesBetween?(
    before: S['truth'],
    after: S['truth'],
  ): Readonly<Record<'p50Us' | 'p99Us' | 'writeP50Us', number | null>>
}

type Moment<S extends SystemTypes> = WorldView<S> & { readonly truth: S['truth'] }

/** The figure for the requests that have failed since `fromUs`. */
export function measureFailures(history: readonly Operation[], fromUs: number, isAnswer?: IsAnswer) {
  const recent = history.filter(({ completedUs }) => (completedUs ?? -1) >= fromUs)
  return {
    ...count('failed requests', groupByStatus(recent, isAnswer).failed.length),
    isHarm: true,
  }
}

/** A fault, operation or client request of a sandbox run. */
export interface SandboxAction {
  readonly kind: Command['kind'] | 'request'
  /** The nodes that the action targets. For a partition, these are the nodes on the smaller side. */
  readonly nodes: readonly ScenarioNode[]
  /** True if one of the target nodes was the leader just before the action. */
  readonly isOnLeader: boolean
  /** True if a trigger picked the action's moment. */
  readonly isTriggered: boolean
}

const DISRUPTIONS: readonly SandboxAction['kind'][] = ['cut', 'hold', 'loss', 'latency', 'reorder', 'message']

/** True if the action loses or delays messages between running nodes. */
export function disruptsNetwork({ kind }: SandboxAction): boolean {
  return DISRUPTIONS.includes(kind)
}

export function isAimedAt({ nodes }: SandboxAction, process: string): boolean {
  return nodes.some((node) => node.process === process)
}

/** Counts the distinct nodes of one kind that the actions target. */
export function countTargets(actions: readonly SandboxAction[], process: string): number {
  return new Set(actions.flatMap(({ nodes }) => nodes.filter((node) => node.process === process))).size
}

type BySettings<S extends SystemTypes, T> = T | ((settings: SettingsOf<S>) => T)

export interface SettingControl {
  readonly title: string
  readonly options: readonly SettingOption[]
  /**
   * Set if the control changes the client workload rather than the system. The comparison run leaves such a control
   * unchanged.
   */
  readonly isWorkload?: true
  /** Set if the control is offered for a comparison, but has no buttons. */
  readonly isReplayOnly?: true
  /** Ids of the metrics that this setting is meant to affect. A comparison shows the first three. */
  readonly keyFigures?: readonly string[]
  /**
   * Scores how relevant this control is to an action, given all actions of the run. The control with the highest score
   * is suggested first, and a control that scores 0 for every action is not suggested. Default: 1.
   */
  relevance?(action: SandboxAction, all: readonly SandboxAction[]): number
  /** The names of the options that best show the trade-off under these actions. Default: the opposite extreme. */
  contrast?(all: readonly SandboxAction[]): string | readonly string[] | undefined
}

export interface SettingOption extends TradeoffSide {
  /** The text on the option's button, if `name` is too long to fit. */
  readonly label?: string
  /**
   * The name of another option that prevents the anomaly which this option allows. The comparison run tries that other
   * option first.
   */
  readonly fixedBy?: string
  /**
   * The settings that the option applies. Only the first setting determines whether the option is shown as selected.
   */
  readonly settings: Settings
}

/** A toolbar button that tells a client to do something. */
export interface RequestTool {
  /** The id of one of the system's `actions` or `nodeActions`. */
  readonly action: string
  readonly title: string
  readonly icon: 'write' | 'read' | 'more' | 'less'
}

export type Degradation = Extract<Command, { kind: 'degrade' }>

/** Faults that start and end together, such as a bad deployment on several servers. */
export interface ScriptedIncident {
  readonly id: string
  readonly title: string
  /** What the incident does or, if it has no faults, why it is unavailable. */
  readonly help: string
  /** Omitted if the commands are one-time orders, which leave no fault to end. */
  readonly endTitle?: string
  readonly faults: readonly Command[]
}

export interface OutcomeFigure {
  readonly id: string
  readonly title: string
}

/**
 * A fault whose time window is too short to hit by hand. Once the trigger is armed, the fault is injected
 * automatically, right after the next matching note.
 */
export interface Trigger<S extends SystemTypes = AnySystem> {
  /** The id is stored in links, so it must not change. */
  readonly id: string
  /** The trigger's label, such as "Crash the coordinator after the votes". */
  title(settings: SettingsOf<S>): string
  /** Whether the trigger is offered for this topology. Default: always. */
  appliesTo?(nodes: readonly ScenarioNode[]): boolean
  /** Returns the command to inject after this note, or null. `readWorld` replays the run to the note, so call it last. */
  fire(note: StoryNote<S>, nodes: readonly ScenarioNode[], readWorld: () => WorldView<S>): Command | null
  /** The same for a timer that leaves no note. Adding a note instead would change the fingerprints of released runs. */
  fireOnTimer?(timer: string, node: string): Command | null
}

export function crashIf(isMoment: boolean, node: string): Command | null {
  return isMoment ? { kind: 'crash', node } : null
}

/** A control with one button for each count: "R = 1", "R = 2". */
export function countControl(title: string, symbol: string, key: string, max: number): SettingControl {
  const options = Array.from({ length: max }, (_, i) => ({
    name: `${symbol} = ${i + 1}`,
    label: String(i + 1),
    settings: { [key]: i + 1 },
  }))
  return { title, options }
}
