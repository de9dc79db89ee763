// The code exercises, easiest first, each with the title of the course chapter that prepares for it.

import { EXERCISE_TITLES, type ExerciseId } from '../kit/code/titles.ts'

const CHAPTER_OF: Readonly<Record<ExerciseId, string>> = {
  'code/echo': 'Caching and sharding',
  'code/unique-ids': 'Caching and sharding',
  'code/broadcast': 'Replication and quorums',
  'code/efficient-broadcast': 'Events and messaging',
  'code/counter': 'Replication and quorums',
  'code/leader-election': 'Consensus and coordination',
  'code/two-phase-commit': 'Transactions',
  'code/kv-store': 'Consensus and coordination',
}

export const EXERCISES = Object.entries(EXERCISE_TITLES).map(([id, titles]) => ({
  id,
  ...titles,
  chapter: CHAPTER_OF[id as ExerciseId],
}))
