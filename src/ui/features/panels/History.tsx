// The client history: consistency verdicts with evidence, latency and staleness charts, and every operation with its
// response.

import type { Judgement } from '../../../lab/explain/verdicts/judgement.ts'
import type { LedgerLine } from '../../../lab/explain/verdicts/ledger.ts'
import { Series } from '../../figures/charts/Series.tsx'
import { useJudgement } from '../../state/hooks/useJudgement.ts'
import { useLab } from '../../state/workspace.ts'
import './history.css'
import { formatGroupedInteger } from '../../base/format.ts'
import { Ledger } from './Ledger.tsx'
import { Verdicts } from './Verdicts.tsx'

export function History() {
  const { judgement, isCurrent } = useJudgement()
  if (judgement === null) return <p className="muted">Reading the history …</p>
  const { ledger, verdicts } = judgement
  if (ledger.length === 0)
    return <p className="muted">No client requests yet. Send a write, or step forward.</p>
  return (
    <div className="history" aria-busy={!isCurrent}>
      <Verdicts verdicts={verdicts} ledger={ledger} />
      <Charts ledger={ledger} />
      <Ledger ledger={ledger} />
    </div>
  )
}

function Charts({ ledger }: Pick<Judgement, 'ledger'>) {
  const { frame } = useLab()
  const answered = ledger.filter((line) => line.isAnswered)
  const latency = answered.map((line) => pointOf(line, line.completedUs! - line.invokedUs))
  const behind = ledger.filter(({ broken }) => broken?.behindUs !== undefined)
  const staleness = behind.map((line) => pointOf(line, line.broken?.behindUs ?? 0))
  const axis = { toUs: Math.max(frame.endUs, frame.atUs), atUs: frame.atUs }
  return (
    <>
      <section aria-labelledby="latency-title">
        <h3 id="latency-title">Latency</h3>
        {latency.length === 0 ? (
          <p className="muted">No responses yet.</p>
        ) : (
          <Series
            {...axis}
            points={latency}
            label={`Latency of ${formatGroupedInteger(latency.length)} operations`}
          />
        )}
      </section>
      {staleness.length > 0 && (
        <section aria-labelledby="staleness-title">
          <h3 id="staleness-title">Staleness of reads</h3>
          <Series
            {...axis}
            points={staleness}
            label={`Staleness of ${formatGroupedInteger(staleness.length)} stale reads`}
          />
        </section>
      )}
    </>
  )
}

function pointOf(line: LedgerLine, valueUs: number) {
  return { atUs: line.completedUs ?? line.invokedUs, valueUs, isBroken: line.broken !== null }
}
