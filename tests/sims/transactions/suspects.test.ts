// The observer builds the graph of dependencies only while a transaction is a suspect. That must hide nothing, in whatever order
// transactions read, write and commit.

import { expect, it } from 'vitest'
import {
  checkIsolation,
  onCommitted,
  onInstalled,
  watchReads,
} from '../../../sims/transactions/observer/isolation.ts'
import { observer } from '../../../sims/transactions/observer/observer.ts'
import { fateOf } from '../../../sims/transactions/observer/truth.ts'
import type { Row } from '../../../sims/transactions/protocol/state.ts'
import type { SiteView } from '../../../sims/transactions/system.ts'
import { fractions } from '../../bench/measure.ts'

interface Step {
  readonly does: string
  readonly tx: string
  readonly key: string
}

/** Each row has a site of its own. */
function violationsOf(steps: readonly Step[], suspectsAll: boolean): readonly unknown[] {
  const truth = observer.start([])
  if (suspectsAll) truth.isolation.lastSuspect = Number.POSITIVE_INFINITY
  const rows: Record<string, Row> = {}
  const found: unknown[] = []
  for (const [at, { does, tx, key }] of steps.entries()) {
    const fate = fateOf(truth, tx, at)
    if (does === 'read') {
      const tasks = { [tx]: { phase: 'worked', ops: [{ key }] } }
      watchReads(truth, { id: key, memory: { rows, tasks } } as unknown as SiteView, [tx])
      continue
    }
    if (does === 'write') {
      rows[key] = { value: at, by: tx }
      onInstalled(truth.isolation, fate, [{ key, value: at }])
    }
    onCommitted(truth.isolation, fate)
    checkIsolation(truth, { violate: (...what) => found.push([at, ...what]), note() {} })
  }
  return found
}

it('finds the same anomaly at the same step as building the graph at every commit', () => {
  const random = fractions()
  const oneOf = (all: readonly string[]) => all[Math.floor(random() * all.length)]!
  let broken = 0
  for (let round = 0; round < 2_000; round++) {
    const steps = Array.from({ length: 10 }, () => ({
      does: oneOf(['read', 'read', 'write', 'write', 'commit']),
      tx: oneOf(['t1', 't2', 't3']),
      key: oneOf(['x', 'y']),
    }))
    const expected = violationsOf(steps, true)
    expect(violationsOf(steps, false), JSON.stringify(steps)).toEqual(expected)
    broken += expected.length
  }
  expect(broken).toBeGreaterThan(200)
})
