// Explains why a client has not received a reply.

import * as kit from '../../../src/kit/index.ts'
import { leaderOf, quorumSize } from '../protocol/proposer.ts'
import type { Message, PictureView } from '../system.ts'

const progress = (text: string): kit.Fact => ({ text, holds: true })
const obstacle = (text: string): kit.Fact => ({ text, holds: false })

export function whyNot(view: PictureView): readonly kit.WhyNotQuestion[] {
  return kit.noAnswerQuestions(view.history, (operation) => {
    const fact = explain(view, operation)
    return { say: fact.text, facts: [fact], rule: null }
  })
}

function explain(view: PictureView, { id, client, key }: kit.Operation): kit.Fact {
  const { memory } = kit.nodeNamed(view, client, 'client')
  if (memory?.operation !== id) return obstacle(`${client} crashed and no longer waits`)
  const { proposer, n } = memory
  const isThisRequest = (message: kit.Message) =>
    'n' in message && (message as Message & { n: number }).n === n
  if (kit.isMessageInFlight(view, proposer, client, isThisRequest))
    return progress(`The reply from ${proposer} is in flight`)
  const unreachable = obstacleBetween(view, client, proposer)
  if (unreachable !== null) return obstacle(unreachable)
  if (kit.isMessageInFlight(view, client, proposer, isThisRequest))
    return progress(`The request is on its way to ${proposer}`)
  return explainProposer(view, proposer, client, key)
}

function explainProposer(view: PictureView, id: kit.NodeId, client: kit.NodeId, key: string): kit.Fact {
  const memory = kit.nodeNamed(view, id, 'proposer').memory!
  const attempt = memory.attempts[key]
  if (attempt?.phase === 'forwarded') {
    const leader = leaderOf(
      memory,
      kit.nodesRunning(view.nodes, 'proposer').map((node) => node.id),
    )
    const unreachable = obstacleBetween(view, id, leader)
    const waits = `${id} is waiting for the leader`
    return unreachable === null ? progress(`${waits}, ${leader}`) : obstacle(`${waits}, but ${unreachable}`)
  }
  const acceptors = kit.nodesRunning(view.nodes, 'acceptor')
  const quorum = quorumSize(acceptors.length, view.broken)
  const reachable = acceptors.filter((node) => obstacleBetween(view, id, node.id) === null).length
  if (reachable < quorum)
    return obstacle(`${id} can reach ${reachable} of ${acceptors.length} acceptors, and needs ${quorum}`)
  if (attempt === undefined)
    return client in memory.reads
      ? progress(`${id} is asking the acceptors about ${key}`)
      : obstacle(`The request or its reply was lost, so ${client} has to retry`)
  if (attempt.rejections > 0)
    return obstacle(
      `A higher ballot has preempted ${id} ${attempt.rejections === 1 ? 'once' : `${attempt.rejections} times`}, so it had to start over`,
    )
  if (attempt.phase === 'queued') return progress(`${id} has to become the leader first`)
  const phase = attempt.phase === 'prepare' ? 1 : 2
  return progress(
    `${id} has ${attempt.replies.length} of the ${quorum} replies that it needs in phase ${phase}`,
  )
}

function obstacleBetween(view: PictureView, from: kit.NodeId, to: kit.NodeId): string | null {
  const halt = kit.haltText(view, to)
  if (halt !== null) return `${to} ${halt}`
  return kit.isDisconnected(view, from, to) ? `${from} is cut off from ${to}` : null
}
