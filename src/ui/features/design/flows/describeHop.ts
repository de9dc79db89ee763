// Describes the steps of a flow in plain sentences.

import { ACTIONS } from '../../../../design/actions.ts'
import { type Design, type Flow, findComponent, type Hop } from '../../../../design/design.ts'
import { labelIn } from '../../../../design/edit.ts'
import { findSibling } from '../../../../design/flowEdits.ts'
import { isCacheKind, isQueueKind, isRouterKind, type Kind } from '../../../../design/kinds.ts'
import type { ConnectionRole, StepModel } from '../../../../design/model.ts'
import { actionOf } from '../../../../design/operations.ts'
import { FLOW_DEFAULTS } from '../../../../design/options/flows.ts'
import { formatQuantity } from '../../../../design/options/quantity.ts'
import { endOf, labelVisit, startOf } from '../../../../design/visits.ts'
import { describeCharge, describeGenerator, describeOperation } from './describeOperation.ts'

export function describeHop(
  design: Design,
  flow: Flow,
  index: number,
  role: ConnectionRole,
  step?: StepModel,
): string {
  const hop = flow.hops[index]!
  const from = labelVisit(labelIn(design, hop.from), hop.fromVisit)
  const to = labelVisit(labelIn(design, hop.to), hop.toVisit)
  const caller = kindOf(design, hop.from)
  const { isAsync, options } = design.connections.find(
    (call) => call.from === hop.from && call.to === hop.to,
  )!
  const generator = describeGenerator(step)
  if (isQueueKind(caller))
    return generator ? `${from} delivers to ${to}${generator}` : `${to} consumes from ${from}`
  if (caller === 'store' && isAsync) return `${from} streams its committed writes to ${to}${generator}`
  const { chargesCards, idempotencyKeys } = findComponent(design, hop.to)!.options
  const operation =
    step && (chargesCards ? describeCharge(step, to, idempotencyKeys === true) : describeOperation(step, to))
  const verb =
    step && hasOperation(design, hop) ? 'passes the request to' : chooseVerb(design, flow, hop, role)
  const call =
    caller === 'users'
      ? `A request ${operation ?? `goes from ${from} to ${to}`}`
      : `${from} ${operation ?? `${verb} ${to}`}`
  const previous = hop.isParallel && findSibling(flow, index, -1)
  const share = Number(options.share ?? 1)
  const isAfterCache = role === 'miss' || isCacheKind(caller)
  const clauses = [
    isAsync && ' without waiting',
    generator,
    isAfterCache && findOperation(design, flow, hop) === 'read' && ' on a cache miss',
    role === 'fallback' && ' while the cache is down',
    role === 'balanced'
      ? ', as one of several targets'
      : share < 1 && `, for ${formatQuantity('share', share)} of requests`,
    !hop.operation && (options.operations ?? 'all') !== 'all' && `, for ${options.operations} only`,
    previous !== undefined && `, in parallel with step ${previous + 1}`,
  ]
  return call + clauses.filter(Boolean).join('')
}

/** True if the hop ends at a component that holds data, so that it can read or write. */
export function hasOperation(design: Design, { from, to }: Hop): boolean {
  return ['store', 'cache'].includes(kindOf(design, to)) && !isQueueKind(kindOf(design, from))
}

function chooseVerb(design: Design, flow: Flow, hop: Hop, role: ConnectionRole): string {
  if (isQueueKind(kindOf(design, hop.to))) return 'publishes to'
  if (!hasOperation(design, hop)) return kindOf(design, hop.from) === 'service' ? 'calls' : 'forwards to'
  const write = role === 'lookup' ? 'updates' : 'writes to'
  return { read: 'reads from', write, both: `reads from or ${write}` }[findOperation(design, flow, hop)]
}

/** A cache passes on the operations that it receives. */
function findOperation(design: Design, flow: Flow, hop: Hop): 'read' | 'write' | 'both' {
  const { hops, options } = flow
  const action = actionOf(flow)
  const writes = action ? Number(ACTIONS[action].writes) : (options.writes ?? FLOW_DEFAULTS.writes)
  const ofRequest = writes === 0 ? 'read' : writes === 1 ? 'write' : 'both'
  const sources =
    !hop.operation && kindOf(design, hop.from) === 'cache'
      ? hops.filter((each) => endOf(each) === startOf(hop))
      : [hop]
  const [only = ofRequest, other] = new Set(
    sources.map(({ operation }) =>
      operation === undefined ? ofRequest : operation === 'read' ? operation : 'write',
    ),
  )
  return other === undefined ? only : 'both'
}

function kindOf(design: Design, name: string): Kind {
  return findComponent(design, name)!.kind
}

/** False for a balancer, which picks one target, and for queues and databases, whose consumers are independent. */
export function hasOrder(design: Design, caller: string): boolean {
  const kind = kindOf(design, caller)
  return !isRouterKind(kind) && !isQueueKind(kind) && kind !== 'store'
}
