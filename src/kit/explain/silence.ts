// Explains a missing reply when both nodes are running and connected.

import type { NodeId } from '../../engine/process.ts'
import type { PictureView } from '../system/sim.ts'

type View = Pick<PictureView, 'faults' | 'settings'>

export function isSlow({ faults }: Pick<View, 'faults'>, id: NodeId): boolean {
  return faults.some(({ command }) => command.kind === 'slow' && command.node === id)
}

export function isLossy({ faults, settings }: View): boolean {
  return Number(settings.lossProbability) > 0 || faults.some(({ command }) => command.kind === 'loss')
}

/** Explains a request that the server has not processed yet. Null unless the server is slow. */
export function explainTransit(view: View, client: NodeId, server: NodeId): string | null {
  return isSlow(view, server) ? `${server} is slow and has not processed ${client}’s request yet` : null
}

/** Explains a missing reply when no message between the two nodes is in flight. */
export function explainSilence(view: View, client: NodeId, server: NodeId): string {
  const messages = `${client}’s request to ${server}, or the answer,`
  if (isLossy(view)) return `${messages} was lost in the network`
  const slow = [server, client].find((id) => isSlow(view, id))
  return slow === undefined
    ? `${messages} was dropped by an earlier crash or network fault`
    : `${messages} is queued at ${slow}, which is slow`
}
