// A sample of the search's goals. `npm run test:search` measures them in full.

import { expect, test } from 'vitest'
import { importFreeText } from '../../../../sims/load/compile/import/freeText.ts'
import { SIMS } from '../../../../src/app/registry.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import type { Sim } from '../../../../src/kit/system/sim.ts'
import type { FailureFound, SearchRequest } from '../../../../src/lab/tools/search/types.ts'
import { need } from '../../../design/designs.ts'
import { IS_NIGHTLY } from '../../../effort.ts'
import {
  CONFIGURATIONS,
  documentOf,
  measure,
  runWhole,
  search,
  showsFailure,
} from '../../../search/measure.ts'
import { EVERY_SIM } from '../../../sims/everySim.ts'

async function find(request: SearchRequest, sims = SIMS): Promise<FailureFound> {
  const { result, isSameRun, isMinimal } = await measure(request, sims)
  if (!result.found) throw new Error(result.tried.text)
  expect({ isSameRun, isMinimal }).toEqual({ isSameRun: true, isMinimal: true })
  return result
}

const commandsOf = ({ document }: FailureFound): Command[] => document.added.map((each) => each.do)

/** Its stories throw when they are read, except for the nodes of the first, which chaos also uses. */
function withoutStories(sim: Sim): Sim {
  const [first] = sim.scenarios
  const hidden = new Proxy(first!, {
    get(story, field) {
      if (field === 'id' || field === 'topology') return story[field]
      throw new Error(`The search read ${String(field)} of a story`)
    },
  })
  return { ...sim, scenarios: [hidden, ...sim.scenarios.filter(({ isOwn }) => isOwn)] }
}

const SWITCHES = [
  ['raft', 'ignoresUpToDate'],
  ['load', 'deletesFirst'],
  ['skeleton', EVERY_SIM.at(-1)!.rules[0]!.id],
  ...(IS_NIGHTLY ? SIMS.map(({ id, rules }) => [id, rules[0]!.id]) : []),
]

test.each(SWITCHES)('%s: %s is found without its story, and restoring the rule helps', async (system, id) => {
  const sim = EVERY_SIM.find((each) => each.id === system)!
  const sims = [withoutStories(sim)]
  const result = await find({ subject: { system: system!, rules: [id!] }, budget: 1_000_000 }, sims)
  expect(result.failure.id).toBe(sim.rules.find((rule) => rule.id === id)!.breaks)
  expect(result.interventions).toBeLessThanOrEqual(5)
  expect(result.events).toBeLessThanOrEqual(300)
  expect(result.link.length).toBeLessThan(700)
  expect(result.safer!.document).toMatchObject({ broken: [], added: result.document.added })
  expect(runWhole(result.safer!.document, sims).violations).toEqual([])
})

const SAFER = [{ acks: 'one' }, { r: 2, w: 2 }, { protocol: 'orchestrated' }]

test.each(SAFER.map((safer, i) => [CONFIGURATIONS[i]!.name, safer, CONFIGURATIONS[i]!.request] as const))(
  '%s, but not with %j',
  async (_, safer, request) => {
    const result = await find({ ...request, seed: IS_NIGHTLY ? '1' : 'a' })
    const { scenario, settings } = (request.subject as { document: FailureFound['document'] }).document
    expect(result.failure.target).toBe(request.target)
    expect([result.document.scenario, result.document.line, result.document.settings]).toEqual([
      scenario,
      undefined,
      settings,
    ])
    expect(result.interventions).toBeLessThanOrEqual(3)
    expect(Object.fromEntries(result.safer!.settings.map(({ key, value }) => [key, value]))).toEqual(safer)
    expect(result.safer!.document.added).toEqual(result.document.added)
    expect(showsFailure(result.safer!.document, result.failure)).toBe(false)
  },
)

test.runIf(IS_NIGHTLY)(
  'Paxos Commit with a single coordinator blocks too, so it is not offered as safer',
  async () => {
    for (const seed of ['1', '2', '3']) {
      const { safer } = await find({ subject: { document: documentOf('transactions/own') }, seed })
      expect(safer!.document.settings).toEqual({ protocol: 'orchestrated' })
    }
  },
)

