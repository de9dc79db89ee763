// An option that has no effect where it is set causes a warning.

import { describe, expect, test } from 'vitest'
import { describeDesign } from '../../../../sims/load/compile/model.ts'
import { setOption } from '../../../../src/design/edit.ts'
import { addFlow, removeFlow } from '../../../../src/design/flowEdits.ts'
import { PRODUCTS } from '../../../../src/design/products/catalog.ts'
import { need } from '../../../design/designs.ts'
import { designOf, warningsOf } from '../model/requestFlows/running.ts'

const idleIn = (text: string) => warningsOf(text).filter((warning) => warning.includes('has no effect'))

test.each([
  ['service * 3', 'min-servers=2', 'autoscaling=on'],
  ['service', 'fencing=on', 'leader-election=on'],
  ['service', 'burst=5', 'rate-limit=500/s'],
  ['limiter', 'undelayed=5', 'algorithm=leaky'],
  ['cache', 'flush-interval=2s', 'write-policy=back'],
  ['store', 'waits-for-standby=on', 'replication=sync'],
  ['store', 'semi-sync-timeout=1s', 'replication=semi-sync'],
  ['service', 'unhealthy-threshold=1', 'health-check=1s'],
  ['balancer', 'ejection-time=1s', 'eject-after=3'],
])('on a %s, %s needs %s', (type, option, needed) => {
  const text = (options: string) => `it: ${type} [${options}]; db: store; users -> it -> db`
  expect(idleIn(text(option))).toHaveLength(1)
  expect(idleIn(text(`${option}, ${needed}`))).toEqual([])
})

test.each([
  ['backoff=1s', 'retries=2'],
  ['retry-budget=20%', 'retries=2'],
  ['breaker-open=1s', 'breaker-threshold=50%'],
])('on a call, %s needs %s', (option, needed) => {
  for (const flow of ['', 'flow f from users { users -> api }']) {
    const text = (options: string) => `api: service; users -> api [${options}]; ${flow}`
    expect(idleIn(text(option))).toEqual([expect.stringContaining('calls from users to api')])
    expect(idleIn(text(`${option}, ${needed}`))).toEqual([])
  }
})

test('a switch that is explicitly off warns too', () => {
  expect(idleIn('it: service * 3 [autoscaling=off, min-servers=2]; users -> it')).toHaveLength(1)
})

test('automatic health checks and the options of a product do not warn', () => {
  expect(idleIn('lb: balancer [unhealthy-threshold=1]; api: service * 2; users -> lb -> api')).toEqual([])
  for (const { id } of PRODUCTS) expect(idleIn(`it: ${id}; users -> it`), id).toEqual([])
})

test.each([
  ['Visibility timeout', 'it: log [visibility-timeout=5s]', 'it: queue [visibility-timeout=5s]'],
  ['Session timeout', 'it: queue [session-timeout=5s]', 'it: log [session-timeout=5s]'],
  ['Service time', 'it: service [service-time=5ms, capacity=500/s]', 'it: service [service-time=5ms]'],
  ['Routing', 'it: balancer [routing=random]', 'it: balancer [routing=random]; api: service * 2; it -> api'],
  ['Optional', 'it: service; db: store; it ~> db [optional]', 'it: service; db: store; it -> db [optional]'],
])('%s warns with “%s”', (title, idle, effective) => {
  expect(idleIn(`${idle}; users -> it`)).toEqual([expect.stringContaining(title)])
  expect(idleIn(`${effective}; users -> it`)).toEqual([])
})

describe('in a flow', () => {
  const flow = (options: string, step = 'db') =>
    `api: service; db: store; flow f from users [${options}] { users -> api -> ${step} }`

  test.each([
    ['Keys', flow('action=buy, keys=50000'), flow('action=count, keys=50000')],
    ['Writes', flow('action=buy, writes=10%'), flow('writes=10%')],
    ['Writes', flow('keys=none, writes=10%'), flow('keys=5, writes=10%')],
    ['Keys', flow('keys=none', 'db.write'), flow('keys=none')],
    ['new keys', flow('new-keys'), flow('new-keys, writes=10%')],
    ['Attempts', flow('action=buy', 'db.insert [attempts=3]'), flow('action=buy', 'db.update [attempts=3]')],
  ])('%s warns with “%s”', (title, idle, effective) => {
    expect(idleIn(idle)).toEqual([expect.stringContaining(title)])
    expect(idleIn(effective)).toEqual([])
  })

  test('an idle option stays in the panel, so that it can be cleared', () => {
    const keysOf = (options: string) =>
      describeDesign(designOf(flow(options))).flows[0]!.options.map(({ key }) => key)
    expect(keysOf('action=buy, keys=5')).toContain('keys')
    expect(keysOf('action=buy')).not.toContain('keys')
  })

  test('the rate of users warns unless their flows add up to it', () => {
    const text = (rate: number) =>
      `shoppers: users [rate=${rate}/s]; api: service; flow f from shoppers [rate=50/s] { shoppers -> api }`
    expect(idleIn(text(80))).toEqual([expect.stringContaining('Request rate')])
    expect(idleIn(text(50))).toEqual([])
  })

  test('the first flow takes the workload of its users, and the last one returns it', () => {
    const design = need(setOption(designOf('api: service; users -> api'), 'users', 'rate', 80))
    const withFlow = need(addFlow(design, 'users'))
    expect([withFlow.components[0]!.options, withFlow.flows![0]!.options]).toEqual([{}, { rate: 80 }])
    expect(need(removeFlow(withFlow, withFlow.flows![0]!.name))).toEqual(design)
  })
})
