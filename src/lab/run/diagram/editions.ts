// Tracks how many leading rows two versions (editions) of a run have in common. The recordings of a session form one
// tree of editions, in which each edit or fork records how many rows it shares with its parent. A view that has loaded
// one edition then needs to request only the rows that differ in another edition.

interface Edition {
  readonly id: number
  readonly parent: Edition | null
  /** The number of leading rows that this version of the run shares with its parent. */
  readonly keptRows: number
}

/** Edition ids are never reused, so that the columns of another run cannot be mistaken for this run's. */
let nextEditionId = 0

/**
 * The maximum number of versions (editions) of the diagram data retained per tree. A view whose edition has been
 * evicted must reload all its rows.
 */
const MAX_EDITIONS = 300

export class Editions {
  private readonly family: Map<number, Edition>
  private latest: Edition

  constructor(family = new Map<number, Edition>(), parent: Edition | null = null, keptRows = 0) {
    this.family = family
    this.latest = this.added(parent, keptRows)
  }

  get current(): number {
    return this.latest.id
  }

  /** Starts a new version (edition) of the run after an edit that left the first `keptRows` rows unchanged. */
  edited(keptRows: number): void {
    this.latest = this.added(this.latest, keptRows)
  }

  /** Returns the `Editions` for a forked run that shares its first `keptRows` rows with this run. */
  fork(keptRows: number): Editions {
    return new Editions(this.family, this.latest, keptRows)
  }

  /** Returns how many of the first `rows` rows of `edition` are unchanged in the current edition. */
  sharedRows(edition: number, rows: number): number {
    const keptOf = new Map<Edition, number>()
    let kept = Number.POSITIVE_INFINITY
    for (let at: Edition | null = this.latest; at !== null; at = at.parent) {
      keptOf.set(at, kept)
      kept = Math.min(kept, at.keptRows)
    }
    let shared = rows
    for (let at = this.family.get(edition) ?? null; at !== null; at = at.parent) {
      const met = keptOf.get(at)
      if (met !== undefined) return Math.min(shared, met)
      shared = Math.min(shared, at.keptRows)
    }
    return 0
  }

  private added(parent: Edition | null, keptRows: number): Edition {
    const edition = { id: nextEditionId++, parent, keptRows }
    this.family.set(edition.id, edition)
    const oldest = this.family.keys().next().value
    if (this.family.size > MAX_EDITIONS && oldest !== undefined) this.family.delete(oldest)
    return edition
  }
}
