// "What happened" in a run of the grader. The account knows nothing of requirements, so the scorecard completes it.

import type { RequirementScore } from '../../../kit/challenge/score.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'

export interface DrillResult {
  readonly requirement: RequirementScore
  /** Where "Watch it" opened the run. */
  readonly moment: Pick<AccountLine, 'row' | 'atUs'>
}

export function addDrillResult(account: Account, drill: DrillResult | null): Account {
  if (drill?.requirement.status !== 'failed') return account
  const { explanation } = drill.requirement
  return {
    // "No request failed" would read as a pass where the requirement is about something else, such as job delay.
    actions: account.actions.map((action) => ({
      ...action,
      consequences: action.consequences.filter(({ tone }) => tone !== 'safe'),
    })),
    miss: {
      ...drill.moment,
      tone: 'harm',
      text: 'Missed the target',
      ...(explanation !== null && { explanation }),
    },
  }
}
