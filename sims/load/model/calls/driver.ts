// The client library for a replicated database, or for a service with a leader. It hashes the key to a shard and picks
// a server by role. When a call is slow or reaches a non-leader, the library probes the shard's servers for their
// roles. It then resends the open calls to the new leader with their original ids, so that the protocol applies each
// write once. All of this happens within a single attempt, so it is invisible to the timeout and retry logic.

import type { CallPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { FailureReason, Role } from '../requests/messages.ts'
import { isWrite } from '../requests/requestMetadata.ts'
import { placeKey } from '../sampling/keys.ts'
import type { Job } from '../servers/jobs.ts'
import type { CallAttempt } from './attempts.ts'
import { releaseProbe } from './breaker.ts'
import { breakerOf } from './callOutcome.ts'
import { type Call, type LoadCtx, plansOf } from './callState.ts'
import type { Hop } from './hops.ts'
import { recordResend } from './resends.ts'
import { closeConnection, needsLeader, pickMember, shardOf } from './roles.ts'
import { routeHop } from './targets.ts'
import { type CallerMemory, hopOf, metadataFor, transmit } from './transmit.ts'

function isRead(job: Job, hop: Hop, ctx: LoadCtx): boolean {
  const about = metadataFor(job, hop, ctx)
  return !hop.counts && !isWrite(about) && about?.tags?.swap === undefined
}

/** Picks a server by its role. A load balancer first chooses one of its targets with its normal policy. */
export function routeByRole(call: Call, plan: Hop, job: Job, key: number, ctx: LoadCtx): number {
  const { shards, size } = plan.groups![0]!
  const target = shards * size === plan.to.length ? 0 : routeHop(call, plan, job, key, ctx)
  const group = shardOf(plan, target)?.group
  if (group === undefined) return target
  const first = group.first + placeKey(key, group.shards, group.tiers) * group.size
  return pickMember(call.driver!, plan, { group, first }, isRead(job, plan, ctx))
}

export function watchCalls({ box, driver }: Call, { groups }: CallPlan, ctx: LoadCtx): void {
  if (driver!.isWatching) return
  driver!.isWatching = true
  ctx.setTimer(`probe ${box}`, groups![0]!.probeUs)
}

export function onProbeTimer(memory: CallerMemory, call: Call, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  const driver = call.driver!
  driver.statuses.forEach((status, server) => {
    if (status === 'up') return
    driver.statuses[server] = 'silent'
    doubtLeader(call, plan, server)
    ctx.send(plan.to[server]!, { type: 'Probe' })
  })
  const slowBeforeUs = ctx.now() - plan.groups![0]!.probeUs
  for (const one of openCalls(memory, call)) {
    if (one.isParked || one.sentUs <= slowBeforeUs) probeShard(call, plan, one.server, ctx)
    if (driver.statuses[one.server] === 'silent') failOverRead(memory, one, plan, ctx)
  }
  driver.isWatching = false
  if (call.active > 0 || driver.statuses.some((status) => status !== 'up')) watchCalls(call, plan, ctx)
}

function openCalls({ tries }: CallerMemory, call: Call): CallAttempt[] {
  const calls: CallAttempt[] = []
  for (let at = call.first; at >= 0; at = tries.list[at]!.after) calls.push(tries.list[at]!)
  return calls
}

function probeShard({ driver }: Call, plan: CallPlan, member: number, ctx: LoadCtx): void {
  const shard = shardOf(plan, member)
  if (shard === null) return
  for (let server = shard.first; server < shard.first + shard.group.size; server++) {
    if (driver!.statuses[server] !== 'up') continue
    driver!.statuses[server] = 'probed'
    ctx.send(plan.to[server]!, { type: 'Probe' })
  }
}

/** If `server` is the shard's leader, marks it as suspect. Returns true if it was newly marked. */
function doubtLeader({ driver }: Call, plan: CallPlan, server: number): boolean {
  const { first } = shardOf(plan, server)!
  if (driver!.leaders[first] !== server || driver!.terms[first] === -1) return false
  driver!.terms[first] = -1
  return true
}

/**
 * Resends a read to another replica. Writes to a leaderless database are not resent, because nothing would stop them
 * from being applied twice.
 */
function failOverRead(memory: CallerMemory, one: CallAttempt, plan: CallPlan, ctx: LoadCtx): void {
  const { driver } = memory.calls[one.call]!
  const shard = shardOf(plan, one.server)!
  if (!isRead(memory.jobs.list[one.job]!, hopOf(memory, one, ctx), ctx) || needsLeader(shard.group, true))
    return
  const server = pickMember(driver!, plan, shard, true)
  if (driver!.statuses[server] !== 'silent') resend(memory, one, server, ctx)
}

export function onMoved(memory: CallerMemory, one: CallAttempt, from: NodeId, ctx: LoadCtx): void {
  const call = memory.calls[one.call]!
  const plan = plansOf(ctx)[call.box]!
  if (plan.to[one.server] !== from) return
  one.isParked = true
  if (shardOf(plan, one.server) && doubtLeader(call, plan, one.server))
    probeShard(call, plan, one.server, ctx)
}

export function onRole(memory: CallerMemory, from: NodeId, { term }: Role, ctx: LoadCtx): void {
  for (const call of memory.calls) {
    const plan = plansOf(ctx)[call.box]!
    const server = call.driver === null ? -1 : plan.to.indexOf(from)
    if (server < 0) continue
    call.driver!.statuses[server] = 'up'
    if (term > 0) followLeader(memory, call, server, term, ctx)
  }
}

function followLeader(memory: CallerMemory, call: Call, leader: number, term: number, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  const { leaders, terms } = call.driver!
  const { group, first } = shardOf(plan, leader)!
  if (term < terms[first]!) return
  if (leaders[first] !== leader) ctx.note('switches', plan.to[leader]!)
  leaders[first] = leader
  terms[first] = term
  for (const one of openCalls(memory, call)) {
    const isInShard = one.server >= first && one.server < first + group.size
    const isMisplaced = one.isParked || one.server !== leader
    if (
      isInShard &&
      isMisplaced &&
      needsLeader(group, isRead(memory.jobs.list[one.job]!, hopOf(memory, one, ctx), ctx))
    )
      resend(memory, one, leader, ctx)
  }
}

export function resend(memory: CallerMemory, one: CallAttempt, server: number, ctx: LoadCtx): void {
  const call = memory.calls[one.call]!
  const breaker = breakerOf(call, one.server)
  if (breaker !== breakerOf(call, server)) releaseProbe(breaker, one.sentUs)
  call.servers[one.server]!.active--
  const { to } = plansOf(ctx)[call.box]!
  ctx.note('resends', memory.jobs.list[one.job]!.n, to[server]!, to[one.server]!, Number(one.isParked))
  recordResend(memory.tries.resends, memory.jobs.list[one.job]!, call.box, 'redirect', ctx, [
    to[one.server]!,
    to[server]!,
  ])
  one.server = server
  one.isParked = false
  transmit(memory, one, ctx)
}

export function endCall(memory: CallerMemory, one: CallAttempt, why: FailureReason, ctx: LoadCtx): void {
  const job = memory.jobs.list[one.job]!
  const hop = hopOf(memory, one, ctx)
  if (why !== '') closeConnection(memory.calls[one.call]!.driver!, one.c)
  else if (isWrite(metadataFor(job, hop, ctx))) ctx.note('committed', job.n, hop.to[one.server]!)
}
