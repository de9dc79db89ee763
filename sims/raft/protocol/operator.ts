// The operator role of a client: it requests membership changes and leadership transfers from the leader, and follows
// redirects as for any request. These requests run alongside the client's reads and writes, and are not part of the
// checked history. Orders:
//
// { name: 'add' | 'learner' | 'promote' | 'remove' | 'transfer', server: 'n4' }
// { name: 'change', voters: ['n1', 'n4', 'n5'], learners: ['n3'] }
// { name: 'replace', server: 'n3', by: 'n4' }: adds n4, and removes n3 only if that succeeds

import type { ClientDisk, Json, NodeId, Order } from '../../../src/kit/index.ts'
import type { Ctx } from '../system.ts'
import type { AdminReply, AdminRequest } from './messages.ts'

type ClientCtx = Ctx<ClientDisk>

interface Job extends Pick<AdminRequest, 'op' | 'servers' | 'learners'> {
  /** The server to remove once this job has succeeded. */
  readonly replaces: NodeId | null
  /** The server to contact first, if the order names one. */
  readonly to: NodeId | null
}

export interface OperatorState {
  /** The job queue. The first job is in progress. */
  jobs: Job[]
  sequenceNum: number
  server: NodeId
  attempts: number
  /**
   * True if the server replied BUSY or PENDING, in which case the retry goes to the same server instead of the next
   * one.
   */
  stays: boolean
}

const OPS: readonly string[] = ['add', 'learner', 'promote', 'remove', 'transfer', 'change', 'replace']
/**
 * This limit is high because redirects count as attempts, and a change may have to wait for an election or for another
 * change.
 */
const MAX_ATTEMPTS = 40

export function isOperatorOrder({ name }: Order): boolean {
  return OPS.includes(name)
}

/**
 * Creates the operator state. Sequence numbers start at the current time, so that they exceed any used before a
 * restart.
 */
export function freshOperatorState(server: NodeId, ctx: ClientCtx): OperatorState {
  return { jobs: [], sequenceNum: ctx.now(), server, attempts: 0, stays: false }
}

export function onOperatorOrder(operating: OperatorState, order: Order, ctx: ClientCtx): void {
  const servers = ctx.group('server')
  const isReplace = order.name === 'replace'
  const named = order.name === 'change' ? listOf(order.voters) : [String(isReplace ? order.by : order.server)]
  const learners = listOf(order.learners)
  // Replacing a server with itself does not remove it.
  const replaces = isReplace && order.server !== order.by ? String(order.server) : null
  const stranger = [...named, ...learners, ...listOf(replaces)].find((id) => !servers.includes(id))
  if (stranger !== undefined) return ctx.note('serverUnknown', order.name, stranger)
  const op = (isReplace ? 'add' : order.name) as Job['op']
  const to = servers.find((id) => id === order.to) ?? null
  operating.jobs.push({ op, servers: named.join(', '), learners: learners.join(', '), replaces, to })
  if (operating.jobs.length === 1) begin(operating, ctx)
  else ctx.note('operatorQueues', op, named.join(', '))
}

/** Parses an array or a comma-separated string into unique names. */
function listOf(names: Json | undefined): string[] {
  return [...new Set(String(names ?? '').split(/[\s,]+/))].filter((name) => name !== '')
}

function begin(operating: OperatorState, ctx: ClientCtx): void {
  const { op, servers, to } = operating.jobs[0]!
  operating.sequenceNum++
  operating.attempts = 0
  operating.server = to ?? operating.server
  ctx.note('operatorAsks', op, servers, operating.server)
  send(operating, ctx)
}

function send(operating: OperatorState, ctx: ClientCtx): void {
  const { op, servers, learners } = operating.jobs[0]!
  operating.attempts++
  operating.stays = false
  ctx.send(operating.server, {
    type: 'AdminRequest',
    sequenceNum: operating.sequenceNum,
    op,
    servers,
    learners,
  })
  ctx.setTimer('operator', ctx.settings.clientTimeoutUs)
}

export function onAdminReply(operating: OperatorState, from: NodeId, m: AdminReply, ctx: ClientCtx): void {
  const { status, leaderHint } = m
  if (operating.jobs.length === 0 || m.sequenceNum !== operating.sequenceNum) return
  if (status !== 'NOT_LEADER' && status !== 'BUSY' && status !== 'PENDING') {
    operating.server = from
    return end(operating, status, ctx)
  }
  if (from !== operating.server) return
  if (status === 'NOT_LEADER' && leaderHint !== null && operating.attempts < MAX_ATTEMPTS) {
    ctx.note('operatorRedirected', from, leaderHint)
    operating.server = leaderHint
    return send(operating, ctx)
  }
  const { clientTimeoutUs, heartbeatUs } = ctx.settings
  operating.stays = status !== 'NOT_LEADER'
  ctx.note('operatorWaits', from, status)
  ctx.setTimer('operator', status === 'PENDING' ? clientTimeoutUs : heartbeatUs)
}

export function onOperatorTimer(operating: OperatorState, ctx: ClientCtx): void {
  if (operating.attempts >= MAX_ATTEMPTS) return end(operating, 'NO_ANSWER', ctx)
  const servers = ctx.group('server')
  if (!operating.stays) operating.server = servers[(servers.indexOf(operating.server) + 1) % servers.length]!
  const { op, servers: named } = operating.jobs[0]!
  ctx.note('operatorRetries', op, named, operating.server)
  send(operating, ctx)
}

function end(operating: OperatorState, status: AdminReply['status'] | 'NO_ANSWER', ctx: ClientCtx): void {
  const { op, servers, replaces } = operating.jobs.shift()!
  ctx.note(status === 'OK' ? 'operatorDone' : 'operatorFailed', op, servers, status)
  ctx.clearTimer('operator')
  if (status === 'OK' && replaces !== null)
    operating.jobs.unshift({ op: 'remove', servers: replaces, learners: '', replaces: null, to: null })
  if (operating.jobs.length > 0) begin(operating, ctx)
}
