// Explains why a transaction is about to abort or has just aborted: work lost in a crash, a lost message, or a lock
// conflict.

import { formatSeconds } from '../../../src/kit/index.ts'
import type { Span } from '../observer/truth.ts'
import { isSagaIn } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { describeLoss } from './lostRequests.ts'
import { findSetback } from './overview.ts'
import { ABORT_SHOWN_US } from './pinned.ts'
import { isLate } from './reasons.ts'
import { nodeName, nodeNames, type Site } from './siteState.ts'

export function explainAbort(site: Site, sites: readonly Site[], view: PictureView): string | undefined {
  if (isSagaIn(site.settings)) return undefined
  return (
    explainLostWork(site, view) ??
    explainAbandoned(site, sites, view) ??
    explainTimeout(site, view) ??
    explainLockTimeout(site, sites, view)
  )
}

function explainLostWork(site: Site, { truth, nowUs }: PictureView): string | undefined {
  const lost = truth.ledger.lostWork[site.node.id]
  return lost === undefined || nowUs - lost.atUs > ABORT_SHOWN_US
    ? undefined
    : `${nodeName(site, site.node.id)}’s crash erased its work on ${lost.tx}: it can recover a transaction only if its yes vote is on disk`
}

function explainAbandoned(site: Site, sites: readonly Site[], view: PictureView): string | undefined {
  const { id } = site.node
  const task = Object.values(site.state.tasks).find(
    ({ tx, phase, sinceUs, coordinator }) =>
      phase === 'worked' &&
      isLate(site, sinceUs) &&
      sites.some(({ node, isUp, state }) => node.id === coordinator && isUp && !(tx in state.deals)),
  )
  if (task === undefined || view.inFlight.some(({ to }) => to === id)) return undefined
  return `${nodeName(site, task.coordinator)} is no longer running ${task.tx}, but ${nodeName(site, id)} has not heard that, so it waits for prepare until its timeout`
}

/** The coordinator's recent requests that aborted for one of these reasons, newest first. */
function listAborted({ requests, state }: Site, ...whys: string[]) {
  return requests.flatMap((request) => state.requests[request] ?? []).filter(({ why }) => whys.includes(why))
}

function explainTimeout(site: Site, view: PictureView): string | undefined {
  if (!site.isUp || site.broken.impatient || site.settings.protocol === 'paxosCommit') return undefined
  const [aborted] = listAborted(site, 'noVote', 'tooSlow')
  const setback = aborted && findSetback(site, aborted.tx)
  if (setback === undefined || view.nowUs - setback.atUs > ABORT_SHOWN_US) return undefined
  const { tx, phase, silent, atUs } = setback
  const self = nodeName(site, site.node.id)
  const loss = describeLoss(site, tx, silent, view)
  if (loss !== undefined)
    return `${loss}. ${self} never resends it, so ${tx} timed out at ${formatSeconds(atUs)}`
  const [awaited, request] = phase === 'votes' ? ['vote', 'prepare'] : ['reply', 'the operations']
  return `${self} aborted ${tx} at ${formatSeconds(atUs)}: it had no ${awaited} from ${nodeNames(site, silent)} at the timeout, and never resends ${request}`
}

function explainLockTimeout(site: Site, sites: readonly Site[], view: PictureView): string | undefined {
  const { id } = site.node
  const { past, open } = view.truth
  const timedOut = sites.flatMap((each) => listAborted(each, 'lockTimeout')).map(({ tx }) => tx)
  if (timedOut.length === 0) return undefined
  const spans = [...past.filter(({ node }) => node === id), ...Object.values(open[id] ?? {}).flat()]
  const wait = spans.findLast(
    ({ tx, kind, fromUs, untilUs }) =>
      kind === 'waits' && timedOut.includes(tx) && untilUs - fromUs >= site.settings.lockTimeoutUs,
  )
  if (wait === undefined || view.nowUs - wait.untilUs > ABORT_SHOWN_US) return undefined
  // The recorded lock intervals do not say which rows were locked, so the blocker can be identified only if exactly one
  // transaction held locks.
  const [holder, ...others] = spans.filter((span) => span.kind === 'locks' && covers(span, wait.untilUs))
  if (holder === undefined || others.length > 0 || holder.tx === wait.tx) return undefined
  return `${wait.tx} timed out at ${formatSeconds(wait.untilUs)} waiting for a lock at ${nodeName(site, id)}: ${holder.tx} held it and had not finished`
}

function covers({ fromUs, untilUs }: Span, atUs: number): boolean {
  return fromUs <= atUs && (untilUs < 0 || untilUs > atUs)
}
