// The legend of a design's figure. It loads before the figure, so it must not import the figure's code.

import { memo } from 'react'
import './legend.css'

const MARKS = [
  ['traffic', 'requests'],
  ['retries', 'retries'],
  ['failing', 'failing'],
  ['queued', 'queued'],
  ['busy', 'workers busy now'],
  ['fault', 'fault'],
] as const

export const FlowLegend = memo(function FlowLegend({ hasCache }: { readonly hasCache: boolean }) {
  return (
    <ul className="stage-legend flow-legend" aria-label="Legend">
      {MARKS.map(([mark, text]) => (
        <li key={mark}>
          <i data-mark={mark} /> {text}
        </li>
      ))}
      {hasCache && (
        <li>
          <i className="card-value" data-state="stale" /> stale entry
        </li>
      )}
      <li>rates and % busy: last second</li>
    </ul>
  )
})
