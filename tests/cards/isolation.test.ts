// Under random faults, the database figure must show the row versions, locks and log that the database has.

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { DatabaseMemory } from '../../sims/isolation/protocol/database.ts'
import type { Store, Version } from '../../sims/isolation/protocol/store/mvcc.ts'
import type { Disk } from '../../sims/isolation/protocol/store/wal.ts'
import { sim } from '../../sims/isolation/sim.ts'
import type { DatabasePicture, VersionPicture, WalPicture } from '../../src/kit/pictures/databasePicture.ts'
import { tries } from '../effort.ts'
import { openingRun, sampleMoments } from './checkCards.ts'

function expectedVersion({ value, xmin, xmax }: Version, { active, nextXid }: Store): VersionPicture {
  const open = active.map(({ xid }) => xid)
  const readers = active.filter(({ xid, snapshot }) => {
    const { nextXid: horizon, active: hidden } = snapshot ?? { nextXid, active: open }
    const sees = (other: number) => other === xid || (other < horizon && !hidden.includes(other))
    return sees(xmin) && (xmax === null || !sees(xmax))
  })
  const state = open.includes(xmin) ? 'uncommitted' : xmax === null || open.includes(xmax) ? 'current' : 'old'
  return { value, xmin, xmax, state, visibleTo: [...new Set(readers.map(({ session }) => session))] }
}

/** Only versions that are not current, and that nobody can read, may be left out. */
function checkRows(rows: DatabasePicture['rows'], store: Store | undefined): void {
  if (store === undefined) return assert.equal(rows, null)
  const stored = store.rows.filter(({ versions }) => versions.length > 0)
  assert.deepEqual(
    rows!.map(({ key, lockedBy, versions, hidden }) => [key, lockedBy, versions.length + hidden]),
    stored.map(({ key, lockedBy, versions }) => [key, lockedBy, versions.length]),
  )
  rows!.forEach(({ versions: drawn }, i) => {
    const all = stored[i]!.versions.map((version) => expectedVersion(version, store))
    const isDrawn = (version: VersionPicture) =>
      drawn.some((each) => JSON.stringify(each) === JSON.stringify(version))
    assert.deepEqual(
      drawn,
      all.filter((each) => each.state === 'current' || each.visibleTo.length > 0 || isDrawn(each)),
    )
  })
}

function checkWal(
  { hidden, records, checkpoint }: WalPicture,
  disk: Disk,
  synced: number,
  store: Store | undefined,
): void {
  const isLive = (xid: number) =>
    store === undefined ||
    store.active.some((each) => each.xid === xid) ||
    disk.wal.some((each) => each.xid === xid && each.key === null)
  const all = disk.wal.map(({ xid, key, value }, i) => ({
    xid,
    text: key === null ? 'COMMIT' : value === null ? `delete ${key}` : `${key}=${value}`,
    isOnDisk: i < synced,
    isDiscarded: !isLive(xid),
  }))
  assert.deepEqual(records, all.slice(hidden))
  assert.ok(records.length > 0 || all.length === 0)
  assert.deepEqual(
    checkpoint.match(/\w+=-?\d+/g) ?? [],
    disk.checkpoint.rows.map((row) => row.join('=')),
  )
}

test.each([
  { isolation: 'read-committed', synchronousCommit: false },
  { isolation: 'snapshot', synchronousCommit: true },
  { isolation: 'serializable', synchronousCommit: true },
])('the figure shows the database’s state under random faults, with %o', async (level) => {
  const settings = { ...level, workloadEveryUs: 100_000 }
  const moments = fc.array(fc.integer({ min: 0, max: 999 }), { minLength: 40, maxLength: 40 })
  let locks = 0
  await fc.assert(
    fc.property(fc.nat(99_999), moments, (seed, permilles) => {
      const run = sampleMoments(sim, { scenario: 'isolation/sandbox-2', settings }, String(seed), permilles)
      for (const { view, brief, full } of run) {
        assert.deepEqual(brief.database, full.database)
        const server = view.nodes.find(({ process }) => process === 'database')!
        const memory: DatabaseMemory | null = server.memory
        const { rows, wal } = full.database!
        checkRows(rows, memory?.store)
        checkWal(wal!, server.disk, server.syncedLengths.wal!, memory?.store)
        locks += rows?.filter(({ lockedBy }) => lockedBy !== null).length ?? 0
      }
    }),
    { numRuns: tries(20), endOnFailure: true, plugins: [fc.unbiased()] },
  )
  expect(locks).toBeGreaterThan(0)
})

test.each(['1', '2', '3'])('the revised sandbox has no anomaly with seed %s', (seed) => {
  const { history, truth, violations } = openingRun(sim, 'isolation/sandbox-2', seed)
  expect(history.filter(({ f, outcome }) => f === 'commit' && outcome === 'ok').length).toBeGreaterThan(20)
  expect([sim.wrong(truth, violations), violations]).toEqual([{}, []])
})
