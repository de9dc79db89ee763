// Imports a file that My work, or My runs of an earlier release, has exported.

import { pluralize } from '../../../kit/system/words.ts'
import { formatThousands, type Result } from '../../../kit/util/result.ts'
import { isRecord } from './change.ts'
import type { ProgressListener } from './database.ts'
import { classifyFailure, type Library } from './library.ts'
import { library, loadMyWork } from './myWork.ts'
import type { WorkRecord } from './schema.ts'
import { findMissing, readWorkFile } from './workFile.ts'

const FAILURES = {
  full: 'this browser’s storage is full',
  unavailable: 'this browser does not let the page store data',
}

interface ImportCounts {
  readonly addedCount: number
  readonly unreadableCount: number
}

/** Imports the file, and reports its progress and result through `say`. */
export async function importWorkFile(
  name: string,
  text: string,
  say: (notice: string) => void,
): Promise<void> {
  await loadMyWork()
  const result = await importInto(library, text, (doneCount, totalCount) =>
    say(`Importing ${formatThousands(doneCount)} of ${formatThousands(totalCount)}…`),
  )
  say(result.ok ? describeImport(name, result.value) : `${name} cannot be imported: ${result.error}`)
}

/** Resolves once everything is stored. After a failure, nothing is. */
export async function importInto(
  target: Library,
  text: string,
  onProgress: ProgressListener,
): Promise<Result<ImportCounts>> {
  const file = await readWorkFile(text)
  if (!file.ok) return file
  const { records, unreadable } = file.value
  const marked = { records: records.map(markImported), unreadable }
  try {
    const added = await target.addAll((existing) => findMissing(existing, marked), onProgress)
    return {
      ok: true,
      value: { addedCount: added.filter(isRecord).length, unreadableCount: unreadable.length },
    }
  } catch (error) {
    return { ok: false, error: FAILURES[classifyFailure(error)] }
  }
}

function describeImport(name: string, { addedCount, unreadableCount }: ImportCounts): string {
  const added =
    addedCount === 0
      ? `Everything readable in ${name} is already in My work`
      : `${pluralize(addedCount, 'document')} added to My work`
  return unreadableCount === 0 ? added : `${added}. ${unreadableCount} cannot be read`
}

function markImported(record: WorkRecord): WorkRecord {
  const { content } = record
  return content.kind === 'code' ? { ...record, content: { ...content, isImported: true } } : record
}
