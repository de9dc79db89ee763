// A program's state behaves like any other process's: it is checkpointed, lost in a crash, and durable only once saved.

import { expect, test } from 'vitest'
import { classOf, errorOf, worldOf } from './running.ts'

const TANGLED = classOf(
  `list = []; alias = this.list; seen = new Set(); byNode = new Map(); mode = IDLE; odd = { $ref: Infinity, gap: [, undefined] }
  start() {
    this.alias.push({ at: Date.now() })
    this.seen.add(this.list[this.random(0, this.list.length - 1)])
    const facts = [this.list.filter((each) => this.seen.has(each)).length, this.mode === IDLE, String(this.odd.$ref), Object.keys(this.odd.gap)]
    this.send(this.nodes[this.random(0, 4)], 'Facts', { type: 'own', facts, from: new Set(this.byNode.keys()) })
    this.after(20 * Math.random(), 'start')
  }
  onFacts(body, from) { this.byNode.set(from, body.type.length + body.from.size) }`,
  'const IDLE = {}',
)

test('a run continues identically from every checkpoint, while other worlds and programs run', () => {
  const [straight, restored] = [worldOf(TANGLED), worldOf(TANGLED)]
  straight.advanceTo(300_000)
  for (let us = 10_000; us <= 300_000; us += 10_000) {
    restored.restore(structuredClone(restored.snapshot()))
    restored.advanceTo(us)
    errorOf(classOf('other = 1'))
  }
  expect([straight.violations, straight.rows > 200]).toEqual([[], true])
  expect(restored.fingerprint()).toBe(straight.fingerprint())
  expect(restored.nodes[0]!.memory).toEqual(straight.nodes[0]!.memory)
})

test.each([
  ['this.save()', 50_000, [1, 2]],
  ['this.save()', 10_001, []],
  ['', 50_000, []],
])('with “%s” and a crash at %i µs, the disk keeps %j', (save, atUs, kept) => {
  const source = classOf(`count = 0; disk = { log: [], seen: new Set() }
    start() { this.after(10, 'write') }
    write() { this.count++; this.disk.log.push(1, 2); this.disk.seen.add(1).add(2); ${save} }`)
  const world = worldOf(source, [
    { id: 'crash', atUs, do: { kind: 'crash', node: 'n1' } },
    { id: 'restart', atUs: 60_000, do: { kind: 'restart', node: 'n1' } },
  ])
  world.advanceTo(61_000)
  expect(world.nodes[0]!.memory.fields).toEqual({ count: 0, disk: { log: kept, seen: { $set: kept } } })
})

test('edits do not leak the interpreter’s memory', { timeout: 60_000 }, () => {
  for (let edit = 0; edit < 100; edit++)
    expect(
      errorOf(classOf('start() { BIG.length }', `const BIG = 'x'.repeat(${2_000_000 + edit})`)),
    ).toBeUndefined()
})
