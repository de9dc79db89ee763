// Verifies safer settings on the worker pool, by running a new failure search for each candidate. The first worker
// coordinates, and all workers run the searches' numbered attempts. Results are read in attempt order, so the outcome
// does not depend on the number of workers or on their speed.

import type { Recheck } from '../search/safer.ts'
import type { SaferRun, SearchProgress, SearchRequest } from '../search/types.ts'
import { type AttemptResult, type Runner, requestTask } from './tasks.ts'

const ATTEMPTS_PER_SLICE = 8

/** Returns null if no setting passes the check, or if `signal` aborts the check. */
export async function requestSafer(
  runners: readonly Runner[],
  request: SearchRequest,
  signal: AbortSignal | undefined,
  onProgress: ((progress: SearchProgress) => void) | undefined,
): Promise<SaferRun | null> {
  const pool = new RecheckPool(runners, request)
  try {
    for (let results: readonly AttemptResult[] = []; !signal?.aborted;) {
      const reply = await requestTask(runners[0]!, 'safer', { request, results })
      if (reply.isDone) return reply.safer
      onProgress?.(reply.progress)
      results = reply.needs === null ? [] : await pool.resultsFrom(reply.needs.recheck, reply.needs.attempt)
    }
    return null
  } finally {
    pool.stop()
  }
}

interface Attempts {
  readonly recheck: Recheck
  /** Results by attempt number. An attempt that is still running maps to null. */
  readonly results: Map<number, AttemptResult | null>
  /** The number of the next attempt whose result is to be checked. */
  next: number
  /** The lowest attempt number known to have found a failure. The results of later attempts are ignored. */
  last: number
}

/**
 * Runs the search attempts that verify a proposed safer setting on the worker pool. Each attempt starts slightly before
 * its result is needed.
 */
class RecheckPool {
  private readonly runners: readonly Runner[]
  private readonly request: SearchRequest
  /** The slice of work that each busy worker is running. These promises never reject. */
  private readonly busy = new Map<Runner, Promise<void>>()
  private current: Attempts | null = null
  private error: unknown = null

  constructor(runners: readonly Runner[], request: SearchRequest) {
    this.runners = runners
    this.request = request
  }

  /**
   * Waits for the result of attempt `first`. Returns that result, followed by the results of any consecutive later
   * attempts that have already finished.
   */
  async resultsFrom(recheck: Recheck, first: number): Promise<AttemptResult[]> {
    if (this.current?.recheck.candidate !== recheck.candidate)
      this.current = { recheck, results: new Map(), next: first, last: Number.POSITIVE_INFINITY }
    const { results } = this.current
    this.current.next = first
    for (const helper of this.runners.slice(1)) this.startSlice(helper)
    while (!results.get(first)) {
      if (this.error !== null) throw this.error
      this.startSlice(this.runners[0]!)
      await Promise.race(this.busy.values())
    }
    const known: AttemptResult[] = []
    for (let result = results.get(first); result; result = results.get(first + known.length))
      known.push(result)
    return known.slice(0, 2 * ATTEMPTS_PER_SLICE)
  }

  stop(): void {
    this.current = null
  }

  private startSlice(runner: Runner): void {
    const attempts = this.current
    if (attempts === null || this.error !== null || this.busy.has(runner)) return
    const claimed = claimAttempts(attempts, 3 * ATTEMPTS_PER_SLICE * this.runners.length)
    if (claimed.length === 0) return
    const slice = this.runSlice(runner, attempts, claimed).then(() => {
      this.busy.delete(runner)
      // Do not give the first worker another batch, because it must stay free to coordinate the check of safer
      // settings.
      if (runner !== this.runners[0]) this.startSlice(runner)
    })
    this.busy.set(runner, slice)
  }

  private async runSlice(runner: Runner, attempts: Attempts, claimed: readonly number[]): Promise<void> {
    const { recheck, results } = attempts
    const args = { request: this.request, recheck, first: claimed[0]!, count: claimed.length }
    try {
      const replies = await requestTask(runner, 'attempts', args)
      for (const [i, attempt] of claimed.entries()) {
        const reply = replies[i]
        if (reply === undefined) results.delete(attempt)
        else results.set(attempt, reply)
        if (reply?.reached) attempts.last = Math.min(attempts.last, attempt)
      }
    } catch (error) {
      this.error = error
    }
  }
}

/**
 * Claims the lowest consecutive attempt numbers that no worker has claimed. Claims nothing if the first free number is
 * `maxLead` or more ahead of `next`.
 */
function claimAttempts({ results, next, last }: Attempts, maxLead: number): number[] {
  let first = next
  while (results.has(first)) first++
  if (first >= next + maxLead) return []
  const claimed: number[] = []
  for (let n = first; n < Math.min(first + ATTEMPTS_PER_SLICE, last) && !results.has(n); n++) {
    results.set(n, null)
    claimed.push(n)
  }
  return claimed
}
