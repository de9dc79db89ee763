// Sets the load of the running design, or of the selected flow. It changes the run, and not the design.

import { useId, useRef, useState } from 'react'
import type { Load } from '../../../kit/pictures/flowPicture.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { useEditorPart } from './useEditor.ts'
import './loadSlider.css'

/** Multiples of the design's load. They are closest just above it, where most designs reach their limit. */
const FACTORS = [
  0.1, 0.15, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.8, 2, 2.2, 2.5, 3,
  3.5, 4, 4.5, 5, 6, 7, 8, 10, 12, 15, 20, 30, 50, 70, 100, 150, 200, 300, 500, 700, 1000,
]
/** Each change is an intervention that the run's link must hold. */
const MIN_INTERVAL_MS = 200

export function LoadSlider() {
  const selectedFlow = useEditorPart((state) => state.selectedFlow)
  // As text, so that the slider is not rendered with every frame.
  const json = useLabPart(({ frame, draft }) => {
    const loads = draft === null ? (frame.flow?.loads ?? []) : []
    return JSON.stringify(loads.find(({ flow }) => flow === selectedFlow) ?? loads[0] ?? null)
  })
  const load: Load | null = JSON.parse(json)
  return load && <Slider key={load.flow} load={load} />
}

function Slider({ load }: { readonly load: Load }) {
  const id = useId()
  const { wanted, change, release } = useDrag(useWorkspace().lab, load.flow)
  const stops = listStops(load)
  const value = wanted ?? load.value
  const distances = stops.map((stop) => Math.abs(Math.log(stop / value)))
  const digits = value < 100 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 }
  const text = `${value.toLocaleString('en-US', digits)} ${load.unit}`
  return (
    <div className="load-slider">
      <label htmlFor={id}>Load {load.flow !== null && <span className="soft">{load.flow}</span>}</label>
      <input
        id={id}
        type="range"
        max={stops.length - 1}
        value={Math.max(0, distances.indexOf(Math.min(...distances)))}
        aria-valuetext={text}
        onChange={({ target }) => change(stops[target.valueAsNumber]!)}
        onPointerDown={release}
        onKeyDown={({ repeat }) => repeat || release()}
      />
      <span className="data" translate="no">
        {text}
      </span>
    </div>
  )
}

function listStops({ min, max, designed, unit }: Load): readonly number[] {
  const stops = FACTORS.map((factor) => {
    const value = Number((designed * factor).toPrecision(3))
    return factor === 1
      ? designed
      : Math.min(max, Math.max(min, unit === 'users' ? Math.round(value) : value))
  })
  return [...new Set(stops)]
}

/** Sends one value at a time, always the latest. `wanted` is that value until the run has it. */
function useDrag(lab: Lab, flow: string | null) {
  const [wanted, setWanted] = useState<number | null>(null)
  const drag = useRef({ next: null as number | null, isSending: false, isContinued: false }).current
  const change = async (value: number) => {
    setWanted(value)
    drag.next = value
    if (drag.isSending) return
    drag.isSending = true
    try {
      while (drag.next !== null) {
        const { next, isContinued } = drag
        Object.assign(drag, { next: null, isContinued: true })
        const pause = new Promise((resolve) => setTimeout(resolve, MIN_INTERVAL_MS))
        await lab.setLoad(next, { flow, isContinued })
        if (drag.next === null) setWanted(null)
        await pause
      }
    } finally {
      drag.isSending = false
    }
  }
  const release = () => {
    drag.isContinued = false
  }
  return { wanted, change, release }
}
