// Quorum-specific text for "What happened".

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  faultsAtLastCrash,
  faultsDuring,
  haltedStatusOf,
  hasDiskWipe,
  hasFault,
  isSlow,
  listNodes,
  milliseconds,
  type NodeId,
  nodesRunning,
  pluralize,
  safe,
  slownessText,
  stuck,
} from '../../src/kit/index.ts'
import { describeMaskedLoss, describeOverwrite, explainHarm, findOverwrite } from './account/harms.ts'
import { effectiveSizes, failure, isAmongSlowest, reply, resolution } from './account/requests.ts'
import { nameOf } from './account/writes.ts'
import { reflectsVersion } from './observer/visibility.ts'
import { preferenceList } from './protocol/ring.ts'
import { versionsAt } from './protocol/state.ts'
import { valueText } from './protocol/versions.ts'
import type { QuorumSystem } from './system.ts'

type View = AccountView<QuorumSystem>

const REPAIRS: Readonly<Record<string, string>> = {
  repair: 'Read repair',
  exchange: 'Anti-entropy',
  handoff: 'Hinted handoff',
}

export const account: AccountWords<QuorumSystem> = {
  events: {
    takesSloppily: ({ key, value }, node) => ({
      text: `${node} accepted ${key}=${value} without a quorum of its home replicas`,
      mechanism:
        'A coordinator waits for the home replicas to time out before it settles for a sloppy quorum.',
    }),
    answersSloppily: ({ key }, node) => ({
      text: `${node} served ${key} without a quorum of its home replicas`,
      isMinor: true,
    }),
    hintKept: ({ owner }, node) => ({
      topic: `hint for ${owner}`,
      text: `${node} stored a hint for ${owner}, which had not confirmed a write in time`,
      isMinor: true,
    }),
    stored({ key, value, why }, node, view) {
      const repair = why in REPAIRS ? `${REPAIRS[why]} stored ${key}=${value} on ${node}` : null
      const overwrite = describeOverwrite(key, node, view)
      if (overwrite !== null) return overwrite
      const catchUp = describeCatchUp(key, node, why, view)
      if (repair === null) return catchUp
      // Each wiped replica gets its own line.
      return catchUp && !catchUp.isMinor
        ? { ...catchUp, text: repair }
        : { topic: why, text: repair, isMinor: why !== 'handoff' }
    },
    restarted({ keys }, node, view) {
      if (wasWiped(node, view.nowUs - 1, view)) return { subject: node, text: 'restarted with an empty disk' }
      if (!hasFault(faultsAtLastCrash(view, node), 'lyingDisk', node)) return null
      return {
        text: `${node} restarted with ${pluralize(keys, 'key')}`,
        mechanism: 'Its crash had erased whatever it stored while its disk ignored fsync.',
      }
    },
    hintHome: ({ owner }, node) => ({
      topic: `confirmed ${owner}`,
      text: `${node} had delivered its hint to ${owner}, which then had that write or one that supersedes it`,
      isMinor: true,
    }),
    truth: ({ key }, _node, view) => describeMaskedLoss(key, view),
    siblings: ({ key, count }, node) => ({ text: `${node} kept ${count} conflicting versions of ${key}` }),
    merges: ({ key, count }, node) => ({ text: `${node} merged ${count} conflicting values of ${key}` }),
  },
  conditions: (view) => [
    ...conditions(view),
    ...describeSlowQuorum(view),
    ...describeHarmlessWipes(view),
    ...findFutureWrite(view),
  ],
  order({ name, key, value = null, level = 'default' }) {
    if (level === 'default') return null
    return `${name === 'read' ? `read ${key}` : `wrote ${key}=${valueText(value)}`} at level “${level}”`
  },
  reply,
  failure,
  resolution,
  explainHarm,
  findOverwrite,
  tolerance,
}

/** Reports a replica that needs no repair, because a new write has replaced the value that a fault left it with. */
function describeCatchUp(key: string, node: NodeId, why: string, view: View): AccountEvent | null {
  const { nodes, truth, settings } = view
  const { data, previousData = {} } = truth.replicas[nodes.findIndex(({ id }) => id === node)]!
  const latest = truth.puts.findLast((put) => put.key === key && put.ackedRow >= 0)
  if (latest === undefined) return null
  const text = `A client’s ${why === 'put' ? 'write' : 'read'} brought ${key} up to date on ${node}`
  const [had, has] = [previousData, data].map((each) =>
    reflectsVersion(versionsAt({ data: each, hints: [] }, key), latest.version, settings.conflicts),
  )
  if (had || !has) return null
  if (wasWiped(node, latest.ackedUs, view)) return { topic: `refilled ${node}`, text }
  const wasAway = !canTalk(faultsDuring(view, latest.ackedUs, view.nowUs), latest.coordinator, node)
  return wasAway && canTalk(view, latest.coordinator, node)
    ? { topic: 'caughtUp', text, isMinor: true }
    : null
}

