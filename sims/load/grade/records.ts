// Finds the steps of a flow that keep a request's permanent record, and the steps that cannot be skipped.

import { ACTIONS } from '../../../src/design/actions.ts'
import { type Design, type Flow, findComponent, type Hop } from '../../../src/design/design.ts'
import { isQueueKind, isRouterKind } from '../../../src/design/kinds.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { S } from '../../../src/kit/util/time.ts'
import { connectionOf, reachableHops } from '../compile/flowCalls.ts'
import { type GradedDesign, isExternal } from './roles.ts'

/** No drill lasts long enough to see a record expire, so a shorter TTL is rejected outright. */
const MIN_RETENTION_US = 86_400 * S

export const isShortLived = ({ options }: Hop): boolean =>
  Number(options?.ttlUs || MIN_RETENTION_US) < MIN_RETENTION_US

export const isFanOut = ({ options }: Hop): boolean => options?.each === 'followers'

export const needsRecord = (flow: Flow): boolean =>
  ACTIONS[actionOf(flow)!].writes && actionOf(flow) !== 'heartbeat'

/** The hops that a request reaches if it takes only those that match. */
export function followHops(design: Design, flow: Flow, matches: (hop: Hop) => boolean): Hop[] {
  return reachableHops(design, { ...flow, hops: flow.hops.filter(matches) })
}

/** Says why a request can succeed without this hop, or returns null if it cannot. */
export function findWeakness(design: Design, hop: Hop): { flaw: string; remedy: string } | null {
  const { isAsync, options } = connectionOf(design, hop)!
  const { optional, share = 1, operations, sharedLimit } = options
  const { kind } = findComponent(design, hop.from)!
  if (isAsync && kind !== 'store' && !isQueueKind(kind))
    return { flaw: 'fire-and-forget (~>)', remedy: 'Make it synchronous (->)' }
  if (optional) return { flaw: 'optional', remedy: 'Make it required' }
  if (sharedLimit) return { flaw: 'only a rate limit check', remedy: 'Make it an ordinary call' }
  return operations === 'reads' || (share !== 1 && !isRouterKind(kind))
    ? { flaw: 'made for only some requests', remedy: 'Make it for all of them' }
    : null
}

export const listCertainHops = (design: Design, flow: Flow): Hop[] =>
  followHops(design, flow, (hop) => findWeakness(design, hop) === null)

/** The permanent writes to the design's own databases. Copies in feeds and sequence numbers are not records. */
export function listRecordHops(graded: GradedDesign, flow: Flow): Hop[] {
  const isClaim = actionOf(flow) === 'buy' || actionOf(flow) === 'request-ride'
  return followHops(graded.design, flow, (hop) => !isFanOut(hop)).filter((hop) => {
    const { to, operation } = hop
    const callee = findComponent(graded.design, to)!
    const keepsData = operation !== 'read' && operation !== 'id' && (isClaim || operation !== 'increment')
    return callee.kind === 'store' && !isExternal(graded, callee) && keepsData && !isShortLived(hop)
  })
}

/** The writes of a fan-out. */
export function listFeedHops(design: Design, flow: Flow): Hop[] {
  const once = followHops(design, flow, (hop) => !isFanOut(hop))
  return reachableHops(design, flow).filter(
    (hop) =>
      !once.includes(hop) &&
      hop.operation !== 'read' &&
      ['store', 'cache'].includes(findComponent(design, hop.to)!.kind),
  )
}

/** Whether some flow's records exist only in this database. Any other holds locks or copies, which may be lost. */
export function holdsOnlyRecord(graded: GradedDesign, name: string): boolean {
  return graded.design.flows!.filter(needsRecord).some((flow) => {
    const certain = listCertainHops(graded.design, flow)
    const records = listRecordHops(graded, flow).filter((hop) => certain.includes(hop))
    // A count of the stock cannot replace the orders.
    const orders = records.filter(
      ({ options: { key = 'subject' } = {} }) => actionOf(flow) === 'buy' && key !== 'subject',
    )
    return (orders.length > 0 ? orders : records).every(({ to }) => to === name)
  })
}
