// Outcome findings for replicated databases.

import { sum } from 'd3-array'
import { boxPlan } from '../../../src/design/plan.ts'
import type { Detail, OutcomeView } from '../../../src/kit/index.ts'
import { countUnreplicated, listShards, type Server, type ShardStatus } from '../model/databases/status.ts'
import { sampleOf, serversBehind } from '../model/sampling/weight.ts'
import type { LoadSystem } from '../system.ts'
import type { Truth } from './observer/observer.ts'

type View = Pick<OutcomeView<Truth, LoadSystem>, 'nodes' | 'truth'>

function recordOf({ nodes, truth }: View, { members }: ShardStatus) {
  return truth.ledger.shards[nodes.indexOf(members[0]!)]!
}

/** The shard's most recent leader. Unlike `ShardStatus.leader`, that server may be down or deposed. */
export function latestLeader(view: View, shard: ShardStatus): Server | null {
  return (view.nodes[recordOf(view, shard).leader] as Server | undefined) ?? null
}

/** The number of real shards behind these simulated ones. */
export function countShards(shards: readonly ShardStatus[]): number {
  return sum(shards, ({ members }) => serversBehind(members[0]!, null))
}

export function unreplicatedIn(view: View, shards: readonly ShardStatus[]): number {
  return shards.reduce((sum, shard) => {
    const source = latestLeader(view, shard)
    return sum + (source === null ? 0 : countUnreplicated(shard, source) * sampleOf(source))
  }, 0)
}

export function databaseDetails(view: View): readonly Detail[] {
  const led = listShards(view.nodes).filter(({ plan }) => plan.protocol !== 'quorum')
  const isAsync = led.some(({ plan }) => plan.settings.acks === 'none')
  const failovers = led.reduce(
    (sum, shard) => sum + recordOf(view, shard).failovers * countShards([shard]),
    0,
  )
  return [
    { id: 'failovers', title: 'failovers', value: led.length > 0 ? failovers : null },
    {
      id: 'unreplicatedWrites',
      title: 'writes not yet replicated',
      value: isAsync ? unreplicatedIn(view, led) : null,
    },
    { id: 'hottestShardShare', title: 'share of the hottest shard', value: findHottestShare(view) },
  ]
}

/**
 * The busiest shard's fraction of all requests to a sharded database, whether or not the database is replicated. If
 * there are several sharded databases, the one with the most uneven load is used. Returns null if there is no sharded
 * database.
 */
function findHottestShare({ nodes, truth }: View): number | null {
  const databases = new Map<string, Map<number, number>>()
  nodes.forEach((node, i) => {
    const { box, shard } = boxPlan(node)
    if (node.process !== 'store' && shard === undefined) return
    const loads = databases.get(box) ?? new Map<number, number>()
    const home = truth.ledger.homes[i]!
    databases.set(box, loads.set(home, (loads.get(home) ?? 0) + truth.requests[i]!))
  })
  const shares = [...databases.values()].flatMap((shards) => {
    const total = sum(shards.values())
    const sizeOf = (home: number) => serversBehind(nodes[home]!, null)
    const hottest = Math.max(...[...shards].map(([home, load]) => load / sizeOf(home)))
    return shards.size > 1 && total > 0
      ? [{ share: hottest / total, shards: sum(shards.keys(), sizeOf) }]
      : []
  })
  return shares.sort((a, b) => b.share * b.shards - a.share * a.shards)[0]?.share ?? null
}
