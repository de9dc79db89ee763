// Connects the space-time diagram to the lab's state, with its toolbar, lane names, event tooltip and text list of
// events.

import { useCallback, useMemo, useRef, useState } from 'react'
import { MARKS } from '../../../lab/run/diagram/part.ts'
import { showCausalChain } from '../../actions/why.ts'
import { type PageLayout, usePageLayout } from '../../base/usePageLayout.ts'
import { Diagram, type DiagramHandle, type HoveredEvent } from '../../figures/diagram/Diagram.tsx'
import type { DiagramGeometry } from '../../figures/diagram/geometry.ts'
import { type Model, modelOf } from '../../figures/diagram/model.ts'
import { useRequestedChain } from '../../state/hooks/useChain.ts'
import { useRunColumns } from '../../state/hooks/useRunColumns.ts'
import { isQuestionOpen, usePlaying } from '../../state/player.ts'
import type { DiagramSettings } from '../../state/view.ts'
import { useLabPart, useView, useWorkspace } from '../../state/workspace.ts'
import { DiagramList } from './DiagramList.tsx'
import { DiagramNames } from './DiagramNames.tsx'
import { DiagramTip } from './DiagramTip.tsx'
import { DiagramTools } from './DiagramTools.tsx'
import './diagram.css'

/** Width in pixels reserved left of the axis for lane names. */
const GUTTER: Readonly<Record<PageLayout, number>> = { wide: 62, narrow: 62, phone: 44 }

export function DiagramView() {
  const workspace = useWorkspace()
  const { lab, player, view } = workspace
  const isFutureHidden = useLabPart(isQuestionOpen)
  const { selection, diagram: settings } = useView()
  const { isPlaying } = usePlaying(player)
  const asked = useRequestedChain()
  const shape = usePageLayout()
  const model = useModel(settings)
  const [pointed, setPointed] = useState<HoveredEvent | null>(null)
  const [isFitted, setFitted] = useState(false)
  const page = usePlayheadPage(settings)
  const handle = useRef<DiagramHandle>(null)
  const set = useCallback(
    (change: Partial<DiagramSettings>) => view.set({ diagram: { ...view.get().diagram, ...change } }),
    [view],
  )
  const chain = useMemo(() => asked?.lines.map(({ row }) => row) ?? [], [asked])
  const playhead = useCallback(() => ({ row: lab.getState().frame.row, atUs: player.nowUs() }), [lab, player])
  return (
    <section className="diagram" aria-label="Space-time diagram" data-shape={shape}>
      <DiagramTools model={model} handle={handle} set={set} />
      <div className="diagram-body">
        <Diagram
          model={model}
          mode={settings.mode}
          span={settings.span ?? (isFitted ? null : page)}
          onSpan={(span) => {
            setFitted(span === null)
            set({ span })
          }}
          playhead={playhead}
          onMoment={player.onMoment}
          isPlaying={isPlaying}
          isFutureHidden={isFutureHidden}
          chain={chain}
          selected={selection?.kind === 'node' ? selection.id : null}
          pointed={pointed}
          onPoint={setPointed}
          onPick={(target) => player.seek(target)}
          onAsk={(row) => void showCausalChain(workspace, { row }, null)}
          gutter={GUTTER[shape]}
          handle={handle}
        >
          {(geometry: DiagramGeometry) => (
            <>
              <DiagramNames geometry={geometry} />
              {pointed !== null && (
                <DiagramTip model={model} geometry={geometry} pointed={pointed} gutter={GUTTER[shape]} />
              )}
            </>
          )}
        </Diagram>
        <DiagramList rows={model.columns.rowCount} isShown={settings.hasList} onPoint={setPointed} />
      </div>
    </section>
  )
}

/**
 * The duration of the visible time window (a page), as a multiple of the one-way message latency. The window spans a
 * few round trips, so individual messages stay distinguishable.
 */
const PAGE = { latencies: 36, minUs: 400_000 }

/**
 * Until the user zooms or pans, the diagram shows a fixed time window (a page) that contains the playhead. Jumping from
 * page to page needs fewer redraws than scrolling.
 */
function usePlayheadPage({ mode }: DiagramSettings): DiagramSettings['span'] {
  const lengthUs = useLabPart(({ frame }) =>
    Math.max(PAGE.minUs, PAGE.latencies * Number(frame.settings.latencyMinUs ?? 0)),
  )
  const page = useLabPart(({ frame }) => Math.floor(frame.atUs / (lengthUs / 2)))
  return useMemo(() => {
    const from = Math.round((page / 2 - 0.3) * lengthUs)
    return mode === 'time' ? { from, to: from + lengthUs } : null
  }, [mode, page, lengthUs])
}

function useModel({ hiddenMarks, hiddenNodes, isCollapsed }: DiagramSettings): Model {
  const { columns, version } = useRunColumns()
  const landmarks = useLabPart(({ run }) => run.landmarks)
  // Deliberate extra dependency: the columns are mutated in place, so `version` signals a change.
  return useMemo(
    () =>
      modelOf(columns, landmarks, {
        hiddenMarks: new Set(hiddenMarks.map((mark) => MARKS.indexOf(mark))),
        hiddenLanes: new Set(
          columns.nodes.flatMap(({ id }, lane) => (hiddenNodes.includes(id) ? [lane] : [])),
        ),
        isCollapsed,
      }),
    [columns, version, landmarks, hiddenMarks, hiddenNodes, isCollapsed],
  )
}
