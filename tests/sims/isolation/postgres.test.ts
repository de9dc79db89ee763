// Replays a recorded sample of what PostgreSQL answered. `npm run test:postgres` runs the full comparison against a server.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Level } from '../../../sims/isolation/protocol/sql.ts'
import { tries } from '../../effort.ts'
import { hasAnswer, interleave, type Run } from './postgres/interleaving.ts'
import { findAnomaly } from './postgres/judge.ts'
import { replay, simulate } from './postgres/simulated.ts'

const SAMPLE: readonly (Run & { level: Level; seed: number })[] = readFileSync(
  new URL('postgres/sample.jsonl', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

const recordedAt = (level: Level) => SAMPLE.filter((run) => run.level === level)

test.each<Level>(['read-committed', 'snapshot'])('%s reads, blocks and aborts as PostgreSQL did', (level) => {
  const runs = recordedAt(level)
  for (const answer of ['blocked', '40P01', '23505'])
    expect(runs.some((run) => hasAnswer(run, answer))).toBe(true)
  expect(runs.filter((run) => replay(level, run) === 'different').map(({ seed }) => seed)).toEqual([])
})

test.each(['readsUncommitted', 'noWriteConflictCheck', 'noDeadlockDetection'])(
  'the comparison notices %s',
  (rule) => {
    expect(recordedAt('snapshot').map((run) => replay('snapshot', run, [rule]))).toContain('different')
  },
)

test('PostgreSQL committed anomalies at repeatable read, and none at serializable', () => {
  expect(recordedAt('snapshot').map(findAnomaly)).toContain('G2')
  expect(new Set(recordedAt('serializable').map(findAnomaly))).toEqual(new Set([null]))
})

test.each<Level>(['snapshot', 'serializable'])(
  'at %s, the observer agrees with the history checker',
  async (level) => {
    let anomalies = 0
    for (let seed = 1; seed <= tries(2_000); seed++) {
      const database = simulate(level)
      const isAnomalous = findAnomaly(await interleave(seed, database)) !== null
      const { truth, violations } = database.world
      expect([(truth as { wrong: unknown[] }).wrong.length > 0, violations], `seed ${seed}`).toEqual([
        isAnomalous,
        [],
      ])
      anomalies += Number(isAnomalous)
    }
    expect(anomalies > 0).toBe(level === 'snapshot')
  },
)
