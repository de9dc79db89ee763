// Saving, loading and erasing everything that the user has learned: the progress and the study record together.

import { createStore } from '../../base/store.ts'
import { EMPTY_PROGRESS, merge, type Progress, parse, parseJson, serialize } from '../progress/progress.ts'
import { progressStore, updateProgress } from '../progress/storage.ts'
import { EMPTY_STUDY, mergeStudy, readStudy, type Study, writeStudy } from './record.ts'
import { studyStore, updateStudy } from './storage.ts'

interface Learned {
  readonly progress: Progress
  readonly study: Study
}

/** What the user most recently erased in this tab, kept for undo. */
export const erasedStore = createStore({ erased: null as Learned | null })

export function writeProgressFile(): string {
  return serialize(progressStore.get().progress, writeStudy(studyStore.get().study))
}

/** Merges a file into what is stored, and says so. Returns null if it is not a progress file. */
export function importProgressFile(name: string, text: string): string | null {
  const progress = parse(text)
  if (progress === null) return null
  const { study, isDamaged } = readStudy(parseJson(text)?.study ?? writeStudy(EMPTY_STUDY))
  updateProgress((stored) => merge(stored, progress))
  updateStudy((stored) => mergeStudy(stored, study))
  return `Progress loaded from ${name}${isDamaged ? ', except for a damaged part of its study record' : ''}`
}

export function erase(): void {
  erasedStore.set({ erased: { progress: progressStore.get().progress, study: studyStore.get().study } })
  updateProgress(() => EMPTY_PROGRESS)
  updateStudy(() => EMPTY_STUDY)
}

export function undoErase(): void {
  const { erased } = erasedStore.get()
  if (erased === null) return
  updateProgress((since) => merge(erased.progress, since))
  updateStudy((since) => mergeStudy(erased.study, since))
  erasedStore.set({ erased: null })
}
