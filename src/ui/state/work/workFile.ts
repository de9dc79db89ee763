// Reads an exported file of any version, and finds what My work lacks of it.

import * as v from 'valibot'
import { quoted, type Result } from '../../../kit/util/result.ts'
import { isRecord, type Stored } from './change.ts'
import { readMyRuns } from './myRuns.ts'
import { createId, type Damaged, FILE_VERSION } from './record.ts'
import { parseRecord, type WorkRecord } from './schema.ts'

export interface WorkFile {
  readonly records: readonly WorkRecord[]
  /** The entries that cannot be read, as they were found. */
  readonly unreadable: readonly unknown[]
}

const Versioned = v.looseObject({ version: v.unknown() })
const Current = v.object({ documents: v.array(v.unknown()) })
const DAMAGED = { ok: false, error: 'it is cut short or damaged' } as const

export async function readWorkFile(text: string): Promise<Result<WorkFile>> {
  const file = v.safeParse(v.pipe(v.string(), v.parseJson(), Versioned), text)
  if (!file.success) return DAMAGED
  const { version } = file.output
  if (version === 1) {
    const value = await readMyRuns(file.output)
    return value === null ? DAMAGED : { ok: true, value }
  }
  if (version !== FILE_VERSION)
    return {
      ok: false,
      error: `it has version ${quoted(version)}, and this page reads versions 1 and ${FILE_VERSION}`,
    }
  if (!v.is(Current, file.output)) return DAMAGED
  const { documents } = file.output
  const records = documents.map(parseRecord)
  const unreadable = documents.filter((_, index) => records[index] === null)
  return { ok: true, value: { records: records.filter((record) => record !== null), unreadable } }
}

/** Returns the entries of a file that `existing` lacks, under ids that overwrite nothing. */
export function findMissing(existing: readonly Stored[], { records, unreadable }: WorkFile): Stored[] {
  const known = new Set(existing.map(identify))
  const ids = new Set(existing.map(({ id }) => id))
  const revisions = new Set(existing.filter(isRecord).map(({ revision }) => revision))
  const withFreeId = (record: WorkRecord): WorkRecord => {
    const isTaken = ids.has(record.id) || revisions.has(record.revision)
    ids.add(record.id)
    revisions.add(record.revision)
    return isTaken ? { ...record, id: createId(), revision: createId() } : record
  }
  const damaged = unreadable.map((value): Damaged => ({ id: createId(), unreadable: value }))
  return [...records, ...damaged]
    .filter((entry) => !known.has(identify(entry)))
    .map((entry) => (isRecord(entry) ? withFreeId(entry) : entry))
}

/** The same for entries with the same title and content, whatever their ids, times and order of fields. */
function identify(entry: Stored): string {
  const value = isRecord(entry) ? [entry.title, { ...entry.content, isImported: false }] : entry.unreadable
  return JSON.stringify([isRecord(entry), value], sortFields)
}

function sortFields(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}
