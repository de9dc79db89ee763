// A replica's card: its role and epoch, the end of its log, the data that a read would return, and its lease.

import {
  counterPart,
  type DrawnNode,
  describeUnsynced,
  type Hue,
  hueOf,
  logPart,
  type NodePart,
  nodeValue,
  type PartValue,
  PLAIN_NODE,
  queuePart,
  timerPart,
} from '../../../src/kit/index.ts'
import { localValueOf } from '../protocol/apply.ts'
import { entryAt, idOf } from '../protocol/log.ts'
import { configurationOf } from '../protocol/state.ts'
import { type ReplicaRole, replicaRoleIn } from '../protocol/views.ts'
import { isLeaseExpired, type LiveReplica, type Replica, replicasIn } from '../replicas.ts'
import type { PictureView } from '../system.ts'
import { valueText } from './keyPictures.ts'
import { assignEpochHues, choosePinned, findCrash } from './logMarks.ts'
import { entryText, shortEntryText } from './logTable.ts'
import { describeStatus, type Rules } from './replicaStatus.ts'
import { countLosses, describeLoss, isGone, isReplaced, judgeValue } from './verdicts.ts'

const MAX_LOCAL_WRITES = 4
const MAX_ITEM_LENGTH = 20

const LETTERS: Readonly<Record<ReplicaRole, string>> = {
  primary: 'P',
  backup: 'R',
  head: 'H',
  middle: 'M',
  tail: 'T',
  spare: 'S',
}

/** Draws a replica's card. `observed` is null when the card may show only what the replica itself knows. */
export function drawReplica(node: Replica, rules: Rules, observed: PictureView | null): DrawnNode {
  const { reads, applyDelayUs, whenCutOff } = rules.settings
  const hueFor = observed === null ? hueOf : assignEpochHues(observed)
  const [log, data] = [drawLog(node, observed, hueFor), dataItems(node, observed)]
  // Compact cards show only their first part. If replicas serve reads, put the data first, because it matters more than
  // the log.
  const isDataFirst = reads === 'anywhere' || applyDelayUs > 0 || whenCutOff === 'answer'
  const parts = [log, queuePart('applied', 1, data)]
  const detail = describeStatus(node, rules, observed)
  return {
    ...PLAIN_NODE,
    ...drawRole(node, observed),
    hue: hueFor(node.disk.epoch),
    headline: counterPart('epoch', node.disk.epoch),
    parts: [
      ...(isDataFirst ? parts.reverse() : parts),
      ...(whenCutOff === 'answer' ? [drawLocalWrites(node, observed)] : []),
      drawLease(node),
    ],
    ...nodeValue(data[0] && { key: data[0].key, text: data[0].value }),
    detail,
    isBroken:
      observed !== null &&
      detail !== null &&
      [describeLoss(node, observed), countLosses(observed)].includes(detail),
  }
}

function drawRole(
  node: Replica,
  observed: PictureView | null,
): Pick<DrawnNode, 'glyph' | 'letter' | 'role' | 'caption'> {
  const { disk, memory } = node
  if (memory === null) return { glyph: 'follower', letter: 'R', role: 'crashed', caption: 'crashed' }
  const live = { disk, memory }
  if (configurationOf(live) === null) {
    const role = memory.bootEpoch === disk.epoch ? 'starting' : 'fenced'
    return { glyph: 'candidate', letter: 'R', role, caption: `${role}, epoch ${disk.epoch}` }
  }
  const place = replicaRoleIn(live, node)
  const isFirst = place === 'primary' || place === 'head'
  const isOld = isFirst && observed !== null && isReplaced(node, observed)
  const role = `${isOld ? 'old ' : ''}${place === 'backup' ? 'replica' : place}`
  const drawn = { letter: LETTERS[place], role }
  if (isLeaseExpired(node) && place !== 'spare')
    return { ...drawn, glyph: 'candidate', caption: `${role}, no lease` }
  if (isFirst && !memory.isActive) return { ...drawn, glyph: 'candidate', caption: `${role}, not ready` }
  return { ...drawn, glyph: isFirst ? 'leader' : 'follower', caption: `${role}, epoch ${disk.epoch}` }
}

