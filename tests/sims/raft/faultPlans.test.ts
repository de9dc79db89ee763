// A fault plan that does no harm wastes its seeds, and no sweep would say so.

import { expect, test } from 'vitest'
import { restartedVoters } from '../../../sims/raft/faultPlans/restartedVoters.ts'
import { topology, withSpares } from '../../../sims/raft/scenarios/cluster.ts'
import { sim } from '../../../sims/raft/sim.ts'
import { drawPlan } from '../../../src/kit/chaos/chaos.ts'
import { trial } from '../../../src/lab/tools/batch/trial.ts'

test('restarted voters expose a vote that is not saved, also if most clusters of chaos have spares', () => {
  const faultPlans = [restartedVoters]
  const chaosTopologies = [withSpares(1, 2, 2), withSpares(3, 2, 2), topology(3, 2)]
  const options = { settings: {}, broken: ['voteNotPersisted'], isChaotic: true, endUs: 10_000_000 }
  const seeds = Array.from({ length: 20 }, (_, i) => String(i)).filter((seed) => drawPlan(seed, faultPlans))
  expect(seeds.length).toBeGreaterThan(3)
  for (const seed of seeds) {
    const { violations } = trial(
      { ...sim, faultPlans, chaosTopologies },
      sim.scenarios[0]!,
      seed,
      false,
      options,
    )
    expect(
      violations.map(({ invariant }) => invariant),
      seed,
    ).toContain('electionSafety')
  }
})
