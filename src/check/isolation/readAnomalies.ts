// Anomalies that can be detected from the reads of a single key, without a dependency graph.

import type { History } from '../history.ts'
import { checkMessage } from '../messages.ts'
import { textOf } from '../values.ts'
import type { CitedOperation } from '../verdict.ts'
import { anomalyNamed, type Violation } from './levels.ts'
import type { KeyHistory, Read, Write } from './observations.ts'

export interface Transactions {
  readonly history: History
  readonly keys: readonly KeyHistory[]
  readonly isCommitted: readonly boolean[]
}

type KeyCheck = (key: KeyHistory, transactions: Transactions) => Violation | null

export function findInAnyKey(transactions: Transactions, check: KeyCheck): Violation | null {
  for (const key of transactions.keys) {
    const violation = check(key, transactions)
    if (violation !== null) return violation
  }
  return null
}

/** Checks that all reads of a list are prefixes of a single order, ignoring aborted appends. */
export const incompatibleOrder: KeyCheck = ({ key, writeKind, reads }, { history, isCommitted }) => {
  if (writeKind !== 'append' || reads.length === 0) return null
  const anomaly = anomalyNamed('incompatible-order')
  let longest: { read: Read; writes: readonly Write[] } = { read: reads[0]!, writes: [] }
  for (const read of reads) {
    const writes = read.writes.filter(({ writer }) => isCommitted[writer])
    if (writes.some((write, i) => write !== (longest.writes[i] ?? write))) {
      const operations = [longest.read, read].map((each) => citeRead(each, key, history))
      return { anomaly, claim: checkMessage('listsDisagree', key), operations }
    }
    if (writes.length > longest.writes.length) longest = { read, writes }
  }
  const positions = new Map(longest.writes.map((write, i) => [write, i]))
  const early = longest.writes.find(
    ({ previous }, i) => previous !== null && (positions.get(previous) ?? i) >= i,
  )
  if (early === undefined) return null
  const reason = checkMessage('appendedInOrder', early.previous!.text, early.text, key)
  return {
    anomaly,
    operations: [{ id: history[early.writer]!.id, reason }, citeRead(longest.read, key, history)],
  }
}

export const abortedRead: KeyCheck = ({ key, reads }, { history }) => {
  for (const read of reads) {
    const write = read.writes.find(({ writer }) => history[writer]!.outcome === 'fail')
    if (write === undefined) continue
    const writer = { id: history[write.writer]!.id, reason: checkMessage('wroteAndAborted', write.text, key) }
    return { anomaly: anomalyNamed('G1a'), operations: [writer, citeRead(read, key, history)] }
  }
  return null
}

export const intermediateRead: KeyCheck = ({ key, reads }, { history }) => {
  const read = reads.find(({ version }) => version?.isFinal === false)
  if (!read?.version) return null
  const writer = {
    id: history[read.version.writer]!.id,
    reason: checkMessage('wroteIntermediate', read.version.text, key),
  }
  return { anomaly: anomalyNamed('G1b'), operations: [writer, citeRead(read, key, history)] }
}

export const nonRepeatableRead: KeyCheck = ({ key, reads }, { history }) => {
  for (const [i, { reader, version, value }] of reads.entries()) {
    const previous = reads[i - 1]
    if (previous?.reader !== reader || previous.version === version) continue
    const reason = checkMessage('readTwoValues', textOf(previous.value), textOf(value), key)
    return {
      anomaly: anomalyNamed('internal', 'non-repeatable read'),
      operations: [{ id: history[reader]!.id, reason }],
    }
  }
  return null
}

/** Detects a lost update: two transactions read the same version of a key, and both wrote the key. */
export const lostUpdate: KeyCheck = ({ key, reads, writes }, { history }) => {
  const writers = new Set([...writes.values()].map(({ writer }) => writer))
  const updates = new Map<Write | null, Read>()
  for (const read of reads.filter(({ reader }) => writers.has(reader))) {
    const first = updates.get(read.version) ?? read
    updates.set(read.version, first)
    if (first.reader === read.reader) continue
    const operations = [first, read].map(({ reader, value }) => ({
      id: history[reader]!.id,
      reason: checkMessage('readAndUpdated', textOf(value), key),
    }))
    return { anomaly: anomalyNamed('lost-update'), operations }
  }
  return null
}

function citeRead({ reader, value }: Read, key: string, history: History): CitedOperation {
  return { id: history[reader]!.id, reason: checkMessage('readValue', textOf(value), key) }
}