/** Correcting a clock does not correct the timestamps that it has given out. */
function findFutureWrite({ broken, faults, truth, nowUs, disturbedUs }: View): readonly Condition[] {
  if (!broken?.trustsClock || nowUs !== disturbedUs || faults.some(({ command }) => command.kind === 'clock'))
    return []
  const put = truth.puts.findLast(({ ackedRow, version }) => ackedRow >= 0 && version.stamp > nowUs)
  if (put === undefined) return []
  const text = `${nameOf(put)} kept its timestamp from the future, so it outranked any new write until ${milliseconds(put.version.stamp)} ms`
  return [{ topic: 'future', tone: 'event', text }]
}

function wasWiped(node: NodeId, sinceUs: number, view: View): boolean {
  return hasDiskWipe(faultsDuring(view, sinceUs, view.nowUs), node)
}

function ringIn({ nodes }: View): readonly NodeId[] {
  return nodesRunning(nodes, 'replica').map(({ id }) => id)
}

/**
 * Reports worst-case availability. For each client and key, it counts the replicas that are reachable through its
 * coordinator (the best one, if clients pick any), and then takes the minimum.
 */
function conditions(view: View): readonly Condition[] {
  const ring = ringIn(view)
  const { copies, r, w, isStrict } = effectiveSizes('default', view)
  const keys = new Set(nodesRunning(view.nodes, 'replica').flatMap(({ disk }) => Object.keys(disk.data)))
  const clients = nodesRunning(view.nodes, 'client').filter(({ id }) => haltedStatusOf(view, id) === null)
  const isolated = clients.find((client) => !ring.some((id) => canTalk(view, client.id, id)))
  if (isolated !== undefined)
    return [stuck('noQuorum', `${isolated.id} [cannot|could not] get a reply from any node`)]
  const { anyCoordinator } = view.settings
  const served = clients.filter(({ id, memory }) => anyCoordinator || canTalk(view, id, memory!.coordinator))
  if (served.length === 0 && clients.length > 0) {
    const running = ring.filter((id) => haltedStatusOf(view, id) === null)
    const isTooFew = (key: string) =>
      preferenceList(ring, key, copies).filter((id) => running.includes(id)).length < Math.min(r, w)
    const isHopeless = isStrict && keys.size > 0 && [...keys].every(isTooFew)
    const rest = isHopeless ? `, and too few replicas [are|were] running for R=${r} and W=${w}` : ''
    return [stuck('noQuorum', `No client [can|could] make a round trip to its coordinator${rest}`)]
  }
  const cases = served.flatMap(({ id, memory }) => {
    const coordinators = anyCoordinator
      ? ring.filter((each) => canTalk(view, id, each))
      : [memory!.coordinator]
    const subject = anyCoordinator ? id : `${id}’s coordinator, ${coordinators[0]},`
    return [...keys].map((key) => {
      const home = preferenceList(ring, key, copies)
      const counts = coordinators.map((from) => home.filter((to) => canTalk(view, from, to)).length)
      return { subject, key, reached: Math.max(...counts) }
    })
  })
  if (cases.length === 0) return []
  const { subject, key, reached } = cases.reduce((a, b) => (b.reached < a.reached ? b : a))
  // A quorum is no help to a client that cannot reach its coordinator.
  if (served.length < clients.length && (reached >= Math.max(r, w) || !isStrict)) return []
  if (reached === copies) return [safe('All replicas of every key [are|were] reachable')]
  const replicas = `${reached} of ${pluralize(copies, 'replica')}`
  const readQuorum = `R=${r}${view.broken?.quorumsMiss && r < Math.min(copies, view.settings.r) ? ' (lowered by the bug)' : ''}`
  if (reached >= Math.max(r, w))
    return [
      safe(`${replicas} ${reached === 1 ? '[is|was]' : '[are|were]'} enough for ${readQuorum} and W=${w}`),
    ]
  if (!isStrict) return [safe('A sloppy quorum kept the store available')]
  const unmet = [...(reached < r ? [readQuorum] : []), ...(reached < w ? [`W=${w}`] : [])].join(' and ')
  if (reached === 0) return [stuck('noQuorum', `${subject} [cannot|could not] reach any replica of ${key}`)]
  const proviso = view.broken?.countsStandIns ? ' without counting fallback nodes' : ''
  return [
    stuck('noQuorum', `${subject} [can|could] reach ${replicas} of ${key}, too few for ${unmet}${proviso}`),
  ]
}

