// The result of a sweep. It depends only on the seeds, not on the order in which they finished.

/** One kind of client-visible failure, and the number of seeds in which it occurred. */
export interface SweepHarm {
  readonly kind: string
  readonly title: string
  readonly seeds: number
  readonly firstSeed: string
}

interface SweepViolation {
  readonly invariant: string
  readonly seeds: number
  readonly firstSeed: string
  /** With `--any-cluster`, the topology that was generated for the first failing seed. */
  readonly cluster?: string | undefined
  readonly sentence: string
  /** A link to the violation in the first failing seed, or null if the run is too large for a link. */
  readonly link: string | null
  /** The command that reruns the first failing seed. Set only by the CLI. */
  readonly reproduce?: string | undefined
}

/** The `index`th of `count` parts of a sweep. `index` is 1-based. */
export interface Shard {
  readonly index: number
  readonly count: number
}

export interface SweepAnswer {
  /** The system, scenario, link or file that was swept. Set only by the command line. */
  readonly target?: string | undefined
  /** The guarantees that apply regardless of the settings. Set only by the command line. */
  readonly guarantees?: readonly string[] | undefined
  readonly seeds: number
  /** False if the sweep was interrupted before all seeds had run. */
  readonly whole: boolean
  readonly events: number
  /** Number of operations that received a reply. */
  readonly answered: number
  /** The client-visible failures, whether or not they violate a guarantee. */
  readonly harms: readonly SweepHarm[]
  /**
   * Maps each kind of harm to a link to an example run. The link uses the lowest seed with that harm and opens at the
   * end of the run.
   */
  readonly harmLinks: Readonly<Record<string, string | null>>
  readonly violations: readonly SweepViolation[]
  /** The seeds in which the system stayed stuck: even after all faults were healed, no client received a reply. */
  readonly stuck: readonly string[]
  /** The cluster, link and command for the first stuck seed. */
  readonly stuckCluster?: string | undefined
  readonly stuckLink?: string | null | undefined
  readonly stuckReproduce?: string | undefined
  /** Number of seeds that stopped early at the event limit. */
  readonly truncated: number
  /**
   * Set if this is the result of one shard. The `sweep` field identifies the whole sweep, and has the same value in
   * every shard.
   */
  readonly shard?: (Shard & { readonly sweep: string }) | undefined
}

export const EMPTY_SWEEP: SweepAnswer = {
  seeds: 0,
  whole: true,
  events: 0,
  answered: 0,
  harms: [],
  harmLinks: {},
  violations: [],
  stuck: [],
  truncated: 0,
}

/** Combines the results for disjoint sets of seeds. */
export function combineAnswers(parts: readonly SweepAnswer[]): SweepAnswer {
  const sum = (field: 'seeds' | 'events' | 'answered' | 'truncated') =>
    parts.reduce((total, part) => total + part[field], 0)
  const harms = mergeCounts(
    parts.flatMap((part) => part.harms),
    ({ kind }) => kind,
  )
  harms.sort((a, b) => a.seeds - b.seeds || (a.kind < b.kind ? -1 : 1))
  const stuck = parts.flatMap((part) => part.stuck).sort((a, b) => Number(a) - Number(b))
  const { stuckCluster, stuckLink, stuckReproduce } = parts.find((part) => part.stuck[0] === stuck[0])!
  const linkOf = ({ kind, firstSeed }: SweepHarm) =>
    parts.find((part) => part.harms.some((harm) => harm.kind === kind && harm.firstSeed === firstSeed))!
      .harmLinks[kind] ?? null
  return {
    target: parts[0]!.target,
    guarantees: parts[0]!.guarantees,
    seeds: sum('seeds'),
    whole: parts.every(({ whole }) => whole),
    events: sum('events'),
    answered: sum('answered'),
    harms,
    harmLinks: Object.fromEntries(harms.map((harm) => [harm.kind, linkOf(harm)])),
    violations: mergeCounts(
      parts.flatMap((part) => part.violations),
      ({ invariant }) => invariant,
    ),
    stuck,
    stuckCluster,
    stuckLink,
    stuckReproduce,
    truncated: sum('truncated'),
  }
}

/**
 * Merges entries that have the same key: keeps the entry with the lowest `firstSeed` and adds up the seed counts.
 * Entries with equal `firstSeed` keep their order.
 */
function mergeCounts<T extends { readonly seeds: number; readonly firstSeed: string }>(
  entries: T[],
  keyOf: (entry: T) => string,
): T[] {
  const merged = new Map<string, T>()
  for (const entry of entries.sort((a, b) => Number(a.firstSeed) - Number(b.firstSeed))) {
    const first = merged.get(keyOf(entry))
    merged.set(keyOf(entry), first ? { ...first, seeds: first.seeds + entry.seeds } : entry)
  }
  return [...merged.values()]
}
