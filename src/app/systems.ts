// The registry of simulated systems and their tables. No other module lists them.

import { registryOf } from '../document/registry.ts'
import type { Table } from '../kit/metrics/table.ts'

export const SYSTEMS = registryOf(
  {
    raft: async () => (await import('../../sims/raft/sim.ts')).sim,
    quorum: async () => (await import('../../sims/quorum/sim.ts')).sim,
    replication: async () => (await import('../../sims/replication/sim.ts')).sim,
    hashing: async () => (await import('../../sims/hashing/sim.ts')).sim,
    transactions: async () => (await import('../../sims/transactions/sim.ts')).sim,
    isolation: async () => (await import('../../sims/isolation/sim.ts')).sim,
    events: async () => (await import('../../sims/events/sim.ts')).sim,
    leases: async () => (await import('../../sims/leases/sim.ts')).sim,
    paxos: async () => (await import('../../sims/paxos/sim.ts')).sim,
    gossip: async () => (await import('../../sims/gossip/sim.ts')).sim,
    load: async () => (await import('../../sims/load/sim.ts')).sim,
    multileader: async () => (await import('../../sims/multileader/sim.ts')).sim,
    kafka: async () => (await import('../../sims/kafka/sim.ts')).sim,
  },
  async () => {
    if (typeof WebAssembly === 'undefined')
      throw new Error('the code exercises need WebAssembly, which is turned off in this browser')
    return (await import('../../sims/code/sim.ts')).loadExercises()
  },
)

/** Tables that compare measured figures with published ones, for `netsplit table <id>`. */
export const TABLES: Readonly<Record<string, () => Promise<Table>>> = {
  chain: async () => (await import('../../sims/replication/tables/throughput.ts')).throughput,
  failover: async () => (await import('../../sims/replication/tables/lostWrites.ts')).lostWrites,
  elections: async () => (await import('../../sims/raft/tables/elections.ts')).elections,
  pbs: async () => (await import('../../sims/quorum/tables/pbs.ts')).pbs,
  'k-staleness': async () => (await import('../../sims/quorum/tables/kStaleness.ts')).kStaleness,
  'transaction-odds': async () => (await import('../../sims/transactions/tables/odds.ts')).odds,
  'commit-costs': async () => (await import('../../sims/transactions/tables/commitCosts.ts')).commitCosts,
  caches: async () => (await import('../../sims/load/lessons/theory/caches.ts')).caches,
  limiters: async () => (await import('../../sims/load/lessons/theory/limiters.ts')).limiters,
  queues: async () => (await import('../../sims/load/lessons/theory/queues.ts')).queues,
  balancers: async () => (await import('../../sims/load/lessons/theory/balancers.ts')).balancers,
  retries: async () => (await import('../../sims/load/lessons/theory/retries.ts')).retries,
  swim: async () => (await import('../../sims/gossip/tables/swim.ts')).swim,
  balance: async () => (await import('../../sims/hashing/tables/balance.ts')).balance,
}
