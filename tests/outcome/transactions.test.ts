// The outcome of a transactions run, checked against a recount from what clients heard and what the logs hold.

import { expect, test } from 'vitest'
import { shop, topology } from '../../sims/transactions/scenarios/cluster.ts'
import { providerTopology } from '../../sims/transactions/scenarios/paid.ts'
import { sim } from '../../sims/transactions/sim.ts'
import { measureOutcome } from '../../src/kit/outcome/measure.ts'
import { trialSpec } from '../../src/lab/tools/batch/trial.ts'
import {
  checkRandomRuns,
  countNotes,
  type Fields,
  healthyOutcome,
  type Recorded,
  record,
  stepsOf,
  type Variant,
} from './recorded.ts'

const requestOf = (tx: unknown) => String(tx).split(/[@+/]/)[0]!
const notesOf = (run: Recorded, process: string, code: string) =>
  stepsOf(run, process).flatMap(({ notes }) => notes(code))

/** For each request: how often it stands applied at each participant, and at how many it is applied or still prepared. */
function recountEffects(run: Recorded) {
  const { settings, nodes, history } = run.world
  const logs = nodes.filter(({ process }) => process === 'participant').map(({ disk }): Fields[] => disk.log)
  const isSaga = ['orchestrated', 'choreographed'].includes(String(settings.protocol))
  return new Map(
    notesOf(run, 'client', 'asks').map(([request, f], i) => {
      const isReserved = f === 'deposit' || (f === 'order' && settings.seat === 'reserved')
      const groups = new Map<string, Fields[]>()
      logs.forEach((log, site) => {
        for (const record of log.filter(
          ({ tx, effects }) => effects !== undefined && requestOf(tx) === request,
        )) {
          const step = record.name?.split('/')[1]
          if (!isReserved || step !== '1')
            groups.set(`${site} ${step}`, [...(groups.get(`${site} ${step}`) ?? []), record])
        }
      })
      const parts = [...groups.values()].map((records) => {
        const count = (kind: string) =>
          records.filter((each) => each.kind === kind && each.effects.length > 0).length
        const isPrepared = records.some(
          ({ tx }) => records.findLast((each) => each.tx === tx)!.kind === 'prepared',
        )
        return { times: count('commit') + count('done') - count('undone'), isPrepared }
      })
      const sites = new Set(history[i]!.key.match(/\d+/g)?.map((account) => Number(account) % logs.length))
      const expected = f === 'order' ? logs.length : isSaga && f === 'deposit' ? 2 : sites.size
      const isWhole = parts.filter(({ times, isPrepared }) => times > 0 || isPrepared).length >= expected
      return [request, { f, isWhole, times: Math.max(0, ...parts.map(({ times }) => times)) }]
    }),
  )
}

function countDoubleCharges(run: Recorded): number | null {
  if (run.world.group('provider').length === 0) return null
  const steps = stepsOf(run, 'provider')
  const latest = new Map<string, { key: unknown; isDurable: boolean }>()
  let count = 0
  for (const { notes, sent, isCrash } of steps) {
    for (const [key] of notes('takes')) {
      if ((latest.get(requestOf(key))?.key ?? key) !== key) count++
      latest.set(requestOf(key), { key, isDurable: sent.length > 0 })
    }
    for (const [order, { key, isDurable }] of latest)
      if ((isCrash && !isDurable) || notes('givesBack')[0]?.[0] === key) latest.delete(order)
  }
  return count
}

/** Transactions that write, by the first decision that each participant logged. */
function countInconsistent(run: Recorded, isWrite: (request: string) => boolean): number {
  const decisions = new Map<unknown, Map<string, unknown>>()
  for (const { node, notes } of stepsOf(run, 'participant'))
    for (const [kind, tx] of notes('logs')) {
      if ((kind !== 'commit' && kind !== 'abort') || !isWrite(requestOf(tx))) continue
      // A coordinator on the same node logs its own commit record, which a crash may still undo.
      if (kind === 'commit' && run.world.settings.place === 'beside' && notes('commits').length === 0)
        continue
      decisions.set(tx, new Map([[node, kind], ...(decisions.get(tx) ?? [])]))
    }
  return [...decisions.values()].filter((bySite) => new Set(bySite.values()).size > 1).length
}

function countChargedButAborted(run: Recorded): number | null {
  const provider = run.world.nodes.find(({ process }) => process === 'provider')
  if (provider === undefined) return null
  const captured = Object.values<Fields>(provider.memory.charges).filter(
    ({ standing }) => standing === 'captured',
  )
  return notesOf(run, 'client', 'isRefused').filter(([request]) =>
    captured.some(({ key }) => requestOf(key) === request),
  ).length
}

