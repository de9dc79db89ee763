// Says whether the regions can replicate to each other, and which of them a cut has left behind.

import {
  type AccountView,
  type Condition,
  canTalk,
  haltedStatusOf,
  isCut,
  type NodeId,
  safe,
} from '../../../src/kit/index.ts'
import type { RegionRecord } from '../observer/truth.ts'
import { countMissing } from '../protocol/writes.ts'
import type { System } from '../system.ts'

type View = AccountView<System>
type Pair = readonly [RegionRecord, RegionRecord]

export function describeRegions(view: View): readonly Condition[] {
  const { regions } = view.truth
  const running = regions.filter(({ id }) => haltedStatusOf(view, id) === null)
  const pairs = running.flatMap((a, i) => running.slice(i + 1).map((b) => [a, b] as const))
  const apart = pairs.filter(([a, b]) => !canTalk(view, a.id, b.id))
  const findRelay = ([a, b]: Pair) =>
    running.find(
      ({ id }) => !view.broken?.noAntiEntropy && canTalk(view, a.id, id) && canTalk(view, id, b.id),
    )
  const split = apart.filter((pair) => findRelay(pair) === undefined)
  const [gap] = split.flatMap(([a, b]) => [...describeGap([a, b], view), ...describeGap([b, a], view)])
  const writes = view.settings.withdrawals === 'home' ? 'writes other than withdrawals' : 'writes'
  const independent = safe(`Each region [can|could] accept ${writes} without waiting for the others`)
  if (gap !== undefined) return [gap, independent]
  if (split.length > 0 || running.length < regions.length) return running.length > 0 ? [independent] : []
  if (apart.length > 0)
    return [
      safe(
        `${independent.text}, and anti-entropy [can|could] relay them through ${findRelay(apart[0]!)!.id}`,
      ),
    ]
  const isSkewed = view.faults.some(({ command }) => command.kind === 'clock')
  if (isSkewed)
    return view.settings.resolution === 'wallClock'
      ? []
      : [safe('Conflict resolution [does|did] not use wall clocks')]
  return [safe('Every region [can|could] replicate to the others')]
}

/** Across a one-way cut, a write that is missing in the open direction is only in flight. */
function describeGap([a, b]: Pair, view: View): readonly Condition[] {
  if (!isCut(view, a.id, b.id) || countMissing(b.counts, a.counts) === 0) return []
  if (!isCut(view, b.id, a.id)) {
    const text = `${b.id} lacked writes that ${a.id} had, because messages passed only in the other direction`
    return [{ topic: 'oneWay', tone: 'event', text }]
  }
  const text = `${a.id} and ${b.id} diverged: each had writes that the other lacked`
  return countMissing(a.counts, b.counts) > 0 ? [{ topic: 'diverged', tone: 'event', text }] : []
}

/** True if the network will drop the batch that `from` has just sent. */
export function isRepairDropped(view: View, from: NodeId, to: NodeId): boolean {
  const batches = (view.inFlight?.() ?? []).filter(
    (flight) => flight.from === from && flight.to === to && flight.message.type === 'Repair',
  )
  return batches.length > 0 && batches.every(({ doom }) => doom !== null)
}
