// In random runs with two or three faults, the account's totals equal the outcome's, and each harm is listed under a
// minimal set of causes. The causes are checked with plain runs of the engine, which share no code with the account.
// `RUNS=100 FIRST_SEED=1001` selects the runs, and prints the rates and every miss.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { scenarioOf, specOfRun } from '../../../../src/document/document.ts'
import type { Intervention } from '../../../../src/engine/intervention.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { clientTimeoutUs, measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { type Consequence, withoutFuture } from '../../../../src/lab/explain/account/picture.ts'
import { formatAccount } from '../../../../src/lab/explain/account/text.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { IS_LONG } from '../../../effort.ts'
import { RAW_TEXT } from '../../../experiments/experiment.ts'
import { openDocument } from './runs.ts'
import { drawFaults, SETUPS } from './trials.ts'

const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1)
const RUNS = Number(process.env.RUNS ?? (IS_LONG ? 4 : 2))
const END_US = 11_000_000
/** Harms are compared up to this long after a line's last event. Later ones belong to other lines. */
const SLACK_US = 500_000
const TIMEOUT_MS = 3_600_000
/** Other random numbers for the fault-free run. A rare harm needs no fault if any of these runs has it. */
const SALTS = [...'abcdefghijklmnopqrstuvwxyz']

type Counts = Readonly<Record<string, number>>

/** The harms of a plain run by the account's topics. Stalls are durations, and overlap the other kinds. */
function countHarms(
  session: Session,
  interventions: readonly Intervention[],
  untilUs = END_US,
  countsEveryDelay = false,
): Counts {
  const place = scenarioOf(SIMS, session.document)
  const world = createWorld(specOfRun(place, session.document, interventions))
  world.advanceTo(untilUs)
  const counts: Record<string, number> = { violation: world.violations.length }
  for (const { kind, count } of measureOutcome(place.sim, world).outcome.harms) {
    const topic = kind === 'overdue' ? 'slow' : kind
    if (kind !== 'stalls') counts[topic] = (counts[topic] ?? 0) + count
  }
  if (!countsEveryDelay || place.sim.outcome?.(world).traffic !== undefined) return counts
  // A delay is not prevented if the request waits just as long and then fails, or if the outcome excuses it: a lock wait
  // counts as late only in a run with a fault.
  const late = world.history.filter(
    ({ invokedUs, completedUs, abandonedUs }) =>
      (completedUs ?? abandonedUs ?? untilUs) - invokedUs > clientTimeoutUs(world.settings),
  )
  return { ...counts, slow: late.length }
}

function findWrongTotals(lines: readonly Consequence[], actual: Counts): readonly string[] {
  const counted = lines.filter(({ count }) => count !== undefined)
  return [...new Set([...Object.keys(actual), ...counted.map(({ topic }) => topic!)])].flatMap((kind) => {
    const told = counted.reduce((sum, { topic, count }) => sum + (topic === kind ? count! : 0), 0)
    return told === (actual[kind] ?? 0) ? [] : [`${kind}: account ${told}, outcome ${actual[kind] ?? 0}`]
  })
}

/** The parts of a request's critical path cannot add up to more than its latency. */
function findOverlongPaths(lines: readonly Consequence[]): readonly string[] {
  const toMs = (text: string) => Number(text.replaceAll(',', ''))
  return lines
    .flatMap(({ mechanism = '' }) => [
      ...mechanism.matchAll(/([\d,]+) ms\. Its critical path included (.+?)\.(?: |$)/gm),
    ])
    .filter(([, total, parts]) => {
      const partsMs = [...parts!.matchAll(/([\d,]+) ms/g)].map(([, ms]) => toMs(ms!) - 1)
      return partsMs.reduce((a, b) => a + b) > toMs(total!)
    })
    .map(([text]) => text)
}

/** Returns what is wrong with a line's causes, or null. Removing a fault also removes its heal. */
function judgeCauses(
  session: Session,
  interventions: readonly Intervention[],
  { topic, causes, atUs, until }: Consequence,
): string | null {
  if (causes === undefined) return 'has no causes'
  const countIn = (run: readonly Intervention[], untilUs = (until?.atUs ?? atUs) + SLACK_US) =>
    countHarms(session, run, untilUs, true)[topic!] ?? 0
  const countWithout = (ids: readonly string[]) =>
    countIn(interventions.filter(({ id }) => !ids.includes(id) && !ids.includes(id.replace('-end', ''))))
  const { actions } = causes
  if (actions.length === 0) {
    const reroll = (salt: string): Intervention => ({ id: 'dice', atUs: 0, do: { kind: 'dice', salt } })
    return [[], ...SALTS.map((salt) => [reroll(salt)])].some((run) => countIn(run, END_US) > 0)
      ? null
      : 'needs a fault'
  }
  const left = countWithout(actions)
  if (left >= countIn(interventions)) return 'is not prevented'
  const isSpare = (id: string) => countWithout(actions.filter((each) => each !== id)) <= left
  return actions.length > 1 && actions.some(isSpare) ? 'is not minimal' : null
}

