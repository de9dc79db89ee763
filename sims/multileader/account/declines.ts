// Explains withdrawals that were declined for lack of funds.

import {
  type AccountEvent,
  type AccountView,
  type NodeId,
  nodesRunning,
  type Operation,
} from '../../../src/kit/index.ts'
import { cellOf, lowestBalance, replay } from '../protocol/resolution.ts'
import { formatMoney, formatTask } from '../protocol/text.ts'
import { BALANCE, hasSeen, type Vector } from '../protocol/writes.ts'
import type { System } from '../system.ts'
import { writesIn } from './writes.ts'

type View = AccountView<System>

/** The total of the deposits that a region would have had by `untilUs`, but for a fault. */
function sumMissedDeposits(region: NodeId, seen: Vector, untilUs: number, view: View): number {
  const missed = writesIn(view).filter((write) => {
    const { acceptedUs, unreachable } = view.truth.lineage[write.id]!
    const wasDue = acceptedUs + view.settings.latencyMaxUs < untilUs
    return write.op === 'deposit' && !hasSeen(seen, write) && wasDue && region in unreachable
  })
  return missed.reduce((total, { arg }) => total + Number(arg), 0)
}

/** Reports a decline that the deposits of the other regions would have avoided. */
export function describeAvoidableDecline(
  { change }: { readonly change: string },
  region: NodeId,
  view: View,
): AccountEvent | null {
  const { disk, memory } = nodesRunning(view.nodes, 'leader').find(({ id }) => id === region)!
  const request = Object.values(disk.executed)
    .flatMap(({ id, isOk }) => (isOk ? [] : view.history[id]!))
    .find(({ key, value }) => formatTask({ op: 'withdraw', key, arg: Number(value) }) === change)
  if (!request || view.truth.balance < Number(request.value)) return null
  const { counts } = view.truth.regions.find(({ id }) => id === region)!
  const missed = sumMissedDeposits(region, counts, view.nowUs, view)
  const balance = lowestBalance(cellOf(memory!.data, BALANCE).value)
  if (balance + missed < Number(request.value)) return null
  return {
    text: `${region} declined “${change}”, because its balance of ${formatMoney(balance)} lacked ${formatMoney(missed)} of deposits from other regions`,
    repeats: (count) =>
      `Missing deposits led to ${count === 1 ? 'another decline' : `${count} more declines`}`,
  }
}

export function describeDecline({ client, value, invokedUs }: Operation, view: View): string {
  const { nodes, settings, broken } = view
  const { region, seen } = nodesRunning(nodes, 'client').find(({ id }) => id === client)!.memory!
  const leaders = nodesRunning(nodes, 'leader')
  const { id, disk } =
    settings.withdrawals === 'home' ? leaders[0]! : leaders.find((node) => node.id === region)!
  const known = disk.log.filter((write) => hasSeen(seen, write))
  const balance = lowestBalance(cellOf(replay(known, settings.resolution, broken ?? {}), BALANCE).value)
  const isExact = balance < Number(value) && !broken?.appliesDuplicates
  const missed = sumMissedDeposits(id, seen, invokedUs, view)
  const gap =
    missed === 0 || Math.min(balance + missed, view.truth.balance) < Number(value)
      ? ''
      : `. It had missed ${formatMoney(missed)} of deposits that other regions could not deliver`
  return `Declined: the balance in ${id} was ${isExact ? formatMoney(balance) : 'too low'}${gap}`
}
