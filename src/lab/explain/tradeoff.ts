// Measures a lesson and its variant side by side. A sandbox comparison uses the same result type, `TradeoffPicture`.

import { produce } from 'immer'
import { type Metric, metricText } from '../../kit/metrics/metric.ts'
import { measureOutcome } from '../../kit/outcome/measure.ts'
import { outcomeMetrics, SUCCEEDED_TITLE } from '../../kit/outcome/text.ts'
import type { Story } from '../../kit/story/scenario.ts'
import { storyOf } from '../../kit/story/story.ts'
import type { Tradeoff, TradeoffRow, TradeoffSide } from '../../kit/story/tradeoff.ts'
import { applyContrast, withoutContrast } from '../run/document/contrast.ts'
import type { Frame } from '../run/frame.ts'
import { Recording } from '../run/recording/recording.ts'
import { isStock } from '../run/timeline/difference.ts'

export interface TradeoffPicture {
  readonly title: string
  readonly sides: readonly (TradeoffSide & { readonly frame: Frame })[]
  readonly rows: readonly Row[]
  /** Explains how the values were measured, or how they differ on other seeds. */
  readonly method?: string
  /** True while some seeds have not been measured yet. Neither run is marked as better until all seeds are measured. */
  readonly isPartial?: boolean
  /** The times at which both runs can be pictured. Only a sandbox comparison has this. */
  readonly period?: { readonly fromUs: number; readonly untilUs: number }
}

interface Row {
  readonly title: string
  readonly cells: readonly TradeoffCell[]
  /** Says whether the difference between the two runs also appears on other seeds. */
  readonly note?: string
}

export interface TradeoffCell {
  readonly text: string
  readonly verdict: 'better' | 'worse' | null
  /** The cell's value as a fraction of the longest bar. Null if the value is not numeric. */
  readonly bar: number | null
}

type Figure = Metric & { readonly better: NonNullable<TradeoffRow<Story>['better']> }

interface Column {
  readonly frame: Frame
  readonly figures: readonly Figure[]
  /**
   * The titles of the violated guarantees. If the variant disables a rule, the guarantees that depend on that rule come
   * first.
   */
  readonly broken: readonly string[]
}

/**
 * If two durations differ by less than this fraction, the difference is treated as random noise and neither run is
 * marked as better.
 */
const MIN_RELATIVE_DIFFERENCE = 0.1
export const MAX_DEFAULT_ROWS = 4

/**
 * Compares a lesson with its variant, or returns null if the lesson has no variant. The user's own changes apply to
 * both columns.
 */
export function measureTradeoff({ place, document }: Recording): TradeoffPicture | null {
  const { contrast } = place.scenario
  if (contrast === undefined) return null
  const tradeoff = contrast.tradeoff ?? {
    title: contrast.say,
    sides: [{ name: 'Original' }, { name: 'Variant' }],
  }
  const base = withoutContrast(document, place.scenario)
  const variant = produce(base, (draft) => applyContrast(draft, contrast.change))
  // The author's title states a conclusion that may not hold after the user's changes, so use it only for the
  // unmodified lesson.
  const title = isStock(place, base)
    ? tradeoff.title
    : `${tradeoff.sides[0].name} vs ${tradeoff.sides[1].name}`
  const runs = [new Recording(place, base), new Recording(place, variant)] as const
  const method = place.scenario.ending?.seedNote
  return {
    ...compareRuns(runs, { ...tradeoff, title }, place.scenario.durationUs),
    ...(method && { method }),
  }
}

/** Measures two runs from their start until `untilUs`. */
function compareRuns(
  [left, right]: readonly [Recording, Recording],
  tradeoff: Tradeoff<Story>,
  untilUs: number,
): TradeoffPicture {
  const columns = [measureColumn(left, tradeoff, untilUs), measureColumn(right, tradeoff, untilUs)] as const
  return {
    title: tradeoff.title,
    sides: tradeoff.sides.map((side, i) => ({ ...side, frame: columns[i]!.frame })),
    rows: [...guaranteeRows(columns), ...figureRows(...columns, tradeoff.rows === undefined)],
  }
}

