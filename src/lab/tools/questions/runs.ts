// Runs one draw of a family of questions, and reads the answer from the run.

import {
  findPlace,
  type Place,
  placeOf,
  type RunDocument,
  specOfRun,
  stockDocument,
  withTopology,
} from '../../../document/document.ts'
import { linePart, type TopologyPart } from '../../../document/line.ts'
import type { Registry } from '../../../document/registry.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld } from '../../../engine/world.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { Family, Measurement, QuestionSetup } from '../../../kit/story/family.ts'
import { storyOf } from '../../../kit/story/story.ts'
import { LATEST_GRAMMAR } from '../../../kit/topology/grammar.ts'
import { MS } from '../../../kit/util/time.ts'
import { withChange } from '../../run/document/contrast.ts'

export interface Draw {
  readonly family: Family
  readonly variables: unknown
  readonly setup: QuestionSetup
  readonly place: Place
  readonly document: RunDocument
}

export interface DrawRun {
  /** Null if the premise does not hold. */
  readonly measured: Measurement | null
  readonly events: number
  readonly fingerprint: string
}

export async function buildDraw(
  registry: Registry,
  family: Family,
  variables: unknown,
  seed: string,
): Promise<Draw> {
  const setup = family.build(variables)
  const stock = findPlace(await registry.of(setup.scenario), setup.scenario)!
  const base = stockDocument(stock)
  const built = setup.topology ? withTopology(base, await readTopology(stock, setup.topology)) : base
  const document = withChange({ ...built, seed }, setup.change)
  return { family, variables, setup, place: placeOf(stock, document), document }
}

async function readTopology(stock: Place, text: string): Promise<TopologyPart> {
  if (stock.sim.designs === undefined) return linePart(stock, text, LATEST_GRAMMAR)
  const { parseBoard } = await import('../../../design/text/parse.ts')
  const board = parseBoard(text)
  if (!board.ok) throw new Error(`assertion failed: a question has a valid design: ${board.error}`)
  return { design: board.value.design }
}

export function runDraw({ family, variables, setup, place, document }: Draw, seed = document.seed): DrawRun {
  const spec = specOfRun(place, { ...document, seed })
  const trace = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace })
  const endUs = setup.endMs * MS
  world.advanceTo(endUs)
  const story = storyOf(world, trace, endUs)
  const isValid = family.premise(story, variables)
  return {
    measured: isValid ? family.measure(story, measureOutcome(place.sim, world).outcome) : null,
    events: world.rows,
    fingerprint: world.fingerprint(),
  }
}
