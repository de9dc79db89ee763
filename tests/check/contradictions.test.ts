// A completion must agree with its invocation, in every input format.

import { describe, expect, test } from 'vitest'
import { readHistory } from '../../src/check/read/readHistory.ts'
import type { Value } from '../../src/check/values.ts'

type Line = readonly [type: string, f: string, value: Value]

const toEdn = (value: Value) => JSON.stringify(value).replaceAll('null', 'nil')
const FORMATS: Readonly<Record<string, (line: Line) => string>> = {
  JSON: ([type, f, value]) => JSON.stringify({ type, f, value, process: 0 }),
  EDN: ([type, f, value]) => `{:type :${type} :f :${f} :value ${toEdn(value)} :process 0}`,
  table: ([type, f, value]) => `0\t:${type}\t:${f}\t${toEdn(value)}`,
}

describe.each(Object.entries(FORMATS))('%s', (_, format) => {
  /** `request` and `reply` are JSON. */
  const read = (f: string, request: string, type: string, reply: string, completedF = f) => {
    const lines: Line[] = [
      ['invoke', f, JSON.parse(request)],
      [type, completedF, JSON.parse(reply)],
    ]
    return readHistory(lines.map(format).join('\n'), null)
  }

  test.each([
    ['write', '["Cart",1]', 'ok', '["cart",1]', 'key "cart", but its invocation on line 1 has "Cart"'],
    ['read', '["x",null]', 'ok', '["y",1]', 'key "y"'],
    ['write', '["x",1]', 'info', '["y",1]', 'key "y"'],
    ['write', '["x",1]', 'ok', '["x",2]', 'value 2, but its invocation on line 1 has 1'],
    ['write', '1', 'ok', '"1"', 'value "1"'],
    ['write', '1', 'fail', '2', 'value 2'],
    ['append', '1', 'ok', '[1,2]', 'value [1,2]'],
    ['cas', '["x",[1,2]]', 'ok', '["x",[1,3]]', 'value [1,3]'],
    ['txn', '[["w","x",1]]', 'ok', '[["w","y",1]]', 'key "y"'],
    ['txn', '[["r","x",null],["w","y",1]]', 'ok', '[["r","x",5],["w","y",2]]', 'value 2'],
    ['txn', '[["r","x",null],["w","y",1]]', 'ok', '[["r","z",5],["w","y",1]]', 'key "z"'],
    ['txn', '[["r","x",null],["w","y",1]]', 'ok', '[["r","x",5],["r","y",1]]', 'function "read"'],
  ])('%s %s, completed as %s %s, is refused', (f, request, type, reply, difference) => {
    expect(() => read(f, request, type, reply)).toThrow(/^line 2: /)
    expect(() => read(f, request, type, reply)).toThrow(`the completion has the ${difference}`)
  })

  test('a completion of another function is refused', () => {
    expect(() => read('write', '1', 'ok', '1', 'read')).toThrow('line 2: process 0 completes a read')
  })

  test.each([
    ['read', 'null', 'ok', '3'],
    ['read', '["x",null]', 'ok', '["x",3]'],
    ['read', '["x",null]', 'fail', '"timed-out"'],
    ['write', '["x",1]', 'ok', 'null'],
    ['write', '1', 'ok', '"ok"'],
    ['write', '1', 'info', '"timed-out"'],
    ['cas', '[1,2]', 'info', '"timed-out"'],
    ['append', '2', 'ok', '[1,2]'],
    ['txn', '[["r","x",null],["w","y",1]]', 'ok', '[["read","x",5],["w","y",1]]'],
    ['txn', '[["r","x",null],["w","y",1]]', 'fail', 'null'],
  ])('%s %s, completed as %s %s, is accepted', (f, request, type, reply) => {
    expect(read(f, request, type, reply).history).toHaveLength(1)
  })
})

test('a separate key field is compared too', () => {
  const text = '{:type :invoke :f :read :key :x :process 0}\n{:type :ok :f :read :key :y :process 0}'
  expect(() => readHistory(text, null)).toThrow('line 2: the completion has the key "y"')
})
