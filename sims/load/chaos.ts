// The topologies and fault plans for randomized runs. Every topology has spare capacity, so the system must recover
// once all faults are healed.

import type {
  Command,
  FaultPlan,
  NodeId,
  Plan,
  RandomSource,
  ScenarioNode,
  Step,
} from '../../src/kit/index.ts'
import { nodesFromText, withJobDeduplication, withoutCacheFallback } from './compile/builtIn.ts'

export const chaosTopologies: readonly (readonly ScenarioNode[])[] = [
  nodesFromText(`
    users: users [rate=90/s, keys=none]
    db: database [workers=2, service-time=10ms, queue-size=40]
    users -> db [timeout=300ms, retries=2, retry-budget=10%]`),
  // This design has little spare capacity and a long queue, so a server that processes abandoned requests takes a very
  // long time to recover.
  nodesFromText(`
    users: users [rate=100/s, keys=none]
    db: database [workers=1, capacity=120/s, queue-size=100000]
    users -> db [timeout=400ms]`),
  nodesFromText(`
    users: users [rate=60/s, keys=none]
    lb: balancer [routing=power-of-two-choices, health-check=300ms, panic-mode]
    api: service * 3 [workers=2, service-time=15ms, queue-size=20]
    users -> lb [timeout=400ms, retries=1, retry-budget=10%]
    lb -> api [retry-budget=10%, hedge-after=40ms]`),
  nodesFromText(`
    users: users [rate=80/s, keys=none]
    gate: balancer [rate-limit=60/s, burst=8, auto-health-checks=off, panic-mode]
    api: service * 2 [workers=2, service-time=10ms]
    users -> gate [timeout=500ms] -> api`),
  nodesFromText(`
    users: users [rate=50/s, keys=none]
    page: service [workers=4, service-time=5ms]
    core: service [workers=2, service-time=10ms]
    recs: service [workers=2, service-time=10ms]
    users -> page [timeout=600ms]
    page -> (core + recs [timeout=100ms, optional, pool-size=4, breaker-threshold=50%, breaker-window=20, breaker-open=400ms, breaker-probes=3])`),
  nodesFromText(`
    users: users [rate=70/s, keys=none]
    lb: balancer [routing=least-connections, auto-health-checks=off, eject-after=5, ejection-time=500ms, panic-mode]
    api: service * 4 [workers=1, service-time=15ms, queue-order=lifo]
    db: database [workers=4, service-time=5ms]
    users -> lb [timeout=400ms] -> api -> db [timeout=100ms, retries=1, backoff=20ms, retry-budget=10%]`),
  withoutCacheFallback(
    nodesFromText(`
    users: users [rate=90/s, writes=40%, keys=4]
    cache: cache [ttl=2s]
    db: database [workers=4, service-time=5ms]
    users -> cache [timeout=500ms] -> db`),
  ),
  // Without the cache, the load is twice the store's capacity.
  withoutCacheFallback(
    nodesFromText(`
    users: users [rate=100/s, writes=0%, keys=300]
    cache: cache [ttl=1min]
    db: database [workers=1, capacity=50/s, queue-size=100000]
    users -> cache [timeout=300ms] -> db [deadline-propagation=off]`),
  ),
  nodesFromText(`
    users: users [rate=90/s, keys=none]
    lb: balancer [auto-health-checks=off, panic-mode]
    gate: service * 3 [service-time=1ms, rate-limit=60/s, burst=8]
    counter: database [service-time=1ms]
    api: service [workers=4, service-time=5ms]
    users -> lb [timeout=500ms] -> gate -> counter [timeout=50ms, shared-limit]
    gate -> api`),
  withJobDeduplication(
    nodesFromText(`
    users: users [rate=50/s, keys=none]
    api: service [workers=4, service-time=5ms]
    jobs: queue [visibility-timeout=1s, dead-letter-after=5]
    worker: service * 3 [workers=2, service-time=20ms]
    db: database [workers=4, service-time=5ms]
    users -> api [timeout=500ms] -> jobs -> worker [extend-interval=400ms] -> db`),
  ),
  withJobDeduplication(
    nodesFromText(`
    users: users [rate=50/s, keys=none]
    log: log [partitions=6, session-timeout=2s, cooperative, starts-assigned=off]
    worker: service * 3 [workers=2, service-time=15ms]
    db: database [workers=4, service-time=5ms]
    users -> log [timeout=500ms] -> worker [commit-interval=500ms] -> db`),
  ),
  nodesFromText(`
    users: users [rate=60/s, keys=none]
    lb: balancer [routing=power-of-two-choices, health-check=300ms, panic-mode]
    api: service * 6 [workers=2, service-time=25ms, autoscaling, min-servers=2, target-utilization=50%, startup-time=300ms, scale-interval=500ms, stabilization=3s]
    users -> lb [timeout=400ms, retries=1, retry-budget=10%] -> api`),
]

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
