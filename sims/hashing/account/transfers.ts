// Explains a rebalancing that is stalled between members, although the directory can reach all of them.

import {
  type AccountView,
  type Condition,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  nodesRunning,
  stuck,
} from '../../../src/kit/index.ts'
import type { View as ClusterMap } from '../protocol/layout.ts'
import { canFinishWithout } from '../protocol/transfer.ts'
import type { HashingSystem } from '../system.ts'

export function checkTransfers(view: AccountView<HashingSystem>, map: ClusterMap): readonly Condition[] {
  const { epoch, was } = map
  const waits = nodesRunning(view.nodes, 'store').flatMap(({ id, memory }) => {
    const pull = memory?.pull
    if (!was || pull?.epoch !== epoch || pull.isReady || haltedStatusOf(view, id) !== null) return []
    const absent = Object.keys(pull.sources).filter(
      (source) => pull.sources[source]!.items === null && !canTalk(view, id, source),
    )
    return !canFinishWithout(absent, pull, map)
      ? `${id} [needs|needed] a list of keys from ${describeAbsent(view, absent)}`
      : []
  })
  return waits.length === 0 ? [] : [stuck('transfer', `Rebalancing [cannot|could not] finish: ${waits[0]}`)]
}
