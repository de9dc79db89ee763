// nginx's `proxy_next_upstream error timeout`: a request whose connection fails goes to another server. An error
// response is passed on, and says nothing about the server's health.

import type { FailureReason } from '../requests/messages.ts'
import { isWrite } from '../requests/requestMetadata.ts'
import type { Job } from '../servers/jobs.ts'
import type { CallAttempt } from './attempts.ts'
import type { LoadCtx } from './callState.ts'
import { route } from './choose.ts'
import { recordResend } from './resends.ts'
import { failFastReason, send } from './send.ts'
import { targetsOf } from './targets.ts'
import { type CallerMemory, hopOf, metadataFor, routingKey } from './transmit.ts'

/** A client that gives up closes the connection before the timeout does, which is no failure of the server. */
export function isConnectionFailure(job: Job, one: CallAttempt, why: FailureReason, nowUs: number): boolean {
  const isAbandoned = job.dueUs > 0 && nowUs >= job.dueUs
  return why === 'refused' || why === 'reset' || (one.dueUs <= nowUs && why === 'timeout' && !isAbandoned)
}

/** Returns false if no server is left, or if the request is a write that the failed server may have applied. */
export function tryNextServer(
  memory: CallerMemory,
  one: CallAttempt,
  why: FailureReason,
  ctx: LoadCtx,
): boolean {
  const [call, job, hop] = [memory.calls[one.call]!, memory.jobs.list[one.job]!, hopOf(memory, one, ctx)]
  if (one.number >= hop.to.length || (why !== 'refused' && isWrite(metadataFor(job, hop, ctx)))) return false
  const targets = targetsOf(call, hop, job, ctx)
  const others = { ...targets, usable: targets.usable.filter((server) => server !== one.server) }
  const server = route(others, hop, routingKey(job, hop, ctx), ctx)
  if (failFastReason(memory, job, hop, server, ctx) !== '') return false
  recordResend(memory.tries.resends, job, call.box, why === 'timeout' ? why : 'error', ctx)
  send(memory, one.hop, one.job, one.number + 1, server, ctx)
  return true
}

/** The caller's own connection is intact, so it gets an error response, like nginx's 502. */
export function toResponse(why: FailureReason): FailureReason {
  return why === 'refused' ? 'nobody' : why === 'reset' ? 'error' : why
}
