// Each pair's scenario runs its first side, and its suggested fault makes the two sides' figures differ.

import { describe, expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { PAIRS } from '../../src/catalog/index.ts'
import { findPlace } from '../../src/document/document.ts'
import type { Intervention } from '../../src/engine/intervention.ts'
import { createWorld } from '../../src/engine/world.ts'
import { startSettings } from '../../src/kit/system/worldSpec.ts'
import { Timeline } from '../../src/lab/run/timeline/timeline.ts'
import { loadSandbox } from '../../src/lab/session/sandbox/controls.ts'
import { measureFigures } from '../../src/lab/session/sandbox/figures.ts'
import { resolveTrigger } from '../../src/lab/session/sandbox/triggers.ts'
import { tries } from '../effort.ts'
import { specOf } from './running.ts'

const S = 1_000_000
const SUGGESTED_US = 3 * S

async function loadPair(id: string) {
  const place = findPlace(SIMS, id)!
  const sandbox = await loadSandbox(place.sim)
  return { ...place, sandbox, pair: sandbox.pair! }
}

type LoadedPair = Awaited<ReturnType<typeof loadPair>>

function runSide(
  { sim, scenario, pair }: LoadedPair,
  side: number,
  seed: string,
  add: readonly Intervention[],
) {
  return new Timeline(specOf(sim, scenario, seed, { settings: pair.sides[side]!.settings, add }))
}

function suggest(loaded: LoadedPair, side: number, seed: string): readonly Intervention[] {
  const { suggestion } = loaded.pair
  if ('commands' in suggestion)
    return suggestion.commands.map((command, i) => ({
      id: `suggested-${i}`,
      atUs: SUGGESTED_US,
      do: command,
    }))
  const trigger = loaded.sandbox.triggers!.find(({ id }) => id === suggestion.trigger)!
  return [resolveTrigger(trigger, loaded, runSide(loaded, side, seed, []), SUGGESTED_US)!]
}

/** The key figures by id, `afterUs` after the first of the faults. */
function measureSide(
  loaded: LoadedPair,
  side: number,
  seed: string,
  faults: readonly Intervention[],
  afterUs: number,
) {
  const { sim, sandbox, pair } = loaded
  const fromUs = faults[0]!.atUs
  const timeline = runSide(loaded, side, seed, faults)
  timeline.extendTo(fromUs + afterUs)
  const end = { row: timeline.rows - 1, us: timeline.endUs }
  const figures = measureFigures(sim, sandbox.comparison ?? {}, timeline, fromUs, end)
  return Object.fromEntries(
    pair.keyFigures.map((id) => [id, figures.find((each) => each.id === id)!.amount!]),
  )
}

/** Both sides' figures a few seconds after the suggested fault. */
function measureSuggestion(loaded: LoadedPair, seed: string) {
  return [0, 1].map((side) => measureSide(loaded, side, seed, suggest(loaded, side, seed), 4 * S))
}

type Figures = Readonly<Record<string, number>>

const DIFFERENCES: Readonly<Record<string, (first: Figures, second: Figures) => void>> = {
  'quorum/versus'(cp, ap) {
    expect([cp.staleReads, cp.lostWrites, ap.failedRequests]).toEqual([0, 0, 0])
    expect(cp.failedRequests).toBeGreaterThan(1)
    expect(ap.staleReads).toBeGreaterThan(0)
  },
  'replication/versus'(sync, async) {
    expect([sync.lostWrites, async.lostWrites]).toEqual([0, 1])
    expect(sync.writeP50Ms).toBeGreaterThan(2 * async.writeP50Ms)
  },
  'hashing/versus'(ring, modN) {
    expect(ring).toEqual({ latestMoves: 3, needlessMoves: 0, fullestNode: 6 })
    expect(modN).toEqual({ latestMoves: 9, needlessMoves: 7, fullestNode: 4 })
  },
  'transactions/versus'(twoPhase, saga) {
    expect([twoPhase.lockedRows, twoPhase.moneyOff]).toEqual([2, 0])
    expect(saga.moneyOff).toBeGreaterThan(0)
    expect(twoPhase.failedRequests).toBeGreaterThan(saga.failedRequests)
  },
}

test('the catalog lists every pair', () => {
  const scenarios = SIMS.flatMap((sim) => sim.scenarios).filter(({ id }) => id.endsWith('/versus'))
  expect(PAIRS.map(({ id }) => id)).toEqual(Object.keys(DIFFERENCES))
  expect(new Set(scenarios.map(({ id, title }) => ({ id, title })))).toEqual(new Set(PAIRS))
})

describe.each(PAIRS)('$id', ({ id }) => {
  test('has the first side’s settings, which the second side overrides', async () => {
    const { sim, scenario, pair } = await loadPair(id)
    const [first, second] = pair.sides
    expect(startSettings(sim, scenario, {})).toMatchObject(first.settings)
    expect(Object.keys(second.settings)).toEqual(Object.keys(first.settings))
    expect(pair.keyFigures).toHaveLength(3)
  })

  test('the suggested fault shows the trade-off', async () => {
    const loaded = await loadPair(id)
    for (let seed = 1; seed <= tries(20); seed++) {
      const [first, second] = measureSuggestion(loaded, String(seed))
      DIFFERENCES[id](first, second)
    }
  })
})

const crash = (node: string): Intervention => ({
  id: 'crash',
  atUs: SUGGESTED_US,
  do: { kind: 'crash', node },
})
const heal = (atUs: number): Intervention => ({ id: 'heal', atUs, do: { kind: 'heal' } })

test('only the AP side loses a write when the partition heals', async () => {
  const loaded = await loadPair('quorum/versus')
  const faults = [...suggest(loaded, 0, '2'), heal(8 * S)]
  expect([0, 1].map((side) => measureSide(loaded, side, '2', faults, 9 * S).lostWrites)).toEqual([0, 1])
})

test('a crashed replica stalls only synchronous writes', async () => {
  const loaded = await loadPair('replication/versus')
  const [sync, async] = [0, 1].map((side) => measureSide(loaded, side, '1', [crash('n3')], 4 * S))
  expect(sync.outageMs).toBeGreaterThan(S / 2)
  expect(async.outageMs).toBe(0)
})

test('the total is never wrong under 2PC, and a saga repairs it after a bank’s crash', async () => {
  const loaded = await loadPair('transactions/versus')
  const { measure } = loaded.sandbox.comparison
  const [twoPhase, saga] = [0, 1].map((side) => {
    const world = createWorld(runSide(loaded, side, '1', [crash('BankB'), heal(8 * S)]).spec)
    const amounts = []
    while (world.step(14 * S)) amounts.push([world.nowUs, measure(world, world, () => world).moneyOff.amount])
    return amounts
  })
  expect(twoPhase.filter(([, amount]) => amount > 0)).toEqual([])
  expect(saga.findLast(([atUs]) => atUs < 8 * S)[1]).toBeGreaterThan(0)
  expect(saga.some(([atUs, amount]) => atUs > 8 * S && amount === 0)).toBe(true)
})
