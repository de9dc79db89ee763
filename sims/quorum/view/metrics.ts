// What this store is measured by: how long operations took, who was answered on which side of a cut, how stale reads were,
// and how far its copies are from agreeing.

import {
  type Answers,
  answered,
  answersTo,
  count,
  duration,
  type Metric,
  within,
} from '../../../src/kit/index.ts'
import type { Truth } from '../observer/truth.ts'
import { preferenceList } from '../protocol/ring.ts'
import { versionsAt } from '../protocol/state.ts'
import { hasAll } from '../protocol/versions.ts'
import type { NodeView, PictureView } from '../system.ts'
import { newestOf } from './copiesTable.ts'
import { keysIn } from './keysShown.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const { wrong } = view.truth
  const [reads, writes] = [answersOf(view, 'read'), answersOf(view, 'write')]
  const replicas = view.nodes.filter((node) => node.process === 'replica')
  return [
    { ...answered('operations answered', answersTo(view.history, view.nowUs)), insteadOf: 'writes answered' },
    ...sides(view.truth),
    { ...within('write p50', 0.5, writes), insteadOf: 'slowest write' },
    within('write p99', 0.99, writes),
    count('divergent keys', divergentKeys(view, replicas)),
    count(
      'pending hints',
      replicas.reduce((sum, { disk }) => sum + disk.hints.length, 0),
    ),
    ...(view.settings.conflicts === 'lww' ? [] : [count('max siblings per key', siblings(replicas))]),
    within('read p50', 0.5, reads),
    within('read p99', 0.99, reads),
    ...staleness(wrong),
  ]
}

function answersOf({ history, nowUs }: PictureView, kind: 'read' | 'write'): Answers {
  return answersTo(
    history.filter(({ f }) => f === kind),
    nowUs,
  )
}

/** The worst of the stale reads, by both measures. */
function staleness(wrong: Truth['wrong']): readonly Metric[] {
  const versions = Math.max(0, ...wrong.map((each) => each.versions ?? 0))
  if (versions === 0) return []
  const behindUs = Math.max(...wrong.map((each) => each.behindUs ?? 0))
  return [count('max versions behind', versions), duration('max staleness', behindUs)]
}

/** Of operations asked while a cut stands, those answered while it stood. */
function sides({ sides: { larger, smaller } }: Truth): readonly Metric[] {
  if (larger.asked + smaller.asked === 0) return []
  return [
    count('served, majority side', larger.answered, larger.asked),
    count('served, minority side', smaller.answered, smaller.asked),
  ]
}

/** Keys of which the copies are not all the same. */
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

/** The most siblings that any copy keeps of a key. */
function siblings(replicas: readonly NodeView<'replica'>[]): number {
  const counts = replicas.flatMap(({ disk }) =>
    Object.values(disk.data).map((versions) => (versions.length > 1 ? versions.length : 0)),
  )
  return Math.max(0, ...counts)
}
