// The token table. For each token it shows the worker that was granted the token, that worker's view of the lease, and
// the writes made with the token.

import { type CellPicture, hueOf, type TablePicture, type TableRowPicture } from '../../../src/kit/index.ts'
import type { Grant, Truth } from '../observer/truth.ts'
import { fileValueOf } from '../protocol/storage.ts'
import type { PictureView } from '../system.ts'
import { roleOf, TITLES } from './roleChart.ts'

type Node<P = string> = PictureView['nodes'][number] & { readonly process: P }

/** The table shows only this many tokens. Earlier ones appear as a count. */
const MAX_COLUMNS = 40

export function tokenTable(view: PictureView): TablePicture {
  const { truth } = view
  const grants = truth.grants.slice(-MAX_COLUMNS)
  return {
    title: 'tokens',
    names: grants.map(({ token }) => String(token)),
    key: { committed: 'valid', appended: 'over' },
    endTitle: 'now',
    firstIndex: 1,
    columns: grants.length,
    hidden: truth.grants.length - grants.length,
    rows: view.nodes.filter(({ process }) => process !== 'client').map((node) => rowOf(node, grants, truth)),
  }
}

function rowOf(node: Node, grants: readonly Grant[], truth: Truth): TableRowPicture {
  return {
    node: node.id,
    isUp: node.up,
    cells: grants.map((grant) => {
      const text = textOf(node, grant)
      return text === null ? null : cellOf(text, grant, node, truth)
    }),
    barAfter: 0,
    end: node.up ? endOf(node) : 'down',
  }
}

function textOf(node: Node, { token, worker, writes, refused, end, isLetGo }: Grant): string | null {
  if (node.process === 'lock') return worker
  if (node.process === 'storage') {
    const written = writes === 0 ? '' : `${writes}×`
    return refused > 0 ? `${written} refused`.trim() : written === '' ? null : written
  }
  if (worker !== node.id) return null
  if (node.process === 'worker' && node.memory?.held?.token === token) return 'holds it'
  return isLetGo || end === 'letGo' ? 'released' : 'lost'
}

function cellOf(text: string, { token, worker, lost }: Grant, node: Node, truth: Truth): CellPicture {
  const isInForce = truth.inForce.some((lease) => lease.token === token && lease.worker === worker)
  const isLost = node.process === 'storage' && lost > 0
  return {
    ...{ tag: '', text, hue: hueOf(token), isApplied: false, isOnDisk: true, isMatched: false },
    state: isLost ? 'overwritten' : isInForce ? 'committed' : 'appended',
  }
}

function endOf(node: Node): string {
  if (node.process === 'lock') return String(node.disk.token)
  if (node.process === 'storage') return `file=${fileValueOf(node.disk)}`
  return node.process === 'worker' ? TITLES[roleOf(node)].toLowerCase() : ''
}
