// One array of every node, side by side. Only the program knows what is committed, so cells show what is on disk.

import type { CellPicture, TablePicture } from '../../../src/kit/index.ts'
import { listItems, type Server } from './fields.ts'
import { type Slot, titleOf } from './layout.ts'
import { hueOfTerm } from './roles.ts'
import { describeEntry } from './valueText.ts'

const MAX_COLUMNS = 40

export function drawLogTable(servers: readonly Server[], slot: Slot): TablePicture {
  const logs = servers.map((server) => listItems(server, slot))
  const longest = Math.max(...logs.map(({ length }) => length))
  const hidden = Math.max(0, longest - MAX_COLUMNS)
  const indexes = Array.from({ length: longest - hidden }, (_, i) => hidden + i)
  return {
    title: titleOf(slot),
    endTitle: 'length',
    firstIndex: hidden + 1,
    columns: indexes.length,
    hidden,
    names: indexes.map((index) => `[${index}]`),
    key: { committed: 'on disk', appended: 'in memory only', tag: 'term' },
    rows: servers.map(({ node }, i) => ({
      node: node.id,
      isUp: node.up,
      cells: indexes.map((index) => drawCell(logs[i]![index])),
      barAfter: 0,
      end: String(logs[i]!.length),
    })),
  }
}

function drawCell(item?: ReturnType<typeof listItems>[number]): CellPicture | null {
  if (item === undefined) return null
  const { term, text } = describeEntry(item.value)
  return {
    text,
    tag: String(term ?? ''),
    hue: hueOfTerm(term),
    state: item.isDurable ? 'committed' : 'appended',
    isOnDisk: item.isDurable,
    isApplied: false,
    isMatched: false,
  }
}
