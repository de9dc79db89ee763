// Describes how replicas get the writes that they missed: hinted handoff and read repair.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  faultsDuring,
  type NodeId,
  pluralize,
} from '../../../src/kit/index.ts'
import type { HashingSystem } from '../system.ts'
import { hasReplicas } from './moves.ts'

type View = AccountView<HashingSystem>

/** The hints from a fault have normally been delivered this long after its end. */
const HANDOFF_US = 2_000_000

export const REPAIR_EVENTS: AccountWords<HashingSystem>['events'] = {
  mends: ({ key, owner }, _, view) =>
    hasReplicas(view.truth.layout)
      ? {
          topic: `repair ${owner}`,
          text: `Read repair sent ${key} to ${owner}, whose reply had been out of date`,
          repeats: (count) => `Read repair sent ${pluralize(count, 'more value')} to ${owner}`,
          isMinor: true,
          ...blameWipe(view, owner, key),
        }
      : null,
  leavesHint: ({ owner }, node, view) =>
    isCalm(view)
      ? null
      : {
          topic: `hint for ${owner}`,
          text: `${node} stored a hint for ${owner}, which had not confirmed a write in time`,
          isMinor: true,
        },
  hintHome: ({ owner }, _, view) =>
    isCalm(view) ? null : { text: `Hinted handoff delivered a missed write to ${owner}` },
}

/** Without a fault, a hint means only that an acknowledgement just missed its deadline. */
function isCalm(view: View): boolean {
  return faultsDuring(view, view.nowUs - HANDOFF_US, view.nowUs).faults.length === 0
}

/** A wiped node gets each key back only when it is read, which can be after any later action. */
function blameWipe(view: View, node: NodeId, key: string): Pick<AccountEvent, 'fault'> {
  const wipe = faultsDuring(view, 0, view.nowUs).faults.findLast(
    ({ command }) => command.kind === 'crash' && command.node === node && command.loseDisk,
  )
  if (wipe === undefined) return {}
  const isRewritten = view.history.some(
    (each) => each.f === 'write' && each.key === key && (each.completedUs ?? 0) > wipe.sinceUs,
  )
  return isRewritten ? {} : { fault: wipe.id }
}
