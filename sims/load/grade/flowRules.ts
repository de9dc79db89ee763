// Checks the wiring of flows with actions, for the flaws that a drill of a few seconds cannot expose.

import { group } from 'd3-array'
import { ACTIONS } from '../../../src/design/actions.ts'
import { type Design, type Flow, findComponent, type Hop } from '../../../src/design/design.ts'
import { isQueueKind, listKinds } from '../../../src/design/kinds.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { connectionOf, reachableHops } from '../compile/flowCalls.ts'
import { findFlow } from './actionFlows.ts'
import type { FixedFlow } from './challenge.ts'
import {
  findWeakness,
  followHops,
  isFanOut,
  isShortLived,
  listCertainHops,
  listFeedHops,
  listRecordHops,
  needsRecord,
} from './records.ts'
import { type GradedDesign, isExternal } from './roles.ts'
import { checkCounter, checkPaymentRows, checkPostRows, checkReservation } from './rowRules.ts'

type Rule = (graded: GradedDesign, flow: Flow) => string | null

const RULES: readonly Rule[] = [
  checkAccess,
  checkRecord,
  checkCharge,
  checkDelivery,
  checkFanOut,
  checkReservation,
  checkCounter,
  checkFeedReads,
  checkPaymentRows,
  checkPostRows,
]

/** Returns the reason why the design cannot do the job, or null. */
export function findBrokenFlow(graded: GradedDesign, fixed: readonly FixedFlow[]): string | null {
  const problems = fixed.flatMap(({ action }) => {
    const flow = findFlow(graded.design, action)
    if (flow === undefined)
      return `No flow carries the action “${ACTIONS[action].title}”. Add one with [action=${action}], and choose the operation of each step.`
    if (reachableHops(graded.design, flow).length === 0) return `The flow “${flow.name}” has no steps.`
    return RULES.flatMap((rule) => rule(graded, flow) ?? [])
  })
  return problems[0] ?? null
}

function checkAccess(graded: GradedDesign, flow: Flow): string | null {
  const componentAt = (name: string) => findComponent(graded.design, name)!
  const isEdge = (name: string) => [...listKinds('source', 'router'), 'cdn'].includes(componentAt(name).kind)
  const direct = followHops(graded.design, flow, ({ from }) => isEdge(from)).find(
    (hop) =>
      !isEdge(hop.to) &&
      !connectionOf(graded.design, hop)!.options.sharedLimit &&
      (componentAt(hop.to).kind !== 'service' || isExternal(graded, componentAt(hop.to))),
  )
  if (direct)
    return `In “${flow.name}”, users reach ${direct.to} directly. Clients cannot be trusted with that: put a service in between.`
  const borrowed = reachableHops(graded.design, flow).find(
    ({ from, to, operation }) =>
      isExternal(graded, componentAt(from)) || (operation === 'id' && isExternal(graded, componentAt(to))),
  )
  if (borrowed)
    return `In “${flow.name}”, the step from ${borrowed.from} to ${borrowed.to} would run your logic at a third party. Move it to one of your services.`
  return null
}

/** Retries can carry a best-effort call through any drill, but not through a longer outage. */
function checkCertain(design: Design, flow: Flow, needed: readonly Hop[], harm: string): string | null {
  if (needed.length === 0 || listCertainHops(design, flow).some((hop) => needed.includes(hop))) return null
  const weak = flow.hops.filter((hop) => findWeakness(design, hop) !== null)
  const blamed =
    weak.find((hop) => !followHops(design, flow, (each) => each !== hop).includes(needed[0]!)) ?? weak[0]!
  const { flaw, remedy } = findWeakness(design, blamed)!
  const canQueue =
    needsRecord(flow) && !flow.hops.some(({ to }) => isQueueKind(findComponent(design, to)!.kind))
  return `In “${flow.name}”, the call from ${blamed.from} to ${blamed.to} is ${flaw}, so ${harm}. ${remedy}.${canQueue ? ' To avoid waiting for the work, make that call to a queue.' : ''}`
}

function listCallsTo(design: Design, flow: Flow, option: 'chargesCards' | 'notifiesUsers'): Hop[] {
  return reachableHops(design, flow).filter(
    ({ to, operation }) => findComponent(design, to)!.options[option] && operation !== 'read',
  )
}

function checkRecord(graded: GradedDesign, flow: Flow): string | null {
  if (!needsRecord(flow)) return null
  const records = listRecordHops(graded, flow)
  if (records.length > 0) return checkCertain(graded.design, flow, records, 'a request can go unrecorded')
  return flow.hops.some(isFanOut) && !flow.hops.some(isShortLived)
    ? `“${flow.name}” keeps a post only in the followers’ feeds, from which it drops out. Store it once in a database too, before the fan-out.`
    : `“${flow.name}” stores nothing permanent in a database of yours. A sequence number, a cache or a row with a TTL under a day does not count.`
}

function checkCharge(graded: GradedDesign, flow: Flow): string | null {
  if (actionOf(flow) !== 'pay') return null
  const { design } = graded
  const charges = listCallsTo(design, flow, 'chargesCards')
  if (charges.length === 0)
    return `“${flow.name}” never writes to the database named provider, so nobody is charged.`
  if (charges.some(isShortLived))
    return `In “${flow.name}”, the provider’s idempotency key expires within a day, so a late retry would charge again.`
  const results = listRecordHops(graded, flow).filter(
    (hop) => flow.hops.indexOf(hop) > flow.hops.indexOf(charges[0]!),
  )
  const pending = listRecordHops(graded, flow).find(
    (hop) => hop.operation !== 'append' && !results.some(({ to }) => to === hop.to),
  )
  if (pending && results.length > 0)
    return `In “${flow.name}”, the row at ${pending.to} stays pending for good. Write it again after the charge, or use Append for a log of intents.`
  return (
    checkCertain(design, flow, charges, 'a payment can be confirmed and never charged') ??
    checkCertain(design, flow, results, 'a charged payment can stay pending')
  )
}

function checkDelivery({ design }: GradedDesign, flow: Flow): string | null {
  const pushes = listCallsTo(design, flow, 'notifiesUsers')
  if (actionOf(flow) === 'buy' || actionOf(flow) === 'request-ride')
    return checkCertain(design, flow, pushes, 'a user may never learn the result')
  if (actionOf(flow) !== 'send-message') return null
  return pushes.length === 0
    ? `“${flow.name}” never calls the service named push, so no message is delivered.`
    : checkCertain(design, flow, pushes, 'a message can be acknowledged and never delivered')
}

function checkFeedReads({ design }: GradedDesign, flow: Flow): string | null {
  if (actionOf(flow) !== 'read-feed') return null
  const reads = reachableHops(design, flow).filter(({ operation }) => operation === 'read')
  const lists = group(reads, ({ options }) => options?.each ?? 'once')
  return (
    [...lists.values()].flatMap(
      (hops) => checkCertain(design, flow, hops, 'a feed can silently lack posts') ?? [],
    )[0] ?? null
  )
}

function checkFanOut({ design }: GradedDesign, flow: Flow): string | null {
  const isToQueue = ({ to }: Hop) => isQueueKind(findComponent(design, to)!.kind)
  const inline = followHops(
    design,
    flow,
    (hop) => !isToQueue(hop) && !connectionOf(design, hop)!.isAsync,
  ).find(isFanOut)
  if (inline)
    return `In “${flow.name}”, ${inline.from} writes to every follower’s feed during the author’s request, and a crash leaves that half done. Move the fan-out behind a queue.`
  return checkCertain(design, flow, listFeedHops(design, flow), 'a feed can miss a post for good')
}
