// The verdicts of the challenges with actions do not depend on the seed, and shortcuts do not pass.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { ACTION_PROMPTS } from '../../../../sims/load/grade/prompts/actions.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { createWorld } from '../../../../src/engine/world.ts'
import { defaultSettings, worldSpec } from '../../../../src/kit/system/worldSpec.ts'
import { need } from '../../../design/designs.ts'
import { IS_NIGHTLY } from '../../../effort.ts'
import { failuresOf, grade } from './grading.ts'

const SEEDS = Array.from({ length: 20 }, (_, i) => 101 + i)

/** For each seed, the limits that a design misses. Seeds take the drills' targets in turn, or else try them all. */
async function listMisses(id, line, only) {
  const { design, trials } = need((await sim.challenges[id]()).prepare(line))
  const scenario = {
    ...sim.scenarios.find((each) => each.id === id),
    topology: need(compileDesign(design).nodes),
  }
  const missesOf = ({ run, requirement }, seed) => {
    const { measurements } = need(
      run(createWorld(worldSpec(sim, scenario, String(seed), defaultSettings(sim), [], []))),
    )
    return requirement.limits.flatMap(({ metric, max }, i) =>
      (measurements[i].value ?? 1) > max
        ? `${seed} ${requirement.id} ${metric}: ${measurements[i].explanation}`
        : [],
    )
  }
  // One miss is enough for a mistake. The later drills tend to be cheaper.
  return SEEDS.map((seed) =>
    only
      ? trials
          .toReversed()
          .some((trial) => only.includes(trial.requirement.id) && missesOf(trial, seed).length > 0)
      : trials.filter((trial) => trial.seed % 3 === seed % 3).flatMap((trial) => missesOf(trial, seed)),
  )
}

for (const { id: name } of ACTION_PROMPTS) {
  const id = `load/${name}`
  const { answers, mistakes, flows } = (await CHALLENGES[id]()).challenge

  describe.runIf(IS_NIGHTLY)(id, { timeout: 300_000 }, () => {
    test.each(answers)('passes on 20 other seeds: $title', async ({ line }) => {
      expect((await listMisses(id, line)).flat()).toEqual([])
    })

    test.each(mistakes)('fails on 20 other seeds: $title', async ({ line, fails }) => {
      expect(await listMisses(id, line, fails)).not.toContain(false)
    })

    test('the generic cache and database fail', async () => {
      const paths = flows.map(
        ({ action }) => `flow ${action} from users [action=${action}] { users -> lb -> api -> cache -> db }`,
      )
      const parts =
        'users: users; lb: balancer; api: service * 19; cache: cache [ttl=1s]; db: database [replication=sync, replicas=1, idempotency-keys]'
      expect(
        (await grade(id, ['design 3', parts, 'users -> lb [retries=3, timeout=400ms]', ...paths].join('\n')))
          .passed,
      ).toBe(false)
    })
  })
}

test.each([
  ['users -> db.insert', 'users reach db directly'],
  ['users -> lb -> q -> api -> db.insert', 'users reach q directly'],
  ['users -> api ~> db.insert', 'fire-and-forget'],
  ['users -> api -> db.insert [ttl=5s]', 'TTL under a day'],
  ['users -> api -> db.read', 'stores nothing'],
  ['users -> api -> push -> db.insert', 'at a third party'],
])('%s does not do the job', async (path, reason) => {
  const text = `design 3\nusers: users; lb: balancer; api: service; db: database; q: queue; push: service\nflow f from users [action=request-ride] { ${path} }`
  expect(failuresOf(await grade('load/dispatch', text))).toMatchObject([
    { id: 'job', explanation: expect.stringContaining(reason) },
  ])
})

test('a design without flows is told which action it lacks', async () => {
  expect(failuresOf(await grade('load/flash-sale', 'users -> lb -> api x3 -> db'))[0].explanation).toContain(
    '[action=buy]',
  )
})

test('each failure names its own fault', { timeout: 60_000 }, async () => {
  const text = `design 3\nusers: users; api: service * 3; db: database [replication=async]
    flow f from users [action=request-ride] { users -> api -> db.insert }`
  expect(failuresOf(await grade('load/dispatch', text)).map(({ explanation }) => explanation)).toEqual(
    [/api lost responses/, /api\d crashed/, /db-1 stopped replicating/].map((part) =>
      expect.stringMatching(part),
    ),
  )
})

test('a drill that a flow escapes says so, and does not call the cache managed', async () => {
  const { answers } = (await CHALLENGES['load/messaging']()).challenge
  const { trials, score } = need((await sim.challenges['load/messaging']()).prepare(answers[0].line))
  const results = trials.map(({ requirement }) => ({
    interventions: [],
    measurements: requirement.limits.map(() => ({ value: 0 })),
  }))
  expect(score(results).find(({ id }) => id === 'cache').explanation).toContain('“Send” uses no cache')
})