async function checkRun(system: string, seed: number) {
  const { document, interventions } = drawFaults(system, seed)
  const session = openDocument(document)
  session.setInterventions(interventions)
  expect(session.state.trouble).toBeNull()
  session.seek({ us: END_US })
  const { actions, otherHarms = [] } = withoutFuture(await session.account(), session.state.frame.row)
  const lines = [...actions.flatMap(({ consequences }) => consequences), ...otherHarms]
  const actual = countHarms(session, interventions)
  const harms = lines.filter(({ count = 0 }) => count > 0)
  const label = (text: string) => `seed ${seed}: ${text}`
  const wrongCauses = harms.flatMap((line) => {
    const problem = judgeCauses(session, interventions, line)
    return problem === null ? [] : [label(`“${line.text}” under [${line.causes?.actions}] ${problem}`)]
  })
  const reassurances = lines.filter(({ tone }) => tone === 'safe' && actual.violation! > 0)
  const raw = formatAccount({ actions, otherHarms }).filter((text) => RAW_TEXT.test(text))
  const contradictions = [
    ...raw,
    ...findOverlongPaths(lines),
    ...findWrongTotals(lines, actual),
    ...reassurances.map(({ text }) => text),
  ]
  return { harms: harms.length, contradictions: contradictions.map(label), wrongCauses }
}

async function checkSystem(system: string) {
  const runs: Awaited<ReturnType<typeof checkRun>>[] = []
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) runs.push(await checkRun(system, seed))
  const harms = runs.reduce((sum, run) => sum + run.harms, 0)
  const contradictions = runs.flatMap((run) => run.contradictions)
  const wrongCauses = runs.flatMap((run) => run.wrongCauses)
  if (process.env.RUNS) {
    const equal = runs.filter((run) => run.contradictions.length === 0).length
    const summary = `${system}: totals equal in ${equal} of ${RUNS} runs, causes confirmed for ${harms - wrongCauses.length} of ${harms} lines`
    console.log([summary, ...contradictions, ...wrongCauses].join('\n  '))
  }
  return { harms, contradictions: contradictions.map((text) => `${system}, ${text}`), wrongCauses }
}

test(
  'every harm is counted once, and at least 90% of the lines have a minimal set of causes',
  async () => {
    const systems: Awaited<ReturnType<typeof checkSystem>>[] = []
    for (const system of Object.keys(SETUPS)) systems.push(await checkSystem(system))
    const harms = systems.reduce((sum, system) => sum + system.harms, 0)
    expect(harms).toBeGreaterThan(20)
    expect(systems.flatMap(({ contradictions }) => contradictions)).toEqual([])
    // Any change shifts the timing of a run, so a plain rerun sometimes has a similar harm by chance.
    expect(systems.flatMap(({ wrongCauses }) => wrongCauses).slice(Math.floor(0.1 * harms))).toEqual([])
  },
  TIMEOUT_MS,
)

test('under load, requests that are still overdue are counted as late', async () => {
  expect((await checkRun('load', 9057)).contradictions).toEqual([])
})

test('under load, a request that is still overdue is not said to have succeeded', async () => {
  const { document, interventions } = drawFaults('load', 180027)
  const session = openDocument(document)
  session.setInterventions(interventions)
  session.seek({ us: END_US })
  const { actions } = withoutFuture(await session.account(), session.state.frame.row)
  const late = actions.flatMap(({ consequences }) => consequences).find(({ topic }) => topic === 'slow')
  expect(late?.mechanism).toMatch(/was being retried/)
})

test('no event is listed under a crash of a node that is already down', async () => {
  const { document, interventions } = drawFaults('load', 330086)
  const session = openDocument(document)
  session.setInterventions(interventions)
  session.seek({ us: END_US })
  const redundant = (await session.account()).actions.find(({ id }) => id === 'fault0')!
  expect(new Set(redundant.consequences.map(({ topic }) => topic))).toEqual(new Set(['verdict']))
})

test('a reply that arrives exactly at the timeout is not late', async () => {
  expect((await checkRun('isolation', 63072)).contradictions).toEqual([])
})

test('a timeout that passes after the last event counts at once', async () => {
  expect((await checkRun('gossip', 290012)).contradictions).toEqual([])
})

test('a job that grows old after the last event is counted', async () => {
  expect((await checkRun('load', 330049)).contradictions).toEqual([])
})

test.each([
  ['a slow follower is not counted as a late request', 'kafka', 140020],
  ['a slow lock holder is not counted as a late request', 'isolation', 140060],
  ['a timeout that passes between two events counts from then', 'hashing', 140082],
  ['a harm from before a rerun can be undone in it', 'load', 150055],
  ['a lone fault that has ended is checked too', 'isolation', 160052],
  ['a harm that returns through another mechanism is not prevented', 'kafka', 160011],
  ['the heal of a removed pause does not end a later crash', 'replication', 210037],
  ['a second crash of a node is a cause too', 'isolation', 210051],
  ['late requests that another fault replaces are not prevented', 'load', 220081],
  ['jobs that another fault would have delayed are not prevented', 'load', 320026],
])('%s', async (_, system, seed) => {
  expect((await checkRun(system, seed)).wrongCauses).toEqual([])
})
