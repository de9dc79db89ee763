// What the observer adds to a replica's card: which values are stale or lost, and what other replicas lack.

import { counted } from '../../../src/kit/index.ts'
import { type Entry, idOf } from '../log.ts'
import { isLost, latestTold, type Truth, versionNumber } from '../observer/truth.ts'
import { chiefOf, type Replica, replicasIn } from '../replicas.ts'
import type { PictureView } from '../system.ts'
import { shortEntryText } from './logTable.ts'

/** How long a new primary's card names a write that the failover lost. The old primary soon discards its copy. */
const LOSS_SHOWN_US = 5_000_000
/** The status line names only entries that the card shows. */
const RECENT_ENTRIES = 4

/** Lost in a failover, or discarded by conflict resolution. */
export function isGone(truth: Truth, id: string): boolean {
  return isLost(truth, id) || truth.writes[id]?.isDropped === true
}

/** `id` names the write that a read of the key would return. */
export function judgeValue(truth: Truth, key: string, id: string): 'lost' | 'stale' | undefined {
  if (isGone(truth, id)) return 'lost'
  return versionNumber(truth, key, id) < latestTold(truth, key) ? 'stale' : undefined
}

export function isReplaced({ disk }: Replica, view: PictureView): boolean {
  return replicasIn(view).some(
    (other) => other.memory?.isActive && other.memory.configuration!.epoch > disk.epoch,
  )
}

/** The acknowledged writes at the end of its log that no other replica has: "x=5", or "writes" for several. */
export function describeSoleCopies(node: Replica, view: PictureView): string | null {
  const others = replicasIn(view).filter(({ id }) => id !== node.id)
  const isSoleCopy = (entry: Entry, i: number) =>
    view.truth.writes[idOf(entry)]?.isAcknowledged === true &&
    others.every(({ disk }) => disk.log[i]?.epoch !== entry.epoch)
  const { log } = node.disk
  const start = Math.max(0, log.length - RECENT_ENTRIES)
  const sole = log.slice(start).filter((entry, i) => isSoleCopy(entry, start + i))
  if (sole.length === 0) return null
  return sole.length === 1 ? shortEntryText(sole[0]!) : 'writes'
}

/** On the replica that holds a lost write, and on the primary that lacks it. */
export function describeLoss(node: Replica, view: PictureView): string | null {
  const { truth, nowUs } = view
  const held = node.disk.log.slice(-RECENT_ENTRIES).findLast((entry) => {
    const known = truth.writes[idOf(entry)]
    return known?.isLost && known.isAcknowledged
  })
  if (held !== undefined) return `acked ${shortEntryText(held)} is lost: not on ${truth.chief}`
  if (node.id !== truth.chief || node.memory === null) return null
  const loss = truth.wrong.findLast(({ word }) => word === 'lost' || word === 'dropped')
  if (loss === undefined || nowUs - loss.incident.atUs > LOSS_SHOWN_US) return null
  return loss.word === 'lost'
    ? `took over without acked ${loss.truth}`
    : `last write wins dropped ${loss.truth}`
}

export function describeLag({ disk }: Replica, view: PictureView): string | null {
  const chief = chiefOf(replicasIn(view))
  const missing = chief === null ? 0 : chief.memory.commitIndex - disk.log.length
  return missing > 0 ? `has not received ${counted(missing, 'write')}` : null
}