/** Reports that a request in progress cannot reach its quorum without a slow node. */
function describeSlowQuorum(view: View): readonly Condition[] {
  const ring = ringIn(view)
  for (const { id, memory } of nodesRunning(view.nodes, 'client')) {
    if (!memory?.task || !canTalk(view, id, memory.coordinator)) continue
    if (isAmongSlowest(memory.coordinator, ring, view)) {
      const text = `Requests [wait|waited] for their slow coordinator, ${memory.coordinator}`
      return [{ topic: 'slowCoordinator', tone: 'event', text }]
    }
    const { key, level } = view.history[memory.operation]!
    const sizes = effectiveSizes(level, view)
    const isWriting = memory.stage === 'putting'
    const need = isWriting ? sizes.w : sizes.r
    const reached = preferenceList(ring, key, sizes.copies).filter((each) =>
      canTalk(view, memory.coordinator, each),
    )
    // A slow disk delays only writes.
    const slow = reached.filter((each) =>
      isSlow(view, each)
        ? isAmongSlowest(each, reached, view)
        : isWriting && slownessText(view, each) !== null,
    )
    if (reached.length < need || reached.length - slow.length >= need) continue
    const text = `Requests [wait|waited] for a slow replica (${slow.sort().join(' or ')}), because the ${isWriting ? 'write' : 'read'} quorum [needs|needed] ${need} of ${sizes.copies}`
    return [{ topic: 'slowQuorum', tone: 'event', text }]
  }
  return []
}

function describeHarmlessWipes({ faults, nodes, truth }: View): readonly Condition[] {
  return faults.flatMap(({ command, sinceUs }): Condition[] => {
    if (command.kind !== 'crash' || !command.loseDisk) return []
    if (truth.wrong.some(({ word, incident }) => word === 'lost' && incident.atUs === sinceUs)) return []
    const hints = truth.replicas[nodes.findIndex(({ id }) => id === command.node)]?.lostHints
    const loss = hints ? `lost ${pluralize(hints, 'undelivered hint')}, but ` : ''
    const text = `${command.node} ${loss}lost no current write: for each acknowledged one, another node had it or a write that outranks it`
    return [{ topic: `wiped ${command.node}`, tone: 'event', text }]
  })
}

function tolerance({ command }: View['faults'][number], view: View): string | null {
  if (command.kind === 'duplicate' && !view.broken?.lastArrivalWins)
    return 'A quorum counts each replica once, and storing the same version twice changes nothing.'
  if (!('node' in command) || !ringIn(view).includes(command.node)) return null
  if (command.kind === 'clock')
    return view.broken?.trustsClock ? null : 'Writes are ordered by their versions, not by clocks.'
  const { node } = command
  const keys = [...new Set(view.truth.puts.map(({ key }) => key))]
  const isHome = keys.some((key) => preferenceList(ringIn(view), key, view.settings.n).includes(node))
  const isCoordinator =
    view.settings.anyCoordinator ||
    nodesRunning(view.nodes, 'client').some(({ memory }) => memory?.coordinator === node)
  if (keys.length === 0 || isCoordinator) return null
  if (isHome) return command.kind === 'slow' || command.kind === 'slowDisk' ? explainSpareReplica(view) : null
  return `${node} is neither a home replica of ${listNodes(keys)} nor a client’s coordinator.`
}

function explainSpareReplica(view: View): string | null {
  const { copies, r, w } = effectiveSizes('default', view)
  const need = Math.max(r, w)
  const obstacles = view.faults.filter(
    ({ command }) => !['clock', 'duplicate', 'lyingDisk'].includes(command.kind),
  )
  return need < copies && obstacles.length === 1
    ? `A quorum needs only the fastest ${need} of ${copies} replicas.`
    : null
}
