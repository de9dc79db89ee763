// One moment of a run, ready to draw: what the worker sends the page after every seek. Everything in it was
// computed at this moment, so no view depends on having played up to it.

import type { Command, FaultImpact, Intervention, Json } from '../../kit/engineTypes.ts'
import type { Metric } from '../../kit/metrics/metric.ts'
import type { MeasuredOutcome } from '../../kit/outcome/measure.ts'
import type { RunOutcome } from '../../kit/outcome/outcome.ts'
import type { ClockPicture } from '../../kit/pictures/clockPicture.ts'
import type { DatabasePicture } from '../../kit/pictures/databasePicture.ts'
import type { FlowPicture } from '../../kit/pictures/flowPicture.ts'
import type {
  ChartPicture,
  ClusterPicture,
  Hue,
  KeyPicture,
  LanePicture,
  OperationPicture,
  PromisePicture,
  RingPicture,
  TrailPicture,
  TruthPicture,
} from '../../kit/pictures/picture.ts'
import type { TablePicture } from '../../kit/pictures/tablePicture.ts'
import type { HoldPicture, TransactionsPicture } from '../../kit/pictures/transactionsPicture.ts'
import type { StepFigure } from '../../kit/story/scenario.ts'
import type { NodeChoice } from '../../kit/system/sim.ts'

/** From best to worst. A slot shows the worst that happened in it. */
export const SLOT_STATES = ['idle', 'ok', 'waiting', 'failed', 'wrong'] as const
export type SlotState = (typeof SLOT_STATES)[number]

export interface ClientStatus {
  readonly name: string
  /** It stands for many users. */
  readonly isGroup?: true
  /** `SLOTS` spans of `SLOT_US` each. The last one holds the present. */
  readonly slots: readonly SlotState[]
  /** Set while it keeps asking without success, counted from its first unanswered request. */
  readonly outage: { readonly durationUs: number; readonly hasErrors: boolean } | null
  /** What was wrong with its latest answer: "stale". */
  readonly wrongAnswer: string | null
  /** Requests fail, though that is no outage: "the last request failed". */
  readonly failure: string | null
}

/** One event in the feed. */
export interface FeedLine {
  readonly row: number
  readonly atUs: number
  readonly node: string
  /** Who sent the message that has arrived or is lost; null where the event is about none. */
  readonly from: string | null
  readonly kind: 'boot' | 'deliver' | 'lost' | 'timer' | 'synced' | 'intervention'
  /** One plain sentence, at most 25 words. */
  readonly text: string
  /** Further sentences: reasons, refusals, what did not happen. */
  readonly also: readonly string[]
  /** "§5.4.1" */
  readonly rule: string | null
  /** The message line, where there is one. */
  readonly detail: string | null
  readonly hue: Hue
  readonly landmark: Landmark['kind'] | null
  /** The event that caused this one; null for a root: the start, or a person. */
  readonly cause: number | null
  /** In the answer to "Why?": one of the events that together make an anomaly, so it must not be left out. */
  readonly isEvidence?: true
}

export interface Landmark {
  readonly row: number
  readonly atUs: number
  readonly kind: 'election' | 'commit' | 'change' | 'fault' | 'heal' | 'client error' | 'violation' | 'beat'
  readonly hue: Hue
}

/** A field the current event changed: "disk.currentTerm", 3, 4. */
export interface FieldChange {
  readonly node: string
  readonly path: string
  readonly before: Json
  readonly after: Json
}

export interface FaultChip {
  readonly id: string
  /** "n1 crashed" */
  readonly title: string
  readonly sinceUs: number
  /** The scenario did it, not the person. */
  readonly isPlanned: boolean
  /** Keeps its name: scripts read it through `window.netsplit.lab`. */
  readonly receipt: FaultImpact
  /** "12 messages lost", or "no effect on this run" (yet). */
  readonly effect: string
}

export interface InspectedNode {
  readonly id: string
  readonly process: string
  readonly status: 'up' | 'crashed' | 'paused'
  readonly disk: Json
  readonly memory: Json
  readonly unsyncedWrites: number
  readonly timers: readonly { readonly name: string; readonly dueUs: number }[]
}

