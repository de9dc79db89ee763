// Text that the "What happened" panel shows for multi-leader replication.

import {
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  faultsDuring,
  haltedStatusOf,
  isCut,
  listNodes,
  mayStillArrive,
  meanLatencyUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  type Operation,
  pluralize,
  stuck,
  unavailabilityReason,
} from '../../src/kit/index.ts'
import { describeAvoidableDecline, describeDecline } from './account/declines.ts'
import { explainHarm, findRegion, MIN_MISSED_US } from './account/harms.ts'
import { listLeftovers } from './account/leftovers.ts'
import { describeDefeat, describeLastCopies, explainDiscard, explainReuse } from './account/losses.ts'
import { describeRegions, isRepairDropped } from './account/regions.ts'
import {
  describeCart,
  describeMiss,
  findOverwrite,
  hadTimeToArrive,
  listMissing,
  nameWithRegion,
  writesIn,
} from './account/writes.ts'
import { describeResurrections } from './observer/data.ts'
import { cellOf, isConflict, mergesOperations, replay } from './protocol/resolution.ts'
import { formatMoney, formatTask, formatValue } from './protocol/text.ts'
import { BALANCE, CART, countMissing, hasSeen, regionOf, type Value, type Write } from './protocol/writes.ts'
import type { Replicate, System } from './system.ts'

type View = AccountView<System>

const SLOWDOWNS: readonly string[] = ['latency', 'slow', 'slowDisk', 'loss']

