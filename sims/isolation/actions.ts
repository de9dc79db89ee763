// The statements that the UI offers for a session, so that a user can interleave transactions by hand.

import type { ActionSpec, NodeAction, NodeActionsView, Order } from '../../src/kit/index.ts'
import { parseOrder } from './orders.ts'
import { formatStatement } from './protocol/sql.ts'
import { isVisible, type Store, takeSnapshot } from './protocol/store/mvcc.ts'
import { schemaOf } from './settings.ts'
import type { NodeView, System } from './system.ts'

const MAX_OFFERED_KEYS = 6

/**
 * Whether the session is in a transaction. A BEGIN, COMMIT or ROLLBACK that is still queued or in flight is treated as
 * done, so that the user can issue several statements at once.
 */
function isInTransaction({ memory }: NodeView<'client'>): boolean {
  const verbs = [memory?.query?.verb, ...(memory?.queue ?? []).map(({ statement }) => statement.verb)]
  const last = verbs.findLast((verb) => verb === 'begin' || verb === 'commit' || verb === 'rollback')
  return last === undefined ? memory?.transaction != null : last === 'begin'
}

function control(name: string, needsTransaction: boolean): ActionSpec<System> {
  return {
    id: name,
    title: name.toUpperCase(),
    appliesTo: (node) => node.process === 'client' && node.up && isInTransaction(node) === needsTransaction,
    order: () => ({ name }),
  }
}

export const actions: readonly ActionSpec<System>[] = [
  control('begin', false),
  control('commit', true),
  control('rollback', true),
  {
    id: 'select',
    title: 'SELECT *',
    key: 'Q',
    appliesTo: ({ process, up }) => process === 'client' && up,
    order: () => ({ name: 'select' }),
  },
]

/**
 * Lists the statements offered for a session. Rows that the session can see may be read or changed, and any other key
 * may be inserted.
 */
export function nodeActions(node: NodeView, { nodes }: NodeActionsView<System>): readonly NodeAction[] {
  if (node.process !== 'client' || node.memory === null) return []
  const { keys, spareKeys } = schemaOf(node)
  const store = nodes.find((each) => each.process === 'database')!.memory?.store
  const visible = store === undefined ? keys : listVisibleKeys(store, node.id)
  const isOpen = isInTransaction(node)
  const offer = (id: string, order: Order): NodeAction => ({
    id,
    title: formatStatement(parseOrder(order).statement),
    command: { kind: 'tell', node: node.id, order },
  })
  const offerFor = (key: string, i: number): NodeAction[] => {
    if (!visible.includes(key)) return [offer(`insert-${i}`, { name: 'insert', key, value: 1 })]
    const read = node.memory!.transaction?.rowsRead.findLast((row) => row[0] === key)
    return [
      offer(`select-${i}`, { name: 'select', key }),
      ...(isOpen ? [offer(`lock-${i}`, { name: 'select', key, forUpdate: true })] : []),
      ...(isOpen && read ? [offer(`set-${i}`, { name: 'update', key, value: read[1] + 1 })] : []),
      offer(`add-${i}`, { name: 'update', key, add: 1 }),
      offer(`delete-${i}`, { name: 'delete', key }),
    ]
  }
  const range = offer('select-range', { name: 'select', from: spareKeys[0]!, to: spareKeys.at(-1)! })
  return [
    range,
    ...[...new Set([...keys, ...spareKeys, ...visible])].slice(0, MAX_OFFERED_KEYS).flatMap(offerFor),
  ]
}

function listVisibleKeys(store: Store, session: string): string[] {
  const open = store.active.find((transaction) => transaction.session === session)
  const snapshot = open?.snapshot ?? takeSnapshot(store)
  return store.rows
    .filter(({ versions }) => versions.some((version) => isVisible(version, snapshot, open?.xid ?? 0)))
    .map(({ key }) => key)
}
