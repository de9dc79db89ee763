// What a shopping cart holds after two regions edit it concurrently, under each conflict resolution strategy.

import * as kit from '../../../src/kit/index.ts'
import { pickSome } from '../../../src/kit/index.ts'
import { cellOf, itemsOf } from '../protocol/resolution.ts'
import { CART } from '../protocol/writes.ts'
import { partition } from '../scenarios/shared.ts'
import type { Story, System } from '../system.ts'

interface Edit {
  readonly op: 'add' | 'remove'
  readonly item: string
}

export interface Variables {
  readonly resolution: keyof typeof STRATEGIES
  readonly cart: readonly string[]
  /** Alice edits in EU, and Bob edits in US `gapMs` later. */
  readonly edits: readonly [Edit, Edit]
  readonly gapMs: number
  readonly fastRegion: 'EU' | 'US'
  readonly skewMs: number
}

const ITEMS = ['jam', 'tea']
const EDIT_MS = 210
const HEAL_MS = 690

const STRATEGIES = {
  wallClock: 'It is stored as one value, with last write wins by wall clock.',
  siblings: 'Concurrent versions are kept as siblings, and merged by union.',
  crdt: 'It is a CRDT: an observed-remove set (OR-set).',
}

const ANSWERS: Readonly<Record<string, string>> = {
  '': 'Nothing',
  jam: 'Only jam',
  tea: 'Only tea',
  'jam and tea': 'Jam and tea',
}

/** Two edits that leave different carts: one to each item, or a removal against a second add of the same item. */
function drawEdits(random: kit.RandomSource, cart: readonly string[]): [Edit, Edit] {
  const [jam, tea] = ITEMS.map((item): Edit => ({ op: cart.includes(item) ? 'remove' : 'add', item }))
  const [one, other] = random.pick([
    [jam!, tea!],
    [tea!, jam!],
  ] as const)
  if (one.op === 'add' || random.unit() < 0.7) return [one, other]
  const again: Edit = { ...one, op: 'add' }
  return random.unit() < 0.5 ? [one, again] : [again, one]
}

function describeEdit({ op, item }: Edit, cart: readonly string[]): string {
  return `${op}s ${item}${op === 'add' && cart.includes(item) ? ' again' : ''}`
}

function explain({ resolution, gapMs, fastRegion, skewMs }: Variables): string {
  if (resolution === 'siblings')
    return 'A union keeps every item that is in either region’s cart, so a concurrent removal is undone. Clocks play no part.'
  if (resolution === 'crdt')
    return 'An OR-set merges operations, so both edits apply. A remove cancels only the adds that it has seen, so a concurrent add wins. Clocks play no part.'
  const isReversed = fastRegion === 'EU' && skewMs > gapMs
  const skew = isReversed
    ? `but ${skewMs} ms of clock skew gives Alice the higher timestamp`
    : `and ${skewMs} ms of clock skew in ${fastRegion} still leaves him the higher timestamp`
  return `Bob edits ${gapMs} ms later, ${skew}. Last write wins keeps ${isReversed ? 'her' : 'his'} whole cart, and discards the other edit.`
}

function formatCart(story: Story, region: string): string {
  const { data } = kit.nodeNamed(story, region, 'leader').memory!
  return kit.joinWithAnd(itemsOf(cellOf(data, CART).value).map(String))
}

export const merge: kit.Family<Variables, System> = {
  id: 'multileader/merge',
  version: 1,
  draw(random) {
    const cart = pickSome(random, ITEMS, random.pick([0, 1, 1, 2]))
    return {
      resolution: random.pick(['wallClock', 'wallClock', 'siblings', 'crdt'] as const),
      cart,
      edits: drawEdits(random, cart),
      gapMs: random.pick([200, 300, 400]),
      fastRegion: random.pick(['EU', 'EU', 'EU', 'US'] as const),
      skewMs: random.pick([100, 500, 800]),
    }
  },
  build(variables) {
    const { resolution, cart, edits, gapMs, fastRegion, skewMs } = variables
    const edit = (id: string, atMs: number, client: string, { op, item }: Edit) =>
      kit.tell(id, atMs, client, { name: op, value: item })
    const skew: kit.Command = { kind: 'clock', node: fastRegion, offsetUs: skewMs * kit.MS, driftPpm: 0 }
    return {
      scenario: 'multileader/own',
      topology: 'EU + US + Alice:client + Bob:client',
      change: {
        settings: {
          ...kit.STEADY_LATENCY,
          resolution,
          workload: 'cart',
          workloadEveryUs: 0,
          antiEntropyUs: 100 * kit.MS,
        },
        add: [
          ...cart.map((item, i) => edit(`fill-${item}`, 10 + 50 * i, 'Alice', { op: 'add', item })),
          { id: 'skew', atUs: 180 * kit.MS, do: skew },
          partition(190),
          edit('first', EDIT_MS, 'Alice', edits[0]),
          edit('second', EDIT_MS + gapMs, 'Bob', edits[1]),
          kit.heal('heal', HEAL_MS, 'partition'),
        ],
      },
      unusedParts: ['vector', 'writes'],
      askMs: 200,
      endMs: HEAL_MS + 160,
      given: `The cart ${cart.length === 0 ? 'is empty' : `holds ${kit.joinWithAnd(cart)}`}. ${STRATEGIES[resolution]} EU and US are partitioned, and the ${fastRegion} clock is ${skewMs} ms ahead.`,
      script: [
        `Alice ${describeEdit(edits[0], cart)} in EU.`,
        `${gapMs} ms later, Bob ${describeEdit(edits[1], cart)} in US.`,
        'The partition heals.',
      ],
      question: 'What is in the cart once the regions converge?',
      options: Object.values(ANSWERS),
      reason: explain(variables),
    }
  },
  premise: (story) =>
    story.history.every(({ outcome }) => outcome === 'ok') &&
    story.count('accepts', kit.by('US')) === 1 &&
    formatCart(story, 'EU') === formatCart(story, 'US'),
  measure(story) {
    const items = formatCart(story, 'EU')
    return {
      answer: ANSWERS[items]!,
      says: `Both edits were acknowledged. EU and US converged on ${items === '' ? 'an empty cart' : `a cart with ${items}`}.`,
    }
  },
}
