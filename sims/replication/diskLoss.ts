// Explains why a lost disk blocks a failover. The same text is used in the run's outcome and in "Why not?".

import { canKeepPrimary, countFenceReplies, fencedMembers, fenceRepliesNeeded } from './protocol/failover.ts'
import type { NodeView } from './system.ts'

/**
 * Explains that the failover is waiting for more fence replies because a disk was lost. Returns null if that is not the
 * case.
 */
export function explainBlockedFailover(nodes: readonly NodeView[]): string | null {
  const master = nodes.find((node) => node.process === 'master')
  const fenced = master?.memory?.change?.fenced
  if (master === undefined || fenced === undefined) return null
  const { base, isRecovering } = master.disk
  const members = base?.members ?? nodes.filter(({ process }) => process === 'replica').map(({ id }) => id)
  const awaited = members.find((id) => fenced[id] === undefined)
  if (awaited === undefined) return null
  const consequence = `so failover waits for ${awaited}, which may hold the only copy of an acknowledged write`
  if (isRecovering) return `${master.id} lost its record of the group, ${consequence}`
  if (
    base === null ||
    countFenceReplies(base, fenced) >= fenceRepliesNeeded(base) ||
    canKeepPrimary(base, master.memory!.change!)
  )
    return null
  const wiped = fencedMembers(base, fenced).find((id) => fenced[id]!.isWiped)
  return wiped === undefined ? null : `${wiped} lost its disk, ${consequence}`
}
