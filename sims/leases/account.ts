// Text that the "What happened" panel shows for the distributed lock.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  faultsDuring,
  haltedStatusOf,
  hasFault,
  isArriving,
  isCut,
  meanLatencyUs,
  milliseconds,
  type NodeId,
  nodesRunning,
  pluralize,
  safe,
  stuck,
  waitFor,
} from '../../src/kit/index.ts'
import { explainExpiry, explainLateNotice, explainSlowRead } from './account/faults.ts'
import {
  describeProgress,
  describeStaleWrite,
  describeUnfencedWrite,
  explainHarm,
  resolveJob,
} from './account/harms.ts'
import { explainJob } from './account/jobStory.ts'
import { isInTransit } from './account/transit.ts'
import { workerOf } from './protocol/client.ts'
import type { Phase } from './protocol/worker.ts'
import type { LeasesSystem } from './system.ts'

type View = AccountView<LeasesSystem>

interface Rejection {
  readonly worker: NodeId
  readonly token: number
  readonly newest: number
}

/** A token that was already outdated when it was granted gets its own topic, because a different fault causes it. */
function describeFencing(
  request: 'read' | 'write',
  { worker, token, newest }: Rejection,
  { truth }: View,
): AccountEvent {
  const at = truth.grants.findLastIndex((grant) => grant.token === token && grant.worker === worker)
  if (!truth.grants.some((grant, i) => i < at && grant.token >= newest))
    return {
      topic: `fenced ${request}`,
      text: `The storage rejected ${worker}’s stale fencing token, ${token}, on a ${request}`,
      repeats: (count) => `The storage rejected ${pluralize(count, `more ${request}`)} with a stale token`,
      mechanism: `By then it had accepted a request with the newer token ${newest}.`,
    }
  return {
    topic: 'reissued',
    text: `The storage rejected ${worker}’s reissued token ${token}, because it had already seen token ${newest}`,
    repeats: (count) =>
      `The storage rejected ${count} more ${count === 1 ? 'request' : 'requests'} with a reissued token`,
    mechanism: `It accepts requests again once the lock server’s counter is back at ${newest}.`,
  }
}

