// Reads a node's fields for its card and the log table, and finds what is not on disk yet.

import { isSameJson, type Json, type PictureView } from '../../../src/kit/index.ts'
import type { Fields } from '../vm/effects.ts'
import type { Slot } from './layout.ts'
import { isRecord, readableState, toPlain } from './state.ts'

export interface Server {
  readonly node: PictureView['nodes'][number]
  /** A crashed node has only the field `disk`. */
  readonly fields: Fields
  /** What the latest `save()` wrote, and what of that would survive a crash. */
  readonly saved: Fields
  readonly durable: Fields
}

interface Item {
  /** Set for an entry of an object or a Map. */
  readonly key?: string
  readonly value: Json
  readonly isDurable: boolean
}

export function readServer(node: Server['node'], { durableDisk }: PictureView): Server {
  const { disk, memory } = readableState(node)
  const durable = node.unsyncedWrites > 0 && durableDisk ? toPlain(durableDisk(node.id) as Fields) : disk
  return { node, fields: memory ?? { disk }, saved: disk, durable }
}

const propertyOf = (value: Json | undefined, key: string | number): Json | undefined =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? (value as Fields)[key]
    : undefined

export function readSlot({ fields, durable }: Server, { name, isOnDisk }: Slot) {
  const stored = isOnDisk ? propertyOf(durable, name) : name === 'disk' ? durable : undefined
  return { value: propertyOf(isOnDisk ? fields.disk : fields, name), stored }
}

/** The contents of a collection. Any other value is one item. */
export function listItems(server: Server, slot: Slot): Item[] {
  const { value, stored } = readSlot(server, slot)
  const itemAt = (item: Json, key: string | number) => ({
    value: item,
    isDurable: isSameJson(item, propertyOf(stored, key)),
  })
  if (Array.isArray(value)) return value.map(itemAt)
  if (isRecord(value)) return Object.entries(value).map(([key, item]) => ({ key, ...itemAt(item, key) }))
  return value === undefined ? [] : [{ value, isDurable: value === stored }]
}

/** The properties of `disk` that have changed since the latest `save()`. */
export function listUnsaved({ fields: { disk }, saved }: Server): string[] {
  return isRecord(disk)
    ? Object.keys({ ...saved, ...disk }).filter((key) => !isSameJson(disk[key], saved[key]))
    : []
}
