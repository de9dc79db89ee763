// Runs the same interleavings on PostgreSQL and on the simulated database: npm run test:postgres

import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import type { Level } from '../../../../sims/isolation/protocol/sql.ts'
import { hasAnswer, interleave, listCommitted, type Run } from './interleaving.ts'
import { findAnomaly } from './judge.ts'
import { connect } from './postgres.ts'
import { startServer } from './server.ts'
import { replay, simulate } from './simulated.ts'

const LEVELS: readonly Level[] = ['read-committed', 'snapshot', 'serializable']
const SAMPLES_PER_FEATURE = 4
const SQLSTATES = {
  '40001': 'with a serialization failure',
  '40P01': 'with a deadlock',
  '23505': 'with a duplicate key',
}

/** The features of a run, for the table. One that starts with "FAILED" fails the comparison. */
async function classify(level: Level, seed: number, real: Run): Promise<string[]> {
  const simulated = simulate(level)
  const own = await interleave(seed, simulated)
  const agreement = replay(level, real)
  const isSerializable = level === 'serializable'
  const anomaly = isSerializable ? 'FAILED: anomaly' : 'anomaly'
  const [realCommits, ownCommits] = [listCommitted(real), listCommitted(own)]
  const surplus = ownCommits.length - realCommits.length
  const aborts = surplus === 0 ? 'another victim' : `${surplus > 0 ? 'PostgreSQL' : 'Netsplit'} aborts more`
  return [
    agreement === 'different' && !isSerializable ? 'FAILED: different' : agreement,
    hasAnswer(real, 'blocked') && 'with a blocked statement',
    ...Object.entries(SQLSTATES).map(([code, feature]) => hasAnswer(real, code) && feature),
    level !== 'read-committed' && findAnomaly(real) !== null && `${anomaly} in PostgreSQL`,
    level !== 'read-committed' && findAnomaly(own) !== null && `${anomaly} in Netsplit`,
    isSerializable && String(realCommits) !== String(ownCommits) && `aborts differ: ${aborts}`,
    simulated.world.violations.length > 0 && 'FAILED: guarantee violated',
  ].filter((feature) => feature !== false)
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: { seeds: { type: 'string', default: '500' }, record: { type: 'boolean' } },
  })
  if (!/^[1-9]\d*$/.test(values.seeds))
    throw new Error(`--seeds is ${values.seeds}: give a count, such as 500.`)
  const postgres = await connect(await startServer())
  const counts: Record<string, Record<string, number>> = {}
  const sample: string[] = []
  for (const level of LEVELS)
    for (let seed = 1; seed <= Number(values.seeds); seed++) {
      const run = await interleave(seed, await postgres.reset(level))
      const features = await classify(level, seed, run)
      const line = JSON.stringify({ level, seed, ...run })
      for (const feature of features) {
        counts[feature] ??= Object.fromEntries(LEVELS.map((each) => [each, 0]))
        counts[feature][level]!++
      }
      if (features.some((feature) => counts[feature]![level]! <= SAMPLES_PER_FEATURE)) sample.push(line)
      if (!features.some((feature) => feature.startsWith('FAILED'))) continue
      console.error(`${features.join(', ')}\n${line}`)
      process.exitCode = 1
    }
  await postgres.close()
  console.log(`PostgreSQL ${postgres.version}, ${values.seeds} interleavings per level`)
  console.table(Object.fromEntries(Object.entries(counts).sort()))
  if (values.record) writeFileSync(new URL('sample.jsonl', import.meta.url), `${sample.join('\n')}\n`)
}

await main().catch((error: Error) => {
  console.error(error.message)
  process.exit(2)
})
