// Puts the reason for an abort into words.

import { type AccountView, faultsDuring, isCut, joinWithAnd } from '../../../src/kit/index.ts'
import { requestOf } from '../observer/truth.ts'
import { isSagaIn } from '../protocol/state.ts'
import type { TransactionsSystem } from '../system.ts'

type View = AccountView<TransactionsSystem>

const ABORT_REASONS: Readonly<Record<string, string>> = {
  tooFew: 'the stock or balance was too low',
  refused: 'a service rejected its step',
  declined: 'the card was declined',
  lockTimeout: 'a participant timed out waiting for a lock',
  deadlock: 'it was part of a deadlock',
  tooSlow: 'a participant did not answer in time',
  noVote: 'a vote was missing',
  noStep: 'a step got no response',
  unheard: 'the outcome of the charge was unknown',
  restarted: 'the coordinator had restarted',
  unknownHere: 'a participant had rolled back or lost its changes, so it voted no',
  changed: 'a row that it read had changed',
  locked: 'another transaction had locked a row',
  held: 'another saga had reserved a row',
}

/** The aborts that need no wait, so that there is no "Why not?" answer to explain them. */
export const IMMEDIATE_ABORTS: Readonly<Record<string, string>> = {
  unknownHere: ABORT_REASONS.unknownHere!,
  restarted: 'its coordinator had restarted before deciding, and aborted it',
  deadlock: 'it was aborted to break a deadlock',
  changed: 'validation found that another transaction had changed a row that it read',
  locked: 'validation found that another transaction had locked one of its rows',
}

/** A suffix that gives the reason for an abort, and names the participants that timed out. Empty if it is unknown. */
export function because(view: View, tx: string, why: unknown): string {
  const { truth, settings, history } = view
  // A step that fails at random sends the same reason as one that lacks the funds.
  if (why === 'tooFew' && isSagaIn(settings) && settings.stepFails > 0) return `: ${ABORT_REASONS.refused}`
  if (why === 'tooFew' && history.every(({ f }) => f !== 'order')) return ': the balance was too low'
  // A saga uses this code for a semantic lock too, which rejects a step without any wait.
  if (why === 'lockTimeout' && isSagaIn(settings)) return ': another saga had locked a row that it needed'
  const setback = truth.ledger.setbacks.latest.findLast(({ request }) => request === requestOf(tx))
  const silent = setback?.silent ?? []
  if (why === 'tooSlow' && setback && silent.length > 0)
    return silent.every((site) => isCut(faultsDuring(view, setback.askedUs), setback.coordinator, site))
      ? `: a cut had blocked its requests to ${joinWithAnd(silent)}`
      : `: ${joinWithAnd(silent)} did not answer in time`
  if (why === 'noVote' && silent.length > 0) return `: no vote had arrived from ${silent.join(' or ')}`
  return String(why) in ABORT_REASONS ? `: ${ABORT_REASONS[String(why)]}` : ''
}