export const account: AccountWords<LeasesSystem> = {
  events: {
    runsOut: ({ worker }, node, view) => ({
      text: `${worker}’s lease expired${explainExpiry(view, worker, node)}`,
      ...explainLateNotice(view, worker, node),
      repeats: (count) => `${count} more ${count === 1 ? 'lease' : 'leases'} expired`,
    }),
    holds({ token }, node, view) {
      const { nodes, truth } = view
      const other = nodesRunning(nodes, 'worker').find(({ id, memory }) => id !== node && memory?.held)
      const grantAt = (worker: NodeId, held: number) =>
        truth.grants.findLastIndex((grant) => grant.worker === worker && grant.token === held)
      if (other !== undefined && grantAt(node, token) < grantAt(other.id, other.memory!.held!.token))
        return {
          topic: 'lateGrant',
          text: `${node} received its grant of token ${token} late, when ${other.id} already held the lock`,
        }
      if (other !== undefined)
        return {
          // A grant during a valid lease has a different cause than one after an expiry.
          topic: truth.inForce.some(({ worker }) => worker === other.id) ? 'secondLease' : 'takeover',
          text: `${node} got the lock with token ${token} while ${other.id} still had token ${other.memory!.held!.token}`,
          ...(haltedStatusOf(view, other.id) === 'paused' && {
            mechanism: `${other.id} had not noticed that its lease had ended. It goes on with its job only when it resumes.${view.settings.storage === 'nothing' ? ' Fencing is off, so the storage would then accept a write from it.' : ''}`,
          }),
        }
      const previous = truth.grants.findLast((grant) => grant.token === token - 1)
      const isTakeover = previous?.end === 'ranOut' && previous.worker !== node
      return isTakeover
        ? {
            topic: 'takeover',
            continues: `grant ${token}`,
            text: `${node} took over the lock with token ${token}`,
          }
        : null
    },
    renews({ worker }, node, view) {
      const storage = nodesRunning(view.nodes, 'storage')[0]!.id
      if (haltedStatusOf(view, worker) !== null || canTalk(view, worker, storage)) return null
      // A renewal that was already on its way owes nothing to the fault.
      const sentUs = view.nowUs - (meanLatencyUs(view, worker, node) || view.settings.latencyMaxUs)
      if (canTalk(faultsDuring(view, sentUs), worker, storage)) return null
      const fault = view.faults.find((each) => !canTalk({ faults: [each] }, worker, storage))?.id
      return {
        ...(fault && { fault }),
        text: `${worker} renewed its lease although it could get no reply from the storage, so the lock stayed taken`,
      }
    },
    stores: (_, __, view) => describeStaleWrite(view) ?? describeUnfencedWrite(view),
    refusesToken: (rejection, _, view) => describeFencing('write', rejection, view),
    refusesRead: (rejection, _, view) => describeFencing('read', rejection, view),
    refusesVersion: ({ worker }) => ({
      text: `The storage rejected ${worker}’s write to an outdated version`,
    }),
    leaseOut({ token }, node, view) {
      const { nodes } = view
      const { paused, memory } = nodesRunning(nodes, 'lock')[0]!
      const text =
        !paused && memory?.lease?.token === token
          ? 'did not write: the lease had expired by the local clock, although not yet on the lock server'
          : 'saw that the lease had expired and did not write'
      return { subject: node, text, isMinor: true, ...explainSlowRead(view, node) }
    },
    hearsLost: (_, node) => ({ text: `${node} learned that it had lost the lock`, isMinor: true }),
    deletes: ({ worker, holder }) => ({
      text:
        worker === holder
          ? `${worker}’s release of an old token freed its own newer lease`
          : `${worker} released the lock that ${holder} was holding`,
    }),
    waitsOut: ({ ttlUs }) => ({
      text: `The lock server could not know whether a lease was still valid, so it began to wait out the ${milliseconds(ttlUs)} ms TTL`,
    }),
    opens: (_, __, { truth }) => ({
      begins: `grant ${(truth.grants.findLast((grant) => grant.end === 'ranOut')?.token ?? 0) + 1}`,
      text: 'The lock server had waited out one full TTL, and could grant the lock again',
    }),
    knowsAgain: ({ worker, token }, _, { nodes }) => ({
      text:
        nodesRunning(nodes, 'lock')[0]!.memory?.lease?.token === token
          ? `${worker} presented token ${token}, so the lock server recognized it as the holder again`
          : `${worker} released the lock with token ${token}, the last one granted, so the lock server stopped waiting out the TTL`,
    }),
    storageStarts: ({ value, token }, _, { settings }) => {
      const fence = token === 0 ? 'no record of any token' : `${token} as its newest token`
      return {
        text: `The storage restarted with the file at ${value}${settings.storage === 'tokens' ? ` and ${fence}` : ''}`,
      }
    },
    startsFree: () => ({ text: 'The lock server had no record of any lease and treated the lock as free' }),
  },
  conditions,
  namesClient: true,
  explainHarm,
  delay: explainJob,
  failure(operation, view) {
    const reason = explainJob(operation, view)
    return reason && reason + describeProgress(operation, view)
  },
  tolerance({ command, sinceUs }, { settings, truth }) {
    if (command.kind !== 'clock' || command.driftPpm !== 0 || settings.clock !== 'wall') return null
    const wasRunning = [...truth.past, ...truth.open].some(
      ({ node, token, fromUs, untilUs }) =>
        node === command.node && token > 0 && fromUs <= sinceUs && (untilUs < 0 || sinceUs < untilUs),
    )
    return wasRunning
      ? `Leases are timed by the wall clock, so the jump changed when ${command.node} expected the running lease to expire.`
      : 'Leases are timed by the wall clock, but a jump changes only a lease that is running at that moment.'
  },
  sharesRequestNames: true,
  requestName: () => 'job',
  resolution: resolveJob,
  role(node, { nodes }) {
    const lock = nodesRunning(nodes, 'lock')[0]!
    if (lock.id === node) return 'the lock server'
    if (lock.memory?.lease?.worker === node) return 'the lock holder'
    return nodesRunning(nodes, 'storage')[0]!.id === node ? 'the storage' : null
  },
  order: ({ name, count }) => (name === 'add' ? `asked to add ${count} to the file` : null),
  harms: { lostWrites: (n) => `Updates from ${pluralize(n, 'acknowledged job')} were lost` },
  undoing: (topic) =>
    topic === 'lostWrites'
      ? (count, total) =>
          `a worker restored ${count < total ? `those of ${count}` : 'them'} by writing a value based on an earlier read`
      : null,
  reply: ({ outcome, result }) =>
    outcome === 'ok' ? `The job finished and left the file at ${result}` : null,
}

/** Explains why a clock jump is harmless. Drift also affects a monotonic clock, so it gets no such explanation. */
function explainClockJump({ faults, settings }: View): readonly Condition[] {
  const isOnlyJumps =
    faults.length > 0 && faults.every(({ command }) => command.kind === 'clock' && !command.driftPpm)
  return isOnlyJumps && settings.clock === 'monotonic'
    ? [safe('Leases are timed by a monotonic clock, which a jump of the wall clock does not affect')]
    : []
}

