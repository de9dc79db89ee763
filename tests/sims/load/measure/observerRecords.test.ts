// The observer's compact records give the same answers as the complete ones.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findOverwriteRow } from '../../../../sims/load/measure/ledger/partitions.ts'
import { mayBeOverwritten } from '../../../../sims/load/measure/ledger/recentWrites.ts'
import type { Truth } from '../../../../sims/load/measure/observer/observer.ts'
import {
  forgetAfter,
  noWriteTimes,
  recordWriteTime,
  writtenUs,
} from '../../../../sims/load/measure/observer/writeTimes.ts'
import { keyField } from '../../../../sims/load/model/databases/store.ts'
import type { NodeView } from '../../../../sims/load/system.ts'
import { run } from '../model/requestFlows/running.ts'
import { running, S } from '../running.ts'

test('write times match a plain list, through skipped versions and crashes', async () => {
  const steps = fc.array(fc.integer({ min: -70, max: 70 }), { maxLength: 30 })
  for (const changes of await fc.sample(steps, { numRuns: 200, seed: 1 })) {
    const times = noWriteTimes()
    let plain: number[] = []
    for (const [i, change] of changes.entries()) {
      const version = Math.max(0, plain.length + change)
      if (change > 0) recordWriteTime(times, version, i + 1)
      else forgetAfter(times, version)
      plain = change > 0 ? [...plain, ...new Array(change - 1).fill(0), i + 1] : plain.slice(0, version)
    }
    const versions = Array.from({ length: plain.length + 70 }, (_, i) => i + 1)
    expect(versions.map((version) => writtenUs(times, version))).toEqual(
      versions.map((version) => plain[version - 1]),
    )
  }
})

test('the recent writes rule out a stale read only if the audit does', () => {
  const world = running('users(500/s, 20 keys, 50% writes) -> api(40 workers) -> cache -> db(30 workers)')
  const nodes = world.nodes as readonly NodeView[]
  const { entries, recentWrites } = (world.truth as Truth).ledger
  const store = world.indexOf.db!
  const answers = new Set<string>()
  for (let us = S; us < 3 * S; us += 10_000) {
    world.advanceTo(us)
    for (const key of [1, 2, 20])
      for (const behind of [1, 2, 30]) {
        const version = Math.max(0, (world.nodes[store]!.disk[keyField(key)] ?? 0) - behind)
        const read = { key, version, startRow: world.row - 20 }
        const isStale = findOverwriteRow(entries, nodes, store, read) !== null
        const isSuspect = mayBeOverwritten(recentWrites[store]!, entries, read)
        answers.add(`${isStale ? 'stale' : 'fresh'}, ${isSuspect ? 'audited' : 'ruled out'}`)
      }
  }
  expect(answers).toContain('stale, audited')
  expect(answers).toContain('fresh, ruled out')
  expect(answers).not.toContain('stale, ruled out')
})

test('the ledger keeps the results of a flow that enqueues, and none of a flow that only reads', () => {
  const { world, flow } = run(
    `api: service; db: database; jobs: queue; worker: service
    flow read from users [rate=50/s] { users -> api -> db.read }
    flow send from users [rate=20/s] { users -> api -> jobs -> worker }`,
    2,
  )
  const { recent } = (world.truth as Truth).ledger.entries.partitions[0]!
  expect(Math.min(flow('read').confirmed, flow('send').confirmed)).toBeGreaterThan(20)
  expect(recent.filter(({ fact }) => fact.kind === 'acknowledged')).toHaveLength(flow('send').confirmed)
})