/** Records that moved a row by something other than the amount their request names. */
function countLostUpdates(run: Recorded): number {
  const amounts = new Map(
    notesOf(run, 'client', 'asks').map(([request], i) => [request, run.world.history[i]!]),
  )
  let count = 0
  for (const { disk } of run.world.nodes.filter(({ process }) => process === 'participant')) {
    const values = new Map<string, number>()
    for (const { kind, tx, name, effects = [] } of disk.log as Fields[]) {
      if (!['commit', 'done', 'undone'].includes(kind) || effects.length === 0) continue
      const { f, key: route, value: amount } = amounts.get(requestOf(tx))!
      const isHold =
        name?.endsWith('/1') && (f === 'deposit' || (f === 'order' && run.world.settings.seat === 'reserved'))
      const change = (key: string) =>
        f === 'order'
          ? ({ item: -1, slot: -1, shop: 40 }[key] ?? -40)
          : Number(amount) * (route.endsWith(key) ? 1 : -1)
      const isOff = ({ key, value }: Fields) => values.has(key) && value !== values.get(key)! + change(key)
      if (kind !== 'undone' && !isHold && effects.some(isOff)) count++
      for (const { key, value } of effects) values.set(key, value)
    }
  }
  return count
}

function recount(run: Recorded) {
  const clients = stepsOf(run, 'client')
  const effects = recountEffects(run)
  const told = (code: string) => notesOf(run, 'client', code).map(([request]) => effects.get(request)!)
  const rows: Fields = Object.assign(
    {},
    ...run.world.spec.nodes.map(({ disk }) => (disk as Fields | undefined)?.rows),
  )
  const balances = Array.from(
    { length: Number(run.world.settings.workloadKeys) },
    (_, i) => rows[`a${i + 1}`]?.value ?? 0,
  )
  return {
    requests: countNotes(clients, 'asks'),
    succeeded: countNotes(clients, 'isDone', 'isTold'),
    failed: countNotes(clients, 'isRefused', 'isDuplicate', 'gaveUp'),
    lostWrites: told('isDone').filter(({ isWhole }) => !isWhole).length,
    duplicateWrites: [...effects.values()].filter(({ times }) => times > 1).length,
    details: {
      abortedButApplied: told('isRefused').filter(({ times }) => times > 0).length,
      lostUpdates: countLostUpdates(run),
      chargedButAborted: countChargedButAborted(run),
      doubleCharges: countDoubleCharges(run),
      oversold: Math.max(0, told('isDone').filter(({ f }) => f === 'order').length - rows.item.value),
      partialResults: notesOf(run, 'client', 'isTold').filter(
        ([, total]) => total !== balances.reduce((a, b) => a + b),
      ).length,
      inconsistentOutcomes: String(run.world.settings.protocol).endsWith('ed')
        ? null
        : countInconsistent(run, (request) => effects.get(request)!.f !== 'audit'),
    },
  }
}

const VARIANTS: readonly Variant[] = [
  {},
  { wipes: ['participant'] },
  { settings: { recognises: 'check', clientTimeoutUs: 40_000 } },
  { settings: { protocol: 'threePhase', place: 'apart' } },
  {
    settings: {
      protocol: 'twoPhase',
      place: 'apart',
      inquireUs: 60_000,
      lossProbability: 0.05,
      diskSyncUs: 200,
      latencyMaxUs: 6_000,
    },
    broken: ['abortsAfterYes'],
  },
  {
    topology: providerTopology(2, 1, shop(50)),
    settings: { protocol: 'orchestrated', workload: 'orders', lossProbability: 0.1, declines: 0.3 },
    broken: ['newKeyEachTry'],
  },
  {
    topology: topology(shop(2), 3),
    settings: { protocol: 'orchestrated', workload: 'orders', seat: 'reserved' },
    broken: ['noSemanticLock'],
  },
]

test('random runs agree with a recount from the trace and final state', () => {
  const kinds = checkRandomRuns(sim, VARIANTS, 2_500_000, (run, outcome, label) => {
    expect.soft(outcome, label).toMatchObject(recount(run))
  })
  expect(kinds).toEqual(
    expect.arrayContaining([
      'lostWrites',
      'duplicateWrites',
      'inconsistentOutcomes',
      'abortedButApplied',
      'doubleCharges',
      'oversold',
      'lostUpdates',
      'chargedButAborted',
      'partialResults',
    ]),
  )
}, 120_000)

test('blockedMs is the longest time from a yes vote to the decision', () => {
  const scenario = sim.scenarios.find(({ id }) => id === 'transactions/coordinator-dies')!
  const endUs = scenario.durationUs
  const run = record(
    trialSpec(sim, scenario, scenario.seed, true, { settings: {}, broken: [], isChaotic: false, endUs }),
    endUs,
  )
  const logged = stepsOf(run, 'participant').flatMap(({ node, atUs, notes }) =>
    notes('logs').map(([kind, tx]) => ({ id: `${node} ${tx}`, kind, atUs })),
  )
  const waitsUs = logged
    .filter(({ kind }) => kind === 'prepared')
    .map(({ id, atUs }) => logged.findLast((each) => each.id === id)!.atUs - atUs)
  expect(Math.max(...waitsUs)).toBeGreaterThan(300_000)
  expect(measureOutcome(sim, run.world).outcome.details.blockedMs).toBe(Math.max(...waitsUs) / 1000)
})

test.each(['twoPhase', 'threePhase', 'paxosCommit', 'orchestrated', 'choreographed'])(
  'a healthy %s run reports no harm',
  (protocol) => {
    const { harms, succeeded } = healthyOutcome(
      sim,
      1,
      { topology: topology(shop(5), 1), settings: { ...sim.traffic, protocol } },
      5_000_000,
    )
    expect(succeeded).toBeGreaterThan(10)
    expect(harms).toEqual([])
  },
)
