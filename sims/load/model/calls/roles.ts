// Tracks what a caller knows about the roles of a dependency's servers, and picks the server for each request.

import type { CallPlan, GroupPlan } from '../../../../src/design/plan.ts'
import { MAX_OPEN } from './attempts.ts'

/**
 * The state of a role-aware client. The lists are indexed by server. Per-shard values are stored at the index of the
 * shard's first server.
 */
export interface Driver {
  readonly leaders: number[]
  /**
   * The leader's term. It is reset to -1 once the leader is suspected to have failed, so that a leadership claim from
   * any server is accepted.
   */
  readonly terms: number[]
  /**
   * The status of each server. A `probed` server becomes `silent` if it does not reply before the next round of probes.
   */
  readonly statuses: ('up' | 'probed' | 'silent')[]
  /** For each call slot, the number of the call that opened the slot's connection, or -1 if it has no connection. */
  readonly connections: number[]
  turn: number
  isWatching: boolean
}

export interface Shard {
  readonly group: GroupPlan
  readonly first: number
}

export function freshDriver({ to }: CallPlan): Driver {
  return {
    leaders: to.map((_, i) => i),
    terms: to.map(() => 0),
    statuses: to.map(() => 'up'),
    connections: [],
    turn: 0,
    isWatching: false,
  }
}

/**
 * Returns the shard that a server belongs to, or null if the server has no role. A balancer's targets can include
 * servers without roles.
 */
export function shardOf({ groups = [] }: CallPlan, server: number): Shard | null {
  for (const group of groups) {
    const offset = server - group.first
    if (offset >= 0 && offset < group.shards * group.size)
      return { group, first: server - (offset % group.size) }
  }
  return null
}

export function needsLeader({ routing }: GroupPlan, isRead: boolean): boolean {
  return routing === 'leader' || (routing === 'replicaReads' && !isRead)
}

/**
 * Returns the shard's leader if the request must go to the leader. Otherwise uses round robin among the nearest
 * responsive servers. Replica reads avoid the primary if possible.
 */
export function pickMember(driver: Driver, plan: CallPlan, { group, first }: Shard, isRead: boolean): number {
  const leader = driver.leaders[first]!
  if (needsLeader(group, isRead)) return leader
  let best: number[] = []
  let lowest = Number.POSITIVE_INFINITY
  for (let server = first; server < first + group.size; server++) {
    const cost =
      (driver.statuses[server] === 'silent' ? 4 : 0) +
      (plan.local?.includes(plan.to[server]!) || plan.counts ? 0 : 2) +
      (group.routing === 'replicaReads' && server === leader ? 1 : 0)
    if (cost < lowest) [best, lowest] = [[], cost]
    if (cost === lowest) best.push(server)
  }
  // Requests to a shared rate limit counter must always go to the same server.
  return best[plan.counts ? 0 : driver.turn++ % best.length]!
}

export function connectionOf({ connections }: Driver, c: number): number {
  const slot = c % MAX_OPEN
  while (connections.length <= slot) connections.push(-1)
  if (connections[slot]! < 0) connections[slot] = c
  return connections[slot]!
}

/**
 * Closes a call's connection so that it is not reused. A failed write may still take effect, but a later write on the
 * same connection would make the protocol discard it.
 */
export function closeConnection({ connections }: Driver, c: number): void {
  if (c % MAX_OPEN < connections.length) connections[c % MAX_OPEN] = -1
}
