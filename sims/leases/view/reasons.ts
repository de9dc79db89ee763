// The rule behind each unusual state of the lock server, a worker or the storage, for as long as that state lasts.

import { canTalk, counted, type NodeId } from '../../../src/kit/index.ts'
import { settingsOf } from '../settings.ts'
import type { PictureView } from '../system.ts'

type Node<P = string> = PictureView['nodes'][number] & { readonly process: P }

/** A reset token counter stays explained for this many grants after it has caught up. */
const GRANTS_AFTER_RESET = 4

export function findReason(node: PictureView['nodes'][number], view: PictureView): string | null {
  if (node.process === 'lock') return explainLock(node, view) ?? explainCounter(node, view)
  if (node.process === 'worker') return explainWorker(node, view)
  return node.process === 'storage' ? explainStorage(node, view) : null
}

function explainLock({ id, memory }: Node<'lock'>, view: PictureView): string | null {
  if (memory === null)
    return `${id} is the only lock server: while it is down, no lease is granted or renewed`
  if (memory.closedFor === 'restart')
    return `${id} forgot the holder in the crash, so it grants nothing until any old lease must have expired`
  const { lease } = memory
  if (lease === null || canTalk(view, id, lease.worker)) return null
  const until =
    view.broken.noTtl === true ? 'forever, because the lease has no TTL' : 'until the lease expires'
  return `${id} cannot tell whether ${lease.worker} is dead or slow, so others wait ${until}`
}

function explainCounter({ id, disk }: Node<'lock'>, view: PictureView): string | null {
  const { newestToken, reissuedToken } = view.truth
  const isFenced = settingsOf(view).storage === 'tokens'
  if (disk.token < newestToken)
    return `${id}’s disk lost the token counter, which had reached ${newestToken}, so old tokens are issued again, one per grant`
  if (!isFenced || reissuedToken === 0 || disk.token >= reissuedToken + GRANTS_AFTER_RESET) return null
  return `${id}’s reset counter has climbed back to ${reissuedToken}, so its tokens pass the fencing check again`
}

function explainWorker(node: Node<'worker'>, view: PictureView): string | null {
  const { id, memory } = node
  if (memory === null) return null
  const { held, phase } = memory
  if (held !== null && !view.truth.inForce.some(({ worker, token }) => worker === id && token === held.token))
    return phase === 'poised'
      ? `${id}’s lease is over, but ${id} will not check it again before it writes`
      : `${id}’s lease is over at the lock server, but ${id} has not found out yet`
  if (node.paused || phase === 'idle') return null
  const server = findNode(view, phase === 'asks' ? 'lock' : 'storage')
  if (server === undefined || canTalk(view, id, server)) return null
  if (phase === 'asks') return `${id} may not write without the lock, so it keeps retrying ${server}`
  const isRenewing = settingsOf(view).renews && canTalk(view, id, findNode(view, 'lock')!)
  return isRenewing
    ? `${id} keeps renewing its lease while it waits for ${server}, which blocks other workers`
    : null
}

function findNode({ nodes }: PictureView, process: string): NodeId | undefined {
  return nodes.find((node) => node.process === process)?.id
}

/** Lost data stays explained for the rest of the run. */
function explainStorage({ id }: Node<'storage'>, { truth }: PictureView): string | null {
  const { lastOverwrite, lostByDisk } = truth
  if (lastOverwrite !== null) {
    const { worker, token, value, count } = lastOverwrite
    return `${id} accepted ${worker}’s write of ${value} (token ${token}), based on an old read. It overwrote ${counted(count, 'newer update')}`
  }
  if (lostByDisk === 0) return null
  return `${id}’s disk lost ${counted(lostByDisk, 'acknowledged write')}, with no replica. Workers go on from the value they last read`
}
