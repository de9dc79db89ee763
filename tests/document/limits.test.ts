// The limit that an error states is the real one: that value is accepted, and the next is refused.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { nodesOf } from '../../src/design/legacy/grammar1/nodes.ts'
import { OPTIONS, readOption } from '../../src/design/legacy/grammar1/options.ts'
import { writePhrase } from '../../src/design/legacy/grammar1/phrase.ts'
import { findPlace, readDocument, stockDocument } from '../../src/document/document.ts'
import { lineProblem } from '../../src/document/line.ts'

const problemOf = (system: string, line: string, grammar: 1 | 2 = 1) =>
  lineProblem(findPlace(SIMS, `${system}/own`)!, line, grammar)

test.each<[string, number, (n: number) => string]>([
  ['raft', 30, (n) => `n*${n}`],
  ['quorum', 30, (n) => `n*${n - 1} + c1`],
  ['replication', 30, (n) => `n*${n - 1} + m`],
  ['hashing', 30, (n) => `n*${n - 1} + dir`],
  ['transactions', 30, (n) => `p*${n - 4} + k1 + r*3`],
  ['events', 30, (n) => `r*${n - 1} + w`],
  ['leases', 30, (n) => `w*${n - 2} + lock + file`],
  ['raft', 30, (n) => Array.from({ length: n }, (_, i) => `n${i}`).join('+')],
  ['raft', 30, (n) => 'n'.repeat(n)],
  ['raft', 10, (n) => `eu[n1] -${n}s- us[n2]`],
  ['raft', 100, (n) => `n1(at ${n} 0)`],
  ['raft', 10_000, (n) => `n1 +${' '.repeat(n - 6)}n2`],
  ['hashing', 8, (n) => `n1(weight ${n}) + n2 + n3 + dir`],
  ['load', 200, (n) => `users -> api*${n - 1}`],
  ['load', 198, (n) => `users -> api*199(scales from ${n})`],
])('%s: a limit of %d (%#)', (system, limit, lineWith) => {
  for (const grammar of [1, 2] as const) expect(problemOf(system, lineWith(limit), grammar)).toBeNull()
  for (const over of [limit + 1, limit + 970])
    expect(problemOf(system, lineWith(over))).toMatch(new RegExp(`\\b${limit.toLocaleString('en')}\\b`))
  // Grammar 2 samples a design with too many nodes.
  if (system !== 'load') expect(problemOf(system, lineWith(limit + 1), 2)).toMatch(/\d/)
})

test('every numeric option reads both ends of its stated range, and nothing beyond', () => {
  for (const spec of OPTIONS.filter(({ phrase }) => phrase.unit !== null)) {
    const read = (value: number) => readOption(writePhrase(spec.phrase, value), [spec])
    for (const value of [spec.min, spec.max]) expect(read(value)).toEqual({ spec, value })
    expect(read(spec.max + 1)).toContain(writePhrase(spec.phrase, spec.max))
  }
})

test('the size suggested for an autoscaled component is within the node limit', () => {
  const [suggested] = /api\*\d+/.exec(problemOf('load', 'users -> api(scales from 195)')!)!
  expect(nodesOf(`users -> ${suggested}(scales from 195)`).ok).toBe(true)
})

const nested = (depth: number): unknown => JSON.parse(`${'['.repeat(depth)}${']'.repeat(depth)}`)
const added = (commands: readonly object[]) => ({
  added: commands.map((command, i) => ({ id: `h${i}`, atUs: 0, do: command })),
})

test.each<[string, number, (n: number) => object]>([
  ['interventions', 10_000, (n) => added(Array(n).fill({ kind: 'heal' }))],
  [
    'levels',
    7,
    (n) => added([{ kind: 'tell', node: 'c1', order: { name: 'startWorkload', a: nested(n - 1) } }]),
  ],
  ['levels', 7, (n) => added([{ kind: 'plan', name: 'a', nodes: ['n1'], plan: { a: nested(n - 1) } }])],
  ['length', 100, (n) => ({ seed: 's'.repeat(n) })],
  ['us', 600_000_000, (n) => ({ at: { us: n, row: null } })],
])('a saved run names its limit on %s: %d (%#)', (noun, limit, partWith) => {
  const stock = stockDocument(findPlace(SIMS, 'raft/own')!)
  const problemAt = (n: number) => readDocument({ ...stock, ...partWith(n) }, SIMS).problem
  expect(problemAt(limit)).toBeNull()
  for (const over of [limit + 1, limit + 50_000])
    for (const part of [noun, ` ${limit.toLocaleString('en')}`]) expect(problemAt(over)).toContain(part)
})
