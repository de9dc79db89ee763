// Simulated requests per CPU second on every path that users take, paired with an earlier commit. Each measurement is a
// fresh process, so it includes compiling. Arguments: the commit, the number of pairs, and a pattern for the names.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { users } from '../../sims/load/model/users/users.ts'
import { sim } from '../../sims/load/sim.ts'
import { loadRunDocument, specOf } from '../../src/cli/source.ts'
import { designOf } from '../../src/design/support.ts'
import { type RunDocument, scenarioOf } from '../../src/document/document.ts'
import { createWorld } from '../../src/engine/world.ts'
import { formatThousands } from '../../src/kit/util/result.ts'
import { S } from '../../src/kit/util/time.ts'
import { findKnee } from '../../src/lab/explain/knee.ts'
import { requestGrade } from '../../src/lab/tools/pool/requestGrade.ts'
import { runner } from '../sims/load/grade/grading.ts'
import { atLeast, type Figure, median, told } from './measure.ts'
import { type Build, type Comparison, compareSubjects, type Timing, timeNode } from './pairedBuilds.ts'

const DEFAULT_COMMIT = '22bdbbec9'
const GOAL = 3
const RECORD_DESIGN = fileURLToPath(new URL('recordDesign.ts', import.meta.url))

interface Workload {
  readonly name: string
  readonly text: string
  readonly seconds: number
  /** Set if the design is also graded, and searched for its capacity. */
  readonly challenge?: string
}

const cached = (rate: number) => `
  users: users [rate=${rate}/s]
  lb: balancer
  api: service * 3 [workers=${rate / 100}, service-time=10ms]
  cache: cache [ttl=1h, hit-rate=80%]
  db: database [workers=${rate / 100}]
  users -> lb -> api -> cache -> db`

/** The last two designs are held out: do not profile them. */
const WORKLOADS: readonly Workload[] = [
  { name: 'cache, 1,000 req/s', text: cached(1_000), seconds: 30, challenge: 'load/url-shortener' },
  { name: 'cache, 10,000 req/s', text: cached(10_000), seconds: 10 },
  {
    name: 'replicated shards',
    text: `
      users: users [rate=1000/s, writes=20%, keys=2000]
      lb: balancer
      api: service * 4 [workers=12]
      db: database [replication=semi-sync, shards=2, read-from=replicas]
      users -> lb -> api
      api -> db [retries=2, timeout=200ms]`,
    seconds: 30,
    challenge: 'load/url-shortener',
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
    seconds: 30,
    challenge: 'load/job-queue',
  },
]

interface Path {
  readonly name: string
  /** Does the same work in this process, so that its requests can be counted. */
  readonly simulate: (document: RunDocument) => unknown
  readonly time: (build: Build) => Promise<Timing>
}

function listPaths({ seconds, challenge }: Workload, file: string): Path[] {
  const advance = (document: RunDocument) => createWorld(specOf(document)).advanceTo(seconds * S)
  const run = ({ entry }: Build, until: string) => timeNode([entry, 'run', file, '--until', until], [0])
  const paths: Path[] = [
    {
      name: 'page',
      simulate: advance,
      async time({ root }) {
        const timing = await timeNode([RECORD_DESIGN, root, file, String(seconds * S)], [0])
        const { cpuMs, fingerprint } = JSON.parse(timing.output)
        return { ...timing, cpuMs, output: fingerprint }
      },
    },
    {
      name: 'run, less start-up',
      simulate: advance,
      async time(build) {
        const [startUp, whole] = [await run(build, '1ms'), await run(build, `${seconds}s`)]
        return {
          ...whole,
          cpuMs: whole.cpuMs - startUp.cpuMs,
          output: whole.output.slice(whole.output.indexOf('load/')),
        }
      },
    },
  ]
  if (challenge === undefined) return paths
  return [
    ...paths,
    {
      name: 'grade',
      simulate: (document) =>
        requestGrade([runner], { challenge, design: designOf(scenarioOf([sim], document).scenario)! }),
      async time({ entry }) {
        const timing = await timeNode([entry, 'grade', challenge, '--design', file], [0, 1])
        // Only the verdicts and their figures are compared, because explanations and links change between versions.
        return { ...timing, output: String(timing.output.match(/^ {2}(pass|FAIL) .*/gm)) }
      },
    },
    {
      name: 'knee',
      simulate: (document) => findKnee([sim], document),
      time: ({ entry }) => timeNode([entry, 'knee', file], [0]),
    },
  ]
}

export async function measure([commit = DEFAULT_COMMIT, pairs, only = '']: readonly string[]): Promise<
  Figure[]
> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-designs-'))
  try {
    const cases = WORKLOADS.flatMap((workload, i) => {
      const file = join(folder, `design${i}.txt`)
      writeFileSync(file, `design 3${workload.text}\n`)
      return listPaths(workload, file).map((path) => ({
        ...path,
        file,
        name: `${workload.name}: ${path.name}`,
      }))
    }).filter(({ name }) => new RegExp(only).test(name))
    const comparisons = await compareSubjects(
      commit,
      pairs,
      cases.map(({ time }) => time),
    )
    const figures: Figure[] = []
    for (const [i, { name, file, simulate }] of cases.entries()) {
      const document = await loadRunDocument(file, {})
      figures.push(...listFigures(name, await countRequests(() => simulate(document)), comparisons[i]!))
    }
    return figures
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Counts the requests of every load generator that boots during `simulate`. */
async function countRequests(simulate: () => unknown): Promise<number> {
  const { boot } = users
  const memories: ReturnType<typeof boot>[] = []
  users.boot = (disk, ctx) => {
    memories.push(boot(disk, ctx))
    return memories.at(-1)!
  }
  try {
    await simulate()
  } finally {
    users.boot = boot
  }
  return memories.reduce((sum, { wanted }) => sum + wanted, 0)
}

function listFigures(name: string, requests: number, { commit, pairs }: Comparison): Figure[] {
  const ratios = pairs.map(({ before, now }) => before.cpuMs / now.cpuMs)
  const rateOf = (side: 'before' | 'now') =>
    formatThousands(Math.round((1000 * requests) / median(pairs.map((pair) => pair[side].cpuMs))))
  return [
    atLeast(`${name}, to ${commit}`, median(ratios), GOAL),
    told('… range of the pairs', `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`),
    told('… requests per CPU second now', rateOf('now')),
    told(`… at ${commit}`, rateOf('before')),
    told('… output', pairs.every(({ before, now }) => before.output === now.output) ? 'same' : 'DIFFERENT'),
  ]
}
