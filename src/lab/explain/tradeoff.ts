// Measures a lesson and its variant side by side. A live comparison shows its sides in the same form.

import { type Metric, metricText } from '../../kit/metrics/metric.ts'
import { measureOutcome } from '../../kit/outcome/measure.ts'
import { outcomeMetrics } from '../../kit/outcome/text.ts'
import type { Tradeoff, TradeoffSide } from '../../kit/story/tradeoff.ts'
import { withChange, withoutContrast } from '../run/document/contrast.ts'
import type { Frame } from '../run/frame.ts'
import { Recording } from '../run/recording/recording.ts'
import { isStock } from '../run/timeline/difference.ts'

export interface SidePicture extends TradeoffSide {
  /** The title of the first guarantee that the run has violated. */
  readonly violated: string | null
  readonly figures: readonly { readonly title: string; readonly text: string; readonly isHarm: boolean }[]
}

export interface TradeoffPicture {
  readonly title: string
  readonly sides: readonly (SidePicture & { readonly frame: Frame })[]
  /** Says how the values differ on other seeds, and what the model leaves out. */
  readonly method?: string
}

interface Column {
  readonly frame: Frame
  readonly figures: readonly Metric[]
  readonly violated: string | null
}

const MAX_DEFAULT_FIGURES = 3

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
  const variant = withChange(base, contrast.change)
  // The author's title states a conclusion that may not hold after the user's changes, so use it only for the
  // unmodified lesson.
  const title = isStock(place, base)
    ? tradeoff.title
    : `${tradeoff.sides[0].name} vs ${tradeoff.sides[1].name}`
  const runs = [new Recording(place, base), new Recording(place, variant)] as const
  const method = [place.scenario.ending?.seedNote, tradeoff.note].filter(Boolean).join(' ')
  return {
    ...compareRuns(runs, { ...tradeoff, title }, place.scenario.durationUs),
    ...(method && { method }),
  }
}

/** Measures two runs from their start until `untilUs`. */
function compareRuns(
  [left, right]: readonly [Recording, Recording],
  tradeoff: Tradeoff,
  untilUs: number,
): TradeoffPicture {
  const columns = [measureColumn(left, tradeoff, untilUs), measureColumn(right, tradeoff, untilUs)] as const
  const textIn = ({ figures }: Column, title: string) => {
    const figure = figures.find((each) => each.title === title)
    return figure && metricText(figure)
  }
  const shared = columns[0].figures.map(({ title }) => title).filter((title) => textIn(columns[1], title))
  const differing = shared.filter((title) => textIn(columns[0], title) !== textIn(columns[1], title))
  const titles = tradeoff.rows ? shared : differing.slice(0, MAX_DEFAULT_FIGURES)
  return {
    title: tradeoff.title,
    sides: tradeoff.sides.map((side, i) => {
      const { figures, ...column } = columns[i]!
      const shown = titles.map((title) => figures.find((each) => each.title === title)!)
      return {
        ...side,
        ...column,
        figures: shown.map((each) => ({ title: each.title, text: metricText(each), isHarm: each.isBroken })),
      }
    }),
  }
}

function measureColumn(recording: Recording, { rows, pictureAt }: Tradeoff, untilUs: number): Column {
  const { sim, scenario } = recording.place
  recording.extendTo(untilUs)
  recording.shortenTo(untilUs)
  const { timeline, telling } = recording
  const story = timeline.story()
  const measured = measureOutcome(sim, timeline.end)
  const ranked = { ...measured, details: measured.details.filter(({ isNeutral }) => !isNeutral) }
  const figures = rows?.map((measure) => measure(story, measured.outcome)) ?? outcomeMetrics(ranked)
  const row = pictureAt?.(story) ?? telling.beats.at(-1)?.row ?? -1
  const broken = story.violations.flatMap(({ invariant }) =>
    sim.invariants.filter(({ id }) => id === invariant),
  )
  const frame = recording.frame({ row, us: row < 0 ? 0 : timeline.trace.atUs(row) })
  const switched = sim.rules.filter(({ id }) => scenario.contrast?.change.rules?.includes(id))
  const expected = broken.filter(({ id }) => switched.some(({ breaks }) => breaks === id))
  // Later violations usually have the same cause as the first, or as the one that the disabled rule allows.
  return { frame, figures, violated: [...expected, ...broken][0]?.title ?? null }
}