function measureColumn(recording: Recording, { rows, pictureAt }: Tradeoff<Story>, untilUs: number): Column {
  const { sim, scenario } = recording.place
  recording.extendTo(untilUs)
  recording.shortenTo(untilUs)
  const { timeline, telling } = recording
  const story = storyOf(timeline.end, timeline.trace, timeline.endUs, (row) => timeline.at(row))
  const measured = measureOutcome(sim, timeline.end)
  const ranked = { ...measured, details: measured.details.filter(({ isNeutral }) => !isNeutral) }
  const figures =
    rows?.map(({ measure, better = 'lower' }) => ({ ...measure(story, measured.outcome), better })) ??
    outcomeMetrics(ranked).map(
      (metric): Figure => ({ ...metric, better: metric.title === SUCCEEDED_TITLE ? 'higher' : 'lower' }),
    )
  const row = pictureAt?.(story) ?? telling.beats.at(-1)?.row ?? -1
  const broken = story.violations.flatMap(({ invariant }) =>
    sim.invariants.filter(({ id }) => id === invariant),
  )
  const frame = recording.frame({ row, us: row < 0 ? 0 : timeline.trace.atUs(row) })
  const switched = sim.rules.filter(({ id }) => scenario.contrast?.change.rules?.includes(id))
  const expected = broken.filter(({ id }) => switched.some(({ breaks }) => breaks === id))
  return { frame, figures, broken: [...expected, ...broken].map(({ title }) => title) }
}

/**
 * Builds a row for only the first violated guarantee of each run, because later violations usually have the same cause.
 */
function guaranteeRows(columns: readonly Column[]): Row[] {
  return [...new Set(columns.flatMap(({ broken }) => broken.slice(0, 1)))].map((title) => ({
    title,
    cells: columns.map(({ broken }) =>
      broken.includes(title)
        ? { text: 'violated', verdict: 'worse', bar: null }
        : { text: 'not violated', verdict: null, bar: null },
    ),
  }))
}

function figureRows(left: Column, right: Column, onlyDifferences: boolean): Row[] {
  const all = left.figures.flatMap((a) => {
    const b = right.figures.find(({ title }) => title === a.title)
    return b === undefined ? [] : [[a, b] as const]
  })
  const pairs = onlyDifferences
    ? all.filter(([a, b]) => compareFigures(a, b, a.better).verdict !== null).slice(0, MAX_DEFAULT_ROWS)
    : all
  const toCell = (own: Figure, other: Figure) => compareFigures(own, other, own.better, pairs.flat())
  return pairs.map(([a, b]) => ({ title: a.title, cells: [toCell(a, b), toCell(b, a)] }))
}

/** The figures of `table` that have the same unit share a scale, so that equal values get equal bars. */
export function compareFigures(
  own: Metric,
  other: Metric,
  better: Figure['better'],
  table: readonly Metric[] = [],
): TradeoffCell {
  const [text, a, b] = [metricText(own), valueOfFigure(own), valueOfFigure(other)]
  if (a === null || b === null) return { text, verdict: null, bar: null }
  const larger = Math.max(a, b)
  const noise = own.unit === 'us' ? larger * MIN_RELATIVE_DIFFERENCE : 0
  const isTie = better === 'neither' || Math.abs(a - b) <= noise
  const verdict = a < b === (better === 'lower') ? 'better' : 'worse'
  const alike = table.filter(({ unit, of }) => unit === own.unit && !of === !own.of)
  const scale = Math.max(larger, ...alike.map((figure) => valueOfFigure(figure) ?? 0))
  return { text, verdict: isTie ? null : verdict, bar: scale > 0 ? Math.max(0, a) / scale : 0 }
}

/** "3 of 5" is compared as a fraction, because the two runs may have sent different numbers of requests. */
function valueOfFigure({ amount, of }: Metric): number | null {
  return amount !== null && of ? amount / of : amount
}
