// Describes the steps of a leadership transfer (dissertation §3.10).

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  canTalk,
  describeAbsent,
  type NodeId,
} from '../../../src/kit/index.ts'
import type { RaftSystem } from '../system.ts'
import { isDiskFull, leadersIn, serversIn } from '../view/members.ts'

type View = AccountView<RaftSystem>

export const TRANSFER_EVENTS: AccountWords<RaftSystem>['events'] = {
  writeRejected({ why }, node, view) {
    const target = leadersIn(view).find(({ id }) => id === node)?.memory?.transfer?.target
    if (target === undefined) return null
    return {
      text: `${node} rejected writes ${why === 'noRoom' ? 'because its disk was full,' : 'during the transfer'} and sent clients to ${canTalk(view, node, target) ? target : describeAbsent(view, [target])}`,
    }
  },
  transferBegins: ({ target }, node) => ({
    topic: `transfers ${target}`,
    text: `${node} began to transfer its leadership to ${target}`,
    begins: `transfer ${target}`,
  }),
  transferAbandoned: ({ target }, node, view) => ({
    // A reachable target may have been told to start its election already, and may still win it.
    text: canTalk(view, node, target)
      ? `The leadership transfer timed out: ${node} had not seen ${target} take over`
      : `The leadership transfer failed: ${node} timed out waiting for ${describeAbsent(view, [target])}`,
    repeats: () => 'An automatic retry of the transfer had blocked writes again, and now timed out too',
    isRepeatImportant: true,
    ...(serversIn(view.nodes).some((each) => each.id === target && isDiskFull(each)) && {
      mechanism: `${target} had no disk space for the entries that it needed to catch up.`,
    }),
  }),
}

export function describeNeedlessTransfer(target: NodeId, view: View): AccountEvent | null {
  const [leader] = leadersIn(view)
  return leader?.id === target && !leader.memory?.isSuccessor
    ? {
        topic: 'needlessTransfer',
        text: `The transfer request succeeded because ${target} had won an ordinary election`,
      }
    : null
}
