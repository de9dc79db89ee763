// Explains each unusual state of the lock server, a worker or the storage for as long as that state lasts.

import {
  canTalk,
  formatSeconds,
  isCut,
  milliseconds,
  type NodeId,
  pluralize,
} from '../../../src/kit/index.ts'
import { grantOf } from '../observer/truth.ts'
import type { PictureView } from '../system.ts'

type Node<P = string> = PictureView['nodes'][number] & { readonly process: P }

/** How long the explanation of an incident stays visible after the incident ends. */
const INCIDENT_SHOWN_US = 10_000_000
const DELAYS: readonly string[] = ['latency', 'slow', 'slowDisk', 'reorder', 'hold', 'loss']

export function findReason(node: PictureView['nodes'][number], view: PictureView): string | null {
  if (node.process === 'lock')
    return explainLock(node, view) ?? explainCounter(node, view) ?? explainUnusedLeases(view)
  if (node.process === 'worker') return explainWorker(node, view)
  return node.process === 'storage' ? explainStorage(node, view) : null
}

function explainLock({ id, memory, paused }: Node<'lock'>, view: PictureView): string | null {
  if (memory === null)
    return `${id} is the only lock server: while it is down, no lease is granted or renewed`
  if (paused) return `${id} is the only lock server: while it is paused, no lease is granted or renewed`
  if (memory.closedFor === 'restart')
    return `${id} forgot the holder in the crash, so it grants nothing until any old lease must have expired`
  const { lease } = memory
  if (lease === null || canTalk(view, id, lease.worker)) return null
  const holder = view.nodes.find((node) => node.id === lease.worker)!
  if (holder.up && !holder.paused && isCut(view, id, holder.id) && !isCut(view, holder.id, id))
    return `${id}’s replies to ${holder.id} are lost, but ${holder.id}’s requests arrive and extend its lease, so others wait`
  const until =
    view.broken.noTtl === true ? 'forever, because the lease has no TTL' : 'until the lease expires'
  return `${id} cannot tell whether ${lease.worker} is dead or slow, so others wait ${until}`
}

function explainCounter({ id, disk }: Node<'lock'>, view: PictureView): string | null {
  const { newestToken, reissuedToken } = view.truth
  const isFenced = view.settings.storage === 'tokens'
  if (disk.token < newestToken)
    return `${id}’s disk lost the token counter, which had reached ${newestToken}, so old tokens are issued again, one per grant`
  const grant = grantOf(view.truth, reissuedToken)
  if (grant === undefined || view.nowUs - grant.atUs > INCIDENT_SHOWN_US) return null
  const effect = isFenced
    ? 'The counter has caught up, so new tokens pass the fencing check'
    : 'The storage does not check tokens, so it rejected nothing'
  return `${id} lost its token counter and issued tokens up to ${reissuedToken} twice, which is unsafe. ${effect}`
}

/**
 * Explains leases that ended without a write. When messages are delayed, the lock can be granted repeatedly while no
 * job makes progress.
 */
function explainUnusedLeases(view: PictureView): string | null {
  const { ttlUs, checksClock, renews } = view.settings
  if (!checksClock || view.broken.countsFromAnswer === true || view.broken.noTtl === true) return null
  if (!view.faults.some(({ command }) => DELAYS.includes(command.kind))) return null
  const { grants } = view.truth
  const lastUsed = grants.findLastIndex(({ writes, refused }) => writes + refused > 0)
  const unused = grants.slice(lastUsed + 1).filter(({ end }) => end !== null).length
  if (unused === 0) return null
  return `${pluralize(unused, 'lease')} ended without a write. A worker counts the ${milliseconds(ttlUs)} ms from its request, and must get the grant and read the file${renews ? ', or renew,' : ''} in that time`
}

function explainWorker(node: Node<'worker'>, view: PictureView): string | null {
  const { id, memory } = node
  if (memory === null) return null
  const { held, phase } = memory
  if (
    held !== null &&
    !view.truth.inForce.some(({ worker, token }) => worker === id && token === held.token)
  ) {
    const isForgotten = view.truth.forgotten[id] === held.token
    const ended = isForgotten
      ? `The lock server lost ${id}’s lease with its disk`
      : `${id}’s lease is over at the lock server`
    return `${ended}, but ${id} ${phase === 'poised' ? 'will not check it again before it writes' : 'has not found out yet'}`
  }
  if (node.paused || phase === 'idle') return null
  const server = findNode(view, phase === 'asks' ? 'lock' : 'storage')
  const lock = findNode(view, 'lock')
  if (held !== null && lock !== undefined && !canTalk(view, id, lock))
    return `${id} cannot renew with ${lock}, but may use the lock until the lease expires on its own clock`
  if (server === undefined || canTalk(view, id, server)) return null
  if (phase === 'asks') return `${id} may not write without the lock, so it keeps asking ${server} for it`
  return view.settings.renews
    ? `${id} keeps renewing its lease while it waits for ${server}, which blocks other workers`
    : null
}

function findNode({ nodes }: PictureView, process: string): NodeId | undefined {
  return nodes.find((node) => node.process === process)?.id
}

/** Explains lost data or a request rejected by fencing. Data loss stays visible for the rest of the run. */
function explainStorage({ id }: Node<'storage'>, { truth, nowUs }: PictureView): string | null {
  const { lastOverwrite, lostByDisk, lastFenced } = truth
  if (lastOverwrite !== null) {
    const { worker, token, value, count } = lastOverwrite
    return `${id} accepted ${worker}’s write of ${value} (token ${token}), based on an old read. It overwrote ${pluralize(count, 'newer update')}`
  }
  if (lostByDisk > 0)
    return `${id}’s disk lost ${pluralize(lostByDisk, 'acknowledged write')}. It has no replica, and a lock does not protect against that`
  if (lastFenced === null || nowUs - lastFenced.atUs > INCIDENT_SHOWN_US) return null
  const { worker, token, newest, atUs } = lastFenced
  return `At ${formatSeconds(atUs)}, ${id} rejected ${worker}’s token ${token} because it had seen token ${newest}: fencing keeps lower tokens from overwriting newer data`
}
