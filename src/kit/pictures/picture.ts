// Pictures are plain data that systems produce and views draw, so that neither depends on the other. All text in a
// picture is already formatted for display.

import type { ClusterNode } from '../cluster/cluster.ts'
import type { MessageRef, Outcome, Violation } from '../engineTypes.ts'
import type { Distance } from '../topology/topology.ts'
import type { CounterPart, NodePart } from './nodeParts.ts'

/** One of four cycling hues: term n gets hue ((n - 1) mod 4) + 1. Null is the neutral color. */
export type Hue = 1 | 2 | 3 | 4 | null

export function hueOf(term: number): Hue {
  return term < 1 ? null : ((((term - 1) % 4) + 1) as Hue)
}

/** The symbol for a node. `follower` is also used for an ordinary server in a leaderless system. */
export type Glyph =
  'leader' | 'follower' | 'candidate' | 'coordinator' | 'participant' | 'provider' | 'client'

/** The icon for a message. The icon's shape shows the kind of message, and its hue shows the term or owner. */
export type Mark =
  'request' | 'reply' | 'vote' | 'granted' | 'refusal' | 'heartbeat' | 'snapshot' | 'handover'

export function isReplyMark(mark: Mark): boolean {
  return mark === 'reply' || mark === 'granted' || mark === 'refusal'
}

/** A recent decision of a node, with its reason. */
interface Decision {
  readonly text: string
  readonly atUs: number
}

export interface NodePicture {
  readonly id: string
  /** A display name that replaces the id, such as "Alice". */
  readonly label?: string
  readonly glyph: Glyph
  /** The letter that marks a leader or a candidate on the smallest card. */
  readonly letter: string
  readonly hue: Hue
  readonly status: 'up' | 'crashed' | 'paused'
  /** Shown in the top right corner of the card: "term 2". */
  readonly headline?: CounterPart
  /** The body of the node's card. A compact card shows only the first part and the first timer. */
  readonly parts?: readonly NodePart[]
  /** The only state shown on the smallest card, in at most 8 characters: "x=7". */
  readonly value?: string
  /** The node's role in a word or two: "leader", "failover manager". */
  readonly role?: string
  /**
   * The node's status in one phrase: "follower, term 3". It is shown under a client. For a server it is used in text
   * descriptions, such as the outline.
   */
  readonly caption: string
  /**
   * The last line of the node's card, in about 34 characters: what the node is waiting for, or why it cannot proceed.
   */
  readonly detail: string | null
  /** The node's latest unusual decision, if it is recent. It is one of the notes in the system's `decisions`. */
  readonly decision?: Decision
  /** True if the node's text reports a violated guarantee. */
  readonly isBroken: boolean
  /** The node plays no part in the lesson, and is not drawn. */
  readonly isUnused?: true
  /** The node is running but is not a cluster member. It is drawn faded. */
  readonly isOutside?: true
  /** Short labels for the node's faults other than its status: "slow", "slow disk", "clock +500 ms". */
  readonly badges: readonly string[]
  /** The number of writes that are only in the page cache and would be lost in a crash. */
  readonly unsyncedWrites: number
  /** The node has voted to commit and is blocked until it learns the outcome. */
  readonly isInDoubt?: true
  /**
   * Set in a local view if this picture is based on the last message that the viewing node received from this node. The
   * picture may therefore be out of date.
   */
  readonly isHearsay?: true
}

/** The part of a node's picture that its system supplies. The lab adds the fields common to all nodes. */
export type DrawnNode = Omit<NodePicture, 'id' | 'status' | 'badges' | 'unsyncedWrites' | 'decision'>

export interface FlightPicture {
  /** The message's row in the trace's message table. It is stable within a branch. */
  readonly id: number
  readonly ref: MessageRef
  readonly from: string
  readonly to: string
  readonly type: string
  readonly mark: Mark
  readonly hue: Hue
  /** The message's name in the protocol's paper, shown with the message's icon. */
  readonly label: string
  /** One compact line: "n1→n2 AppendEntries term=2 prev=1/1 +2 commit=1". */
  readonly line: string
  readonly sentUs: number
  /** The expected arrival time. For a held message, the time at which it would have arrived. */
  readonly arrivesUs: number
  /**
   * Set once the message is known to be lost: the time and the reason ("lost at the cut"). Lost messages stay visible
   * briefly.
   */
  readonly lost: { readonly atUs: number; readonly reason: string } | null
  readonly isHeld: boolean
  /** True for a heartbeat or its reply, which is drawn but not narrated. */
  readonly isHeartbeat: boolean
}

/** A delivered or lost message, drawn as a line between two lanes. */
export interface TrailPicture {
  /** The same id as in `FlightPicture`. A message that has just been lost appears as both a flight and a trail. */
  readonly id: number
  readonly from: string
  readonly to: string
  readonly sentUs: number
  readonly endUs: number
  /** The message's icon. Heartbeat replies use the heartbeat icon. */
  readonly mark: Mark
  readonly hue: Hue
  /**
   * For a lost message, the fraction of the link's length that the message had traveled and the reason for the loss;
   * otherwise null.
   */
  readonly lost: { readonly share: number; readonly reason: string } | null
  /** Set if the message is known to have been sent, but it is unknown whether it arrived. */
  readonly isOpen?: true
}

