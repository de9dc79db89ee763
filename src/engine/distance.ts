// How far apart nodes are. A distance takes no draw: it is added to the latency that a message has drawn.

export interface Located {
  readonly region?: string
  /** One way from its region to each of the others, by their names. */
  readonly distancesUs?: Readonly<Record<string, number>>
}

/** The way inside a region. Every distance includes it, and the latency of the network stands for it. */
export const INSIDE_US = 1_000

/** How much longer a message takes between the two than inside a region. */
export function farUs({ distancesUs }: Located, { region }: Located): number {
  if (region === undefined || distancesUs === undefined || !Object.hasOwn(distancesUs, region)) return 0
  return Math.max(0, distancesUs[region]! - INSIDE_US)
}

/** The same for the two that are farthest apart. */
export function farthestUs(nodes: readonly Located[]): number {
  const longestUs = nodes.reduce(
    (us, node) => Math.max(us, ...Object.values(node.distancesUs ?? {})),
    INSIDE_US,
  )
  return longestUs - INSIDE_US
}
