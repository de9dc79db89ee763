// The result of a sweep. It depends only on the seeds, not on the order in which they finished.

/** In how many seeds clients suffered one kind of harm. */
export interface SweepHarm {
  readonly kind: string
  readonly title: string
  readonly seeds: number
  readonly firstSeed: string
}

export interface SweepViolation {
  readonly invariant: string
  readonly seeds: number
  readonly firstSeed: string
  /** The line that the first seed drew, with `--any-cluster`. */
  readonly cluster?: string | undefined
  readonly sentence: string
  /** Opens the first seed at the violation. Null if that is later than a link can reach. */
  readonly link: string | null
  /** On the command line: the command that runs the first seed again. */
  readonly reproduce?: string | undefined
}

/** The `index`th of `count` parts, from 1. */
export interface Shard {
  readonly index: number
  readonly count: number
}

export interface SweepAnswer {
  /** On the command line: what was swept. */
  readonly target?: string | undefined
  /** On the command line: the guarantees that apply under any settings. */
  readonly guarantees?: readonly string[] | undefined
  readonly seeds: number
  /** False when it was interrupted. */
  readonly whole: boolean
  readonly events: number
  /** Operations that were answered. */
  readonly answered: number
  /** What clients suffered, whether or not a guarantee covers it. */
  readonly harms: readonly SweepHarm[]
  /** By kind of harm: opens its first seed at the end of the run. */
  readonly harmLinks: Readonly<Record<string, string | null>>
  readonly violations: readonly SweepViolation[]
  /** Seeds in which no client got an answer after every fault was healed. */
  readonly stuck: readonly string[]
  /** These three describe the first stuck seed. */
  readonly stuckCluster?: string | undefined
  readonly stuckLink?: string | null | undefined
  readonly stuckReproduce?: string | undefined
  /** Seeds that reached the event limit before their end. */
  readonly truncated: number
  /** `sweep` is equal for all shards of the same sweep. */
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

/** The answer for the seeds of all the parts, which must not overlap. */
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

/** Keeps the entry with the lowest seed for each key, and adds up the counts. Equal seeds keep their order. */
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
