// Refuses a history that will not fit in Node's heap. Running out of heap aborts the process and cannot be caught.

import { getHeapStatistics } from 'node:v8'
import type { History } from '../check/history.ts'
import { stepsOf } from '../check/isolation/steps.ts'
import type { Consistency } from '../check/judge.ts'
import { formatThousands } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'

/** The unit of `--max-old-space-size`. */
const MEGABYTE = 1024 * 1024
/** V8's heap limit includes the young generation, which cannot hold long-lived data. */
const YOUNG_GENERATION_BYTES = 48 * MEGABYTE
/**
 * The fraction of the heap that a check may use. V8 aborts before the heap is completely full, once garbage collection
 * stops making progress.
 */
const USABLE_SHARE = 0.9
/** An allowance for the program itself. Measuring it would count garbage, and so vary the refusal between runs. */
const PROGRAM_BYTES = 12 * MEGABYTE
/** These two costs were derived from the smallest heap in which a check finishes, and rounded up. */
const BYTES_PER_OPERATION = 1_400
const BYTES_PER_GRAPH_STEP = 1_400
/**
 * The checkers that process one key at a time. All other checkers build a graph or run a search over the whole history.
 */
const PER_KEY_CHECKS: readonly Consistency[] = ['linearizable', 'convergence', 'lost-writes', 'staleness']

/**
 * Estimates the memory that a check needs. Each method throws `BadInput` if the check is not expected to fit in the
 * heap.
 */
export class HeapBudget {
  private readonly file: string
  private readonly limitBytes = findHeapLimit()
  /** The memory used by the program itself, plus the size of the history's text once that size is known. */
  private baseBytes = PROGRAM_BYTES

  constructor(file: string) {
    this.file = file
  }

  reserveText(bytes: number): void {
    this.baseBytes += bytes
    this.require(this.baseBytes)
  }

  /**
   * Checks the actual heap usage as well as the estimate, because operations with large values take more memory than
   * estimated.
   */
  checkOperations(count: number): void {
    this.require(Math.max(this.baseBytes + count * BYTES_PER_OPERATION, getHeapStatistics().used_heap_size))
  }

  checkHistory(history: History, consistency: Consistency): void {
    if (PER_KEY_CHECKS.includes(consistency)) return
    const steps = history.reduce((sum, operation) => sum + stepsOf(operation).length, 0)
    this.require(this.baseBytes + history.length * BYTES_PER_OPERATION + steps * BYTES_PER_GRAPH_STEP)
  }

  private require(bytes: number): void {
    if (bytes <= this.limitBytes * USABLE_SHARE) return
    const neededMb = Math.ceil(bytes / USABLE_SHARE / MEGABYTE)
    const limitMb = Math.round(this.limitBytes / MEGABYTE)
    const suggestedMb = 2 ** Math.ceil(Math.log2(2 * neededMb))
    throw new BadInput(
      `${this.file}: this history needs an estimated ${formatThousands(neededMb)} MB of memory or more, but Node's heap limit is ${formatThousands(limitMb)} MB; split it by key, or set NODE_OPTIONS=--max-old-space-size=${suggestedMb}`,
    )
  }
}

/**
 * Returns the heap limit in bytes. Uses `--max-old-space-size` if it is set, because the size of the young generation
 * varies between versions of Node.
 */
function findHeapLimit(): number {
  const flags = [process.env.NODE_OPTIONS ?? '', ...process.execArgv].join(' ')
  const megabytes = Number([...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1] ?? 0)
  return megabytes > 0 ? megabytes * MEGABYTE : getHeapStatistics().heap_size_limit - YOUNG_GENERATION_BYTES
}