/**
 * Whether this replica's log is merely behind: the primary has the longest log, and this log has not diverged from it.
 */
function isOnlyBehind({ disk: { log } }: Replica, longest: number, view: PictureView): boolean {
  const primaryLog = replicasIn(view).find(({ id }) => id === view.truth.chief)?.disk.log
  return primaryLog?.length === longest && primaryLog[log.length - 1]?.epoch === log.at(-1)?.epoch
}

/**
 * Draws the replica's log. The applied index is held in memory, so a crashed replica's entries are drawn as neither
 * applied nor pending.
 */
function drawLog(node: Replica, observed: PictureView | null, hueFor: (epoch: number) => Hue): NodePart {
  const { disk, memory, syncedLengths } = node
  const lengths = (observed === null ? [node] : replicasIn(observed)).map((each) => each.disk.log.length)
  const longest = Math.max(...lengths)
  const isGapShown = observed !== null && isOnlyBehind(node, longest, observed)
  const pinned = observed && choosePinned(observed)
  const unsynced = describeUnsynced(findCrash(node.id, observed), disk.log.length, shortEntryText)
  return logPart(
    'log',
    { first: 1, last: disk.log.length, longest, isGapShown, pinned, unsynced },
    (index) => {
      const entry = entryAt(disk.log, index)
      return {
        text: shortEntryText(entry),
        tag: `e${entry.epoch}`,
        hue: hueFor(entry.epoch),
        ...(memory !== null && { state: index <= memory.machine.applied ? 'committed' : 'pending' }),
        ...(observed !== null && isGone(observed.truth, idOf(entry)) && { state: 'lost' }),
        isVolatile: index > (syncedLengths.log ?? 0),
      }
    },
  )
}

/**
 * Draws the lease timer. A paused replica's lease is shown as expired as soon as the expiry time passes, even though
 * the replica's timer has not fired.
 */
function drawLease(node: Replica): NodePart {
  const hadLease = node.memory !== null && node.memory.leaseUntilUs >= 0
  return timerPart('lease', isLeaseExpired(node) ? null : node.timers.lease, hadLease ? 'expired' : 'none')
}

interface DataItem extends PartValue {
  readonly key: string
  readonly value: string
}

/**
 * The replica's key-value pairs, with stale and lost values first. A key that is missing from the replica also counts
 * as stale.
 */
function dataItems(node: Replica, observed: PictureView | null): DataItem[] {
  if (node.memory === null) return []
  const own = [...Object.keys(node.memory.machine.cells), ...node.disk.alone.map(({ key }) => key)]
  const keys = [...new Set([...own, ...Object.keys(observed?.truth.versions ?? {})])].sort()
  const items = keys.flatMap((key): DataItem[] => {
    const { value, version } = localValueOf(node as LiveReplica, key)
    const state = observed === null ? undefined : judgeValue(observed.truth, key, version)
    if (value === null && state === undefined) return []
    const text = value === null ? `no ${key}` : `${key}=${valueText(value)}`
    const fitting = text.length > MAX_ITEM_LENGTH ? valueText(value) : text
    return [{ key, value: valueText(value), text: fitting, state: state ?? 'committed' }]
  })
  return items.sort((a, b) => Number(a.state === 'committed') - Number(b.state === 'committed'))
}

/**
 * Draws the writes that the replica accepted without a lease. They stay outside the log until the primary has merged
 * them.
 */
function drawLocalWrites({ disk, syncedLengths }: Replica, observed: PictureView | null): NodePart {
  const start = Math.max(0, disk.alone.length - MAX_LOCAL_WRITES)
  const items = disk.alone.slice(start).map(
    (write, i): PartValue => ({
      text: entryText(write),
      isVolatile: start + i >= (syncedLengths.alone ?? 0),
      ...(observed !== null && isGone(observed.truth, idOf(write)) && { state: 'lost' }),
    }),
  )
  return { ...queuePart('local writes', 1, items.reverse()), total: disk.alone.length }
}
