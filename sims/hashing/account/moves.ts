// Describes which keys a change of the cluster map moves.

import {
  type AccountEvent,
  type AccountView,
  formatThousands,
  listNodes,
  nodesRunning,
  pluralize,
} from '../../../src/kit/index.ts'
import { copiesIn, isMember, keysOf, type Layout, ownersOf } from '../protocol/layout.ts'
import type { HashingSystem } from '../system.ts'

type View = AccountView<HashingSystem>

export function hasReplicas(layout: Layout | null): boolean {
  return layout !== null && copiesIn(layout) > 1
}

export function hasCaches({ nodes }: View): boolean {
  return nodes.some(({ process }) => process === 'cache')
}

/** Says how many keys a new cluster map reassigns, because the move may finish much later or never. */
export function describePlan(view: View, epoch: number): string {
  const map = nodesRunning(view.nodes, 'directory')[0]!.disk.view
  if (map?.epoch !== epoch || map.was === null || hasCaches(view)) return ''
  const { was, now } = map
  const keys = keysOf(now)
  const { length } = keys.filter((key) => ownersOf(was, key)[0] !== ownersOf(now, key)[0])
  const share = `${formatThousands(length)} of ${pluralize(keys.length, 'key')}`
  const isRehashed = now.scheme === 'modulo' && was.members.length !== now.members.length
  const reason = isRehashed ? ' (hash mod N can also move keys between the other nodes)' : ''
  const gainers = now.members.flatMap(({ id }) => {
    const gained = keys.filter((key) => ownersOf(now, key).includes(id) && !ownersOf(was, key).includes(id))
    return hasReplicas(now) && gained.length > 0 ? `${id} for ${formatThousands(gained.length)}` : []
  })
  const replicas = gainers.length > 0 ? `. New replicas: ${listNodes(gainers)} of the keys` : ''
  const primaries = `, with a new ${hasReplicas(now) ? 'primary' : 'owner'} for ${share}${reason}`
  const plan = `${length === 0 ? '' : primaries}${replicas}`
  return plan && plan + describeCombination(was, now)
}

/** A map that is published before the previous move has finished covers that move too. May be empty. */
function describeCombination(was: Layout, now: Layout): string {
  const listAbsent = (from: Layout, to: Layout) => from.members.filter(({ id }) => !isMember(to, id))
  const changes = [
    ...listAbsent(now, was).map(({ id }) => `${id} joining`),
    ...listAbsent(was, now).map(({ id }) => `${id} leaving`),
  ]
  return changes.length < 2 ? '' : `. These counts cover ${listNodes(changes)}, which are rebalanced together`
}

/**
 * Describes the latest rebalancing. A key counts as moved if its primary replica changed, which is the definition that
 * the run's outcome uses.
 */
export function describeMove(view: View): AccountEvent | null {
  const { before, layout } = view.truth
  if (before === null || layout === null) return null
  const keys = keysOf(layout)
  const moved = keys.filter((key) => ownersOf(before, key)[0] !== ownersOf(layout, key)[0])
  const [sources, targets] = [before, layout].map((each) => [
    ...new Set(moved.map((key) => ownersOf(each, key)[0]!)),
  ])
  const topic = `moved ${listMembers(layout)} ${layout.scheme} ${moved.length}`
  const [target] = targets!
  const isNew = targets!.length === 1 && !isMember(before, target!)
  const replicas = isNew || copiesIn(layout) === 1 ? null : describeNewReplicas(before, layout)
  if (replicas !== null)
    return {
      topic,
      text: `${replicas}, and ${moved.length === 0 ? 'none' : formatThousands(moved.length)} changed primary`,
    }
  if (moved.length === 0) {
    // If a layout change reverses an unfinished rebalancing, there is no net movement, although keys changed owner in
    // between.
    const text =
      view.truth.totalMoved > 0 && listMembers(before) === listMembers(layout)
        ? 'Every key ends up with its owner from before this rebalancing'
        : `No key changed its owner${explainIdleWeight(before, layout)}`
    return { topic, text }
  }
  const where = targets!.length === 1 ? ` to ${target}` : sources!.length === 1 ? ` off ${sources![0]}` : ''
  const copies = isNew ? keys.filter((key) => ownersOf(layout, key).indexOf(target!) > 0).length : 0
  const also = copies > 0 ? `, which also replicates ${formatThousands(copies)} more` : ''
  return {
    topic,
    text: `${formatThousands(moved.length)} of ${pluralize(keys.length, 'key')} ${where === '' ? `changed ${hasReplicas(layout) ? 'primary' : 'owner'}` : `moved${where}`}${also}${describeReshuffle(before, layout, moved)}`,
  }
}

function explainIdleWeight(before: Layout, { scheme, tokens, members }: Layout): string {
  const changed = members.find(({ id, weight }) =>
    before.members.some((old) => old.id === id && old.weight !== weight),
  )
  if (changed === undefined) return ''
  if (scheme === 'modulo') return ': hash mod N ignores weights'
  if (scheme !== 'ring') return ''
  return tokens * changed.weight < 1
    ? ': a node keeps at least one position on the ring'
    : ': no key hashes to a range that was reassigned'
}

function describeReshuffle(before: Layout, after: Layout, moved: readonly string[]): string {
  if (before.scheme !== 'modulo' || after.scheme !== 'modulo') return ''
  if (before.members.length === after.members.length) return ''
  const { length } = moved.filter(
    (key) => isMember(after, ownersOf(before, key)[0]!) && isMember(before, ownersOf(after, key)[0]!),
  )
  return length === 0
    ? ''
    : `. Hash mod N moved ${formatThousands(length)} of them between nodes that neither joined nor left`
}

function describeNewReplicas(before: Layout, after: Layout): string | null {
  const keys = keysOf(after)
  const gains = keys
    .map((key) => ownersOf(after, key).filter((id) => !ownersOf(before, key).includes(id)))
    .filter((ids) => ids.length > 0)
  if (gains.length === 0) return null
  const nodes = listNodes([...new Set(gains.flat())].sort())
  return `${nodes} took on replicas of ${formatThousands(gains.length)} of ${pluralize(keys.length, 'key')}`
}

export function listMembers({ members }: Layout): string {
  return members.map(({ id, weight }) => `${id}:${weight}`).join()
}
