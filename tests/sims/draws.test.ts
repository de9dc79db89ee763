// A what-if changes one thing, on real protocols: whatever becomes of one message, the nth message of every link has
// the same luck as before, and every node draws the same numbers, as far as both runs come to need them.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sim as skeleton } from '../../sims/skeleton/sim.ts'
import { SIMS } from '../../src/app/registry.ts'
import type { Command, Intervention } from '../../src/engine/intervention.ts'
import { Trace } from '../../src/engine/trace.ts'
import { createWorld } from '../../src/engine/world.ts'
import type { WorldSpec } from '../../src/engine/worldSpec.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { trialSpec } from '../../src/lab/tools/batch/trial.ts'
import { tries } from '../effort.ts'

const END_US = 1_200_000
const RUNS = tries(80)

/** From some time on every kind of dice is thrown for every message; what was owed till then is drawn at once. */
const ROUGH_FROM_US = 400_000
const ROUGH: readonly Command[] = [
  { kind: 'loss', links: 'all', probability: 0.05 },
  { kind: 'duplicate', links: 'all', probability: 0.05 },
  { kind: 'reorder', links: 'all', probability: 0.1, extraUs: 20_000 },
]

interface Run {
  readonly trace: Trace
  /** What was drawn, by who drew it and how many draws it had made: never by the name of a stream. */
  readonly draws: ReadonlyMap<string, number | string>
}

function specOf(sim: Sim, seed: string, more: readonly Intervention[]): WorldSpec {
  const options = { settings: {}, broken: [], isChaotic: false, endUs: END_US }
  const rough = ROUGH.map((command, i) => ({ id: `rough-${i}`, atUs: ROUGH_FROM_US, do: command }))
  return { ...trialSpec(sim, sim.scenarios[0]!, seed, false, options), interventions: [...rough, ...more] }
}

function run(sim: Sim, seed: string, more: readonly Intervention[] = []): Run {
  const spec = specOf(sim, seed, more)
  const trace = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace })
  const draws = new Map<string, number | string>()
  for (const node of world.nodes) {
    const draw = node.draw.bind(node)
    const counts = new Map<string, number>()
    node.draw = (streams, purpose) => {
      const nth = counts.get(purpose) ?? 0
      counts.set(purpose, nth + 1)
      const drawn = draw(streams, purpose)
      draws.set(`${node.id} draws ${purpose} ${nth}`, drawn)
      return drawn
    }
  }
  world.advanceTo(END_US)
  for (const [message, luck] of luckOf(trace)) draws.set(message, luck)
  return { trace, draws }
}

/** Of each message sent in rough times: how long it takes, and whether the network loses or doubles it. */
function luckOf(trace: Trace): ReadonlyMap<string, number | string> {
  const luck = new Map<string, number | string>()
  for (let id = 0; id < trace.messages; id++) {
    const { from, to, ref, sentUs, arrivesUs, reason, fate } = trace.messageAt(id)
    const name = `${from}→${to} ${ref.nth}`
    if (sentUs < ROUGH_FROM_US) continue
    if (luck.has(`${name} takes`)) luck.set(`${name} is`, 'doubled')
    else {
      luck.set(`${name} takes`, arrivesUs - sentUs)
      // At a wall, and while it flies, nothing is known of its luck.
      if (fate !== 'flying' && reason !== 'cut')
        luck.set(`${name} is`, reason === 'loss' ? 'lost' : 'brought')
    }
  }
  return luck
}

const act = fc.constantFrom('drop', 'hold', 'deliver', 'duplicate', 'cut')

/** At the moment of sending, after all that happens then: it is on its way. */
function befall({ trace }: Run, id: number, what: string): Intervention {
  const { ref, from, to, sentUs } = trace.messageAt(id)
  const command: Command =
    what === 'cut'
      ? { kind: 'cut', name: 'a cut', links: [[from, to]] }
      : { kind: 'message', act: what as 'drop', message: ref }
  return { id: 'one-thing', atUs: sentUs, after: 99, do: command }
}

test.each([...SIMS, skeleton].map((sim) => [sim.id, sim] as const))(
  '%s: one message dropped, held, hurried, doubled or cut off changes no other draw',
  async (_, sim) => {
    const seeds = ['1', '2', '3', '4']
    const bases = new Map(seeds.map((seed) => [seed, run(sim, seed)]))
    // In many of these runs other messages are sent than in the base run, or nothing is shown by it.
    let parted = 0
    await fc.assert(
      fc.property(fc.constantFrom(...seeds), fc.nat(9999), act, (seed, which, what) => {
        const base = bases.get(seed)!
        const id = which % base.trace.messages
        const { from, to, ref } = base.trace.messageAt(id)
        const other = run(sim, seed, [befall(base, id, what)])
        const isIts = (key: string) => key.startsWith(`${from}→${to} ${ref.nth} `)
        const both = [...base.draws.keys()].filter((key) => !isIts(key) && other.draws.has(key))
        const [mine, theirs] = [base, other].map(({ draws }) => both.map((key) => [key, draws.get(key)]))
        expect(theirs).toEqual(mine)
        expect(both.length).toBeGreaterThan(base.draws.size / 5)
        if (both.length < Math.max(base.draws.size, other.draws.size) - 2) parted++
      }),
      { numRuns: RUNS },
    )
    expect(parted).toBeGreaterThan(RUNS / 8)
  },
)
