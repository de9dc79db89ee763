// A frame is one moment of a run, ready to draw. The worker sends a frame to the main thread after every seek. A frame
// depends only on the run and the playhead position, so no view depends on playback history.

import type { MessageRef } from '../../engine/intervention.ts'
import type { Command, FaultImpact, Intervention, Json } from '../../kit/engineTypes.ts'
import type { Metric } from '../../kit/metrics/metric.ts'
import type { MeasuredOutcome } from '../../kit/outcome/measure.ts'
import type { RunOutcome } from '../../kit/outcome/outcome.ts'
import type { ClockPicture } from '../../kit/pictures/clockPicture.ts'
import type { DatabasePicture } from '../../kit/pictures/databasePicture.ts'
import type { FlowPicture } from '../../kit/pictures/flowPicture.ts'
import type {
  ArrowPicture,
  ChartPicture,
  ClusterPicture,
  GuaranteePicture,
  Hue,
  KeyPicture,
  LanePicture,
  OperationPicture,
  TrailPicture,
  TruthPicture,
} from '../../kit/pictures/picture.ts'
import type { RingPicture } from '../../kit/pictures/ringPicture.ts'
import type { TablePicture } from '../../kit/pictures/tablePicture.ts'
import type { HoldPicture, TransactionsPicture } from '../../kit/pictures/transactionsPicture.ts'
import type { Sentence } from '../../kit/story/narration.ts'
import type { NodeChoice } from '../../kit/system/sim.ts'

/** Ordered from best to worst. A time slot shows the worst state that occurred in it. */
export const SLOT_STATES = ['idle', 'ok', 'waiting', 'failed', 'wrong'] as const
export type SlotState = (typeof SLOT_STATES)[number]

export const SLOT_US = 500_000

export interface ClientStatus {
  readonly id: string
  readonly name: string
  /** Set if this entry represents a group of users. */
  readonly isGroup?: true
  /**
   * The client's recent history as `SLOTS` time slots of `SLOT_US` each. The last slot contains the playhead's time.
   */
  readonly slots: readonly SlotState[]
  /** The indexes of the slots in which a request succeeded, although they show a worse state. */
  readonly mixedSlots?: readonly number[]
  /**
   * Set while the client's requests keep going unanswered. The duration is measured from the first unanswered request.
   */
  readonly outage: { readonly durationUs: number } | null
  /** What was wrong with the client's latest reply, such as "stale"; null if nothing was. */
  readonly wrongAnswer: string | null
  /** Describes recent failures, even if they do not amount to an outage: "the last request failed". */
  readonly failure: string | null
  /** When the client sent its latest request that succeeded. Absent for a group, or if none has. */
  readonly servedUs?: number
}

export interface FeedLine {
  readonly row: number
  readonly atUs: number
  readonly node: string
  /** The sender of the delivered or lost message; null if the event involves no message. */
  readonly from: string | null
  readonly kind: 'boot' | 'deliver' | 'lost' | 'timer' | 'synced' | 'intervention'
  /** One plain sentence, at most 25 words. */
  readonly text: string
  /** Additional sentences about the event, such as why the node acted, rejected a request or chose not to act. */
  readonly also: readonly string[]
  /** The rule or paper section behind the event, such as "§5.4.1". */
  readonly rule: string | null
  /** The one-line description of the event's message; null if the event involves no message. */
  readonly detail: string | null
  readonly hue: Hue
  readonly landmark: Landmark['kind'] | null
  /** The row of the event that caused this one; null for a boot or an intervention. */
  readonly cause: number | null
  /**
   * Set in a "Why?" explanation if this event is part of the evidence for an anomaly. Such a line must not be omitted.
   */
  readonly isEvidence?: true
}

export interface Landmark {
  readonly row: number
  readonly atUs: number
  readonly kind: 'election' | 'commit' | 'change' | 'fault' | 'heal' | 'client error' | 'violation' | 'beat'
  readonly hue: Hue
}

/** A field that the current event changed, such as "disk.currentTerm" from 3 to 4. */
export interface FieldChange {
  readonly node: string
  readonly path: string
  readonly before: Json
  readonly after: Json
}

