// Runs the variants of a run in slices, so that they delay nothing else, and resumes them as the run grows.

import { specOfRun } from '../../../document/document.ts'
import { isRunTooLarge } from '../../../engine/stateSize.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { firstDifferenceUs } from '../../run/timeline/difference.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { MAX_ROWS } from '../../run/timeline/timeline.ts'
import { findBestSetting } from './bestSetting.ts'
import type { Variant } from './changes.ts'
import type { RerunTable } from './picture.ts'
import { describeRuleEffect, RuleComparison } from './ruleEffect.ts'
import { chooseColumns, type Measured, measureTotals } from './totals.ts'

/** The search for a disabled rule's first step describes every event of two runs, which is slow. */
const MAX_COMPARED_ROWS = 10_000
/** Comparing one event costs about as much as running this many. */
const COMPARISON_COST = 20

export class Reruns {
  /** The variants in the rows of the latest table. */
  shown: readonly Variant[] = []
  private readonly recording: Recording
  private readonly variants: readonly Variant[]
  private readonly firstFaultUs: number
  /** By variant. Undefined until it has started, and null once it has exceeded the size limit. */
  private readonly worlds: (World | null | undefined)[] = []
  private readonly results: ({ readonly untilUs: number; readonly measured: Measured | null } | undefined)[] =
    []
  private readonly rules: RuleComparison | null
  private comparedRows = 0

  constructor(recording: Recording, variants: readonly Variant[], firstFaultUs: number) {
    const { place, timeline } = recording
    this.recording = recording
    this.variants = variants
    this.firstFaultUs = firstFaultUs
    const isCompared =
      variants.some(({ change }) => 'restoring' in change) && place.sim.underLoad === undefined
    this.rules = isCompared ? new RuleComparison(place.sim, timeline.spec) : null
  }

  /** Runs at most `maxEvents` more events. Returns the table once every variant has reached the playhead, or else null. */
  advance(playhead: Playhead, maxEvents: number): RerunTable | null {
    const { recording, variants, worlds, results, firstFaultUs } = this
    const { sim } = recording.place
    let left = maxEvents
    for (const i of variants.keys()) {
      if (results[i]?.untilUs === playhead.us) continue
      left -= this.advanceVariant(i, playhead.us, left)
      if (left <= 0) return null
      const world = worlds[i]!
      results[i] = { untilUs: playhead.us, measured: world && measureTotals(sim, world, firstFaultUs) }
      // Measuring reads the whole history.
      left -= world?.history.length ?? 0
      if (left <= 0) return null
    }
    const lastRow = Math.min(playhead.row, MAX_COMPARED_ROWS)
    this.comparedRows = Math.min(lastRow, this.comparedRows + Math.ceil(left / COMPARISON_COST))
    const effect = this.rules?.findUntil({ row: this.comparedRows, us: playhead.us })
    if (this.rules?.isOpen && this.comparedRows < lastRow) return null
    const own = measureTotals(sim, recording.timeline.at(playhead.row, playhead.us, 'account'), firstFaultUs)
    const all = variants.map((variant, i) => ({ variant, measured: results[i]!.measured }))
    const settings = all.filter(({ variant }) => variant.option)
    const best =
      settings[
        findBestSetting(
          own,
          settings.map(({ measured }) => measured),
        )
      ]
    const shown = all.filter((each) => each === best || !settings.includes(each))
    this.shown = shown.map(({ variant }) => variant)
    const others = shown.map(({ measured }) => measured)
    const rows = shown.map(({ variant: { title, change, option }, measured }) => ({
      title,
      change,
      ...(option && { option }),
      totals: measured?.totals ?? null,
    }))
    return {
      untilUs: playhead.us,
      columns: chooseColumns([own, ...others.flatMap((each) => each ?? [])], rows),
      totals: own.totals,
      rows,
      ruleEffect: effect && effect.row <= playhead.row ? describeRuleEffect(effect) : null,
    }
  }

  /** Returns the number of events that it ran. */
  private advanceVariant(index: number, untilUs: number, maxEvents: number): number {
    const known = this.worlds[index]
    if (known === null) return 0
    const world = known && known.nowUs <= untilUs ? known : this.start(this.variants[index]!, untilUs)
    this.worlds[index] = world
    let events = 0
    try {
      while (events < maxEvents && world.step(untilUs)) events++
      if (events < maxEvents) world.advanceTo(untilUs)
      if (world.rows > MAX_ROWS) this.worlds[index] = null
    } catch (error) {
      if (!isRunTooLarge(error)) throw error
      this.worlds[index] = null
    }
    return events
  }

  /** Starts from the last checkpoint before the change. */
  private start({ place, document }: Variant, untilUs: number): World {
    const { timeline, document: own } = this.recording
    const changeUs = Math.min(firstDifferenceUs(own, document, place) ?? untilUs, untilUs)
    const world = createWorld(specOfRun(place, document))
    const mark = timeline.marks.findLast(({ rows, us }) => rows > 0 && us < changeUs)
    if (mark !== undefined) world.restore(mark.snapshot)
    return world
  }
}
