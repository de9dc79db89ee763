// On random designs under faults, the outage agrees with a recount from the requests, and a resource that the summary
// names was at its limit.

import { groups, min, range } from 'd3-array'
import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { scenarioOf, specOfRun } from '../../src/document/document.ts'
import { createWorld } from '../../src/engine/world.ts'
import { createRandomSource } from '../../src/kit/chaos/random.ts'
import { tries } from '../effort.ts'
import { runExperiment } from '../experiments/experiment.ts'

const S = 1_000_000
const END_S = 13
const WINDOW_US = S / 2
const STEP_US = S / 20

function drawScript(seed) {
  const dice = createRandomSource(String(seed), 'incident')
  const mode = dice.pick([
    '',
    'replication=sync, replicas=1',
    'replication=async, replicas=1',
    'replication=raft',
  ])
  const failover = /replicas/.test(mode) ? `, failover-time=${dice.pick([3, 30])}s` : ''
  const db = mode === '' ? 'db' : 'db-1'
  const design = `design 4
u: users
lb: balancer
api: service * 2 [workers=${dice.pick([1, 8])}, service-time=4ms${dice.pick(['', ', threads=6'])}]
c: cache [ttl=${dice.pick([1, 60])}s]
db: database [${mode}${failover}${mode && ', '}workers=2, service-time=${dice.pick([3, 8])}ms]
bank: service [workers=20, service-time=30ms]
u -> lb -> api
api -> c
api -> db [timeout=${dice.pick([200, 1000])}ms, retries=${dice.pick([0, 2])}]
api -> bank
flow browse from u [rate=${dice.integer(40, 70)}/s] { u -> lb -> api -> c.read; api -> db.read }
flow pay from u [rate=${dice.integer(20, 30)}/s] { u -> lb -> api -> bank; api -> db.write }`
  const fault = dice.pick([
    `crash ${db}`,
    `pause ${db}`,
    `cut ${db}`,
    `slow ${db} 30`,
    `degrade ${db} slower=20`,
    'crash bank',
    'degrade bank slower=60',
    'crash api1,api2',
    'slow lb 10',
  ])
  const fromMs = dice.integer(1_000, 3_000)
  return `seed ${seed}; ${design}; ${fromMs} ${fault}; ${fromMs + dice.integer(2_500, 6_000)} heal; ${END_S * 1000}`
}

/** Reads each request from the users' own table of jobs, and calls `watch` after every event. */
function replay({ document }, watch) {
  const world = createWorld(specOfRun(scenarioOf(SIMS, document), document))
  const users = world.nodes.find(({ process }) => process === 'users')
  const requests = new Map()
  let open = []
  while (world.step(END_S * S)) {
    for (const request of open) request.endUs = world.nowUs
    open = (users.memory?.jobs.list ?? []).filter(Boolean).map((job) => requests.getOrInsert(job.n, { job }))
    watch(world)
  }
  world.advanceTo(END_S * S)
  watch(world)
  return [...requests.values()]
    .map(({ job, endUs }) => ({ ...job, endUs }))
    .filter(({ atUs }) => atUs < (END_S - 1) * S)
}

/** The longest run of moments at which more than this share of the new requests were to fail, until the next answer. */
function recountUs(requests, share) {
  let [longestUs, fromUs] = [0, null]
  for (const us of range(0, END_S * S, STEP_US)) {
    const near = requests.filter(({ atUs }) => Math.abs(atUs - us) <= WINDOW_US / 2)
    if (near.filter(({ why }) => why !== '').length > share * near.length) fromUs ??= us
    else if (fromUs !== null) {
      const answerUs = min(requests, ({ atUs, endUs, why }) => (atUs >= us && why === '' ? endUs : undefined))
      longestUs = Math.max(longestUs, (answerUs ?? END_S * S) - fromUs)
      fromUs = null
    }
  }
  return longestUs
}

function isAtLimit({ memory, plan }, resource) {
  if (resource === 'workers') return memory.workers.busy >= plan.workers
  return memory.jobs.list.filter((job) => job && !job.isDetached).length >= plan.threads
}

test('outages and exhausted resources agree with the run itself', async () => {
  let [outages, resources] = [0, 0]
  for (let seed = 1; seed <= tries(120); seed++) {
    const script = drawScript(seed)
    const session = await runExperiment('load', script)
    const { reason } = (await session.account()).summary
    const { node, resource } = reason?.exhausted ?? {}
    let wasAtLimit = false
    const requests = replay(session, (world) => {
      if (node && world.nowUs === (reason.atUs ?? END_S * S))
        wasAtLimit ||= isAtLimit(world.nodes[world.indexOf[node]], resource)
    })
    expect(wasAtLimit, `${reason?.text}: ${script}`).toBe(node !== undefined)
    resources += Number(wasAtLimit)
    const { flows, outageMs } = session.outcome()
    for (const [flow, own] of groups(requests, ({ about }) => about.tags.flow)) {
      // Where about half of the requests fail, the recount depends on its threshold, and either end of it will do.
      const [leastUs, mostUs] = [recountUs(own, 0.6), recountUs(own, 0.4)]
      if (recountUs(own, 0.5) < 2 * S) continue
      outages++
      expect(flows[flow].outageMs * 1000, script).toBeGreaterThan(0.8 * leastUs)
      expect(flows[flow].outageMs * 1000, script).toBeLessThan(1.2 * mostUs)
      expect(outageMs).toBeGreaterThanOrEqual(flows[flow].outageMs)
    }
  }
  expect(outages).toBeGreaterThan(tries(120) / 2)
  expect(resources).toBeGreaterThan(tries(120) / 10)
}, 600_000)
