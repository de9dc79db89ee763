// The interface of a placement scheme, which is a pure function that takes the members and assigns an owner to every
// key. Each scheme has its own file and follows one paper. The shared interface allows schemes to be compared on the
// same keys.

export interface Member {
  readonly id: string
  /** The node's relative capacity. A node of weight 2 should hold twice as much as one of weight 1. */
  readonly weight: number
  /** The node's failure domain: its zone, rack and host. */
  readonly domain: string
  /** Members of the same shard replicate each other's keys. */
  readonly shard?: string
}

export interface PlacementOptions {
  /** Tokens (virtual nodes) on the ring for a node of weight 1. */
  readonly tokens: number
  /** The number of equal partitions of the hash space, for schemes that assign partitions. */
  readonly parts: number
  /** For bounded loads: how far a node may exceed its fair share. 0.25 means 25% more. */
  readonly epsilon: number
  /** The size of Maglev's lookup table, which must be prime. */
  readonly tableSize: number
  /** Seeds every hash, so that each cluster has a different ring. */
  readonly salt: number
  /** The start keys of the initial ranges. The first range starts at the empty string. */
  readonly starts: readonly string[]
}

export const DEFAULT_OPTIONS: PlacementOptions = {
  tokens: 100,
  parts: 64,
  epsilon: 0.25,
  tableSize: 65_537,
  salt: 0,
  starts: [''],
}

/** The owner of each partition, for stateful schemes. Plain data, so that it can be sent in messages. */
export interface PartitionAssignment {
  /** The id of each partition's owner. */
  readonly owners: readonly string[]
  /** The start key of each partition, in order. Present only for range partitions. */
  readonly starts?: readonly string[]
  /** Each member's weight when the assignment was made. */
  readonly weights: Readonly<Record<string, number>>
}

export interface Placement {
  readonly members: readonly Member[]
  /** The index of the member that owns the key. `hash` is the key's `murmur3`, seeded with `PlacementOptions.salt`. */
  owner(hash: number, key: string): number
  /**
   * The key's preference list: the indices of all members in the order in which they would hold replicas, owner first.
   */
  preference(hash: number, key: string): readonly number[]
}

export type SchemeId =
  'ring' | 'modulo' | 'rendezvous' | 'jump' | 'maglev' | 'bounded' | 'partitions' | 'ranges' | 'directory'

export interface Scheme {
  readonly id: SchemeId
  /** The display name, such as "Hash ring with virtual nodes". */
  readonly title: string
  readonly paper: string
  /**
   * How many keys move when membership changes.
   * `least`: no key moves between two unchanged nodes.
   * `atEnd`: like `least`, provided that nodes join and leave at the end of the list.
   * `few`: slightly more than the minimum.
   * `most`: nearly all keys.
   */
  readonly moves: 'least' | 'atEnd' | 'few' | 'most'
  readonly isWeighted: boolean
  /**
   * Computes the partition assignment from the previous one. Null for stateless schemes, where ids and weights alone
   * determine placement.
   */
  readonly deal:
    | ((
        members: readonly Member[],
        options: PlacementOptions,
        before: PartitionAssignment | null,
      ) => PartitionAssignment)
    | null
  /**
   * Builds the placement. There must be at least one member. Passing the previous placement as `before` is only an
   * optimization, and never changes the result.
   */
  place(
    members: readonly Member[],
    options: PlacementOptions,
    deal: PartitionAssignment | null,
    before?: Placement | null,
  ): Placement
}

export function assertMembers(members: readonly Member[]): void {
  if (members.length === 0) throw new Error('assertion failed: keys are placed on at least one node')
}

export function rotatedIndices(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => (first + i) % count)
}
