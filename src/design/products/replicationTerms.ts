// Reads the vendors' terms for replication, such as "RF=3" and "CL=ONE". Which options they set depends on the product.

/** The replicas that must answer, given the number that there are. */
const LEVELS: Readonly<Record<string, (n: number) => number>> = {
  one: () => 1,
  two: () => 2,
  three: () => 3,
  quorum: (n) => Math.floor(n / 2) + 1,
  all: (n) => n,
}
const LEVEL =
  /^(?:(read|write)s?[ =:]+)?(?:(?:cl|consistency(?: level)?)[ =:]+)?(local[_ ])?(one|two|three|quorum|all)$/i
const FACTOR = /^(?:rf|replication[ _.-]factor)[ =:]*([1-9]\d?)$/i

export interface ConsistencyLevel {
  readonly phrase: string
  readonly keys: readonly ('r' | 'w')[]
  readonly quorumOf: (n: number) => number
  readonly isLocal: boolean
}

export function readConsistencyLevel(phrase: string): ConsistencyLevel | null {
  const [, access, local, level] = LEVEL.exec(phrase) ?? []
  // A bare "quorum" names the replication mode, whose default is the same majority. A bare "two" is a count.
  if (level === undefined || /^(?:quorum|two|three)$/i.test(phrase)) return null
  const keys = access === undefined ? (['r', 'w'] as const) : ([/^r/i.test(access) ? 'r' : 'w'] as const)
  return { phrase, keys, quorumOf: LEVELS[level.toLowerCase()]!, isLocal: local !== undefined }
}

export function readReplicationFactor(phrase: string): number | undefined {
  return Number(FACTOR.exec(phrase)?.[1]) || undefined
}
