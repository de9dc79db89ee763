// Delays between regions. The delay is not random: it is added to a message's sampled latency.

export interface Located {
  readonly region?: string
  /** One-way delay from this node's region to each other region, by region name. */
  readonly distancesUs?: Readonly<Record<string, number>>
}

/**
 * The one-way delay within a region. Every distance between regions includes this delay, and so does the network's base
 * latency.
 */
export const INTRA_REGION_US = 1_000

/** Extra one-way delay between two nodes, compared with two nodes in the same region. */
export function farUs({ distancesUs }: Located, { region }: Located): number {
  if (region === undefined || distancesUs === undefined || !Object.hasOwn(distancesUs, region)) return 0
  return Math.max(0, distancesUs[region]! - INTRA_REGION_US)
}

/** The largest extra one-way delay between any two of the nodes. */
export function farthestUs(nodes: readonly Located[]): number {
  const longestUs = nodes.reduce(
    (us, node) => Math.max(us, ...Object.values(node.distancesUs ?? {})),
    INTRA_REGION_US,
  )
  return longestUs - INTRA_REGION_US
}
