// Draws the current run and the comparison run side by side.

import type { ReactNode } from 'react'
import type { FeedLine, Frame } from '../../../lab/run/frame.ts'
import { usePageLayout } from '../../base/usePageLayout.ts'
import { milliseconds } from '../../figures/shared/time.ts'
import { nameOpenRun } from '../../state/runName.ts'
import { useLabPart, useViewPart } from '../../state/workspace.ts'

/** Whether compared runs are overlaid in one picture. Always true on a phone, which has no room for two. */
export function useIsOverlaid(): boolean {
  const isPhone = usePageLayout() === 'phone'
  return useViewPart((view) => view.isFolded) || isPhone
}

export function SideBySide({
  children: draw,
}: {
  readonly children: (frame: Frame, isOther: boolean) => ReactNode
}) {
  const frame = useLabPart((state) => state.frame)
  const compare = useLabPart((state) => state.compare)
  const name = useLabPart(nameOpenRun)
  if (useIsOverlaid() || compare === null) return draw(frame, false)
  return (
    <div className="two-stages">
      <section aria-label={`Here: ${name}`}>
        <Heading name={name} firstDifference={compare.parting?.here} />
        {draw(frame, false)}
      </section>
      <section aria-label={`Beside it: ${compare.name}`}>
        <Heading name={compare.name} firstDifference={compare.parting?.there} />
        {draw(compare.frame, true)}
      </section>
    </div>
  )
}

function Heading({
  name,
  firstDifference: line,
}: {
  readonly name: string
  readonly firstDifference: FeedLine | null | undefined
}) {
  return (
    <h2>
      {name} {line && <span className="soft parted">{`from ${milliseconds(line.atUs)}: ${line.text}`}</span>}
    </h2>
  )
}
