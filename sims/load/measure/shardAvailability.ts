// Says in one sentence whether a replicated shard can serve, and why not.

import { canTalk, haltedStatusOf, type Status, safe, stuck } from '../../../src/kit/index.ts'
import { countNeeded, leaderTitle, type ShardStatus } from '../model/databases/status.ts'
import type { WorldView } from '../system.ts'
import { latestLeader } from './databaseFindings.ts'
import type { Truth } from './observer/observer.ts'

type View = Pick<WorldView, 'nodes' | 'faults'> & { readonly truth: Truth }

export function describeShard(view: View, shard: ShardStatus): Status | null {
  const { name, plan, leader } = shard
  const { members, manager, settings } = plan
  const connected = Math.max(
    ...members.map((id) => members.filter((other) => canTalk(view, id, other)).length),
  )
  if (connected === 0) return null
  const needed = countNeeded(plan)
  if (connected < needed)
    return stuck(
      `Only ${connected} of ${members.length} nodes of ${name} can talk to each other, and it needs ${needed}${settings.strictSync ? ' for writes' : ''}`,
    )
  if (manager !== null && !members.some((id) => canTalk(view, id, manager))) {
    const cause = `${manager} is ${haltedStatusOf(view, manager) ?? 'unreachable'}`
    return settings.failsafe && leader !== null && (leader.memory!.term > 0 || connected === members.length)
      ? safe(`${name} keeps serving, but cannot fail over while ${cause}`)
      : stuck(
          `${name} cannot ${settings.leaseless ? 'appoint a primary' : 'renew its leases'}, because ${cause}`,
        )
  }
  const latest = leader ?? latestLeader(view, shard)
  if (plan.protocol === 'quorum' || latest === null) return null
  if (canTalk(view, latest.id, leader === null ? (manager ?? latest.id) : latest.id) && (leader ?? manager))
    return null
  return stuck(
    `${name} has no ${leaderTitle(plan)}${settings.failover === 'byHand' ? ', and failover is manual' : ''}`,
  )
}
