// Reports the failed calls of a request with an action, so that a violation can be traced to them.

import type { LoadCtx } from '../calls/callState.ts'
import type { Hop } from '../calls/hops.ts'
import type { Job } from '../servers/jobs.ts'
import { type CallFailure, type DataMemory, report } from './events.ts'
import { keyOfStep } from './logic.ts'

type Attempt = Pick<CallFailure, 'server' | 'why' | 'isTimeout' | 'next'>

export function reportFailure(memory: DataMemory, job: Job, hop: Hop, attempt: Attempt, ctx: LoadCtx): void {
  const data = job.about?.tags?.data
  if (data === undefined) return
  const key = hop.data?.item === undefined ? null : keyOfStep(data, hop.data)
  report(memory, { kind: 'callFailed', data, callee: hop.box, key, ...attempt }, ctx)
}

/** What the caller does once a call has no retries left. */
export function afterLastAttempt({ asyncMode, optional }: Hop, hasFallback: boolean): CallFailure['next'] {
  if (hasFallback) return 'fallback'
  if (asyncMode !== undefined) return asyncMode === 'changes' ? 'retry' : 'drop'
  return optional ? 'ignore' : 'fail'
}
