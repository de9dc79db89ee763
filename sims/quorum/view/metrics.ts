// Metrics of the quorum store: latency, availability on each side of a partition, staleness of reads and divergence of
// replicas.

import {
  answeredMetric,
  count,
  duration,
  latencyPercentile,
  type Metric,
  type ResponseTimes,
  responseTimesOf,
} from '../../../src/kit/index.ts'
import type { Truth } from '../observer/truth.ts'
import { preferenceList } from '../protocol/ring.ts'
import { versionsAt } from '../protocol/state.ts'
import { hasAll } from '../protocol/versions.ts'
import type { NodeView, PictureView } from '../system.ts'
import { newestOf } from './copiesTable.ts'
import { keysIn } from './replicaComparison.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const { wrong } = view.truth
  const [reads, writes] = [answersOf(view, 'read'), answersOf(view, 'write')]
  const replicas = view.nodes.filter((node) => node.process === 'replica')
  return [
    {
      ...answeredMetric('operations answered', responseTimesOf(view.history, view.nowUs)),
      insteadOf: 'writes answered',
    },
    ...partitionSideMetrics(view.truth),
    { ...latencyPercentile('write p50', 0.5, writes), insteadOf: 'slowest write' },
    latencyPercentile('write p99', 0.99, writes),
    count('divergent keys', divergentKeys(view, replicas)),
    count(
      'pending hints',
      replicas.reduce((sum, { disk }) => sum + disk.hints.length, 0),
    ),
    ...(view.settings.conflicts === 'lww' ? [] : [count('max siblings per key', maxSiblings(replicas))]),
    latencyPercentile('read p50', 0.5, reads),
    latencyPercentile('read p99', 0.99, reads),
    ...staleness(wrong),
  ]
}

function answersOf({ history, nowUs }: PictureView, kind: 'read' | 'write'): ResponseTimes {
  return responseTimesOf(
    history.filter(({ f }) => f === kind),
    nowUs,
  )
}

/** The maximum staleness of any read, in versions and in time. */
function staleness(wrong: Truth['wrong']): readonly Metric[] {
  const versions = Math.max(0, ...wrong.map((each) => each.versions ?? 0))
  if (versions === 0) return []
  const behindUs = Math.max(...wrong.map((each) => each.behindUs ?? 0))
  return [count('max versions behind', versions), duration('max staleness', behindUs)]
}

/** For each side of a partition, how many of the operations started there succeeded before the heal. */
function partitionSideMetrics({ sides: { larger, smaller } }: Truth): readonly Metric[] {
  if (larger.asked + smaller.asked === 0) return []
  return [
    count('served, majority side', larger.answered, larger.asked),
    count('served, minority side', smaller.answered, smaller.asked),
  ]
}

function divergentKeys(view: PictureView, replicas: readonly NodeView<'replica'>[]): number {
  const { n, conflicts } = view.settings
  const ring = replicas.map(({ id }) => id)
  return keysIn(replicas).filter((key) => {
    const all = newestOf(replicas, key, conflicts)
    const home = preferenceList(ring, key, Math.min(n, ring.length))
    return replicas.some(
      ({ id, disk }) => home.includes(id) && !hasAll(versionsAt(disk, key), all, conflicts),
    )
  }).length
}

function maxSiblings(replicas: readonly NodeView<'replica'>[]): number {
  const counts = replicas.flatMap(({ disk }) =>
    Object.values(disk.data).map((versions) => (versions.length > 1 ? versions.length : 0)),
  )
  return Math.max(0, ...counts)
}
