// The top of the side panel: the worst result so far, its reason, and how clients are served now.

import type { OutcomeFigure } from '../../../kit/sandbox/sandbox.ts'
import type { Summary as RunSummary } from '../../../lab/explain/account/picture.ts'
import { formatReason, toSentence } from '../../../lab/explain/account/sentences.ts'
import { joinUnits } from '../../base/format.ts'
import { showCollision } from '../../state/hooks/useCollision.ts'
import { useWorkspace, type Workspace } from '../../state/workspace.ts'
import { ClientCells } from './ClientCells.tsx'
import { FlowTable } from './FlowTable.tsx'
import { SystemFigures } from './LiveOutcome.tsx'

interface Props {
  readonly summary: RunSummary
  readonly figures: readonly OutcomeFigure[]
}

export function Summary({ summary, figures }: Props) {
  const workspace = useWorkspace()
  const { result, reason, now, example } = summary
  return (
    <>
      <section className="run-summary" aria-label="Summary" translate="no">
        <h2 data-harmed={result.topic !== null || undefined} aria-live="polite">
          {result.text}
        </h2>
        {(reason || example) && (
          <p>
            {reason && `${formatReason(reason)} `}
            {example && (
              <button type="button" className="text-button" onClick={() => showExample(workspace, summary)}>
                Show me
              </button>
            )}
          </p>
        )}
        {now && <p className="soft">{joinUnits(toSentence(now.text))}</p>}
      </section>
      <section className="client-status" aria-label="Clients">
        <ClientCells />
        <FlowTable />
        <SystemFigures figures={figures} />
      </section>
    </>
  )
}

function showExample(workspace: Workspace, { result, example }: RunSummary): void {
  const { lab, view, player } = workspace
  const { row, atUs: us, request } = example!
  player.pause()
  const harm = lab.getState().frame.clients?.outcome.harms.find(({ kind }) => kind === result.topic)
  if (harm?.steps?.length) showCollision(workspace, harm.kind)
  else if (request) view.set({ traced: request })
  else player.seek({ row, us })
}
