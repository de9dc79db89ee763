// Simulated requests per CPU second, without sampling, paired with an earlier commit. Both versions run in fresh
// processes that take turns of one simulated second, because the machine's speed drifts by more than most gains.
// Arguments: the commit, the number of pairs, and a pattern for the names.

import { type ChildProcess, fork } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { formatThousands } from '../../src/kit/util/result.ts'
import { S } from '../../src/kit/util/time.ts'
import { atLeast, type Figure, median, told } from './measure.ts'
import { countPairs, type Sources, withSources } from './pairedBuilds.ts'
import type { Progress } from './runInTurns.ts'

const DEFAULT_COMMIT = 'c4cc1539f'
const GOAL = 1.5
const RUN_IN_TURNS = fileURLToPath(new URL('runInTurns.ts', import.meta.url))
/** A run is cold for this many simulated seconds, during which most of its code is compiled. */
const COLD_S = 10
const TOTAL_S = 40

/** The last two designs are held out: do not profile them. */
const WORKLOADS = [
  {
    name: 'cache',
    text: `
      users: users [rate=2000/s]
      lb: balancer
      api: service * 3 [workers=20, service-time=10ms]
      cache: cache [ttl=1h, hit-rate=80%]
      db: database [workers=20]
      users -> lb -> api -> cache -> db`,
  },
  {
    name: 'flows',
    text: `
      users: users
      lb: balancer
      api: service * 3 [workers=24, service-time=10ms]
      cache: cache [ttl=1min]
      db: database [workers=32]
      jobs: queue
      worker: service * 2 [workers=8, service-time=5ms]
      mail: database [workers=8]
      flow browse from users [rate=1700/s, keys=10000] { users -> lb -> api -> cache.read; api -> db.read }
      flow post from users [rate=200/s, keys=10000] { users -> lb -> api -> db.write }
      flow notify from users [rate=100/s] { users -> lb -> api -> jobs -> worker -> mail.write }`,
  },
  {
    name: 'replicated shards',
    text: `
      users: users [rate=1000/s, writes=20%, keys=2000]
      lb: balancer
      api: service * 4 [workers=12]
      db: database [replication=semi-sync, shards=2, read-from=replicas]
      users -> lb -> api
      api -> db [retries=2, timeout=200ms]`,
  },
  {
    name: 'event log',
    text: `
      users: users [rate=500/s]
      api: service * 2 [workers=12]
      events: log [partitions=24]
      worker: service * 3 [workers=8, service-time=5ms]
      db: database [workers=16]
      users -> api -> events -> worker -> db`,
  },
]

type Side = keyof Sources
/** A run at the end of its cold phase, and at its end. */
type Run = readonly [cold: Progress, end: Progress]
type Pair = Record<Side, Run>

export function measure([commit = DEFAULT_COMMIT, pairsText, only = '']: readonly string[]): Promise<
  Figure[]
> {
  const pairCount = countPairs(pairsText)
  return withSources(commit, async (sources, folder) => {
    const figures: Figure[] = []
    for (const { name, text } of WORKLOADS)
      for (const path of ['run', 'page']) {
        if (!new RegExp(only).test(`${name}: ${path}`)) continue
        const file = join(folder, 'design.txt')
        writeFileSync(file, `design 4${text}\n`)
        const pairs: Pair[] = []
        for (let i = 0; i < pairCount; i++) pairs.push(await runPair(sources, [file, path]))
        figures.push(...listFigures(`${name}: ${path}`, commit, pairs))
      }
    return figures
  })
}

async function runPair(sources: Sources, args: readonly string[]): Promise<Pair> {
  const children = [sources.before, sources.now].map((root) => fork(RUN_IN_TURNS, [root, ...args]))
  try {
    await Promise.all(children.map(nextMessage))
    const turns: Progress[][] = children.map(() => [])
    for (let second = 1; second <= TOTAL_S; second++)
      for (const [i, child] of children.entries()) {
        child.send(second * S)
        turns[i]!.push((await nextMessage(child)) as Progress)
      }
    const [before, now] = turns.map((each): Run => [each[COLD_S - 1]!, each.at(-1)!])
    return { before: before!, now: now! }
  } finally {
    for (const child of children) child.kill()
  }
}

function nextMessage(child: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const onExit = (status: number | null) => reject(new Error(`The run exited with ${status}.`))
    child.once('exit', onExit).once('message', (message) => {
      child.off('exit', onExit)
      resolve(message)
    })
  })
}

const coldRateOf = ([cold]: Run) => (1000 * cold.requests) / cold.cpuMs
const warmRateOf = ([cold, end]: Run) => (1000 * (end.requests - cold.requests)) / (end.cpuMs - cold.cpuMs)

function listFigures(name: string, commit: string, pairs: readonly Pair[]): Figure[] {
  const listPhase = (phase: string, rateOf: (run: Run) => number) => {
    const ratios = pairs.map(({ before, now }) => rateOf(now) / rateOf(before))
    const rate = (side: Side) => formatThousands(Math.round(median(pairs.map((pair) => rateOf(pair[side])))))
    return [
      atLeast(`${name}, ${phase}, to ${commit}`, median(ratios), GOAL),
      told('… range of the pairs', `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`),
      told(`… requests per CPU second, now and at ${commit}`, `${rate('now')} and ${rate('before')}`),
    ]
  }
  const isSame = pairs.every(({ before, now }) => before[1].fingerprint === now[1].fingerprint)
  return [
    ...listPhase('cold', coldRateOf),
    ...listPhase('warm', warmRateOf),
    told('… fingerprint', isSame ? 'same' : 'DIFFERENT'),
  ]
}
