// Finds the acknowledged records that the newest leader of their partition does not have.

import * as kit from '../../../src/kit/index.ts'
import { PARTITIONS, type Partition, type System } from '../system.ts'
import type { TrueLog, Truth } from './truth.ts'

export interface Check {
  readonly truth: Truth
  readonly world: kit.WorldView<System>
  readonly report: kit.Report<System>
}

const EXPLANATIONS: Readonly<Record<string, string>> = {
  none: 'With acks=0, a producer never learns whether a record arrived.',
  leader: 'With acks=1, the leader acknowledges before any follower has the record.',
}

export const acksOf = ({ acks }: Truth, id: number): string => acks.findLast(({ from }) => from <= id)!.acks

export function checkAcknowledgments(check: Check): void {
  const {
    truth,
    world: {
      history,
      settings: { acks },
    },
  } = check
  if (truth.acks.at(-1)?.acks !== acks) truth.acks.push({ from: truth.seen, acks })
  while (truth.seen < history.length) truth.open.push(truth.seen++)
  if (truth.open.length > 0) truth.open = truth.open.filter((id) => !settle(check, history[id]!))
}

function settle(check: Check, { id, client, outcome, abandonedUs, result }: kit.Operation): boolean {
  const { truth, world } = check
  if (outcome !== 'ok') return outcome !== 'pending' || abandonedUs !== undefined
  const flight =
    acksOf(truth, id) === 'none' &&
    world.inFlight!().find(({ message }) => 'id' in message && message.id === id)
  if (flight) {
    truth.destinations[id] = flight.to
    return false
  }
  const log = truth.logs[String(result)]!
  if (log.ids.lastIndexOf(id) < 0) {
    const known = kit.nodeNamed(world, client, 'client').memory?.states[result as Partition]
    recordLoss(check, id, log, truth.destinations[id] ?? known?.leader ?? null)
  }
  delete truth.destinations[id]
  return true
}

export function recordLoss(
  { truth, world, report }: Check,
  id: number,
  log: TrueLog,
  sentTo: kit.NodeId | null,
): void {
  if (truth.wrong.some(({ operation }) => operation === id)) return
  const { key, value } = world.history[id]!
  const explanation =
    EXPLANATIONS[acksOf(truth, id)] ??
    (log.isUnclean ? 'Unclean election trades committed records for availability.' : null)
  truth.wrong.push({
    operation: id,
    word: 'lost',
    incident: { row: world.row, atUs: world.nowUs, explanation },
    sentTo,
    isUnconfirmed: acksOf(truth, id) === 'none',
    copies: kit
      .nodesRunning(world.nodes, 'broker')
      .filter(({ disk }) => PARTITIONS.some((each) => disk[each].findLast((entry) => entry.id === id)))
      .length,
    takeover: log.takeover && { ...log.takeover },
  })
  report.note('lost', `${key}=${value}`, log.leader)
  if (explanation === null) report.violate('noLostWrite', `${key}=${value}`, log.leader)
}
