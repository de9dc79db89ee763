// The user's progress on a challenge: hints, grading and the last scorecard. This state outlives the Design page, so it
// survives a visit to a drill or the sandbox. The hints and the scorecard also survive a reload.

import { useSyncExternalStore } from 'react'
import type { Board } from '../../../design/canvas.ts'
import type { Grade } from '../../../lab/tools/grade/savedGrade.ts'
import type { GradeProgress } from '../../../lab/tools/grade/types.ts'
import { requestGrade } from '../../../lab/tools/pool/requestGrade.ts'
import { createStore, type Store } from '../../base/store.ts'
import type { SearchPool } from '../../state/searchPool.ts'
import { loadGrade, loadHintCount, saveGrade, saveHintCount } from './storage.ts'

interface AttemptState {
  readonly hintsShown: number
  /** Null unless a design is being graded. */
  readonly progress: GradeProgress | null
  readonly result: Grade | null
  readonly isCollapsed: boolean
  readonly error: string | null
}

export class Attempt {
  readonly store: Store<AttemptState>
  private readonly challenge: string
  private pool: SearchPool | null = null

  constructor(challenge: string) {
    this.challenge = challenge
    this.store = createStore<AttemptState>({
      hintsShown: loadHintCount(challenge),
      progress: null,
      result: loadGrade(challenge),
      isCollapsed: false,
      error: null,
    })
  }

  showHints(hintsShown: number): void {
    this.store.set({ hintsShown })
    saveHintCount(this.challenge, hintsShown)
  }

  setResult(result: Grade | null, error: string | null = null): void {
    this.store.set({ result, error, isCollapsed: false })
    saveGrade(this.challenge, result)
  }

  /** Grades a design, and terminates the worker pool afterwards. */
  async grade(board: Board, pool: SearchPool): Promise<void> {
    this.cancel()
    this.pool = pool
    const update = (change: Partial<AttemptState>) => this.pool === pool && this.store.set(change)
    update({ progress: { share: 0, text: 'Starting' }, error: null })
    try {
      const request = { challenge: this.challenge, ...board }
      const card = await requestGrade(pool.runners, request, {
        onProgress: (progress) => update({ progress }),
      })
      if (this.pool === pool) this.setResult(card && { ...board, card })
    } catch (error) {
      if (this.pool === pool) this.setResult(null, error instanceof Error ? error.message : String(error))
    }
    if (this.pool === pool) this.cancel()
  }

  cancel = (): void => {
    this.pool?.end()
    this.pool = null
    this.store.set({ progress: null })
  }
}

const attempts = new Map<string, Attempt>()

export function getAttempt(challenge: string): Attempt {
  if (!attempts.has(challenge)) attempts.set(challenge, new Attempt(challenge))
  return attempts.get(challenge)!
}

export function useHasGrade(attempt: Attempt | null): boolean {
  return useSyncExternalStore(attempt?.store.subscribe ?? NO_SUBSCRIPTION, () => {
    const { progress, result, error } = attempt?.store.get() ?? {}
    return Boolean(progress ?? result ?? error)
  })
}

const NO_SUBSCRIPTION = () => () => {}
