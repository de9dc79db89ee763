// The user's place in the campaign. Progress lists a solved puzzle by its id, and again with ":par" if it met par.

import { PUZZLES, type PuzzleCard } from '../../../catalog/puzzles.ts'
import { puzzleLink } from '../../../document/links/stockLink.ts'
import type { Progress } from '../../state/progress/progress.ts'

interface PuzzleId {
  readonly scenario: string
  readonly id: string
}

export function findCard({ scenario, id }: PuzzleId): PuzzleCard | undefined {
  return PUZZLES.find((card) => card.scenario === scenario && card.id === id)
}

export function linkTo({ scenario, id }: PuzzleId): string {
  return puzzleLink(scenario, id)
}

export function statusOf({ scenario, id }: PuzzleId, { tasks = [] }: Progress): 'par' | 'solved' | 'open' {
  if (tasks.includes(`${scenario}:${id}:par`)) return 'par'
  return tasks.includes(`${scenario}:${id}`) ? 'solved' : 'open'
}
