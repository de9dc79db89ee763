// The requests behind a broken invariant, as a timeline with one lane per request. Clicking a step seeks to its event.

import { ChevronLeft, ChevronRight, X } from 'lucide-react'
import { type CSSProperties, useEffect, useRef } from 'react'
import type { Harm } from '../../../kit/outcome/outcome.ts'
import { formatDuration, formatSeconds } from '../../base/format.ts'
import { useLabPart, useWorkspace } from '../../state/workspace.ts'
import { type CollisionStep, findNeighbor, stepThroughCollision } from './collisionSteps.ts'
import './collision.css'

interface Props {
  readonly harm: Harm
  readonly steps: readonly CollisionStep[]
}

export function Collision({ harm, steps }: Props) {
  const { view } = useWorkspace()
  const section = useRef<HTMLElement>(null)
  // The button that opened the panel is gone.
  useEffect(() => section.current!.focus({ preventScroll: true }), [])
  const close = () => {
    section.current!.closest<HTMLElement>('.lab-side')?.focus({ preventScroll: true })
    view.set({ collision: null })
  }
  return (
    <section ref={section} className="collision" aria-label="Step by step" tabIndex={-1}>
      <header>
        <h2>{harm.text}</h2>
        <button type="button" className="btn ic" aria-label="Close the steps" title="Close" onClick={close}>
          <X size={18} aria-hidden />
        </button>
      </header>
      <p>{harm.explanation}</p>
      <div className="collision-moves">
        <span className="soft">{`First violation, at ${formatSeconds(harm.atMs * 1000)}`}</span>
        <Move steps={steps} by={-1} />
        <Move steps={steps} by={1} />
      </div>
      <Lanes harm={harm} steps={steps} />
    </section>
  )
}

function Move({ steps, by }: Pick<Props, 'steps'> & { readonly by: 1 | -1 }) {
  const workspace = useWorkspace()
  const isAtEnd = useLabPart(({ frame }) => findNeighbor(steps, frame.row, by) === undefined)
  return (
    <button
      type="button"
      className="btn framed"
      aria-disabled={isAtEnd}
      onClick={() => stepThroughCollision(workspace, steps, by)}
    >
      {by === -1 && <ChevronLeft size={16} aria-hidden />}
      {by === 1 ? 'Next' : 'Previous'}
      {by === 1 && <ChevronRight size={16} aria-hidden />}
    </button>
  )
}

function Lanes({ harm, steps }: Props) {
  const { player } = useWorkspace()
  const list = useRef<HTMLOListElement>(null)
  const requests = [...new Set(steps.flatMap(({ request }) => request ?? []))]
  const reachedRow = useLabPart(({ frame }) => steps.findLast(({ row }) => row <= frame.row)?.row ?? -1)
  // `reachedRow` is a deliberate extra dependency.
  useEffect(() => centerCurrentStep(list.current!), [reachedRow])
  return (
    <div className="collision-lanes" style={{ '--lanes': requests.length } as CSSProperties}>
      <div aria-hidden>
        <span />
        {requests.map((request, lane) => (
          <b key={request} data-lane={lane}>{`Request ${request}`}</b>
        ))}
      </div>
      <ol ref={list}>
        {steps.map(({ row, atUs, text, request }, i) => (
          <li key={i}>
            <time>
              {i === 0 ? formatSeconds(atUs) : `+${formatDuration(Math.round(atUs - steps[0]!.atUs))}`}
            </time>
            <button
              type="button"
              style={{ gridColumn: request === null ? '2 / -1' : requests.indexOf(request) + 2 }}
              aria-current={row === reachedRow ? 'step' : undefined}
              data-lane={request === null ? undefined : requests.indexOf(request)}
              data-ahead={row > reachedRow || undefined}
              data-violation={row === harm.event - 1 || undefined}
              onClick={() => player.seek({ row })}
            >
              {request !== null && <span className="vh">{`Request ${request}: `}</span>}
              {text.replace(/ = (?=-?\d)/, '\u00a0=\u00a0')}
            </button>
          </li>
        ))}
      </ol>
    </div>
  )
}

/** The page scrolls no further than the list needs, so that the stage stays in view on a phone. */
function centerCurrentStep(list: HTMLElement): void {
  list.scrollIntoView({ block: 'nearest' })
  const step = list.querySelector<HTMLElement>('[aria-current]')
  if (step) list.scrollTop = step.offsetTop - (list.clientHeight - step.offsetHeight) / 2
}
