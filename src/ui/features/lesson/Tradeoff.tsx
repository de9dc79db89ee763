// The last page of a lesson: both runs in named columns, with their measured outcomes.

import { type CSSProperties, type ReactNode, useEffect, useState } from 'react'
import type { TradeoffCell, TradeoffPicture } from '../../../lab/explain/tradeoff.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { ResultMark } from '../panels/Result.tsx'
import { TradeoffStills } from './TradeoffStills.tsx'
import './tradeoff.css'

/** `alternative` is the index of the sandbox comparison to show. */
export function Tradeoff({ alternative = 0 }: { readonly alternative?: number }) {
  const { lab } = useWorkspace()
  const [picture, setPicture] = useState<TradeoffPicture | null>(null)
  const [error, setError] = useState<unknown>(null)
  useEffect(() => {
    let isCurrent = true
    // Request one more seed at a time, so that the table appears early and the lab can serve other requests in between.
    const measure = async (seeds: number): Promise<void> => {
      const next = await lab.tradeoff(alternative, seeds)
      if (!isCurrent) return
      setPicture(next)
      if (next?.isPartial) await measure(seeds + 1)
    }
    measure(1).catch(setError)
    return () => {
      isCurrent = false
    }
  }, [lab, alternative])
  if (error !== null) throw error
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
    <section className="tradeoff" aria-label="Trade-off" tabIndex={0}>
      <h2 aria-live="polite">{picture?.title ?? 'Measuring both runs…'}</h2>
      {picture?.method && <p className="tradeoff-method">{picture.method}</p>}
      {picture !== null && <Table picture={picture} alternative={alternative} />}
    </section>
  )
}

function Table({
  picture,
  alternative,
}: {
  readonly picture: TradeoffPicture
  readonly alternative: number
}) {
  const { sides, rows } = picture
  return (
    <table style={{ '--table-rows': rows.length + countAdviceRows(sides) } as CSSProperties}>
      <thead>
        <tr>
          <td />
          {sides.map(({ name }) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <TradeoffStills key={sides[1]!.name} picture={picture} alternative={alternative} />
        {rows.map(({ title, note, cells }) => (
          <Row key={title} kind="measured" title={title} note={note} cells={cells.map(renderMeasurement)} />
        ))}
        <Row kind="advice" title="Choose it when" cells={sides.map(({ chooseWhen }) => chooseWhen)} />
        <Row kind="systems" title="Real systems" cells={sides.map(({ systems }) => systems)} />
      </tbody>
    </table>
  )
}

function Row({
  kind,
  title,
  note,
  cells: [left, right],
}: {
  kind: string
  title: string
  note?: string | undefined
  cells: readonly ReactNode[]
}) {
  if (left === undefined && right === undefined) return null
  return (
    <tr data-kind={kind}>
      <th scope="row">
        {title.replace(/^[a-z](?=[a-z])/, (letter) => letter.toUpperCase())}
        {note !== undefined && <small> {note}</small>}
      </th>
      <td>{left}</td>
      <td>{right}</td>
    </tr>
  )
}

function renderMeasurement({ text, verdict, bar }: TradeoffCell) {
  return (
    <div className="tradeoff-value">
      {verdict !== null && <ResultMark isGood={verdict === 'better'} label={verdict} />}
      <span className="data">{text}</span>
      {bar !== null && bar > 0 && <i style={{ width: `${bar * 100}%` }} />}
    </div>
  )
}

function countAdviceRows(
  sides: readonly { readonly chooseWhen?: string; readonly systems?: string }[],
): number {
  return Number(sides.some(({ chooseWhen }) => chooseWhen)) + Number(sides.some(({ systems }) => systems))
}
