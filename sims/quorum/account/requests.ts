// Explains why a request failed, and what became of a write whose client never learned the outcome.

import {
  type AccountView,
  canTalk,
  haltedStatusOf,
  isLossy,
  joinWithAnd,
  listNodes,
  mayStillArrive,
  type NodeId,
  nodesRunning,
  type Operation,
  unavailabilityReason,
} from '../../../src/kit/index.ts'
import { REFUSED } from '../protocol/client.ts'
import { LEVELS } from '../protocol/messages.ts'
import { preferenceList } from '../protocol/ring.ts'
import { quorumSizesOf, versionsAt } from '../protocol/state.ts'
import { isSameWrite, type Version } from '../protocol/versions.ts'
import type { QuorumSystem } from '../system.ts'

type View = AccountView<QuorumSystem>

export function failure(operation: Operation, view: View): string | null {
  const { client, result } = operation
  const memory = nodesRunning(view.nodes, 'client').find(({ id }) => id === client)?.memory
  // A queued request may already have drawn another coordinator.
  if (!memory || (view.settings.anyCoordinator && memory.task !== null)) return null
  const { coordinator } = memory
  if (result === REFUSED) return explainRejection(operation, coordinator, view)
  return canTalk(view, client, coordinator)
    ? null
    : `its coordinator, ${coordinator}, was ${unavailabilityReason(view, coordinator)}, and clients do not retry elsewhere`
}

function explainRejection(
  { f, key, level, outcome }: Operation,
  coordinator: NodeId,
  view: View,
): string | null {
  const ring = nodesRunning(view.nodes, 'replica').map(({ id }) => id)
  const known = LEVELS.find((each) => each === level) ?? 'default'
  const { copies, r, w, isStrict } = quorumSizesOf(known, ring.length, view.settings)
  if (!isStrict) return null
  const home = preferenceList(ring, key, copies)
  const absent = home.filter((id) => !canTalk(view, coordinator, id)).sort()
  const reached = copies - absent.length
  const isWriteBack = f === 'read' && view.settings.writeBack && reached >= r && reached < w
  const need = outcome === 'unknown' || isWriteBack ? w : r
  const purpose = isWriteBack
    ? ' to write the value back'
    : f === 'write' && outcome === 'fail'
      ? ' to read the current version first'
      : ''
  if (reached >= need)
    return home.some((id) => isLossy(view, coordinator, id))
      ? `${coordinator} got too few replies for a quorum while the network was dropping messages`
      : null
  return `${coordinator} needed ${need} of ${copies} replicas${purpose}, but ${describeStates(absent, view)}`
}

function describeStates(ids: readonly NodeId[], view: View): string {
  const stateOf = (id: NodeId) => haltedStatusOf(view, id) ?? 'cut off'
  const clauses = [...new Set(ids.map(stateOf))].map((state) => {
    const group = ids.filter((id) => stateOf(id) === state)
    return `${listNodes(group)} ${group.length === 1 ? 'was' : 'were'} ${state}`
  })
  return joinWithAnd(clauses)
}

export function resolution({ id, key }: Operation, view: View): string | null {
  const put = view.truth.puts.findLast(({ operation }) => operation === id)
  if (put === undefined) return null
  const has = (versions: readonly Version[]) => versions.some((version) => isSameWrite(version, put.version))
  const replicas = nodesRunning(view.nodes, 'replica')
  const holders = replicas.filter(({ disk }) => has(versionsAt(disk, key))).map((node) => node.id)
  if (holders.length > 0) return `was stored on ${listNodes(holders)} anyway, so later reads could return it`
  const isPending = replicas.some(
    ({ disk, memory }) =>
      disk.hints.some(({ versions }) => has(versions)) ||
      memory?.requests.some(({ versions }) => has(versions)),
  )
  const isCarrier = (message: object) =>
    ('version' in message && has([message.version as Version])) ||
    ('versions' in message && has(message.versions as Version[]))
  return isPending || mayStillArrive(view, isCarrier) ? null : 'left no copy on any replica'
}
