// Persists the study record in localStorage, shared by all tabs. It has a key of its own, because a tab of an earlier
// release drops the fields of the progress that it does not know.

import { createStore } from '../../base/store.ts'
import { type Outcome, parseJson, recordOutcome, recordTask } from '../progress/progress.ts'
import { progressStore, updateProgress } from '../progress/storage.ts'
import { getToday, toDate } from './days.ts'
import { type Activity, EMPTY_STUDY, mergeStudy, readStudy, type Study, writeStudy } from './record.ts'

const KEY = 'netsplit.study'
const DAMAGED_KEY = 'netsplit.study.damaged'

interface StoredStudy {
  readonly study: Study
  /** Whether the browser is persisting the record. */
  readonly isKept: boolean
  /** The records that could not be read whole, one per line. */
  readonly damaged: string | null
}

export const studyStore = createStore<StoredStudy>({ study: EMPTY_STUDY, isKept: true, damaged: null })

reload()
window.addEventListener('storage', ({ key }) => {
  if (key === KEY || key === DAMAGED_KEY || key === null) reload()
})

/** Reads the record again first, because another tab may have changed it. */
export function updateStudy(change: (study: Study) => Study): void {
  reload()
  const study = change(studyStore.get().study)
  studyStore.set({ study })
  accessStorage(() => {
    setDamagedAside()
    save(study)
  })
}

export function logActivity(activity: Activity): void {
  const entry = { ...activity, date: toDate(getToday()), atMs: Date.now() }
  updateStudy((study) => mergeStudy(study, { plan: null, log: [entry] }))
}

export function recordLesson(id: string, outcome: Outcome): void {
  const isRepeat = progressStore.get().progress.stories[id] !== undefined
  logActivity({ kind: 'lesson', id, isCorrect: outcome === 'played' ? null : outcome === 'right', isRepeat })
  updateProgress((progress) => recordOutcome(progress, id, outcome))
}

export function recordSolved(id: string): void {
  if (!progressStore.get().progress.tasks?.includes(id)) logActivity({ kind: 'solved', id })
  updateProgress((progress) => recordTask(progress, id))
}

export function discardDamaged(): void {
  accessStorage(() => localStorage.removeItem(DAMAGED_KEY))
  studyStore.set({ damaged: null })
}

function reload(): void {
  // After a failed write, memory has the only complete record.
  if (!studyStore.get().isKept) return
  accessStorage(() =>
    studyStore.set({ study: setDamagedAside(), damaged: localStorage.getItem(DAMAGED_KEY) }),
  )
}

/** Returns what can be read of the stored record. Any other text is copied before it is replaced. */
function setDamagedAside(): Study {
  const text = localStorage.getItem(KEY)
  if (text === null) return EMPTY_STUDY
  const { study, isDamaged } = readStudy(parseJson(text))
  if (!isDamaged) return study
  localStorage.setItem(DAMAGED_KEY, `${localStorage.getItem(DAMAGED_KEY) ?? ''}${text}\n`)
  save(study)
  return study
}

function save(study: Study): void {
  localStorage.setItem(KEY, JSON.stringify(writeStudy(study)))
}

function accessStorage(access: () => void): void {
  try {
    access()
    studyStore.set({ isKept: true })
  } catch {
    studyStore.set({ isKept: false })
  }
}
