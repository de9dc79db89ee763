// The rows that a database server has used or applied most recently, with the values that it holds now.

import { boxPlan } from '../../../src/design/plan.ts'
import type { Json } from '../../../src/kit/index.ts'
import type { History } from '../measure/invariants/history.ts'
import { nameKey, type Row, unlessExpired } from '../model/actions/rows.ts'
import { describeValue } from '../model/actions/wording.ts'
import { TABLE_KEY } from '../model/backups/replicated.ts'
import { parsePayload } from '../model/databases/payload.ts'
import { PROTOCOLS } from '../model/databases/protocols.ts'
import { keyField, rowField } from '../model/databases/store.ts'
import type { PictureNode } from '../system.ts'

const MAX_ROWS = 3
/** Bounds the cost of a frame. */
const MAX_SCANNED = 24

type KeyedRow = readonly [key: number, row: Row | undefined]

export function listLatestRows(node: PictureNode, history: History): { key: string; text: string }[] {
  const rows = new Map<number, Row>()
  for (const [key, row] of scanRows(node, history)) {
    if (row && !rows.has(key)) rows.set(key, row)
    if (rows.size === MAX_ROWS) break
  }
  return [...rows].map(([key, row]) => ({ key: nameKey(key), text: describeRow(node, key, row) }))
}

export function describeRow({ clock }: PictureNode, key: number, row: Row): string {
  return unlessExpired(row, clock.wallUs) ? describeValue(key, row.value) : 'expired'
}

function* scanRows(node: PictureNode, history: History): Generator<KeyedRow> {
  if (node.process === 'replica' || node.process === 'raftNode') yield* scanLog(node)
  else for (const key of listRecentKeys(history, boxPlan(node).box)) yield [key, readRow(node, key)]
}

function* scanLog(node: PictureNode<'replica' | 'raftNode'>): Generator<KeyedRow> {
  const log = PROTOCOLS[boxPlan(node).shard!.protocol].log!
  const entries = log.entriesOn(node.disk)
  const end = node.memory ? log.applied(node.memory.protocol) : entries.length
  for (const { key, value } of entries.slice(Math.max(0, end - MAX_SCANNED), end).reverse()) {
    // Earlier entries belong to a table that was dropped or replaced.
    if (key === TABLE_KEY) return
    if (key && /^k\d+$/.test(key)) yield [Number(key.slice(1)), parsePayload(value).row]
  }
}

function listRecentKeys({ pages, latest }: History, box: string): Set<number> {
  const events = [...(pages.at(-1) ?? []), ...latest].reverse()
  return new Set(events.flatMap((event) => (event.kind === 'accessed' && event.box === box ? event.key : [])))
}

function readRow(node: PictureNode, key: number): Row | undefined {
  if (node.process === 'store') return (node.memory?.versions ?? node.disk)[rowField(key)] as Row | undefined
  const { data } = node.disk as unknown as { data: Record<string, readonly { stamp: number; value: Json }[]> }
  const [newest] = [...(data[keyField(key)] ?? [])].sort((a, b) => b.stamp - a.stamp)
  return parsePayload(newest?.value).row
}
