// Generates the question that a family and a seed identify. Its answer is measured, and is the same on other seeds.

import { group } from 'd3-array'
import { type RunDocument, specOfRun, withStory } from '../../../document/document.ts'
import { writeLink } from '../../../document/links/link.ts'
import type { OwnStory } from '../../../document/ownStory.ts'
import type { Registry } from '../../../document/registry.ts'
import { createRandomSource, type RandomSource } from '../../../kit/chaos/random.ts'
import type { Family, Measurement } from '../../../kit/story/family.ts'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { MS } from '../../../kit/util/time.ts'
import { createNoOp, isSandbox, SANDBOX_ID } from '../../run/document/sandboxMarker.ts'
import type { Question, QuestionId } from './question.ts'
import { buildDraw, type Draw, runDraw } from './runs.ts'

const DRAWS_PER_BATCH = 8
const MAX_BATCHES = 3
const OTHER_SEEDS = 10
/** A story's moment counts the events of its microsecond that have run. This count means all of them. */
const ALL_EVENTS = 1_000_000

export interface MeasuredDraw extends Draw {
  readonly measured: Measurement
}

export async function generateQuestion(registry: Registry, id: QuestionId): Promise<Result<Question>> {
  const [sim] = await registry.of(id.family.split('/')[0]!)
  const family = (await sim!.families?.())?.find((each) => each.id === id.family)
  if (family === undefined) return { ok: false, error: `unknown question: ${quoted(id.family)}` }
  const draw = await chooseDraw(registry, family, id.seed)
  if (draw === null) return { ok: false, error: `seed ${quoted(id.seed)} gives no question; try another` }
  return { ok: true, value: await toQuestion(draw) }
}

/** `run` is a parameter so that tests can count its events. */
export async function chooseDraw(
  registry: Registry,
  family: Family,
  seed: string,
  run = runDraw,
): Promise<MeasuredDraw | null> {
  const random = createRandomSource(seed, `question ${family.id}`)
  for (let batch = 0; batch < MAX_BATCHES; batch++) {
    let draws: MeasuredDraw[] = []
    for (let i = 0; i < DRAWS_PER_BATCH; i++) {
      const draw = await buildDraw(registry, family, family.draw(random), seed)
      const { measured } = run(draw)
      if (measured !== null) draws.push({ ...draw, measured })
    }
    while (draws.length > 0) {
      const picked = pickByAnswer(draws, random)
      if (holdsOnOtherSeeds(picked, run)) return picked
      draws = draws.filter((each) => each !== picked)
    }
  }
  return null
}

/** Every answer is equally likely, however rarely the variables produce it, so no guess pays. */
function pickByAnswer(draws: readonly MeasuredDraw[], random: RandomSource): MeasuredDraw {
  return random.pick(random.pick([...group(draws, indexOfAnswer).values()]))
}

export function indexOfAnswer({ setup, measured }: MeasuredDraw): number {
  return setup.options.indexOf(measured.answer)
}

/** Each rerun starts at time zero. Reseeding at the question would keep the timers that are already set. */
function holdsOnOtherSeeds(draw: MeasuredDraw, run: typeof runDraw): boolean {
  return Array.from({ length: OTHER_SEEDS }, (_, i) => `other ${i}`).every(
    (seed) => run(draw, seed).measured?.answer === draw.measured.answer,
  )
}

export async function toQuestion(draw: MeasuredDraw): Promise<Question> {
  const { family, place, document, setup } = draw
  return {
    family: family.id,
    seed: document.seed,
    version: family.version,
    link: await writeLink(withStory(document, toStory(draw), null), [place.sim]),
    sandboxLink: await writeLink(toSandbox(draw), [place.sim]),
    script: setup.script ?? [],
    unusedNodes: setup.unusedNodes ?? [],
    unusedParts: setup.unusedParts ?? [],
  }
}

function toSandbox({ place, document, setup, measured }: MeasuredDraw): RunDocument {
  const us = measured.atUs ?? setup.endMs * MS
  const marker = { id: SANDBOX_ID, atUs: us, do: createNoOp(place.sim, specOfRun(place, document).settings) }
  const added = isSandbox(document, place.scenario) ? document.added : [...document.added, marker]
  return { ...document, added, at: { us, row: null } }
}

function toStory(draw: MeasuredDraw): OwnStory {
  const { setup, measured } = draw
  const asked = { us: setup.askMs * MS, after: ALL_EVENTS }
  const shown = { us: measured.atUs ?? setup.endMs * MS, after: ALL_EVENTS }
  return {
    title: '',
    steps: [
      { at: asked, say: setup.given, notes: '' },
      { at: shown, say: measured.says, notes: '' },
    ],
    question: {
      at: asked,
      text: setup.question,
      options: setup.options,
      answer: indexOfAnswer(draw),
      probe: null,
      probeAfterUs: 0,
    },
    learnt: setup.reason,
    notes: '',
  }
}
