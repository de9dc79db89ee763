// Replication metrics: lost writes, stale reads, latency, availability on each side of a partition, and diverged keys.

import {
  count,
  duration,
  harm,
  latencyPercentile,
  type Metric,
  type ResponseTimes,
  responseTimesOf,
} from '../../../src/kit/index.ts'
import type { Truth } from '../observer/truth.ts'
import { replicasIn } from '../replicas.ts'
import type { PictureView } from '../system.ts'
import { keyPictures } from './keyPictures.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const { truth } = view
  const staleReads = truth.wrong.filter(({ word }) => word === 'stale')
  const stale = staleReads.length
  const writes = answersOf(view, false)
  const apart = keyPictures(view, replicasIn(view)).filter(({ isApart }) => isApart).length
  return [
    harm('stale reads', stale, truth.reads),
    { ...harm('acknowledged writes lost', truth.wrong.length - stale), kind: 'lostWrites' },
    { ...latencyPercentile('write p50', 0.5, writes), insteadOf: 'slowest write' },
    latencyPercentile('write p99', 0.99, writes),
    ...sides(truth),
    harm('divergent keys', apart),
    latencyPercentile('read p50', 0.5, answersOf(view, true)),
    duration(
      'max staleness',
      stale === 0 ? null : Math.max(...staleReads.map(({ behindUs = 0 }) => behindUs)),
    ),
  ]
}

function answersOf({ history, nowUs }: PictureView, isRead: boolean): ResponseTimes {
  return responseTimesOf(
    history.filter(({ f }) => (f === 'read') === isRead),
    nowUs,
  )
}

/** For each side of a partition, how many of the requests sent during the partition succeeded before it healed. */
function sides({ reached, cutOff }: Truth): readonly Metric[] {
  if (cutOff.asked === 0) return []
  return [
    count('served, manager’s side', reached.answered, reached.asked),
    count('served, isolated side', cutOff.answered, cutOff.asked),
  ]
}
