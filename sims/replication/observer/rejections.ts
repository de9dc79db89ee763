// Records why a request was rejected, because the cause may end before its client gives up.

import { hasLinkFault } from '../../../src/kit/index.ts'
import type { ClientMemory } from '../protocol/client.ts'
import type { Reply } from '../protocol/messages.ts'
import { configurationOf } from '../protocol/state.ts'
import type { NodeView, WorldView } from '../system.ts'
import { explainUnavailability } from '../unavailability.ts'
import type { ClientMemo, Truth } from './truth.ts'

/** Rejections keep arriving for this long after the failover manager has activated a new group. */
const SETTLING_US = 200_000

/** The cause can change while a rejection is in flight, so it is read when the replica sends it. */
export function watchRejections(
  { clients, groupChanges }: Truth,
  world: WorldView,
  { id: replica, disk, memory }: NodeView<'replica'>,
): void {
  if (world.faults.length === 0 || memory === null) return
  const isServing = configurationOf({ disk, memory }) !== null && memory.leaseUntilUs > world.nowUs
  if (isServing && !world.faults.some(({ command }) => command.kind === 'latency')) return
  for (const [i, { id }] of world.nodes.entries()) {
    const memo = clients[i]
    if (!memo || memo.operation < 0 || (isServing && !hasLinkFault(world, 'latency', replica, id))) continue
    const hasRejected = world.inFlight?.().some(({ from, to, sentUs, message }) => {
      const { status, hint } = message as Reply
      return from === replica && to === id && sentUs === world.nowUs && status !== 'OK' && hint === null
    })
    const { operation } = memo
    if (!hasRejected) continue
    const outage = explainUnavailability(world, world.history[operation]!, 'past')
    // The new primary's trouble does not explain why the former one rejected a request.
    const isDeposed =
      memory.leaseUntilUs <= world.nowUs &&
      groupChanges.failover?.members[0] === replica &&
      outage?.startsWith('the primary') &&
      !outage.includes(replica)
    memo.sentRejection = {
      operation,
      outage: isDeposed ? `the former primary, ${replica}, had no lease, and ${outage}` : outage,
    }
  }
}

export function recordRejection(
  { groupChanges: { pendingUs, failover, latest } }: Truth,
  world: WorldView,
  { operation, attempts }: ClientMemory,
  memo: ClientMemo,
): void {
  const earlier = memo.rejection?.operation === operation ? memo.rejection : null
  if (earlier?.attempt === attempts) return
  const isSettling = pendingUs !== undefined && world.nowUs - pendingUs < SETTLING_US
  const change =
    failover && failover.epoch === latest?.epoch
      ? `the failover from ${failover.members[0]}`
      : 'a reconfiguration'
  const sent = memo.sentRejection?.operation === operation ? memo.sentRejection : null
  memo.sentRejection = null
  const outage =
    sent?.outage ??
    explainUnavailability(world, world.history[operation]!, 'past') ??
    earlier?.outage ??
    (isSettling ? `${change} was just finishing` : null)
  const count = (earlier?.count ?? 0) + 1
  memo.rejection = {
    operation,
    attempt: attempts,
    count,
    outage,
    firstOutage: earlier?.firstOutage ?? outage,
    isFirstExplained: earlier?.isFirstExplained ?? outage !== null,
  }
}
