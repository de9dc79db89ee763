// Compares the replicas of each key: which agree, which are stale, and which have diverged.

import { agreementOn, type Copy, type KeyPicture } from '../../../src/kit/index.ts'
import { preferenceList } from '../protocol/ring.ts'
import { type Disk, summarizeVersions, versionsAt } from '../protocol/state.ts'
import { hasAll, toneOf, type Version, versionName } from '../protocol/versions.ts'
import type { NodeView, PictureView } from '../system.ts'

type View = NodeView<'replica'>

/** All keys that any node stores, as data or as a hint. */
export function keysIn(replicas: readonly View[]): readonly string[] {
  const keys = replicas.flatMap(({ disk }) => {
    const { data, hints }: Disk = disk
    return [...Object.keys(data), ...hints.map(({ key }) => key)]
  })
  return [...new Set(keys)].sort()
}

export function compareReplicas(
  { settings }: PictureView,
  replicas: readonly View[],
  keys: readonly string[],
): readonly KeyPicture[] {
  const { conflicts, n } = settings
  const ring = replicas.map(({ id }) => id)
  return keys.map((key) => {
    const home = preferenceList(ring, key, Math.min(n, ring.length))
    const versions = new Map(replicas.map(({ id, disk }) => [id, versionsAt(disk, key)]))
    const copies = home.map((node) => copyOf(node, versions.get(node)!))
    const lacks = (one: Copy, other: Copy) =>
      !hasAll(versions.get(one.node)!, versions.get(other.node)!, conflicts)
    return agreementOn(key, copies, lacks)
  })
}

function copyOf(node: string, versions: readonly Version[]): Copy {
  const { shows, stamp, writer } = summarizeVersions(versions)
  return {
    node,
    name: versions.map(versionName).join(' '),
    text: versions.length === 0 ? '\u2013' : shows,
    // Siblings have no single writer, so they get no color.
    tone: versions.length > 1 ? 0 : toneOf(stamp, writer),
  }
}
