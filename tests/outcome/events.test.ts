// The outcome of an event sourcing run, checked against a recount that rebuilds the log from the writer's messages.

import { expect, test } from 'vitest'
import { sim } from '../../sims/events/sim.ts'
import {
  checkRandomRuns,
  countNotes,
  type Fields,
  healthyOutcome,
  type Recorded,
  stepsOf,
  storyOutcome,
  type Variant,
} from './recorded.ts'

const amountOf = ({ kind, amount }: Fields) =>
  kind === 'deposited' ? amount : kind === 'withdrawn' ? -amount : 0
const balanceOf = (log: readonly Fields[], key: string) =>
  log.filter((each) => each.key === key).reduce((sum, each) => sum + amountOf(each), 0)

/** The next start tells how much of the log is left, unless the disk is wiped in between. */
function lengthAfterCrash(run: Recorded, row: number): number {
  const writer = run.world.group('writer')[0]
  const next = run.steps
    .slice(row)
    .find((step) => (step.isWipe && step.node === writer) || step.notes('writerStarts').length > 0)!
  if (next.isWipe) return next.row === row ? 0 : Infinity
  return Number(next.notes('writerStarts')[0]![2])
}

function recountReads(run: Recorded) {
  const writer = stepsOf(run, 'writer')
  const log: { key: string; amount: number; kind: string; toldUs?: number }[] = []
  const askedUs = new Map<string, number>()
  const logsBeforeCrash = new Map<string, typeof log>()
  const counts = { stale: 0, wrong: 0 }
  for (const { row, node, atUs, notes, received, isCrash } of run.steps) {
    const { key, amount, f, offset, upTo, value } = received ?? {}
    if (isCrash && node === writer[0]!.node && lengthAfterCrash(run, row) < log.length) {
      for (const client of askedUs.keys())
        logsBeforeCrash.set(client, logsBeforeCrash.get(client) ?? [...log])
      log.splice(lengthAfterCrash(run, row))
    }
    if (notes('appends').length > 0)
      log.push({ key, amount, kind: f === 'deposit' ? 'deposited' : 'withdrawn' })
    if (notes('refuses').length > 0) log.push({ key, amount, kind: 'refused' })
    if (notes('isDone').length > 0 && offset <= log.length) log[offset - 1]!.toldUs ??= atUs
    if (notes('isShown').length > 0) {
      const differs = (events = log) => value !== balanceOf(events.slice(0, upTo), key)
      if (differs()) counts.wrong += Number(differs(logsBeforeCrash.get(node)))
      else if (log.slice(upTo).some((each) => each.key === key && each.toldUs! < askedUs.get(node)!))
        counts.stale++
    }
    if (notes('reads').length === 0) continue
    askedUs.set(node, atUs)
    logsBeforeCrash.delete(node)
  }
  return counts
}

function recountModels({ world }: Recorded, length: number) {
  const counts = { eventsSkipped: 0, eventsAppliedTwice: 0, lagEvents: 0 }
  for (const { disk, memory } of world.nodes.filter(({ process }) => process === 'projector')) {
    const applied: number[] = disk.model.made.flatMap(([from, to]: [number, number]) =>
      Array.from({ length: to - from + 1 }, (_, i) => from + i),
    )
    const known = new Set([...applied, ...memory.pending.map(({ n }: Fields) => n)])
    for (let n = 1; n <= disk.offset; n++) if (!known.has(n)) counts.eventsSkipped++
    counts.eventsAppliedTwice += applied.length - new Set(applied).size
    counts.lagEvents = Math.max(counts.lagEvents, length - (disk.old ?? disk.model).upTo)
  }
  return counts
}

function recount(run: Recorded) {
  const log: Fields[] = run.world.nodes.find(({ process }) => process === 'writer')!.disk.log
  const commands = log
    .filter(({ kind }) => kind !== 'refused')
    .map(({ client, request }) => `${client} ${request}`)
  const clients = stepsOf(run, 'client')
  const { stale, wrong } = recountReads(run)
  return {
    requests: countNotes(clients, 'reads', 'deposits', 'withdraws'),
    succeeded: countNotes(clients, 'isDone', 'isShown'),
    failed: countNotes(clients, 'gaveUp', 'isRefused'),
    declined: countNotes(clients, 'isRefused'),
    lostWrites: clients.filter(
      ({ node, notes, received }) =>
        notes('isDone').length > 0 && !commands.includes(`${node} ${received!.n}`),
    ).length,
    duplicateWrites: new Set(commands.filter((each, i) => commands.indexOf(each) < i)).size,
    staleReads: stale,
    details: {
      ...recountModels(run, log.length),
      wrongReads: wrong,
      overdrafts: log.filter(
        ({ kind, key, n }) => kind === 'withdrawn' && balanceOf(log.slice(0, n), key) < 0,
      ).length,
    },
  }
}

const CRASHES = ['projector', 'projector', 'projector']
const VARIANTS: readonly Variant[] = [
  { wipes: ['writer', 'projector'] },
  { settings: { commit: 'before', diskSyncUs: 30_000, applyUs: 10_000 }, crashes: CRASHES },
  {
    settings: { commit: 'after', looksAtNumber: false, diskSyncUs: 30_000 },
    crashes: CRASHES,
  },
  {
    settings: { workloadEveryUs: 20_000, workloadKeys: 3, workloadReads: 0.3, reads: 'model' },
    broken: ['noRequestKey', 'trustsReadModel'],
  },
  { settings: { diskSyncUs: 30_000 }, broken: ['answersBeforeSync'], crashes: ['writer'] },
]

test('random runs agree with a recount from the trace and final state', () => {
  const kinds = checkRandomRuns(sim, VARIANTS, 3_000_000, (run, outcome, label) => {
    expect.soft(outcome, label).toMatchObject(recount(run))
  })
  expect(kinds).toEqual(
    expect.arrayContaining([
      'lostWrites',
      'duplicateWrites',
      'staleReads',
      'eventsSkipped',
      'eventsAppliedTwice',
      'wrongReads',
      'overdrafts',
    ]),
  )
}, 120_000)

test('a healthy run that reads from the writer reports no harm', () => {
  const { harms, succeeded } = healthyOutcome(sim, 1, { settings: { reads: 'writer' } }, 5_000_000)
  expect(succeeded).toBeGreaterThan(20)
  expect(harms).toEqual([])
})

test.each([
  ['offset-first', 'eventsSkipped', 'at-most-once'],
  ['offset-after', 'eventsAppliedTwice', 'at-least-once'],
])('%s explains its harm', (name, kind, phrase) => {
  expect(storyOutcome(sim, name).harms[0]).toMatchObject({
    kind,
    count: 1,
    explanation: expect.stringContaining(phrase),
  })
})
