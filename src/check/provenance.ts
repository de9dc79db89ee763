// Determines where the value of a read came from: the key's initial value, a failed write, or a write that had not
// started yet.

import { endOf, type History, type HistoryOperation, precedes } from './history.ts'
import { stepsOf } from './isolation/steps.ts'
import { isEmpty, isList, textOf, type Value } from './values.ts'

interface AttemptedWrite {
  readonly f: string
  readonly key: string
  readonly value: Value
}

export interface InitialReads {
  /** Maps each key to the read that shows its initial value. */
  readonly accepted: ReadonlyMap<string, HistoryOperation>
  /**
   * Reads that precede every write but cannot be trusted to show the initial value, because some operation in the
   * history writes the value that they returned.
   */
  readonly rejected: readonly HistoryOperation[]
}

/**
 * Infers initial values from reads that precede every write. A value is never accepted as initial if some operation in
 * the history writes it, because accepting the value would hide an aborted read or a read from the future.
 */
export function findInitialReads(history: History): InitialReads {
  const accepted = new Map<string, HistoryOperation>()
  const rejected: HistoryOperation[] = []
  const reads = readsBeforeAnyWrite(history).filter(({ output }) => !isEmpty(output))
  const sourcesOf = indexSources(history, reads)
  for (const read of reads) {
    if (sourcesOf(read).length > 0) rejected.push(read)
    else accepted.set(read.key, read)
  }
  return { accepted, rejected }
}

export interface ImpossibleRead {
  readonly read: HistoryOperation
  readonly write: HistoryOperation
  /**
   * Why the read could not have observed the write: true if the write failed, false if it started after the read
   * completed.
   */
  readonly isAborted: boolean
}

/**
 * Finds a read in `suspects` that returned an impossible value: every write of that value either failed or started
 * after the read completed.
 */
export function findImpossibleRead(
  history: History,
  suspects: History,
  initialOf: (key: string) => Value,
): ImpossibleRead | null {
  const reads = suspects.filter(isSuccessfulRead)
  const sourcesOf = indexSources(history, reads)
  for (const read of reads)
    for (const writes of sourcesOf(read, initialOf(read.key))) {
      const possible = writes.filter(mayHaveWritten)
      if (possible.every((write) => precedes(read, write)))
        return { read, write: possible[0] ?? writes[0]!, isAborted: possible.length === 0 }
    }
  return null
}

/** For each key, the first read to complete, if no write had started by then. */
function readsBeforeAnyWrite(history: History): HistoryOperation[] {
  const first = new Map<string, HistoryOperation>()
  for (const read of history.filter(isSuccessfulRead))
    if (endOf(read) <= endOf(first.get(read.key) ?? read)) first.set(read.key, read)
  for (const operation of history.filter(mayHaveWritten)) {
    if (first.size === 0) break
    for (const { key } of attemptedWrites(operation))
      if (first.has(key) && !precedes(first.get(key)!, operation)) first.delete(key)
  }
  return [...first.values()]
}

/**
 * Returns a lookup function for reads. For a read's value, and for each element if the value is a list, the function
 * returns the operations that tried to write that value or element. Values and elements contained in `initial` are
 * skipped.
 */
function indexSources(
  history: History,
  reads: History,
): (read: HistoryOperation, initial?: Value) => History[] {
  const keys = new Set(reads.map(({ key }) => key))
  const writers = new Map(
    reads.flatMap(({ key, output }) => partsOf(key, output)).map((part) => [part, [] as HistoryOperation[]]),
  )
  for (const operation of keys.size === 0 ? [] : history)
    for (const { f, key, value } of attemptedWrites(operation))
      if (keys.has(key)) writers.get(textOf([f, key, value]))?.push(operation)
  return ({ key, output }, initial = null) => {
    const initialParts = new Set(partsOf(key, initial))
    return partsOf(key, output)
      .filter((part) => !initialParts.has(part))
      .map((part) => writers.get(part)!)
      .filter((writes) => writes.length > 0)
  }
}

function partsOf(key: string, value: Value): string[] {
  const elements = isList(value) ? value : []
  return [textOf(['write', key, value]), ...elements.map((element) => textOf(['append', key, element]))]
}

function attemptedWrites(operation: HistoryOperation): readonly AttemptedWrite[] {
  const { f, key, input } = operation
  if (f === 'txn') return stepsOf(operation).filter((step) => step.f !== 'read')
  if (f === 'cas' && isList(input)) return [{ f: 'write', key, value: input[1] ?? null }]
  if (f === 'delete') return [{ f: 'write', key, value: null }]
  return f === 'read' ? [] : [{ f, key, value: input }]
}

function isSuccessfulRead({ f, outcome }: HistoryOperation): boolean {
  return f === 'read' && outcome === 'ok'
}

function mayHaveWritten({ f, outcome, output }: HistoryOperation): boolean {
  return outcome !== 'fail' && !(f === 'cas' && output === false)
}
