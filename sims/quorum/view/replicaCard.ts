// A node's card: the versions on its disk, the hints that it holds, and the request that it coordinates.

import {
  type DrawnNode,
  hueOf,
  milliseconds,
  type NodeId,
  type NodePart,
  nodeValue,
  type PartValue,
  PLAIN_NODE,
  queuePart,
  timerPart,
} from '../../../src/kit/index.ts'
import { preferenceList } from '../protocol/ring.ts'
import { type Disk, type Request, versionsAt } from '../protocol/state.ts'
import { replaces, toneOf, type Version, valueText, versionsText } from '../protocol/versions.ts'
import type { PictureView } from '../system.ts'
import { describeRequest, drawReplies, shownRequest } from './coordinator.ts'

export type Replica = PictureView['nodes'][number] & { readonly process: 'replica' }

export interface Cluster extends Pick<PictureView, 'settings' | 'broken' | 'nowUs'> {
  readonly ring: readonly NodeId[]
  /** Maps each key to its newest versions on any disk. Empty when a card may show only its node's local state. */
  readonly newest: ReadonlyMap<string, readonly Version[]>
  /** Whether `own` was acknowledged after `winner` but loses to it under last-write-wins. */
  readonly isOutranked: (own: Version, winner: Version) => boolean
  readonly activeKey: string | undefined
  /** A recently lost acknowledged write, or null. */
  readonly loss: { readonly key: string; readonly text: string } | null
}

interface Copy {
  readonly key: string
  readonly versions: readonly Version[]
  /** The newest versions that this replica is missing. */
  readonly missing: readonly Version[]
}

export function drawReplica(node: Replica, cluster: Cluster): DrawnNode {
  const { conflicts, hints } = cluster.settings
  const copies = copiesAt(node, cluster)
  const items = copies.flatMap((copy) => drawCopy(copy, cluster))
  const request = shownRequest(node)
  const isWaiting = request !== null && request.stage !== 'done'
  const role = isWaiting ? 'coordinator' : 'replica'
  const loss = cluster.loss !== null && isHome(node.id, cluster.loss.key, cluster) ? cluster.loss.text : null
  const news = isWaiting ? describeRequest(request, cluster) : null
  const [first] = copies
  return {
    ...PLAIN_NODE,
    glyph: 'follower',
    letter: 'R',
    role,
    hue: items[0]?.hue ?? null,
    caption: node.memory === null ? 'crashed' : role,
    ...nodeValue(
      first && { key: first.key, text: first.versions.length > 0 ? versionsText(first.versions) : '–' },
    ),
    parts: [
      queuePart('data', conflicts === 'lww' ? 1 : 2, items),
      ...(hints ? [drawHints(node.disk)] : []),
      drawReplies(request),
      drawTimeout(node, isWaiting ? request : null, cluster),
    ],
    detail: news ?? loss ?? describeStorage(node, copies, request, cluster),
    isBroken: news === null && loss !== null,
  }
}

function isHome(id: NodeId, key: string, { ring, settings }: Cluster): boolean {
  return preferenceList(ring, key, settings.n).includes(id)
}

/** Lists the node's copies of keys, stale copies first. */
function copiesAt({ id, disk }: Replica, cluster: Cluster): Copy[] {
  const { conflicts } = cluster.settings
  const owed = [...cluster.newest.keys()].filter((key) => isHome(id, key, cluster))
  const copies = [...new Set([...Object.keys(disk.data), ...owed])].sort().map((key): Copy => {
    const versions = versionsAt(disk, key)
    const isMissing = (newest: Version) => !versions.some((own) => replaces(own, newest, conflicts))
    return { key, versions, missing: (cluster.newest.get(key) ?? []).filter(isMissing) }
  })
  return copies.sort((a, b) => Number(b.missing.length > 0) - Number(a.missing.length > 0))
}

/** Draws one item per sibling. A version is not marked stale merely because the replica lacks a concurrent version. */
function drawCopy({ key, versions, missing }: Copy, { settings, broken, isOutranked }: Cluster): PartValue[] {
  if (versions.length === 0) return [{ text: `no ${key}`, state: 'stale' }]
  const { conflicts } = settings
  const hasClockStamps = conflicts === 'lww' && broken.trustsClock === true
  return versions.map((version) => {
    const { value, stamp, writer } = version
    return {
      text: `${key}=${valueText(value)} ${hasClockStamps ? `@${milliseconds(stamp)} ms` : `v${stamp}`}`,
      hue: hueOf(toneOf(stamp, writer)),
      ...(missing.some((newer) => replaces(newer, version, conflicts) && !isOutranked(version, newer)) && {
        state: 'stale',
      }),
    }
  })
}

function drawHints({ hints }: Disk): NodePart {
  const items = hints.map(({ key, versions, owner }) => ({
    text: `${key}=${versionsText(versions)} for ${owner}`,
  }))
  return queuePart('hints', 1, items)
}

function drawTimeout({ clock }: Replica, request: Request | null, { nowUs, settings }: Cluster): NodePart {
  if (request === null) return timerPart('timeout', null)
  const setUs = nowUs - clock.monotonicUs + request.startedUs
  return timerPart('timeout', { setUs, dueUs: setUs + settings.giveUpAfterUs })
}

function describeStorage(
  { id, disk, memory, unsyncedWrites }: Replica,
  copies: readonly Copy[],
  answered: Request | null,
  cluster: Cluster,
): string | null {
  const [first] = copies
  if (first !== undefined && first.missing.length > 0) return describeMissing(first, cluster)
  if (memory !== null && unsyncedWrites > 0) return 'waits for its disk sync'
  const conflict = copies.find(({ versions }) => versions.length > 1)
  if (conflict !== undefined)
    return `${conflict.versions.length} siblings: concurrent writes to ${conflict.key}`
  if (answered !== null) return describeRequest(answered, cluster)
  const owners = [...new Set(disk.hints.map(({ owner }) => owner))]
  if (owners.length > 0 && memory !== null)
    return `hands off when ${owners.length === 1 ? `${owners[0]} is` : 'they are'} reachable`
  const { activeKey } = cluster
  return activeKey === undefined || isHome(id, activeKey, cluster)
    ? null
    : `not a home replica of ${activeKey}`
}

const MAX_VALUE_LENGTH = 12

function describeMissing({ key, versions: [own], missing }: Copy, { isOutranked }: Cluster): string {
  const text = `${key}=${versionsText(missing)}`
  if (own !== undefined && isOutranked(own, missing[0]!))
    return `acked later, but ${text.length > MAX_VALUE_LENGTH ? 'outranked' : `${text} outranks it`}`
  return `has not received ${text.length > MAX_VALUE_LENGTH ? `a write to ${key}` : text}`
}
