// Adds a failed requirement to the "What happened" summary of a grading run. The summary does not check requirements
// itself, so the failure is taken from the scorecard.

import type { RequirementScore } from '../../../kit/challenge/score.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'

export interface DrillResult {
  readonly requirement: RequirementScore
  /** The point in the run at which the "Watch it" button opened it. */
  readonly moment: Pick<AccountLine, 'row' | 'atUs'>
}

export function addDrillResult(account: Account, drill: DrillResult | null): Account {
  if (drill?.requirement.status !== 'failed') return account
  const { explanation } = drill.requirement
  return {
    ...account,
    // Drop reassuring lines such as "No request failed". They would suggest a pass when the drill failed on something
    // else, such as job delay.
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