export interface FaultChip {
  readonly id: string
  /** The fault's label, such as "n1 crashed". */
  readonly title: string
  readonly sinceUs: number
  /** True if the fault was not injected by the user. */
  readonly isPlanned: boolean
  /** The fault's impact so far. Do not rename this field: scripts read it through `window.netsplit.lab`. */
  readonly receipt: FaultImpact
  /** The impact as text: "12 messages lost", "no effect yet" or "no effect on this run". */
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

export interface WaitingMessage extends Omit<ArrowPicture, 'fate' | 'flaw'> {
  readonly ref: MessageRef
  /** A message cannot be delivered while its link is cut. */
  readonly isCut: boolean
}

export interface ManualPicture {
  /** The id of the intervention to heal in order to resume. */
  readonly fault: string
  readonly messages: readonly WaitingMessage[]
  readonly timers: readonly { readonly node: string; readonly name: string; readonly title: string }[]
  /** What the latest move did, in one or two sentences. */
  readonly result: readonly string[]
}

export interface Frame {
  /** The row of the event at the playhead; -1 before the first event. */
  readonly row: number
  readonly rows: number
  /** The playhead's simulated time. It is at or after the time of `row`, and before the time of the next row. */
  readonly atUs: number
  readonly rowAtUs: number
  /** The time of the next event; null at the end of the recording. */
  readonly nextUs: number | null
  readonly endUs: number
  readonly fingerprint: string
  readonly cluster: ClusterPicture
  readonly table: TablePicture | null
  readonly charts: readonly ChartPicture[]
  readonly ring: RingPicture | null
  readonly transactions: TransactionsPicture | null
  /** True if the system has a transactions picture, even if this frame is a reduced one that omits `transactions`. */
  readonly hasTransactions: boolean
  readonly database?: DatabasePicture
  readonly flow: FlowPicture | null
  /** Set in manual mode. */
  readonly manual?: ManualPicture
  /** Locks or leases, for systems without transactions. */
  readonly holds: readonly HoldPicture[]
  /** The latest logical clock labels, if the system has any. */
  readonly clocks?: readonly ClockPicture[]
  /** The copies of each replicated key across nodes. */
  readonly keys: readonly KeyPicture[]
  readonly operations: readonly OperationPicture[]
  readonly truth: readonly TruthPicture[]
  readonly lanes: readonly LanePicture[]
  /** The most recent delivered or lost messages between servers, in no particular order. */
  readonly trails: readonly TrailPicture[]
  readonly now: FeedLine | null
  readonly changes: readonly FieldChange[]
  readonly faults: readonly FaultChip[]
  /** The results that clients observed up to this moment. Null in a node's local view. */
  readonly clients: MeasuredOutcome | null
  readonly clientStatus: readonly ClientStatus[]
  readonly promises: readonly GuaranteePicture[]
  readonly nodes: readonly InspectedNode[]
  readonly metrics: readonly Metric[]
  readonly settings: Readonly<Record<string, number | boolean | string>>
  /** The rules that are disabled at this moment. If any rule is disabled, the run is marked as unsafe. */
  readonly brokenRules: readonly string[]
  /** The number of events that occur in the same microsecond as the current event, including that event itself. */
  readonly ties: number
}

/** An action that the user can take at the playhead. The lab derives it from the system and the current state. */
export interface MenuItem {
  readonly id: string
  readonly title: string
  readonly key: string | null
  readonly command: Command
  readonly choice?: NodeChoice
  /** The real servers that the command hits, if its node stands for several: "80 of 800 servers". */
  readonly standsFor?: string
  /** Set if the item is one of the system's `nodeActions`. */
  readonly isNodeAction?: true
}

/** One entry in a run's intervention list. */
export type ListedIntervention = Intervention & {
  readonly isPlanned: boolean
  /** True if the intervention stays in the list but is not executed. */
  readonly isDisabled: boolean
  /** The entry's label, such as "Crash n1". */
  readonly title: string
}

/** Data for the feed and the scrub bar. It changes when the run changes, but not when the playhead moves. */
export interface RunInfo {
  readonly landmarks: readonly Landmark[]
  /** Leadership intervals, drawn on the scrub bar. */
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
    /** For a crash or pause, the affected node, whose lane is hatched. Null for other faults. */
    readonly node: string | null
  }[]
  /** All interventions in execution order, including disabled ones. */
  readonly interventions: readonly ListedIntervention[]
  readonly beats: readonly Step[]
  /**
   * Set once the user has intervened. `steps` are the steps to show in the lesson view, and that view measures the
   * outcome up to `untilUs`.
   */
  readonly experiment?: { readonly steps: RunInfo['beats']; readonly untilUs: number }
  /** The outcome of the warm-up period before the story opens. Set only for runs with continuous traffic. */
  readonly warmUp?: RunOutcome
  /** The positions at which stepping stops: the story's steps and the user's interventions. */
  readonly stops: readonly { readonly row: number; readonly atUs: number }[]
  readonly predict: {
    readonly row: number
    readonly atUs: number
    readonly question: string
    readonly options: readonly string[]
  } | null
  /** The story's takeaway; null if the run was modified. */
  readonly learnt: string | null
  readonly rows: number
  readonly endUs: number
  /** False while the lab should record more in the background. A busy run is recorded only on demand. */
  readonly isWhole: boolean
  /** Why the run cannot be extended past its end; null if it can. */
  readonly limit: string | null
}

/** A story's step, located in a run. */
export interface Step extends Omit<Sentence, 'text'> {
  readonly atUs: number
  readonly say: string
}
