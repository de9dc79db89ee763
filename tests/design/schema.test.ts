// Validation of untrusted designs and canvases: what is refused, how it is explained, and that the rest is safe to use.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { describeDesign } from '../../sims/load/compile/model.ts'
import { checkCanvas } from '../../src/design/canvasSchema.ts'
import { KINDS } from '../../src/design/kinds.ts'
import { COMPONENT_GROUPS, CONNECTION_GROUPS } from '../../src/design/options/catalog.ts'
import { checkDesign } from '../../src/design/schema.ts'
import { IS_NIGHTLY } from '../effort.ts'
import { valuesOf } from './designs.ts'
import { SHOP } from './drawn.ts'

function withValue(data: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value
  const child = withValue(Object(data)[key], rest, value)
  return Array.isArray(data) ? Object.assign([...data], { [key]: child }) : { ...Object(data), [key]: child }
}

function pathsOf(data: unknown): string[][] {
  if (typeof data !== 'object' || data === null) return []
  return Object.entries(data).flatMap(([key, child]) => [
    [key],
    ...pathsOf(child).map((path) => [key, ...path]),
  ])
}

test('a valid design is returned unchanged', () => {
  expect(checkDesign(SHOP)).toStrictEqual({ ok: true, value: SHOP })
})

test.each([
  ['version', 6, /version 6.*Update/],
  ['version', undefined, /^design.version is missing/],
  ['flow', [], /design.flow is not a known field. Did you mean “flows”/],
  ['slice', 0.5, /design.slice is 0.5. Use a whole number/],
  ['components', new Array(201).fill(SHOP.components[0]), /a list of 201. Use a list of at most 200/],
  ['components.1.kind', 'servise', /components\[1\].kind is “servise”. Did you mean “service”/],
  ['components.1.name', '__proto__', /“__proto__”. That name is reserved/],
  ['components.1.name', 'DB', /“db” is listed twice/],
  ['components.1.options.__proto__', 1, /no option “__proto__”/],
  ['components.1.options.workers', 0, /workers set to 0. Use a whole number from 1 to 10,000/],
  ['components.1.placement', [{ region: 'eu', count: 5 }], /count of 2.*adds up to 5/],
  ['components.3.options.replicas', 2, /Set replication to async/],
  ['components.3.options', { replication: 'quorum', w: 5 }, /W=5 and N=3/],
  ['components.3.options.replication', 'raft', /count of 1.*3 servers/],
  ['connections.0.to', 'apo', /“apo”.*Did you mean “api”/],
  ['connections.1.to', 'users', /leads to users/],
  ['connections.0.options.retrys', 3, /“retrys”. Did you mean “retries”/],
  ['flows.0.from', 'api', /Start it at a users component/],
  ['flows.0.hops.0.to', 'db', /users -> db, which is not a connection/],
  ['flows.0.hops.0.operation', 'read', /api, which is not a database/],
  ['flows.0.hops.2.operation', 'truncate', /“truncate”. Try/],
  ['distances', [{ between: ['eu', 'us'], us: 1 }], /“eu”, where nothing runs/],
])('an invalid %s is explained (%#)', (path, value, error) => {
  expect(checkDesign(withValue(SHOP, path.split('.'), value))).toEqual({
    ok: false,
    error: expect.stringMatching(error),
  })
})

test('every mutated design is refused, or can be described', async () => {
  const values = [
    undefined,
    null,
    true,
    -1,
    0,
    1,
    3,
    1e5,
    1e6,
    1e300,
    Number.NaN,
    '',
    '__proto__',
    'prototype',
    'db',
    [],
    {},
  ]
  const paths = pathsOf(SHOP)
  const at = (key: string) => fc.constantFrom(...paths.filter((path) => path.at(-1) === key))
  const options = [...COMPONENT_GROUPS, ...CONNECTION_GROUPS].flatMap((group) => group.options)
  const validOptions = paths
    .filter((path) => path.at(-1) === 'options')
    .flatMap((path) =>
      options.flatMap((spec) =>
        [...valuesOf(spec), 1e9].map((value) => [[...path, spec.key], value] as const),
      ),
    )
    .filter(([path, value]) => checkDesign(withValue(SHOP, path, value)).ok)
  const mutation = fc.oneof(
    fc.tuple(fc.constantFrom(...paths), fc.constantFrom<unknown>(...values)),
    fc.tuple(at('kind'), fc.constantFrom(...KINDS.map(({ kind }) => kind))),
    fc.tuple(fc.oneof(at('count'), at('slice')), fc.constantFrom(2, 10, 1e5)),
    { arbitrary: fc.constantFrom(...validOptions), weight: 2 },
  )
  const samples = await fc.sample(fc.array(mutation, { minLength: 1, maxLength: 4 }), {
    seed: 3,
    numRuns: IS_NIGHTLY ? 10_000 : 1_000,
  })
  const accepted = samples
    .map((mutations, i) =>
      checkDesign(
        mutations.reduce<unknown>(
          (data, [path, value]) => withValue(data, path, value),
          i % 2 ? SHOP : { ...SHOP, flows: [] },
        ),
      ),
    )
    .flatMap((checked) => (checked.ok ? checked.value : []))
  expect(accepted.length).toBeGreaterThan(samples.length / 4)
  for (const design of accepted) {
    const fix = describeDesign(design).problem?.fix
    if (fix !== undefined) expect(checkDesign(fix)).toEqual({ ok: true, value: fix })
  }
})

test('a canvas keeps any text, and refuses reserved keys and invalid coordinates', () => {
  const canvas = {
    positions: { prototype: { x: -5, y: 9 } },
    notes: [{ text: '<b>\n__proto__' }],
    groups: [],
  }
  expect(checkCanvas(canvas)).toEqual({ ok: true, value: canvas })
  expect(checkCanvas(withValue(canvas, ['positions', '__proto__'], { x: 0, y: 0 })).ok).toBe(false)
  expect(checkCanvas(withValue(canvas, ['notes', '0', 'at'], { x: 1e99, y: 0 }))).toMatchObject({
    error: expect.stringContaining('canvas.notes[0].at.x is 1e+99'),
  })
})
