// The observer's annotations on the displayed replica logs. All cards use the same annotations, so that they can be
// compared.

import { assignHues, type Hue, LOG_WINDOW } from '../../../src/kit/index.ts'
import type { ReplicaMemo, Sighting } from '../observer/truth.ts'
import { epochAt } from '../protocol/log.ts'
import { replicasIn } from '../replicas.ts'
import type { PictureView } from '../system.ts'

const PINNED_US = 10_000_000

/**
 * Chooses the log index to keep visible. In order of priority: the first entry of a long uncommitted backlog, a
 * recently lost write, or a current or recently repaired divergence.
 */
export function choosePinned(view: PictureView): number | null {
  const { chief, committed, loss, divergence } = view.truth
  const length = replicasIn(view).find(({ id }) => id === chief)?.disk.log.length ?? 0
  const uncommitted = committed.length + 1
  const ifRecent = ({ index, atUs }: Sighting) => (index > 0 && view.nowUs - atUs <= PINNED_US ? index : null)
  return length - uncommitted >= LOG_WINDOW ? uncommitted : (ifRecent(loss) ?? ifRecent(divergence))
}

/**
 * Assigns hues to the visible epochs. If several epochs would share a hue, only the newest of those epochs gets the
 * hue.
 */
export function assignEpochHues(view: PictureView): (epoch: number) => Hue {
  const pinned = choosePinned(view) ?? 0
  const epochs = view.nodes.flatMap((node) => {
    if (node.process !== 'replica') return node.process === 'master' ? [node.disk.epoch] : []
    const { epoch, log } = node.disk
    return [epoch, epochAt(log, pinned), ...log.slice(-LOG_WINDOW).map((entry) => entry.epoch)]
  })
  return assignHues(epochs.sort((a, b) => b - a))
}

export function findCrash(id: string, view: PictureView | null): ReplicaMemo['crash'] {
  return view?.truth.replicas[view.nodes.findIndex((node) => node.id === id)]?.crash ?? null
}
