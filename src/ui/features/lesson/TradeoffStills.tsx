// The pictures of both runs at one moment. In a sandbox comparison, a slider moves them through the measured period.

import { useEffect, useRef, useState } from 'react'
import type { TradeoffPicture } from '../../../lab/explain/tradeoff.ts'
import { formatSeconds } from '../../base/format.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { StaticStage } from '../stage/StageView.tsx'

const STEP_US = 100_000

interface Props {
  readonly picture: TradeoffPicture
  readonly alternative: number
}

export function TradeoffStills({ picture, alternative }: Props) {
  const [chosenUs, setChosenUs] = useState<number | null>(null)
  const sides = useSidesAt(alternative, chosenUs) ?? picture.sides
  const times = [...new Set(sides.map(({ frame }) => formatSeconds(frame.atUs)))].join(' and ')
  const { period } = picture
  const atUs = chosenUs ?? sides[0]!.frame.atUs
  return (
    <tr data-kind="stills">
      <th scope="row">
        Same scenario, one change
        <small> {`At ${times}`}</small>
        {period && (
          <input
            type="range"
            aria-label="Time of both pictures"
            aria-valuetext={formatSeconds(atUs)}
            min={Math.floor(period.fromUs / STEP_US) * STEP_US}
            max={period.untilUs}
            step={STEP_US}
            value={atUs}
            onChange={({ target }) => setChosenUs(target.valueAsNumber)}
          />
        )}
      </th>
      {sides.map(({ name, frame }) => (
        <td key={name}>
          <div
            className="tradeoff-still"
            role="img"
            aria-label={`${name}: the system at ${formatSeconds(frame.atUs)}`}
          >
            <div inert>
              <StaticStage frame={frame} />
            </div>
          </div>
        </td>
      ))}
    </tr>
  )
}

/** Keeps one request in flight at a time, so that a drag does not queue a replay for every position that it passes. */
function useSidesAt(alternative: number, atUs: number | null): TradeoffPicture['sides'] | undefined {
  const { lab } = useWorkspace()
  const [shown, setShown] = useState<{ atUs: number; picture: TradeoffPicture | null } | null>(null)
  const [error, setError] = useState<unknown>(null)
  const isPending = useRef(false)
  useEffect(() => {
    if (atUs === null || atUs === shown?.atUs || isPending.current) return
    isPending.current = true
    lab.tradeoff(alternative, 1, atUs).then((picture) => {
      isPending.current = false
      setShown({ atUs, picture })
    }, setError)
  }, [lab, alternative, atUs, shown])
  if (error !== null) throw error
  return shown?.picture?.sides
}
