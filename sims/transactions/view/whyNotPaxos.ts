// Explains why a Paxos Commit transaction has not finished: which acceptors are unreachable, and which node can
// determine the outcome.

import {
  type Fact,
  haltText,
  isDisconnected,
  joinWithAnd,
  type NodeId,
  pluralize,
  timeUntilTimerText,
  type WhyNotQuestion,
} from '../../../src/kit/index.ts'
import type { AcceptorGroup } from '../protocol/messages.ts'
import { majorityOf } from '../protocol/paxosCommit/acceptorGroup.ts'
import type { Task, Transaction } from '../protocol/state.ts'
import { memoryOf } from '../protocol/state.ts'
import type { PictureView } from '../system.ts'

type Answer = WhyNotQuestion['answer']

const RULE = 'Gray and Lamport 2006'

/** Explains why a participant that voted yes is still in doubt. */
export function doubtUnderPaxos(view: PictureView, id: NodeId, { tx }: Task, council: AcceptorGroup): Answer {
  const away = unreachableAcceptors(view, id, council)
  const again = timeUntilTimerText(view, id, 'tick')
  const facts: Fact[] = [
    { holds: false, text: `${id} has voted yes, so it may not decide on its own` },
    ...council.acceptors.map((acceptor) => acceptorFact(view, id, acceptor, tx, council)),
    ...(again === null ? [] : [{ holds: true, text: `${id} asks again ${again}` }]),
  ]
  return { say: `${id} has voted yes, and ${doubtText(council, away)}`, facts, rule: RULE }
}

function doubtText(council: AcceptorGroup, away: readonly NodeId[]): string {
  const { acceptors } = council
  const missing = majorityOf(council) - (acceptors.length - away.length)
  if (missing > 0)
    return `the outcome cannot be found: ${joinWithAnd(away)} cannot be reached, and a majority needs ${pluralize(missing, 'acceptor')} more`
  if (away.includes(acceptors[0]!))
    return `its leader ${acceptors[0]} cannot be reached: the next coordinator that it asks will take over`
  return `it does not have the outcome from its leader ${acceptors[0]} yet`
}

/** Explains why a client's transaction is still open at its leader. */
export function openAtLeader(
  view: PictureView,
  leader: NodeId,
  { tx, phase }: Transaction,
  council: AcceptorGroup,
): Answer {
  const away = unreachableAcceptors(view, leader, council)
  const facts = council.acceptors.map((acceptor) => acceptorFact(view, leader, acceptor, tx, council))
  const left = council.acceptors.length - away.length
  const waits = WAITS[phase] ?? 'waits until a majority of acceptors has all votes'
  const say =
    left < majorityOf(council)
      ? `${leader} waits for a majority of acceptors, and ${joinWithAnd(away)} cannot be reached`
      : `${leader} ${waits}`
  return { say, facts, rule: RULE }
}

const WAITS: Partial<Record<Transaction['phase'], string>> = {
  claims: 'leads a ballot, and waits until a majority of acceptors has reported its votes',
  proposes: 'leads a ballot, and waits until a majority of acceptors has accepted its proposal',
}

function unreachableAcceptors(
  view: PictureView,
  id: NodeId,
  { acceptors }: AcceptorGroup,
): readonly NodeId[] {
  return acceptors.filter(
    (one) => one !== id && (haltText(view, one) !== null || isDisconnected(view, id, one)),
  )
}

function acceptorFact(
  view: PictureView,
  id: NodeId,
  acceptor: NodeId,
  tx: string,
  { members }: AcceptorGroup,
): Fact {
  const halt = haltText(view, acceptor)
  if (halt !== null) return { holds: false, text: `${acceptor}, an acceptor, ${halt}` }
  if (isDisconnected(view, id, acceptor))
    return { holds: false, text: `${id} is cut off from ${acceptor}, an acceptor` }
  const acceptance = memoryOf(view, acceptor)?.acceptances[tx]
  const votes = Object.keys(acceptance?.kept ?? {}).length
  if (acceptance?.whole !== undefined && acceptance.whole >= 0)
    return { holds: true, text: `${acceptor} has accepted all votes` }
  return { holds: false, text: `${acceptor} has ${votes} of ${pluralize(members.length, 'vote')}` }
}
