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
   * Returns controls for the two or three settings that define the trade-off. For comparison, the user's faults are
   * replayed with the opposite option of the first control. The design or cluster text is treated as a setting named
   * `line`, so an option can replace it.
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
}

type BySettings<S extends SystemTypes, T> = T | ((settings: SettingsOf<S>) => T)

export interface SettingControl {
  readonly title: string
  readonly options: readonly SettingOption[]
  /** The control changes the client workload rather than the system, so comparison replays leave it unchanged. */
  readonly isWorkload?: true
}

export interface SettingOption extends TradeoffSide {
  /** The text on the option's button, if `name` is too long to fit. */
  readonly label?: string
  /**
   * The name of another option that prevents the anomaly allowed by this one. Comparison replays try that option first.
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

export interface OutcomeFigure {
  readonly id: string
  readonly title: string
}

/**
 * A fault whose time window is too short to hit manually. It is injected automatically, right after the next matching
 * note.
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
