// Text that the "What happened" panel shows for the sharded store.

import {
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  faultsDuring,
  formatThousands,
  haltedStatusOf,
  isCut,
  isSlow,
  listNodes,
  type NodeId,
  nodesRunning,
  type Order,
  pluralize,
  safe,
  stuck,
  unavailabilityReason,
} from '../../src/kit/index.ts'
import {
  describeLastCopies,
  describeMissingKeys,
  describeRewrites,
  describeSurvivedWipes,
  explainHarm,
  resolveWrite,
} from './account/harms.ts'
import { describeMove, describePlan, hasCaches, hasReplicas, listMembers } from './account/moves.ts'
import { REPAIR_EVENTS } from './account/repairs.ts'
import { checkBackoff, checkTransfers, describeNeeds, describeStalledTransfer } from './account/transfers.ts'
import { namedKeys } from './protocol/keys.ts'
import {
  type View as ClusterMap,
  copiesIn,
  isMember,
  keysOf,
  type Layout,
  ownersOf,
  quorumSizeOf,
} from './protocol/layout.ts'
import { countReached, listEntryNodes } from './reach.ts'
import type { HashingSystem } from './system.ts'
import { describeObstacles, findOutage, isSplit, quorumOf } from './view/availability.ts'

type View = AccountView<HashingSystem>

const ORDERS: Readonly<Record<string, (order: Order, node: NodeId) => string>> = {
  join: (_, node) => `added ${node}`,
  leave: (_, node) => `asked ${node} to leave the cluster`,
  remove: ({ node }) => `removed ${node}`,
  weigh: ({ node, weight }) => `set ${node}’s weight to ${weight}`,
  split: ({ node, key }) => `split a range at ${key} for ${node}`,
  assign: ({ node, part }) => `assigned partition ${part} to ${node}`,
  query: () => 'counted the posts',
  both: ({ key, other, value }) => `wrote ${value} to ${key} and ${other}`,
}

export const account: AccountWords<HashingSystem> = {
  events: {
    letsGo({ member, why }, node, view) {
      if (why === 'silent')
        return {
          topic: `silent ${member}`,
          text: `${node} removed ${member}, which had stopped answering`,
          mechanism: 'The timeout counts from its last answer.',
        }
      return hasAskedToLeave(view, member)
        ? { topic: `left ${member}`, text: `${node} let ${member} leave` }
        : null
    },
    wishes(_, node, view) {
      const directory = nodesRunning(view.nodes, 'directory')[0]!.id
      if (canTalk(view, node, directory)) return null
      const change = hasAskedToLeave(view, node) ? 'leave' : isRejoining(view, node) ? 'rejoin' : 'join'
      return {
        topic: `wishes ${node}`,
        text: `${node} asked to ${change}, but had to wait for the directory, which was ${unavailabilityReason(view, directory, node)}`,
      }
    },
    keepsIn({ member, copies }, node, view) {
      const reason = `every key needs ${pluralize(copies, 'replica')}, and too few members would remain`
      return {
        topic: `kept ${member}`,
        text: hasAskedToLeave(view, member)
          ? `${member} could not leave yet: ${reason}`
          : `${node} did not remove ${member}: ${reason}`,
      }
    },
    asksAgain: (_, node, view) => describeStalledTransfer(view, node),
    recovers: ({ from }, node) => ({ text: `${node} recovered the cluster map from ${from}` }),
    announces: ({ epoch }, node, view) => ({
      topic: `map ${epoch}`,
      text: `${node} published a new cluster map${describePlan(view, epoch)}`,
      isMinor: true,
    }),
    settles: (_, __, view) => {
      const move = hasCaches(view) ? null : describeMove(view)
      const end = view.broken?.settlesEarly
        ? 'was declared finished after only one node had confirmed'
        : 'finished'
      return move && { ...move, ...describeMissingKeys(view), text: `Rebalancing ${end}. ${move.text}` }
    },
    letsIn: ({ member }, _, view) =>
      isRejoining(view, member)
        ? {
            topic: `rejoined ${member}`,
            text: `${member} rejoined after its removal`,
            mechanism:
              'A removed node that is running asks to join again, and the directory admits any known node.',
          }
        : null,
    ...REPAIR_EVENTS,
    changesHands: (_, __, view) => (hasCaches(view) ? describeMove(view) : null),
    emptyDisk(_, node, { nowUs, truth }) {
      if (truth.everMember[node] && truth.layout !== null && !isMember(truth.layout, node))
        return { subject: node, text: 'came back without any keys, but was no longer a member' }
      const repair = hasReplicas(truth.layout) ? ', and this store has no anti-entropy to restore them' : ''
      return nowUs > 0 && truth.everMember[node]
        ? { subject: node, text: `came back without any keys${repair}` }
        : null
    },
    startsEmpty: (_, node, { nowUs }) =>
      nowUs > 0 ? { subject: node, text: 'came back with an empty cache' } : null,
  },
  conditions: (view) => [...describeSurvivedWipes(view), ...describeLastCopies(view), ...conditions(view)],
  operationIdOf: ({ type }) => (type === 'ViewSeen' ? null : undefined),
  requestName: ({ f, key }) => (f === 'read' ? `read of ${key}` : f === 'query' ? f : null),
  explainHarm,
  undoing: describeRewrites,
  runningHarms: ({ truth: { keyLosses, firstKeyLoss } }) => ({
    keysLost: { count: keyLosses.length, first: firstKeyLoss, explanation: null, events: keyLosses },
  }),
  tolerance({ command }, { nodes, truth }) {
    const store = nodesRunning(nodes, 'store').find(({ id }) => 'node' in command && command.node === id)
    return store && !truth.everMember[store.id] ? `${store.id} was a spare, so it held no keys.` : null
  },
  resolution: resolveWrite,
  reply({ f, outcome, client, result }, { nodes }) {
    if (f !== 'query' || outcome !== 'ok') return null
    const { shards } = nodesRunning(nodes, 'client').find(({ id }) => id === client)!.memory!
    return `${client} queried ${pluralize(shards, 'node')} and counted ${pluralize(Number(result), 'matching post')}${nodes.some(({ plan }) => namedKeys(plan)) ? '. That is correct: this store has named keys instead of posts' : ''}`
  },
  role(node, { nodes }) {
    const { process } = nodes.find(({ id }) => id === node)!
    return process === 'directory' || process === 'database' ? `the ${process}` : null
  },
  order: (order, node) => ORDERS[order.name]?.(order, node) ?? null,
  harms: {
    keysLost: (n) => `${pluralize(n, 'key')} lost ${n === 1 ? 'its' : 'their'} last copy`,
    partialWrites: (n) => `${pluralize(n, 'two-key write')} ${n === 1 ? 'was' : 'were'} only half applied`,
  },
}

