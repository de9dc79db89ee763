// The server's side of call/driver.ts: it tells callers whether it leads, and turns their requests away if it does not.

import type { NodeId } from '../../../src/kit/index.ts'
import type { LoadCtx } from '../protocol/call/known.ts'
import { replyTo } from './about.ts'
import type { Ask } from './messages.ts'

export interface Leadership {
  /** In which it can serve as the leader; 0 while it cannot. */
  term: number
  /** Callers that look for the leader. They are told as soon as this server becomes it. */
  listeners: NodeId[]
}

export function noLeadership(): Leadership {
  return { term: 0, listeners: [] }
}

export function answerProbe(leadership: Leadership, caller: NodeId, ctx: LoadCtx): void {
  listen(leadership, caller)
  ctx.send(caller, { type: 'Role', term: leadership.term })
}

export function turnAway(leadership: Leadership, caller: NodeId, ask: Ask, ctx: LoadCtx): void {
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
