// The replica role: a node stores versions, serves reads, and holds hints for other nodes until those nodes are
// reachable again. A replica's replies reflect only durable data, because each reply is held until all earlier disk
// syncs have completed.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Read, Write, WriteReason, WriteReply } from './messages.ts'
import {
  type Hint,
  homeOf,
  persist,
  type QuorumCtx,
  type State,
  summarizeVersions,
  versionsAt,
} from './state.ts'
import { hasAll, mergeVersions, NO_VERSIONS, toneOf, type Version } from './versions.ts'

export const HANDOFF_EVERY_US = 250_000

/** Replies to a read with this node's versions or, on a fallback node, with the hints that it holds for the key. */
export function onRead(state: State, from: NodeId, m: Read, ctx: QuorumCtx): void {
  const versions = readLocally(state, m.key, ctx)
  ctx.note('readAnswered', from, m.key, summarizeVersions(versions).shows)
  ctx.send(from, {
    type: 'ReadReply',
    request: m.request,
    key: m.key,
    ...summarizeVersions(versions),
    versions,
  })
}

/**
 * The versions that this node returns for a key. A home replica excludes hints, because they belong to other nodes and
 * are deleted after handoff.
 */
export function readLocally({ disk }: State, key: string, ctx: QuorumCtx): readonly Version[] {
  const { conflicts } = ctx.settings
  if (homeOf(ctx, key).includes(ctx.id)) return versionsAt(disk, key)
  return disk.hints
    .filter((hint) => hint.key === key)
    .reduce((versions, hint) => mergeVersions(versions, hint.versions, conflicts), versionsAt(disk, key))
}

/** Stores a write or a hint, and acknowledges it once it is on disk. */
export function onWrite(state: State, from: NodeId, m: Write, ctx: QuorumCtx): void {
  if (m.hintFor === null) store(state, m.key, m.versions, m.why, from, ctx)
  else storeHint(state, m.hintFor, m.key, m.versions, ctx)
  persist(ctx)
  const { request, key, why, hintFor } = m
  ctx.send(from, { type: 'WriteReply', request, key, why, hintFor })
}

/** Merges the given versions into the stored ones, and drops any versions that are superseded. */
export function store(
  state: State,
  key: string,
  versions: readonly Version[],
  why: WriteReason | 'exchange',
  from: NodeId,
  ctx: QuorumCtx,
): void {
  const before = versionsAt(state.disk, key)
  const { conflicts } = ctx.settings
  const after = ctx.broken.lastArrivalWins === true ? versions : mergeVersions(before, versions, conflicts)
  if (after === before) {
    if (why !== 'exchange')
      ctx.note('hadIt', key, summarizeVersions(versions).shows, summarizeVersions(before).shows, from)
    return
  }
  ctx.put('data', key, Object.freeze(after))
  const { shows, stamp, writer } = summarizeVersions(after)
  ctx.note('stored', key, shows, why, toneOf(stamp, writer))
  if (after.length > 1) ctx.note('siblings', key, shows, after.length)
}

/**
 * Stores a write for hinted handoff. Dynamo §4.6: "the replica will have a hint in its metadata that suggests which
 * node was the intended recipient".
 */
export function storeHint(
  state: State,
  owner: NodeId,
  key: string,
  versions: readonly Version[],
  ctx: QuorumCtx,
): void {
  const { hints } = state.disk
  const { conflicts } = ctx.settings
  const old = hints.find((hint) => hint.owner === owner && hint.key === key)
  if (old !== undefined && hasAll(old.versions, versions, conflicts)) return
  const kept = mergeVersions(old?.versions ?? NO_VERSIONS, versions, conflicts)
  const hint: Hint = { id: state.memory.nextId++, owner, key, versions: kept }
  ctx.write('hints', [...hints.filter((each) => each !== old), hint])
  ctx.note('hintKept', owner, key, summarizeVersions(versions).shows)
  if (hints.length === 0) ctx.setTimer('handoff', HANDOFF_EVERY_US)
}

/**
 * Sends every hint to its owner, the replica that the write was intended for. A hint is retained until the owner has
 * the write on disk.
 */
export function onHandoffTimer(state: State, ctx: QuorumCtx): void {
  const { hints } = state.disk
  if (hints.length === 0) return
  for (const { id, owner, key, versions } of hints) {
    ctx.send(owner, {
      type: 'Write',
      request: id,
      key,
      why: 'handoff',
      hintFor: null,
      ...summarizeVersions(versions),
      versions,
    })
  }
  ctx.note('handsOff', hints.length)
  if (ctx.broken.hintsUnconfirmed === true) ctx.write('hints', [])
  else ctx.setTimer('handoff', HANDOFF_EVERY_US)
}

/** Deletes a hint once its owner has acknowledged it. */
export function onHandedOff(state: State, from: NodeId, m: WriteReply, ctx: QuorumCtx): void {
  const left = state.disk.hints.filter(({ id }) => id !== m.request)
  if (left.length === state.disk.hints.length) return
  ctx.write('hints', left)
  ctx.note('hintHome', from, m.key)
  if (left.length === 0) ctx.clearTimer('handoff')
}