export const account: AccountWords<System> = {
  events: {
    // Under a fault, the lost write has its own line. Without one, this is the step that leads up to the loss.
    discards: ({ change, other }, node, view) => {
      const { faults, disturbedUs } = view
      const rival = change === other ? 'another write of the same value' : other
      const text = `${node} discarded ${change}, whose timestamp was lower than that of ${rival}`
      // The write survives in a region that never catches up, so it does not count as lost.
      const stuckRegion = findStuckOrigin(change, view)
      if (stuckRegion !== undefined)
        return {
          topic: 'discards after a fault',
          text,
          mechanism: `${stuckRegion} had accepted ${change}, but is missing writes that are never resent${view.settings.resolution === 'lamport' ? ', so its Lamport clock does not count them' : ''}.`,
          repeats: () => 'More such discards followed',
        }
      return faults.length === 0 && disturbedUs <= 0 ? { text, isMinor: true } : null
    },
    conflict({ value }, node, view) {
      const { key } = logOf(node, view).at(-1)!
      const [a, b] = view.truth.regions.find(({ id }) => id === node)!.held[key] ?? []
      const mechanism = a && b && describeMiss(a, b, view).trim()
      return {
        topic: qualifyTopic('conflict', node, view),
        text: `${node} kept concurrent writes as siblings: ${value}`,
        ...(mechanism && { mechanism }),
      }
    },
    // The union of empty carts changes nothing.
    unites: ({ value }, node, view) =>
      value === 'empty'
        ? null
        : {
            topic: qualifyTopic('unites', node, view),
            text: `${node} merged concurrent writes by union into ${describeCart(value)}`,
            mechanism: 'The union keeps every item that is in any of the concurrent carts.',
          },
    repairs({ peer, count }, node, view) {
      // Across a one-way partition, the digest arrives but the writes sent in response do not.
      if (!canTalk(view, node, peer)) return null
      const log = logOf(node, view)
      const { counts, truncatedUs } = view.truth.regions.find(({ id }) => id === peer)!
      // Anti-entropy often resends writes that are still in flight, or that arrived after the digest was sent.
      // An unsynced write has not left its region yet.
      const lacking = log
        .slice(0, view.unsynced(node).syncedLengths.log)
        .filter((write) => !hasSeen(counts, write))
      const isMissed = (write: Write) => hasMissed(peer, write, view)
      if (!lacking.some(isMissed)) return null
      // Catching up after a crash has its own topic, because a partition may cause other repairs in the same run.
      const isAfterCrash = lacking.some(({ id }) => {
        const { acceptedUs, unreachable } = view.truth.lineage[id]!
        return truncatedUs > acceptedUs || unreachable[peer] === 'down'
      })
      const isErased = lacking.some(({ id }) => truncatedUs > view.truth.lineage[id]!.acceptedUs)
      const sent = Math.min(count, lacking.length)
      const missed = listMissing(counts, view).filter(isMissed).length
      const batch = sent < missed ? `${sent} of the ${missed} writes` : pluralize(sent, 'write')
      const isRelay = lacking.every((write) => isCut(view, regionOf(write), peer))
      if (isRepairDropped(view, node, peer))
        return {
          topic: `fails to repair ${peer}`,
          text: `${node} tried to send ${peer} ${batch} that it lacked, but the network dropped that anti-entropy message`,
        }
      return {
        topic: isAfterCrash
          ? `repairs ${peer} after a crash`
          : `${isRelay ? 'relays to' : 'repairs'} ${peer}`,
        text: `Anti-entropy sent ${peer} ${count > sent ? `${count} writes, including ` : ''}${batch} that it ${isErased || !lacking.every(isMissed) ? 'lacked' : 'had missed'}${isRelay ? `, by way of ${node}` : ''}`,
        ...(sent < missed && { mechanism: 'The rest must come from another region, or in a later round.' }),
        // After a heal, several regions send the same writes, so only a relay's later batches are news.
        ...(isRelay && { repeats: () => `${node} kept relaying writes to ${peer}` }),
      }
    },
    applies({ change }, node, view) {
      const log = logOf(node, view)
      // While something is slow or lossy, the regions keep falling behind again.
      if (view.faults.some(({ command }) => SLOWDOWNS.includes(command.kind))) return null
      // A write that arrives on time does not end a backlog.
      const batch = log.slice(-Number(/^(\d+) of /.exec(change)?.[1] ?? 1))
      const late = batch.filter(({ id }) => isOverdue(id, view))
      if (late.length === 0 || !haveAllCaughtUp(late, view)) return null
      const { regions } = view.truth
      // After a sequence number has been reused, equal version vectors no longer mean equal data.
      if (regions.some(({ truncatedUs }) => truncatedUs >= 0) && explainReuse(writesIn(view), view) !== null)
        return null
      const isExact = regions.every((a) => regions.every((b) => countMissing(a.counts, b.counts) === 0))
      return {
        topic: 'caughtUp',
        text: `Every region had caught up with the writes of the others${isExact ? '' : `, except some from the last ${milliseconds(MIN_MISSED_US)} ms`}`,
        ...describeMerges(node, log, view),
      }
    },
    accepts(_, node, view) {
      if (view.truth.regions.find(({ id }) => id === node)!.truncatedUs < 0) return null
      const write = logOf(node, view).at(-1)!
      const isShadowed = view.truth.regions.some(({ id, counts }) => id !== node && hasSeen(counts, write))
      const mechanism = isShadowed && explainReuse([write], view)
      return mechanism
        ? { text: `${node} accepted a write that looks like a duplicate to another region`, mechanism }
        : null
    },
    declines: describeAvoidableDecline,
    replays: (_, node) => ({ subject: node, text: 'restarted and replayed the local log', isMinor: true }),
    newActor: (_, node) => ({ text: `${node} came back with an empty log` }),
  },
  conditions: (view) => {
    const gaps = findPermanentGaps(view)
    const regions = describeRegions(view).filter(({ tone }) => tone !== 'safe' || gaps.length === 0)
    return [...findWaitingClients(view), ...listLeftovers(view), ...gaps, ...regions]
  },
  role: (node, view) =>
    view.settings.withdrawals === 'home' && node === view.truth.regions[0]!.id ? 'the home region' : null,
  namesClient: true,
  requestName: ({ f, key, value }) =>
    f === 'read' || f === 'write' || value === null
      ? null
      : `“${f} ${key === BALANCE ? formatMoney(Number(value)) : value}”`,
  reply,
  failure: explainPinnedWait,
  delay: explainPinnedWait,
  resolution,
  explainDiscard,
  findOverwrite,
  explainHarm,
  findHarmed,
  tolerance,
  harms: {
    resurrectedItems: describeResurrections,
    overdrafts: (n) => `${pluralize(n, 'withdrawal')} overdrew the account`,
  },
}

