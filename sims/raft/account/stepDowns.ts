// Describes why a leader stepped down.

import {
  type AccountEvent,
  type AccountView,
  faultsDuring,
  isCut,
  type NodeId,
  pluralize,
} from '../../../src/kit/index.ts'
import type { RaftSystem } from '../system.ts'
import { serversIn } from '../view/members.ts'
import { describeRecentSlowness } from './elections.ts'
import { describeOwnDisk } from './slowness.ts'

type View = AccountView<RaftSystem>
type Fields = RaftSystem['notes']['steppedDown']['fields']

export function describeStepDown({ why, term }: Fields, node: NodeId, view: View): AccountEvent {
  if (why === 'quorumLost') {
    const slowness = describeOwnDisk(node, view) ?? describeRecentSlowness(node, view)
    const text = 'stepped down because no majority answered (CheckQuorum)'
    return {
      topic: why,
      subject: node,
      text,
      ...(slowness && { mechanism: `The replies were late because ${slowness}.` }),
    }
  }
  if (why === 'removed')
    return {
      topic: `${why} ${node}`,
      text: `${node} stepped down because it was no longer a voter`,
      begins: 'vacancy',
    }
  const text = 'stepped down as leader'
  return (
    describeDisruption(term, node, view) ?? { subject: node, text, ...explainNewerTerm(term, node, view) }
  )
}

function explainNewerTerm(term: number, node: NodeId, view: View): Partial<AccountEvent> {
  const servers = serversIn(view.nodes)
  const sender = servers.find(({ id }) => id === node)!.memory?.termFrom
  if (!sender) return {}
  const successor = servers.find(
    ({ id, disk, memory }) => memory?.isSuccessor && disk.currentTerm === term && disk.votedFor === id,
  )
  const origin = successor
    ? ` ${successor.id} had begun that term for a leadership transfer${view.settings.preVote ? ', which skips PreVote' : ''}.`
    : ''
  const mechanism = `${node} learned of the higher term ${term} from ${sender}.${origin}`
  // Each transfer is an incident of its own.
  return {
    mechanism,
    ...(successor && { topic: `handedOver ${node}`, continues: `transfer ${successor.id}` }),
  }
}

function explainDeafCandidate(
  { settings }: View,
  candidate: NodeId,
  messenger: NodeId | null | undefined,
): Pick<AccountEvent, 'mechanism'> {
  const mechanism = [
    messenger &&
      messenger !== candidate &&
      `${messenger} had adopted that term, and passed it on to the leader.`,
    !settings.preVote &&
      'Without PreVote, a server raises its term at every election timeout, even if it cannot win.',
  ]
    .filter(Boolean)
    .join(' ')
  return mechanism ? { mechanism } : {}
}

/** Describes a step-down that a candidate forced with its higher term, although no other leader had been elected. */
function describeDisruption(term: number, node: NodeId, view: View): AccountEvent | null {
  const { leaders, ledTerm } = view.truth
  const termFrom = serversIn(view.nodes).find(({ id }) => id === node)!.memory?.termFrom
  const candidates = serversIn(view.nodes).filter(
    ({ id, disk }) => disk.votedFor === id && (disk.currentTerm === term || id === termFrom),
  )
  if (leaders[`t${ledTerm}`] !== node) return null
  // An isolated candidate can have the same term by coincidence.
  const source =
    candidates.find(({ id }) => id === termFrom) ??
    candidates.find(({ id }) => !isCut(view, id, termFrom ?? node))
  if (source === undefined || source.memory?.isSuccessor) return null
  const { id } = source
  // The vote request may have been sent just before a heal.
  const then = faultsDuring(view, view.nowUs - view.settings.latencyMaxUs)
  if (isCut(view, node, id) || (isCut(then, node, id) && !isCut(then, id, node)))
    return {
      topic: 'deafCandidate',
      text: `${id} heard no heartbeats, and its higher term as a candidate forced ${node} to step down`,
      ...explainDeafCandidate(view, id, termFrom),
      repeats: (count) => `The same disruption deposed a leader ${pluralize(count, 'more time')}`,
      isRepeatImportant: true,
    }
  const cause =
    term > ledTerm + 1 ? `${id} had raised its term in failed elections, which` : `${id}’s higher term`
  return {
    topic: 'higherTerm',
    text: `${cause} forced ${node} to step down`,
    ...(view.settings.preVote && {
      mechanism: `${id} had passed PreVote earlier, while a majority had not heard from any leader.`,
    }),
    repeats: (count) => `A candidate’s higher term deposed a leader ${pluralize(count, 'more time')}`,
    isRepeatImportant: true,
  }
}
