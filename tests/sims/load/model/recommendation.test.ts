// The autoscaler decides as that of Kubernetes does, number by number.

import { describe, expect, test } from 'vitest'
import { nextCount, recommendCount } from '../../../../sims/load/model/scaling/recommendation.ts'

/** So many servers, each as busy. */
const all = (servers: number, busy: number) => ({
  busy: new Array<number>(servers).fill(busy),
  starting: 0,
  missing: 0,
})

describe('how many servers it wishes for', () => {
  test.each([
    [50, 0.9, 0.75, 60],
    [4, 0.54, 0.5, 4],
    [4, 0.55, 0.5, 4],
    [4, 0.56, 0.5, 5],
    [4, 0.46, 0.5, 4],
    [4, 0.44, 0.5, 4],
    [10, 0.2, 0.5, 4],
  ])('%i servers, %f busy, target %f: %i', (servers, busy, target, wish) => {
    expect(recommendCount(servers, all(servers, busy), target)).toBe(wish)
  })

  test('those that are starting count as idle, so that it does not order twice as many again', () => {
    const measured = { busy: [1, 1], starting: 2, missing: 0 }
    expect(recommendCount(4, measured, 0.5)).toBe(4)
    expect(recommendCount(2, { ...measured, starting: 0 }, 0.5)).toBe(4)
  })

  test('those that are silent count as busy before any is taken away', () => {
    expect(recommendCount(4, { busy: [0.1, 0.1, 0.1], starting: 0, missing: 1 }, 0.5)).toBe(3)
    expect(recommendCount(4, all(4, 0.1), 0.5)).toBe(1)
    expect(recommendCount(4, { busy: [0.4], starting: 0, missing: 3 }, 0.5)).toBe(4)
  })

  test('without any measurement it changes nothing', () => {
    expect(recommendCount(3, { busy: [], starting: 1, missing: 2 }, 0.5)).toBe(3)
  })
})

describe('how many servers there are next', () => {
  const bounds = { min: 1, max: 100 }
  const S = 1_000_000

  test('at most twice as many, or four more', () => {
    expect(nextCount(1, 50, [], bounds)).toBe(5)
    expect(nextCount(10, 50, [], bounds)).toBe(20)
    expect(nextCount(10, 50, [], { min: 1, max: 12 })).toBe(12)
  })

  test('down only to the highest wish of the window', () => {
    const lately = [10, 9, 8].map((servers, i) => ({ atUs: i * 15 * S, servers }))
    expect(nextCount(10, 2, lately, bounds)).toBe(10)
    expect(nextCount(10, 2, lately.slice(1), bounds)).toBe(9)
    expect(nextCount(10, 2, [], bounds)).toBe(2)
    expect(nextCount(10, 0, [], { min: 3, max: 100 })).toBe(3)
  })
})
