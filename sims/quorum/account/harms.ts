// Explains how a particular write was lost, or how a particular read came to be stale.

import { type AccountView, listNodes, type WrongOperation } from '../../../src/kit/index.ts'
import { isBefore, putOf, type WriteRecord } from '../observer/truth.ts'
import { compareByStamp, valueText } from '../protocol/versions.ts'
import type { QuorumSystem } from '../system.ts'

type View = AccountView<QuorumSystem>

export function explainHarm(topic: string, row: number, view: View): string | null {
  const isRead = topic === 'staleReads'
  if (!isRead && topic !== 'lostWrites') return null
  const wrong = view.truth.wrong.find(
    ({ incident, word }) => incident.row === row && (word !== 'lost') === isRead,
  )
  if (wrong === undefined) return null
  return isRead ? explainStaleRead(wrong, view) : explainLoss(wrong, view)
}

function nameOf({ key, version }: WriteRecord): string {
  return `${key}=${valueText(version.value)}`
}

function describeCopies(put: WriteRecord): string {
  const only = put.heldAt.length < put.copies ? 'only ' : ''
  const where = put.heldAt.length === 0 ? 'no replica had it yet' : `${only}${listNodes(put.heldAt)} had it`
  return `${nameOf(put)} was acknowledged while ${where}`
}

function explainStaleRead(wrong: WrongOperation, view: View): string | null {
  const { truth, history, settings } = view
  const { client, invokedRow } = history[wrong.operation]!
  const missed = truth.puts.findLast(
    (put) => nameOf(put) === wrong.truth && put.ackedRow >= 0 && put.ackedRow < invokedRow,
  )
  if (missed === undefined) return null
  const [version] = truth.shown.findLast(({ operation }) => operation === wrong.operation)?.versions ?? []
  const returned = version && putOf(truth, version)
  if (returned && settings.conflicts === 'lww') {
    const result = `${client} read ${nameOf(returned)}`
    if (compareByStamp(version, missed.version) > 0) {
      const inversion = explainInversion(missed, returned, view)
      return inversion && `${result} after ${nameOf(missed)} was acknowledged. ${inversion}`
    }
    if (isBefore(missed, returned))
      return `${result} from replicas that did not have ${nameOf(missed)}. Last write wins ranks ${nameOf(missed)} higher although it was written earlier, so this read counts as stale.`
  }
  const read = `The replicas that answered ${client}’s read`
  return missed.heldAt.length < missed.copies
    ? `${describeCopies(missed)}. ${read} did not have it.`
    : `${read} no longer had ${nameOf(missed)}.`
}

function explainLoss(wrong: WrongOperation, view: View): string | null {
  const { puts } = view.truth
  const lost = puts.findLast(({ operation }) => operation === wrong.operation)
  if (lost === undefined) return null
  const winner = puts.findLast(
    (put) => wrong.truth.startsWith(`${nameOf(put)} `) && compareByStamp(put.version, lost.version) > 0,
  )
  if (winner === undefined) return lost.heldAt.length < lost.copies ? `${describeCopies(lost)}.` : null
  if (isBefore(winner, lost)) return explainInversion(lost, winner, view)
  return `${describeCopies(lost)}. ${nameOf(winner)} overwrote it, although its writer had never seen ${nameOf(lost)}.`
}

/** Explains why last write wins ranked a write below one that was not written after it. */
function explainInversion(loser: WriteRecord, winner: WriteRecord, { broken, history }: View): string | null {
  if (!isBefore(winner, loser)) return null
  const result = `${nameOf(loser)} ranked below the older ${nameOf(winner)}`
  if (broken?.trustsClock) return `${result}, because the coordinators’ clocks disagreed.`
  const { client } = history[loser.operation]!
  return `${result}: ${client} took its version number from replicas that did not have ${nameOf(winner)}.`
}