test('Raft loses no write, and the answer says that this is not a proof', async () => {
  const result = await search({ ...CONFIGURATIONS[3].request, budget: IS_NIGHTLY ? undefined : 50_000 })
  expect(result).toMatchObject({ found: false, link: null, isCancelled: false })
  expect(result.tried.text).toMatch(/lost write.*1 faulty node at a time.*not a proof/)
})

test.each(SIMS.map(({ id }) => id))('%s breaks no guarantee with every rule in force', async (system) => {
  const result = await search({ subject: { system }, budget: IS_NIGHTLY ? 200_000 : 8_000 })
  expect(result.link).toBeNull()
})

test('a story without a workload gets requests, and keeps a setting that the user changed during the run', async () => {
  const change = { id: 'h1', atUs: 900_000, do: { kind: 'set', key: 'reads', value: 'local' } } as const
  const document = { ...documentOf('raft/leader-dies'), added: [change] }
  const result = await find({ subject: { document }, target: 'staleRead', faults: ['partition'] })
  expect(result.document.settings).toEqual({ reads: 'local' })
  expect(commandsOf(result).some(({ kind }) => kind === 'tell')).toBe(true)
  expect(commandsOf(result).filter(({ kind }) => !['set', 'tell', 'cut', 'heal'].includes(kind))).toEqual([])
})

test('a write-back cache loses a write', async () => {
  const line = 'users(20/s, 5 keys, 50% writes) -> cache(write-back) -> db'
  const result = await find({ subject: { document: documentOf('load/own', {}, line) }, target: 'lostWrite' })
  expect([result.document.line, commandsOf(result)[0]]).toEqual([line, { kind: 'crash', node: 'cache' }])
})

test('taking down the only instance counts as an outage only when nothing else causes one', async () => {
  const document = documentOf('load/own', {}, 'users(5/s) -> api')
  const { failure } = await find({
    subject: { document },
    target: 'outage',
    faults: ['crash'],
    budget: 5_000,
  })
  expect(failure).toMatchObject({
    id: 'singlePointOfFailure',
    explanation: 'api is a single point of failure.',
  })
})

test('the outage of a managed balancer is its provider’s, and no single point of failure', async () => {
  const searchBehind = (product: string) => {
    const { design } = need(importFreeText(`users (5/s) -> ${product} -> api x2`))
    const document = { ...documentOf('load/own'), design }
    return search({
      subject: { document },
      target: 'outage',
      faults: ['crash'],
      budget: 5_000,
      limits: { maxFaults: 1 },
    })
  }
  expect(await searchBehind('alb')).toMatchObject({ found: false })
  expect(await searchBehind('traefik')).toMatchObject({ failure: { id: 'singlePointOfFailure' } })
})

test('crashing a minority is no outage in Raft, but a leader that cannot receive is', async () => {
  const request = { subject: { document: documentOf('raft/own') }, target: 'outage', budget: 20_000 } as const
  expect((await search({ ...request, faults: ['crash'], limits: { maxFaults: 1 } })).found).toBe(false)
  expect((await search({ ...request, faults: ['crash'], limits: { maxFaultyNodes: 2 } })).found).toBe(true)
  const result = await find({ ...request, faults: ['partition'] })
  expect([result.failure.id, result.interventions]).toEqual(['outage', 1])
})

test.runIf(IS_NIGHTLY)('a run whose workload is off gets one, and the result says so', async () => {
  const subject = (isolation: string) => ({
    document: documentOf('isolation/own', { isolation, workloadEveryUs: 0 }),
  })
  const result = await find({ subject: subject('read-committed'), faults: [], budget: 1 })
  expect([result.failure.target, result.note]).toEqual(['anomaly', expect.stringContaining('turned it on')])
  const nothing = await search({ subject: subject('serializable'), faults: [], budget: 1 })
  expect([nothing.found, nothing.tried.text]).toEqual([
    false,
    expect.stringContaining('with the workload on'),
  ])
})

