// Checks eventual convergence: after the last fault and the last write, plus a grace period, all reads of a key must
// agree. A write with an unknown outcome may still take effect, so its value does not count as a disagreement.

import { type CheckContext, commonVerdictFields } from './checkContext.ts'
import { endOf, type History, isOpen } from './history.ts'
import { type KeyTimeline, keyTimelinesOf, type ObservedRead } from './keyTimelines.ts'
import { checkMessage } from './messages.ts'
import { isList, textOf } from './values.ts'
import type { Verdict } from './verdict.ts'

export function convergence(history: History, setting: CheckContext): Verdict {
  const late = keyTimelinesOf(history, setting).map((story) => ({
    story,
    sights: readsAfterSettling(story, setting),
  }))
  const read = late.filter(({ sights }) => sights.length > 0)
  const figures = {
    keysRead: read.length,
    lateReads: read.reduce((sum, { sights }) => sum + sights.length, 0),
  }
  const common = { ...commonVerdictFields(history, setting, history.length), figures }
  for (const { story, sights } of read) {
    const [first, other] = firstDisagreeing(sights, story)
    if (first === undefined || other === undefined) continue
    const operations = [first, other].map(({ operation: { id }, value }) => ({
      id,
      reason: checkMessage('wasTold', value),
    }))
    const evidence = {
      claim: checkMessage('disagree', first.operation.id, other.operation.id, story.key),
      operations,
      context: [],
      isTight: true,
      isShortest: true,
      longest: null,
    }
    return { ...common, verdict: 'broken', key: story.key, evidence }
  }
  const unsettled = read.find(({ sights }) => new Set(sights.map(({ value }) => value)).size > 1)
  if (unsettled !== undefined) {
    const { key } = unsettled.story
    return { ...common, verdict: 'undecided', key, why: checkMessage('mayStillCome', key) }
  }
  if (read.length > 0) return { ...common, verdict: 'holds', orders: [] }
  const isReadTooSoon = late.some(
    ({ story }) => readsAfterSettling(story, { ...setting, withinUs: 0 }).length > 0,
  )
  const why = isReadTooSoon ? checkMessage('readTooSoon', setting.withinUs) : checkMessage('nobodyLooked')
  return { ...common, verdict: 'undecided', key: null, why }
}

/**
 * The reads invoked after all acknowledged writes had completed and, if the history has timestamps, after the grace
 * period.
 */
function readsAfterSettling(
  { changes, sights }: KeyTimeline,
  { healedUs, withinUs }: CheckContext,
): readonly ObservedRead[] {
  const closed = changes.map(({ operation }) => operation).filter((operation) => !isOpen(operation))
  const lastAt = closed.reduce((last, operation) => Math.max(last, endOf(operation)), -1)
  const lastUs = closed.reduce((last, { completedUs }) => Math.max(last, completedUs ?? 0), healedUs)
  return sights.filter(({ operation: { calledAt, invokedUs } }) => {
    const isLate = invokedUs === null || invokedUs >= lastUs + withinUs
    return calledAt > lastAt && isLate
  })
}

/** Two reads that disagree even when writes with unknown outcomes are ignored, or an empty list if there are none. */
function firstDisagreeing(
  sights: readonly ObservedRead[],
  { changes }: KeyTimeline,
): readonly ObservedRead[] {
  const open = new Set(changes.flatMap(({ operation, value }) => (isOpen(operation) ? [value] : [])))
  const sure = sights.filter(({ value }) => !open.has(value))
  const settled = (sight: ObservedRead) => {
    const { output } = sight.operation
    return isList(output) ? textOf(output.filter((item) => !open.has(textOf(item)))) : sight.value
  }
  const [first] = sure
  const other = sure.find((sight) => first !== undefined && settled(sight) !== settled(first))
  return first === undefined || other === undefined ? [] : [first, other]
}
