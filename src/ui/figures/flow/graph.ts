// The structure of a design, which is the part of the design's display data that does not change during a run. The
// layout depends only on this structure, so no component moves or grows during playback.

import { sum } from 'd3-array'
import type { BoxSection, BoxShape, FlowPicture } from '../../../kit/pictures/flowPicture.ts'
import type { MapPicture, NodePicture } from '../../../kit/pictures/picture.ts'
import { formatThousands } from '../../../kit/util/result.ts'

interface FlowServer {
  readonly id: string
  readonly label?: string | undefined
  readonly region: string | null
}

export interface FlowComponent {
  readonly name: string
  /** The display title, e.g. "api ×3" or "db, 200 shards (12 simulated)". */
  readonly title: string
  readonly shape: BoxShape
  readonly servers: readonly FlowServer[]
  readonly sections: readonly BoxSection[]
  /** The replicas of each shard; null without replication. Any other server is a failover manager. */
  readonly shards: readonly (readonly string[])[] | null
}

export interface FlowCall {
  readonly from: string
  readonly to: string
  /** If the role is 'scaling', the caller is an autoscaler that starts and stops the callee's servers. */
  readonly role: 'call' | 'fallback' | 'scaling' | 'backup'
}

export interface FlowGraph {
  readonly components: readonly FlowComponent[]
  readonly calls: readonly FlowCall[]
}

export function buildGraph(
  { boxes, wires, databases = [] }: FlowPicture,
  map?: MapPicture,
  nodes: readonly NodePicture[] = [],
): FlowGraph {
  const labels = new Map(nodes.map(({ id, label }) => [id, label]))
  const owners = new Map(boxes.map(({ node, box }) => [node, box]))
  const regions = new Map(map?.nodes.map(({ id, region }) => [id, region]))
  const calls: FlowCall[] = []
  const sharded = new Set<string | undefined>()
  const add = (sender: string, receiver: string, role: FlowCall['role']) => {
    const [from, to] = [owners.get(sender), owners.get(receiver)]
    if (from === undefined || to === undefined || from === to) return
    if (calls.findLast((call) => call.from === from && call.to === to) === undefined)
      calls.push({ from, to, role })
  }
  for (const { from, to, isFallback, isToShard } of wires) {
    add(from, to, isFallback ? 'fallback' : 'call')
    if (isToShard) sharded.add(owners.get(to))
  }
  for (const { node, scales = [] } of boxes) for (const to of scales) add(node, to, 'scaling')
  for (const { node, backup } of boxes) if (backup) add(backup.source, node, 'backup')
  const components = [...new Set(owners.values())].map((name): FlowComponent => {
    const own = boxes.filter(({ box }) => box === name)
    const ids = own.map(({ node }) => node)
    const shards = databases
      .find(({ box }) => box === name)
      ?.shards.map((shard) =>
        ids.filter((id) => shard.some(({ node, kind }) => node === id && kind !== 'manager')),
      )
    const { shape, node } = own[0]!
    // A group of "Server 1" and "Server 2" is titled "Server ×2".
    const label = ids.length === 1 ? labels.get(node) : labels.get(node)?.replace(/\s*\d+$/, '')
    // One node of each shard speaks for it.
    const units = shards?.map(([first]) => own.find(({ node }) => node === first)!) ?? own
    const count = Math.round(sum(units, ({ standsFor = 1 }) => standsFor))
    const title = formatTitle(label || name, count, shards !== undefined || sharded.has(name))
    return {
      name,
      title: count > units.length ? `${title} (${units.length} simulated)` : title,
      shape,
      servers: ids.map((id) => ({ id, label: labels.get(id), region: regions.get(id) ?? null })),
      sections: [...new Set(own.flatMap(({ sections }) => sections))],
      shards: shards ?? null,
    }
  })
  return { components, calls }
}

export function formatTitle(name: string, count: number, isSharded: boolean): string {
  if (count === 1) return name
  return isSharded
    ? `${name}, ${formatThousands(count)} shards`
    : `${name.replace(new RegExp(` [x×]${count}$`), '')} ×${formatThousands(count)}`
}

/** Returns the distinct regions of a component's servers, ignoring failover managers. */
export function listRegions({ servers, shards }: FlowComponent): (string | null)[] {
  const members = shards === null ? servers : servers.filter(({ id }) => shards[0]!.includes(id))
  return [...new Set(members.map(({ region }) => region))]
}

/** Returns null if the component is in no region or in several. */
export function findRegion(component: FlowComponent): string | null {
  const regions = listRegions(component)
  return regions.length === 1 ? regions[0]! : null
}