/** A partition, drawn as a wall. A one-way partition blocks only messages from the first side to the second. */
export interface WallPicture {
  readonly fault: string
  readonly name: string
  readonly sides: readonly [readonly string[], readonly string[]]
  readonly isOneWay: boolean
  readonly links: readonly (readonly [string, string])[]
}

export interface LinkPicture {
  readonly a: string
  readonly b: string
  readonly cut: 'none' | 'forth' | 'back' | 'both'
  /** Describes the fault that degrades this link, or null if there is none. A degraded link is drawn as a spring. */
  readonly disturbed: string | null
}

interface MapNode extends Pick<ClusterNode, 'id' | 'region' | 'place'> {
  readonly isClient: boolean
}

/** The regions and positions of the nodes. They do not change during a run. */
export interface MapPicture {
  readonly nodes: readonly MapNode[]
  readonly distances: readonly Distance[]
}

/** An important message sent since the previous step of a story. */
export interface ArrowPicture extends Pick<FlightPicture, 'id' | 'from' | 'to' | 'mark' | 'hue'> {
  readonly caption: string
  readonly fate: 'flying' | 'delivered' | 'lost'
  /**
   * The age of the message. Set only if the message is so old that the sender's card may no longer match the message's
   * contents.
   */
  readonly ageUs?: number
  /** Set if the message has reached a paused node, which has not processed it yet. */
  readonly isQueued?: true
  /** Set if the message was delivered or lost a while ago, and its arrow is about to disappear. */
  readonly isFading?: true
  /** What is wrong with the reply that the message carries, such as "stale"; null if nothing is. */
  readonly flaw: string | null
}

/** Hints that the stage uses to position the nodes. They are derived from the whole story. */
export interface LayoutHints {
  /** Nodes that exchange messages. */
  readonly pairs: readonly (readonly [string, string])[]
  readonly partitions: readonly WallPicture['sides'][]
  /**
   * If true, `pairs` must not be drawn as links. The links would show an interview candidate which nodes communicate
   * later in the run, before the question is answered.
   */
  readonly isHidden?: boolean
}

export interface ClusterPicture {
  readonly arrows?: readonly ArrowPicture[]
  readonly hints?: LayoutHints
  /** Present only for a user-built system or one with regions. */
  readonly map?: MapPicture
  readonly nodes: readonly NodePicture[]
  readonly links: readonly LinkPicture[]
  readonly walls: readonly WallPicture[]
  readonly flights: readonly FlightPicture[]
}

/** The copies of one key, with nodes grouped by the value that they hold. */
export interface KeyPicture {
  readonly key: string
  /** True if two copies conflict: each has something that the other lacks. */
  readonly isApart: boolean
  readonly shows: readonly KeyShownPicture[]
}

export interface KeyShownPicture {
  readonly text: string
  /** Different values get different hues, until all available hues are in use. */
  readonly hue: Hue
  readonly nodes: readonly string[]
  /** True if this copy only lags behind another copy, without conflicting with it. */
  readonly isBehind: boolean
}

/** Describes a wrong reply: what it should have been, and how far off it was. */
export interface WrongAnswer {
  /** The kind of error, such as "stale" or "lost". */
  readonly word: string
  readonly truth: string
  /** A sentence that explains how the anomaly arose, without a full stop. */
  readonly explanation?: string
  /** The number of newer versions that had been acknowledged before the request was sent. */
  readonly versions?: number
  /** How long the value had been out of date when the request was sent. */
  readonly behindUs?: number
  /** The guarantee that the reply violated: "read your writes". */
  readonly against?: string
}

export interface OperationPicture {
  readonly id: number
  readonly client: string
  /** The request, such as "x=7" or "read x". */
  readonly label: string
  readonly invokedUs: number
  readonly completedUs: number | null
  readonly outcome: Outcome | 'pending'
  /** The reply, such as "OK", "5", "no answer yet" or "refused". */
  readonly answer: string
  /** Set if the reply is known to be wrong, for example stale; otherwise null. */
  readonly broken: WrongAnswer | null
}

/** The true value of a key from `fromUs` on. */
export interface TruthPicture {
  readonly key: string
  readonly text: string
  readonly fromUs: number
}

/** An interval of a node's history, drawn as a segment of its lane. */
export interface LanePicture {
  readonly node: string
  readonly fromUs: number
  /** Null if the interval extends to the playhead. */
  readonly untilUs: number | null
  readonly style: 'leads' | 'follows' | 'stands' | 'down' | 'paused'
  readonly hue: Hue
  /**
   * Set in a node's local view if this interval was inferred from messages that the viewing node received, so it may be
   * out of date.
   */
  readonly isHearsay?: true
}

export interface ChartState {
  readonly id: string
  readonly title: string
  readonly nodes: readonly string[]
}

/** A role state diagram (Raft's Figure 4), with the current states highlighted. */
export interface ChartPicture {
  readonly title: string
  readonly states: readonly ChartState[]
  readonly arrows: readonly {
    readonly from: string
    readonly to: string
    readonly label: string
    readonly isLast: boolean
  }[]
}

export interface GuaranteePicture {
  readonly id: string
  /** A plain-language title, such as "One leader per term". */
  readonly title: string
  /** Formal name: "Election Safety". */
  readonly formal: string
  readonly statement?: string
  readonly paper: string
  /** Why the guarantee does not apply under the current settings; null if it applies. */
  readonly notMade: string | null
  /** The violation; null while the guarantee holds. */
  readonly broken: (Pick<Violation, 'row' | 'atUs'> & { readonly detail: string }) | null
}
