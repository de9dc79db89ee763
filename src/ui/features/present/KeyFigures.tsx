// The strip below the stage while presenting: the worst client-visible failure so far, and a few key metrics.

import { type Metric, metricText } from '../../../kit/metrics/metric.ts'
import { formatSimTime } from '../../base/format.ts'
import { useLab } from '../../state/workspace.ts'
import { findWorstHarm } from '../lesson/harm.ts'
import { ResultMark } from '../panels/Result.tsx'
import { P99, SystemFigures } from '../sandbox/LiveOutcome.tsx'
import { useSandboxPicture } from '../sandbox/useSandbox.ts'
import '../sandbox/sandbox.css'
import './present.css'

/** One metric of each group is shown, if the system measures it. A group lists its kinds in order of preference. */
const GROUPS: readonly (readonly Metric['kind'][])[] = [
  ['p99'],
  ['errors'],
  ['lostWrites', 'lostData'],
  ['hitRate'],
]

function chooseMetrics(metrics: readonly Metric[]): Metric[] {
  return GROUPS.flatMap((kinds) => {
    const found = kinds.flatMap((wanted) => metrics.filter(({ kind }) => kind === wanted))
    return found.find(({ isBroken }) => isBroken) ?? found[0] ?? []
  })
}

export function KeyFigures({ hasClock = false }: { readonly hasClock?: boolean }) {
  const state = useLab()
  const harm = findWorstHarm(state)
  // Each side of a comparison has its own figures.
  if (state.compare !== null) return null
  return (
    <section className="key-figures" aria-label="Consequences">
      {harm !== null && (
        <p className="result" data-good={false}>
          <ResultMark isGood={false} />
          <b>{harm}</b>
        </p>
      )}
      <dl>
        {chooseMetrics(state.frame.metrics).map((metric) => (
          <div key={metric.title} data-harmed={metric.isBroken || undefined}>
            <dt>{metric.title}</dt>
            <dd>{metricText(metric)}</dd>
          </div>
        ))}
        {hasClock && (
          <div>
            <dt>time</dt>
            <dd>{formatSimTime(state.frame.atUs)}</dd>
          </div>
        )}
      </dl>
      {state.isSandbox && <SandboxFigures />}
    </section>
  )
}

function SandboxFigures() {
  return <SystemFigures figures={useSandboxPicture()?.figures.filter(({ id }) => id !== P99) ?? []} />
}
