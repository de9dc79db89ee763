// Refuses the data operations that a component cannot provide, or that make no sense in their flow.

import { ACTIONS, type ActionId } from '../../../src/design/actions.ts'
import {
  type Component,
  type Design,
  type Flow,
  findComponent,
  type Hop,
  labelOf,
  normalize,
} from '../../../src/design/design.ts'
import { setKind, setOption } from '../../../src/design/edit.ts'
import { isCacheKind } from '../../../src/design/kinds.ts'
import { actionOf, OPERATIONS } from '../../../src/design/operations.ts'
import { isRelayedRead } from './dataSteps.ts'
import { connectionOf, reachableHops } from './flowCalls.ts'
import type { Problem } from './problem.ts'

interface Step {
  readonly design: Design
  readonly action: ActionId
  readonly hop: Hop
  readonly earlier: readonly Hop[]
  readonly later: readonly Hop[]
  readonly callee: Component
}

export function findOperationProblem(design: Design): Problem | null {
  return design.flows?.flatMap((flow) => checkFlow(design, flow))[0] ?? null
}

function checkFlow(design: Design, flow: Flow): Problem[] {
  const action = actionOf(flow)
  if (action === undefined) return []
  return reachableHops(design, flow).flatMap((hop, i, hops) => {
    const step = {
      design,
      action,
      hop,
      earlier: hops.slice(0, i),
      later: hops.slice(i + 1),
      callee: findComponent(design, hop.to)!,
    }
    const problem =
      checkCaller(step) ?? checkCacheMiss(step) ?? checkStore(step) ?? checkFanOut(step) ?? checkInputs(step)
    return problem
      ? {
          ...problem,
          error: `In “${flow.name}”: ${problem.error}`,
          flow: flow.name,
          hop: flow.hops.indexOf(hop),
          component: hop.to,
        }
      : []
  })
}

function checkCaller({ design, hop, callee }: Step): Problem | null {
  const [caller, call] = [findComponent(design, hop.from)!, connectionOf(design, hop)!]
  if (caller.kind !== 'store' || call.isAsync) return null
  return {
    error: `${labelOf(caller)} would call ${labelOf(callee)} before each of its operations. For change data capture, make the connection asynchronous (~>). Otherwise make the call from a service`,
    fix: {
      ...design,
      connections: design.connections.map((each) => (each === call ? { ...call, isAsync: true } : each)),
    },
  }
}

/** A cache stores its origin's reply under the key that it was asked for, so both steps must be about the same row. */
function checkCacheMiss({ design, hop, earlier, callee }: Step): Problem | null {
  const cache = findComponent(design, hop.from)!
  if (!isCacheKind(cache.kind) || hop.operation !== 'read' || isRelayedRead(design, earlier, hop)) return null
  const namesRows = ({ options: { key = 'subject', each = 'once' } = {} }: Hop) =>
    key !== 'subject' || each !== 'once'
  if (![hop, ...earlier.filter(({ to }) => to === cache.name)].some(namesRows)) return null
  return {
    error: `${labelOf(cache)} fetches the row that it was asked for. Choose the rows on the step to it, and remove the operation from its step to ${labelOf(callee)}`,
  }
}

function checkStore({ design, action, hop: { operation = 'read' }, later, callee }: Step): Problem | null {
  const { name, kind, options } = callee
  const label = labelOf(callee)
  const set = (key: string, value: string) => {
    const edited = setOption(design, name, key, value)
    return edited.ok ? edited.value : undefined
  }
  if (options.writePolicy === 'back' && ACTIONS[action].writes)
    return {
      error: `${label} is a write-back cache, which is not simulated for flows with an action. Use write-through`,
      fix: set('writePolicy', 'through'),
    }
  if (operation === 'read' || operation === 'write') return null
  const lacks = `${label} cannot provide “${OPERATIONS[operation].title}”`
  if (kind === 'cdn') return { error: `${lacks}, because a CDN only keeps copies. Use a cache or a database` }
  if (kind === 'cache' && later.some(({ from }) => from === name))
    return { error: `${lacks} while it passes writes on. Make both calls from the service` }
  if (kind === 'cache' && operation === 'id')
    return {
      error: `${lacks}, because a cache can evict the counter at any time. Change its kind to Database. In text, Redis is then “redis [as=database]”`,
      fix: asDatabase(design, callee),
    }
  if (options.replication === 'quorum')
    return {
      error: `${lacks}. It is leaderless, so two coordinators could both act on the same old value. Use Raft or a primary`,
      fix: set('replication', 'raft'),
    }
  if (options.wholeObjects && operation !== 'insert' && operation !== 'update')
    return {
      error: `${lacks}, because it only replaces whole objects. Use a read and a conditional update, or a database`,
    }
  return null
}

function asDatabase(design: Design, { name, product }: Component): Design | undefined {
  const edited = setKind(design, name, 'store')
  if (!edited.ok) return undefined
  const components = edited.value.components.map((each) =>
    each.name === name && product ? { ...each, product } : each,
  )
  return normalize({ ...edited.value, components })
}

function checkFanOut({
  design,
  action,
  hop: { from, operation, options = {} },
  earlier,
}: Step): Problem | null {
  const { each = 'once', key = 'subject' } = options
  if (each === 'once') return null
  if (key !== 'subject') return { error: `each=${each} chooses its own keys. Remove key=${key}` }
  if (each !== 'followers')
    return action === 'read-feed' && operation === 'read'
      ? null
      : { error: `each=${each} works only on a read, in a flow whose action is read-feed. Remove it` }
  if (ACTIONS[action].subject !== 'author' || operation === 'read')
    return {
      error: 'each=followers works only on a write, append or publish, in a flow that posts. Remove it',
    }
  if (earlier.some((hop) => hop.operation === 'publish' && hop.options?.each === each))
    return {
      error:
        'each=followers is set twice. The publish step already makes one job per follower, so remove the later one',
    }
  return findComponent(design, from)!.kind === 'store' && operation !== 'publish'
    ? { error: 'change data capture cannot fan out to a database. Put a service or a queue in between' }
    : null
}

function checkInputs({ action, hop: { operation, options = {} }, earlier, callee }: Step): Problem | null {
  const follows = (...operations: string[]) => earlier.some((hop) => operations.includes(hop.operation ?? ''))
  if (
    !ACTIONS[action].writes &&
    ['write', 'insert', 'update'].includes(operation ?? '') &&
    options.key !== 'request'
  )
    return {
      error: `“${ACTIONS[action].title}” has nothing to ${operation} at ${labelOf(callee)}. Remove the step: a cache fills automatically after a miss`,
    }
  if (operation === 'update' && !follows('read') && !(action === 'pay' && follows('insert', 'write')))
    return {
      error: `the conditional update at ${labelOf(callee)} has nothing to compare. Add a read before it`,
    }
  if (options.key === 'id' && action !== 'resolve' && !follows('id', 'increment'))
    return {
      error: `the step to ${labelOf(callee)} has key=id, but no earlier step generates an id. Add one, or use another key`,
    }
  return Number(options.min) > Number(options.max)
    ? { error: `min=${options.min} is above max=${options.max}. Change one of them` }
    : null
}
