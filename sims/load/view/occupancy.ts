// Lists the individual requests inside a server: queued, being processed, or waiting for a dependency.

import { range } from 'd3-array'
import { type BoxPlan, boxPlan } from '../../../src/design/plan.ts'
import type { BoxPicture, RequestKind, RequestLine } from '../../../src/kit/pictures/flowPicture.ts'
import { MIN_SAMPLES } from '../measure/sampling.ts'
import { findAttempt } from '../model/calls/attempts.ts'
import { activeCallsOf, type Call } from '../model/calls/callState.ts'
import type { CallerMemory } from '../model/calls/transmit.ts'
import { callEpoch } from '../model/requests/epochs.ts'
import type { Ask } from '../model/requests/messages.ts'
import { activeJobCount, type Job } from '../model/servers/jobs.ts'
import { busyThreadCount, queuedRequestCount, type Waiting } from '../model/servers/service.ts'
import { timerOf } from '../model/servers/work.ts'
import type { NodeView, PictureNode, ServerName, WorldView } from '../system.ts'
import { isTooFew, perServer } from './realCounts.ts'

export type Callers = ReadonlyMap<string, CallerMemory | null>

const MAX_DOTS = 100
const MAX_SLOTS = 16
/**
 * A queue length or open call count of at least this value counts as a backlog. Smaller values are normal in a healthy
 * system.
 */
export const BACKLOG = 10
export const SATURATED_LOAD = 0.97

/** Rounds up to 1, 2, 5, 10, 20 and so on. */
export function roundSampleRatio(ratio: number): number {
  for (let power = 1; ; power *= 10)
    for (const step of [1, 2, 5]) if (step * power >= ratio) return step * power
}

/** The state of each node that makes calls, or null if the node is down. */
export function indexCallers({ nodes }: Pick<WorldView, 'nodes'>): Callers {
  const callers = new Map<string, CallerMemory | null>()
  for (const { id, process, memory } of nodes)
    if (
      process !== 'queue' &&
      process !== 'log' &&
      process !== 'scaler' &&
      process !== 'broker' &&
      process !== 'controller'
    )
      callers.set(id, memory)
  return callers
}

/** True if the caller, or any caller further upstream, no longer waits for this call. */
function isAbandoned(callers: Callers, from: string | null, call: number, epoch: number): boolean {
  const caller = from === null ? undefined : callers.get(from)
  if (caller === undefined) return false
  if (caller === null || caller.tries.bootUs !== epoch) return true
  const attempt = findAttempt(caller.tries, call)
  if (attempt === null) return true
  const job = caller.jobs.list[attempt.job]
  return !!job && isAbandoned(callers, job.from, job.c, job.callEpoch)
}

export function classifyJob(callers: Callers, job: Job): RequestKind {
  if (isAbandoned(callers, job.from, job.c, job.callEpoch)) return 'abandoned'
  return job.try > 1 ? 'retry' : 'request'
}

/** Health checks wait in the same queue, but do not count toward its size. */
function isRequest(waiting: Waiting): waiting is Waiting<Ask> {
  return waiting.ask.type === 'Ask'
}

function classifyWaiting(callers: Callers, { ask, from }: Waiting<Ask>): RequestKind {
  if (isAbandoned(callers, from, ask.c, callEpoch(ask))) return 'abandoned'
  return ask.try > 1 ? 'retry' : 'request'
}

/** `kinds` lists the simulated requests, oldest first. They stand for a line of `count` real ones. */
export function sampleLine(
  kinds: readonly RequestKind[],
  oldestSinceUs: number | null,
  count: number,
): RequestLine {
  const oneIn = roundSampleRatio(count / MAX_DOTS)
  const abandoned = kinds.filter((kind) => kind === 'abandoned').length
  const isRepresentative = kinds.length >= Math.min(count, MIN_SAMPLES)
  return {
    count,
    abandoned: abandoned > 0 && isRepresentative ? Math.round((abandoned * count) / kinds.length) : 0,
    marks: range(0, count, oneIn).map((i) => kinds[Math.floor((i * kinds.length) / count)] ?? 'request'),
    oneIn,
    oldestSinceUs: isRepresentative ? oldestSinceUs : null,
  }
}

/** The calls that one real server has open, or null if the sample has too few to tell. */
export function countOpenCalls(node: NodeView, call: Call): number | null {
  if (call.crowd !== undefined) return activeCallsOf(call)
  return isTooFew(node, call.active) ? null : Math.round(perServer(node, call.active))
}

/** The node must be up. */
export function describeOccupancy(
  node: PictureNode<ServerName>,
  callers: Callers,
  nowUs: number,
): Pick<BoxPicture, 'queued' | 'slots' | 'serviceUs' | 'threads' | 'fetching'> {
  const plan = boxPlan(node)
  const memory = node.memory!
  const { queue, workers, jobs } = memory
  const sinceUs = (oldest?: { atUs: number }) =>
    oldest ? nowUs - node.clock.monotonicUs + oldest.atUs : null
  const waiting = (queue.items.slice(queue.head) as Waiting[]).filter(isRequest)
  const slots = workers.jobs.slice(0, Math.min(MAX_SLOTS, plan.workers)).map((at, worker) => {
    const job = jobs.list[at]
    const { setUs = nowUs, dueUs = nowUs } = node.timers[timerOf(worker)] ?? {}
    return job ? { kind: classifyJob(callers, job), fromUs: setUs, untilUs: dueUs } : null
  })
  const misses =
    node.process === 'cache'
      ? jobs.list.filter(
          (job, at): job is Job => job !== null && !job.isDetached && !workers.jobs.includes(at),
        )
      : null
  misses?.sort((a, b) => a.atUs - b.atUs)
  const used = Math.round(busyThreadCount(memory, plan))
  return {
    queued: sampleLine(
      waiting.map((each) => classifyWaiting(callers, each)),
      sinceUs(waiting[0]),
      queuedRequestCount(memory),
    ),
    // A crowd has no individual requests to draw.
    ...(memory.crowd === undefined && { slots }),
    ...(!plan.hangs && { serviceUs: plan.workUs * plan.slower }),
    ...(plan.threads > 0 && {
      threads: {
        used,
        of: plan.threads,
        blocked: countBlocked(memory).map(({ on, count }) => ({
          on,
          count: Math.round((count * used) / Math.max(count, activeJobCount(jobs))),
        })),
        ...findBulkhead(plan),
      },
    }),
    ...(misses && {
      fetching: sampleLine(
        misses.map((job) => classifyJob(callers, job)),
        sinceUs(misses[0]),
        Math.round(perServer(node, misses.length)),
      ),
    }),
  }
}

function findBulkhead({ calls, threads }: BoxPlan) {
  const capped = Object.entries(calls).find(([, { pool }]) => pool > 0 && pool < threads)
  return capped && { bulkhead: { on: capped[0], size: capped[1].pool } }
}

/** A thread with several open calls counts once, for the dependency with the most open calls. */
function countBlocked({ tries, calls }: CallerMemory): { on: string; count: number }[] {
  const counted = new Set<number>()
  return calls
    .filter(({ detached }) => detached === null)
    .sort((a, b) => b.active - a.active)
    .map((call) => {
      const before = counted.size
      for (const attempt of tries.list) if (attempt && calls[attempt.call] === call) counted.add(attempt.job)
      return { on: call.box, count: counted.size - before }
    })
    .filter(({ count }) => count > 0)
}
