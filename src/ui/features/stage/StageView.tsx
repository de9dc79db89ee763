// The main view of the open run, used in every mode: the figure, with the legend and cluster-wide notes below it.

import { memo, type ReactNode, type Ref, type RefObject, useImperativeHandle, useMemo, useRef } from 'react'
import type { Frame } from '../../../lab/run/frame.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { Boundary } from '../../base/Boundary.tsx'
import { formatDuration } from '../../base/format.ts'
import { lazyView } from '../../base/lazy.ts'
import type { StageItem } from '../../base/selectable.ts'
import { usePageLayout } from '../../base/usePageLayout.ts'
import { DATABASE_MARKS } from '../../figures/database/databaseMarks.tsx'
import { FLOW_MARKS } from '../../figures/flow/flowMarks.tsx'
import { Legend, type LegendItem } from '../../figures/shared/Legend.tsx'
import { NO_SUBJECTS, SubjectContext } from '../../figures/shared/subject.ts'
import { LegendContext, listCardMarks } from '../../figures/stage/cardMarks.tsx'
import { findNetworkFault } from '../../figures/stage/scene.ts'
import { usePlaying } from '../../state/player.ts'
import { sharesActions } from '../../state/sides.ts'
import { useLabPart, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { ClusterStage } from './ClusterStage.tsx'
import type { FigureProps, StageHandlers } from './figureProps.ts'
import { SelectedDecision } from './SelectedDecision.tsx'
import { SideBySide } from './SideBySide.tsx'
import './stageView.css'

const Waiting = () => <progress className="stage-waiting" aria-label="Loading the figure" />
const FlowStage = lazyView(async () => (await import('./FlowStage.tsx')).FlowStage, Waiting)
const RingStage = lazyView(async () => (await import('./RingStage.tsx')).RingStage, Waiting)
const DatabaseStage = lazyView(async () => (await import('./DatabaseStage.tsx')).DatabaseStage, Waiting)

export const WATCH_ONLY: StageHandlers = {}

interface Props {
  /** By default, a click selects and a right click opens the menu. */
  readonly handlers?: StageHandlers
  readonly ref?: Ref<HTMLDivElement>
  /** The sandbox's active tool, which a figure's styles may depend on. */
  readonly tool?: string
  /** Drawn below each side of a comparison. */
  readonly footer?: (isOther: boolean) => ReactNode
  /** Leaves parts of the frame out of the picture. */
  readonly trim?: (frame: Frame) => Frame
  readonly children?: ReactNode
}

export const StageView = memo(function StageView({ handlers, ref, tool, footer, trim, children }: Props) {
  const selecting = useSelectingHandlers()
  const own = handlers ?? selecting
  const isShared = useLabPart(sharesActions)
  const shared = useMemo(() => forSecondSide(own, isShared), [own, isShared])
  const selected = useViewPart((view) => view.selection)
  const legend = useLabPart(({ sim }) => sim.legend)
  const figure = useRef<HTMLDivElement>(null)
  useImperativeHandle(ref, () => figure.current!, [])
  return (
    <section className="area-stage" aria-label="Stage">
      <div className="stage-figure" ref={figure} data-tool={tool}>
        <LegendContext value={legend}>
          <SideBySide footer={footer}>
            {(frame, isOther) => (
              <Figure
                frame={trim?.(frame) ?? frame}
                isCompared={isOther}
                handlers={isOther ? shared : own}
                selected={isOther && selected?.kind === 'message' ? null : selected}
              />
            )}
          </SideBySide>
        </LegendContext>
        {children}
      </div>
      <Footnotes figure={figure} />
      <SelectedDecision />
    </section>
  )
})

/** Both sides have the same nodes and links. Messages are each side's own. */
function forSecondSide({ onSelect, onMenu, ...rest }: StageHandlers, isShared: boolean): StageHandlers {
  const mark = (item: StageItem): StageItem => (isShared ? { ...item, isCompared: true } : item)
  return {
    ...rest,
    ...(onSelect && { onSelect: (item) => item?.kind === 'message' || onSelect(item && mark(item)) }),
    ...(onMenu && { onMenu: (item, place) => item.kind === 'message' || onMenu(mark(item), place) }),
  }
}

export function StaticStage({ frame }: { readonly frame: Frame }) {
  return (
    <SubjectContext value={NO_SUBJECTS}>
      <Figure frame={frame} handlers={null} selected={null} />
    </SubjectContext>
  )
}

function Figure(props: FigureProps) {
  const { flow, ring, database } = props.frame
  const Chosen = database ? DatabaseStage : flow ? FlowStage : ring ? RingStage : ClusterStage
  return (
    <Boundary what="the stage">
      <Chosen {...props} />
    </Boundary>
  )
}

function useSelectingHandlers(): StageHandlers {
  const { view } = useWorkspace()
  const isPhone = usePageLayout() === 'phone'
  return useMemo(
    () => ({
      onSelect: (selection) => view.set({ selection }),
      onMenu: (target, place) =>
        view.set({
          selection: target,
          ...(isPhone ? { dialog: { kind: 'sheet', target } } : { menu: { target, ...place } }),
        }),
    }),
    [view, isPhone],
  )
}

function useLegendItems(): readonly LegendItem[] {
  const texts = useLabPart(({ sim }) => sim.legend)
  const own = useLabPart(({ frame }) => (frame.database ? DATABASE_MARKS : frame.flow && FLOW_MARKS))
  return useMemo(() => own ?? (texts ? listCardMarks(texts) : []), [own, texts])
}

function Footnotes({ figure }: { readonly figure: RefObject<HTMLElement | null> }) {
  const items = useLegendItems()
  const { isPlaying } = usePlaying(useWorkspace().player)
  const warnings = useLabPart((state) => listWarnings(state).join('. '))
  const distances = useLabPart(({ frame }) =>
    (frame.cluster.map?.distances ?? [])
      .map(({ between, us }) => `${between.join('–')} ${formatDuration(us)}`)
      .join(', '),
  )
  return (
    <div className="stage-foot">
      {distances !== '' && <p className="soft">{`One-way latency: ${distances}`}</p>}
      <div className="stage-notes">
        {warnings !== '' && <p className="stage-warning">{warnings}</p>}
        <Legend items={items} figure={figure} isPlaying={isPlaying} />
      </div>
    </div>
  )
}

function listWarnings({ sim, frame, task }: LabState): string[] {
  const rules = sim.rules.filter(({ id }) => frame.brokenRules.includes(id)).map(({ title }) => title)
  const network = findNetworkFault(frame.cluster)
  return [
    // A puzzle states its weakness above the stage.
    ...(rules.length > 0 && task === null ? [`Unsafe variant: ${rules.join(', ')}`] : []),
    ...(network ? [`All links: ${network}`] : []),
  ]
}
