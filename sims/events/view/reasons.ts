// Explains why a read model is stale or wrong, or why the writer lacks events. An explanation is shown for as long as
// the condition lasts.

import { canTalk, pluralize, unavailabilityReason } from '../../../src/kit/index.ts'
import { whyMayDouble, whyMayLose } from '../guaranteeLimits.ts'
import { flawsNow } from '../observer/modelChecks.ts'
import { isAtStop } from '../protocol/state.ts'
import type { Level } from '../settings.ts'
import type { PictureView } from '../system.ts'
import type { Projector } from './lag.ts'

type Writer = PictureView['nodes'][number] & { readonly process: 'writer' }

const EFFECT_ON_READS: Readonly<Record<Level, string>> = {
  model: 'It still answers reads, from its stale copy',
  own: 'A read waits if this copy lacks the client’s own write',
  writer: 'Reads go to the writer, so they are not stale',
}

export function explainWriter({ id, up, paused }: Writer, view: PictureView): string | null {
  const { truth } = view
  if (truth.lostAfterAck > 0)
    return `${id}’s disk lost ${pluralize(truth.lostAfterAck, 'acknowledged event')}. The log has no replica, and their numbers are reused`
  if (up && !paused) return null
  const reads =
    view.settings.reads === 'writer'
      ? 'Reads go to it too'
      : 'Reads go to the read models, which do not need it'
  return `${id} is the only writer and has no failover, so commands get no reply while it is ${unavailabilityReason(view, id)}. ${reads}`
}

export function explainProjector(node: Projector, view: PictureView, logLength: number): string | null {
  return (
    explainDamage(node, view, logLength) ?? explainHalted(node, view) ?? explainLag(node, view, logLength)
  )
}

function explainHalted({ id, up, paused }: Projector, view: PictureView): string | null {
  if (up && !paused) return null
  const resume = paused
    ? 'catch up from the log'
    : whyMayLose(view.settings) || whyMayDouble(view.settings)
      ? 'resume after its committed offset'
      : 'resume after its committed offset, and apply each event exactly once'
  return `Commands do not wait for read models. The log keeps every event, so ${id} will ${resume}`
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
  const isReachable = view.nodes.some((each) => each.process === 'client' && canTalk(view, each.id, id))
  const reads =
    isReachable || view.settings.reads === 'writer'
      ? EFFECT_ON_READS[view.settings.reads]
      : 'No client can reach it'
  if (isAtStop(disk)) return `${id} has stopped following the log. ${reads}`
  const writer = view.nodes.find(({ process }) => process === 'writer')!.id
  if (canTalk(view, id, writer)) return null
  return `${id} cannot fetch new events from ${writer}, and keeps retrying. ${reads}`
}