function hasAskedToLeave({ nodes }: View, member: NodeId): boolean {
  return nodesRunning(nodes, 'store').some(({ id, disk }) => id === member && disk.hasLeft)
}

/** True if the node found itself removed without having asked to leave, and has not seen itself readmitted since. */
function isRejoining({ truth }: View, member: NodeId): boolean {
  return truth.isEvicted[member] === true
}

function conditions(view: View): readonly Condition[] {
  const { id, disk } = nodesRunning(view.nodes, 'directory')[0]!
  if (disk.view === null || haltedStatusOf(view, id) !== null || !hasLostMap(view, disk.view))
    return checkFaults(view)
  const text = `${id} lost a published cluster map in a crash, so it [disagrees|disagreed] with the nodes about key placement`
  return [stuck('lostMap', text), ...checkFaults(view)]
}

function checkFaults(view: View): readonly Condition[] {
  const directory = nodesRunning(view.nodes, 'directory')[0]!
  const map = directory.disk.view
  if (view.faults.length === 0) return map?.was ? checkBackoff(view, map) : []
  // A directory whose disk was wiped has no cluster map, but the clients still have theirs.
  if (map === null)
    return view.truth.layout === null ? [] : checkDirectory(view, directory.id, view.truth.layout)
  if (map.was !== null) {
    // With one replica per key, rebalancing cannot finish unless the previous owners are reachable too.
    const members = [...map.now.members, ...(copiesIn(map.was) === 1 ? map.was.members : [])]
    const absent = [...new Set(members.map(({ id }) => id))].filter((id) => !canTalk(view, directory.id, id))
    // With replicas, the others do not need a member that has already confirmed its keys.
    const needed = absent
      .filter((id) => copiesIn(map.now) === 1 || directory.memory?.ready[id] !== map.epoch)
      // A removed node hands its keys straight to their new owners, without the directory.
      .filter((id) => isMember(map.now, id) || !map.now.members.every((each) => canTalk(view, each.id, id)))
    const isCutOff =
      members.length > 1 &&
      members.every(({ id }) => absent.includes(id) && haltedStatusOf(view, id) === null)
    const awaited = isCutOff || haltedStatusOf(view, directory.id) !== null ? [directory.id] : needed
    if (awaited.length === 0) {
      const waits = checkTransfers(view, map)
      const isStuck = waits.some(({ tone }) => tone === 'stuck')
      const keys = isStuck ? cacheKeyConditions(view, map, () => checkMovingKeys(view, map)) : []
      return [...waits, ...keys, ...checkSlowMembers(view, map)]
    }
    if (
      haltedStatusOf(view, directory.id) === null &&
      map.now.members.every(({ id }) => hasConfirmed(view, id, map))
    )
      return []
    if (
      isCutOff &&
      members.every(({ id }) => isCut(view, directory.id, id)) &&
      nodesRunning(view.nodes, 'store').every(({ disk }) => (disk.view?.epoch ?? 0) < map.epoch)
    )
      return [
        stuck(
          'rebalancing',
          `Rebalancing [cannot|could not] start: ${directory.id} [is|was] cut off, and no node [has|had] received its new map`,
        ),
      ]
    const text = `Rebalancing [waits|waited] for ${describeAbsent(view, awaited)}: ${explainAwaited(view, map, awaited, directory.id)}`
    const detour = view.settings.meanwhile === 'forward' &&
      !hasCaches(view) && {
        mechanism:
          'During a move, a request for a migrating key can need extra round trips to its old owner.',
      }
    return [
      { ...stuck('rebalancing', text), ...detour },
      ...cacheKeyConditions(view, map, () => checkMovingKeys(view, map)),
    ]
  }
  const database = nodesRunning(view.nodes, 'database')[0]
  if (database !== undefined)
    return haltedStatusOf(view, database.id) === null
      ? []
      : [
          stuck(
            'database',
            `Cache misses and writes [wait|waited] for ${describeAbsent(view, [database.id])}`,
          ),
        ]
  const found = cacheKeyConditions(view, map.now, () => checkKeys(view, map.now))
  return found.length > 0 ? found : checkDirectory(view, directory.id, map.now)
}

