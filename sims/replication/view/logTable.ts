// A table of the replicas' logs side by side. A vertical bar marks the last write that a client has seen. Promoting a
// replica whose log ends before the bar would lose data. Writes that a replica accepted while isolated are shown after
// its log, without an epoch.

import { type CellPicture, hueOf, type TablePicture, type TableRowPicture } from '../../../src/kit/index.ts'
import type { Truth } from '../observer/truth.ts'
import { type Entry, idOf } from '../protocol/log.ts'
import { displayValue } from '../protocol/machine.ts'
import type { Disk, IsolatedWrite } from '../protocol/state.ts'
import { activePrimaryOf, type LiveReplica, type Replica } from '../replicas.ts'
import type { PictureView } from '../system.ts'

/** The maximum number of log entries in the table. Earlier entries are shown only as a count. */
const MAX_COLUMNS = 40

export function logTable(view: PictureView, replicas: readonly Replica[]): TablePicture {
  const removed = removedBy(view)
  const lengths = replicas.map(({ disk }) => disk.log.length + disk.alone.length)
  const longest = Math.max(0, removed.from - 1 + removed.entries.length, ...lengths)
  const hidden = Math.max(0, longest - MAX_COLUMNS)
  const told = lastSeenIndex(view.truth, replicas)
  const chief = activePrimaryOf(replicas)
  return {
    title: 'log',
    endTitle: 'applied',
    key: { bar: 'told OK', matched: 'acknowledged to the primary' },
    firstIndex: hidden + 1,
    columns: longest - hidden,
    hidden,
    rows: replicas.map((each) =>
      row(each, hidden, longest, told, chief, view.before?.id === each.id ? removed : NOTHING),
    ),
  }
}

/** The highest log index, across all replicas, that holds a write that a client has seen. */
function lastSeenIndex(truth: Truth, replicas: readonly Replica[]): number {
  const isTold = (entry: Entry) => (truth.writes[idOf(entry)]?.toldUs ?? -1) >= 0
  return Math.max(0, ...replicas.map(({ disk }) => disk.log.findLastIndex(isTold) + 1))
}

interface Removed {
  /** The index of the first removed entry. */
  readonly from: number
  readonly entries: readonly Entry[]
}

const NOTHING: Removed = { from: 1, entries: [] }

/** The entries that the current event truncated. They are shown struck through while the playhead is on this event. */
function removedBy({ before, nodes }: PictureView): Removed {
  if (before === null || before.process !== 'replica') return NOTHING
  const was = before.disk.log
  const is = (nodes.find(({ id }) => id === before.id)!.disk as Disk).log
  const same = was.findIndex((entry, i) => is[i] === undefined || idOf(is[i]) !== idOf(entry))
  return same < 0 ? NOTHING : { from: same + 1, entries: was.slice(same) }
}

function row(
  replica: Replica,
  hidden: number,
  longest: number,
  told: number,
  chief: LiveReplica | null,
  removed: Removed,
): TableRowPicture {
  const cells: (CellPicture | null)[] = []
  for (let index = hidden + 1; index <= longest; index++) cells.push(cell(replica, index, chief, removed))
  const shownUpTo = replica.memory?.machine.applied
  return {
    node: replica.id,
    isUp: replica.up,
    cells,
    barAfter: told,
    end: shownUpTo === undefined ? 'down' : String(shownUpTo),
  }
}

function cell(
  { id, disk, memory, syncedLengths }: Replica,
  index: number,
  chief: LiveReplica | null,
  removed: Removed,
): CellPicture | null {
  const entry = disk.log[index - 1]
  const struck = removed.entries[index - removed.from]
  if (entry === undefined) {
    if (struck !== undefined && index >= removed.from) return { ...entryCell(struck), state: 'overwritten' }
    const alone = disk.alone[index - disk.log.length - 1]
    return alone === undefined
      ? null
      : isolatedWriteCell(alone, index - disk.log.length <= (syncedLengths.alone ?? 0))
  }
  return {
    ...entryCell(entry),
    state: memory !== null && index <= memory.commitIndex ? 'committed' : 'appended',
    isApplied: memory !== null && index <= memory.machine.applied,
    isOnDisk: index <= (syncedLengths.log ?? 0),
    isMatched: chief !== null && chief.id !== id && (chief.memory.hops[id]?.match ?? 0) >= index,
  }
}

function entryCell(entry: Entry): CellPicture {
  return {
    tag: String(entry.epoch),
    text: entryText(entry),
    hue: hueOf(entry.epoch),
    state: 'appended',
    isApplied: false,
    isOnDisk: true,
    isMatched: false,
  }
}

function isolatedWriteCell(write: IsolatedWrite, isOnDisk: boolean): CellPicture {
  const text = entryText(write)
  return { tag: '!', text, hue: null, state: 'committed', isApplied: true, isOnDisk, isMatched: false }
}

const MAX_SHORT_LENGTH = 6
const SHORT_NAMES: Readonly<Partial<Record<Entry['op'], string>>> = {
  wipe: 'delete',
  snapshot: 'backup',
  restore: 'reload',
  resolve: 'merge',
}

/** The entry's text, shortened to fit a log cell on a card. */
export function shortEntryText(entry: Pick<Entry, 'op' | 'key' | 'value'>): string {
  const text = entryText(entry)
  if (text.length <= MAX_SHORT_LENGTH) return text
  return entry.op === 'append'
    ? `+${displayValue(entry.value)}`
    : (SHORT_NAMES[entry.op] ?? String(displayValue(entry.value)))
}

export function entryText({ op, key, value }: Pick<Entry, 'op' | 'key' | 'value'>): string {
  if (op === 'wipe') return 'delete all'
  if (op === 'snapshot' || op === 'restore') return op
  return op === 'append' ? `${key}+=${displayValue(value)}` : `${key}=${displayValue(value)}`
}
