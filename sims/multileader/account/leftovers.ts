// Reports what a fault did to the regions' data that no client has noticed yet.

import {
  type AccountView,
  type Condition,
  faultsDuring,
  hasFault,
  joinWithAnd,
  mayStillArrive,
  milliseconds,
  type NodeId,
} from '../../../src/kit/index.ts'
import { hasSeen, regionOf, type Write } from '../protocol/writes.ts'
import type { System } from '../system.ts'
import { nameOf, nameWithRegion, writesIn } from './writes.ts'

type View = AccountView<System>

export function listLeftovers(view: View): readonly Condition[] {
  const erasures = view.faults.flatMap(({ command, sinceUs }) => {
    if (command.kind !== 'crash') return []
    const { node, loseDisk } = command
    if (!view.truth.regions.some(({ id, truncatedUs }) => id === node && truncatedUs >= sinceUs)) return []
    return loseDisk ? findWipedWrites(node, sinceUs, view) : findUnsyncedLog(node, sinceUs, view)
  })
  return [...erasures, ...findFutureWrite(view)]
}

/** Reports the log entries that an ignored fsync cost, even if other regions have copies. */
function findUnsyncedLog(node: NodeId, crashUs: number, view: View): readonly Condition[] {
  if (!hasFault(faultsDuring(view, crashUs), 'lyingDisk', node)) return []
  const text = `${node} lost log entries, because its disk had ignored fsync`
  return [{ topic: `erased ${node}`, tone: 'event', text }]
}

/** An unacknowledged write does not count as lost, so no harm tells of it. */
function findWipedWrites(node: NodeId, crashUs: number, view: View): readonly Condition[] {
  const { truth, history, nowUs } = view
  if (nowUs !== crashUs) return []
  const isCarried = ({ id }: Write) =>
    mayStillArrive(
      view,
      (message) => 'writes' in message && (message.writes as Write[]).some((each) => each.id === id),
    )
  const isWiped = (write: Write) =>
    regionOf(write) === node &&
    history[write.id]!.outcome !== 'ok' &&
    !truth.regions.some(({ counts }) => hasSeen(counts, write)) &&
    !hasFault(faultsDuring(view, truth.lineage[write.id]!.acceptedUs, crashUs - 1), 'crash', node) &&
    !isCarried(write)
  const names = writesIn(view).filter(isWiped).map(nameOf)
  const text = `The wipe destroyed the only copy of ${joinWithAnd(names)}, for which no client had an acknowledgement`
  return names.length === 0 ? [] : [{ topic: `wiped ${node}`, tone: 'event', text }]
}

/** Correcting a clock does not correct the timestamps that it has given out. */
function findFutureWrite({ settings, faults, truth, nowUs, disturbedUs }: View): readonly Condition[] {
  if (settings.resolution !== 'wallClock' || nowUs !== disturbedUs) return []
  if (faults.some(({ command }) => command.kind === 'clock')) return []
  const [write] = truth.regions
    .flatMap(({ held }) => Object.values(held).flat())
    .filter(({ wallUs }) => wallUs > nowUs)
    .sort((a, b) => b.wallUs - a.wallUs)
  if (write === undefined) return []
  const text = `${nameWithRegion(write)} kept its timestamp from the future, so it outranked any new write to its key until ${milliseconds(write.wallUs)} ms`
  return [{ topic: 'future', tone: 'event', text }]
}
