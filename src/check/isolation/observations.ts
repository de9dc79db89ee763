// Traces every value read back to the write that produced it. This requires that each value is written to its key only
// once.

import type { History } from '../history.ts'
import { type CheckMessage, checkMessage } from '../messages.ts'
import { isEmpty, isList, textOf, type Value } from '../values.ts'
import { type AnomalyName, anomalyNamed, type Violation } from './levels.ts'
import { type Step, stepsOf } from './steps.ts'

/** A write to a key. Transactions are identified by their index in the history. */
export interface Write {
  readonly writer: number
  readonly text: string
  /** The preceding write to this key by the same transaction, or null if there is none. */
  readonly previous: Write | null
  isFinal: boolean
}

export interface Read {
  readonly reader: number
  readonly value: Value
  /** The writes that produced the value: one per list element, or one for a register. Initial contents are excluded. */
  readonly writes: readonly Write[]
  /**
   * The latest of `writes` that was made by a transaction other than the reader, or null if the read saw the initial
   * value.
   */
  readonly version: Write | null
}

export interface KeyHistory {
  readonly key: string
  readonly initial: Value
  /** How the key is updated, or null if it is never written. */
  writeKind: 'write' | 'append' | null
  /** The writes to the key, indexed by serialized value. */
  readonly writes: Map<string, Write>
  /** Reads by successful transactions. Excludes register reads of the reader's own write. */
  readonly reads: Read[]
}

export interface Ambiguity {
  readonly key: string | null
  readonly why: CheckMessage
}

export class Observations {
  readonly keys = new Map<string, KeyHistory>()
  /**
   * The problem found, if any: either a reason why the reads cannot be traced to writes, or a read that violates every
   * isolation level.
   */
  readonly problem: Ambiguity | Violation | null = null
  private readonly history: History

  constructor(history: History, initialOf: (key: string) => Value) {
    this.history = history
    const transactions = history.map(stepsOf)
    for (const { key } of transactions.flat())
      if (!this.keys.has(key))
        this.keys.set(key, { key, initial: initialOf(key), writeKind: null, writes: new Map(), reads: [] })
    for (const [index, steps] of transactions.entries()) this.problem ??= this.addWrites(steps, index)
    for (const [index, steps] of transactions.entries())
      if (history[index]!.outcome === 'ok') this.problem ??= this.addReads(steps, index)
  }

  private addWrites(steps: readonly Step[], writer: number): Ambiguity | null {
    const latest = new Map<string, Write>()
    for (const { f, key, value } of steps) {
      if (f === 'read') continue
      const target = this.keys.get(key)!
      const text = textOf(value)
      target.writeKind ??= f
      if (target.writeKind !== f) return { key, why: checkMessage('appendedAndWritten', key) }
      if (target.writes.has(text)) return { key, why: checkMessage('writtenTwice', text, key) }
      if (f === 'write' && text === textOf(target.initial))
        return { key, why: checkMessage('writtenAgain', text, key) }
      const write: Write = { writer, text, previous: latest.get(key) ?? null, isFinal: true }
      if (write.previous !== null) write.previous.isFinal = false
      latest.set(key, write)
      target.writes.set(text, write)
    }
    return null
  }

  private addReads(steps: readonly Step[], reader: number): Violation | null {
    const ownWrites = new Map<string, Write[]>()
    for (const { f, key, value } of steps) {
      const target = this.keys.get(key)!
      const own = ownWrites.get(key) ?? []
      ownWrites.set(key, own)
      if (f !== 'read') {
        own.push(target.writes.get(textOf(value))!)
        continue
      }
      const { id } = this.history[reader]!
      const addRead = target.writeKind === 'append' ? addListRead : addRegisterRead
      const invalid = addRead(target, { reader, id, value, own })
      if (invalid === null) continue
      const operations = [{ id, reason: checkMessage('readValue', textOf(value), key) }]
      return { anomaly: anomalyNamed(invalid[0]), claim: invalid[1], operations }
    }
    return null
  }
}

interface ReadStep {
  readonly reader: number
  readonly id: number
  readonly value: Value
  /** The writes that the reading transaction has made to the key so far. */
  readonly own: readonly Write[]
}

type InvalidRead = readonly [name: AnomalyName, claim: CheckMessage]

function addRegisterRead(target: KeyHistory, { reader, id, value, own }: ReadStep): InvalidRead | null {
  const text = textOf(value)
  if (own.length > 0) return text === own.at(-1)!.text ? null : ['internal', checkMessage('missesOwnWrite')]
  const version = target.writes.get(text) ?? null
  const isInitial = text === textOf(target.initial) || (isEmpty(value) && isEmpty(target.initial))
  if (version === null && !isInitial) return ['garbage-read', checkMessage('wasInvented', id, text)]
  if (version?.writer === reader) return ['future-read', checkMessage('readOwnFuture')]
  target.reads.push({ reader, value, writes: version === null ? [] : [version], version })
  return null
}

function addListRead(target: KeyHistory, { reader, id, value, own }: ReadStep): InvalidRead | null {
  if (!isList(value) && value !== null && textOf(value) !== textOf(target.initial))
    return ['garbage-read', checkMessage('notAList', target.key)]
  const [initial, items] = [itemsOf(target.initial), itemsOf(value)]
  if (initial.some((item, i) => item !== items[i]))
    return ['incompatible-order', checkMessage('lacksInitial', target.key)]
  const writes: Write[] = []
  for (const item of items.slice(initial.length)) {
    const write = target.writes.get(item)
    if (write === undefined) return ['garbage-read', checkMessage('wasInvented', id, item)]
    writes.push(write)
  }
  if (new Set(writes).size < writes.length)
    return ['duplicate-elements', checkMessage('listRepeats', target.key)]
  const ownFrom = writes.length - own.length
  if (writes.filter(({ writer }) => writer === reader).length > own.length)
    return ['future-read', checkMessage('readOwnFuture')]
  if (own.some((write, i) => writes[ownFrom + i] !== write))
    return ['internal', checkMessage('missesOwnWrite')]
  target.reads.push({ reader, value, writes, version: writes[ownFrom - 1] ?? null })
  return null
}

function itemsOf(value: Value): readonly string[] {
  return isList(value) ? value.map(textOf) : []
}
