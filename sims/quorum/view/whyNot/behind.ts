// Explains why a replica is stale (the replica was down, or the write message was lost), and which mechanism will
// update the replica: the write itself, a hint (§4.6), read repair (§5) or anti-entropy (§4.7).

import {
  type Fact,
  haltText,
  isMessageInFlight,
  timeUntilTimerText,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import type { Write } from '../../protocol/messages.ts'
import { summarizeVersions, versionsAt } from '../../protocol/state.ts'
import { hasAll, type Version } from '../../protocol/versions.ts'
import { newestOf } from '../copiesTable.ts'
import { keysIn } from '../replicaComparison.ts'
import { homeIn, type Replica, type Scene, unreachableReason } from './scene.ts'

export function staleReplicaQuestions(scene: Scene): readonly WhyNotQuestion[] {
  const nodes = scene.view.nodes.filter((node) => node.process === 'replica')
  const { conflicts } = scene.view.settings
  return keysIn(nodes).flatMap((key) => {
    const newest = newestOf(nodes, key, conflicts)
    return scene.replicas
      .filter(
        ({ id, disk }) =>
          homeIn(scene, key).includes(id) && !hasAll(versionsAt(disk, key), newest, conflicts),
      )
      .map((replica) => ({
        id: `behind ${replica.id} ${key}`,
        ask: `Why does ${replica.id} not have ${key}=${summarizeVersions(newest).shows}?`,
        about: { node: replica.id },
        answer: answerOf(scene, replica, key, newest),
      }))
  })
}

function answerOf(
  scene: Scene,
  replica: Replica,
  key: string,
  newest: readonly Version[],
): WhyNotQuestion['answer'] {
  const { view } = scene
  const { id, disk } = replica
  const { conflicts } = view.settings
  const own = versionsAt(disk, key)
  const has = own.length === 0 ? 'nothing' : summarizeVersions(own).shows
  const halt = haltText(view, id)
  const holders = scene.replicas.filter((each) => hasAll(versionsAt(each.disk, key), newest, conflicts))
  const apart = holders.filter((each) => unreachableReason(view, each.id, id) !== null)
  const coming = isWriteInFlight(scene, replica, key)
  const ways = repairMechanismsOf(scene, replica, key)
  const say = coming
    ? `It is in flight to ${id}`
    : halt !== null
      ? `${id} ${halt}, and misses all writes until it is back`
      : apart.length > 0 && apart.length === holders.length
        ? `No node that has it can reach ${id}`
        : `The write to ${id} did not arrive, and no node has resent it`
  return {
    say,
    facts: [{ holds: false, text: `${id} has ${has}` }, ...ways],
    rule: ways.length === 0 ? null : '§4.6, §4.7, §5',
  }
}

function isWriteInFlight({ view, replicas }: Scene, { id }: Replica, key: string): boolean {
  return replicas.some((from) =>
    isMessageInFlight(
      view,
      from.id,
      id,
      (message) =>
        message.type === 'Write' && (message as Write).key === key && (message as Write).hintFor === null,
    ),
  )
}

/** Lists the mechanisms that could update the replica, and whether each is available. */
function repairMechanismsOf({ view, replicas }: Scene, { id }: Replica, key: string): readonly Fact[] {
  const { exchangeEveryUs, hints } = view.settings
  const keepers = replicas.filter(({ disk }) =>
    disk.hints.some((hint) => hint.owner === id && hint.key === key),
  )
  const kept = keepers.map((keeper): Fact => {
    const due = timeUntilTimerText(view, keeper.id, 'handoff')
    const when = due === null ? '' : `, and tries again ${due}`
    const isReached = unreachableReason(view, keeper.id, id) === null && haltText(view, keeper.id) === null
    return { holds: isReached, text: `${keeper.id} holds a hint for ${id}${when}` }
  })
  return [
    ...kept,
    ...(kept.length === 0
      ? [{ holds: false, text: hints ? 'No node holds a hint for it' : 'Hinted handoff is off' }]
      : []),
    {
      holds: view.broken.noReadRepair !== true,
      text: view.broken.noReadRepair === true ? 'Read repair is off' : `The next read of ${key} repairs it`,
    },
    {
      holds: exchangeEveryUs > 0,
      text: exchangeEveryUs > 0 ? 'Anti-entropy will eventually repair it' : 'Anti-entropy is off',
    },
  ]
}
