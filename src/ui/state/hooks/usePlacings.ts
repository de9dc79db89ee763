// Compares all placement schemes on the same keys and the same membership change. The schemes run one at a time in a
// second lab, opened at the same playhead position, so that the displayed run can keep playing. A new request cancels
// the previous one immediately.

import { useEffect, useState } from 'react'
import type { PlacementQuery, PlacingPicture } from '../../../kit/pictures/placement.ts'
import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { rejectIfStopped } from '../../../lab/remote/rejectIfStopped.ts'
import { type SpareLab, useWorkspace } from '../workspace.ts'

/**
 * If `change` is null, it defaults to the run's latest membership change. If the run has none, it defaults to a node
 * joining.
 */
export type PlacingChoice = Omit<PlacementQuery, 'scheme' | 'change'> & {
  readonly change: PlacementQuery['change'] | null
}

export interface Placings {
  /** Results by scheme, added as they arrive. */
  readonly found: ReadonlyMap<string, PlacingPicture>
  readonly isDone: boolean
  /** The total time for all schemes, or null until all have finished. */
  readonly tookMs: number | null
  readonly change: PlacementQuery['change']
  /** True if the requested change does not apply to this run. */
  readonly isImpossible: boolean
}

const NONE: Placings = {
  found: new Map(),
  isDone: false,
  tookMs: null,
  change: 'latest',
  isImpossible: false,
}

export function usePlacings(ring: RingPicture, choice: PlacingChoice): Placings {
  const { lab, startSpare } = useWorkspace()
  const [placings, setPlacings] = useState(NONE)
  const [problem, setProblem] = useState<unknown>(null)
  const asked = JSON.stringify([choice, placementKeyOf(ring)])

  // Deliberate extra dependency: recompute when the user's choice or the run's key placement changes
  useEffect(() => {
    let spare: SpareLab | null = null
    let isStale = false
    const ask = async () => {
      const document = await lab.moment()
      if (isStale) return
      spare = startSpare()
      const { lab: other } = spare
      const place = (scheme: string) => rejectIfStopped(other, other.placing({ ...choice, change, scheme }))
      let change = choice.change ?? 'latest'
      await rejectIfStopped(other, other.open(JSON.stringify(document)))
      const begin = performance.now()
      const found = new Map<string, PlacingPicture>()
      for (const { id } of sortChosenSchemeFirst(ring)) {
        let placing = await place(id)
        if (placing === null && choice.change === null) {
          change = 'join'
          placing = await place(id)
        }
        if (isStale) return
        if (placing === null) return setPlacings({ ...NONE, change, isDone: true, isImpossible: true })
        found.set(id, placing)
        setPlacings({ ...NONE, change, found: new Map(found) })
      }
      setPlacings({ ...NONE, change, found, isDone: true, tookMs: performance.now() - begin })
      spare.end()
    }
    setPlacings(NONE)
    ask().catch((error) => isStale || setProblem(error))
    return () => {
      isStale = true
      spare?.end()
    }
  }, [lab, startSpare, asked])
  if (problem !== null) throw problem
  return placings
}

/** Sorts the scheme that the run uses to the front, because the user looks at that scheme first. */
function sortChosenSchemeFirst({ schemes }: RingPicture): RingPicture['schemes'] {
  return [...schemes].sort((a, b) => Number(b.isChosen) - Number(a.isChosen))
}

/** Returns the parts of the run's placement that affect the results, for use as a cache key. */
function placementKeyOf({ scheme, schemeBefore, change, nodes, arcs }: RingPicture): unknown {
  const members = nodes.map(({ id, weight, isMember }) => [id, weight, isMember])
  return [scheme, schemeBefore, change, members, arcs?.until.length]
}
