// The linearizability checker, the verdict alone and with its evidence, on histories that many clients made at once. The
// yardstick is one plain replay of the history in the order in which it took effect, which is what it would take if
// somebody knew that order.

import type { HistoryOperation } from '../../src/check/history.ts'
import { judge } from '../../src/check/judge.ts'
import { MODELS } from '../../src/check/models/models.ts'
import { honestHistory, type Workload } from '../check/honest.ts'
import { below, type Figure, median, told } from './measure.ts'

const base: Omit<Workload, 'seed' | 'operations'> = {
  clients: 50,
  keys: 10,
  mix: ['read', 'read', 'write', 'cas'],
  values: 8,
  unknown: 0.01,
}
const SIZES = [100, 1_000, 10_000]
const ROUNDS = 5
const WARM_UP = 2

export function measure(): readonly Figure[] {
  return [...SIZES.flatMap(rates), ...limits(), ...evidence()]
}

/** Operations a second, and how many times a plain replay that takes. */
function rates(operations: number): Figure[] {
  const history = honestHistory({ ...base, operations, seed: 1 })
  const verdict = judge(history, { model: 'cas', consistency: 'linearizable' })
  if (verdict.verdict !== 'holds') throw new Error(`${operations} operations: ${verdict.verdict}`)
  const order = verdict.orders.flatMap(({ placed }) => placed.map(({ id }) => history[id]!))
  const judged = typicalMs(() => judge(history, { model: 'cas', consistency: 'linearizable' }))
  const replayed = typicalMs(() => {
    const machine = MODELS.cas.start()
    const states = new Map<string, unknown>()
    for (const operation of order) {
      const state = states.get(operation.key) ?? machine.holding(null)
      states.set(operation.key, machine.stepOf(operation).apply(state))
    }
  })
  const rate = Math.round(operations / (judged / 1000)).toLocaleString('en')
  const name = `Linearizable? Key-value, 50 clients, ${operations.toLocaleString('en')} operations`
  return [
    told(name, `${rate} op/s`),
    told('… to one replay in a known order', `× ${(judged / replayed).toFixed(1)}`),
  ]
}

function limits(): Figure[] {
  const operations = 2_000
  const cases: readonly (readonly [string, Partial<Workload>, 'cas' | 'kv' | 'append'])[] = [
    ['10 keys', {}, 'cas'],
    ['one key', { keys: 1, mix: ['read', 'write'] }, 'cas'],
    ['writes, appends, deletes', { mix: ['read', 'read', 'write', 'cas', 'append', 'delete'] }, 'kv'],
  ]
  return cases.map(([what, more, model]) => {
    const history = honestHistory({ ...base, ...more, operations, seed: 1 })
    const ms = typicalMs(() => {
      const { verdict } = judge(history, { model, consistency: 'linearizable' })
      if (verdict !== 'holds') throw new Error(`${what}: ${verdict}`)
    })
    return below(`2,000 operations of 50 clients decided: ${what}`, ms, 1_000, 'ms')
  })
}

/** Of an early and a late read of one key, one is told something else. */
const BREAKAGES: Readonly<
  Record<string, (early: HistoryOperation, late: HistoryOperation) => HistoryOperation>
> = {
  'a stale read': (early, late) => ({ ...late, output: early.output }),
  'a read from the future': (early, late) => ({ ...early, output: late.output }),
  'an invented value': (_, late) => ({ ...late, output: 'never written' }),
  'a lost value': (_, late) => ({ ...late, output: null }),
}

/** For each breakage the slower of two workloads: one key whose values are all different, and ten keys with few values. */
function evidence(): Figure[] {
  const workloads: readonly Partial<Workload>[] = [{ keys: 1, mix: ['read', 'write'], values: 0 }, {}]
  const histories = workloads.map((more) => honestHistory({ ...base, ...more, operations: 2_000, seed: 1 }))
  return Object.entries(BREAKAGES).map(([what, spoil]) => {
    const times = histories.map((honest) => {
      const reads = honest.filter(
        ({ f, outcome, key }) => f === 'read' && outcome === 'ok' && key === honest[0]!.key,
      )
      const wrong = spoil(reads[20]!, reads.at(-20)!)
      const history = honest.map((each) => (each.id === wrong.id ? wrong : each))
      return typicalMs(() => {
        const { verdict } = judge(history, { model: 'cas', consistency: 'linearizable' })
        if (verdict !== 'broken') throw new Error(`${what}: ${verdict}`)
      })
    })
    return below(`2,000 operations judged, evidence included: ${what}`, Math.max(...times), 100, 'ms')
  })
}

function typicalMs(run: () => unknown): number {
  for (let round = 0; round < WARM_UP; round++) run()
  return median(
    Array.from({ length: ROUNDS }, () => {
      const begin = process.hrtime.bigint()
      run()
      return Number(process.hrtime.bigint() - begin) / 1e6
    }),
  )
}