/** The directory finishes a rebalance only once every member has confirmed it, however slow that member is. */
function checkSlowMembers(view: View, map: ClusterMap): readonly Condition[] {
  const slow = map.now.members
    .map(({ id }) => id)
    .filter((id) => isSlow(view, id) && !hasConfirmed(view, id, map) && hasSlowedMessage(view, id))
  if (slow.length === 0) return []
  const text = `Rebalancing [waits|waited] for a confirmation from ${listNodes(slow)}, which ${slow.length === 1 ? '[is|was]' : '[are|were]'} slow`
  return [{ topic: 'slowRebalancing', tone: 'event', text }]
}

/** A slow member holds nothing up until a message has queued there since it became slow. */
function hasSlowedMessage(view: View, id: NodeId): boolean {
  return (view.inFlight?.() ?? []).some(
    ({ to, arrivesUs }) => to === id && arrivesUs < view.nowUs && isSlow(faultsDuring(view, arrivesUs), id),
  )
}

/** A confirmation that was sent before the fault still arrives, so it counts too. */
function hasConfirmed(view: View, id: NodeId, { epoch }: ClusterMap): boolean {
  return (
    nodesRunning(view.nodes, 'directory')[0]!.memory?.ready[id] === epoch ||
    (view.inFlight?.() ?? []).some(
      ({ from, message, doom }) =>
        from === id &&
        doom === null &&
        message.type === 'Ready' &&
        'epoch' in message &&
        message.epoch === epoch,
    )
  )
}

/** True if a node has a cluster map that the directory no longer knows. */
function hasLostMap({ nodes }: View, { epoch, now }: ClusterMap): boolean {
  return nodesRunning(nodes, 'store').some(
    ({ disk: { view } }) =>
      view !== null &&
      (view.epoch > epoch || (view.epoch === epoch && listMembers(view.now) !== listMembers(now))),
  )
}

function checkDirectory(view: View, directory: NodeId, { scheme }: Layout): readonly Condition[] {
  if (haltedStatusOf(view, directory) === null) return []
  return scheme === 'directory'
    ? [
        stuck(
          'directory',
          `Clients [cannot|could not] look up keys: the directory [is|was] ${unavailabilityReason(view, directory)}`,
        ),
      ]
    : [safe('Clients routed requests by their own copy of the cluster map')]
}

