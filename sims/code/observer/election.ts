// Checks of leader election, which read the nodes' `role` and `term` fields.

import { joinWithAnd, MS, type NodeView } from '../../../src/kit/index.ts'
import type { NodeMemory } from '../protocol/node.ts'
import { showValue } from '../protocol/requests.ts'
import type { Requirement } from '../system.ts'
import {
  findStableMajority,
  isMajority,
  isSteadySince,
  listServers,
  listSide,
  secondsText,
} from './health.ts'
import { onReplyTo } from './replies.ts'

/** Votes that were cast before a fault may still be on their way. */
const LATE_VOTES_US = 200 * MS

const runtimeOf = ({ memory }: NodeView) => (memory as NodeMemory | null)?.runtime
const isLeader = (node: NodeView): boolean => runtimeOf(node)?.role?.toLowerCase() === 'leader'

export const electionSafety: Requirement = {
  id: 'electionSafety',
  title: 'A majority elects one leader per term',
  formal: 'Election Safety',
  text: 'No two nodes ever lead the same term, and a node that is cut off from a majority cannot start a term and win it. An old leader may stay leader while it is cut off.',
  checkNode(node, world, { leaders, terms, roles }) {
    const { id } = node
    const { term } = runtimeOf(node)!
    if (terms[id]?.term !== term) terms[id] = { term, sinceUs: world.nowUs }
    if (isLeader(node) !== (roles[id]?.isLeader ?? false))
      roles[id] = { isLeader: isLeader(node), row: world.row }
    if (!isLeader(node)) return null
    if (term === null) return `${id} is leader, but has no number in this.term or this.disk.term`
    const first = leaders[term]
    if (first !== undefined)
      return first.id === id
        ? null
        : { text: `${first.id} and ${id} both became leader in term ${term}`, decisions: [first.row] }
    leaders[term] = { id, row: world.row }
    const side = listSide(world, id)
    if (isMajority(world, side) || !isSteadySince(world, terms[id]!.sinceUs - LATE_VOTES_US)) return null
    const others = side.filter((other) => other !== id)
    return `${id} became leader in term ${term} without a majority: it can reach ${others.length > 0 ? `only ${joinWithAnd(others)}` : 'no other node'}`
  },
}

export const electedWithin = (recoveryUs: number): Requirement => ({
  id: 'leaderElected',
  title: 'A majority has a leader and knows it',
  formal: 'Eventual leadership',
  text: `Once a majority has been connected for ${secondsText(recoveryUs)}, with the rest down or cut off, exactly one of its nodes is leader. All of them name it in \`onStatus\` until the next fault.`,
  hasDeadline: true,
  checkRequest: onReplyTo('status', ({ result, invokedUs }, node, world, { roles }) => {
    const side = findStableMajority(world, node, invokedUs - recoveryUs)
    if (side === null) return null
    const leaders = listServers(world).flatMap((each) =>
      side.includes(each.id) && isLeader(each) ? each.id : [],
    )
    const decisions = Object.values(roles)
      .map(({ row }) => row)
      .sort((a, b) => a - b)
      .slice(-2)
    const although = `${joinWithAnd(side)} have been connected for ${secondsText(recoveryUs)}, but`
    if (leaders.length === 0) return { text: `${although} none of them has the role “leader”`, decisions }
    if (leaders.length > 1)
      return { text: `${although} ${joinWithAnd(leaders)} each claim to be leader`, decisions }
    return result === leaders[0]
      ? null
      : {
          text: `${although} ${node} names ${showValue(result)} as leader instead of ${leaders[0]}`,
          decisions,
        }
  }),
})
