// The topologies and fault plans for randomized runs. Every topology has spare capacity, so the system must recover
// once all faults are healed.

import { nodesFromLine } from '../../src/design/legacy/grammar1/nodes.ts'
import type {
  Command,
  FaultPlan,
  NodeId,
  Plan,
  RandomSource,
  ScenarioNode,
  Step,
} from '../../src/kit/index.ts'

export const chaosTopologies: readonly (readonly ScenarioNode[])[] = [
  'users(90/s, 3 tries, 300ms timeout) -> db(2 workers, 10ms, 40 places)',
  // This design has little spare capacity and a long queue, so a server that processes abandoned requests takes a very
  // long time to recover.
  'users(100/s, 400ms timeout) -> db(1 worker, 120/s, 100000 places)',
  'users(60/s, 2 tries, 400ms timeout) -> lb(two choices, checks every 300ms) -> api*3(2 workers, 15ms, 20 places, hedge after 40ms)',
  'users(80/s, 500ms timeout) -> gate:balancer(at most 60/s, bursts of 8) -> api*2(2 workers, 10ms)',
  `users(50/s, 600ms timeout) -> page(4 workers, 5ms) -> (core(2 workers, 10ms) + recs(2 workers, 10ms, optional,
    pool of 4, 100ms timeout, breaker at 50%, breaker of 20, tries again after 400ms, 3 probes))`,
  `users(70/s, 400ms timeout) -> lb(least busy, out after 5 errors, out for 500ms) -> api*4(1 worker, 15ms, newest first)
    -> db(4 workers, 5ms, 2 tries, 100ms timeout, backoff 20ms)`,
  'users(90/s, 4 keys, 40% writes, 500ms timeout) -> cache(2s) -> db(4 workers, 5ms)',
  // Without the cache, the load is twice the store's capacity.
  'users(100/s, 300 keys, 300ms timeout) -> cache(60s, 300ms timeout) -> db(50/s, 1 worker, 100000 places, tells no deadline)',
  `users(90/s, 500ms timeout) -> lb -> gate*3(at most 60/s, bursts of 8, 1ms)
    -> counter:store(counts for all, 1ms, 50ms timeout); gate -> api(4 workers, 5ms)`,
  `users(50/s, 500ms timeout) -> api(4 workers, 5ms) -> jobs(1s, aside after 5)
    -> worker*3(2 workers, 20ms, extends every 400ms) -> db(4 workers, 5ms)`,
  `users(50/s, 500ms timeout) -> log(6 partitions, session of 2s, cooperative)
    -> worker*3(2 workers, 15ms, commits every 500ms) -> db(4 workers, 5ms)`,
  `users(60/s, 2 tries, 400ms timeout) -> lb(two choices, checks every 300ms)
    -> api*6(2 workers, 25ms, scales from 2, target 50%, starts in 300ms, looks every 500ms, window of 3s)`,
].map(nodesFromLine)

/** Ways in which a component can be degraded without being down. */
const DEGRADATIONS: readonly { readonly name: string; readonly plan: Plan }[] = [
  { name: 'five times slower', plan: { slower: 5 } },
  { name: 'fifty times slower', plan: { slower: 50 } },
  { name: 'failing half of all requests', plan: { errors: 0.5 } },
  { name: 'failing all requests', plan: { errors: 1 } },
]

/** A series of faults, each of which makes a random server slow or faulty for a while. */
const degradationPlan: FaultPlan = {
  settings: [{}],
  steps(dice, { servers, fromUs, untilUs }) {
    const steps: Step[] = []
    for (let atUs = fromUs; atUs < untilUs; atUs += dice.integer(200_000, 3_000_000)) {
      const forUs = Math.min(dice.integer(100_000, 4_000_000), untilUs - atUs)
      steps.push({ atUs, do: randomDegradation(dice, servers), forUs })
    }
    return steps
  },
}

function randomDegradation(dice: RandomSource, servers: readonly NodeId[]): Command {
  return { kind: 'degrade', node: dice.pick(servers), ...dice.pick(DEGRADATIONS) }
}

/** Pauses all servers long enough for their callers to retry. */
const outage: FaultPlan = {
  settings: [{}],
  steps(dice, { servers, fromUs }) {
    const atUs = fromUs + dice.integer(3_000_000, 5_000_000)
    const forUs = dice.integer(1_000_000, 6_000_000)
    return servers.map((node) => ({ atUs, do: { kind: 'pause', node }, forUs }))
  },
}

/** All servers crash and restart with empty memory, and are slow at first. */
const restart: FaultPlan = {
  settings: [{}],
  steps(dice, { servers, fromUs }) {
    const atUs = fromUs + dice.integer(3_000_000, 5_000_000)
    const downUs = dice.integer(50_000, 500_000)
    const slowUs = dice.integer(2_000_000, 6_000_000)
    return servers.flatMap((node) => [
      { atUs, do: { kind: 'crash', node }, forUs: downUs },
      { atUs, do: { kind: 'degrade', node, name: 'ten times slower', plan: { slower: 10 } }, forUs: slowUs },
    ])
  },
}

export const faultPlans: readonly FaultPlan[] = [degradationPlan, outage, restart]
