// A design survives being written as text, after any edits.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as edit from '../../src/design/edit.ts'
import { KINDS } from '../../src/design/kinds.ts'
import { parseDesign } from '../../src/design/legacy/grammar2/parse.ts'
import { optionsOfKind } from '../../src/design/options/catalog.ts'
import { tries } from '../effort.ts'
import { anyLegacyDesign, EMPTY_LEGACY_DESIGN, need, valuesOf } from './designs.ts'
import { serializeDesign } from './printGrammar2.ts'

function parse(text: string) {
  const reading = parseDesign(text)
  if (!reading.ok) throw new Error(`${reading.error}\n${text}`)
  return reading.value.design
}

test('parsing the text of any design gives that design', async () => {
  await fc.assert(
    fc.property(anyLegacyDesign, (design) => {
      const text = serializeDesign(design)
      expect(parse(text), text).toEqual(design)
    }),
    { numRuns: tries(1000) },
  )
})

test('every value of every option of every kind is read back', () => {
  let checked = 0
  for (const { kind, name } of KINDS)
    for (const spec of optionsOfKind(kind).filter(({ isInGrammar2 }) => isInGrammar2)) {
      const added = need(edit.addComponent(EMPTY_LEGACY_DESIGN, kind))
      const base = spec.modes ? need(edit.setOption(added, name, 'replication', spec.modes[0]!)) : added
      for (const edited of valuesOf(spec, true).map((each) => edit.setOption(base, name, spec.key, each))) {
        if (!edited.ok) continue
        const text = serializeDesign(edited.value)
        expect(parse(text), text).toEqual(edited.value)
        checked++
      }
    }
  expect(checked).toBeGreaterThan(700)
})

const TEXT = `users (500 req/s) -> lb (least connections) -> api x4 (2 in eu, 2 in us) -> redis (ttl 30s)
api -[timeout 200ms, 2 retries]-> orders:store (4 shards)
eu -45ms- us`

test('clean text is written as it was typed', () => {
  expect(serializeDesign(parse(TEXT))).toBe(TEXT)
})

test('Mermaid that an earlier release exported is still read', () => {
  expect(
    parse(`flowchart LR
  n1(["users"])
  n2["api (in eu)"]
  n3[("db (in us)")]
  n1 --> n2
  n2 -->|"2 retries"| n3
  subgraph r1["region eu"]
    n2
  end
  subgraph r2["region us"]
    n3
  end
  %% netsplit: eu -45ms- us`),
  ).toEqual(parse('users -> api (in eu) -[2 retries]-> db (in us); eu -45ms- us'))
})

const BASE = parse('users -> lb -> api x2 -> db x3')

test.each([
  [edit.addComponent(BASE, 'store'), 'users -> lb -> api x2 -> db x3\ndb-2'],
  [edit.removeComponent(BASE, 'lb', true), 'users -> api x2 -> db x3'],
  [edit.removeComponent(BASE, 'db'), 'users -> lb -> api x2'],
  [edit.renameComponent(BASE, 'db', 'short links'), 'users -> lb -> api x2 -> short-links:store x3'],
  [edit.connect(BASE, 'lb', 'db'), 'users -> lb -> api x2 -> db x3\nlb -> db'],
  [edit.disconnect(BASE, 'api', 'db'), 'users -> lb -> api x2\ndb x3'],
  [edit.setKind(BASE, 'lb', 'cdn'), 'users -> lb:cdn -> api x2 -> db x3'],
  [edit.setCount(BASE, 'db', 4), 'users -> lb -> api x2 -> db (4 shards)'],
  [
    edit.setOption(BASE, 'db', 'replication', 'semi-sync'),
    'users -> lb -> api x2 -> db (semi-sync, 3 shards)',
  ],
  [edit.setRegions(BASE, 'api', ['eu', 'us']), 'users -> lb -> api x2 (1 in eu, 1 in us) -> db x3'],
  [edit.setConnectionOption(BASE, 'api', 'db', 'retries', 1), 'users -> lb -> api x2 -[1 retry]-> db x3'],
])('edit %# changes only what it names', (edited, text) => {
  expect(serializeDesign(need(edited))).toBe(text)
})

test.each([
  [edit.renameComponent(BASE, 'db', 'API'), 'The name API is taken'],
  [edit.connect(BASE, 'api', 'users'), 'users send requests and take no calls'],
  [edit.connect(BASE, 'api', 'db'), 'api already calls db'],
  [edit.setOption(BASE, 'api', 'workers', 0), 'Workers must be between 1 and 10M'],
  [edit.setOption(BASE, 'db', 'replicas', 2), 'db has no option “replicas”'],
  [edit.setRegions(BASE, 'lb', ['eu', 'us']), 'lb needs 2 servers to be in 2 regions'],
])('edit %# is refused with a reason', (edited, error) => {
  expect(edited).toEqual({ ok: false, error })
})
