// Merkle trees for anti-entropy (§4.7). The root has four children with four leaves each, and the low bits of a key's
// hash select its leaf. If two replicas have the same hash for a subtree, they hold the same data in that subtree and
// need not exchange it.

import { hashOf } from './ring.ts'
import type { Version } from './versions.ts'

const DIGITS = [0, 1, 2, 3]
const FAN_OUT = DIGITS.length
const DEPTH = 2

export type Data = Readonly<Record<string, readonly Version[]>>

export function isLeaf(path: string): boolean {
  return path.length === DEPTH
}

export function childrenOf(path: string): readonly string[] {
  return DIGITS.map((digit) => `${path}${digit}`)
}

/** The path of the key's leaf. "31" is child 1 of the root's child 3. */
function leafOf(key: string): string {
  const hash = hashOf(key)
  return `${Math.floor(hash / FAN_OUT) % FAN_OUT}${hash % FAN_OUT}`
}

export function keysUnder(data: Data, path: string): readonly string[] {
  return Object.keys(data)
    .filter((key) => leafOf(key).startsWith(path))
    .sort()
}

/** The hashes of the four children of `path`. They do not depend on the order in which keys were inserted. */
export function hashesUnder(
  data: Data,
  path: string,
  fingerprint: (key: string) => number,
): readonly number[] {
  const sums = DIGITS.map(() => 0)
  for (const key of Object.keys(data)) {
    const leaf = leafOf(key)
    const child = Number(leaf[path.length])
    if (leaf.startsWith(path)) sums[child] = (sums[child]! + fingerprint(key)) >>> 0
  }
  return sums
}

/**
 * Hashes a key and its versions into a fingerprint. A subtree's hash is the sum of its keys' fingerprints, so the
 * fingerprints of similar keys must be uncorrelated.
 */
export function fingerprintOf(key: string, versions: readonly Version[]): number {
  return versions.reduce(
    (hash, { writer, n, stamp }) => mixBits(hash ^ hashOf(`${writer}:${n}:${stamp}`)),
    mixBits(hashOf(key)),
  )
}

/** The MurmurHash3 finalizer: each input bit affects about half of the output bits. */
function mixBits(hash: number): number {
  const first = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35)
  return (second ^ (second >>> 16)) >>> 0
}
