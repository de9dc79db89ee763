// Fetches the puzzles of the current run. They do not depend on the playhead, so they are fetched once per run.

import { useEffect, useState } from 'react'
import type { PracticePicture } from '../../../lab/session/practice/picture.ts'
import { useLabPart, useWorkspace } from '../workspace.ts'

/** Returns the state of the puzzles, or null until it has loaded. */
export function usePuzzles(): PracticePicture | null {
  const { lab } = useWorkspace()
  const run = useLabPart((state) => state.run)
  const key = useLabPart(({ session, task }) => `${session} ${task}`)
  const [loaded, setLoaded] = useState<{ key: string; picture: PracticePicture } | null>(null)
  // `run` is a deliberate extra dependency.
  useEffect(() => void lab.practice().then((picture) => setLoaded({ key, picture })), [lab, run, key])
  return loaded?.key === key ? loaded.picture : null
}
