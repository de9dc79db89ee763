// Explains how a particular write was lost, or how a particular read came to be stale.

import {
  type AccountView,
  ALL_COPIES_LOST,
  haltedStatusOf,
  isLossy,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  pluralize,
  slownessText,
  type WrongOperation,
} from '../../../src/kit/index.ts'
import { idOf } from '../protocol/log.ts'
import { displayValue } from '../protocol/machine.ts'
import { hasSlowLink } from '../replicas.ts'
import type { ReplicationSystem } from '../system.ts'
import { findHolders, findWrite } from './requests.ts'

type View = AccountView<ReplicationSystem>

export function explainHarm(topic: string, row: number, view: View): string | null {
  const isRead = topic === 'staleReads'
  if (!isRead && topic !== 'lostWrites') return null
  const wrong = view.truth.wrong.filter(
    ({ incident, word }) => incident.row === row && (word === 'stale') === isRead,
  )
  if (wrong.length === 0) return null
  const then = { faults: view.faults.filter(({ sinceUs }) => sinceUs <= wrong[0]!.incident.atUs) }
  return isRead ? explainStaleRead(wrong[0]!, view, then) : explainLoss(wrong, view, then)
}

/** The active faults that had already begun at the time of the harm. */
type Earlier = Pick<View, 'faults'>

function explainLoss(losses: readonly WrongOperation[], view: View, { faults }: Earlier): string | null {
  const { word, incident, operation } = losses[0]!
  const lost = listNodes(losses.map(({ truth }) => truth))
  if (word === 'dropped')
    return `${lost} conflicted with a write that another replica had accepted, and lost.`
  if (incident.explanation === ALL_COPIES_LOST) {
    const liars = faults.flatMap(({ command }) => (command.kind === 'lyingDisk' ? [command.node] : []))
    const crashed = liars.filter((id) => haltedStatusOf({ faults }, id) === 'down')
    return crashed.length === 0 ? null : `${listNodes(crashed)} ignored fsync, so the crash erased ${lost}.`
  }
  const { chief, promotedUs } = view.truth
  if (promotedUs < 0 || promotedUs > incident.atUs) return null
  if (view.history[operation]!.completedRow === incident.row)
    return `${chief} had already taken over when a former primary’s acknowledgement of ${lost} arrived, and did not have that write.`
  const holders = new Set(
    losses.flatMap((each) => findHolders(view, findWrite(view.truth, each.operation)!.id)),
  )
  holders.delete(chief)
  const where = holders.size === 0 ? '' : `, which only ${listNodes([...holders].sort())} had`
  return `${chief} took over without ${lost}${where}.`
}

function explainStaleRead(
  { operation, truth: latest, incident }: WrongOperation,
  view: View,
  then: Earlier,
): string | null {
  const { client, key, result, level } = view.history[operation]!
  const { clients, chief, promotedUs } = view.truth
  const stale = clients.find((memo) => memo?.stale?.operation === operation)?.stale
  const value = result === null ? `no ${key}` : `${key}=${displayValue(result)}`
  if (
    view.truth.wrong.some(
      (each) => each.word === 'lost' && each.truth === value && each.incident.row < incident.row,
    )
  )
    return `${client} read ${value} from a replica that still had that lost write.`
  if (!stale) return null
  const { replica, cutOffFrom } = stale
  const now = latest === `${key}=null` ? `${key} had been deleted` : `the latest was ${latest}`
  const answer = `${replica} answered ${client} with ${value} from its own copy, while ${now}.`
  if (replica === chief)
    return view.truth.hasWrittenAlone
      ? `${answer} A replica that was cut off had accepted writes too.`
      : answer
  if (level === 'strong' && promotedUs >= 0 && view.settings.protocol !== 'chain')
    return `${answer} It still acted as primary after ${chief} had replaced it.`
  const cause = cutOffFrom
    ? `It was cut off from the primary, ${cutOffFrom}`
    : explainLag(replica, view, then)
  return cause === null ? answer : `${answer} ${cause}.`
}

function explainLag(replica: NodeId, view: View, then: Earlier): string | null {
  const { chief } = view.truth
  const { applyDelayUs, shipDelayUs } = view.settings
  if (hasSlowLink(then, chief, replica)) return `Writes reached it late over the slow link from ${chief}`
  const network = { ...then, settings: view.settings }
  if (slownessText(network, replica) !== null) return 'It was too slow to keep up'
  if (isLossy(network, chief, replica)) return 'The network was dropping replication messages'
  if (applyDelayUs > 0) return `Replicas apply each write ${milliseconds(applyDelayUs)} ms late`
  return shipDelayUs > 0 ? `The primary ships each write ${milliseconds(shipDelayUs)} ms late` : null
}

/** Describes the lost writes that reappear because they are in the log of the newly promoted `primary`, if any. */
export function describeRestored(primary: NodeId, { nodes, truth }: View): string | null {
  const { log } = nodesRunning(nodes, 'replica').find(({ id }) => id === primary)!.disk
  const restored = log.filter(
    (entry) => truth.writes[idOf(entry)]?.isLost && truth.writes[idOf(entry)]!.isAcknowledged,
  )
  const last = restored.at(-1)
  if (last === undefined) return null
  const name = last.op === 'write' ? `, up to ${last.key}=${displayValue(last.value)}` : ''
  return `its log came from an earlier primary and brought back ${pluralize(restored.length, 'lost write')}${name}`
}
