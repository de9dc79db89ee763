// Moves the documents of earlier releases from `localStorage` into My work.

import { EXERCISES } from '../../../catalog/exercises.ts'
import { isRecord } from './change.ts'
import { readAll } from './database.ts'
import type { Library } from './library.ts'
import { toRecord } from './myRuns.ts'
import { EARLIER_KEY } from './myWork.ts'
import { findMissing, readWorkFile, type WorkFile } from './workFile.ts'

const DRAFT_PREFIX = 'netsplit.draft.v1.'

/** Removes each old value only after all that it held has been read back from the database. */
export async function migrate(library: Library, storage: Storage): Promise<void> {
  const keys = Object.keys(storage).filter((key) => EARLIER_KEY.test(key))
  const texts = keys.map((key) => storage.getItem(key) ?? '')
  const files = await Promise.all(keys.map((key, index) => convert(key, texts[index]!)))
  for (const file of files) addMissing(library, file)
  await library.flush()
  const stored = await readAll()
  keys.forEach((key, index) => {
    // A tab of an earlier release may have written the key again in the meantime.
    if (findMissing(stored, files[index]!).length === 0 && storage.getItem(key) === texts[index])
      storage.removeItem(key)
  })
}

async function convert(key: string, text: string): Promise<WorkFile> {
  const whole = { records: [], unreadable: [text] }
  if (!key.startsWith(DRAFT_PREFIX)) {
    const file = await readWorkFile(text)
    return file.ok ? file.value : whole
  }
  const exercise = key.slice(DRAFT_PREFIX.length)
  const title = EXERCISES.find(({ id }) => id === exercise)?.title ?? exercise
  const record = toRecord(exercise.replace('/', '-'), title, Date.now(), {
    kind: 'code',
    exercise,
    source: text,
  })
  return record === null ? whole : { records: [record], unreadable: [] }
}

/** Ordinary writes, unlike an import, leave the documents available even if storage refuses them. */
function addMissing(library: Library, file: WorkFile): void {
  const { documents, damaged } = library.store.get()
  for (const entry of findMissing([...documents, ...damaged], file))
    if (isRecord(entry)) library.add(entry)
    else library.write({ type: 'setAside', ...entry })
}
