// Describes the operator's commands and their results.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  canTalk,
  describeAbsent,
  listNodes,
  milliseconds,
  type NodeId,
  type Order,
} from '../../../src/kit/index.ts'
import type { RaftSystem } from '../system.ts'
import { latestConfiguration, leadersIn, serversIn } from '../view/members.ts'
import { operationReasons } from '../view/operationWords.ts'
import { describeNeedlessTransfer } from './transfers.ts'

export const OPERATOR_ORDERS: Readonly<Record<string, (order: Order) => string>> = {
  transfer: ({ server }) => `asked to transfer leadership to ${server}`,
  add: ({ server }) => `asked to add ${server}`,
  learner: ({ server }) => `asked to add ${server} as a learner`,
  promote: ({ server }) => `asked to promote ${server} to voter`,
  replace: ({ server, by }) => `asked to replace ${server} with ${by}`,
  remove: ({ server }) => `asked to remove ${server}`,
  change: ({ voters }) => `asked to change the voters to ${[voters].flat().join(', ') || 'none'}`,
  register: () => 'asked for a new session',
}

export const OPERATOR_EVENTS: AccountWords<RaftSystem>['events'] = {
  operatorDone: ({ op, servers }, _, view) => {
    if (op === 'transfer') return describeNeedlessTransfer(servers, view)
    const { voters, learners, index } = latestConfiguration(serversIn(view.nodes))
    const change =
      op === 'learner'
        ? `${listNodes(learners)} joined without a vote`
        : `The voters became ${voters.join(', ')}`
    const commitUs = view.truth.committed[index - 1]?.atUs ?? view.nowUs
    const isLate = view.nowUs - commitUs > 2 * view.settings.latencyMaxUs
    const mechanism = `The change was committed at ${milliseconds(commitUs)} ms, but confirmed only now.`
    return { topic: `${op} ${servers}`, text: change, ...(isLate && { mechanism }) }
  },
  operatorQueues: (_, node) => ({
    text: `${node} queued this until its earlier change had finished`,
  }),
  operatorFailed({ op, servers, status }, _, view) {
    // The `transferAbandoned` event has already reported a transfer that timed out.
    if (op === 'transfer' && status === 'TIMEOUT') return null
    return {
      topic: `${op} ${servers} failed`,
      text: describeFailedChange(op === 'transfer' ? 'leadership transfer' : 'change', status),
      ...(status === 'TIMEOUT' && explainTimeout(servers.split(', '), view)),
    }
  },
  serverUnknown: ({ server }) => ({ text: `The command had no effect: there is no server ${server}` }),
}

function describeFailedChange(noun: string, status: string): string {
  return status === 'NO_ANSWER'
    ? `No leader confirmed the ${noun}`
    : `The ${noun} failed: ${operationReasons[status as keyof typeof operationReasons]}`
}

/** A new server first joins as a learner, and stays one if it does not catch up in time (dissertation §4.2.1). */
function explainTimeout(
  servers: readonly NodeId[],
  view: AccountView<RaftSystem>,
): Pick<AccountEvent, 'mechanism'> {
  const [leader] = leadersIn(view)
  const learners = latestConfiguration(serversIn(view.nodes)).learners.filter((id) => servers.includes(id))
  if (leader === undefined || learners.length === 0) return {}
  const absent = learners.filter((id) => !canTalk(view, leader.id, id))
  const waited = absent.length > 0 ? describeAbsent(view, absent) : listNodes(learners)
  return {
    mechanism: `A new server must catch up before it may vote, and ${leader.id} had waited for ${waited}. ${listNodes(learners)} stayed in the cluster without a vote.`,
  }
}
