// A search through workers: the same result however the work is split, with progress, cancellation and clear errors.

import { expect, onTestFinished, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { registryWith } from '../../../../src/document/registry.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { createRandomSource } from '../../../../src/kit/chaos/random.ts'
import { createLocalRunner } from '../../../../src/lab/tools/pool/local.ts'
import {
  connectRunner,
  requestSearch,
  requestSearchOptions,
} from '../../../../src/lab/tools/pool/requestSearch.ts'
import { serveSearch } from '../../../../src/lab/tools/pool/searchWorker.ts'
import { BadSearchRequest, type Runner } from '../../../../src/lab/tools/pool/tasks.ts'
import { AimedRun } from '../../../../src/lab/tools/search/aimedRun.ts'
import { toSpec } from '../../../../src/lab/tools/search/schedule.ts'
import { drawSetup } from '../../../../src/lab/tools/search/setups.ts'
import { createSpace, type SearchSpace } from '../../../../src/lab/tools/search/space.ts'
import { drawTactic, measurePace } from '../../../../src/lab/tools/search/tactic.ts'
import type { FailureFound, SearchProgress, SearchRequest } from '../../../../src/lab/tools/search/types.ts'
import type { Wire } from '../../../../src/lab/tools/wire.ts'
import { IS_LONG } from '../../../effort.ts'
import { documentOf, runWhole, search } from '../../../search/measure.ts'

const registry = registryWith(SIMS)
const REQUEST: SearchRequest = { subject: { system: 'leases', rules: ['noFencing'] }, seed: '2' }

/** Its replies come late, so that slices finish out of order. */
function startWorker(delayMs: number): Runner {
  const { port1, port2 } = new MessageChannel()
  onTestFinished(() => port1.close())
  serveSearch(registry, port2 as unknown as Wire)
  const runner = connectRunner(port1 as unknown as Wire)
  return (task) => runner(task).then((reply) => new Promise((resolve) => setTimeout(resolve, delayMs, reply)))
}

test.runIf(IS_LONG)(
  'three workers of different speeds give the result of one, and report progress',
  async () => {
    const progress: SearchProgress[] = []
    const result = await requestSearch([0, 150, 20].map(startWorker), REQUEST, {
      onProgress: (each) => progress.push(each),
    })
    expect(result.tried.runs).toBeGreaterThan(16)
    expect(result).toEqual(await search(REQUEST))
    expect([...new Set(progress.map(({ phase }) => phase))]).toEqual(['searching', 'shrinking', 'checking'])
  },
)

test('the budget ends a search at the same run with any number of workers', async () => {
  const request = { subject: { system: 'leases' }, budget: 35_000 }
  expect(await requestSearch([30, 0].map(startWorker), request)).toEqual(await search(request))
})

test.each([
  ['searching', { subject: { system: 'leases' } }, { found: false, isCancelled: true }],
  ['shrinking', REQUEST, { found: true, safer: null }],
  ['checking', REQUEST, { found: true, safer: null }],
])('cancelling while %s returns what there is', async (phase, request, expected) => {
  const controller = new AbortController()
  const onProgress = (progress: SearchProgress) => progress.phase === phase && controller.abort()
  const result = await requestSearch([createLocalRunner(registry)], request, {
    signal: controller.signal,
    onProgress,
  })
  expect(result).toMatchObject(expected)
})

test('a failure is reported before its safer setting is checked, and all workers share that check', async () => {
  const request = { subject: { document: documentOf('isolation/own') }, faults: [] }
  const failures: FailureFound[] = []
  const checkers = new Set<number>()
  const runners = [0, 5].map(startWorker).map(
    (runner, i): Runner =>
      (task) => {
        if (task.name === 'safer') expect(failures).toHaveLength(1)
        if (task.name === 'attempts' && task.recheck !== undefined) checkers.add(i)
        return runner(task)
      },
  )
  const result = await requestSearch(runners, request, { onFailure: (failure) => failures.push(failure) })
  expect(result).toMatchObject({ safer: { settings: [{ key: 'isolation' }] } })
  expect(failures).toEqual([{ ...result, safer: null }])
  expect(checkers.size).toBe(2)
  if (IS_LONG) expect(result).toEqual(await search(request))
})

test('a worker that ends fails the search', async () => {
  const dead: Wire = {
    postMessage() {},
    addEventListener() {},
    onEnd: (tell) => setTimeout(tell, 0, 'out of memory'),
  }
  await expect(requestSearch([connectRunner(dead)], REQUEST)).rejects.toThrow('out of memory')
})

test('a run that throws is reported with a link that throws again', async () => {
  const leases = SIMS.find(({ id }) => id === 'leases')!
  const lock = leases.processes.lock!
  const boot: typeof lock.boot = (disk, ctx) => (ctx.now() > 0 ? JSON.parse('restart') : lock.boot(disk, ctx))
  const sims = [{ ...leases, processes: { ...leases.processes, lock: { ...lock, boot } } }]
  const message = await search({ subject: { system: 'leases' } }, sims).catch(String)
  const { document } = await readRun(String(message).split('\n').at(-1)!, sims)
  expect(() => runWhole({ ...document, at: { us: 60_000_000, row: null } }, sims)).toThrow('restart')
})

test('the options are those that a configuration measures', async () => {
  const optionsOf = (scenario: string, line?: string) =>
    requestSearchOptions(createLocalRunner(registry), { document: documentOf(scenario, {}, line) })
  const targetsOf = async (scenario: string, line?: string) =>
    (await optionsOf(scenario, line)).targets.map(({ id }) => id)
  expect(await targetsOf('quorum/own')).toEqual(['any', 'guarantee', 'lostWrite', 'staleRead', 'outage'])
  expect(await targetsOf('transactions/own')).toContain('blocked')
  expect(await targetsOf('load/own', 'users -> api')).toEqual(['any', 'guarantee', 'outage'])
  const { limits, faults } = await optionsOf('raft/own', 'n*5 + c1')
  expect(limits).toEqual({ maxFaultyNodes: 2, maxFaults: 5 })
  expect(faults.filter(({ isDefault }) => !isDefault).map(({ id }) => id)).toEqual(['diskLoss'])
})

test.each([
  [{ target: 'blocked' }, 'does not measure blocked; try any'],
  [{ target: 'lost' }, 'unknown target: lost'],
  [{ faults: ['flood'] }, 'flood; try crash'],
  [{ budget: 0.5 }, 'budget is 0.5'],
  [{ subject: { system: 'raft', rules: ['votesThrice'] } }, 'unknown rule: votesThrice'],
  [{ subject: { system: 'raft' }, limits: { maxFaults: 1 } }, 'only when the cluster is fixed'],
])('%j is refused', async (change, text) => {
  const refusal = search({ subject: { document: documentOf('raft/own') }, ...change } as SearchRequest)
  await expect(refusal).rejects.toThrow(text)
  await expect(refusal).rejects.toBeInstanceOf(BadSearchRequest)
})

test('generated runs keep to the fault limits, and replay exactly', () => {
  const request = {
    subject: { document: documentOf('raft/own', {}, 'n*5 + c1') },
    faults: ['crash', 'pause'],
  } as const
  const space = (createSpace(SIMS, request) as { value: SearchSpace }).value
  let maxDown = 0
  for (let attempt = 0; attempt < 30; attempt++) {
    const dice = createRandomSource('limits', String(attempt))
    const run = new AimedRun(drawSetup(space, dice), space.limits, dice)
    run.play(drawTactic(space, dice, measurePace(space.goal, run), attempt), space.goal, 800, {
      runs: 0,
      events: 0,
    })
    const world = createWorld(toSpec(run.candidate))
    while (world.rows < run.world.rows && world.step())
      maxDown = Math.max(
        maxDown,
        world.nodes.filter(({ up, paused, epoch }) => paused || (!up && epoch > 0)).length,
      )
    expect(world.fingerprint()).toBe(run.world.fingerprint())
    expect(run.candidate.moves.filter(({ victims }) => victims.length > 0).length).toBeLessThanOrEqual(5)
  }
  expect(maxDown).toBe(2)
})
