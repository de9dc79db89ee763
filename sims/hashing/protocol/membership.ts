// Handles views (cluster maps) on a storage node. A view with a higher epoch replaces the current one, regardless of
// who sent it. A message from a later epoch is held until that epoch's view arrives. A message from an earlier epoch is
// rejected, and the node sends back its current view.

import type { NodeId } from '../../../src/kit/index.ts'
import { isMember, isOwedKeys, isOwner, keysOf, ownersOf, takesOver, type View } from './layout.ts'
import type { ReplicaMessage, Scan, StoreMessage } from './messages.ts'
import { INITIAL_RECORD, type State, type StoreCtx, storeNewerRecords } from './state.ts'

const MEMBERSHIP_RETRY_US = 150_000
/**
 * The maximum number of messages that a node holds while it waits for a newer view. Further messages are dropped, and
 * their senders retry.
 */
const MAX_PARKED = 100

export function directoryOf(ctx: StoreCtx): NodeId {
  return ctx.group('directory')[0]!
}

/** On a restart, requests any newer view from the directory. */
export function begin(disk: State['disk'], ctx: StoreCtx): void {
  if (disk.view !== null) ctx.note('restarted', disk.view.epoch, Object.keys(disk.data).length)
  if (ctx.now() > 0) askForView(disk, ctx)
}

function askForView({ view }: State['disk'], ctx: StoreCtx): void {
  ctx.send(directoryOf(ctx), { type: 'AskView', epoch: view?.epoch ?? 0 })
  ctx.setTimer('view', MEMBERSHIP_RETRY_US)
}

/** Retries if the node has no view yet, or if its join or leave request has not taken effect. */
export function onViewTimer(state: State, ctx: StoreCtx): void {
  const { view, hasLeft } = state.disk
  if (view === null) askForView(state.disk, ctx)
  else if (hasLeft === isMember(view.now, ctx.id)) requestMembershipChange(state, ctx)
}

/** Asks the directory to add or remove this node, and retries until the view reflects the change. */
function requestMembershipChange({ disk }: State, ctx: StoreCtx): void {
  const wants = disk.hasLeft ? 'out' : 'in'
  ctx.note('wishes', wants)
  ctx.send(directoryOf(ctx), { type: 'Wish', wants })
  ctx.setTimer('view', MEMBERSHIP_RETRY_US)
}

/** Handles a user's command to join or leave. */
export function onMembershipOrder(state: State, wants: 'in' | 'out', ctx: StoreCtx): void {
  ctx.write('hasLeft', wants === 'out')
  requestMembershipChange(state, ctx)
}

/**
 * Adopts the view if it is newer than the current one, and acknowledges it. Returns true if the view was adopted, in
 * which case the caller must rebuild any state derived from the view.
 */
export function receiveView(state: State, view: View, ctx: StoreCtx): boolean {
  const { disk } = state
  const known = disk.view?.epoch ?? 0
  const isNew = view.epoch > known
  if (isNew) adopt(state, view, ctx)
  // Sync before acknowledging, so that an acknowledged view survives a crash.
  ctx.sync()
  ctx.send(directoryOf(ctx), { type: 'ViewSeen', epoch: Math.max(known, view.epoch) })
  return isNew
}

function adopt(state: State, view: View, ctx: StoreCtx): void {
  const { disk } = state
  const isFirst = disk.view === null
  const wasMember = disk.view !== null && isMember(disk.view.now, ctx.id)
  const moving = disk.view
  ctx.write('view', view)
  ctx.note(view.was === null ? 'adopts' : 'adoptsMove', view.epoch, view.now.members.length, view.now.scheme)
  if (isFirst && disk.born === 0) load(state, view, ctx)
  if (isFirst && !isMember(view.now, ctx.id)) ctx.write('hasLeft', true)
  if (view.was === null || ctx.broken.dropsEarly === true)
    drop(state, view, hintUnclaimed(state, moving, view, ctx), ctx)
  const isIn = isMember(view.now, ctx.id)
  ctx.clearTimer('view')
  // The directory removed this node because it was unresponsive. The node never asked to leave, so it asks to rejoin.
  if (wasMember && !isIn && !state.disk.hasLeft) requestMembershipChange(state, ctx)
  else if (isIn === state.disk.hasLeft) ctx.setTimer('view', MEMBERSHIP_RETRY_US)
}

