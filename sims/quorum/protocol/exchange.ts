// Anti-entropy (§4.7). A node periodically compares Merkle trees with each of its peers in turn. The comparison starts
// at the root and covers the keys that both nodes replicate. Where a leaf differs, the two nodes exchange the entries
// in that leaf. Replicas therefore converge even on keys that are never read.

import type { NodeId } from '../../../src/kit/index.ts'
import { childrenOf, type Data, fingerprintOf, hashesUnder, isLeaf, keysUnder } from './merkle.ts'
import type { Compare, Entry, Exchange } from './messages.ts'
import { homeOf, persist, type QuorumCtx, type State, versionsAt } from './state.ts'
import { store } from './store.ts'
import { hasAll } from './versions.ts'

/**
 * Starts the anti-entropy timer unless it is already running or disabled. The interval is jittered so that nodes do not
 * run in lockstep.
 */
export function armExchangeTimer({ memory }: State, ctx: QuorumCtx): void {
  const { exchangeEveryUs } = ctx.settings
  if (exchangeEveryUs === 0 || memory.isExchanging) return
  memory.isExchanging = true
  ctx.setTimer('exchange', ctx.randomInteger('exchange', Math.ceil(exchangeEveryUs / 2), exchangeEveryUs))
}

export function onExchangeTimer(state: State, ctx: QuorumCtx): void {
  const { memory } = state
  memory.isExchanging = false
  armExchangeTimer(state, ctx)
  const partners = ctx.peers.filter((peer) => Object.keys(dataSharedWith(state, peer, ctx)).length > 0)
  if (!memory.isExchanging || partners.length === 0) return
  memory.partner = (memory.partner + 1) % partners.length
  const partner = partners[memory.partner]!
  ctx.note('compares', partner)
  sendHashes(dataSharedWith(state, partner, ctx), '', partner, ctx)
}

/** Returns this node's data for the keys that are replicated on both this node and `other`. */
function dataSharedWith({ disk }: State, other: NodeId, ctx: QuorumCtx): Data {
  const isShared = (key: string) => {
    const home = homeOf(ctx, key)
    return home.includes(other) && home.includes(ctx.id)
  }
  // Usually every key is shared, and copying the data would be the costliest part of an exchange.
  if (Object.keys(disk.data).every(isShared)) return disk.data
  return Object.fromEntries(Object.entries(disk.data).filter(([key]) => isShared(key)))
}

function hashesOf(data: Data, path: string, ctx: QuorumCtx): readonly number[] {
  return hashesUnder(data, path, (key) =>
    fingerprintOf(key, ctx.broken.digestsCountKeys === true ? [] : data[key]!),
  )
}

function sendHashes(data: Data, path: string, to: NodeId, ctx: QuorumCtx): void {
  ctx.send(to, { type: 'Compare', path, hashes: hashesOf(data, path, ctx) })
}

/** Descends into the subtrees whose hashes differ. At a leaf, sends this node's entries. */
export function onCompare(state: State, from: NodeId, m: Compare, ctx: QuorumCtx): void {
  const data = dataSharedWith(state, from, ctx)
  const own = hashesOf(data, m.path, ctx)
  const different = childrenOf(m.path).filter((_, i) => own[i] !== m.hashes[i])
  if (m.path === '') ctx.note(different.length === 0 ? 'treesAgree' : 'treesDiffer', from, different.length)
  for (const path of different) {
    if (isLeaf(path)) sendEntries(data, path, from, false, ctx)
    else sendHashes(data, path, from, ctx)
  }
}

function sendEntries(data: Data, path: string, to: NodeId, isBack: boolean, ctx: QuorumCtx): void {
  const entries = keysUnder(data, path).map((key): Entry => ({ key, versions: data[key]! }))
  ctx.send(to, { type: 'Exchange', path, isBack, entries })
}

/** Merges the received entries, and replies with this node's entries if the sender is missing any of them. */
export function onExchange(state: State, from: NodeId, m: Exchange, ctx: QuorumCtx): void {
  for (const { key, versions } of m.entries) store(state, key, versions, 'exchange', from, ctx)
  persist(ctx)
  if (m.isBack) return
  const theirs: Data = Object.fromEntries(m.entries.map(({ key, versions }) => [key, versions]))
  const data = dataSharedWith(state, from, ctx)
  const { conflicts } = ctx.settings
  const lacks = keysUnder(data, m.path).some(
    (key) => !hasAll(versionsAt({ data: theirs, hints: [] }, key), data[key]!, conflicts),
  )
  if (lacks) sendEntries(data, m.path, from, true, ctx)
}
