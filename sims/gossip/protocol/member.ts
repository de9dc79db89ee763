// The failure detector of SWIM (Das, Gupta and Motivala 2002, §3.1 and §4.3).
//
// In every protocol period a member pings one other member. If no ack arrives in time, the member asks a few helpers to
// ping the target too and to relay the ack, which rules out a bad link. If no ack at all has arrived by the end of the
// period, the member suspects the target. Each member is also an instance of a service, and tells clients which
// instances it believes to be up.

import type { NodeId, Process } from '../../../src/kit/index.ts'
import type { Ctx, MemberMemory, Message, Probe, ProbeFields, System } from '../system.ts'
import {
  createEntry,
  livePeers,
  merge,
  onSuspicionTimeout,
  onSync,
  startSync,
  suspect,
  takeUpdates,
} from './membership.ts'

export const member: Process<object, MemberMemory, Message, System> = {
  name: 'member',
  format: () => ({}),
  boot(_disk, ctx) {
    const { periodUs, syncEveryUs } = ctx.settings
    const everyone = ctx.group('member')
    const isRestart = ctx.now() > 0
    // Members' protocol periods start at random offsets. A restarted member immediately requests the current membership
    // list from a peer.
    ctx.setTimer('period', periodUs * (0.1 + ctx.random('period offset')))
    ctx.setTimer('sync', isRestart ? 0 : syncEveryUs * (0.5 + ctx.random('sync offset') / 2))
    if (isRestart) ctx.note('restarts')
    return {
      members: Object.fromEntries(everyone.map((id) => [id, createEntry(id, 'alive', 0)])),
      transmissions: {},
      // Initialize the sequence number from the clock, so that a late ack from before a crash cannot match a new probe.
      seq: ctx.now(),
      awaited: [],
      isOrdered: false,
      upcoming: [],
      syncCount: everyone.indexOf(ctx.id),
      changeCount: 0,
      sentCount: 0,
      periodCount: 0,
    }
  },
  onMessage({ memory }, from, m, ctx) {
    if ('updates' in m) onProbeMessage(memory, from, m, ctx)
    else if ('entries' in m) onSync(memory, from, m, ctx)
    else if (m.type === 'Request') {
      ctx.note('serves', from)
      ctx.send(from, { type: 'Response', n: m.n })
    } else if (m.type === 'Lookup') {
      const instances = ctx.group('member').filter((id) => memory.members[id]!.status !== 'dead')
      ctx.note('lists', from, instances.length)
      ctx.send(from, { type: 'Instances', n: m.n, instances })
    }
  },
  onTimer({ memory }, timer, ctx) {
    if (timer === 'period') {
      for (const target of memory.awaited) suspect(memory, target, ctx)
      startPeriod(memory, null, ctx)
    } else if (timer === 'ack') probeIndirectly(memory, ctx)
    else if (timer === 'sync') {
      startSync(memory, ctx)
      ctx.setTimer('sync', ctx.settings.syncEveryUs)
    } else onSuspicionTimeout(memory, timer.slice('suspect '.length), ctx)
  },
  // A user-requested probe starts a new protocol period immediately. Any pending probe is abandoned, because it has not
  // had a full period to succeed.
  onOrder({ memory }, { name, target }, ctx) {
    if (name === 'probe' && ctx.peers.includes(String(target))) startPeriod(memory, String(target), ctx)
    else ctx.note('orderUnknown', name)
  },
}

function startPeriod(memory: MemberMemory, ordered: NodeId | null, ctx: Ctx): void {
  const { periodUs, ackTimeoutUs, probing } = ctx.settings
  const seq = ++memory.seq
  memory.periodCount++
  memory.isOrdered = ordered !== null
  memory.awaited = pickTargets(memory, ordered, ctx)
  const isNotable = memory.isOrdered || probing === 'all'
  for (const target of memory.awaited)
    send(memory, target, 'Ping', { origin: ctx.id, target, seq, isNotable }, ctx)
  if (memory.awaited.length > 1) ctx.note('pingsAll', memory.awaited.length)
  else if (memory.awaited.length === 1) ctx.note('pings', memory.awaited[0]!)
  ctx.setTimer('period', periodUs)
  if (memory.awaited.length > 0) ctx.setTimer('ack', ackTimeoutUs)
}

function pickTargets(memory: MemberMemory, ordered: NodeId | null, ctx: Ctx): NodeId[] {
  const { probing } = ctx.settings
  const live = livePeers(memory, ctx)
  if (probing === 'all') return ordered === null || live.includes(ordered) ? live : [...live, ordered]
  if (ordered !== null) return [ordered]
  if (probing === 'random') return sample(live, 1, 'probe target', ctx)
  memory.upcoming = memory.upcoming.filter((id) => memory.members[id]!.status !== 'dead')
  if (memory.upcoming.length === 0) memory.upcoming = sample(live, live.length, 'probe order', ctx)
  return memory.upcoming.splice(0, 1)
}

/** Removes up to `count` random candidates from the list and returns them. */
function sample(candidates: NodeId[], count: number, purpose: string, ctx: Ctx): NodeId[] {
  const picked: NodeId[] = []
  while (picked.length < count && candidates.length > 0)
    picked.push(candidates.splice(ctx.randomInteger(purpose, 0, candidates.length - 1), 1)[0]!)
  return picked
}

function probeIndirectly(memory: MemberMemory, ctx: Ctx): void {
  for (const target of memory.awaited) {
    const candidates = ctx.peers.filter((id) => id !== target && memory.members[id]!.status === 'alive')
    const helpers = sample(candidates, ctx.settings.indirectProbes, 'helpers', ctx)
    if (helpers.length === 0) ctx.note('noAck', target)
    else ctx.note('asksHelpers', target, helpers.length)
    for (const helper of helpers)
      send(memory, helper, 'PingReq', { origin: ctx.id, target, seq: memory.seq, isNotable: true }, ctx)
  }
}

function onProbeMessage(memory: MemberMemory, from: NodeId, m: Probe, ctx: Ctx): void {
  for (const update of m.updates) merge(memory, from, update, ctx)
  if (m.type === 'Ping' || (m.type === 'PingReq' && ctx.broken.acksForTarget === true)) {
    ctx.note('acks', from)
    send(memory, from, 'Ack', m, ctx)
  } else if (m.type === 'PingReq') {
    ctx.note('pingsFor', from, m.target)
    send(memory, m.target, 'Ping', m, ctx)
  } else if (m.origin !== ctx.id) {
    ctx.note('relays', m.target, m.origin)
    send(memory, m.origin, 'Ack', m, ctx)
  } else onAck(memory, from, m, ctx)
}

function onAck(memory: MemberMemory, from: NodeId, { seq, target }: Probe, ctx: Ctx): void {
  if (seq !== memory.seq || !memory.awaited.includes(target)) return ctx.note('ignoresReply', from)
  memory.awaited = memory.awaited.filter((id) => id !== target)
  if (memory.awaited.length === 0) ctx.clearTimer('ack')
  if (from === target) ctx.note('acked', target)
  else ctx.note('ackedIndirectly', target, from)
}

function send(memory: MemberMemory, to: NodeId, type: Probe['type'], probe: ProbeFields, ctx: Ctx): void {
  const { origin, target, seq, isNotable } = probe
  const updates = takeUpdates(memory, to, ctx)
  const news = updates[0] === undefined ? null : `${updates[0].member} ${updates[0].status}`
  memory.sentCount++
  ctx.send(to, { type, origin, target, seq, isNotable, updates, news })
}
