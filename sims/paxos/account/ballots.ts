// Explains why a proposer started or gave up a ballot.

import * as kit from '../../../src/kit/index.ts'
import type { System } from '../system.ts'

type View = kit.AccountView<System>

/** Names the earliest fault that lay between a proposer and the leader when it forwarded the request that just timed out. */
export function findForwardingFault(
  view: View,
  node: kit.NodeId,
  leader: kit.NodeId,
): Pick<kit.AccountEvent, 'fault'> {
  const { faults } = kit.faultsDuring(view, view.nowUs - view.settings.leaderTimeoutUs)
  const fault = faults.find((each) => !kit.canTalk({ faults: [each] }, node, leader))
  return fault === undefined ? {} : { fault: fault.id }
}

/** Without a stable leader, preemption is routine unless a slowdown keeps ballots open for long. */
export function describePreemption(
  { ballot }: System['notes']['preempted']['fields'],
  node: kit.NodeId,
  view: View,
): kit.AccountEvent | null {
  const { settings, faults } = view
  if (settings.stableLeader)
    return {
      // Once the network is whole, giving up a ballot ends the rivalry.
      topic: faults.length === 0 ? 'yielded' : 'preempted',
      subject: node,
      text: `gave up ballot ${ballot}: an acceptor had promised a higher one`,
      isMinor: true,
    }
  if (!areBallotsSlowed(view)) return null
  return {
    subject: node,
    isOrdinary: true,
    text: 'had to start over, preempted by a rival’s higher ballot for the same register',
    mechanism:
      'The longer a ballot takes, the more likely another proposer is to start one, for example for a client’s retry.',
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
