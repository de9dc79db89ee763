// Types for the controls that a system offers in its sandbox, in addition to the faults that every system has.

import type { Command } from '../../engine/intervention.ts'
import type { Settings } from '../../engine/process.ts'
import type { AnySystem, SettingsOf, SystemTypes } from '../../engine/systemTypes.ts'
import type { ScenarioNode, StoryNote } from '../story/scenario.ts'
import type { TradeoffSide } from '../story/tradeoff.ts'

export interface Sandbox<S extends SystemTypes = AnySystem> {
  /** What the system is meant to guarantee under these settings, in one short sentence. */
  readonly guarantee?: string | ((settings: SettingsOf<S>, nodes: readonly ScenarioNode[]) => string)
  /**
   * The two or three settings that define the trade-off. For comparison, the user's faults are replayed with the option
   * at the opposite end of the most relevant control. The design or cluster text counts as the setting `line`, so an
   * option can replace it.
   */
  controls?(
    settings: SettingsOf<S> & { readonly line?: Settings[string] },
    nodes: readonly ScenarioNode[],
  ): readonly SettingControl[]
  /** The request buttons on the toolbar. Default: the actions with the shortcuts W and Q, labelled Write and Read. */
  readonly requests?: BySettings<S, readonly RequestTool[]>
  readonly triggers?: readonly Trigger<S>[]
  /** Fields of the outcome or of its details, shown next to availability. Default: lost writes and stale reads. */
  readonly figures?: BySettings<S, readonly OutcomeFigure[]>
  readonly comparison?: ComparisonRules<S>
}

/** What a comparison of two settings needs in order to measure from the first fault onward. */
export interface ComparisonRules<S extends SystemTypes = AnySystem> {
  /** Extra figures, each of which counts the notes with one code. The code is the figure's id. */
  readonly counters?: readonly { readonly note: StoryNote<S>['code']; readonly title: string }[]
  /** Ids of the outcome's details that are current levels rather than running totals. */
  readonly levels?: readonly string[]
  /** Ids of the outcome's details that should not be compared. */
  readonly ignored?: readonly string[]
  /** Latency percentiles between two moments, for a system whose history is only a sample of its requests. */
  latenciesBetween?(
    before: S['truth'],
    after: S['truth'],
  ): { readonly p50Us: number | null; readonly p99Us: number | null }
}

/** A fault, operation or client request of a sandbox run. */
export interface SandboxAction {
  readonly kind: Command['kind'] | 'request'
  /** The nodes that it is aimed at. For a partition, they are the smaller side. */
  readonly nodes: readonly ScenarioNode[]
  /** True if one of these nodes was the leader just before. */
  readonly isOnLeader: boolean
}

const DISRUPTIONS: readonly SandboxAction['kind'][] = ['cut', 'hold', 'loss', 'latency', 'reorder', 'message']

/** True if the action loses or delays messages between running nodes. */
export function disruptsNetwork({ kind }: SandboxAction): boolean {
  return DISRUPTIONS.includes(kind)
}

export function isAimedAt({ nodes }: SandboxAction, process: string): boolean {
  return nodes.some((node) => node.process === process)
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
  /** Ids of the figures that the setting exists for. Its comparison shows them even if they do not differ. */
  readonly keyFigures?: readonly string[]
  /**
   * How much the setting bears on an action, given all actions of the run. The control with the highest score is
   * suggested first, and one that scores 0 for every action is not offered. Default: 1.
   */
  relevance?(action: SandboxAction, all: readonly SandboxAction[]): number
}

export interface SettingOption extends TradeoffSide {
  /** The text on the option's button, if `name` is too long to fit. */
  readonly label?: string
  /** The name of another option that prevents this option's anomaly. The comparison run tries that option first. */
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

export interface OutcomeFigure {
  readonly id: string
  readonly title: string
}

/**
 * A fault whose time window is too short to hit by hand. Once armed, it is injected automatically, right after the next
 * matching note.
 */
export interface Trigger<S extends SystemTypes = AnySystem> {
  /** The id is stored in links, so it must not change. */
  readonly id: string
  /** The trigger's label, such as "Crash the coordinator after the votes". */
  title(settings: SettingsOf<S>): string
  /** Whether the trigger is offered for this topology. Default: always. */
  appliesTo?(nodes: readonly ScenarioNode[]): boolean
  /** Returns the command to inject after this note, or null if the note does not match. */
  fire(note: StoryNote<S>, nodes: readonly ScenarioNode[]): Command | null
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
