// What the page is told about a sandbox, and what it can ask of one.

import type { Settings } from '../../../kit/engineTypes.ts'
import type { OutcomeFigure, RequestTool, SettingOption } from '../../../kit/sandbox/sandbox.ts'

export interface SandboxPicture {
  readonly guarantee: string | null
  readonly controls: readonly {
    readonly title: string
    readonly options: readonly (SettingOption & { readonly isChosen: boolean })[]
  }[]
  /** The names of the settings that faults can be replayed with, the most relevant first: "Sync". */
  readonly alternatives: readonly string[]
  /** The cluster or design differs from the scenario's by more than these controls can change. */
  readonly isLineEdited: boolean
  readonly requests: readonly RequestTool[]
  readonly triggers: readonly { readonly id: string; readonly title: string }[]
  readonly figures: readonly OutcomeFigure[]
  /** The mean one-way latency. The playback speed and the strength of Slow follow from it. */
  readonly latencyUs: number
}

export type SandboxEdit =
  /** Drops the rest of a lesson's script and starts client traffic. */
  | { readonly kind: 'open' }
  | { readonly kind: 'trigger'; readonly id: string }
  /** Replays the run with these settings from its start. */
  | { readonly kind: 'settings'; readonly title: string; readonly settings: Settings }
  /** A message that has already arrived is caught at the moment it was sent. */
  | { readonly kind: 'message'; readonly id: number; readonly delayUs: number | 'drop' }
