// Metrics for snapshots, batched reads and follower reads. Each appears only if its mechanism is in use.

import { count, latencyPercentile, type Metric, responseTimesOf } from '../../../src/kit/index.ts'
import type { RetainedNote } from '../../../src/kit/system/sim.ts'
import { lastLogIndex } from '../protocol/log.ts'
import type { Disk } from '../protocol/state.ts'
import type { NoteCode, PictureView } from '../system.ts'
import { serversIn } from './members.ts'
import { readNote } from './words.ts'

export const COUNTED_NOTES: readonly NoteCode[] = [
  'compacted',
  'snapshotInstalled',
  'followerRead',
  'readsBatched',
]

type NotesByCode = (code: NoteCode) => readonly RetainedNote[]

export function metrics(view: PictureView, notes: readonly RetainedNote[] = []): readonly Metric[] {
  const noted: NotesByCode = (code) => notes.filter((note) => note.code === code)
  return [...snapshotMetrics(view, noted), ...readMetrics(view, noted)]
}

function snapshotMetrics({ nodes, settings }: PictureView, noted: NotesByCode): readonly Metric[] {
  const disks = serversIn(nodes).map(({ disk }): Disk => disk)
  if (!settings.snapshotAfter && disks.every(({ snapshot }) => snapshot === undefined)) return []
  return [
    count('log entries kept', sum(disks.map(({ log }) => log.length)), sum(disks.map(lastLogIndex))),
    count('snapshots taken', noted('compacted').length),
    count('snapshots installed', noted('snapshotInstalled').length),
  ]
}

function readMetrics({ history, nowUs, settings }: PictureView, noted: NotesByCode): readonly Metric[] {
  const [atFollowers, isBatched] = [settings.reads === 'follower', settings.batchReads === true]
  // Report read latency if follower reads or batching are on. Otherwise report it only for a read-heavy workload, as a
  // baseline.
  if (!atFollowers && !isBatched && Number(settings.workloadReads) <= 0.5) return []
  const reads = responseTimesOf(
    history.filter(({ f }) => f === 'read'),
    nowUs,
  )
  const saved = sum(
    noted('readsBatched')
      .map(readNote)
      .map(({ code, fields }) => (code === 'readsBatched' ? fields.count - 1 : 0)),
  )
  return [
    latencyPercentile('p50 read latency', 0.5, reads),
    ...(atFollowers ? [count('reads at followers', noted('followerRead').length)] : []),
    ...(isBatched ? [count('rounds saved by batching', saved)] : []),
  ]
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0)
}
