// Reads at followers and learners (dissertation §6.4). The server requests a read index from the leader, waits until it
// has applied that index, and replies from its own state machine.

import type { NodeId } from '../../../src/kit/index.ts'
import { replyToClient } from './apply.ts'
import { valueAtKey } from './machine.ts'
import type { ClientQuery, ReadIndexReply } from './messages.ts'
import { onClientQuery } from './reads.ts'
import { redirect } from './roles.ts'
import type { FollowerRead, RaftCtx, State } from './state.ts'

/**
 * Queues a follower read. A client has at most one pending read, so a retry replaces the earlier attempt and requests a
 * new read index.
 */
export function onFollowerQuery({ memory }: State, client: NodeId, { sequenceNum, key }: ClientQuery): void {
  const others = memory.followerReads.filter(
    (read) => read.client !== client || read.sequenceNum > sequenceNum,
  )
  memory.followerReads = [...others, { client, sequenceNum, key, askedTerm: 0, readIndex: -1 }]
}

/**
 * Records the leader's read index. An index from any term is valid, because the leader confirmed that index after the
 * client began this read.
 */
export function onReadIndexReply(state: State, from: NodeId, m: ReadIndexReply, ctx: RaftCtx): void {
  const { memory } = state
  const read = memory.followerReads.find(
    ({ client, sequenceNum }) => client === m.client && sequenceNum === m.sequenceNum,
  )
  if (read === undefined || read.readIndex >= 0) return
  if (m.readIndex >= 0) {
    read.readIndex = m.readIndex
    if (m.readIndex > memory.lastApplied)
      ctx.note('readBehind', from, m.readIndex, memory.lastApplied, m.client)
  } else if (read.askedTerm === m.term && from === memory.leader) {
    memory.followerReads = memory.followerReads.filter((other) => other !== read)
    redirect(state, m.client, m.sequenceNum, ctx)
  }
}

/** Advances the pending follower reads. Called after every event on a server that has any. */
export function advanceFollowerReads(state: State, ctx: RaftCtx): void {
  state.memory.followerReads = state.memory.followerReads.filter((read) => !advance(state, read, ctx))
}

/**
 * Advances a pending follower read. Returns true if the read was answered, or was passed to the leader's read path
 * because this server is now the leader.
 */
function advance(state: State, read: FollowerRead, ctx: RaftCtx): boolean {
  const { disk, memory } = state
  const { client, sequenceNum, key, readIndex } = read
  if (readIndex > memory.lastApplied) return false
  if (readIndex >= 0) {
    ctx.note('followerRead', client, key, readIndex)
    replyToClient(state, client, sequenceNum, valueAtKey(memory.machine.values, key), ctx)
    return true
  }
  if (memory.role === 'leader') {
    onClientQuery(state, client, { type: 'ClientQuery', sequenceNum, key }, ctx)
    return true
  }
  if (memory.leader === null || read.askedTerm === disk.currentTerm) return false
  read.askedTerm = disk.currentTerm
  ctx.note('asksReadIndex', client, key, memory.leader)
  ctx.send(memory.leader, { type: 'ReadIndex', term: disk.currentTerm, client, sequenceNum })
  return false
}
