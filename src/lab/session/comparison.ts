// Compares the current run with another run at the same moment. The other run is either a branch or the current run
// with different settings or rules. The point of divergence is found by comparing their traces.

import type { Design } from '../../design/design.ts'
import { designOf } from '../../design/support.ts'
import { listedInterventions, type Place, type RunDocument } from '../../document/document.ts'
import type { Trace } from '../../engine/trace.ts'
import type { Intervention } from '../../kit/engineTypes.ts'
import { metricDifference, metricText } from '../../kit/metrics/metric.ts'
import { outcomeMetrics } from '../../kit/outcome/text.ts'
import type { Pair } from '../../kit/sandbox/sandbox.ts'
import type { Scenario } from '../../kit/story/scenario.ts'
import type { TradeoffSide } from '../../kit/story/tradeoff.ts'
import { settingText } from '../../kit/system/settingText.ts'
import type { SidePicture } from '../explain/tradeoff.ts'
import { differencesOf, divergenceCauseText } from '../explain/why/differences.ts'
import { problemWithStart } from '../run/document/checks.ts'
import type { FeedLine, Frame, RunInfo } from '../run/frame.ts'
import type { Recording } from '../run/recording/recording.ts'
import { firstDifferenceUs } from '../run/timeline/difference.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import type { Branches } from './branches.ts'
import type { Explainer } from './explainer.ts'
import type { Recordings } from './recordings.ts'
import type { Choice } from './sandbox/controls.ts'
import type { Sides } from './sandbox/sides.ts'

/** A comparison target: a branch id, or the current run with different settings or rules throughout. */
export type ComparisonTarget =
  | { readonly branch: string }
  | {
      readonly name: string
      readonly settings?: Readonly<Record<string, number | boolean | string>>
      readonly broken?: readonly string[]
    }

interface Consequence {
  readonly title: string
  readonly here: string
  readonly there: string
  /** The difference between the two values, such as "+170 ms" or "−1". Empty if the values are equal or not numeric. */
  readonly difference: string
}

export interface ComparisonPicture {
  readonly name: string
  readonly against: ComparisonTarget
  /** The other run at the same moment. */
  readonly frame: Frame
  /** The other run's stored design, which an option can have changed. */
  readonly design: Design | null
  readonly bands: RunInfo['bands']
  /**
   * The first event at which the runs diverge, with each run's description of it. Null if they match as far as they are
   * recorded.
   */
  readonly parting: {
    readonly row: number
    readonly atUs: number
    readonly here: FeedLine | null
    readonly there: FeedLine | null
    /** The text that names the cause of the divergence, such as "Because “Crash n1” is done only here". */
    readonly because: string
  } | null
  readonly consequences: readonly Consequence[]
  /** This run's side, then the other's. */
  readonly sides: readonly [SidePicture, SidePicture]
  /** A ready pair's suggested fault, until the user has done something. */
  readonly suggestion: Pair['suggestion'] | null
}

interface DivergenceScan {
  /** Number of rows compared so far. */
  readonly rows: number
  readonly row: number | null
}

const EMPTY_SCAN: DivergenceScan = { rows: -1, row: null }

export class Comparison {
  readonly name: string
  readonly against: ComparisonTarget
  private readonly recordings: Recordings
  private other: Recording
  /** The current run's document at the time the comparison run (`other`) was computed. */
  private beside: RunDocument | null
  private found = EMPTY_SCAN
  private sides: Sides | null = null
  private choice: Choice | undefined
  private loadedExplainer: Explainer | null = null

  constructor(
    name: string,
    against: ComparisonTarget,
    recordings: Recordings,
    document: RunDocument,
    beside: RunDocument,
  ) {
    this.beside = beside
    this.name = name
    this.against = against
    this.recordings = recordings
    this.other = recordings.beside(document)
  }

  get recording(): Recording {
    return this.other
  }

  /** A ready pair opens with this comparison, so a link need not store it. */
  get isReadyPair(): boolean {
    return this.choice !== undefined && this.choice === this.sides?.pair
  }

  /** Loads the system's sandbox, which names and measures the sides. Returns whether that changed the picture. */
  async load(mine: Recording): Promise<boolean> {
    if (this.sides !== null) return false
    this.sides = await (await import('./sandbox/sides.ts')).Sides.load(mine)
    this.beside = null
    return true
  }

