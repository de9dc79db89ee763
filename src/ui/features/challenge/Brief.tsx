// The top of a challenge's side panel: its task, and the ways to its flows and to other challenges.

import { CHALLENGES_LINK, stockLink } from '../../../document/links/stockLink.ts'
import type { ChallengeBrief } from '../../../kit/challenge/brief.ts'
import { interviewLink } from '../../state/interview/address.ts'
import { useLabPart } from '../../state/workspace.ts'
import { FlowShortcuts } from './FlowShortcuts.tsx'

export function Brief({ challenge }: { readonly challenge: ChallengeBrief | null }) {
  const isCandidate = useLabPart((state) => state.isHanded)
  const successor = useLabPart(({ scenario }) => scenario.design?.successor)
  const blurb = useLabPart(({ scenario }) => scenario.blurb)
  if (!challenge && !successor) return null
  return (
    <div className="design-brief">
      {challenge && <p>{challenge.task}</p>}
      {successor && (
        <p>
          {blurb} This challenge is no longer graded. Its successor is{' '}
          <a href={stockLink(successor.id)}>{successor.title}</a>.
        </p>
      )}
      {!isCandidate && (
        <div>
          <a href={CHALLENGES_LINK}>All challenges</a>
          {challenge?.guide && <a href={interviewLink(challenge.id)}>Mock interview</a>}
        </div>
      )}
      {challenge && <FlowShortcuts />}
    </div>
  )
}
