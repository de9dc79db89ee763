// Measures ring balance and key movement over many rings, and compares the results with theory. With n nodes of v
// tokens each, a node's share follows a Beta(v, (n-1)v) distribution, and a new node's share is 1/(n+1) on average.

import type { Table, TableRow } from '../../../src/kit/index.ts'
import { jump } from '../protocol/placement/jump.ts'
import { evenness, hashedKeys, type Keys, movesBetween } from '../protocol/placement/measure.ts'
import { modulo } from '../protocol/placement/modulo.ts'
import { DEFAULT_OPTIONS, type Member, type Scheme } from '../protocol/placement/placement.ts'
import { placeOnRing, type Ring, ringShares } from '../protocol/placement/ring.ts'

/**
 * The expected ratio of the largest ring share to the mean share, for each number of tokens per node. With one token
 * per node, the ratio is 1 + 1/2 + … + 1/10.
 */
const FULLEST = { 1: 2.929, 10: 1.53, 100: 1.16 } as const
const POINTS = [1, 10, 100] as const
const NODES = 10

export const balance: Table = {
  id: 'balance',
  title: 'Balance and movement of placements, ten nodes, averages over many rings',
  source:
    'Beta(v, (n-1)v) shares: sd/mean = sqrt((n-1)/(nv+1)); moves 1/(n+1); Karger et al. 1997, Lamping and Veach 2014',
  rows(effort) {
    const rings = effort === 'full' ? 1000 : 60
    const keys = keysFor(effort === 'full' ? 100_000 : 10_000)
    return [
      ...POINTS.flatMap((points) => ringRows(points, rings)),
      row('busiest heir of a dead node, 1 point', sampleTakeoverShare(1, rings), 1, 0),
      // The published figure is only "about a fifth", so the reference value of 0.19 was obtained by measurement.
      row('busiest heir of a dead node, 100 points', sampleTakeoverShare(100, rings), 0.19, 0.015),
      moveRow('moved by modulo, 10 to 11 nodes', keys, modulo, 10 / 11),
      moveRow('moved by jump hash, 10 to 11 nodes', keys, jump, 1 / 11),
    ]
  },
}

function nodes(count: number): Member[] {
  return Array.from({ length: count }, (_, i) => ({ id: `n${i + 1}`, weight: 1, domain: `n${i + 1}` }))
}

function ringWith(count: number, tokens: number, salt: number): Ring {
  return placeOnRing(nodes(count), { ...DEFAULT_OPTIONS, tokens, salt })
}

/** Samples a measurement over many rings, each with a different salt. */
function overRings(rings: number, measure: (salt: number) => number): Sample {
  return sampleOf(Array.from({ length: rings }, (_, i) => measure(i + 1)))
}

function ringRows(points: (typeof POINTS)[number], rings: number): TableRow[] {
  const shares = (salt: number) => evenness(ringShares(ringWith(NODES, points, salt)), nodes(NODES))
  const squares = overRings(rings, (salt) => shares(salt).sdOverMean * shares(salt).sdOverMean)
  const fullest = overRings(rings, (salt) => shares(salt).maxOverMean)
  const moved = overRings(rings, (salt) => ringShares(ringWith(NODES + 1, points, salt))[NODES]!)
  const sd = Math.sqrt(squares.mean)
  const each = `${points} ${points === 1 ? 'point' : 'points'} a node`
  return [
    {
      label: `sd over mean, ${each}`,
      measured: sd,
      published: Math.sqrt((NODES - 1) / (NODES * points + 1)),
      // Error propagation: the error of sqrt(x) is the error of x divided by 2 * sqrt(x).
      allowed: (3 * squares.error) / (2 * sd),
      unit: '',
    },
    // The published values for 10 and 100 tokens are averages rounded to two decimals, so allow a tolerance for them.
    row(`fullest over mean, ${each}`, fullest, FULLEST[points], points === 1 ? 0 : 0.02),
    row(`moved by an 11th node, ${each}`, moved, 1 / (NODES + 1), 0),
  ]
}

/**
 * Samples the largest fraction of a failed node's keys that any single node takes over. With one token per node, this
 * fraction is always 1.
 */
function sampleTakeoverShare(points: number, rings: number): Sample {
  return overRings(rings, (salt) => takeoverShareOf(points, salt))
}

/**
 * Computes the largest fraction of a failed node's keys that any single node takes over, for one ring. Each arc of the
 * failed node goes to the owner of the next token.
 */
function takeoverShareOf(points: number, salt: number): number {
  const before = ringWith(NODES, points, salt)
  const after = placeOnRing(before.members.slice(1), { ...DEFAULT_OPTIONS, ...before.options }, before)
  const [lost = 0, ...was] = ringShares(before)
  const gains = ringShares(after).map((share, i) => share - was[i]!)
  return Math.max(...gains) / lost
}

function moveRow(label: string, keys: Keys, { place }: Scheme, published: number): TableRow {
  const [before, after] = [NODES, NODES + 1].map((count) => place(nodes(count), DEFAULT_OPTIONS, null))
  const measured = movesBetween(before!, after!, keys).moved / keys.hashes.length
  // Keys move independently, so the standard error of the moved fraction is that of a binomial proportion.
  const allowed = 3 * Math.sqrt((published * (1 - published)) / keys.hashes.length)
  return { label, measured, published, allowed, unit: '' }
}

function keysFor(count: number): Keys {
  return hashedKeys(
    Array.from({ length: count }, (_, i) => `user:${i}`),
    0,
  )
}

interface Sample {
  readonly mean: number
  /** Standard error of the mean. */
  readonly error: number
}

function sampleOf(values: readonly number[]): Sample {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0)
  return { mean, error: Math.sqrt(squares / (values.length - 1) / values.length) }
}

/** The tolerance is three standard errors plus the rounding error of the published figure. */
function row(label: string, { mean, error }: Sample, published: number, rounding: number): TableRow {
  return { label, measured: mean, published, allowed: 3 * error + rounding, unit: '' }
}
