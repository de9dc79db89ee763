// Stored designs are explicit: defaults are frozen, names mean nothing, and nothing is added silently.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { nodesOfDesign } from '../../../../sims/load/compile/compile.ts'
import { resolveText } from '../../../../sims/load/compile/legacy/resolve.ts'
import { describeDesign } from '../../../../sims/load/compile/model.ts'
import { sliceDesign } from '../../../../sims/load/compile/slice.ts'
import { wireDesign } from '../../../../sims/load/compile/wiring.ts'
import type { Design } from '../../../../src/design/design.ts'
import { renameComponent } from '../../../../src/design/edit.ts'
import type { OptionField } from '../../../../src/design/model.ts'
import { checkDesign } from '../../../../src/design/schema.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { anyDesign, drawnOn, need } from '../../../design/designs.ts'
import { draw, SHOP } from '../../../design/drawn.ts'
import { asReleased } from '../../../design/frozen.ts'
import { tries } from '../../../effort.ts'
import { memoryOf } from '../running.ts'
import { OWN } from './running.ts'

const EVERY_KIND = draw(
  'users -> cdn -> limiter -> lb -> api x2 -> cache; lb -> web; api -> db; api -> stream -> worker -> queue -> mailer; web -> a:store (async); web -> b:store (quorum)',
)
const nodesOf = (design: Design) => need(nodesOfDesign(design))
const runnable = fc
  .oneof(anyDesign, drawnOn(SHOP), drawnOn(EVERY_KIND))
  .filter((design) => nodesOfDesign(design).ok)

/** The capacity is another way to state the service time, so it has no default of its own. */
const valuesOf = (fields: readonly OptionField[]) =>
  Object.fromEntries(
    fields.flatMap(({ key, value }) => (value === null || key === 'capacity' ? [] : [[key, value]])),
  )

function writeOutDefaults(design: Design): Design {
  const model = describeDesign(design)
  const fill = <T extends { options: object }>(
    list: readonly T[],
    models: readonly { options: readonly OptionField[] }[],
  ) => list.map((each, i) => ({ ...each, options: { ...valuesOf(models[i]!.options), ...each.options } }))
  return need(
    checkDesign({
      ...design,
      components: fill(design.components, model.components),
      connections: fill(design.connections, model.connections),
      flows: fill(design.flows ?? [], model.flows),
    }),
  )
}

test('a stored design keeps the defaults that it omits', async () => {
  const stored = need(checkDesign({ ...EVERY_KIND, version: 3 }))
  const lines = nodesOf(asReleased(stored)).map((node) => `${JSON.stringify(node)}\n`)
  const { components, flows } = describeDesign(SHOP)
  const switchable = components[1]!.options.filter(({ group }) => /Autoscaling|election/.test(group))
  const released = flows[0]!.options.filter(({ key }) => ['rate', 'writes', 'keys', 'action'].includes(key))
  await expect(
    `${lines.join('')}${JSON.stringify([switchable, released].map(valuesOf))}\n`,
  ).toMatchFileSnapshot('../../../design/testdata/version3-defaults.txt')
})

test('writing out the defaults never changes the nodes', async () => {
  await fc.assert(
    fc.property(runnable, (design) => {
      expect(nodesOf(writeOutDefaults(design))).toEqual(nodesOf(design))
    }),
    { numRuns: tries(300) },
  )
})

test('names and products never change behavior', async () => {
  const disguise = (design: Design, word: string) => {
    const renamed = design.components.reduce(
      (all, { name }, i) => need(renameComponent(all, name, `n${i}-${word}`)),
      design,
    )
    const components = renamed.components.map((each) => ({ ...each, product: word }))
    // A path id is a hash of a name, so only which ids are equal can be compared.
    const ids: unknown[] = []
    const renumber = (key: string, value: unknown) => {
      if (key !== 'pathId') return value
      ids.push(value)
      return ids.indexOf(value)
    }
    return JSON.stringify(nodesOf({ ...renamed, components }), renumber).replaceAll(`-${word}`, '')
  }
  await fc.assert(
    fc.property(runnable, fc.constantFrom('etcd', 'redis', 'kafka', 'users', 'replica'), (design, word) => {
      expect(disguise(design, word)).toBe(disguise(design, 'box'))
    }),
    { numRuns: tries(100) },
  )
})

test('a balancer checks health without panic mode, also with a stated interval', () => {
  for (const lb of ['lb', 'lb (health check every 1s)'])
    expect(nodesOf(draw(`users -> ${lb} -> api x3`))[1]!.plan).toMatchObject({
      calls: { api: { checkUs: 1e6, panic: 0.005 } },
    })
})

test.each([
  ['users -> lb -> api x3 -> redis; api -> db', {}],
  ['users -[3 retries]-> api', { keys: 0, retries: 3, retryBudget: 0.1 }],
  ['users -> job x2 (fencing) -> etcd', { writes: 1, leaderElection: true, fencing: true, leaseOnly: true }],
])('resolving %s writes only the capacities and what differs', (text, options) => {
  const { components, connections } = need(resolveText(text))
  const { replication: _, ...written } = Object.assign(
    {},
    ...[...components, ...connections].map((each) => each.options),
  )
  expect(written).toEqual({ workers: expect.any(Number), serviceUs: expect.any(Number), ...options })
})

test.each([
  ['api -> db', /Add users in front of api/],
  ['users -> queue -> db', /Add a consumer/],
  ['users -> job x2 (leader election)', /nowhere to keep the lease/],
  ['users -> api (idempotency keys)', /idempotency keys. Add one/],
  ['users -> api (idempotency keys) -> db', /Turn them on in db/],
  ['users -> limiter -> api; limiter -> cache', /hold its counters/],
  ['users (100k/s) -> api -> db; slice 1:100', /slice/],
])('%s has a problem that its fix solves', (text, error) => {
  const { problem } = describeDesign(draw(text))
  expect(problem!.error).toMatch(error)
  expect(describeDesign(problem!.fix!).problem).toBeNull()
})

test('nodes show their component’s label', () => {
  const nodes = nodesOf(need(renameComponent(SHOP, 'api', 'Order API')))
  expect(nodes.flatMap(({ label }) => label ?? [])).toEqual(['Order API 1', 'Order API 2'])
})

test('a slice divides the rate and keys of each flow', () => {
  const design = { ...SHOP, slice: 10 }
  expect(sliceDesign({ design, wires: wireDesign(design) }).flows!.map(({ options }) => options)).toEqual([
    { rate: 10, keys: 10 },
    { rate: 2, keys: 10 },
  ])
})

test.each([
  ['3 retries', 4],
  ['3 retries, retry budget 10%', 1],
])('with %s, a failing request makes about %i calls', (options, calls) => {
  const { sim, scenario } = OWN
  const topology = nodesOf(draw(`users -[${options}]-> api (100% errors)`))
  const world = createWorld(worldSpec(sim, { ...scenario, topology }, '1', defaultSettings(sim), [], []))
  world.advanceTo(5_000_000)
  const users = memoryOf(world, 'users')
  expect(1 + users.calls[0]!.again / users.wanted).toBeCloseTo(calls, 1)
  expect(world.violations).toEqual([])
})

test('an option whose switch is off gets a warning that uses the label', () => {
  const design = need(renameComponent(draw('users -> api x3 (min 2)'), 'api', 'Order API'))
  expect(describeDesign(design).notices[0]).toMatchObject({
    text: '“Autoscale from” has no effect on Order API until you turn on “Autoscaling”.',
    component: 'Order-API',
  })
})
