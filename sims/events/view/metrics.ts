// This system's metrics: read model lag, read staleness, events lost or applied twice, and rebuild time.

import {
  count,
  duration,
  harm,
  latencyPercentile,
  type Metric,
  responseTimesOf,
} from '../../../src/kit/index.ts'
import { lostCommands } from '../observer/commands.ts'
import type { Truth } from '../observer/truth.ts'
import { isAnswered } from '../protocol/client.ts'
import type { PictureView } from '../system.ts'
import { type Lag, lagsIn } from './lag.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const { truth } = view
  const { history, nowUs } = view
  const answers = (isRead: boolean) =>
    responseTimesOf(
      history.filter(({ f }) => (f === 'read') === isRead),
      nowUs,
      isAnswered,
    )
  const [writes, reads] = [answers(false), answers(true)]
  const stale = truth.wrong.filter(({ word }) => word === 'stale')
  const memos = Object.values(truth.models)
  const lost = memos.reduce((all, memo) => all + memo.lost, 0)
  const twice = memos.reduce((all, memo) => all + memo.twice, 0)
  const lostWrites = lostCommands(truth.ledger, history).count
  return [
    harm('stale reads', stale.length, truth.reads),
    { ...harm('events lost by read models', lost), kind: 'lostData', insteadOf: 'acknowledged writes lost' },
    { ...latencyPercentile('write p99', 0.99, writes), insteadOf: 'slowest write' },
    ...(lostWrites > 0
      ? [{ ...harm('writes lost from the log', lostWrites), kind: 'lostWrites' as const }]
      : []),
    harm('events applied twice', twice),
    harm('wrong reads', truth.wrong.length - stale.length),
    ...lagsIn(view).flatMap(lagMetrics),
    duration(
      'max staleness',
      stale.length === 0 ? null : Math.max(...stale.map(({ behindUs = 0 }) => behindUs)),
    ),
    ...rebuild(truth, nowUs),
    latencyPercentile('write p50', 0.5, writes),
    latencyPercentile('read p50', 0.5, reads),
    latencyPercentile('read p99', 0.99, reads),
  ]
}

function lagMetrics({ id, events, us }: Lag): readonly Metric[] {
  return [count(`${id} lag (events)`, events), duration(`${id} lag`, us)]
}

/** The duration of the longest rebuild across all read models. For a rebuild in progress, the elapsed time is used. */
function rebuild({ models }: Truth, nowUs: number): readonly Metric[] {
  const memos = Object.values(models)
  const open = memos.filter(({ rebuildSinceUs }) => rebuildSinceUs >= 0)
  const openUs = Math.max(-1, ...open.map(({ rebuildSinceUs }) => nowUs - rebuildSinceUs))
  const overUs = Math.max(-1, ...memos.map(({ rebuildUs }) => rebuildUs))
  if (openUs > overUs) return [{ ...duration('longest rebuild', openUs), isSoFar: true }]
  return overUs < 0 ? [] : [duration('longest rebuild', overUs)]
}
