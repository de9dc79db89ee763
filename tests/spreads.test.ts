// What is compiled for Node means what its source means.

import { expect, test } from 'vitest'
import { withQuickSpreads } from '../dev/spreads.js'

test('only records that begin with a spread are rewritten, wherever they stand', () => {
  const same = 'const { ...rest } = f("é → 😀 { ...a }", [...a], { b, ...a }); ({ ...c } = a)\n'
  expect(withQuickSpreads(`${same}f({ ...{ ...a }, b: { ...b } })`)).toBe(
    `${same}f({ ...null, ...{ ...null, ...a }, b: { ...null, ...b } })`,
  )
})

test('keys keep their order, and one called __proto__ stays a key', () => {
  const spread = new Function('a', `return ${withQuickSpreads('({ ...a, b: 3, c: 4 })')}`)
  expect(JSON.stringify(spread(JSON.parse('{"b":1,"__proto__":2}')))).toBe('{"b":3,"__proto__":2,"c":4}')
})
