// The main figure for a system under load. Depending on playback speed, connections show either continuous streams or
// individual requests.

import { FlowFigure } from '../../figures/flow/FlowFigure.tsx'
import { isStream } from '../../figures/flow/stream.ts'
import { useSliceLabel } from '../../state/hooks/useSliceLabel.ts'
import { useMoment, usePlaying } from '../../state/player.ts'
import { useWorkspace } from '../../state/workspace.ts'
import type { FigureProps } from './figureProps.ts'

const MAX_ZOOM = 1.35

export function FlowStage(props: FigureProps) {
  const { flow, cluster } = props.frame
  if (props.handlers !== null) return <LiveFlow {...props} />
  return <FlowFigure flow={flow!} cluster={cluster} atUs={0} usPerSecond={1} isStream />
}

function LiveFlow({ frame: { flow, cluster, rowAtUs }, handlers, selected }: FigureProps) {
  const { player } = useWorkspace()
  const { usPerSecond } = usePlaying(player)
  const atUs = useMoment(player)
  return (
    <FlowFigure
      flow={flow!}
      cluster={cluster}
      atUs={Math.max(rowAtUs, atUs)}
      usPerSecond={usPerSecond}
      isStream={isStream(flow!.hopUs, usPerSecond)}
      caption={useSliceLabel()}
      selected={selected}
      maxZoom={MAX_ZOOM}
      {...handlers}
    />
  )
}