function logOf(node: NodeId, { nodes }: View): readonly Write[] {
  return nodesRunning(nodes, 'leader').find(({ id }) => id === node)!.disk.log
}

function tolerance({ command }: View['faults'][number], { settings, truth, broken }: View): string | null {
  if (command.kind === 'duplicate' && !broken?.appliesDuplicates && !broken?.ignoresCausalOrder)
    return 'A region ignores a write that it has already applied.'
  return command.kind === 'clock' &&
    settings.resolution === 'wallClock' &&
    truth.regions.some(({ id }) => id === command.node)
    ? 'Skew loses a write only if it reverses the timestamps of two writes to the same key.'
    : null
}

/** Explains a request whose region was unavailable for at least the first half of its wait. */
function explainPinnedWait({ client, invokedUs }: Operation, view: View): string | null {
  const region = findRegion(client, view)
  if (region === undefined) return null
  const [first, later] = [invokedUs, (invokedUs + view.nowUs) / 2].map((us) => {
    const then = faultsDuring(view, us)
    const halt = haltedStatusOf(then, region)
    if (isCut(then, client, region)) return `was cut off from ${region}`
    if (halt !== null) return `${region} was ${halt}`
    return isCut(then, region, client) ? `a cut link blocked ${region}’s replies` : null
  })
  return first !== null && first === later ? `${client} uses only its own region, and ${first}` : null
}

/**
 * Finds the operation that an anomaly is attributed to. An overdraft or a resurrected item has no single cause, so it
 * is attributed to the latest update.
 */
function findHarmed(row: number, { truth, history }: View): Operation | undefined {
  const wrong = truth.wrong.findLast(({ incident }) => incident.row === row)
  if (wrong !== undefined) return history[wrong.operation]
  return (
    history.findLast(({ completedRow }) => completedRow === row) ??
    history.findLast(({ f, invokedRow }) => f !== 'read' && invokedRow <= row)
  )
}

/** Gives siblings that a fault kept apart their own topic, so that a conflict in the fault-free run cannot hide them. */
function qualifyTopic(topic: string, node: NodeId, view: View): string {
  const { truth } = view
  const { held } = truth.regions.find(({ id }) => id === node)!
  const wereApart = Object.values(held).some((siblings) =>
    siblings.some((write) =>
      siblings.some(
        (other) =>
          regionOf(other) in truth.lineage[write.id]!.unreachable && hadTimeToArrive(write, other, view),
      ),
    ),
  )
  return wereApart ? `${topic} after a fault` : topic
}

function findWaitingClients(view: View): readonly Condition[] {
  const clients = nodesRunning(view.nodes, 'client').filter(({ id }) => haltedStatusOf(view, id) === null)
  const stranded = clients.filter(({ id, memory }) => !canTalk(view, id, memory!.region))
  const home = view.truth.regions[0]!.id
  const isForwarding = ({ memory }: (typeof clients)[number]) =>
    memory!.task !== null && memory!.isForHome && !canTalk(view, memory!.region, home)
  const conditions = [...new Set(stranded.map(({ memory }) => memory!.region))].map((region) => {
    const ids = stranded.filter(({ memory }) => memory!.region === region).map(({ id }) => id)
    const text = `${listNodes(ids)} ${ids.length === 1 ? '[is|was]' : '[are|were]'} pinned to ${region}, which [is|was] ${unavailabilityReason(view, region, ids[0])}`
    return stuck(`stranded ${region}`, text)
  })
  if (!clients.some((client) => !stranded.includes(client) && isForwarding(client))) return conditions
  return [
    ...conditions,
    stuck(
      'home',
      `Withdrawals [wait|waited] for ${describeAbsent(view, [home], `the home region, ${home}`)}`,
    ),
  ]
}

