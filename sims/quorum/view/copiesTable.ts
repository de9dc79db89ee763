// A table of every replica of every key, with a row per node and a column per key. Only a key's home replicas have a
// cell, which is dashed if the replica is stale.

import type { CellPicture, Hue, KeyPicture, TablePicture } from '../../../src/kit/index.ts'
import { preferenceList } from '../protocol/ring.ts'
import { type Disk, summarizeVersions, versionsAt } from '../protocol/state.ts'
import {
  type ConflictMode,
  hasAll,
  mergeVersions,
  NO_VERSIONS,
  type Version,
  versionName,
} from '../protocol/versions.ts'
import type { NodeView, PictureView } from '../system.ts'

type View = NodeView<'replica'>

const MAX_COLUMNS = 40

export function tableOf(
  view: PictureView,
  replicas: readonly View[],
  keys: readonly KeyPicture[],
): TablePicture {
  const shown = keys.slice(0, MAX_COLUMNS)
  const columns = shown.map(({ key }) => key)
  const { conflicts, n } = view.settings
  const ring = replicas.map(({ id }) => id)
  const copies = shown.map((picture) => ({
    picture,
    home: preferenceList(ring, picture.key, Math.min(n, ring.length)),
    all: newestOf(replicas, picture.key, conflicts),
    told: view.truth.puts.findLast(({ key, ackedRow }) => key === picture.key && ackedRow >= 0),
  }))
  return {
    title: 'copies',
    names: columns,
    key: {
      committed: 'newest',
      appended: 'behind',
      tag: 'version',
      matched: 'had it when the write was acknowledged',
    },
    endTitle: 'hints',
    firstIndex: 1,
    columns: columns.length,
    hidden: 0,
    rows: replicas.map(({ id, up, disk }) => ({
      node: id,
      isUp: up,
      cells: copies.map(({ picture, home, all, told }) =>
        home.includes(id)
          ? {
              ...cell(versionsAt(disk, picture.key), all, conflicts),
              hue: hueAt(picture, id),
              isMatched: told?.heldAt.includes(id) === true,
            }
          : null,
      ),
      barAfter: 0,
      end: hintsOf(disk),
    })),
  }
}

/** The newest versions of a key across all nodes, including hints. */
export function newestOf(
  replicas: readonly View[],
  key: string,
  conflicts: ConflictMode,
): readonly Version[] {
  return replicas.reduce(
    (all, { disk }) =>
      disk.hints
        .filter((hint) => hint.key === key)
        .reduce(
          (more, hint) => mergeVersions(more, hint.versions, conflicts),
          mergeVersions(all, versionsAt(disk, key), conflicts),
        ),
    NO_VERSIONS,
  )
}

function hueAt({ shows }: KeyPicture, node: string): Hue {
  return shows.find(({ nodes }) => nodes.includes(node))?.hue ?? null
}

function cell(
  versions: readonly Version[],
  all: readonly Version[],
  conflicts: ConflictMode,
): Omit<CellPicture, 'hue' | 'isMatched'> {
  const isWhole = hasAll(versions, all, conflicts)
  return {
    tag: tagOf(versions, conflicts),
    text: versions.length === 0 ? '\u2013' : summarizeVersions(versions).shows,
    state: isWhole ? 'committed' : 'appended',
    isApplied: false,
    isOnDisk: true,
  }
}

/**
 * The label of a table cell. With several versions, the label is the sibling count ("2×"). With one version, it is the
 * timestamp in last-write-wins mode, and the write's id (such as "c1:3") in other modes.
 */
function tagOf(versions: readonly Version[], conflicts: ConflictMode): string {
  const [first] = versions
  if (first === undefined) return ''
  if (versions.length > 1) return `${versions.length}×`
  if (conflicts !== 'lww') return versionName(first)
  return first.stamp < 1000 ? String(first.stamp) : String(Math.floor(first.stamp / 1000))
}

function hintsOf({ hints }: Disk): string {
  return hints.length === 0 ? '' : hints.map(({ key, owner }) => `${key} for ${owner}`).join(', ')
}
