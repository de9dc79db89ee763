// An LRU cache of a session's recorded runs. A new run is forked from the cached run with the longest common prefix, so
// only the rest is computed. Eviction is safe because a branch's run can be recomputed from its document.

import { type Place, placeOf, type RunDocument } from '../../document/document.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import { Recording } from '../run/recording/recording.ts'
import { firstDifferenceUs } from '../run/timeline/difference.ts'

/** Approximate memory limit for all cached runs together. The current run is retained whatever its size. */
const MAX_BYTES = 160_000_000
const MAX_CACHED_RUNS = 60
/** A slider forks a busy run several times per second, and measuring many such runs would take longer than the fork. */
const MAX_CACHED_BUSY_RUNS = 3

export class Recordings {
  private readonly place: Place
  private readonly maxBytes: number
  /** Ordered from least to most recently shown. */
  private kept: readonly Recording[] = []

  constructor(place: Place, maxBytes = MAX_BYTES) {
    this.place = place
    this.maxBytes = maxBytes
  }

  get count(): number {
    return this.kept.length
  }

  /** Approximate total memory use in bytes. */
  get bytes(): number {
    return bytesOf(this.kept)
  }

  /**
   * Returns the run for a document and makes it the current run. The run's target duration is extended to at least the
   * recorded duration of the previous run.
   */
  of(document: RunDocument): Recording {
    const last = this.kept.at(-1)
    const found = this.known(document) ?? this.forkOf(document)
    if (last !== undefined) found.reachFor(last.endUs)
    this.kept = [...this.kept.filter((one) => one !== found), found]
    this.makeRoom()
    return found
  }

  /**
   * Returns the recording of `document` to use as the comparison run. If `document` describes the current run, returns
   * a separate copy of its recording.
   */
  beside(document: RunDocument): Recording {
    const known = this.known(document)
    return known === null || known === this.kept.at(-1) ? this.forkOf(document) : known
  }

  /** Evicts the least recently shown runs until the cache is within its limits. */
  makeRoom(): void {
    const maxRuns = this.kept.at(-1)?.timeline.isBusy ? MAX_CACHED_BUSY_RUNS : MAX_CACHED_RUNS
    while (this.kept.length > maxRuns || (this.kept.length > 1 && this.bytes > this.maxBytes))
      this.kept = this.kept.slice(1)
  }

  private known(document: RunDocument): Recording | null {
    const exact = this.kept.find((one) => one.document === document)
    return exact ?? this.kept.find((one) => isSameJson(one.document, document)) ?? null
  }

  private forkOf(document: RunDocument): Recording {
    return new Recording(placeOf(this.place, document), document, this.nearest(document))
  }

  /** Returns the cached run that shares the longest recorded prefix with `document`, or null if there is none. */
  private nearest(document: RunDocument): Recording | null {
    let best: { readonly one: Recording; readonly us: number } | null = null
    for (const one of this.kept) {
      const partsUs = firstDifferenceUs(one.document, document, this.place)
      const us = Math.min(partsUs ?? Number.POSITIVE_INFINITY, one.timeline.endUs)
      if (us > 0 && us >= (best?.us ?? 0)) best = { one, us }
    }
    return best?.one ?? null
  }
}

function bytesOf(recordings: readonly Recording[]): number {
  const seen = new Set<object>()
  return recordings.reduce((sum, one) => sum + one.bytes(seen), 0)
}