function conditions(view: View): readonly Condition[] {
  const lock = nodesRunning(view.nodes, 'lock')[0]!
  const storage = nodesRunning(view.nodes, 'storage')[0]!
  const workers = nodesRunning(view.nodes, 'worker').filter(({ id }) => haltedStatusOf(view, id) === null)
  const inPhase = (...phases: Phase[]) =>
    workers.filter(({ memory }) => phases.includes(memory!.phase)).map(({ id }) => id)
  const blocked = (ids: readonly NodeId[], server: NodeId, what: string, replies: readonly string[]) => {
    const waiting = ids.filter(
      (id) =>
        !canTalk(view, id, server) &&
        !isArriving(view, id, ({ type }) => replies.includes(type)) &&
        !isInTransit(view, id, server, view.nowUs),
    )
    const clients = nodesRunning(view.nodes, 'client').flatMap(({ id }) =>
      waiting.includes(workerOf(view.nodes, id)) ? id : [],
    )
    return waiting.length === 0
      ? []
      : [{ ...stuck(server, `${waitFor(waiting)} ${describePeer(view, waiting, server, what)}`), clients }]
  }
  const holder = lock.memory?.lease?.worker
  const holds = (worker: NodeId) =>
    nodesRunning(view.nodes, 'worker').some(({ id, memory }) => id === worker && memory?.held)
  const next = inPhase('asks').filter((id) => canTalk(view, id, lock.id))
  const isHolderGone =
    holder !== undefined &&
    next.length > 0 &&
    !canTalk(view, holder, lock.id) &&
    !isArriving(view, lock.id, ({ type }) => type === 'Release')
  return [
    ...explainClockJump(view),
    ...blocked(inPhase('asks'), lock.id, 'the lock server', ['Granted']),
    ...(lock.memory?.closedFor === 'restart' && next.length > 0
      ? [stuck('ttl', `${waitFor(next)} the restarted lock server to wait out the TTL`)]
      : []),
    ...blocked(inPhase('reads', 'writes'), storage.id, 'the storage', ['Value', 'Written', 'Refused']),
    ...(view.broken?.noTtl && !isHolderGone ? findForgottenLock(view) : []),
    ...(isHolderGone ? [stuck('lease', `${waitFor(next)} ${describeHold(view, holder, lock.id)}`)] : []),
    ...nodesRunning(view.nodes, 'client').flatMap(({ id }) => {
      const worker = workerOf(view.nodes, id)
      const isStranded = haltedStatusOf(view, id) === null && !canTalk(view, id, worker)
      if (!isStranded || worker === holder || holds(worker)) return []
      const fault = view.faults.find((each) => !canTalk({ faults: [each] }, id, worker))!.id
      return {
        ...stuck(worker, `${id} [cannot|could not] use its only worker, ${describePeer(view, [id], worker)}`),
        fault,
      }
    }),
  ]
}

function findForgottenLock(view: View): readonly Condition[] {
  const grant = view.truth.grants.at(-1)
  if (
    grant === undefined ||
    grant.isLetGo ||
    nodesRunning(view.nodes, 'lock')[0]!.memory?.lease?.token !== grant.token
  )
    return []
  const { worker, atUs } = grant
  const { memory } = nodesRunning(view.nodes, 'worker').find(({ id }) => id === worker)!
  const isForgotten = memory?.held === null && hasFault(faultsDuring(view, atUs, view.nowUs), 'crash', worker)
  const cause = hasFault(faultsDuring(view, atUs), 'crash', worker)
    ? `${worker} had crashed before the grant reached it, and never learned that it held the lock`
    : `${worker} had forgotten its lock in the crash`
  return isForgotten ? [stuck('forgotten', `${cause}, so nothing [releases|released] it`)] : []
}

/** A peer that still receives the requests is not called unreachable. */
function describePeer(view: View, senders: readonly NodeId[], peer: NodeId, name = peer): string {
  // A cut drops the requests before they could reach a peer that is down.
  if (senders.every((id) => isCut(view, id, peer))) return `${name}, which [is|was] unreachable`
  const isOneWay = senders.every((id) => isCut(view, peer, id) && !isCut(view, id, peer))
  return isOneWay && haltedStatusOf(view, peer) === null
    ? `${name}, whose replies [are|were] blocked`
    : describeAbsent(view, [peer], name)
}

/** A holder that can still send to the lock server keeps extending its lease, even if it gets no replies. */
function describeHold(view: View, holder: NodeId, server: NodeId): string {
  if (view.broken?.noTtl) return `${holder}’s lock, which never expires`
  const { memory } = nodesRunning(view.nodes, 'worker').find(({ id }) => id === holder)!
  const isExtending = memory?.held
    ? view.settings.renews
    : memory?.phase === 'asks' && memory.n === nodesRunning(view.nodes, 'lock')[0]!.memory?.lease?.n
  return isExtending &&
    haltedStatusOf(view, holder) === null &&
    isCut(view, server, holder) &&
    !isCut(view, holder, server)
    ? `${holder}, whose messages [extend|extended] its lease although the replies [are|were] blocked`
    : `${holder}’s lease to expire`
}
