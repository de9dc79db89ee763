// Describes how replicas get the writes that they missed: hinted handoff and read repair.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  canTalk,
  faultsDuring,
  hasLinkBetween,
  type NodeId,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { ownersOf } from '../protocol/layout.ts'
import type { HashingSystem, NodeView } from '../system.ts'
import { hasReplicas } from './moves.ts'

type View = AccountView<HashingSystem>

export const REPAIR_EVENTS: AccountWords<HashingSystem>['events'] = {
  mends({ key, owner }, node, view) {
    if (!hasReplicas(view.truth.layout)) return null
    const was = findStore(view, node).disk.view?.was
    if (was && !ownersOf(was, key).includes(owner))
      return {
        topic: `repair of new replica ${owner}`,
        text: `Read repair sent ${key} to its new replica, ${owner}, whose reply had been out of date during rebalancing`,
        isMinor: true,
      }
    return {
      topic: `repair ${owner}`,
      text: `Read repair sent ${key} to ${owner}, whose reply had been out of date`,
      repeats: (count) => `Read repair sent ${pluralize(count, 'more value')} to ${owner}`,
      isMinor: true,
      ...blameWipe(view, owner, key),
    }
  },
  leavesHint({ owner, key }, node, view) {
    const hint = findStore(view, node).disk.hints.findLast((each) => each.to === owner && each.key === key)
    const value = hint?.rec.value
    const hasArrived = findStore(view, owner).disk.data[key]?.value === value
    // A fault that has ended did not cause the hint if the write got through.
    const faults = listObstacles(view, node, owner, key, value).filter(
      ({ id }) => !hasArrived || view.faults.some((each) => each.id === id),
    )
    if (faults.length === 0) return null
    return {
      topic: `hint for ${owner}`,
      text: `The coordinator of a write stored a hint for ${owner}, which had not confirmed it in time`,
      isMinor: true,
      ...(faults.length === 1 && !canTalk({ faults }, node, owner) && { fault: faults[0]!.id }),
    }
  },
  storedCopy: (_, node, view) =>
    findStore(view, node).memory?.wasHinted
      ? {
          topic: `handoff ${node}`,
          text: `Hinted handoff delivered a missed write to ${node}`,
          repeats: (count) => `Hinted handoff delivered ${pluralize(count, 'more missed write')} to ${node}`,
          isRepeatImportant: true,
        }
      : null,
  hasNewer: ({ key, value, from }, node, view) =>
    findStore(view, node).memory?.wasHinted && listObstacles(view, from, node, key, value).length > 0
      ? {
          topic: `redundant handoff ${node}`,
          text: `Hinted handoff resent a write to ${node}, which already had it or a newer value`,
          isMinor: true,
        }
      : null,
}

function findStore({ nodes }: View, id: NodeId): NodeView<'store'> {
  return nodesRunning(nodes, 'store').find((node) => node.id === id)!
}

/** The faults between two replicas during a write. Without one, a hint means only that a reply just missed its deadline. */
function listObstacles(view: View, from: NodeId, to: NodeId, key: string, value: unknown): View['faults'] {
  // A salted key has a suffix that the history lacks.
  const write = view.history.findLast(
    (each) => each.f === 'write' && key.startsWith(each.key) && each.value === value,
  )
  if (write === undefined) return []
  return faultsDuring(view, write.invokedUs, write.completedUs ?? view.nowUs).faults.filter(({ command }) =>
    'links' in command
      ? command.kind !== 'duplicate' && hasLinkBetween(command.links, from, to)
      : 'node' in command &&
        [from, to].includes(command.node) &&
        !['clock', 'lyingDisk'].includes(command.kind),
  )
}

/** A wiped node gets each key back only when it is read, which can be after any later action. */
function blameWipe(view: View, node: NodeId, key: string): Pick<AccountEvent, 'fault'> {
  const wipe = faultsDuring(view, 0, view.nowUs).faults.findLast(
    ({ command }) => command.kind === 'crash' && command.node === node && command.loseDisk,
  )
  if (wipe === undefined) return {}
  // A write that ended while the node was still down is missing because of the same crash.
  const isAfterRestart = (us: number) =>
    us > wipe.sinceUs && faultsDuring(view, us).faults.every(({ id }) => id !== wipe.id)
  const isRewritten = view.history.some(
    (each) => each.f === 'write' && each.key === key && isAfterRestart(each.completedUs ?? 0),
  )
  return isRewritten ? {} : { fault: wipe.id }
}
