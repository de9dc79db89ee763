// Shows what clients experienced up to the playhead. Each kind of failure links to its first occurrence.

import type { RunOutcome } from '../../../kit/outcome/outcome.ts'
import { describeHarm, describeRequests, describeService } from '../../../kit/outcome/text.ts'
import { formatSimTime } from '../../base/format.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { CollisionButton } from './CollisionButton.tsx'

export function ClientOutcome({ outcome }: { outcome: RunOutcome }) {
  const { player } = useWorkspace()
  return (
    <section aria-labelledby="outcome-title" className="client-outcome">
      <h3 id="outcome-title">What clients saw</h3>
      {outcome.harms.length > 0 && (
        <ul className="harms">
          {outcome.harms.map((harm, i) => (
            <li key={harm.kind} className="broken" title={describeHarm(harm)}>
              <span>
                {i === 0 ? describeHarm(harm) : `${harm.text}.`} <CollisionButton kind={harm.kind} />
              </span>
              <button
                type="button"
                className="plain data"
                onClick={() => player.seek({ row: harm.event - 1 })}
              >
                <span className="vh">Go to the first occurrence: </span>
                {formatSimTime(harm.atMs * 1000)}
              </button>
            </li>
          ))}
        </ul>
      )}
      <p className="soft">
        {[describeRequests(outcome), describeService(outcome)].filter(Boolean).join('; ')}
      </p>
    </section>
  )
}
