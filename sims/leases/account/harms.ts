// Explains lost updates and violated guarantees, and what became of a job whose client gave up.

import { type AccountView, nodesRunning, type Operation } from '../../../src/kit/index.ts'
import type { LeasesSystem } from '../system.ts'

type View = AccountView<LeasesSystem>

export function explainHarm(topic: string, row: number, view: View): string | null {
  switch (topic) {
    case 'lostWrites':
    case 'noLostWrite':
      return explainDiskLoss(view, row) ?? explainOverwrite(view, row)
    case 'noLostUpdate':
    case 'noStaleWrite':
      return explainOverwrite(view, row)
    case 'tokenStays':
      return 'The storage forgot its newest token in the crash, so it can no longer reject an older holder.'
    case 'tokensGrow':
      return 'The lock server lost its latest token number in a crash, so it issued an old number again.'
    case 'oneLease':
      return Object.keys(view.truth.forgotten).length > 0
        ? 'The lock server forgot the lease in a crash and granted the lock without waiting for it to expire.'
        : null
    default:
      return null
  }
}

function explainDiskLoss({ truth, faults, nodes }: View, row: number): string | null {
  if (!truth.ledger.truncations.some((each) => each.row === row)) return null
  const { id } = nodesRunning(nodes, 'storage')[0]!
  return faults.some(({ command }) => command.kind === 'lyingDisk' && command.node === id)
    ? 'The storage’s disk had ignored fsync, so the crash erased writes that were already acknowledged.'
    : 'The storage’s disk held the only copy of these writes, and they did not survive the crash.'
}

function explainOverwrite({ truth }: View, row: number): string | null {
  const { versions } = truth.ledger
  const at = versions.findIndex((each) => each.row === row)
  const [previous, write] = [versions[at - 1]?.entry, versions[at]?.entry]
  if (previous === undefined || write === undefined || write.base >= versions[at]!.position - 1) return null
  const { worker, token, value } = write
  if (previous.worker === worker && previous.token === token)
    return `The storage applied a duplicate of ${worker}’s write, which was based on an outdated value.`
  const lease = token < previous.token ? `, although its token ${token} was stale` : ''
  return `${worker} wrote ${value} based on an earlier read${lease}. That overwrote ${previous.value}, which ${previous.worker} had written since.`
}

export function resolveJob({ id, client, value }: Operation, { truth, nodes }: View): string | null {
  const { disk } = nodesRunning(nodes, 'storage')[0]!
  const job = truth.ledger.jobNumbers[id]!
  const writes = disk.log.filter((entry) => entry.client === client && entry.n === job)
  const count = new Set(writes.map(({ k }) => k)).size
  if (count >= Number(value)) return `took effect: ${writes.at(-1)!.worker} completed its writes`
  // The storage ignores a job's writes once it has seen a later job from the same client.
  if ((disk.last[client]?.n ?? 0) <= job || truth.ledger.truncations.length > 0) return null
  return count === 0
    ? 'never took effect: none of its writes was stored'
    : `took effect only in part: the storage has ${count} of its ${value} writes`
}