function explainAwaited(view: View, map: ClusterMap, awaited: readonly NodeId[], directory: NodeId): string {
  if (awaited.includes(directory)) return 'only the directory can end a move'
  if (!awaited.every((id) => isMember(map.now, id)))
    return 'keys have no replicas, so only their old owner can hand them over'
  const needs = awaited.every((id) => hasConfirmed(view, id, map)) ? describeNeeds(view, awaited, map) : null
  return needs ?? 'a move ends only when every member has confirmed its keys'
}

function checkMovingKeys(view: View, map: ClusterMap): readonly Condition[] {
  const outage = hasCaches(view) ? null : findOutage(view, map)
  if (outage === null) return []
  const keys = `${formatThousands(outage.keys.size)} of ${pluralize(keysOf(map.now).length, 'key')}`
  const verb = outage.keys.size === 1 ? '[is|was]' : '[are|were]'
  const topic = outage.reason.includes('migrating') ? 'movingKeysUnavailable' : 'keysUnavailable'
  return [{ ...stuck(topic, `${keys} ${verb} unavailable ${outage.reason}`), isPartial: true }]
}

/**
 * Caches the result, because checking every key is costly and the result changes only with the faults or the layout.
 */
const keyConditionsCache = new WeakMap<
  View['faults'],
  { readonly layout: Layout | ClusterMap; readonly found: readonly Condition[] }
>()

function cacheKeyConditions(
  view: View,
  layout: Layout | ClusterMap,
  check: () => readonly Condition[],
): readonly Condition[] {
  if (keyConditionsCache.get(view.faults)?.layout !== layout)
    keyConditionsCache.set(view.faults, { layout, found: check() })
  return keyConditionsCache.get(view.faults)!.found
}

function checkKeys(view: View, layout: Layout): readonly Condition[] {
  const clients = nodesRunning(view.nodes, 'client').filter(({ id }) => haltedStatusOf(view, id) === null)
  if (clients.length === 0) return []
  const members = layout.members.map(({ id }) => id)
  const entries = listEntryNodes(
    view,
    clients.map(({ id }) => id),
    members,
  )
  if (entries.length === 0 && members.every((id) => haltedStatusOf(view, id) === null))
    return [
      stuck(
        'keysUnavailable',
        'No key [can|could] be read or written: clients [cannot|could not] get a reply from any member',
      ),
    ]
  const reached = keysOf(layout).map((key) => {
    const owners = ownersOf(layout, key)
    const coordinators = owners.filter((id) => entries.includes(id))
    return Math.max(0, ...coordinators.map((from) => countReached(view, from, owners)))
  })
  const copies = copiesIn(layout)
  const [unreadable, unwritable] = [layout.reads, layout.writes].map(
    (policy) => reached.filter((count) => count < quorumSizeOf(policy, copies)).length,
  ) as [number, number]
  const fewest = reached.reduce((a, b) => Math.min(a, b), copies)
  const isOnlyPartitioned = view.faults.every(({ command }) => command.kind === 'cut')
  if (isOnlyPartitioned && copies === 1 && fewest === 1)
    return [safe('Every key’s owner [is|was] still reachable from a client')]
  if (unreadable + unwritable === 0)
    return fewest === copies ? [] : [safe(`Every key still [has|had] ${fewest} of its ${copies} replicas`)]
  // A write first reads its key's version.
  const what = unreadable >= unwritable ? 'read or written' : 'written'
  const absent = members.filter((id) => !entries.includes(id))
  const keys = `${formatThousands(Math.max(unreadable, unwritable))} of ${pluralize(reached.length, 'key')}`
  const areOthersSplit = copies > 1 && isSplit(view, entries)
  const reason = describeObstacles(absent, areOthersSplit)
  const quorum = copies === 1 ? '' : ` (each needs ${quorumOf(layout)} of ${copies} replicas)`
  // A second obstacle makes more keys unavailable, so it gets a line of its own.
  const topic =
    absent.length + Number(areOthersSplit) > 1
      ? `keysUnavailable ${Math.max(unreadable, unwritable)}`
      : 'keysUnavailable'
  return [{ ...stuck(topic, `${keys} [cannot|could not] be ${what} ${reason}${quorum}`), isPartial: true }]
}