/** Gives the merged value of the latest write’s key, and of any other whose writes a fault kept from a region. */
function describeMerges(node: NodeId, log: readonly Write[], view: View): { mechanism?: string } {
  const missed = log.filter(({ id }) => Object.keys(view.truth.lineage[id]!.unreachable).length > 0)
  const mechanism = [...new Set([...missed, log.at(-1)!].map(({ key }) => key))]
    .filter((key) => mergesOperations(view.settings.resolution, key) && !view.broken?.appliesDuplicates)
    .map((key) => describeMerge(node, key, view))
    .join(' ')
  return mechanism ? { mechanism } : {}
}

function describeMerge(node: NodeId, key: string, view: View): string {
  const valueIn = (id: NodeId) =>
    formatValue(key, cellOf(replay(logOf(id, view), 'crdt', view.broken ?? {}), key).value)
  const value = valueIn(node)
  const place = view.truth.regions.every(({ id }) => valueIn(id) === value) ? 'every region' : node
  return key === CART
    ? `The CRDT left ${place} with ${describeCart(value)}. A removal cancels only the additions that its region had seen.${describeLostAddition(logOf(node, view), view)}`
    : `The CRDT added up the deposits and withdrawals of all regions, which left ${value} in ${place}.`
}

/** An item can be in the cart although an earlier addition of it was lost, which must not pass for a recovery. */
function describeLostAddition(log: readonly Write[], { truth }: View): string {
  const isLost = (write: Write) => !truth.regions.some(({ counts }) => hasSeen(counts, write))
  const lost = truth.lineage.flatMap((each) =>
    each?.write.op === 'add' && isLost(each.write) ? each.write : [],
  )
  const other = log.findLast(
    ({ op, arg, id }) => op === 'add' && lost.some((each) => each.arg === arg && each.id < id),
  )
  return other
    ? ` The lost “add ${other.arg}” was not recovered: ${regionOf(other)} accepted another one later.`
    : ''
}

/** A write that is still crossing a slow link is late, but has not been missed. */
function hasMissed(peer: NodeId, write: Write, view: View): boolean {
  const { acceptedUs, unreachable } = view.truth.lineage[write.id]!
  const transitUs = meanLatencyUs(faultsDuring(view, acceptedUs), regionOf(write), peer)
  return peer in unreachable || view.nowUs - acceptedUs >= MIN_MISSED_US + transitUs
}

function isOverdue(id: number, { truth, nowUs }: View): boolean {
  return nowUs - truth.lineage[id]!.acceptedUs >= MIN_MISSED_US
}

/** True if all regions are connected and lack only writes that may still be in flight. */
function haveAllCaughtUp(late: readonly Write[], view: View): boolean {
  const { regions, lineage } = view.truth
  const hubs = regions.filter((a) => regions.every((b) => a === b || canTalk(view, a.id, b.id)))
  // Relayed writes are always late, so they are news only if they had to wait for the relay to restart.
  const awaitedHub = late.some(({ id }) => hubs.some((hub) => lineage[id]!.unreachable[hub.id] === 'down'))
  if (hubs.length < regions.length && !awaitedHub) return false
  return writesIn(view).every((write) => {
    const { length } = regions.filter(({ counts }) => hasSeen(counts, write))
    return length === 0 || length === regions.length || !isOverdue(write.id, view)
  })
}

