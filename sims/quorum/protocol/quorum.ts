// A leaderless store: every key has N replicas, and every operation is sent to all of them and waits for some. Based on
// DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007); section numbers refer to that
// paper.
//
// Nodes form a ring, and a key is stored on the N nodes starting at its position (§4.2, §4.3). A client can contact any
// node, which then coordinates the operation (§4.5). A read waits for R replies, and a write waits until W replicas
// have it on disk. If R + W > N, every read overlaps every completed write in at least one node.
//
// A write supersedes the versions that its writer has seen. A client therefore reads the key first (§4.4: a put carries
// the context of an earlier get), and the new version records that context. Concurrent versions conflict: either both
// are stored as siblings until a client that has seen both writes, or the higher timestamp wins (last write wins). A
// timestamp is one higher than any the writer has seen; wall clocks are used only if a rule is disabled.
//
// Overlapping quorums do not make reads atomic: one read may see an incomplete write that a later read misses. A read
// therefore writes its result back to W replicas before it returns. Together with the read before each write, this is
// the multi-writer atomic register of Attiya, Bar-Noy and Dolev (1995).
//
// `whenCutOff` decides what happens when home replicas are unreachable. With `refuse`, only the N home replicas count,
// and a request without a quorum fails. With `answer`, the next nodes on the ring act as fallbacks (§4.6, sloppy
// quorum). They store the write as a hint and deliver it when its owner returns (hinted handoff). As a last resort, the
// coordinator stores the hint itself.
//
// A stale replica catches up in four ways: a delayed write, hinted handoff, read repair (§5), or periodic comparison of
// Merkle trees (anti-entropy, §4.7).

import type { NodeId } from '../../../src/kit/index.ts'
import type { Process } from '../system.ts'
import { onGet, onPut, onReadReply, onWriteReply } from './coordinate.ts'
import { armExchangeTimer, onCompare, onExchange, onExchangeTimer } from './exchange.ts'
import type { QuorumMessage } from './messages.ts'
import type { Disk, Memory, QuorumCtx, State } from './state.ts'
import { HANDOFF_EVERY_US, onHandedOff, onHandoffTimer, onRead, onWrite } from './store.ts'
import { onRequestTimer } from './timeouts.ts'

export const replica: Process<Disk, Memory> = {
  name: 'replica',

  format: () => ({ data: {}, hints: [] }),

  boot(disk, ctx) {
    const nowUs = ctx.now()
    if (nowUs > 0) ctx.note('restarted', Object.keys(disk.data).length, disk.hints.length)
    if (disk.hints.length > 0) ctx.setTimer('handoff', HANDOFF_EVERY_US)
    const memory: Memory = { nextId: nowUs + 1, requests: [], partner: -1, isExchanging: false }
    armExchangeTimer({ disk, memory }, ctx)
    return memory
  },

  onMessage(state, from, message, ctx) {
    receive(state, from, message, ctx)
    armExchangeTimer(state, ctx)
    ctx.sync() // Persist all remaining writes, even if no reply depends on them.
  },

  onTimer(state, timer, ctx) {
    if (timer === 'patience') onRequestTimer(state, ctx)
    if (timer === 'handoff') onHandoffTimer(state, ctx)
    if (timer === 'exchange') onExchangeTimer(state, ctx)
    ctx.sync()
  },
}

function receive(state: State, from: NodeId, message: QuorumMessage, ctx: QuorumCtx): void {
  switch (message.type) {
    case 'Get':
      return onGet(state, from, message, ctx)
    case 'Put':
      return onPut(state, from, message, ctx)
    case 'Read':
      return onRead(state, from, message, ctx)
    case 'ReadReply':
      return onReadReply(state, from, message, ctx)
    case 'Write':
      return onWrite(state, from, message, ctx)
    case 'WriteReply':
      return message.why === 'handoff'
        ? onHandedOff(state, from, message, ctx)
        : onWriteReply(state, from, message, ctx)
    case 'Compare':
      return onCompare(state, from, message, ctx)
    case 'Exchange':
      return onExchange(state, from, message, ctx)
    case 'GetReply':
    case 'PutReply':
      return
  }
}
