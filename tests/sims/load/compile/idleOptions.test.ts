// An option that depends on another one warns until that one is set.

import { expect, test } from 'vitest'
import { PRODUCTS } from '../../../../src/design/products/catalog.ts'
import { warningsOf } from '../model/requestFlows/running.ts'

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
