// Explains why a server left the rotation, or why a broken one still received requests.

import { boxPlan } from '../../../src/design/plan.ts'
import {
  type AccountEvent,
  type Condition,
  canTalk,
  faultsDuring,
  formatSeconds,
  haltedStatusOf,
  isLossy,
  listNodes,
  milliseconds,
  type NodeId,
  pluralize,
} from '../../../src/kit/index.ts'
import { downstreamOf } from '../ledger/design.ts'
import { nameOrigin } from '../parts/origin.ts'
import { isServer } from '../parts/roles.ts'
import { SWEEP_US } from '../protocol/call/callState.ts'
import type { NodeView } from '../system.ts'
import { canSend, countQueued, findNode, isDegraded, LONG_QUEUE, type View } from './waits.ts'

const CHECK_HISTORY_US = 3_000_000
const LEFT = 'failed health checks and left the rotation'
const BUSY =
  'Health checks wait in the same queue as requests, so a busy server fails them until its queue drains.'

function describeRehash(caller: NodeView, cache: NodeView): string {
  const { box } = boxPlan(cache)
  const hasOther = caller.memory?.calls
    .find((call) => call.box === box)
    ?.servers.some(({ isDown }) => !isDown)
  return hasOther && boxPlan(caller).calls[box]!.choose === 'key'
    ? `Its keys then moved to the rest of ${box}, which had to fetch them first.`
    : ''
}

export function describeUnhealthy(view: View, caller: NodeId, server: NodeId): AccountEvent {
  const [from, to] = [findNode(view, caller), findNode(view, server)]
  const rehash = to.process === 'cache' ? describeRehash(from, to) : ''
  if (to.process === 'cache')
    return haltedStatusOf(view, server) === null && !canSend(view, caller, server)
      ? {
          topic: `unreachable ${server}`,
          subject: caller,
          text: `could not reach ${server} and stopped routing to it`,
          ...(rehash && { mechanism: rehash }),
        }
      : {
          topic: `takenOut ${server}`,
          subject: caller,
          text: `stopped using ${server} after failed health checks`,
          ...((haltedStatusOf(view, server) !== null || boxPlan(to).hangs) && {
            mechanism:
              `Until then, requests that needed ${server} waited for it without a reply. ${rehash}`.trim(),
          }),
          ...explainLostChecks(view, caller, to),
        }
  const halt = haltedStatusOf(view, server)
  const isCutOff = halt === null && !canTalk(view, caller, server)
  const obstacle = isCutOff ? ` while cut off from ${caller}` : halt ? ` while ${halt}` : ''
  if (findPanic(from).some(({ topic }) => topic === `panic ${boxPlan(to).box}`))
    return {
      topic: `panic${obstacle}`,
      subject: server,
      text: `failed health checks${obstacle}`,
      ...(!isCutOff &&
        !to.paused &&
        !boxPlan(to).hangs &&
        countQueued(to) >= LONG_QUEUE && { mechanism: BUSY }),
    }
  if (halt !== null || boxPlan(to).hangs) return { subject: server, text: LEFT }
  if (isCutOff)
    return {
      topic: `unreachable from ${caller}`,
      subject: server,
      text: `failed health checks${obstacle}, which stopped routing there`,
    }
  const call = Object.values(boxPlan(from).calls).find((each) => each.to.includes(server))
  if (call === undefined) return { subject: server, text: LEFT }
  const past = faultsDuring(view, view.nowUs - call.fall * call.checkUs)
  const wasHung = isDegraded(past, server, 'hangs')
  if (wasHung || !canTalk(past, caller, server)) {
    const status = haltedStatusOf(past, server) ?? (wasHung ? 'unresponsive' : 'unreachable')
    return {
      topic: `missed while ${status}`,
      subject: server,
      text: `had failed health checks while ${status}, and only now left the rotation`,
    }
  }
  return (from.process === 'balancer' && describeFlapping(caller, to)) || { subject: server, text: LEFT }
}

/** Random loss can take a healthy server out of the rotation. */
function explainLostChecks(view: View, caller: NodeId, server: NodeView): Pick<AccountEvent, 'mechanism'> {
  const recent = faultsDuring(view, view.nowUs - CHECK_HISTORY_US, view.nowUs)
  const isOnlyLossy = recent.faults.every(({ command }) =>
    'node' in command ? ![caller, server.id].includes(command.node) : command.kind === 'loss',
  )
  return isOnlyLossy && isLossy(view, caller, server.id) && countQueued(server) === 0
    ? { mechanism: `${server.id} was healthy, but the network dropped consecutive checks or their replies.` }
    : {}
}

/** A busy server flaps: without traffic its queue drains, so it passes the health checks and is overloaded again. */
function describeFlapping(caller: NodeId, server: NodeView): AccountEvent | null {
  const { box, slower } = boxPlan(server)
  const isSlow = slower > 1
  if (!isSlow && countQueued(server) < LONG_QUEUE) return null
  return {
    topic: `flapping ${caller} ${isSlow ? server.id : box}`,
    text: `${server.id} ${LEFT}`,
    mechanism: BUSY,
    repeats: (count) =>
      isSlow
        ? `${server.id} was flapping: it rejoined while still slow and left the rotation ${pluralize(count, 'more time')}`
        : count === 1
          ? `${server.id} was busy and left the rotation`
          : `Busy ${box} servers left the rotation ${pluralize(count, 'more time')}, most recently ${server.id}`,
    isRepeatImportant: true,
  }
}

