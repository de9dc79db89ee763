// The links out of a challenge. They load on demand, so that Design opens without the catalog.

import { lazyView } from '../../base/lazy.ts'

const load = () => import('../course/ExerciseExits.tsx')

export const SkipChapter = lazyView(async () => (await load()).SkipChapter)
export const Solved = lazyView(async () => (await load()).Solved)
