// Names and orders a component's servers for its fault menus.

import { greatest } from 'd3-array'
import { type BoxPicture, weightOf } from '../../../kit/pictures/flowPicture.ts'
import type { Frame } from '../../../lab/run/frame.ts'
import { nameWithRegion } from '../../actions/regions.ts'
import { meanOverServers } from '../../figures/flow/weights.ts'

export interface ListedServer {
  readonly id: string
  readonly name: string
  /** Set for a replica or a failover manager. */
  readonly supportRole?: string
}

/** A shard is hot if it gets this many times the mean shard's requests. */
const HOT_FACTOR = 1.5

/** A hot shard comes first. */
export function listServersForMenu({ flow, cluster }: Frame, ids: readonly string[]): ListedServer[] {
  const replicas = new Map(
    flow?.databases?.flatMap(({ shards }) => shards.flat()).map((each) => [each.node, each]),
  )
  const isMain = (id: string) => (replicas.get(id)?.kind ?? 'leader') === 'leader'
  const hottest = findHotShard(
    flow?.boxes.filter(({ node, shape }) => shape === 'store' && ids.includes(node) && isMain(node)) ?? [],
  )
  return ids
    .toSorted((a, b) => Number(b === hottest) - Number(a === hottest))
    .map((id) => {
      const [name, replica] = [nameWithRegion(id, cluster.map), replicas.get(id)]
      if (!isMain(id)) return { id, name, supportRole: replica!.kind }
      const titles = [replica && `the ${replica.role}`, id === hottest && 'the hottest shard'].filter(Boolean)
      return { id, name: titles.length === 0 ? name : `${name}, ${titles.join(' of ')}` }
    })
}

function findHotShard(shards: readonly BoxPicture[]): string | undefined {
  const rateOf = ({ perS = 0 }: BoxPicture) => perS
  // Sampled shards are ordered by their keys' popularity, which is steadier than their measured rates.
  const busiest = shards.some((box) => weightOf(box) > 1) ? shards[0] : greatest(shards, rateOf)
  return busiest && rateOf(busiest) > HOT_FACTOR * meanOverServers(shards, rateOf)! ? busiest.node : undefined
}
