// Rolling hash of every event in a run: the event's time, kind and node, and the messages, requests and replies
// involved. The hash uses two 32-bit lanes of integer multiplication, so it is identical in every JavaScript engine.
// Equal fingerprints mean equal runs.

import type { Layout, Message } from './process.ts'

const LANE_A = 0x9e3779b1 | 0
const LANE_B = 0x85ebca6b | 0
const TWO_32 = 4294967296
const scratch = new Float64Array(1)
const scratchBits = new Uint32Array(scratch.buffer)
/** Size of the direct-mapped cache of string hashes. The same few strings recur: message types, keys and client ids. */
const TEXT_CACHE_SIZE = 256
const recentTexts: string[] = new Array(TEXT_CACHE_SIZE).fill('')
const recentHashes = new Int32Array(TEXT_CACHE_SIZE).fill(hashText(''))

/**
 * A message field that is excluded from the hash, so that an existing message type can carry more data without changing
 * the fingerprints of saved runs. The field's content must be determined by earlier events. Those events are hashed,
 * and so is everything that the receiver does afterwards.
 */
export const UNHASHED_FIELD = '$meta'

export class Fingerprint {
  a = 0x811c9dc5 | 0
  b = 0x1b873593 | 0

  int(x: number): void {
    const a = Math.imul(this.a ^ x, LANE_A)
    this.a = a ^ (a >>> 15)
    const b = Math.imul(this.b + x, LANE_B)
    this.b = b ^ (b >>> 13)
  }

  number(x: number): void {
    if ((x | 0) === x) this.int(x)
    else this.bits(x)
  }

  /**
   * Hashes a number by its IEEE 754 bits. Used for non-integers and for integers that do not fit in 32 bits. The low
   * word comes first on all supported machines.
   */
  bits(x: number): void {
    scratch[0] = x
    this.int(scratchBits[0]! | 0)
    this.int(scratchBits[1]! | 0)
  }

  text(s: string): void {
    const place = (s === '' ? 0 : 31 * s.length + s.charCodeAt(s.length >> 1)) & (TEXT_CACHE_SIZE - 1)
    if (recentTexts[place] !== s) {
      recentTexts[place] = s
      recentHashes[place] = hashText(s)
    }
    this.int(recentHashes[place]!)
  }

  /** Hashes any JSON value, visiting object keys in insertion order. */
  value(v: unknown): void {
    if (typeof v === 'number') this.number(v)
    else if (typeof v === 'string') this.text(v)
    else if (typeof v === 'boolean') this.int(v ? 0x7f4a7c15 : 0x2545f491)
    else if (v === null || v === undefined) this.int(0x5bd1e995)
    else if (Array.isArray(v)) this.array(v)
    else this.record(v as Record<string, unknown>)
  }

  /** Hashes a value from external input, independently of its key order. */
  canonical(v: unknown): void {
    if (typeof v !== 'object' || v === null) return this.value(v)
    const items = Array.isArray(v) ? v : keysAndValues(v as Record<string, unknown>)
    this.int(items.length)
    for (const item of items) this.canonical(item)
  }

  message(message: Message, layout?: Layout<Message>): void {
    if (layout === undefined) return this.record(message as unknown as Record<string, unknown>)
    this.text(message.type)
    layout(message, this)
  }

  array(items: readonly unknown[]): void {
    this.int(items.length)
    for (let i = 0; i < items.length; i++) this.value(items[i])
  }

  record(fields: Readonly<Record<string, unknown>>): void {
    // Most fields are small integers, so keep the two hash lanes in local variables and mix those fields inline.
    let { a, b } = this
    for (const key in fields) {
      const v = fields[key]
      if (typeof v === 'number' && (v | 0) === v) {
        a = Math.imul(a ^ v, LANE_A)
        a ^= a >>> 15
        b = Math.imul(b + v, LANE_B)
        b ^= b >>> 13
        continue
      }
      if (key === UNHASHED_FIELD) continue
      this.a = a
      this.b = b
      this.value(v)
      a = this.a
      b = this.b
    }
    this.a = a
    this.b = b
  }

  toString(): string {
    return hex(this.a) + hex(this.b)
  }
}

function hex(x: number): string {
  return ((x + TWO_32) % TWO_32).toString(16).padStart(8, '0')
}

function hashText(s: string): number {
  let h = 0x811c9dc5 | 0
  for (let i = 0; i < s.length; i++) h = Math.imul(h ^ s.charCodeAt(i), 0x01000193)
  return h
}

function keysAndValues(fields: Readonly<Record<string, unknown>>): unknown[] {
  const items: unknown[] = []
  for (const key of Object.keys(fields).sort()) items.push(key, fields[key])
  return items
}
