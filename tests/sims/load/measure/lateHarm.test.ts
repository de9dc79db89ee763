// Harm that random designs report long after their faults, recounted from the nodes' own state.

import { expect, test } from 'vitest'
import { groupLagsOf } from '../../../../sims/load/measure/backlog/lag.ts'
import type { UsersMemory } from '../../../../sims/load/model/users/users.ts'
import { sim } from '../../../../sims/load/sim.ts'
import type { NodeView } from '../../../../sims/load/system.ts'
import { nodeNamed, nodesRunning } from '../../../../src/kit/index.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { startDesign } from '../designAudit.ts'
import { memoryOf, S } from '../running.ts'

test('seed 298: overdue requests had passed their timeout when the users node crashed', () => {
  const world = startDesign('298', true)
  let overdue = 0
  for (let before: UsersMemory | null = null; world.step(60 * S); before = memoryOf(world, 'users'))
    if (before !== null && memoryOf(world, 'users') === null)
      overdue += before.jobs.list.filter((job) => job !== null && world.nowUs - job.atUs > S).length
  expect(overdue).toBeGreaterThan(0)
  expect(measureOutcome(sim, world).outcome.harms.find(({ kind }) => kind === 'overdue')?.count).toBe(overdue)
})

test('seed 577: the backlog is one partition behind a rate-limited consumer, and it drains', () => {
  const world = startDesign('577', true)
  world.advanceTo(60 * S)
  const nodes = world.nodes as readonly NodeView[]
  const lag = Math.max(...groupLagsOf(nodeNamed({ nodes }, 'log', 'log'), nodes)[0]!.byPart)
  expect(lag).toBeGreaterThan(100)
  expect(measureOutcome(sim, world).outcome.details.backlog).toBe(lag)
  // Each rejection pauses the partition for a second.
  expect(Math.max(...nodesRunning(nodes, 'worker').map(({ memory }) => memory!.refused))).toBeGreaterThan(20)
  world.advanceTo(150 * S)
  expect(measureOutcome(sim, world).outcome.details.backlog).toBe(0)
})
