// Explains why a proposer started or gave up a ballot.

import * as kit from '../../../src/kit/index.ts'
import { ALL_KEYS, type System } from '../system.ts'
import { listQuorumDelays, queueUs } from '../view/delays.ts'

type View = kit.AccountView<System>

/** Names the earliest fault that blocked the forwarded request that just timed out, or else its longest delay. */
export function explainLeaderTimeout(
  view: View,
  node: kit.NodeId,
  leader: kit.NodeId,
): Pick<kit.AccountEvent, 'fault' | 'mechanism'> {
  const { leaderTimeoutUs } = view.settings
  const { faults } = kit.faultsDuring(view, view.nowUs - leaderTimeoutUs)
  const fault = faults.find((each) => !kit.canTalk({ faults: [each] }, node, leader))
  if (fault !== undefined) return { fault: fault.id }
  const then = { faults, nodes: view.nodes, broken: view.broken ?? {}, inFlight: view.inFlight?.() ?? [] }
  const [delay] = listQuorumDelays(then, leader)
  const linkUs = kit.meanRoundTripUs(then, node, leader)
  const longestUs = Math.max(linkUs, delay?.us ?? 0, queueUs(then, leader))
  if (longestUs < leaderTimeoutUs / 2) return {}
  const time = `${kit.milliseconds(longestUs)} ms${longestUs > leaderTimeoutUs ? ', longer than the leader timeout' : ''}`
  if (longestUs === linkUs)
    return { mechanism: `A round trip over the slow link between ${node} and ${leader} alone took ${time}.` }
  if (longestUs !== delay?.us) return { mechanism: `The leader, ${leader}, was slow.` }
  const cause = {
    reply: 'was slow to reply',
    fsync: `had a slow disk: one fsync took ${time}`,
    link: `had a slow link: a round trip took ${time}`,
  }[delay.cause]
  return { mechanism: `${leader}’s fastest quorum included ${delay.node}, which ${cause}.` }
}

/** A suffix for a proposer that is in phase 1 of an election. Empty for any other. */
export function describeCandidacy(view: View, node: kit.NodeId): string {
  const election = kit.nodeNamed(view, node, 'proposer').memory?.attempts[ALL_KEYS]
  return election ? `, and was then a candidate with ballot ${election.ballot}` : ''
}

/** Without a stable leader, preemption is routine unless a slowdown keeps ballots open for long. */
export function describePreemption(
  { ballot, promised }: System['notes']['preempted']['fields'],
  node: kit.NodeId,
  view: View,
): kit.AccountEvent | null {
  const { settings, faults } = view
  // A late rejection of a ballot that the proposer has itself replaced is no news.
  if (
    settings.stableLeader &&
    kit.nodeNamed(view, node, 'proposer').disk.ballot >= promised &&
    promised > ballot
  )
    return null
  if (settings.stableLeader)
    return {
      // Once the network is whole, giving up a ballot ends the rivalry.
      topic: faults.length === 0 ? 'yielded' : 'preempted',
      subject: node,
      text: `gave up ballot ${ballot}: an acceptor had promised ballot ${promised}`,
      isMinor: true,
    }
  if (!areBallotsSlowed(view)) return null
  return {
    subject: node,
    isOrdinary: true,
    text: 'had to start over, preempted by a rival’s higher ballot for the same register',
    mechanism:
      'An acceptor had already promised the higher ballot. Slow requests make it more likely that two proposers work on one register (dueling proposers).',
  }
}

/** A slow minority of the acceptors delays no ballot. */
function areBallotsSlowed(view: View): boolean {
  const acceptors = kit.nodesRunning(view.nodes, 'acceptor').map(({ id }) => id)
  return kit.nodesRunning(view.nodes, 'proposer').some(({ id }) => {
    const reachable = acceptors.filter((each) => kit.canTalk(view, id, each))
    const prompt = reachable.filter(
      (each) =>
        !kit.slownessText(view, id) &&
        !kit.slownessText(view, each) &&
        !kit.hasLatencyBetween(view, id, each),
    )
    return prompt.length < Math.min(reachable.length, kit.majoritySize(acceptors.length))
  })
}

/** Reports that a proposer found a chosen value which another quorum would have missed, because of lost records. */
export function describeSurvivingValue(
  view: View,
  node: kit.NodeId,
  key: string,
  value: kit.Scalar,
): kit.AccountEvent | null {
  if (view.truth.registers[key]?.chosen[0] !== value) return null
  const acceptors = kit.nodesRunning(view.nodes, 'acceptor')
  const lacking = acceptors.filter(
    ({ disk }) => !disk.log.some((record) => record.key === key && record.value === value),
  )
  if (lacking.length < kit.majoritySize(acceptors.length)) return null
  return {
    topic: `rescued ${key}`,
    text: `${node}’s quorum happened to include an acceptor that reported ${key}=${value}, so ${node} proposed that value again`,
    mechanism: `A quorum of ${kit.listNodes(lacking.map(({ id }) => id))} would have missed it.`,
  }
}
