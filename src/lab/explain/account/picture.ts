// "What happened": a summary of a run, its recorded facts in time order, and reruns that each lack one cause.

import type { CommandKind } from '../../../engine/intervention.ts'
import type { Settings } from '../../../engine/process.ts'
import type { RecordedReason } from '../../../kit/outcome/findings.ts'
import type { RequestRef } from '../../../kit/pictures/requestPicture.ts'

export interface Account {
  /** The account covers the run up to this time. */
  readonly untilUs: number
  /** As in the outcome. A line's `repeats` and an action's `impact` are then those of the sample. */
  readonly sample?: number
  readonly summary: Summary
  readonly actions: readonly ActionAccount[]
  /** The harms before the first fault. Absent if there are none. */
  readonly otherHarms?: readonly Consequence[]
  /** The other lines before the first fault. Absent if there are none. */
  readonly leadUp?: readonly Consequence[]
  readonly reruns?: RerunTable
}

export interface Summary {
  /** The worst harm so far. Its `topic` is null if there is none. */
  readonly result: { readonly text: string; readonly topic: string | null }
  readonly reason: Reason | null
  /** How clients are served at `untilUs`. Null if the run has no clients. */
  readonly now: { readonly text: string; readonly isOver: boolean } | null
  /** One case of the harm, to show. */
  readonly example: (Moment & { readonly request?: RequestRef }) | null
}

export interface Reason {
  readonly text: string
  /** Set if the text describes an earlier state. */
  readonly atUs?: number
  /** The resource that the text says had run out. */
  readonly exhausted?: RecordedReason['exhausted']
}

export interface Moment {
  /** The last event at `atUs`, counted from 0. */
  readonly row: number
  readonly atUs: number
}

export interface AccountLine extends Moment {
  /** One sentence without a full stop. */
  readonly text: string
}

export interface ActionAccount extends AccountLine {
  /** The id of the action's first intervention. */
  readonly id: string
  readonly ids: readonly string[]
  /** The ids of the faults that the action ended. */
  readonly ends: readonly string[]
  readonly kind: CommandKind
  /** True if the scenario performed the action, false if the user did. */
  readonly isPlanned: boolean
  /** What the action's faults have hit: "41 messages lost". */
  readonly impact?: string
  /** The lines that follow the action, up to the next fault or repair. A request has only its reply. */
  readonly consequences: readonly Consequence[]
  readonly control?: ControlRun
}

export interface Consequence extends AccountLine {
  /** An event happened at `row`. A state held at `atUs`. A count covers the period of its action, and starts at `atUs`. */
  readonly kind: 'event' | 'state' | 'count'
  readonly tone: 'event' | 'harm' | 'safe' | 'stuck'
  /** A kind of harm, a note's code, or "violation", "status", "recovery", "evidence" or "reply". */
  readonly topic: string
  /** For a harm, how many of the outcome's cases fall in the period. */
  readonly count?: number
  /** For an event that recurred in the period, how often it happened in all, and when it last did. */
  readonly repeats?: number
  readonly until?: Moment
  readonly request?: RequestRef
  /** What allows a harm, as in the outcome. */
  readonly explanation?: string
  /** How the first case came about, one sentence per line. */
  readonly mechanism?: string
  readonly causes?: Causes
}

/** The single changes that lower the count of a harm. */
export interface Causes {
  readonly actions: readonly string[]
  readonly rules?: readonly string[]
  readonly settings?: readonly string[]
}

/** The totals of a run, with and without one action. */
interface ControlRun {
  readonly untilUs: number
  readonly totals: readonly (Column & { readonly count: number; readonly without: number })[]
}

export type Change =
  | { readonly without: readonly string[] }
  | { readonly restoring: readonly string[] }
  | { readonly settings: Settings }

/** The count of each harm by topic, with `violation`, `outageMs` and `p50Ms`. */
export type Totals = Readonly<Record<string, number | null>>

export interface Column {
  readonly topic: string
  readonly title: string
}

export interface RerunTable {
  readonly untilUs: number
  /** The totals that are worth showing. */
  readonly columns: readonly Column[]
  readonly totals: Totals
  readonly rows: readonly RerunRow[]
  /** The first event at which a disabled rule would have acted. */
  readonly ruleEffect: AccountLine | null
}

export interface RerunRow {
  readonly title: string
  readonly change: Change
  /** For a setting, the sandbox's option, as a target for Side by side. */
  readonly option?: { readonly name: string; readonly settings: Settings }
  /** Null if the rerun exceeded the size limit. */
  readonly totals: Totals | null
}

export const VIOLATION = 'violation'

export const NO_HARM: Summary = {
  result: { text: 'No harm so far', topic: null },
  reason: null,
  now: null,
  example: null,
}

export const NO_SAMPLED_HARM: Summary = {
  ...NO_HARM,
  result: { text: 'No harm in the sample so far', topic: null },
}

export function isAction(line: ActionAccount | Consequence): line is ActionAccount {
  return 'consequences' in line
}

/** Lists every action and every other line, in time order. */
export function listLines({
  actions,
  otherHarms = [],
  leadUp = [],
  reruns,
}: Omit<Account, 'summary' | 'untilUs'>): readonly (ActionAccount | Consequence)[] {
  const effect = reruns?.ruleEffect
  const rule: Consequence[] = effect ? [{ ...effect, kind: 'event', tone: 'event', topic: 'rule' }] : []
  const lines = [...leadUp, ...otherHarms, ...actions.flatMap((each) => [each, ...each.consequences])]
  const told = lines.filter((line) => isAction(line) || line.row !== effect?.row || line.text !== effect.text)
  return [...rule, ...told].sort((a, b) => a.row - b.row || a.atUs - b.atUs)
}

/** Once there is an action, the events before it are shown only if they are part of a harm. */
export function selectLines(account: Account): ReturnType<typeof listLines> {
  const { actions, leadUp = [] } = account
  const firstRow = actions[0]?.row ?? -1
  return listLines({
    ...account,
    leadUp: leadUp.filter(({ row, topic }) => row > firstRow || topic === 'evidence'),
  })
}
