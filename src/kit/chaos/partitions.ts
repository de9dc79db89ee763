// Expands named partition shapes into explicit lists of links. A partition is stored, shared and healed using only its
// list of links and its name. The names are part of fingerprints, so they must not change; `cutTitle` provides the
// display text.

import type { Link } from '../../engine/intervention.ts'
import type { NodeId } from '../../engine/process.ts'

export type ShapeName =
  'isolate-one' | 'halves' | 'minority' | 'one-way' | 'bridge' | 'majorities-ring' | 'leader-alone'

/** The name and links of a partition, as needed for a `cut` command. */
export interface Shape {
  readonly name: string
  readonly links: readonly Link[]
}

export function oneWay(from: readonly NodeId[], to: readonly NodeId[]): Link[] {
  return from.flatMap((a) => to.filter((b) => b !== a).map((b): Link => [a, b]))
}

/** Includes both directions. */
export function between(a: readonly NodeId[], b: readonly NodeId[]): Link[] {
  return [...oneWay(a, b), ...oneWay(b, a)]
}

export function isolate(node: NodeId, everyone: readonly NodeId[]): Shape {
  return { name: `${node} cut off`, links: between([node], without(everyone, [node])) }
}

/** Cuts a node off from the other servers. Clients can still reach it. */
export function isolateFromServers(node: NodeId, servers: readonly NodeId[]): Shape {
  return { name: `${node} alone with the clients`, links: between([node], without(servers, [node])) }
}

export function split(side: readonly NodeId[], servers: readonly NodeId[]): Shape {
  return { name: `${side.join(', ')} cut off`, links: between(side, without(servers, side)) }
}

/** A one-way partition: the node can send to the other servers but receives nothing from them. */
export function cutInboundLinks(node: NodeId, servers: readonly NodeId[]): Shape {
  return { name: `${node} hears nobody`, links: oneWay(without(servers, [node]), [node]) }
}

/** A one-way partition: the node receives from the other servers but cannot send to them. */
export function cutOutboundLinks(node: NodeId, servers: readonly NodeId[]): Shape {
  return { name: `nobody hears ${node}`, links: oneWay([node], without(servers, [node])) }
}

/** Splits the servers into two halves. Both halves can still reach the bridge node, `over`. */
export function bridge(over: NodeId, servers: readonly NodeId[]): Shape {
  const others = without(servers, [over])
  const middle = Math.floor(others.length / 2)
  return { name: `${over} is the only bridge`, links: between(others.slice(0, middle), others.slice(middle)) }
}

/**
 * Arranges the servers in a ring in which each reaches only its neighbors, so that every node sees a different
 * majority.
 */
export function majoritiesRing(servers: readonly NodeId[]): Shape {
  const n = servers.length
  const reach = Math.ceil(Math.floor(n / 2) / 2) // `reach` is the number of neighbors on each side. It is the smallest value for which 1 + 2·reach nodes form a majority.
  const links: Link[] = []
  servers.forEach((a, i) => {
    servers.forEach((b, j) => {
      const steps = Math.min((i - j + n) % n, (j - i + n) % n)
      if (steps > reach) links.push([a, b])
    })
  })
  return { name: 'every node sees another majority', links }
}

/**
 * Builds the named partition of the servers. `pivot` is the node that the shape centers on (the isolated node, the
 * bridge or the leader), and defaults to the first server.
 */
export function shape(name: ShapeName, servers: readonly NodeId[], pivot: NodeId | null): Shape {
  const node = pivot ?? servers[0]
  if (node === undefined) return { name: 'nothing to cut', links: [] }
  const fromPivot = [node, ...without(servers, [node])]
  switch (name) {
    case 'isolate-one':
      return { ...isolateFromServers(node, servers), name: `${node} cut off from the others` }
    case 'leader-alone':
      return { ...isolateFromServers(node, servers), name: `${node} alone` }
    case 'halves':
      return halves(fromPivot, Math.ceil(servers.length / 2))
    case 'minority':
      return halves(fromPivot, Math.floor((servers.length - 1) / 2))
    case 'one-way':
      return cutInboundLinks(node, servers)
    case 'bridge':
      return bridge(node, servers)
    case 'majorities-ring':
      return majoritiesRing(servers)
  }
}

function halves(ordered: readonly NodeId[], size: number): Shape {
  const [a, b] = [ordered.slice(0, size), ordered.slice(size)]
  return { name: `${a.join(', ')} against ${b.join(', ')}`, links: between(a, b) }
}

function without(all: readonly NodeId[], some: readonly NodeId[]): NodeId[] {
  return all.filter((node) => !some.includes(node))
}

/**
 * Cuts off a region, including its clients. The cut's name is used to identify the region again when the cluster
 * changes.
 */
export function cutRegion(
  region: string,
  nodes: readonly { readonly id: NodeId; readonly region?: string | null }[],
): Shape {
  const inside = nodes.filter((node) => node.region === region).map(({ id }) => id)
  const everyone = nodes.map(({ id }) => id)
  return { name: `${region} cut off`, links: between(inside, without(everyone, inside)) }
}
