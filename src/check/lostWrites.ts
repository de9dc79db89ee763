// Detects lost writes. An acknowledged write is lost if a read invoked after the acknowledgement returns an older
// value, and so does every later read. Also detects lost updates: a value written n times can be replaced by at most n
// successful compare-and-sets.

import { type CheckContext, commonVerdictFields } from './checkContext.ts'
import {
  endOf,
  type History,
  type HistoryOperation,
  isOpen,
  nonFailedOperations,
  precedes,
} from './history.ts'
import { isNewer, type KeyTimeline, keyTimelinesOf, unlessMixed } from './keyTimelines.ts'
import { checkMessage } from './messages.ts'
import { isList, textOf } from './values.ts'
import type { CitedOperation, Verdict } from './verdict.ts'

/** A lost write. The first operation is the write, and the others are the evidence. */
interface Loss {
  readonly key: string
  readonly operations: readonly [CitedOperation, ...CitedOperation[]]
  readonly context: readonly number[]
}

export function lostWrites(history: History, setting: CheckContext): Verdict {
  const stories = keyTimelinesOf(history, setting)
  const losses = [
    ...unappliedWrites(history, setting),
    ...stories.flatMap(writesMissingFromReads),
    ...stories.flatMap(replacedTooOften),
  ]
  const ofChanges = stories.flatMap(({ changes }) => changes.filter(({ operation }) => !isOpen(operation)))
  const lost = new Map(losses.map(({ operations: [first] }) => [first.id, first]))
  const figures = { acknowledged: ofChanges.length, lost: lost.size }
  const common = { ...commonVerdictFields(history, setting, history.length), figures }
  const [first] = losses
  if (first === undefined) return unlessMixed(stories, { ...common, verdict: 'holds', orders: [] })
  const { key, operations, context } = first
  const claim = checkMessage('wasLost', operations[0].id)
  const evidence = { claim, operations, context, all: [...lost.values()], isTight: true, isShortest: true }
  return { ...common, verdict: 'broken', key, evidence: { ...evidence, longest: null } }
}

/** Acknowledged writes that are missing from `order`, the known order of applied operations. */
function unappliedWrites(history: History, { order }: CheckContext): Loss[] {
  if (order.length === 0) return []
  const ids = new Set(order)
  const isLost = (each: HistoryOperation) =>
    each.f !== 'read' && each.output !== false && !isOpen(each) && !ids.has(each.id)
  return nonFailedOperations(history)
    .filter(isLost)
    .map(({ id, key }) => ({ key, operations: [{ id, reason: checkMessage('tookNoEffect') }], context: [] }))
}

/**
 * Detects lost writes from the results of later reads. The evidence is the latest read that misses the write. The write
 * is not lost if another read, concurrent with or after that one, returns this write or a newer one.
 */
function writesMissingFromReads(story: KeyTimeline): Loss[] {
  const { key, changes, sights } = story
  return changes.flatMap((change): Loss[] => {
    const { operation } = change
    const proof = sights.findLast(
      (sight) => precedes(operation, sight.operation) && isNewer(change, sight, story),
    )
    if (isOpen(operation) || proof === undefined) return []
    const isKept = sights.some(
      (sight) => endOf(sight.operation) > proof.operation.calledAt && !isNewer(change, sight, story),
    )
    if (isKept) return []
    const { id } = proof.operation
    const writers = changes.filter(({ value }) => !story.isList && value === proof.value)
    const reason = checkMessage(story.isList ? 'lacks' : 'showsOlder', operation.id, proof.value)
    return [
      {
        key,
        operations: [
          { id: operation.id, reason: checkMessage('endedBefore', id) },
          { id, reason },
        ],
        context: writers.map((writer) => writer.operation.id),
      },
    ]
  })
}

/**
 * Finds lost updates: cases in which successful compare-and-sets replaced a value more often than that value was
 * written.
 */
function replacedTooOften({ key, changes, initial }: KeyTimeline): Loss[] {
  const byExpected = new Map<string, HistoryOperation[]>()
  for (const { operation } of changes) {
    const { f, input } = operation
    if (f !== 'cas' || isOpen(operation) || !isList(input)) continue
    const expected = textOf(input[0]!)
    byExpected.set(expected, [...(byExpected.get(expected) ?? []), operation])
  }
  return [...byExpected].flatMap(([expected, operations]) => {
    const written = changes.filter(({ value }) => value === expected).length + Number(expected === initial)
    const winners = operations.slice(0, written)
    return operations.slice(written).map(({ id }): Loss => {
      const others = winners.map((winner) => ({ id: winner.id, reason: checkMessage('replaced', expected) }))
      return {
        key,
        operations: [{ id, reason: checkMessage('replacedToo', expected, written) }, ...others],
        context: [],
      }
    })
  })
}