  playheadAt({ us }: Playhead): Playhead {
    return this.other.seek({ us }, { row: -1, us: 0 })
  }

  /** The other run has its own, because an explainer caches what it has read from one run. */
  async explainer(): Promise<Explainer> {
    this.loadedExplainer ??= await (await import('./explainer.ts')).Explainer.load(this.other)
    return this.loadedExplainer
  }

  /** The time of the other run's nearest key event after or before the playhead's microsecond. */
  async findKeyEventUs({ us }: Playhead, step: 1 | -1): Promise<number | undefined> {
    const explainer = await this.explainer()
    const { row } = this.playheadAt({ row: -1, us: step === 1 ? us : Math.max(0, us - 1) })
    return explainer.findLine(this.other, { row, us }, step)?.atUs
  }

  picture(
    mine: Recording,
    playhead: Playhead,
    here: Frame,
    branches: Branches,
    isBrief: boolean,
  ): ComparisonPicture {
    this.keepUp(mine, branches)
    const { other } = this
    other.extendTo(Math.max(playhead.us, mine.timeline.endUs))
    const there = this.playheadAt(playhead)
    const frame = other.frame(there, isBrief)
    const [own, theirs] = this.choice?.sides ?? [
      { name: this.nameOwnSide(mine, branches) },
      { name: this.name },
    ]
    const describe = (side: TradeoffSide, run: Recording, at: Playhead): SidePicture =>
      this.sides?.describe(side, this.choice?.keyFigures ?? [], run, at) ?? {
        name: side.name,
        violated: null,
        figures: [],
      }
    const row = this.partingRow(mine)
    return {
      name: this.name,
      against: this.against,
      frame,
      design: designOf(other.place.scenario) ?? null,
      bands: other.info().bands,
      parting: row === null ? null : this.parting(mine, row),
      consequences: isBrief ? [] : compareMetrics(here, frame),
      sides: [describe(own, mine, playhead), describe(theirs, other, there)],
      suggestion: this.isReadyPair && mine.document.added.length === 0 ? this.sides!.pair!.suggestion : null,
    }
  }

  /** A side is named after what sets it apart: its branch, its lesson's approach, or its value of the setting. */
  private nameOwnSide({ place: { sim, scenario }, timeline }: Recording, branches: Branches): string {
    if ('branch' in this.against) return branches.pictures().find(({ isCurrent }) => isCurrent)!.name
    const [original, variant] = scenario.contrast?.tradeoff?.sides ?? []
    if (variant?.name === this.name) return original!.name
    const [key, ...others] = Object.keys(this.against.settings ?? {})
    const spec = others.length === 0 ? sim.settings.find((each) => each.key === key) : undefined
    return spec ? `“${spec.title}” ${settingText(spec, timeline.spec.settings[spec.key]!)}` : 'This run'
  }

  /** Returns the first row at which the runs diverge, within the recorded part of `mine`, or null. */
  partsAt(mine: Recording, branches: Branches): number | null {
    this.keepUp(mine, branches)
    this.other.extendTo(mine.timeline.endUs)
    return this.partingRow(mine)
  }

  /** If the current document has changed, recomputes the other run and resets the divergence point. */
  keepUp(mine: Recording, branches: Branches): void {
    if (branches.document === this.beside) return
    this.beside = branches.document
    this.found = EMPTY_SCAN
    const document = otherDocument(this.against, branches, this.other.place.scenario)
    if (document === null) return
    const sides = 'branch' in this.against ? null : this.sides
    this.choice = sides?.findChoice(mine, this.name)
    this.other = this.recordings.beside(sides?.adapt(mine, document, this.choice) ?? document)
  }

  private parting(mine: Recording, row: number): ComparisonPicture['parting'] {
    const [here, there] = [mine.feed(row, row + 1)[0] ?? null, this.other.feed(row, row + 1)[0] ?? null]
    const atUs = Math.min(here?.atUs ?? Infinity, there?.atUs ?? Infinity)
    const { place, document } = mine
    const differences = differencesOf(place, document, this.other.document, this.name)
    const roots = [mine.rootOf(row), this.other.rootOf(row)]
    return { row, atUs, here, there, because: divergenceCauseText(differences, roots) }
  }

