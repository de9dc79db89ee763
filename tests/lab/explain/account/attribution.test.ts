// Measures how often the account and "Why?" name the right fault. `LONG=1` runs 100 trials per system and prints the rates.

import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../../src/engine/intervention.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { IS_LONG } from '../../../effort.ts'
import { openDocument, type Setup } from './runs.ts'
import { askBlame, drawTrial, findSymptoms, SETUPS, type Symptom } from './trials.ts'

const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1)
const TIMEOUT_MS = 600_000

function seeds(long: number, short: number): readonly number[] {
  return Array.from({ length: IS_LONG ? long : short }, (_, i) => FIRST_SEED + i)
}

/** 5% of the symptoms. The sample of `npm test` is too small for a rate, and may have one miss. */
function allowed(count: number): number {
  return IS_LONG ? Math.floor(0.05 * count) : 1
}

function has(symptoms: readonly Symptom[], { kind }: Symptom): boolean {
  return symptoms.some((each) => each.kind === kind)
}

class Score {
  total = 0
  states = 0
  readonly misses = { account: [] as string[], why: [] as string[] }

  /** What a heal sets off belongs to its fault. "Why?" has to name the fault itself. */
  async add(
    name: string,
    session: Session,
    interventions: readonly Intervention[],
    symptoms: readonly Symptom[],
  ) {
    const blamed = await askBlame(session, interventions, symptoms)
    for (const [i, { account, why }] of blamed.entries()) {
      const label = `${name}: ${symptoms[i]!.kind} at row ${symptoms[i]!.row}`
      this.total++
      if (account.length === 0 || !account.every((id) => id.startsWith('fault')))
        this.misses.account.push(`${label} → ${account}`)
      if (symptoms[i]!.isState) this.states++
      else if (why !== 'fault') this.misses.why.push(`${label} → ${why}`)
    }
  }

  check(title: string): void {
    const { total, misses } = this
    if (IS_LONG)
      console.log(
        `${title}: ${total} symptoms, account ${total - misses.account.length}, why ${total - this.states - misses.why.length} of ${total - this.states}`,
      )
    if (process.env.MISSES) console.log(misses)
    expect(total).toBeGreaterThan(IS_LONG ? 25 : 1)
    expect(misses.account.slice(allowed(total)), 'account').toEqual([])
    expect(misses.why.slice(allowed(total - this.states)), 'why').toEqual([])
  }
}

test.each(Object.keys(SETUPS))(
  '%s: new symptoms trace to the fault, with or without a harmless second one',
  async (system) => {
    const [single, double] = [new Score(), new Score()]
    // Paxos masks most single faults, so its short sample needs more runs.
    for (const seed of seeds(100, system === 'paxos' ? 10 : 5)) {
      const { name, document, fault, nudge } = drawTrial(system, seed)
      const symptoms = findSymptoms(document, fault)
      if (symptoms.length === 0) continue
      const anyway = findSymptoms(document, [])
      const caused = symptoms.filter((each) => !has(anyway, each))
      if (caused.length === 0) continue
      const session = openDocument({ ...document, added: fault })
      await single.add(name, session, fault, caused)
      // The second fault is harmless if it has no symptom of its own, alone or with the first.
      const both = findSymptoms(document, [...fault, ...nudge]).filter((each) => !has(anyway, each))
      const isHarmless =
        both.every((each) => has(caused, each)) &&
        findSymptoms(document, nudge).every((each) => has(anyway, each))
      if (isHarmless) await double.add(name, session, [...fault, ...nudge], both)
    }
    single.check(`${system}, one fault`)
    double.check(`${system}, with a harmless one`)
  },
  TIMEOUT_MS,
)

test('a pause that ended just after the fault is not blamed as if it had lasted', async () => {
  const { document, fault, nudge } = drawTrial('gossip', 51)
  const both = [...fault, ...nudge]
  const blamed = { account: ['fault'], why: 'fault' }
  expect(await askBlame(openDocument(document), both, findSymptoms(document, both))).toEqual([blamed, blamed])
})

/** Systems that harm their clients without any fault. */
const HARMFUL: Readonly<Record<string, Setup>> = {
  replication: { line: 'n*3 + m + c*3', settings: { reads: 'anywhere', applyDelayUs: 200_000 } },
  events: { line: 'w + r*2 + c*3', settings: { applyUs: 100_000 } },
  raft: { line: 'n*5 + c*2', settings: { lossProbability: 0.25 } },
  transactions: {
    line: 'k1 + stock + card + courier + c*3',
    settings: { protocol: 'orchestrated', workloadEveryUs: 100_000 },
  },
  load: { line: 'users(60/s) -> api(1 worker, 20ms) -> db' },
  isolation: { settings: { latencyMinUs: 5_000, latencyMaxUs: 10_000 } },
  multileader: { settings: { workloadEveryUs: 300_000 } },
}

describe('a harmless fault is not blamed for harm that occurs anyway', () => {
  test.each(Object.keys(HARMFUL))(
    '%s',
    async (system) => {
      let total = 0
      const blamed: string[] = []
      for (const seed of seeds(40, 2)) {
        const { name, document, nudge } = drawTrial(system, seed, [HARMFUL[system]!])
        const anyway = findSymptoms(document, [])
        const symptoms = findSymptoms(document, nudge).filter((each) => has(anyway, each))
        total += symptoms.length
        const session = openDocument({ ...document, added: nudge })
        for (const [i, { account, why }] of (await askBlame(session, nudge, symptoms)).entries())
          if (account.length > 0 || why !== null)
            blamed.push(`${name}: ${symptoms[i]!.kind} → ${account} ${why}`)
      }
      if (IS_LONG) console.log(`${system}, no cause: ${total} symptoms, ${blamed.length} blamed`)
      if (process.env.MISSES) console.log(blamed)
      expect(total).toBeGreaterThan(IS_LONG ? 25 : 0)
      expect(blamed.slice(allowed(total))).toEqual([])
    },
    TIMEOUT_MS,
  )
})
