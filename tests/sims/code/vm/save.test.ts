// A save omits the unchanged start of a log. Whatever the program does to that log, the disk must still equal it.

import { expect, test } from 'vitest'
import { readableState } from '../../../../sims/code/view/state.ts'
import { crash, MS, restart } from '../../../../src/kit/index.ts'
import { classOf, worldOf } from './running.ts'

test.each([
  'log[0].inner.n++',
  "log[1]['k' + this.now] = 1",
  'log.shift()',
  'log.reverse()',
  'log.length = this.random(0, log.length)',
  'log[0].set = (log[0].set ?? new Set()).add(this.now)',
  'this.disk.log = null; this.save(); this.disk.log = log',
  'log[0].inner.n++; this.disk.bad = () => 1; try { this.save() } catch {}; delete this.disk.bad',
])('the disk follows %s', (change) => {
  const members = `disk = { log: [] }
    start() {
      if (this.id !== 'n1') return
      const { log } = this.disk
      if (log.push({ inner: { n: this.now } }) > 10 && this.random(0, 4) === 0) { ${change} }
      this.save()
      this.after(10, 'start')
    }`
  const world = worldOf(classOf(members), [crash('u1', 400.1, 'n1'), restart('u2', 401, 'n1')])
  for (let ms = 5; ms < 700; ms += 10) {
    world.advanceTo(ms * MS)
    const { disk, memory } = readableState(world.nodes[0]!)
    expect(disk).toEqual(memory!.disk)
  }
  expect(world.violations).toEqual([])
})
