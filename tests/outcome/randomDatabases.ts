// Random designs with replicated databases, in grammar 2. The sweep's own generator has released seeds, so it cannot draw them.

import { createRandomSource } from '../../src/kit/chaos/random.ts'
import type { RandomSource } from '../../src/kit/index.ts'

export function drawDatabaseDesign(seed: string): string {
  const dice = createRandomSource(seed, 'database design')
  const maybe = (chance: number, text: string) => (dice.unit() < chance ? [text] : [])
  const regions = maybe(0.3, 'in eu and us')
  const users = `users (${dice.integer(20, 60)} rps, ${dice.pick([3, 20])} keys, ${dice.pick([30, 60])}% writes)`
  const retries = dice.pick([
    'timeout 1s',
    'timeout 300ms, 2 retries',
    // A write can take two round trips between regions.
    `timeout ${regions.length > 0 ? 250 : 150}ms, 3 retries, backoff 20ms`,
  ])
  const api = `api x2 (${['8 workers', '2ms', ...regions].join(', ')})`
  const database = [
    ...drawReplication(dice),
    ...maybe(0.3, `${dice.integer(2, 3)} shards`),
    ...maybe(0.5, 'idempotency keys'),
    `${dice.pick([2, 20])}ms`,
    ...regions,
  ]
  const between = dice.pick([
    '',
    '',
    'cache (ttl 2s) -> ',
    'jobs (visibility timeout 400ms) -> worker x2 (8 workers) -> ',
  ])
  const call = between === '' ? `-[${retries}]->` : '->'
  return `${users} -[timeout 1s, 1 retry]-> lb -> ${api} ${call} ${between}db (${database.join(', ')})`
}

function drawReplication(dice: RandomSource): readonly string[] {
  const mode = dice.pick(['async', 'async', 'semi-sync', 'sync', 'raft', 'raft', 'quorum'])
  if (mode === 'raft') return [mode, `${dice.pick([3, 5])} nodes`]
  if (mode === 'quorum')
    return [mode, `${dice.pick([3, 5])} nodes`, dice.pick(['R=2, W=2', 'R=1, W=3', 'R=1, W=1'])]
  return [mode, `${dice.integer(2, 3)} replicas`, dice.pick(['reads from primary', 'reads from replicas'])]
}
