// A transaction's operations are sent once, so a participant that was down when they arrived never replies.

import type { NodeId } from '../../../src/kit/index.ts'
import { openSpans } from '../observer/truth.ts'
import type { Transaction } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { formatTime } from './damage.ts'
import { nodeName, type Site } from './siteState.ts'

export function explainLostRequest(site: Site, open: Transaction, view: PictureView): string | undefined {
  const { tx, parts, worked } = open
  const { workOrder, voteTimeoutUs } = site.settings
  if (site.state.pending > 0) return undefined
  const silent = parts.map((part) => part.site).filter((id) => !(id in worked))
  const loss = (workOrder === 'inOrder' ? silent.slice(0, 1) : silent)
    .filter(
      (id) => !view.inFlight.some(({ from, to, message }) => isAbout(message, tx) && [from, to].includes(id)),
    )
    .map((id) => describeLoss(site, tx, id, view))
    .find(Boolean)
  return (
    loss &&
    `${loss}. ${nodeName(site, site.node.id)} never resends it, so ${tx} waits out its ${voteTimeoutUs / 1_000_000} s timeout and aborts`
  )
}

/** For a transaction that has already timed out. */
export function describePastLoss(site: Site, tx: string, view: PictureView): string | undefined {
  const writers = view.truth.fates[tx]?.writers ?? []
  // The absence of locks at one writer is evidence only if the others took some.
  const [missed, ...others] = writers.filter((id) => !hasWorkedOn(tx, id, view))
  return missed === undefined || others.length > 0 ? undefined : describeLoss(site, tx, missed, view)
}

function describeLoss(site: Site, tx: string, id: NodeId, view: PictureView): string | undefined {
  if (hasWorkedOn(tx, id, view)) return undefined
  const { faults, truth, nowUs } = view
  const name = nodeName(site, id)
  const sinceUs = truth.fates[tx]?.sinceUs ?? nowUs
  const outage = faults.find(({ command }) => command.kind === 'crash' && command.node === id)
  if (outage !== undefined && outage.sinceUs <= sinceUs)
    return `${tx}’s request to ${name} was dropped while ${name} was down`
  // After a restart, only a crash that shortened the log is still known.
  const crash = truth.ledger.changes.findLast(
    ({ site: at, record, atUs }) => at === id && record === null && atUs <= sinceUs,
  )
  if (crash !== undefined && sinceUs - crash.atUs < site.settings.voteTimeoutUs)
    return `${tx}’s request to ${name} was dropped after ${name} crashed at ${formatTime(crash.atUs)}`
  return undefined
}

function hasWorkedOn(tx: string, id: NodeId, { truth, nodes }: PictureView): boolean {
  return (
    nodes.some((node) => node.id === id && node.process === 'participant' && node.memory?.tasks[tx]) ||
    truth.ledger.lostWork[id]?.tx === tx ||
    [...openSpans(truth, id), ...truth.past].some((span) => span.tx === tx && span.node === id)
  )
}

function isAbout(message: object, tx: string): boolean {
  return 'tx' in message && message.tx === tx
}
