// The back-of-the-envelope estimate dialog: converts a user count into req/s, storage and bandwidth, and can apply that
// load to the design.

import { useState } from 'react'
import { MAX_TOTAL_RATE } from '../../../design/limits.ts'
import { tokenize } from '../../../design/options/quantity.ts'
import { type EstimateInput, estimateLoad, formatSiPrefix } from '../../../kit/metrics/estimate.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { announceConversion } from '../../state/conversion.ts'
import { useWorkspace } from '../../state/workspace.ts'
import './build.css'

const FIELDS: readonly {
  readonly key: keyof EstimateInput
  readonly title: string
  readonly factor: number
  readonly max: number
}[] = [
  { key: 'usersADay', title: 'Daily active users', factor: 1, max: 1e11 },
  { key: 'requests', title: 'Requests per user per day', factor: 1, max: 1e6 },
  { key: 'writes', title: 'Writes (% of requests)', factor: 0.01, max: 100 },
  { key: 'bytes', title: 'Payload size (bytes)', factor: 1, max: 1e12 },
  { key: 'peak', title: 'Peak-to-average ratio', factor: 1, max: 1000 },
  { key: 'years', title: 'Retention (years)', factor: 1, max: 100 },
]

const DEFAULT_INPUTS = {
  usersADay: '1M',
  requests: '10',
  writes: '10',
  bytes: '1000',
  peak: '2',
  years: '5',
}

export function EstimateDialog() {
  const { lab, view } = useWorkspace()
  const [typed, setTyped] = useState<Record<keyof EstimateInput, string>>(DEFAULT_INPUTS)
  const estimate = readEstimate(typed)
  const found = estimate === null ? null : estimateLoad(estimate)
  const [problem, setProblem] = useState<string | null>(null)
  const perS = Math.round(found?.peakPerS ?? 0)
  const applyEstimate = async () => {
    if (perS > MAX_TOTAL_RATE)
      return setProblem(
        `The peak is ${formatThousands(perS)} req/s, and the limit is ${formatThousands(MAX_TOTAL_RATE)} req/s`,
      )
    const [{ withRate }, model] = await Promise.all([import('./withRate.ts'), lab.describeDesign()])
    if (model === null) return
    const design = withRate(model.design, perS)
    const refusal = (await lab.describeDesign(design))?.problem
    if (refusal) return setProblem(refusal.error)
    view.set({ dialog: null })
    announceConversion({ lab, view })
    await lab.setDesign(design, { title: 'Apply the estimated load' })
  }
  return (
    <DialogFrame title="Estimate the load" kind="small">
      <form
        onSubmit={(event) => {
          event.preventDefault()
          if (perS >= 1) void applyEstimate()
        }}
      >
        <div className="estimate">
          {FIELDS.map(({ key, title }) => (
            <label key={key} style={{ display: 'contents' }}>
              <span>{title}</span>
              <input
                className="text-input"
                value={typed[key]}
                onChange={(event) => {
                  setTyped({ ...typed, [key]: event.target.value })
                  setProblem(null)
                }}
              />
            </label>
          ))}
          {found !== null &&
            [
              ['Average load', `${formatSiPrefix(found.perS)}/s`],
              ['Peak load', `${formatSiPrefix(found.peakPerS)}/s`],
              ['Peak reads', `${formatSiPrefix(found.readsPerS)}/s`],
              ['Peak writes', `${formatSiPrefix(found.writesPerS)}/s`],
              ['Storage', `${formatSiPrefix(found.storageBytes)}B`],
              ['Bandwidth', `${formatSiPrefix(found.peakBitsPerS)}bit/s`],
            ].map(([title, value]) => (
              <div key={title} style={{ display: 'contents' }}>
                <span>{title}</span>
                <output>{value}</output>
              </div>
            ))}
        </div>
        {found === null && <p role="alert">Every field needs a number, such as 500 or 200M.</p>}
        <p className="muted">
          Applying sets the peak request rate only. Set the share of writes on each flow, or on the users.
        </p>
        {problem !== null && <p role="alert">{problem}.</p>}
        <div className="acts">
          <button type="submit" className="primary" disabled={perS < 1}>
            Apply this load
          </button>
        </div>
      </form>
    </DialogFrame>
  )
}

function readEstimate(typed: Readonly<Record<keyof EstimateInput, string>>): EstimateInput | null {
  const numbers = FIELDS.map(({ key, factor, max }) => {
    const value = readNumber(typed[key])
    return [key, value >= 0 && value <= max ? value * factor : Number.NaN] as const
  })
  return numbers.some(([, value]) => Number.isNaN(value))
    ? null
    : (Object.fromEntries(numbers) as unknown as EstimateInput)
}

/** Also reads "200M", "1.5 billion" and "1 000". */
function readNumber(typed: string): number {
  const text = typed.replace(/[\s,_]/g, '')
  if (text !== '' && !Number.isNaN(Number(text))) return Number(text)
  const [token, ...rest] = tokenize(text.replace(/m$/, 'M'))
  return typeof token === 'object' && token.type === 'number' && rest.length === 0 ? token.value : Number.NaN
}