export function describeBypass(view: View, caller: NodeId, box: string): AccountEvent {
  const { calls } = boxPlan(findNode(view, caller))
  const origin = nameOrigin(calls)
  const isRelaying = (id: NodeId) =>
    canTalk(view, caller, id) &&
    !view.faults.some(({ command }) => 'node' in command && command.node === id) &&
    downstreamOf(findNode(view, id), view.nodes).some(
      (server) => isDegraded(view, server.id, 'errors') && isServer(server) && server.memory?.failed,
    )
  return {
    topic: `bypasses ${box}`,
    subject: caller,
    text: `bypassed ${box} and called ${origin} directly`,
    ...(calls[box]?.to.every(isRelaying) && {
      mechanism: `${box} passed on errors from ${origin}, and callers treat those as a cache failure.`,
    }),
  }
}

function isExcluded(server: { readonly isDown: boolean; readonly outUntilUs: number }): boolean {
  return server.isDown || server.outUntilUs > 0
}

/** Reports that a caller routes to unhealthy servers again, because too few healthy ones remain. */
export function findPanic(node: NodeView): readonly Condition[] {
  return (node.memory?.calls ?? []).flatMap(({ box, servers, usable }) => {
    const { to } = boxPlan(node).calls[box]!
    const unhealthy = usable.filter((i) => isExcluded(servers[i]!)).map((i) => to[i]!)
    if (unhealthy.length === 0) return []
    const text = `Too few ${box} servers were healthy, so ${node.id} routed to the unhealthy ${listNodes(unhealthy)} anyway (panic mode)`
    return [{ topic: `panic ${box}`, tone: 'event', text, reportsEnd: true }]
  })
}

const FAVORED: Condition = {
  topic: 'favored',
  tone: 'event',
  text: 'returned errors, and least connections favors a server that fails fast',
  mechanism: 'Such a server has few open calls, so it gets more traffic.',
}

const OVER_LIMIT: Condition = {
  topic: 'overLimit',
  tone: 'event',
  text: 'was in the rotation and kept failing, but was not ejected',
  mechanism:
    'An ejection expires, and no further server is ejected while the maximum number (max-ejected) is out.',
}

function isWorking(view: Pick<View, 'faults'>, caller: NodeId, id: NodeId): boolean {
  return canTalk(view, caller, id) && !isDegraded(view, id, 'hangs') && !isDegraded(view, id, 'errors')
}

export function describeEjection(
  { server, errors, ejectUs }: { readonly server: NodeId; readonly errors: number; readonly ejectUs: number },
  node: NodeId,
  view: View,
): AccountEvent {
  const [own, ...others] = view.faults.filter((fault) => !isWorking({ faults: [fault] }, node, server))
  // The user may have just turned outlier detection on.
  const isReconfigured = view.interventions.some(
    ({ atUs, do: { kind } }) =>
      kind === 'plan' && own !== undefined && own.sinceUs <= atUs && atUs <= view.nowUs,
  )
  return {
    topic: `ejected ${server}`,
    ...(own && others.length === 0 && !isReconfigured && { fault: own.id }),
    subject: node,
    text: `ejected ${server} after ${errors === 1 ? 'a failure' : 'consecutive failures'}`,
    mechanism: `The ejection at ${milliseconds(view.nowUs)} ms was for at least ${formatSeconds(ejectUs)}. As in Envoy, a server returns only at the next check for expired ejections, which runs every ${formatSeconds(SWEEP_US)}.`,
  }
}

const RETRY_ROUTING = 'A retry is routed like any other request, so it can go to the same server again.'

/** Reports the broken servers that a caller keeps using, because no health check detects them. */
export function findUndetected(view: View, node: NodeView): readonly Condition[] {
  if (!['balancer', 'service', 'worker'].includes(node.process) || node.memory === null || node.paused)
    return []
  return node.memory.calls.flatMap(({ box, servers, usable }) => {
    const { to, checkUs, ejectAfter, groups, choose, tries } = boxPlan(node).calls[box]!
    const isBalancer = node.process === 'balancer'
    if (to.length === 1 || groups !== undefined) return []
    // With no working server left, the routing makes no difference.
    if (
      !isBalancer &&
      !to.some((id) => findNode(view, id).process === 'service' && isWorking(view, node.id, id))
    )
      return []
    return usable.flatMap((i): readonly Condition[] => {
      // Only panic mode keeps such a server in use.
      if (isExcluded(servers[i]!)) return []
      const subject = to[i]!
      const isSilent = !canTalk(view, node.id, subject) || isDegraded(view, subject, 'hangs')
      const isFaulty = isDegraded(view, subject, 'errors')
      const favored = choose === 'least' && isFaulty && !isSilent ? [{ ...FAVORED, subject }] : []
      if (checkUs === 0) {
        const text = isSilent
          ? `stayed in the rotation, because ${isBalancer ? node.id : boxPlan(node).box} ran no health checks`
          : 'stayed in the rotation: health checks were off, and would not have seen the errors anyway'
        return ejectAfter === 0 && (isSilent || isFaulty)
          ? [
              {
                topic: 'unchecked',
                tone: 'event',
                subject,
                text,
                ...(tries > 1 && { mechanism: RETRY_ROUTING }),
              },
              ...favored,
            ]
          : []
      }
      if (!isFaulty || isSilent || servers[i]!.against > 0) return []
      if (!isDegraded(faultsDuring(view, view.nowUs - checkUs), subject, 'errors')) return []
      // Outlier detection removes such a server after a few errors, unless it has reached its limit.
      if (ejectAfter > 0)
        return servers[i]!.errors > ejectAfter ? [{ ...OVER_LIMIT, subject }, ...favored] : favored
      const text = 'stayed in the rotation by passing health checks, which do not run a real request'
      return [{ topic: 'undetected', tone: 'event', subject, text }, ...favored]
    })
  })
}
