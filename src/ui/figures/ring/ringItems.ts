// The items on the ring and the ruler that can be hovered or reached by keyboard, and their text descriptions.

import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { CIRCLE } from './arcs.ts'
import type { RingModel } from './model.ts'
import { percent } from './numbers.ts'

/**
 * `index` is a position in `picture.nodes` for a node, in the arcs in ring order for a token, and in `picture.keys` for
 * a key.
 */
export type RingItem =
  | { readonly kind: 'node'; readonly index: number }
  | { readonly kind: 'token'; readonly index: number }
  | { readonly kind: 'key'; readonly index: number }

export type RingItemKind = RingItem['kind']

export const KIND_NAMES: Readonly<Record<RingItemKind, string>> = {
  node: 'nodes',
  token: 'points',
  key: 'keys',
}

/**
 * Returns the kinds of item that the figure contains, in the order in which the Up and Down keys cycle through them.
 */
export function kindsOf({ picture }: RingModel): readonly RingItemKind[] {
  return [
    'node',
    ...(picture.arcs === null ? [] : (['token'] as const)),
    ...(picture.keys.length === 0 ? [] : (['key'] as const)),
  ]
}

export function countOf({ picture }: RingModel, kind: RingItemKind): number {
  if (kind === 'node') return picture.nodes.length
  return kind === 'token' ? (picture.arcs?.until.length ?? 0) : picture.keys.length
}

/** Returns the item at a position in navigation order. Keys are ordered by ring position, and other items by index. */
export function ringItemAt({ byPlace }: RingModel, kind: RingItemKind, place: number): RingItem {
  return { kind, index: kind === 'key' ? byPlace[place]! : place }
}

export function positionOf({ byPlace }: RingModel, { kind, index }: RingItem): number {
  return kind === 'key' ? byPlace.indexOf(index) : index
}

/** Returns the navigation position after a key press, or null for an unbound key. */
export function positionAfterKey(
  model: RingModel,
  name: string,
  now: { readonly kind: RingItemKind; readonly place: number },
): { readonly kind: RingItemKind; readonly place: number } | null {
  const count = countOf(model, now.kind)
  const kinds = kindsOf(model)
  const other = (step: number) => {
    const kind = kinds[(kinds.indexOf(now.kind) + step + kinds.length) % kinds.length]!
    return { kind, place: nearest(model, now, kind) }
  }
  const to = (place: number) => ({ kind: now.kind, place: Math.max(0, Math.min(count - 1, place)) })
  switch (name) {
    case 'ArrowRight':
      return { kind: now.kind, place: (now.place + 1) % count }
    case 'ArrowLeft':
      return { kind: now.kind, place: (now.place - 1 + count) % count }
    case 'ArrowDown':
      return other(1)
    case 'ArrowUp':
      return other(-1)
    case 'Home':
      return to(0)
    case 'End':
      return to(count - 1)
    case 'PageDown':
      return to(now.place + Math.max(1, Math.floor(count / 10)))
    case 'PageUp':
      return to(now.place - Math.max(1, Math.floor(count / 10)))
    default:
      return null
  }
}

/**
 * Returns the position of the corresponding item of kind `wanted`: the owner node, or the next token or key on the
 * ring.
 */
function nearest(
  model: RingModel,
  { kind, place }: { readonly kind: RingItemKind; readonly place: number },
  wanted: RingItemKind,
): number {
  const { arcs, keys } = model.picture
  const { index } = ringItemAt(model, kind, place)
  if (wanted === 'node') return kind === 'token' ? arcs!.owner[index]! : (keys[index]?.owners[0] ?? 0)
  const at =
    kind === 'key' ? keys[index]!.at : kind === 'token' ? arcs!.until[index]! : firstPointOf(model, index)
  const found =
    wanted === 'token'
      ? Array.prototype.findIndex.call(arcs!.until, (until: number) => until >= at)
      : model.byPlace.findIndex((key) => keys[key]!.at >= at)
  return Math.max(0, found)
}

function firstPointOf({ picture: { arcs } }: RingModel, node: number): number {
  const i = arcs === null ? -1 : Array.prototype.indexOf.call(arcs.owner, node)
  return i < 0 ? 0 : arcs!.until[i]!
}

/** Formats a position as a fraction of the ring, e.g. "0.371". */
export function placeText(at: number): string {
  return (Math.floor((at / CIRCLE) * 1000) / 1000).toFixed(3)
}

export function sentenceOf(model: RingModel, thing: RingItem): string {
  if (thing.kind === 'node') return nodeSentence(model, thing.index)
  return thing.kind === 'token' ? tokenSentence(model, thing.index) : keySentence(model, thing.index)
}

function nodeSentence({ picture, shares, tokens }: RingModel, index: number): string {
  const { id, keys, keysBefore, held, load, isMember, isUp, weight } = picture.nodes[index]!
  const was = keysBefore === null || keysBefore === keys ? '' : `, ${keysBefore} before`
  const circle =
    shares === null ? '' : `; ${percent(shares[index]!)} of the circle in ${arcsText(tokens![index]!)}`
  return [
    `${id}${isUp ? '' : ', down'}${isMember ? '' : ', not a member'}: primary owner of ${keysText(keys)}${was}${circle}`,
    `It stores ${held} replicas of keys and has served ${load} requests lately${weight === 1 ? '' : `; its weight is ${weight}`}`,
  ].join('. ')
}

function tokenSentence({ picture: { arcs, nodes } }: RingModel, index: number): string {
  const { until, owner } = arcs!
  const before = until[(index - 1 + until.length) % until.length]!
  const length = (until[index]! - before + CIRCLE) % CIRCLE || CIRCLE
  return `Virtual node of ${nodes[owner[index]!]!.id} at ${placeText(until[index]!)} of the circle: it ends an arc of ${percent(length / CIRCLE)}`
}

function keySentence({ picture, states }: RingModel, index: number): string {
  const { key, at, owners, ownersBefore, held } = picture.keys[index]!
  const name = (node: number) => picture.nodes[node]!.id
  const [first, ...copies] = owners.map(name)
  const state = states[index]!
  const missing = owners.filter((owner) => !held.includes(owner)).map(name)
  return [
    `${key} at ${placeText(at)} of the circle: ${first} is its primary owner`,
    copies.length === 0 ? '' : `, with replicas on ${copies.join(' and ')}`,
    state.isMoved ? `; before, ${name(ownersBefore[0]!)} was` : '',
    state.isAwaited ? `. Not yet on ${missing.join(' and ')}` : '',
    ...describeStaleRoutes(picture, index),
  ].join('')
}

/** Describes the nodes that would route this key to the wrong owner because their routing table is stale. */
function describeStaleRoutes({ keys, nodes, behind }: RingPicture, index: number): readonly string[] {
  return behind
    .filter(({ owners }) => owners[index] !== keys[index]!.owners[0])
    .map(
      ({ who, says, owners }) =>
        `. ${who}, at ${says}, looks for it on ${nodes[owners[index]!]?.id ?? 'nobody'}`,
    )
}

function keysText(keys: number): string {
  return keys === 1 ? '1 key' : `${keys} keys`
}

function arcsText(arcs: number): string {
  return arcs === 1 ? '1 arc' : `${arcs} arcs`
}
