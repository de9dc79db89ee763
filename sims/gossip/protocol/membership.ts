// A member's list of all members, and how changes to the list spread (Das, Gupta and Motivala 2002, §4.1 and §4.2).
//
// Updates have no messages of their own: they are piggybacked on probes. A higher incarnation number overrides a lower
// one, and within an incarnation "dead" overrides "suspect", which overrides "alive". In the paper, a declaration of
// death is final. Here, as in HashiCorp's memberlist, a member can also refute being declared dead, and a periodic
// exchange of whole lists repairs what gossip missed.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Ctx, Entry, MemberMemory, Status, Sync } from '../system.ts'

const PRECEDENCE: Readonly<Record<Status, number>> = { alive: 0, suspect: 1, dead: 2 }
const MAX_UPDATES_PER_MESSAGE = 6
const NO_UPDATES: readonly Entry[] = Object.freeze([])

export function createEntry(member: NodeId, status: Status, incarnation: number): Entry {
  return Object.freeze({ member, status, incarnation })
}

export function overrides(a: Entry, b: Entry): boolean {
  return (a.incarnation - b.incarnation || PRECEDENCE[a.status] - PRECEDENCE[b.status]) > 0
}

/** Handles a failed probe of `member`: suspects it, or declares it dead if suspicion is off. */
export function suspect(memory: MemberMemory, member: NodeId, ctx: Ctx): void {
  const { status, incarnation } = memory.members[member]!
  if (status !== 'alive') return ctx.note('stillSilent', member, status)
  if (ctx.settings.suspicionUs === 0) ctx.note('declaresDead', member)
  else ctx.note('suspects', member, incarnation)
  store(memory, createEntry(member, suspectedStatus(ctx), incarnation), ctx)
}

export function onSuspicionTimeout(memory: MemberMemory, member: NodeId, ctx: Ctx): void {
  ctx.note('confirmsDead', member)
  store(memory, createEntry(member, 'dead', memory.members[member]!.incarnation), ctx)
}

export function merge(memory: MemberMemory, from: NodeId, update: Entry, ctx: Ctx): void {
  const known = memory.members[update.member]!
  if (update.member === ctx.id) return overrides(update, known) ? refute(memory, update, ctx) : undefined
  if (!overrides(update, known) && !(ctx.broken.lastUpdateWins === true && overrides(known, update))) return
  ctx.note('hears', from, update.member, update.status, update.incarnation)
  store(memory, update, ctx)
}

/**
 * Refutes an accusation against this member by raising its incarnation number. A restarted member also learns its
 * previous incarnation number from the accusation.
 */
function refute(memory: MemberMemory, { status, incarnation }: Entry, ctx: Ctx): void {
  const next = status === 'alive' || ctx.broken.keepsIncarnation === true ? incarnation : incarnation + 1
  if (status !== 'alive') ctx.note('refutes', status, next)
  store(memory, createEntry(ctx.id, 'alive', next), ctx)
}

function store(memory: MemberMemory, entry: Entry, ctx: Ctx): void {
  const { member, status } = entry
  if (status === 'suspect') ctx.setTimer(`suspect ${member}`, ctx.settings.suspicionUs)
  else if (memory.members[member]!.status === 'suspect') ctx.clearTimer(`suspect ${member}`)
  memory.members[member] = entry
  memory.transmissions[member] = 0
  memory.changeCount++
}

function suspectedStatus(ctx: Ctx): Status {
  return ctx.settings.suspicionUs === 0 ? 'dead' : 'suspect'
}

/**
 * Returns the updates to piggyback on a message, preferring those that have been sent the fewest times. If the
 * recipient is listed as suspect or dead, the entry about the recipient is always included, so that the recipient can
 * refute the accusation.
 */
export function takeUpdates(
  { members, transmissions }: MemberMemory,
  to: NodeId,
  ctx: Ctx,
): readonly Entry[] {
  const isAccused = members[to]!.status !== 'alive'
  const pending = Object.keys(transmissions)
  if (pending.length === 0 && !isAccused) return NO_UPDATES
  const limit = ctx.settings.retransmitFactor * (32 - Math.clz32(ctx.peers.length))
  const updates = isAccused ? [members[to]!] : []
  for (const member of pending.sort((a, b) => transmissions[a]! - transmissions[b]!)) {
    if (member === to) continue
    if (transmissions[member]! < limit && updates.length < MAX_UPDATES_PER_MESSAGE) {
      updates.push(members[member]!)
      transmissions[member]!++
    }
    if (transmissions[member]! >= limit) delete transmissions[member]
  }
  return updates
}

/**
 * Starts a full sync with the next peer in round-robin order. Dead peers are included, because nothing else would
 * reconnect the two sides after a partition.
 */
export function startSync(memory: MemberMemory, ctx: Ctx): void {
  const peers = ctx.broken.neverContactsDead === true ? livePeers(memory, ctx) : ctx.peers
  if (peers.length === 0) return
  const peer = peers[memory.syncCount++ % peers.length]!
  ctx.note('syncs', peer)
  sendList(memory, peer, 'Sync', ctx)
}

/**
 * Merges a peer's full membership list. The peer may itself have been partitioned away, so a member that the peer lists
 * as dead is only marked as suspect.
 */
export function onSync(memory: MemberMemory, from: NodeId, { type, entries }: Sync, ctx: Ctx): void {
  for (const entry of entries) {
    const { member, status, incarnation } = entry
    const isSurprising = status === 'dead' && member !== ctx.id && memory.members[member]!.status !== 'dead'
    merge(memory, from, isSurprising ? createEntry(member, suspectedStatus(ctx), incarnation) : entry, ctx)
  }
  if (type === 'Sync') sendList(memory, from, 'SyncReply', ctx)
}

function sendList(memory: MemberMemory, to: NodeId, type: Sync['type'], ctx: Ctx): void {
  memory.sentCount++
  ctx.send(to, { type, entries: Object.values(memory.members) })
}

/** Suspects count as live until they are declared dead. */
export function livePeers({ members }: MemberMemory, ctx: Ctx): NodeId[] {
  return ctx.peers.filter((id) => members[id]!.status !== 'dead')
}
