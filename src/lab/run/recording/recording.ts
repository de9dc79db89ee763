// The recorded and indexed run of one document. A recording can produce a frame for any moment, and has no playhead or
// undo history. A recording can be forked for a similar document, and the two recordings then share everything before
// their first difference.

import { interventionsOf, type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { markedAt, markOf } from '../../../document/links/marks.ts'
import { MAX_RUN_TIME_US } from '../../../document/schema.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import type { PictureView } from '../../../kit/system/sim.ts'
import { Editions } from '../diagram/editions.ts'
import type { Horizon, VisibleRun } from '../diagram/visibleRun.ts'
import { type Experiment, withBeats } from '../document/experiment.ts'
import { interventionListOf } from '../document/interventionList.ts'
import { isLiveChange } from '../document/liveCommands.ts'
import { isSandbox, leavesScript } from '../document/sandboxMarker.ts'
import { measureRecentOutcome } from '../frame/briefOutcome.ts'
import { pictureView } from '../frame/clusterOf.ts'
import { frameOf } from '../frame/frameOf.ts'
import { RecentPast } from '../frame/recentPast.ts'
import type { FeedLine, Frame, RunInfo } from '../frame.ts'
import { type CausalRun, chainOf } from '../timeline/causes.ts'
import { Chronicle } from '../timeline/chronicle.ts'
import { endedFaults } from '../timeline/faultSpans.ts'
import { KeyEventIndex } from '../timeline/keyEventIndex.ts'
import { findLeaderPeriods, type LeaderPeriod } from '../timeline/leaderPeriods.ts'
import { Origins } from '../timeline/origins.ts'
import { type ResolvedStory, runInfoOf } from '../timeline/runInfo.ts'
import type { Target } from '../timeline/seek.ts'
import { type Playhead, resolveSeekTarget } from '../timeline/seek.ts'
import { firstChangeUs, Timeline } from '../timeline/timeline.ts'
import { createInterventionLookup, type NarrationContext, narrate } from '../words/narrate.ts'
import { EventChanges, NO_CHANGES } from './eventChanges.ts'
import type { ExportSource } from './exportSource.ts'
import { resolveStory } from './resolveStory.ts'
import { landmarkByRow, rowsBefore } from './rows.ts'

/** A seek past the end extends the recording by at least this much, so that playback does not stutter. */
export const MIN_EXTENSION_US = 1_000_000
/**
 * The number of rows recorded per background slice, until the run reaches its intended duration. A slice takes tens of
 * milliseconds.
 */
const ROWS_PER_SLICE = 10_000
/** Rows are indexed after at most this many, well before they leave the trace's window. */
const MAX_UNINDEXED_ROWS = 100_000
/**
 * When the user steps past the end of the run, the run is extended at most this many times to find the next stopping
 * point.
 */
const MAX_TRIES = 10
/** A stored design is recorded only up to its opening at first, so that an edit shows its result quickly. */
const DESIGN_OPENING_US = 1_000_000

export class Recording {
  readonly place: Place
  readonly timeline: Timeline
  /** The scenario's own story, resolved against this run. */
  readonly stockTelling: ResolvedStory
  chronicle: Chronicle
  readonly document: RunDocument
  origins: Origins
  keyEvents: KeyEventIndex
  private readonly editions: Editions
  private readonly interventions: readonly Intervention[]
  private readonly events: EventChanges
  private recentPast: RecentPast | null = null
  private ownTelling: ResolvedStory | null = null
  /** Interventions that came with a shared story (a handout) or a puzzle, as opposed to those that the current user added. */
  private given: readonly Intervention[] = []
  private reachUs = 0
  private experiment: Experiment | null = null
  private runInfo: RunInfo | null = null
  /** Cached leadership periods. Undefined until first computed. */
  private knownReigns: readonly LeaderPeriod[] | null | undefined
  private narration: NarrationContext | null = null

  /**
   * Records the run of a document. If `from` is given, the new recording is forked from that recording: the two share
   * their common prefix and have the same intended duration. Only the scenario's duration is recorded up front.
   */
  constructor(place: Place, document: RunDocument, from: Recording | null = null) {
    this.place = place
    this.document = document
    this.interventions = interventionsOf(document, place.scenario)
    const spec = specOfRun(place, document, this.interventions)
    if (from === null) {
      this.timeline = new Timeline(spec, place.sim.gauges)
      this.chronicle = new Chronicle(place.sim, this.timeline.trace, this.interventions)
      const isServer = spec.nodes.map(({ process }) => place.sim.servers.includes(process.name))
      this.origins = new Origins(place.sim, isServer, this.timeline.trace)
      this.keyEvents = new KeyEventIndex(place.sim, this.timeline.trace)
      this.editions = new Editions()
      this.events = new EventChanges(place.sim, this.timeline)
      this.stockTelling = this.tell()
      return
    }
    const changeUs = firstChangeUs(from.interventions, this.interventions)
    this.reachUs = from.endUs
    this.timeline = from.timeline.fork(spec)
    const { trace, rows } = this.timeline
    this.events = new EventChanges(place.sim, this.timeline)
    this.chronicle = from.chronicle.fork(trace, this.interventions, rows)
    this.origins = from.origins.fork(trace, rows)
    this.keyEvents = from.keyEvents.fork(trace)
    this.editions = from.editions.fork(rowsBefore(from.timeline.trace, changeUs))
    // A change after the end of the story cannot affect it. The story of a user's own design is only its opening.
    const isOwnDesign =
      place.scenario.isOwn && [from.document, document].every((each) => isEditedDesign(place, each))
    const storyEndUs = isOwnDesign ? DESIGN_OPENING_US : place.scenario.durationUs
    const isToldAgain =
      (changeUs !== null && changeUs <= storyEndUs) || leavesScript(document) !== leavesScript(from.document)
    this.record(isEditedDesign(place, document) ? DESIGN_OPENING_US : place.scenario.durationUs)
    this.stockTelling = isToldAgain ? this.tell() : from.stockTelling
  }

  get telling(): ResolvedStory {
    return this.ownTelling ?? this.stockTelling
  }

  /** Replaces the story of this run. Null restores the scenario's own story. */
  retell(telling: ResolvedStory | null, given: readonly Intervention[]): void {
    if (telling === this.ownTelling && given.length === 0) return
    this.ownTelling = telling
    this.given = given
    this.experiment = null
    this.runInfo = null
    this.narration = null
  }

  /**
   * The intended duration of the run. The unrecorded part is recorded on demand or in the background. A run that has
   * hit its size limit ends where recording stopped.
   */
  get endUs(): number {
    const { timeline, reachUs } = this
    return timeline.isFull ? timeline.endUs : Math.max(timeline.endUs, reachUs)
  }

  /** Extends the intended duration of the run to at least `us`, without recording anything. */
  reachFor(us: number): void {
    if (us <= this.endUs) return
    this.reachUs = us
    this.runInfo = null
  }

  get hasExperiment(): boolean {
    return this.experiment !== null
  }

  /** Sets the extra lesson steps that describe the user's own actions. */
  setExperiment(experiment: Experiment): void {
    this.experiment = experiment
    this.runInfo = null
  }

  /**
   * Returns the ids of the interventions that come from the scenario or a handout's author, rather than from the user.
   */
  plannedIds(): ReadonlySet<string> {
    return new Set([...this.place.scenario.interventions, ...this.given].map(({ id }) => id))
  }

  /** Records the next batch of events, unless the run has reached its intended duration. */
  recordOn(): void {
    if (this.timeline.endUs < this.endUs) this.record(this.endUs, ROWS_PER_SLICE)
  }

  /**
   * Returns the size limit message if the playhead is at the end of a run that has reached its size limit. No
   * intervention can take effect there. Otherwise returns null.
   */
  fullAt({ row }: Playhead): string | null {
    const { timeline } = this
    return timeline.isFull && row + 1 >= timeline.rows ? this.info().limit : null
  }

  /** Estimates memory use in bytes. Shared objects are counted only once, using `seen`. */
  bytes(seen: Set<object>): number {
    return this.timeline.bytes(seen) + this.origins.bytes(seen)
  }

  /** Extends the recording to at least `us`, unless the run reaches its size limit first. A busy run stops at `us`. */
  extendTo(us: number): void {
    this.extend(us, !this.timeline.isBusy)
  }

  /** Like `extendTo`, but every run under load stops at `us`, because its next second would delay the edit's frame. */
  extendAfterEdit(us: number): void {
    this.extend(us, this.place.sim.gauges === undefined)
  }

  private extend(us: number, recordsAhead: boolean): void {
    const { timeline } = this
    if (us <= timeline.endUs || timeline.isFull) return
    const aheadUs = Math.max(us, timeline.endUs + MIN_EXTENSION_US)
    if (recordsAhead) return this.record(aheadUs)
    if (us > this.endUs) this.reachFor(Math.min(aheadUs, MAX_RUN_TIME_US))
    this.record(us)
  }

  shortenTo(us: number): void {
    if (us >= this.timeline.endUs) return
    const { timeline, interventions } = this
    timeline.shortenTo(us)
    this.editions.edited(timeline.rows)
    this.chronicle = this.chronicle.fork(timeline.trace, interventions, timeline.rows)
    this.origins = this.origins.fork(timeline.trace, timeline.rows)
    this.keyEvents = this.keyEvents.fork(timeline.trace)
    this.catchUp()
    this.narration = null
    this.events.forget()
    this.recentPast = null
  }

  seek(target: Target, from: Playhead): Playhead {
    if ('us' in target) this.extendTo(target.us)
    if ('to' in target && target.to === 'end') this.extendTo(this.endUs)
    if ('row' in target) this.extendToRow(target.row)
    if ('by' in target && target.step === 1) this.extendForStep(target.by, from)
    const { timeline, telling } = this
    const there = resolveSeekTarget(target, from, {
      trace: timeline.trace,
      endUs: this.endUs,
      openingRow: telling.openingRow,
      landmarks: this.info().landmarks,
      beats: this.info().stops,
    })
    // A step that finds nothing leads to the end, which may not be recorded yet.
    return 'by' in target && there.us > timeline.endUs ? this.seek({ us: there.us }, from) : there
  }

  /**
   * Maps a playhead onto this run, which may have changed. Keeps the playhead's row if that row is still consistent
   * with the playhead's time, and otherwise uses the last row at that time.
   */
  stay({ row, us: wantedUs }: Playhead): Playhead {
    const { trace } = this.timeline
    const us = Math.min(wantedUs, this.endUs)
    const latest = trace.rowAt(us)
    // Reading a row that the run does not have would allocate its page, and make those before it look evicted.
    if (row > latest) return { row: latest, us }
    const ownUs = row < 0 ? 0 : trace.atUs(row)
    const isLast = row + 1 >= trace.rows || trace.atUs(row + 1) > us || ownUs === us
    return ownUs <= us && isLast ? { row, us } : { row: latest, us }
  }

  /** Returns the world at the playhead. The returned world is valid only until the next call. */
  world({ row, us }: Playhead) {
    return this.timeline.peek(row, us)
  }

  frame(playhead: Playhead, isBrief = false): Frame {
    const { timeline, chronicle, origins, place } = this
    const { row } = playhead
    const narrated = this.narrated()
    const changed = isBrief ? NO_CHANGES : this.events.at(row)
    const world = this.world(playhead)
    this.recentPast ??= new RecentPast(place.sim, timeline)
    return frameOf({
      recentPast: this.recentPast,
      scenario: place.scenario,
      sim: place.sim,
      timeline,
      endUs: this.endUs,
      chronicle,
      origins,
      reigns: this.reigns(),
      narrated,
      steps: this.telling,
      isSandbox: isSandbox(this.document, place.scenario),
      row,
      ...changed,
      world,
      brief: isBrief ? measureRecentOutcome(place.sim, world) : null,
    })
  }

  feed(from: number, to: number): FeedLine[] {
    const narrated = this.narrated()
    const lines: FeedLine[] = []
    for (let row = Math.max(0, from); row < Math.min(to, this.timeline.rows); row++)
      lines.push(narrate(narrated, row))
    return lines
  }

  /** Records the run to its end and returns it for export. */
  recorded(document: RunDocument): ExportSource {
    this.extendTo(this.endUs)
    const { interventions, timeline } = this
    const { end, endUs } = timeline
    const samplePeriods = this.place.sim.outcome?.(end).samplePeriods
    return { document, narrated: this.narrated(), history: end.history, interventions, endUs, samplePeriods }
  }

  /** Returns the run up to `horizon`, the part that may be shown to the user. */
  known(horizon: Horizon): VisibleRun {
    const { chronicle, origins, editions, interventions, timeline } = this
    const faults = endedFaults(interventions)
    return { ...horizon, narrated: this.narrated(), chronicle, origins, faults, end: timeline.end, editions }
  }

  /** Returns the intermediate fingerprints within the first `events` events, which must already be recorded. */
  marks(events: number): readonly string[] {
    return this.timeline.prints.filter((_, n) => markedAt(n) <= events).map(markOf)
  }

  /** Returns the id of the intervention that is the root cause of an event, or null if there is none. */
  rootOf(row: number): string | null {
    const { trace } = this.timeline
    if (row >= trace.rows) return null
    const root = chainOf(this.causal(), row).at(-1) ?? row
    return trace.kind(root) === 'intervention' ? trace.label(root) : null
  }

  view(playhead: Playhead): PictureView {
    // Get the node's previous state first, because that lookup reuses the world object and would invalidate the result
    // of `world()`.
    const { before } = this.events.at(playhead.row)
    return pictureView(this.world(playhead), before, this.timeline.samples)
  }

  info(): RunInfo {
    const { place, document, timeline, chronicle, telling, experiment } = this
    if (this.runInfo !== null) return this.runInfo
    const listed = interventionListOf(place, document)
    const info = runInfoOf(place, timeline, chronicle, telling, listed, this.endUs)
    this.runInfo = experiment === null ? info : { ...info, experiment: withBeats(experiment, info.beats) }
    return this.runInfo
  }

  /** Returns the leadership periods, or null for a leaderless system. */
  private reigns(): readonly LeaderPeriod[] | null {
    const { place, chronicle, interventions, timeline } = this
    if (this.knownReigns === undefined)
      this.knownReigns = findLeaderPeriods(place.sim, chronicle, interventions, timeline.end.nodes)
    return this.knownReigns
  }

  causal(): CausalRun {
    const { place, timeline, chronicle } = this
    const { interventionOf } = this.narrated()
    return {
      trace: timeline.trace,
      waits: new Set(place.sim.waits),
      basisOf: place.sim.basisOf,
      rowOfIntervention: (id) => chronicle.interventionRows.get(id) ?? null,
      commandOf: (id) => interventionOf(id)?.intervention.do ?? null,
    }
  }

  narrated(): NarrationContext {
    this.narration ??= this.beginNarration()
    return this.narration
  }

  private beginNarration(): NarrationContext {
    const { sim, scenario } = this.place
    const marks = landmarkByRow(this.info().landmarks)
    return {
      sim,
      trace: this.timeline.trace,
      landmarkOf: (row) => marks.get(row) ?? null,
      interventionOf: createInterventionLookup(this.interventions, [
        ...scenario.interventions,
        ...this.given,
      ]),
    }
  }

  /** Records up to `us`, or only one slice of the way. */
  private record(us: number, sliceRows?: number): void {
    const { timeline } = this
    const [before, untilUs] = [timeline.rows, Math.min(us, MAX_RUN_TIME_US)]
    do {
      timeline.extendTo(untilUs, sliceRows ?? MAX_UNINDEXED_ROWS)
      this.catchUp()
    } while (sliceRows === undefined && timeline.endUs < untilUs && !timeline.isFull)
    if (this.timeline.rows > before) this.narration = null
  }

  /** Indexes the rows recorded since the last call. */
  private catchUp(): void {
    const { end, rows } = this.timeline
    this.chronicle.catchUp()
    const { underLoad, keyEvents } = this.place.sim
    // Under load, the history is only a sample, and one timer serves many requests.
    if (underLoad === undefined) this.origins.read(end.history, rows)
    if (keyEvents !== undefined) this.keyEvents.catchUp(keyEvents, rows)
    this.knownReigns = undefined
    this.runInfo = null
  }

  /** Records until `row` exists, but not beyond the run's intended duration. */
  private extendToRow(row: number): void {
    while (row >= this.timeline.rows && this.timeline.endUs < this.endUs && !this.timeline.isFull)
      this.recordOn()
  }

  /** Extends the run when a forward step would go past its end. */
  private extendForStep(by: 'event' | 'landmark' | 'beat', { row }: Playhead): void {
    if (by === 'beat') return
    const hasNext = () =>
      by === 'landmark' ? this.info().landmarks.some((mark) => mark.row > row) : row + 1 < this.timeline.rows
    for (let tries = 0; tries < MAX_TRIES && !hasNext(); tries++) {
      const next = this.timeline.nextUnrecordedUs()
      if (next === null || this.timeline.isFull) return
      this.extendTo(Math.max(next, this.timeline.endUs + (by === 'event' ? 1 : MIN_EXTENSION_US)))
    }
  }

  private tell(): ResolvedStory {
    const { place, document, timeline } = this
    this.record(isEditedDesign(place, document) ? DESIGN_OPENING_US : place.scenario.durationUs)
    if (!isEditedDesign(place, document)) return resolveStory(place, document, timeline)
    this.reachFor(place.scenario.durationUs)
    // The scenario's steps describe its starting design, and need the whole run.
    return resolveStory({ ...place, scenario: { ...place.scenario, beats: [] } }, document, timeline)
  }
}

function isEditedDesign({ scenario }: Place, { design, added }: RunDocument): boolean {
  return design !== undefined || (scenario.isOwn === true && added.some((each) => isLiveChange(each.do)))
}
