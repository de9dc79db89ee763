// Runs RegisterClient (dissertation §6.3) on explicit request. Normally a client registers as part of its next command.
// An explicit registration is not recorded in the history, and the next operation cancels it.

import type { ClientDisk, NodeId, RequesterMemory } from '../../../src/kit/index.ts'
import type { Ctx } from '../system.ts'
import type { ClientReply, ClientRequest } from './messages.ts'

type ClientCtx = Ctx<ClientDisk>
type Registering = RequesterMemory<unknown> & { session: string | null; isRegistering: boolean }

export function registerRequest({ clientId, sequenceNum }: Registering, ctx: ClientCtx): ClientRequest {
  const ttlUs = ctx.settings.sessionTtlUs
  return { type: 'ClientRequest', clientId, sequenceNum, op: 'register', key: '', value: ttlUs, expect: null }
}

/**
 * Handles an explicit request to register a session. A command in progress must keep its current session, or a retry
 * would execute the command again.
 */
export function onRegisterOrder(memory: Registering, ctx: ClientCtx): void {
  if (ctx.settings.sessionTtlUs === 0) return ctx.note('registerNeedless', 'sessionsKept')
  if (memory.task !== null) return ctx.note('registerNeedless', 'clientBusy')
  memory.isRegistering = true
  memory.session = null
  memory.sequenceNum++
  memory.attempts = 0
  sendRegisterRequest(memory, memory.server, ctx)
}

function sendRegisterRequest(memory: Registering, server: NodeId, ctx: ClientCtx): void {
  const { clientRetries, clientTimeoutUs } = ctx.settings
  // Allow one extra attempt for the redirect to the leader.
  if (memory.attempts > clientRetries + 1) {
    ctx.note('registerFailed', memory.attempts)
    return end(memory, ctx)
  }
  memory.attempts++
  memory.server = server
  ctx.note('registers', server)
  ctx.send(server, registerRequest(memory, ctx))
  ctx.setTimer('retry', clientTimeoutUs)
}

export function onRegisterReply(memory: Registering, from: NodeId, m: ClientReply, ctx: ClientCtx): void {
  if (m.status === 'REGISTERED') {
    memory.session = String(m.response)
    ctx.note('registered', memory.session, from)
    end(memory, ctx)
  } else if (from === memory.server && m.leaderHint !== null) sendRegisterRequest(memory, m.leaderHint, ctx)
}

export function onRegisterTimer(memory: Registering, ctx: ClientCtx): void {
  const servers = ctx.group('server')
  sendRegisterRequest(memory, servers[(servers.indexOf(memory.server) + 1) % servers.length]!, ctx)
}

function end(memory: Registering, ctx: ClientCtx): void {
  memory.isRegistering = false
  ctx.clearTimer('retry')
}
