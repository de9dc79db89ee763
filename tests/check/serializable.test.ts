// Histories of whole transactions: the verdict is that of trying every order, and what breaks them is called by its name.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { History, HistoryOperation } from '../../src/check/history.ts'
import { judge } from '../../src/check/judge.ts'
import type { Value } from '../../src/check/values.ts'

type Step = readonly [f: string, key: string, value: Value]
type Store = Readonly<Record<string, Value>>

interface Draft {
  readonly steps: readonly (readonly [isRead: boolean, key: string])[]
  readonly outcome: HistoryOperation['outcome']
  /** Which of the values of its key a read is told instead; mostly none. */
  readonly wrong: number
}

const someDrafts = fc.array(
  fc.record({
    steps: fc.array(fc.tuple(fc.boolean(), fc.constantFrom('x', 'y')), { minLength: 1, maxLength: 3 }),
    outcome: fc.constantFrom<HistoryOperation['outcome']>('ok', 'ok', 'ok', 'ok', 'fail', 'unknown'),
    wrong: fc.nat(8),
  }),
  { minLength: 2, maxLength: 5 },
)

/** What comes of a step; undefined if it was told something else. */
function after(store: Store, [f, key, value]: Step, isTold: boolean): Store | undefined {
  const held = store[key] ?? null
  if (f === 'append') return { ...store, [key]: [...((held ?? []) as readonly Value[]), value] }
  if (f === 'w') return { ...store, [key]: value }
  return !isTold || JSON.stringify(held) === JSON.stringify(value) ? store : undefined
}

/** Played in their order, each alone; then some reads are told what was there at another time. */
function historyOf(drafts: readonly Draft[], write: 'w' | 'append'): History {
  let store: Store = {}
  const past: Store[] = [store]
  return drafts.map(({ steps, outcome, wrong }, id): HistoryOperation => {
    const old = past[wrong] ?? null
    const done = steps.map(([isRead, key], nth): Step => {
      const step: Step = isRead ? ['r', key, (old ?? store)[key] ?? null] : [write, key, id * 10 + nth]
      store = after(store, step, false)!
      return step
    })
    past.push(store)
    const asked = done.map(([f, key, value]) => [f, key, f === 'r' ? null : value])
    return {
      id,
      process: `p${id}`,
      f: 'txn',
      key: '',
      input: asked,
      output: outcome === 'ok' ? done : null,
      outcome,
      calledAt: id,
      endedAt: outcome === 'unknown' ? null : 100 + id,
      invokedUs: null,
      completedUs: null,
    }
  })
}

function hasOrder(left: History, store: Store): boolean {
  if (left.every(({ outcome }) => outcome !== 'ok')) return true
  return left.some((next) => {
    const isTold = next.outcome === 'ok'
    const steps = (isTold ? next.output : next.input) as readonly Step[]
    const now = steps.reduce<Store | undefined>((held, step) => held && after(held, step, isTold), store)
    return (
      now !== undefined &&
      hasOrder(
        left.filter((other) => other !== next),
        now,
      )
    )
  })
}

test.each(['append', 'w'] as const)('%s: the verdict is that of trying every order', async (write) => {
  const seen = { holds: 0, broken: 0, undecided: 0 }
  const check = (drafts: readonly Draft[]) => {
    const history = historyOf(drafts, write)
    const { verdict } = judge(history, { model: 'kv', consistency: 'serializable' })
    seen[verdict]++
    const isPossible = hasOrder(
      history.filter(({ outcome }) => outcome !== 'fail'),
      {},
    )
    if (verdict !== 'undecided') expect(verdict).toBe(isPossible ? 'holds' : 'broken')
  }
  await fc.assert(fc.property(someDrafts, check), { numRuns: 600, seed: 1 })
  expect(Math.min(seen.holds, seen.broken)).toBeGreaterThan(60)
  expect(seen.undecided).toBe(0)
})