/** Without anti-entropy, finds the regions that missed a write and will therefore never catch up. */
function findPermanentGaps(view: View): readonly Condition[] {
  if (!view.broken?.noAntiEntropy || view.broken.ignoresCausalOrder) return []
  const { regions } = view.truth
  const old = writesIn(view).filter(
    (write) => isOverdue(write.id, view) && regions.some(({ counts }) => hasSeen(counts, write)),
  )
  return regions.flatMap(({ id, counts }): Condition[] => {
    const missed = old.find((write) => !hasSeen(counts, write))
    if (missed === undefined || haltedStatusOf(view, id) !== null) return []
    const isCarrier = (message: object) => (message as Partial<Replicate>).writes?.[0]?.id === missed.id
    if (mayStillArrive(view, isCarrier)) return []
    const text = `${id} had missed ${nameWithRegion(missed)}, which is never resent. It cannot apply any later write that depends on it, so the regions’ logs stay diverged`
    return [{ topic: `gap ${id}`, tone: 'event', text }]
  })
}

/** The region that accepted a write, if that region can never catch up. */
function findStuckOrigin(change: string, view: View): NodeId | undefined {
  const gaps = findPermanentGaps(view)
  const write = gaps.length > 0 && writesIn(view).findLast((each) => formatTask(each) === change)
  return write && gaps.some(({ topic }) => topic === `gap ${regionOf(write)}`) ? regionOf(write) : undefined
}

function reply(operation: Operation, view: View): string | null {
  const { id, f, client, key, outcome, result } = operation
  const { truth } = view
  if (outcome === 'fail') return f === 'withdraw' ? describeDecline(operation, view) : null
  if (outcome !== 'ok') return null
  if (f === 'read') {
    const value = formatValue(key, result as Value)
    if (isConflict(key, result)) return `${client} got conflicting values, ${value}`
    if (key === CART) return `${client} got ${describeCart(value)}`
    return key === BALANCE ? `${client} got a balance of ${value}` : null
  }
  const { write } = truth.lineage[id]!
  const holders: NodeId[] = truth.regions
    .filter((region) => logOf(region.id, view).findLast((each) => each.id === id))
    .map((region) => region.id)
  const verb = f === 'withdraw' ? 'Approved' : 'Acknowledged'
  // If the write was lost, do not say which regions had a copy. `holders` lists the regions that have seen the write,
  // and they may no longer store it.
  if (holders.length === 0 || truth.wrong.some(({ operation }) => operation === id))
    return `${verb}${describeLastCopies(write, view)}`
  const balance =
    key === BALANCE ? `. It left a balance of ${formatValue(key, write.value)} in ${regionOf(write)}` : ''
  const names = holders.length === truth.regions.length ? 'every region' : `only ${listNodes(holders)}`
  const spread = `${names} ${f === 'withdraw' ? 'knew of' : 'had'} it${balance}`
  return holders.every((region) => region === regionOf(write))
    ? `${verb} while ${spread}`
    : `${verb} by ${regionOf(write)} alone. When the reply arrived, ${spread}`
}

function resolution({ id, client, completedUs }: Operation, view: View): string | null {
  const write = view.truth.lineage[id]?.write
  if (write !== undefined && view.truth.regions.some(({ counts }) => hasSeen(counts, write)))
    return `took effect anyway: ${regionOf(write)} ${view.truth.lineage[id]!.acceptedUs > (completedUs ?? view.nowUs) ? `accepted it after ${client} had given up` : 'had accepted it'}${describeDefeat(write, view)}`
  const isCarrier = (message: object) =>
    ('id' in message && message.id === id) || (write !== undefined && 'writes' in message)
  const decliner = nodesRunning(view.nodes, 'leader').find(
    ({ disk }) => disk.executed[client]?.id === id && !disk.executed[client].isOk,
  )
  if (decliner)
    return `never took effect: ${decliner.id} declined it for lack of funds, but that reply did not reach ${client} in time`
  if (mayStillArrive(view, isCarrier)) return null
  return write === undefined
    ? 'never took effect: no region accepted it'
    : `left no copy in any region: ${regionOf(write)} had accepted it, but every copy was lost in a crash`
}
