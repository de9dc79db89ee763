// Adds a failed requirement to the "What happened" summary of a grading run. The summary does not check requirements
// itself, so the result comes from the scorecard.

import type { RequirementScore } from '../../../kit/challenge/score.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'

export interface DrillResult {
  readonly requirement: RequirementScore
  /** The position at which "Watch it" opened the run. */
  readonly moment: Pick<AccountLine, 'row' | 'atUs'>
}

export function addDrillResult(account: Account, drill: DrillResult | null): Account {
  if (drill?.requirement.status !== 'failed') return account
  const { explanation } = drill.requirement
  return {
    ...account,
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
