// The server side of leader discovery. A server tells callers whether it is the leader, and redirects their requests if
// it is not.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Ask } from '../requests/messages.ts'
import { replyTo } from '../requests/requestMetadata.ts'

export interface Leadership {
  /** The term in which this server is the leader, or 0 if it cannot serve as the leader. */
  term: number
  /** Callers that are looking for the leader. They are notified as soon as this server becomes the leader. */
  listeners: NodeId[]
}

export function noLeadership(): Leadership {
  return { term: 0, listeners: [] }
}

export function answerProbe(leadership: Leadership, caller: NodeId, ctx: LoadCtx): void {
  listen(leadership, caller)
  ctx.send(caller, { type: 'Role', term: leadership.term })
}

export function redirectCaller(leadership: Leadership, caller: NodeId, ask: Ask, ctx: LoadCtx): void {
  listen(leadership, caller)
  ctx.note('redirects', ask.n)
  ctx.send(caller, replyTo(ask, 'moved'))
}

function listen({ term, listeners }: Leadership, caller: NodeId): void {
  if (term === 0 && !listeners.includes(caller)) listeners.push(caller)
}

export function setTerm(leadership: Leadership, term: number, ctx: LoadCtx): void {
  if (term === leadership.term) return
  leadership.term = term
  if (term === 0) return
  ctx.note('leads', term)
  for (const caller of leadership.listeners.splice(0)) ctx.send(caller, { type: 'Role', term })
}