/** Loads the node's share of the initial data. The data is not loaded again after a disk loss. */
function load(state: State, { origin }: View, ctx: StoreCtx): void {
  ctx.write('born', ctx.now() + 1)
  const mine = keysOf(origin).filter((key) => ownersOf(origin, key).includes(ctx.id))
  if (mine.length === 0) return
  storeNewerRecords(
    state,
    mine.map((key) => ({ key, rec: INITIAL_RECORD })),
    ctx,
  )
  ctx.note('loaded', mine.length)
}

/**
 * Prevents rebalancing from dropping keys that clients added during the run. A node pulls data only if it takes over
 * one of the scenario's initial keys, so an added key may never reach its new owner. Stores each such key as a hint for
 * that owner, and returns the keys so that the caller keeps them.
 */
function hintUnclaimed(
  { disk }: State,
  moving: View | null,
  { now, was }: View,
  ctx: StoreCtx,
): readonly string[] {
  const before = moving?.was
  if (!before || was !== null) return []
  const original = new Set(keysOf(now))
  let id = disk.hints.at(-1)?.id ?? 0
  const hints = Object.keys(disk.data)
    .filter((key) => !original.has(key))
    .flatMap((key) =>
      ownersOf(now, key)
        .filter((to) => to !== ctx.id && takesOver(before, now, to, key) && !isOwedKeys(before, now, to))
        .map((to) => Object.freeze({ id: ++id, to, key, rec: disk.data[key]! })),
    )
  if (hints.length === 0) return []
  for (const { to, key } of hints) ctx.note('leavesHint', to, key)
  ctx.write('hints', [...disk.hints, ...hints])
  ctx.setTimer('hints', 1)
  return hints.map(({ key }) => key)
}

/** After rebalancing, deletes the keys that this node no longer owns. */
function drop({ disk }: State, view: View, unclaimed: readonly string[], ctx: StoreCtx): void {
  const keys = Object.keys(disk.data)
  const kept = keys.filter(
    (key) =>
      unclaimed.includes(key) ||
      (view.was === null ? isOwner(view, ctx.id, key) : ownersOf(view.now, key).includes(ctx.id)),
  )
  if (kept.length === keys.length) return
  ctx.write('data', Object.fromEntries(kept.map((key) => [key, disk.data[key]!])))
  ctx.note('dropped', keys.length - kept.length)
}

/**
 * Whether a query or a node-to-node message has the same epoch as this node. A message from a later epoch is held while
 * the node requests the view for that epoch. A message from an earlier epoch is rejected, and the node sends back its
 * current view. A quorum therefore never spans two epochs.
 */
export function isOfEpoch(
  state: State,
  from: NodeId,
  message: ReplicaMessage | (Scan & { readonly epoch: number }),
  ctx: StoreCtx,
): boolean {
  const { view } = state.disk
  if (view !== null && ctx.broken.ignoresEpochs === true) return true
  if (view === null || message.epoch > view.epoch) {
    park(state, from, message, ctx)
    return false
  }
  if (message.epoch === view.epoch) return true
  ctx.note('refusesEpoch', from, message.epoch, view.epoch)
  ctx.send(from, { type: 'View', epoch: view.epoch, view })
  return false
}

/**
 * Holds a message from a later epoch until that epoch's view arrives. Requests the view from the sender, which is known
 * to have that view.
 */
export function park({ disk, memory }: State, from: NodeId, message: StoreMessage, ctx: StoreCtx): void {
  const epoch = disk.view?.epoch ?? 0
  if (memory.parked.length < MAX_PARKED) memory.parked.push({ from, message })
  ctx.note('parks', from, message.type, epoch)
  ctx.send(from, { type: 'AskView', epoch })
}

export function sendViewIfNewer({ disk }: State, to: NodeId, epoch: number, ctx: StoreCtx): void {
  if (disk.view === null || disk.view.epoch <= epoch) return
  ctx.send(to, { type: 'View', epoch: disk.view.epoch, view: disk.view })
}

/**
 * Whether requests for incoming keys must wait: the `meanwhile` setting is 'wait', and the transfer is not finished.
 */
export function isWaitingForTransfer({ memory }: State, ctx: StoreCtx): boolean {
  return ctx.settings.meanwhile === 'wait' && memory.pull !== null && !memory.pull.isReady
}
