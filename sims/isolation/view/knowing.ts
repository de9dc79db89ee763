// Draws the card of the database or of one session for the "See as one node" view. All other views show the database
// figure instead.

import {
  CLIENT,
  hueOf,
  type KnownNode,
  type LocalHistory,
  type LocalViewRenderer,
  PLAIN_NODE,
  queuePart,
  type RowPicture,
  tablePart,
} from '../../../src/kit/index.ts'
import { findTransaction, type Store, type VersionedRow } from '../protocol/store/mvcc.ts'
import type { System } from '../system.ts'
import { describeOperation } from './picture.ts'

const ROW_LINES = 3

export const knowing: LocalViewRenderer = { self }

function self({ self: node, operations }: LocalHistory<System>): KnownNode {
  if (node.process === 'database') return databaseCard(node.memory!.store)
  const last = operations.at(-1)
  const shown = last && describeOperation(last)
  return { ...CLIENT, caption: shown ? `${shown.label}: ${shown.answer}` : 'idle' }
}

function databaseCard(store: Store): KnownNode {
  const rows = store.rows.flatMap((row) => drawRow(row, store))
  const [waiter] = store.waiters
  return {
    ...PLAIN_NODE,
    glyph: 'follower',
    letter: 'D',
    role: 'database',
    caption: 'database',
    parts: [
      tablePart(
        'rows',
        ROW_LINES,
        rows.sort((a, b) => Number(b.state === 'pending') - Number(a.state === 'pending')),
      ),
      queuePart(
        'open',
        1,
        store.active.map(({ xid }) => ({ text: `T${xid}`, hue: hueOf(xid) })),
      ),
    ],
    detail: waiter ? `T${waiter.xid} waits for T${waiter.holder}’s lock` : null,
  }
}

/** Draws a row's committed value and, if the row is locked, the lock holder's uncommitted change. */
function drawRow({ key, versions, lockedBy }: VersionedRow, store: Store): RowPicture[] {
  const isCommitted = (xid: number | null) => xid !== null && findTransaction(store, xid) === undefined
  const committed = versions.find(({ xmin, xmax }) => isCommitted(xmin) && !isCommitted(xmax))
  if (lockedBy === null) return committed ? [{ key, text: String(committed.value) }] : []
  const newest = versions.find(({ xmax }) => xmax === null)
  const change = newest === committed ? '' : ` → ${newest?.value ?? 'none'}`
  return [
    {
      key,
      text: `${committed?.value ?? 'none'}${change}, T${lockedBy}`,
      state: 'pending',
      hue: hueOf(lockedBy),
    },
  ]
}
