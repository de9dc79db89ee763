// Why a read model is stale or wrong, and why the writer lacks events, for as long as that lasts.

import { canTalk, counted } from '../../../src/kit/index.ts'
import { flawsNow } from '../observer/modelChecks.ts'
import { isAtStop } from '../state.ts'
import type { PictureView } from '../system.ts'
import type { Projector } from './lag.ts'

type Writer = PictureView['nodes'][number] & { readonly process: 'writer' }

export function explainWriter({ id, up }: Writer, { truth }: PictureView): string | null {
  if (truth.lostAfterAck > 0)
    return `${id}’s disk lost ${counted(truth.lostAfterAck, 'acknowledged event')}. The log has no replica, and their numbers are reused`
  return up ? null : `${id} is the only writer and has no failover, so commands time out until it restarts`
}

export function explainProjector(node: Projector, view: PictureView, logLength: number): string | null {
  return explainDamage(node, view, logLength) ?? explainLag(node, view, logLength)
}

function explainDamage(
  { id, disk, memory }: Projector,
  { truth }: PictureView,
  logLength: number,
): string | null {
  const { sawBefore, sawAfter, sawBlind, hasOrphans } = truth.models[id]!
  const { lost, firstLost, twice, firstTwice } = flawsNow(disk, memory)
  if (hasOrphans)
    return disk.offset > logLength
      ? `${id} waits for #${disk.offset + 1}, so it misses the new events that reuse the numbers up to ${disk.offset}`
      : `${id} applied events that the log has lost, in place of the new ones. Only a rebuild corrects it`
  if (lost > 0 && sawBefore)
    return `${id} committed its offset before applying #${firstLost}, then crashed. A restart resumes after the offset`
  if (twice > 0 && sawAfter && sawBlind)
    return `${id} applied #${firstTwice} but crashed before committing its offset, so it fetched and applied it again`
  return null
}

function explainLag(
  { id, disk, memory, paused }: Projector,
  view: PictureView,
  logLength: number,
): string | null {
  if (memory === null || paused || disk.model.upTo >= logLength) return null
  if (isAtStop(disk)) return `${id} has stopped following the log but still answers reads, so they are stale`
  const writer = view.nodes.find(({ process }) => process === 'writer')!.id
  if (canTalk(view, id, writer)) return null
  return `${id} cannot fetch new events from ${writer}. It keeps retrying, and answers reads from its stale copy`
}
