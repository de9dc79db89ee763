// The log table shows the writer's log, with a row for each read model below it. A missing event appears as a gap, a
// duplicate is tagged with its count, and a bar marks the committed offset.

import { type CellPicture, hueOf, type TablePicture, type TableRowPicture } from '../../../src/kit/index.ts'
import { type Event, eventAt, shortText } from '../protocol/log.ts'
import { countApplications } from '../protocol/readModel.ts'
import { servedModelOf } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'
import { type Projector, projectorsIn } from './lag.ts'

/** The maximum number of events shown. Earlier events appear only as a count. */
const MAX_COLUMNS = 40

export function logTable(view: PictureView): TablePicture {
  const writer = view.nodes.find((node) => node.process === 'writer')!
  const { log } = writer.disk
  const hidden = Math.max(0, log.length - MAX_COLUMNS)
  const synced = writer.syncedLengths.log ?? 0
  const shown = log.slice(hidden)
  const own: TableRowPicture = {
    node: writer.id,
    isUp: writer.up,
    cells: shown.map((event) => ({ ...cellOf(event, 1), isOnDisk: event.n <= synced })),
    barAfter: 0,
    end: String(log.length),
  }
  return {
    title: 'log',
    endTitle: 'events',
    key: {
      bar: 'committed offset',
      applied: 'readers see',
      committed: 'has it',
      appended: 'is applying it',
      tag: 'applied',
    },
    firstIndex: hidden + 1,
    columns: shown.length,
    hidden,
    rows: [own, ...projectorsIn(view).map((projector) => rowOf(projector, log, shown))],
  }
}

function rowOf(projector: Projector, log: readonly Event[], shown: readonly Event[]): TableRowPicture {
  const { id, up, disk } = projector
  return {
    node: id,
    isUp: up,
    cells: shown.map(({ n }) => modelCell(projector, eventAt(log, n)!)),
    barAfter: disk.offset,
    end: String(disk.model.upTo),
  }
}

function modelCell({ disk, memory }: Projector, event: Event): CellPicture | null {
  const times = countApplications(disk.model, event.n)
  const isPending = memory?.pending.some(({ n }) => n === event.n) === true
  if (times === 0 && !isPending) return null
  const cell = cellOf(event, times)
  if (times === 0) return { ...cell, state: 'appended', isOnDisk: false }
  return {
    ...cell,
    isApplied: event.n <= servedModelOf(disk).upTo,
    isOnDisk: !(isPending && memory?.step === 'storing'),
  }
}

function cellOf(event: Event, times: number): CellPicture {
  return {
    tag: times > 1 ? `${times}×` : '',
    text: shortText(event),
    hue: hueOf(times > 1 ? 4 : 1),
    state: 'committed',
    isApplied: false,
    isOnDisk: true,
    isMatched: false,
  }
}
