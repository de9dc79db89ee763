// What a caller knows about the roles of its callee's servers, and which of them should get a request.

import type { CallPlan, GroupPlan } from '../../../../src/design/plan.ts'
import { MAX_OPEN } from './attempts.ts'

/**
 * The state of a role-aware client. The lists are indexed by server, and a shard's entry is at the index of its first
 * server.
 */
export interface Driver {
  readonly leaders: number[]
  /** The leader's term, or -1 once the leader is suspect, so that any server's claim to leadership is accepted. */
  readonly terms: number[]
  /** `probed` becomes `silent` if no reply arrives before the next round. */
  readonly statuses: ('up' | 'probed' | 'silent')[]
  /** For each open-call slot, the number of the call that opened its connection, or -1. */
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

/** Null for a server without a role, which a balancer may have among its targets. */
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
 * Returns the leader if the request needs it. Otherwise uses round robin among the nearest responsive servers. Replica
 * reads avoid the primary if possible.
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
  // The counter of a shared rate limit must stay on one server.
  return best[plan.counts ? 0 : driver.turn++ % best.length]!
}

export function connectionOf({ connections }: Driver, c: number): number {
  const slot = c % MAX_OPEN
  while (connections.length <= slot) connections.push(-1)
  if (connections[slot]! < 0) connections[slot] = c
  return connections[slot]!
}

/** A failed write may still take effect. On the same connection, the next write would make the protocol discard it. */
export function closeConnection({ connections }: Driver, c: number): void {
  if (c % MAX_OPEN < connections.length) connections[c % MAX_OPEN] = -1
}
