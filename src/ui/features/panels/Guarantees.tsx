// Shows which guarantees hold at the playhead, which are violated, and what clients have experienced.

import type { GuaranteePicture } from '../../../kit/pictures/picture.ts'
import { formatSimTime } from '../../base/format.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'
import { ClientOutcome } from './ClientOutcome.tsx'

export function Guarantees() {
  const { clients, promises } = useLab().frame
  if (clients === null) return null
  return (
    <>
      <ClientOutcome outcome={clients.outcome} />
      <GuaranteeList promises={promises} isHarmed={clients.outcome.harms.length > 0} />
    </>
  )
}

function summary(promises: readonly GuaranteePicture[], isHarmed: boolean): string {
  const broken = promises.filter((promise) => promise.broken !== null).length
  if (broken > 0) return `${broken} broken`
  if (isHarmed) return 'do not cover this'
  const made = promises.filter((promise) => promise.notMade === null).length
  return made < promises.length ? `${made} hold, ${promises.length - made} not offered` : `all ${made} hold`
}

function GuaranteeList({ promises, isHarmed }: { promises: readonly GuaranteePicture[]; isHarmed: boolean }) {
  const { player } = useWorkspace()
  const isWhole = promises.every(({ broken }) => broken === null)
  const gaps = groupUnofferedByReason(promises)
  const sorted = promises
    .filter(({ broken, notMade }) => broken !== null || notMade === null)
    .sort((a, b) => Number(b.broken !== null) - Number(a.broken !== null))
  return (
    <section aria-labelledby="promises-title" className="guarantees">
      <h3 id="promises-title">
        Guarantees <span className={isWhole ? 'muted' : 'broken'}>{summary(promises, isHarmed)}</span>
      </h3>
      <ul className="promises">
        {sorted.map(({ id, title, formal, statement, paper, broken }) =>
          broken === null ? (
            <li key={id} title={`${formal}${statement ? `: ${statement}` : ''}, ${paper}`}>
              {title}
              <span className="vh"> holds ({formal})</span>
            </li>
          ) : (
            <li key={id} className="broken">
              <span>
                {title}: {broken.detail} <span className="muted">({formal})</span>
              </span>
              <button type="button" className="plain data" onClick={() => player.seek({ row: broken.row })}>
                <span className="vh">Go to the violation: </span>
                {formatSimTime(broken.atUs)}
              </button>
            </li>
          ),
        )}
        {gaps.map(({ why, titles }) => (
          <li key={why} className="not-made">
            <span>
              Not guaranteed, because {why}: <span className="muted">{titles.join('; ')}</span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Lists the guarantees that do not apply under the current settings, grouped by reason. */
function groupUnofferedByReason(promises: readonly GuaranteePicture[]) {
  const groups = new Map<string, string[]>()
  for (const { notMade: why, title, broken } of promises)
    if (why !== null && broken === null) groups.set(why, [...(groups.get(why) ?? []), title])
  return [...groups].map(([why, titles]) => ({ why, titles }))
}
