// Compares the copies of a key across nodes. Nodes with equal copies are grouped, and groups that differ are classified
// as lagging or conflicting.

import type { Hue, KeyPicture, KeyShownPicture } from './picture.ts'
import { hueOf } from './picture.ts'

export interface Copy {
  readonly node: string
  /** An identifier for the copy's content. Copies with equal content have the same `name`. */
  readonly name: string
  readonly text: string
  /** A number that selects the hue. Consecutive numbers get different hues, and a number below 1 gets none. */
  readonly tone: number
}

const HUES = 4

/**
 * Groups the copies of a key by content. `lacks(one, other)` returns true if `other` contains something that `one` does
 * not. `elsewhere` lists hues that have another meaning in the same picture; they are used only if no other hue is
 * free.
 */
export function agreementOn(
  key: string,
  copies: readonly Copy[],
  lacks: (one: Copy, other: Copy) => boolean,
  elsewhere: readonly Hue[] = [],
): KeyPicture {
  const groups = new Map<string, Copy[]>()
  for (const copy of copies) {
    const group = groups.get(copy.name)
    if (group === undefined) groups.set(copy.name, [copy])
    else group.push(copy)
  }
  const firsts = [...groups.values()].map(([first]) => first!)
  const isBehind = (one: Copy) =>
    firsts.some((other) => other !== one && lacks(one, other) && !lacks(other, one))
  const hues = distinctHues(firsts, elsewhere)
  const shows = firsts.map(
    (first, i): KeyShownPicture => ({
      text: first.text,
      hue: hues[i] ?? null,
      nodes: groups.get(first.name)!.map(({ node }) => node),
      isBehind: isBehind(first),
    }),
  )
  return { key, isApart: shows.filter((each) => !each.isBehind).length > 1, shows }
}

/** Assigns each copy the hue that its `tone` selects, or the next free hue if the selected hue is taken. */
function distinctHues(firsts: readonly Copy[], elsewhere: readonly Hue[]): readonly Hue[] {
  const taken = new Set(elsewhere)
  return firsts.map(({ tone }) => {
    if (tone < 1) return null
    const free = Array.from({ length: HUES }, (_, i) => hueOf(tone + i)).find((hue) => !taken.has(hue))
    const hue = free ?? hueOf(tone)
    taken.add(hue)
    return hue
  })
}

export function isAgreed({ shows }: KeyPicture): boolean {
  return shows.length < 2
}

/** Sorts keys: conflicting keys first, then keys with lagging copies, then keys that all nodes agree on. */
export function byDisagreement(keys: readonly KeyPicture[]): readonly KeyPicture[] {
  const apart = keys.filter(({ isApart }) => isApart)
  const behind = keys.filter((key) => !key.isApart && !isAgreed(key))
  return [...apart, ...behind, ...keys.filter(isAgreed)]
}

const MAX_VALUE_LENGTH = 7

/** Builds the `value` field of a node picture: "x=7", or only the value if there is no room for the key. */
export function nodeValue(held: { readonly key: string; readonly text: string } | undefined): {
  value?: string
} {
  if (held === undefined) return {}
  const fitting = [`${held.key}=${held.text}`, held.text].find(({ length }) => length <= MAX_VALUE_LENGTH)
  return { value: fitting ?? `${held.text.slice(0, MAX_VALUE_LENGTH - 1)}…` }
}

/** Describes the value that each node holds for a key, such as "x differs: 7 at n1; 5 at n2 and n3, behind". */
export function agreementText({ key, isApart, shows }: KeyPicture): string {
  const [only] = shows
  if (only !== undefined && shows.length === 1) return `${key}: ${only.text} at ${joinNodeIds(only.nodes)}`
  const parts = shows.map(
    ({ text, nodes, isBehind }) => `${text} at ${joinNodeIds(nodes)}${isBehind ? ', behind' : ''}`,
  )
  return `${key} ${isApart ? 'is in conflict' : 'differs'}: ${parts.join('; ')}`
}

function joinNodeIds(nodes: readonly string[]): string {
  return nodes.length < 3 ? nodes.join(' and ') : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`
}
