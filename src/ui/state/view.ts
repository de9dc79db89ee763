// What the page is showing and what is selected in it. One selection for all views; nothing here is part of a run.

import { isSandboxId } from '../../document/links/stockLink.ts'
import type { Link } from '../../kit/engineTypes.ts'
import type { Mark } from '../../kit/pictures/picture.ts'
import type { FeedLine, MenuItem } from '../../lab/run/frame.ts'
import type { Kept } from '../../lab/session/kept.ts'
import type { LabState } from '../../lab/session/state.ts'
import type { DrillResult } from '../../lab/tools/grade/drillAccount.ts'
import type { Thing } from '../base/selectable.ts'
import { createStore, type Store } from '../base/store.ts'

/** What is selected: the same things that can be pointed at on the stage. */
export type Selection = Thing

export type InspectTab =
  | 'messages'
  | 'placement'
  | 'transactions'
  | 'requests'
  | 'logs'
  | 'node'
  | 'events'
  | 'clients'
  | 'charts'
  | 'guarantees'
  | 'rules'
  | 'branches'

export type PlacementView = 'ring' | 'ruler' | 'loads' | 'table' | 'schemes'

export type DesignView = 'design' | 'sandbox'

/** The quantity that the ring's bars compare. */
export type Measure = 'keys' | 'held' | 'load'

/** A fault with numbers to choose before it is put in. */
export type FaultForm =
  | { readonly kind: 'slow' | 'slowDisk' | 'clock'; readonly node: string }
  | { readonly kind: 'latency' | 'loss' | 'duplicate' | 'reorder'; readonly links: 'all' | readonly Link[] }

export type OpenDialog =
  | {
      readonly kind: 'palette' | 'compare' | 'keys' | 'share' | 'go' | 'odds' | 'until' | 'knee' | 'estimate'
    }
  /** `rename`: the branch whose name is to be written. */
  | { readonly kind: 'branches'; readonly rename?: string }
  | { readonly kind: 'impact'; readonly fault: string }
  | { readonly kind: 'choice'; readonly item: MenuItem }
  | { readonly kind: 'cut'; readonly nodes: readonly string[] }
  | { readonly kind: 'fault'; readonly form: FaultForm }
  | { readonly kind: 'sheet'; readonly target: Selection }

/** A chain of causes that was asked for: it stays while the playhead walks along it. */
export interface AskedChain {
  /** What was asked about, when it is not an event: "n2 voted for: n1". */
  readonly title: string | null
  readonly lines: readonly FeedLine[]
  /** Where the playhead stood. */
  readonly fromRow: number
  /** What had been done to the run. */
  readonly past: string
}

/** A run of the grader that is open in place of the design. */
export interface WatchedDrill extends DrillResult {
  /** Identifies the run as it was graded. */
  readonly runKey: string
  /** The session of the design, as it was left. */
  readonly design: { readonly link: string; readonly kept: Kept | null }
}

/** How the diagram of the whole run is shown, while it is shown. */
export interface DiagramSettings {
  /** True time, or one column an event. */
  readonly mode: 'time' | 'event'
  /** The stretch in view, in µs or in columns; null for all of it. */
  readonly span: { readonly from: number; readonly to: number } | null
  readonly hiddenMarks: readonly Mark[]
  readonly hiddenNodes: readonly string[]
  /** Runs of local events share a column. */
  readonly isCollapsed: boolean
  /** The list of all events stands beside it. */
  readonly hasList: boolean
}

export interface View {
  /** The Inspect drawer is open. */
  readonly isInspecting: boolean
  /** Null: the default tab of the run. */
  readonly inspectTab: InspectTab | null
  /** The workspace is enlarged for a room. */
  readonly isPresenting: boolean
  readonly selection: Selection | null
  readonly dialog: OpenDialog | null
  /** An open context menu: whose, and where on the screen. */
  readonly menu: { readonly target: Selection; readonly x: number; readonly y: number } | null
  /** What the page itself has to say: "Link copied". */
  readonly notice: string
  /** Raised when somebody starts over: the future is unseen again. */
  readonly begun: number
  /** Fingerprint of the moment at which somebody went on from the last step of a story: there it says what it teaches. */
  readonly summedUp: string | null
  /** The sandbox shows its replay with another setting. */
  readonly isComparing: boolean
  /** Two runs that are compared stand in one picture. */
  readonly isFolded: boolean
  /** How much time the lanes show. */
  readonly spanUs: number
  readonly asked: AskedChain | null
  /** The events filter takes the focus once it is mounted, and resets this. */
  readonly wantsFilterFocus: boolean
  /** Calls off the search that is going on. */
  readonly search: AbortController | null
  readonly diagram: DiagramSettings
  /** Null: the default view of the placement scheme. */
  readonly placement: PlacementView | null
  /** A key of the placement whose way is shown. */
  readonly key: string | null
  /** What the bars in the middle of the ring are. */
  readonly bars: Measure
  readonly isEditingCluster: boolean
  /** Which page shows an editable design. Null: the default of its scenario. */
  readonly designView: DesignView | null
  /** The text of an edited design that cannot run yet. The run is still that of the last one that could. */
  readonly draft: string | null
  readonly watched: WatchedDrill | null
}

export const DIAGRAM: DiagramSettings = {
  mode: 'time',
  span: null,
  hiddenMarks: [],
  hiddenNodes: [],
  isCollapsed: true,
  hasList: false,
}

/** A cluster of one's own can be edited, but not by whoever was handed it. */
export function canEditCluster({ sim, line, isHanded }: LabState): boolean {
  return sim.kit !== null && line?.isOwn === true && !isHanded
}

/** A candidate gets the canvas too, unless a question was asked about this very design. */
export function hasCanvas({ sim, line, isHanded, isOwnStory }: LabState): boolean {
  return sim.kit === null && line?.isOwn === true && !(isHanded && isOwnStory)
}

/** The run is told step by step. A candidate gets the story even of a cluster that nobody wrote one for. */
export function isStory(state: LabState): boolean {
  return !state.isSandbox || state.isOwnStory || (state.isHanded && !hasCanvas(state))
}

export function isChallenge({ scenario, isOwnStory }: LabState): boolean {
  return scenario.design !== null && !isOwnStory
}

export function defaultDesignView({ scenario, isOwnStory }: LabState): DesignView {
  return isSandboxId(scenario.id) || isOwnStory ? 'sandbox' : 'design'
}

export function isDesigning({ designView }: Pick<View, 'designView'>, state: LabState): boolean {
  return hasCanvas(state) && (designView ?? defaultDesignView(state)) === 'design'
}

/** How much time the lanes can show, at the least and at the most. */
export const SHORTEST_SPAN_US = 25_000
export const LONGEST_SPAN_US = 12_800_000

/** What is on show of a run that was just opened. */
export const OPENING_VIEW = {
  selection: null,
  dialog: null,
  menu: null,
  spanUs: 400_000,
  diagram: DIAGRAM,
  placement: null,
  key: null,
  bars: 'keys',
  isEditingCluster: false,
  designView: null,
  draft: null,
  watched: null,
  summedUp: null,
  isComparing: false,
} as const satisfies Partial<View>

export function createView({ isInspecting = false, isPresenting = false } = {}): Store<View> {
  return createStore<View>({
    ...OPENING_VIEW,
    isInspecting,
    isPresenting,
    inspectTab: null,
    notice: '',
    isFolded: false,
    asked: null,
    begun: 0,
    wantsFilterFocus: false,
    search: null,
  })
}
