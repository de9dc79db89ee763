// Connects the database figure to the lab, in the lesson view and in Inspect.

import type { MenuPlace } from '../../base/selectable.ts'
import { useShape } from '../../base/useShape.ts'
import { Database } from '../../figures/database/Database.tsx'
import { nameOpenRun } from '../../state/runName.ts'
import { useLab, useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import type { LessonFigureProps } from './lessonFigure.ts'
import { StageSwitch } from './StageSwitch.tsx'

export function LessonDatabase({ frame, isStill, isCompact, handlers }: LessonFigureProps) {
  if (!isStill) return <LiveDatabase frame={frame} handlers={handlers} />
  return <Database picture={frame.database!} cluster={frame.cluster} isCompact={isCompact} />
}

export function DatabasePlace() {
  const { frame, compare } = useLab()
  const name = useLabPart(nameOpenRun)
  const isPhone = useShape() === 'phone'
  const other = compare?.frame.database
  return (
    <div className="database-place">
      <StageSwitch />
      {compare === null || other === undefined || isPhone ? (
        <LiveDatabase frame={frame} />
      ) : (
        <div className="two-stages">
          <section aria-label={`Here: ${name}`}>
            <h2>{name}</h2>
            <LiveDatabase frame={frame} />
          </section>
          <section aria-label={`Beside it: ${compare.name}`}>
            <h2>{compare.name}</h2>
            <Database picture={other} cluster={compare.frame.cluster} />
          </section>
        </div>
      )}
    </div>
  )
}

function LiveDatabase({ frame, handlers }: Pick<LessonFigureProps, 'frame' | 'handlers'>) {
  const { view } = useWorkspace()
  const selected = useViewPart(({ selection }) => (selection?.kind === 'node' ? selection.id : null))
  const isPhone = useShape() === 'phone'
  const onPress = (id: string, place: MenuPlace) => {
    const target = { kind: 'node', id } as const
    if (handlers !== undefined) return handlers.onSelect?.(target)
    view.set({ selection: target })
    view.set(isPhone ? { dialog: { kind: 'sheet', target } } : { menu: { target, ...place } })
  }
  return <Database picture={frame.database!} cluster={frame.cluster} selected={selected} onPress={onPress} />
}
