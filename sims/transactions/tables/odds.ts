// Measures how often a coordinator crash at a random time blocks two-phase commit, and how many steps a saga
// compensates. Results over many runs are compared with the analytical values, within three standard errors.

import { createStreams } from '../../../src/engine/random.ts'
import { exp, ln, type Table, type TableRow } from '../../../src/kit/index.ts'
import type { Truth } from '../observer/truth.ts'
import { benchWorld, LATENCY_US, ORDER_SENT_US, SYNC_US } from './bench.ts'

const SITES = 4
const END_US = 1_500_000
/** The time at which the participants prepare: after the client's disk sync and four message delays. */
const PREPARED_US = ORDER_SENT_US + SYNC_US + 4 * LATENCY_US
/**
 * The window during which a coordinator crash blocks the participants. The window ends when the decision is sent, so it
 * covers forcing the prepare record, delivering the vote and forcing the decision record.
 */
const WINDOW_US = SYNC_US + LATENCY_US + SYNC_US
/** A participant that is in doubt for longer than this counts as blocked. */
const BLOCKED_AFTER_US = 300_000
const DOWNTIME_US = 600_000

export const odds: Table = {
  id: 'transaction-odds',
  title: 'How often two-phase commit is blocked, and how many steps a saga undoes',
  source:
    'blocked: 1 - exp(-rate * window); undone of n steps that fail with p: the sum over j of (j-1) p (1-p)^(j-1)',
  rows(effort) {
    const runs = effort === 'full' ? 4_000 : 250
    return [
      ...[5, 50, 200].map((rate) => blockedRow(rate, runs)),
      ...[0.1, 0.3, 0.6].map((share) => undoneRow(share, runs)),
    ]
  },
}

// Blocking in two-phase commit.

function blockedRow(perSecond: number, runs: number): TableRow {
  const draw = createStreams(`blocked ${perSecond}`).open('crash')
  let blocked = 0
  for (let run = 0; run < runs; run++) {
    const afterUs = Math.floor((-ln(1 - draw()) / perSecond) * 1_000_000)
    // Skip the simulation for crashes long after the transaction has finished.
    if (afterUs < 10 * WINDOW_US && isBlocked(PREPARED_US + afterUs)) blocked++
  }
  const published = 1 - exp((-perSecond * WINDOW_US) / 1_000_000)
  return {
    label: `blocked, ${perSecond} crashes a second`,
    measured: (100 * blocked) / runs,
    published: 100 * published,
    allowed: 300 * Math.sqrt((published * (1 - published)) / runs),
    unit: '%',
  }
}

/** Whether a coordinator crash at `atUs` leaves a participant in doubt until the restart. */
function isBlocked(atUs: number): boolean {
  const { world } = benchWorld({
    sites: SITES,
    settings: { clientRetries: 0 },
    interventions: [
      { id: 'crash', atUs, do: { kind: 'crash', node: 'k1' } },
      { id: 'back', atUs: atUs + DOWNTIME_US, do: { kind: 'restart', node: 'k1' } },
    ],
  })
  world.advanceTo(END_US)
  const { past } = world.truth as Truth
  return past.some(({ kind, fromUs, untilUs }) => kind === 'doubts' && untilUs - fromUs > BLOCKED_AFTER_US)
}

// Compensations in a saga.

function undoneRow(share: number, runs: number): TableRow {
  let undone = 0
  for (let run = 0; run < runs; run++) undone += stepsUndone(share, String(run + 1))
  const { mean, variance } = expected(share)
  return {
    label: `undone, ${SITES} steps that fail with ${share}`,
    measured: undone / runs,
    published: mean,
    allowed: 3 * Math.sqrt(variance / runs),
    unit: 'steps',
  }
}

function stepsUndone(stepFails: number, seed: string): number {
  const { world } = benchWorld({ sites: SITES, seed, settings: { protocol: 'orchestrated', stepFails } })
  world.advanceTo(END_US)
  const { sagas } = world.truth as Truth
  return Object.values(sagas).reduce((sum, saga) => sum + Object.keys(saga.undone).length, 0)
}

/**
 * The mean and variance of the number of compensated steps. If step j is the first to fail, the j-1 earlier steps are
 * compensated.
 */
function expected(p: number): { readonly mean: number; readonly variance: number } {
  let [mean, square, reached] = [0, 0, 1]
  for (let before = 0; before < SITES; before++) {
    mean += before * p * reached
    square += before * before * p * reached
    reached *= 1 - p
  }
  return { mean, variance: square - mean * mean }
}
