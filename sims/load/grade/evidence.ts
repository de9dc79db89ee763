// What the history of a finished drill says about its load: conflicts and fan-out.

import { group } from 'd3-array'
import { formatThousands, pluralize } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { type Request, writesOf } from '../measure/invariants/history.ts'
import { gatherEvidence } from '../measure/invariants/index.ts'
import type { Evidence } from '../measure/invariants/invariant.ts'
import { NETWORK } from '../model/actions/population.ts'
import { tableOf } from '../model/actions/rows.ts'
import type { Run } from './run.ts'

/** A job that has waited this long is stalled. */
export const STALLED_US = 1.5 * S

const evidenceByRun = new WeakMap<Run, Evidence>()

/** All limits of a drill share the result, so the run must be over. */
export function evidenceOf(run: Run): Evidence {
  const history = run.truth.ledger.history ?? { pages: [], latest: [], seen: [], interventionRows: [] }
  if (!evidenceByRun.has(run)) evidenceByRun.set(run, gatherEvidence(history, run.nowUs, run.extraS * S))
  return evidenceByRun.get(run)!
}

/** Names the step that most often gave up on a conflict. There must be one. */
export function describeConflict(run: Run): string {
  const conflicts = evidenceOf(run).events.flatMap((event) => (event.kind === 'gaveUp' ? event : []))
  const steps = group(conflicts, ({ box, callee, operation }) => `${box} ${callee} ${operation}`)
  const [worst] = [...steps.values()].sort((a, b) => b.length - a.length)
  const { box, callee, operation, attempts, canRetry } = worst![0]!
  const start = `The step ${box} → ${callee}.${operation} conflicted with other requests`
  return canRetry
    ? `${start}, and gave up after ${pluralize(attempts, 'attempt')}. Allow more attempts, or avoid the conflict.`
    : `${start}, and ${box} has no earlier step that ${operation === 'update' ? 'reads the row again' : 'generates another id'}.`
}

function countFeedsReached(post: Request, atUs: number): number {
  const writes = writesOf(post).filter((write) => write.atUs <= atUs && tableOf(write.key) === 'feed')
  return new Set(writes.map(({ key }) => key)).size
}

/** Null unless celebrity posts are pushed to their followers, and had fallen behind by this time. */
export function describeFanOut(run: Run, atUs: number): string | null {
  const posts = evidenceOf(run)
    .requestsOf('celebrity-post')
    .filter(({ sent }) => sent.atUs <= atUs - STALLED_US)
  const done = posts.reduce((sum, post) => sum + countFeedsReached(post, atUs), 0)
  const needed = posts.length * NETWORK.users
  if (done === 0 || done === needed) return null
  return `Pushing a celebrity post takes ${formatThousands(NETWORK.users)} writes, one per follower: ${pluralize(posts.length, 'simulated post')} needed ${formatThousands(needed)}, and ${formatThousands(done)} were done.`
}

/** Null unless feeds are assembled from every followee's list. */
export function describeReadFanOut(run: Run): string | null {
  const countLists = (read: Request) =>
    new Set(read.events.flatMap((event) => ('key' in event && event.key) || [])).size
  const lists = Math.max(0, ...evidenceOf(run).requestsOf('read-feed').map(countLists))
  return lists < NETWORK.followees
    ? null
    : `Each feed reads at least ${NETWORK.followees} lists, and the challenge fixes each server’s capacity.`
}
