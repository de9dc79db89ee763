// In runs with random settings, clusters and faults, and in the stories, the account is well formed and claims no more
// harm than the outcome has counted by then.

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { specOfRun, stockDocument } from '../../../../src/document/document.ts'
import type { WorldSpec } from '../../../../src/engine/worldSpec.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import type { Sim } from '../../../../src/kit/system/sim.ts'
import { AccountBuilder, loadSystem } from '../../../../src/lab/explain/account/account.ts'
import { Timeline } from '../../../../src/lab/run/timeline/timeline.ts'
import { trialSpec } from '../../../../src/lab/tools/batch/trial.ts'
import { IS_LONG } from '../../../effort.ts'

const END_US = 3_000_000
/** Eight consequences, the nodes that a heal restarted, and the action's part in other harm. */
const MAX_OTHER_LINES = 10

async function check(sim: Sim, spec: WorldSpec, endUs: number, name: string): Promise<void> {
  const timeline = new Timeline(spec)
  timeline.extendTo(endUs)
  const playhead = { row: timeline.rows - 1, us: endUs }
  const builder = new AccountBuilder(await loadSystem(sim, spec), { timeline, plannedIds: new Set() })
  const { actions } = builder.build(playhead, playhead)
  assert.equal(
    actions.flatMap(({ ids }) => ids).length,
    spec.interventions.filter(({ atUs }) => atUs <= endUs).length,
    name,
  )
  const claimed = { errors: 0, staleReads: 0 }
  for (const action of actions) {
    assert.ok(action.consequences.filter(({ tone }) => tone !== 'harm').length <= MAX_OTHER_LINES, name)
    for (const line of [action, ...action.consequences]) {
      const label = `${name}: ${line.text}`
      if (process.env.SHOW) console.log(`@${sim.id} ${line.text}`)
      assert.doesNotMatch(line.text, /undefined|NaN|null|\[object|[a-z]\|[a-z]|\{|^$| {2}| $|\.$/, label)
      assert.ok(line.row >= action.row && timeline.trace.atUs(line.row) === line.atUs, label)
    }
    for (const { topic, text, row, until, count = 0 } of action.consequences) {
      if (topic !== 'errors' && topic !== 'staleReads') continue
      claimed[topic] += count
      assert.ok(count <= countHarm(sim, timeline, until?.row ?? row, topic), `${name}: ${text}`)
    }
  }
  for (const [kind, count] of Object.entries(claimed))
    assert.ok(count <= countHarm(sim, timeline, playhead.row, kind), `${name}: ${kind}`)
}

function countHarm(sim: Sim, timeline: Timeline, row: number, kind: string): number {
  return measureOutcome(sim, timeline.at(row)).outcome.harms.find((harm) => harm.kind === kind)?.count ?? 0
}

test.each(SIMS.map((sim) => [sim.id, sim] as const))('%s', async (_, sim) => {
  for (let seed = 1; seed <= Number(process.env.SEEDS ?? (IS_LONG ? 4 : 1)); seed++) {
    const isAnyCluster = seed % 2 === 0
    const scenario = isAnyCluster ? sim.scenarios.find(({ isOwn }) => isOwn)! : sim.scenarios[0]!
    const options = { settings: {}, broken: [], isChaotic: true, endUs: END_US, isAnyCluster }
    await check(sim, trialSpec(sim, scenario, String(seed), false, options), END_US, `seed ${seed}`)
  }
  for (const scenario of sim.scenarios.slice(0, IS_LONG ? undefined : 1)) {
    const place = { sim, scenario }
    await check(sim, specOfRun(place, stockDocument(place)), scenario.durationUs, scenario.id)
  }
})
