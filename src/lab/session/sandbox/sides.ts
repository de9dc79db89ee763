// What a system's sandbox adds to a comparison: the names of the two choices, and the figures that they trade.

import type { RunDocument } from '../../../document/document.ts'
import { metricText } from '../../../kit/metrics/metric.ts'
import type { Pair, Sandbox } from '../../../kit/sandbox/sandbox.ts'
import type { TradeoffSide } from '../../../kit/story/tradeoff.ts'
import type { SidePicture } from '../../explain/tradeoff.ts'
import type { Recording } from '../../run/recording/recording.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import { isClientRequest, listActions } from './actions.ts'
import { type Choice, findChoice, loadSandbox } from './controls.ts'
import { withSettings } from './edits.ts'
import { measureFigures } from './figures.ts'
import { retimeTriggers } from './triggers.ts'

const FIGURE_COUNT = 3
/** These fill the places that a choice's own figures leave, so that its costs show too. */
const DEFAULT_FIGURES = ['errorRate', 'p50Ms', 'lostWrites', 'outageMs']

export function findFirstFaultUs({ place, document }: Recording, playhead: Playhead): number | undefined {
  return listActions(place, document).find(
    (each) => each.atUs <= playhead.us && !isClientRequest(place, each.do),
  )?.atUs
}

export class Sides {
  private readonly sandbox: Sandbox

  private constructor(sandbox: Sandbox) {
    this.sandbox = sandbox
  }

  static async load({ place }: Recording): Promise<Sides> {
    return new Sides(await loadSandbox(place.sim))
  }

  get pair(): Pair | undefined {
    return this.sandbox.pair
  }

  /** The choice between the run's own option and the one with this name, if the sandbox has it. */
  findChoice(mine: Recording, name: string): Choice | undefined {
    return findChoice(this.sandbox, mine, name)
  }

  /** A link cannot hold an option's design, so that comes from the choice. Triggers find this side's own events. */
  adapt(mine: Recording, other: RunDocument, choice: Choice | undefined): RunDocument {
    const settings = choice?.sides[1].settings
    return settings?.design === undefined
      ? retimeTriggers(this.sandbox, mine.place, other)
      : withSettings(this.sandbox, mine, settings).document
  }

  describe(
    side: TradeoffSide,
    keyFigures: readonly string[],
    run: Recording,
    playhead: Playhead,
  ): SidePicture {
    const { place } = run
    const fromUs = findFirstFaultUs(run, playhead) ?? 0
    const all = measureFigures(place.sim, this.sandbox.comparison ?? {}, run.timeline, fromUs, playhead)
    const [violation] = run.world(playhead).violations
    return {
      name: side.name,
      ...(side.summary && { summary: side.summary }),
      violated: place.sim.invariants.find(({ id }) => id === violation?.invariant)?.title ?? null,
      figures: [...new Set([...keyFigures, ...DEFAULT_FIGURES])]
        .flatMap((id) => all.findLast((each) => each.id === id) ?? [])
        .slice(0, FIGURE_COUNT)
        .map((figure) => ({
          title: figure.title,
          text: metricText(figure),
          isHarm: figure.isHarm === true && Boolean(figure.amount),
        })),
    }
  }
}