export interface Frame {
  /** Row of the event the playhead stands on; -1 before the first. */
  readonly row: number
  /** Events recorded so far in this run. */
  readonly rows: number
  /** The playhead in simulated time: at least the row's time, before the next row's. */
  readonly atUs: number
  readonly rowAtUs: number
  /** When the next event happens; null at the end of what was run. */
  readonly nextUs: number | null
  readonly endUs: number
  readonly fingerprint: string
  readonly cluster: ClusterPicture
  readonly table: TablePicture | null
  readonly charts: readonly ChartPicture[]
  readonly ring: RingPicture | null
  readonly transactions: TransactionsPicture | null
  /** Also in a brief frame, which leaves `transactions` out. */
  readonly hasTransactions: boolean
  readonly database?: DatabasePicture
  readonly flow: FlowPicture | null
  /** What is held, where there are no transactions that hold it. */
  readonly holds: readonly HoldPicture[]
  /** The latest logical clocks, where the system has any. */
  readonly clocks?: readonly ClockPicture[]
  /** Who shows what of each key that several keep. */
  readonly keys: readonly KeyPicture[]
  readonly operations: readonly OperationPicture[]
  readonly truth: readonly TruthPicture[]
  readonly lanes: readonly LanePicture[]
  /** The latest messages between servers that have ended: no order is promised. */
  readonly trails: readonly TrailPicture[]
  readonly now: FeedLine | null
  readonly changes: readonly FieldChange[]
  readonly faults: readonly FaultChip[]
  /** What clients experienced up to here; null when the page shows only what one node knows. */
  readonly clients: MeasuredOutcome | null
  readonly clientStatus: readonly ClientStatus[]
  readonly promises: readonly PromisePicture[]
  readonly nodes: readonly InspectedNode[]
  readonly metrics: readonly Metric[]
  readonly settings: Readonly<Record<string, number | boolean | string>>
  /** Rule switches thrown at this moment: the run is an unsafe variant. */
  readonly brokenRules: readonly string[]
  /** Rows of events that share this microsecond, in order, if more than one. */
  readonly ties: number
}

/** What a person may press on a node now, made by the lab from the sim and the state. */
export interface MenuItem {
  readonly id: string
  readonly title: string
  readonly key: string | null
  readonly command: Command
  readonly choice?: NodeChoice
  /** It is one of the system's `nodeActions`. */
  readonly isNodeAction?: true
}

/** One line of the list of what is done to a run. */
export type ListedIntervention = Intervention & {
  readonly isPlanned: boolean
  /** It is kept in the list, but does not take place. */
  readonly isDisabled: boolean
  /** "Crash n1" */
  readonly title: string
}

/** Feed and scrub bar: what changes only when the run does, not with the playhead. */
export interface RunInfo {
  readonly landmarks: readonly Landmark[]
  /** Painted on the scrub bar: who led when. */
  readonly bands: readonly {
    readonly fromUs: number
    readonly untilUs: number
    readonly hue: Hue
    readonly label: string
  }[]
  readonly faultSpans: readonly {
    readonly fromUs: number
    readonly untilUs: number | null
    readonly title: string
    /** The node that is down or paused for it: its lane is hatched. */
    readonly node: string | null
  }[]
  /** In their order also those that do not take place. */
  readonly interventions: readonly ListedIntervention[]
  readonly beats: readonly {
    readonly row: number
    readonly atUs: number
    readonly say: string
    readonly show?: StepFigure
  }[]
  /** Set once the user has intervened: the lesson view's steps, and when it measures the outcome. */
  readonly experiment?: { readonly steps: RunInfo['beats']; readonly untilUs: number }
  /** Under continuous traffic, the outcome up to where the story opens. */
  readonly warmUp?: RunOutcome
  /** Where the next step is: each of the story's, and what was done by hand. */
  readonly stops: readonly { readonly row: number; readonly atUs: number }[]
  readonly predict: {
    readonly row: number
    readonly atUs: number
    readonly question: string
    readonly options: readonly string[]
  } | null
  /** What the story teaches; null for a run in which something was changed. */
  readonly learnt: string | null
  /** Events recorded so far. */
  readonly rows: number
  readonly endUs: number
  /** It is recorded up to its end; otherwise the lab goes on recording while nothing is asked of it. */
  readonly isWhole: boolean
  /** Why it cannot go on beyond its end, in a sentence; null while it can. */
  readonly limit: string | null
}