  /** Returns the first diverging row, or null. The result is cached, and only newly recorded rows are compared. */
  private partingRow(mine: Recording): number | null {
    const [here, there] = [mine.timeline.trace, this.other.timeline.trace]
    const rows = Math.min(here.rows, there.rows)
    if (this.found.row === null && this.found.rows < rows) {
      const from = Math.max(this.found.rows, this.sharedRows(mine))
      this.found = { rows, row: firstDifference(here, there, from) }
    }
    return this.found.row
  }

  /** Counts the rows before the documents first differ. These rows are identical in both runs. */
  private sharedRows({ timeline, document, place }: Recording): number {
    const us = firstDifferenceUs(document, this.other.document, place)
    return us === null ? 0 : timeline.trace.rowAt(us - 1) + 1
  }
}

export function createComparison(
  against: ComparisonTarget,
  branches: Branches,
  recordings: Recordings,
  place: Place,
): Comparison | string {
  const document = otherDocument(against, branches, place.scenario)
  if ('branch' in against) {
    const name = branches.named(against.branch)?.name
    if (document === null || name === undefined) return `there is no branch ${against.branch}`
    return new Comparison(name, against, recordings, document, branches.document)
  }
  const { name, settings = {}, broken = [] } = against
  const problem = problemWithStart(place, settings, broken)
  if (problem !== null) return problem
  return new Comparison(name, against, recordings, document ?? branches.document, branches.document)
}

/** Derives the other run's document from the current state. Returns null if the branch does not exist. */
function otherDocument(
  against: ComparisonTarget,
  branches: Branches,
  scenario: Scenario,
): RunDocument | null {
  if ('branch' in against) return branches.named(against.branch)?.document ?? null
  const { document } = branches
  const { settings = {}, broken } = against
  // The compared settings and rules apply to the whole run, so disable mid-run interventions that would override them.
  const isOverruled = ({ do: command }: Intervention) =>
    (command.kind === 'set' && command.key in settings) || (command.kind === 'rule' && broken !== undefined)
  const overruled = listedInterventions(document, scenario).filter(isOverruled)
  return {
    ...document,
    settings: { ...document.settings, ...settings },
    broken: broken ?? document.broken,
    disabled: [...new Set([...document.disabled, ...overruled.map(({ id }) => id)])],
  }
}

/**
 * Returns the first row at or after `from` at which the traces differ, or null if one trace is a prefix of the other.
 */
function firstDifference(a: Trace, b: Trace, from = 0): number | null {
  const rows = Math.min(a.rows, b.rows)
  for (let row = from; row < rows; row++) if (!isSameRow(a, b, row)) return row
  return null
}

function isSameRow(a: Trace, b: Trace, row: number): boolean {
  return (
    a.atUs(row) === b.atUs(row) &&
    a.node(row) === b.node(row) &&
    a.kind(row) === b.kind(row) &&
    a.label(row) === b.label(row) &&
    isSameMessage(a, b, row) &&
    JSON.stringify(a.notes(row)) === JSON.stringify(b.notes(row))
  )
}

function isSameMessage(a: Trace, b: Trace, row: number): boolean {
  const [mine, theirs] = [a.message(row), b.message(row)]
  if (mine < 0 || theirs < 0) return mine === theirs
  const [x, y] = [a.messageAt(mine), b.messageAt(theirs)]
  return (
    x.from === y.from && x.ref.nth === y.ref.nth && JSON.stringify(x.message) === JSON.stringify(y.message)
  )
}

/**
 * Pairs up the metrics of both runs, with outcome metrics first. A system metric overrides an outcome metric that has
 * the same title.
 */
function compareMetrics(here: Frame, there: Frame): Consequence[] {
  const both = [here, there].map(({ clients, metrics }) => [
    ...(clients === null ? [] : outcomeMetrics(clients)),
    ...metrics,
  ])
  const titles = new Set(both.flat().map(({ title }) => title))
  return [...titles].map((title) => {
    const [mine, theirs] = both.map((metrics) => metrics.findLast((metric) => metric.title === title))
    return {
      title,
      here: mine === undefined ? '' : metricText(mine),
      there: theirs === undefined ? '' : metricText(theirs),
      difference: mine === undefined ? '' : metricDifference(mine, theirs),
    }
  })
}
