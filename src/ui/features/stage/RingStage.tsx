// The stage of a sharded store: the ring of its keys.

import { useMemo } from 'react'
import { ringModel } from '../../figures/ring/model.ts'
import { QuietRing } from '../../figures/ring/QuietRing.tsx'
import type { FigureProps } from './figureProps.ts'
import { RingControls } from './RingControls.tsx'

export function RingStage({ frame, handlers }: FigureProps) {
  const ring = frame.ring!
  const model = useMemo(() => ringModel(ring), [ring])
  const onPress = handlers?.onHeal && ((id: string) => handlers.onSelect?.({ kind: 'node', id }))
  return (
    <QuietRing model={model} cluster={frame.cluster} isCompact={handlers === null} onPress={onPress}>
      {onPress && <RingControls ring={ring} cluster={frame.cluster} onPress={onPress} />}
    </QuietRing>
  )
}