test('aborts do not rule out a stricter isolation level as the safer setting', async () => {
  const { safer } = await find({ subject: { document: documentOf('isolation/own') } })
  expect(safer?.settings).toMatchObject([{ key: 'isolation', value: 'serializable' }])
})

test('an anomaly is shown at its own event, before the repair that ends its fault', async () => {
  const { failure, events, account } = await find({ subject: { document: documentOf('gossip/own') } })
  expect([failure.id, events]).toEqual(['misroutedRequests', failure.event])
  expect(account.actions.map(({ kind }) => kind)).toEqual(['crash'])
})

test('a failure says how it came about', async () => {
  const document = documentOf('isolation/own', { isolation: 'snapshot' })
  expect((await find({ subject: { document } })).mechanism).toMatch(/T\d+.*T\d+/)
})

test.runIf(IS_NIGHTLY)('the default of a numeric setting is tried as the safer one', async () => {
  const subject = { document: documentOf('kafka/own', { minInsyncReplicas: 1 }) }
  const faults = ['crash', 'partition', 'diskLoss'] as const
  const { safer } = await find({ subject, target: 'lostWrite', faults, limits: { maxFaultyNodes: 2 } })
  expect(safer?.settings).toMatchObject([{ key: 'minInsyncReplicas', value: 2 }])
})

test('the target for duplicates covers an event that a read model applies twice', async () => {
  const document = documentOf('events/own', { commit: 'after', looksAtNumber: false })
  expect((await find({ subject: { document }, target: 'duplicate' })).failure.id).toBe('eventsAppliedTwice')
})

test.each([
  ['events', {}, { target: 'duplicate' }, 'Only the target “anomaly” covers: skipped events'],
  ['kafka', {}, { target: 'lostWrite' }, 'Disk loss was not tried.'],
  ['raft', {}, { faults: ['clock'] }, 'drifted by at most 5%'],
  [
    'quorum',
    { r: 1, w: 1 },
    { faults: [] },
    '(R+W is not more than N). Breaking it may take more than one client',
  ],
] as const)(
  'a search of %s that finds nothing says what it left out',
  async (system, settings, options, gap) => {
    const subject = { document: documentOf(`${system}/own`, settings) }
    expect((await search({ subject, ...options, budget: 1 })).tried.text).toContain(gap)
  },
)

test('runs without any request never count as "no failure found"', async () => {
  const document = documentOf('load/own', {}, 'users(0/s) -> api -> db')
  await expect(search({ subject: { document }, budget: 1 })).rejects.toThrow('no client generates traffic')
})

test('a stable leader only makes the loss of wiped acceptors rarer, so it is not offered', async () => {
  const subject = { document: documentOf('paxos/own') }
  const result = await search({ subject, faults: ['diskLoss'], limits: { maxFaultyNodes: 3 } })
  expect(result).toMatchObject({ found: true, note: null, safer: null })
})

test('the safer setting has no change that is not needed', async () => {
  const document = documentOf('multileader/own', { resolution: 'siblings', workload: 'cart' })
  const { safer } = await find({ subject: { document }, target: 'anomaly' })
  expect(safer!.settings).toMatchObject([{ key: 'resolution', value: 'crdt' }])
})

test('ReadIndex is the safer setting for Raft’s local reads', async () => {
  const { safer } = await find({ subject: { document: documentOf('raft/own', { reads: 'local' }) } })
  expect(safer!.settings).toMatchObject([{ key: 'reads', value: 'readIndex' }])
})

test.runIf(IS_NIGHTLY)(
  'a single point of failure is found even if the budget allows only a few runs',
  async () => {
    const document = documentOf('load/own', {}, 'users(300/s) -> api*2 -> db')
    const { failure } = await find({ subject: { document }, target: 'outage', budget: 40_000 })
    expect(failure.explanation).toBe('db is a single point of failure.')
  },
)
