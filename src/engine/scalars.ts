// A compact sequence of scalars, most of which are small integers or interned strings. Each value is a varint (seven
// data bits per byte plus a continuation bit) whose lowest two bits are a type tag.

import { Column, IN_PAGE, PAGE_ROWS } from './pages.ts'

const NATURAL = 0
const NEGATIVE = 1
const TEXT = 2
const OTHER = 3
/** Integers below this limit fit into 32 bits together with their tag. */
const SMALL = 1 << 30
const MAX_BYTES = 5

/**
 * The codes stored under the type tag OTHER. FLOAT is followed by eight bytes, and WIDE by two values: the high
 * and low part of a large natural number. An array is stored as the single code ARRAY + length.
 */
const NULL = 0
const FALSE = 1
const TRUE = 2
const FLOAT = 3
const WIDE = 4
const ARRAY = 5

const float = new Float64Array(1)
const floatBytes = new Uint8Array(float.buffer)

/** String interning table. It is append-only, so runs with a common prefix can share it. */
export class StringTable {
  private readonly ids = new Map<string, number>()
  private readonly list: string[] = []

  idOf(text: string): number {
    return this.ids.get(text) ?? this.add(text)
  }

  textOf(id: number): string {
    return this.list[id]!
  }

  private add(text: string): number {
    this.ids.set(text, this.list.length)
    return this.list.push(text) - 1
  }
}

/** A column of varint-encoded scalars. `length` is in bytes. */
export class Scalars extends Column<Uint8Array> {
  /** Byte offset of the next `read`. */
  cursor = 0
  private readonly texts: StringTable

  constructor(texts: StringTable) {
    super(Uint8Array)
    this.texts = texts
  }

  /** Appends a value. An object is stored as null, and an array as its length only. */
  push(value: unknown): void {
    if (typeof value === 'number') this.pushNumber(value)
    else if (typeof value === 'string') this.put(TEXT, this.texts.idOf(value))
    else if (typeof value !== 'object') this.put(OTHER, value ? TRUE : FALSE)
    else this.put(OTHER, Array.isArray(value) ? ARRAY + value.length : NULL)
  }

  pushNumber(value: number): void {
    if ((value & (SMALL - 1)) === value) this.put(NATURAL, value)
    else this.pushRare(value)
  }

  /**
   * Reads the value at the cursor and advances the cursor. Array items are not stored, so an array is returned as nulls
   * of the same length.
   */
  read(): unknown {
    const code = this.take()
    const kind = code & 3
    const value = code >>> 2
    if (kind === NATURAL) return value
    if (kind === NEGATIVE) return -value
    if (kind === TEXT) return this.texts.textOf(value)
    if (value >= ARRAY) return new Array(value - ARRAY).fill(null)
    if (value === WIDE) return (this.take() >>> 2) * SMALL + (this.take() >>> 2)
    if (value !== FLOAT) return value === NULL ? null : value === TRUE
    for (let i = 0; i < floatBytes.length; i++) floatBytes[i] = this.takeByte()
    return float[0]!
  }

  /** Moves the cursor to byte offset `at`, then skips `skipped` values. */
  seek(at: number, skipped = 0): this {
    this.cursor = at
    for (let left = skipped; left > 0; left--) {
      const code = this.take()
      if (code === ((FLOAT << 2) | OTHER)) this.cursor += floatBytes.length
      else if (code === ((WIDE << 2) | OTHER)) left += 2
    }
    return this
  }

  /** Returns a copy-on-write fork with the same values. */
  fork(): Scalars {
    return new Scalars(this.texts).beginAs(this)
  }

  private pushRare(value: number): void {
    if ((-value & (SMALL - 1)) === -value) return this.put(NEGATIVE, -value)
    if (value > 0 && Number.isSafeInteger(value)) return this.pushWide(value)
    this.put(OTHER, FLOAT)
    float[0] = value
    for (const byte of floatBytes) this.append(byte)
  }

  private pushWide(value: number): void {
    this.put(OTHER, WIDE)
    this.put(NATURAL, (value / SMALL) | 0)
    this.put(NATURAL, value & (SMALL - 1))
  }

  private put(kind: number, value: number): void {
    let rest = (value << 2) | kind
    const { tail, length } = this
    const first = length & IN_PAGE
    if (first === 0 || first > PAGE_ROWS - MAX_BYTES) return this.putAcrossPages(rest)
    let at = first
    for (; rest >>> 7 !== 0; rest >>>= 7) tail[at++] = rest | 0x80
    tail[at] = rest
    this.length = length + at + 1 - first
  }

  private putAcrossPages(code: number): void {
    let rest = code
    for (; rest >>> 7 !== 0; rest >>>= 7) this.append(rest | 0x80)
    this.append(rest)
  }

  private take(): number {
    for (let code = 0, shift = 0; ; shift += 7) {
      const byte = this.takeByte()
      code |= (byte & 0x7f) << shift
      if (byte < 0x80) return code
    }
  }

  private takeByte(): number {
    return this.pages.of(this.cursor).values[this.cursor++ & IN_PAGE]!
  }
}
