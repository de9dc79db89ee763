// The system under load, over the lab's state: of this run, or of the two that are compared. Whether wires are streams or single
// requests fly follows from the speed, so the switch between them sets the speed.

import { useMemo, useRef } from 'react'
import type { Frame } from '../../../lab/frame.ts'
import type { Thing } from '../../base/selectable.ts'
import { useShape } from '../../base/useShape.ts'
import { FlowFigure } from '../../figures/flow/FlowFigure.tsx'
import { isStream, speedToFollow } from '../../figures/flow/stream.ts'
import { Plate } from '../../figures/glyphs/Plate.tsx'
import { plateSize } from '../../figures/glyphs/plate.ts'
import { useSizes } from '../../figures/shared/sizes.ts'
import { actingIn } from '../../figures/stage/acting.ts'
import type { Acting } from '../../figures/stage/stage.ts'
import type { GestureHandlers } from '../../figures/stage/useStageGestures.ts'
import { useSliceLabel } from '../../state/hooks/useSliceLabel.ts'
import { RATES, useMoment, usePlaying } from '../../state/player.ts'
import { nameOpenRun } from '../../state/runName.ts'
import { useLab, useViewPart, useWorkspace } from '../../state/workspace.ts'
import { DesignLine } from '../build/DesignLine.tsx'
import type { LessonFigureProps } from './lessonFigure.ts'
import { StageSwitch } from './StageSwitch.tsx'
import './flow.css'

const LESSON_ZOOM = 1.35

export function FlowPlace() {
  const { player } = useWorkspace()
  const state = useLab()
  const { frame, compare } = state
  const isPhone = useShape() === 'phone'
  const { isPlaying } = usePlaying(player)
  const selected = useViewPart((view) => view.selection)
  const hands = useHands(isPhone)
  // While it plays one watches all of it.
  const acting = useMemo(() => (isPlaying ? null : actingIn(state)), [isPlaying, state])
  const here = <Figure frame={frame} acting={acting} selected={selected} canPan {...hands} />
  const name = nameOpenRun(state)
  return (
    <div className="flow-place">
      <header className="flow-tools">
        <StageSwitch />
        {frame.flow !== null && <SpeedSwitch hopUs={frame.flow.hopUs} />}
        <Unsafe />
      </header>
      <DesignLine />
      {compare === null || isPhone ? (
        here
      ) : (
        <div className="two-stages">
          <section aria-label={`Here: ${name}`}>
            <h2>{name}</h2>
            {here}
          </section>
          <section aria-label={`Beside it: ${compare.name}`}>
            <h2>{compare.name}</h2>
            <Figure frame={compare.frame} acting={null} selected={null} />
          </section>
        </div>
      )}
    </div>
  )
}

export function LessonFlow({ frame, isStill, handlers }: LessonFigureProps) {
  const isPhone = useShape() === 'phone'
  const selected = useViewPart((view) => view.selection)
  const hands = useHands(isPhone)
  const { flow, cluster } = frame
  if (!isStill)
    return (
      <Figure
        frame={frame}
        acting={null}
        selected={selected}
        maxZoom={LESSON_ZOOM}
        {...(handlers ?? hands)}
      />
    )
  return flow && <FlowFigure flow={flow} cluster={cluster} atUs={0} usPerSecond={1} isStream />
}

function useHands(isPhone: boolean): GestureHandlers {
  const { view } = useWorkspace()
  return {
    onSelect: (thing) => {
      view.set({ selection: thing })
      // On a phone what can be done stands in a sheet.
      if (isPhone && thing !== null) view.set({ dialog: { kind: 'sheet', target: thing } })
    },
    onMenu: (target, { x, y }) => view.set({ selection: target, menu: { target, x, y } }),
  }
}

interface FigureProps extends GestureHandlers {
  readonly frame: Pick<Frame, 'flow' | 'cluster' | 'rowAtUs'>
  readonly maxZoom?: number
  readonly canPan?: boolean
  readonly acting: Acting | null
  readonly selected: Thing | null
}

function Figure({ frame: { flow, cluster, rowAtUs }, ...rest }: FigureProps) {
  const { player } = useWorkspace()
  const { usPerSecond } = usePlaying(player)
  const atUs = useMoment(player)
  const slice = useSliceLabel()
  if (flow === null) return null
  return (
    <FlowFigure
      flow={flow}
      cluster={cluster}
      atUs={Math.max(rowAtUs, atUs)}
      usPerSecond={usPerSecond}
      isStream={isStream(flow.hopUs, usPerSecond)}
      caption={slice}
      {...rest}
    />
  )
}

/** Single requests can only be seen in slow motion. */
function SpeedSwitch({ hopUs }: { readonly hopUs: number }) {
  const { player } = useWorkspace()
  const { rate } = usePlaying(player)
  const isFast = isStream(hopUs, RATES[rate]!.usPerSecond)
  const fast = useRef<number | null>(null)
  const choose = (wantsFast: boolean) => {
    if (wantsFast === isFast) return
    if (isFast) fast.current = rate
    player.setRate(wantsFast ? (fast.current ?? firstFast(hopUs)) : speedToFollow(hopUs, RATES))
  }
  return (
    <fieldset className="choices stage-switch" aria-label="What is on the wires">
      {[
        { title: 'Streams', is: true },
        { title: 'Single requests', is: false },
      ].map(({ title, is }) => (
        <button
          key={title}
          type="button"
          aria-pressed={is === isFast}
          data-selected={is === isFast || undefined}
          title={is ? undefined : 'Slows time until each request can be seen'}
          onClick={() => choose(is)}
        >
          {title}
        </button>
      ))}
    </fieldset>
  )
}

function firstFast(hopUs: number): number {
  const index = RATES.findIndex(({ usPerSecond }) => isStream(hopUs, usPerSecond))
  return index < 0 ? RATES.length - 1 : index
}

function Unsafe() {
  const { sim, frame } = useLab()
  const sizes = useSizes()
  const left = sim.rules.filter(({ id }) => frame.brokenRules.includes(id)).map(({ title }) => title)
  if (left.length === 0) return null
  const { w, h } = plateSize(sizes)
  const says = `unsafe variant: ${left.join(', ')}`
  return (
    <svg
      className="fig flow-unsafe"
      width={w + 2}
      height={h + 2}
      viewBox={`-1 -1 ${w + 2} ${h + 2}`}
      role="img"
      aria-label={says}
    >
      <Plate sizes={sizes} says={says} />
    </svg>
  )
}
