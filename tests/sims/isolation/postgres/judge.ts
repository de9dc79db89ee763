// Judges a run with the history checker, from the answers alone. A value identifies its version, and the versions of a row
// are installed in commit order.

import type { Row } from '../../../../sims/isolation/protocol/sql.ts'
import { type AnomalyName, anomalyIn } from '../../../../src/check/transactions/anomalies.ts'
import type { Read, Version } from '../../../../src/check/transactions/history.ts'
import type { Order } from '../../../../src/engine/process.ts'
import { INITIAL_ROWS, KEYS, type Run, SESSIONS } from './interleaving.ts'

interface Session {
  readonly name: string
  isCommitted: boolean
  readonly reads: Read[]
  readonly writes: string[]
  order: Order | null
  /** By key, the latest delete that had committed at its first statement. A missing row is a read of that. */
  deletes: Map<string, Version> | null
}

/** Only for levels with one snapshot per transaction. */
export function findAnomaly({ steps }: Run): AnomalyName | null {
  const sessions = SESSIONS.map(
    (i): Session => ({
      name: `T${i}`,
      isCommitted: false,
      reads: [],
      writes: [],
      order: null,
      deletes: null,
    }),
  )
  const versions = new Map<string, Version | null>(INITIAL_ROWS.map((row) => [String(row), null]))
  const installed = new Map<string, number[]>(KEYS.map((key) => [key, []]))
  const ownDeletes = SESSIONS.map(() => new Map<string, Version>())
  const deletes = new Map<string, Version>()

  function read(i: number, key: string, row: Row | undefined): void {
    const version = row
      ? versions.get(String(row))
      : (ownDeletes[i]!.get(key) ?? sessions[i]!.deletes!.get(key) ?? null)
    if (version === undefined) throw new Error(`${row} was read but never written.`)
    sessions[i]!.reads.push({ key, version })
  }

  function record(i: number, rows: readonly Row[]): void {
    const { order, writes } = sessions[i]!
    const { name, key, from = key, to = key, add } = order!
    for (const each of KEYS.filter((each) => from! <= each && each <= to!)) {
      const found = rows.filter((row) => row[0] === each)
      if (found.length === 0) read(i, each, undefined)
      for (const row of found) {
        if (name === 'select' || name === 'delete' || add) read(i, each, [each, row[1] - Number(add ?? 0)])
        if (name === 'select') continue
        const version = { writer: i, nth: writes.filter((written) => written === each).length }
        writes.push(each)
        if (name === 'delete') ownDeletes[i]!.set(each, version)
        else versions.set(String(row), version)
        if (name === 'insert') ownDeletes[i]!.delete(each)
      }
    }
  }

  for (const { session, order, answers } of steps) {
    const current = sessions[session]!
    current.order = order
    if (order.name !== 'begin') current.deletes ??= new Map(deletes)
    if (answers[session] === 'COMMIT') {
      current.isCommitted = true
      for (const key of new Set(current.writes)) installed.get(key)!.push(session)
      for (const [key, version] of ownDeletes[session]!) deletes.set(key, version)
    }
    for (const [i, answer] of answers.entries()) if (Array.isArray(answer)) record(i, answer)
  }
  return anomalyIn({ transactions: sessions, installed })?.name ?? null
}
