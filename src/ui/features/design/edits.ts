// Translates canvas gestures into design edits.

import { type Connection, type Design, findComponent, normalize } from '../../../design/design.ts'
import {
  addComponent,
  connect,
  type DesignEditResult,
  disconnect,
  removeComponent,
  setAsync,
} from '../../../design/edit.ts'
import { appendHop, rerouteFlows, sortHops } from '../../../design/flowEdits.ts'
import { type Kind, listKinds, nounOf } from '../../../design/kinds.ts'
import { setProduct } from '../../../design/products/edit.ts'
import type { StageItem } from '../../base/selectable.ts'
import type { Edit } from './editor.ts'

const FRONT_KINDS: readonly Kind[] = [...listKinds('router'), 'cdn']

/** Adds a component, optionally a product, as the design's last component. */
export function addAt(kind: Kind, target: StageItem | null, product?: string): Edit {
  let name = ''
  return {
    title: `Add ${product ?? nounOf(kind)}`,
    apply(design) {
      const added = addComponent(design, kind, product)
      if (!added.ok) return added
      name = added.value.components.at(-1)!.name
      const chosen = product === undefined ? added : setProduct(added.value, name, product)
      return chosen.ok ? attach(chosen.value, name, kind, target) : chosen
    },
    select: () => ({ kind: 'node', id: name }),
  }
}

/**
 * Connects a new component at the drop target. A `users` component only makes calls and a database only receives them,
 * so neither can be inserted into the middle of a connection.
 */
function attach(design: Design, name: string, kind: Kind, target: StageItem | null): DesignEditResult {
  const unconnected: DesignEditResult = { ok: true, value: design }
  const { product } = findComponent(design, name)!
  if (target?.kind === 'link') {
    if (kind === 'users') return connect(design, name, target.b)
    if (kind === 'store' || product === 'provider') return connect(design, target.a, name)
    const calls = design.connections.filter(({ from, to }) => from === target.a && to === target.b)
    return calls.length > 0
      ? insert(design, name, calls, target.b)
      : { ok: false, error: `The call from ${target.a} to ${target.b} is implied, so nothing can go into it` }
  }
  const other = target?.kind === 'node' ? findComponent(design, target.id) : undefined
  if (other === undefined) return unconnected
  if (kind === 'users') return other.kind === 'users' ? unconnected : connect(design, name, other.name)
  if (FRONT_KINDS.includes(kind) || product === 'gateway') {
    const isUsers = other.kind === 'users'
    const calls = design.connections.filter(({ from, to }) => (isUsers ? from : to) === other.name)
    if (!isUsers) return insert(design, name, calls, other.name)
    // A `users` component cannot have callers, so insert the new component between the `users` component and its callee
    // instead.
    if (calls.length === 1) return insert(design, name, calls, calls[0]!.to)
  }
  // A database calls nothing, so connect the new component to the database's caller instead.
  const caller =
    other.kind === 'store' ? design.connections.find(({ to }) => to === other.name)?.from : other.name
  return caller === undefined ? unconnected : connect(design, caller, name)
}

/** Inserts a component between `calls` and their callee. The calls keep their order, options and flows. */
function insert(design: Design, name: string, calls: readonly Connection[], to: string): DesignEditResult {
  const connections = design.connections.map((call) => (calls.includes(call) ? { ...call, to: name } : call))
  const rerouted = rerouteFlows({ ...design, connections }, calls, name)
  return rerouted.ok ? connect(rerouted.value, name, to) : rerouted
}

/** Adds a step to the selected flow. A drawn arrow also creates its connection. */
export function addStep(from: string, to: string, isDrawn = false, visit?: number): Edit {
  return {
    title: `Add a step from ${from} to ${to}`,
    apply(design, flow) {
      const isNew = isDrawn && !design.connections.some((call) => call.from === from && call.to === to)
      const connected: DesignEditResult = isNew ? draw(design, from, to) : { ok: true, value: design }
      return connected.ok ? appendHop(connected.value, flow, from, to, visit) : connected
    },
  }
}

/** A database makes no calls, so an arrow that starts at one is change data capture. */
function draw(design: Design, from: string, to: string): DesignEditResult {
  const connected = connect(design, from, to)
  return connected.ok && findComponent(design, from)!.kind === 'store'
    ? setAsync(connected.value, from, to, true)
    : connected
}

export function connectTo(from: string, to: string): Edit {
  return { title: `Connect ${from} to ${to}`, apply: (design) => draw(design, from, to) }
}

export function reverse(from: string, to: string): Edit {
  return {
    title: `Reverse the call from ${from} to ${to}`,
    apply(design) {
      const removed = disconnect(design, from, to)
      return removed.ok ? draw(removed.value, to, from) : removed
    },
    select: () => ({ kind: 'link', a: to, b: from }),
  }
}

export function remove(target: StageItem): Edit {
  const select = () => null
  if (target.kind === 'link')
    return {
      title: `Disconnect ${target.a} from ${target.b}`,
      apply: (design) => disconnect(design, target.a, target.b),
      select,
    }
  const name = String(target.id)
  return { title: `Delete ${name}`, apply: (design) => removeAndBridge(design, name), select }
}

/**
 * Removes a component. If the component has exactly one callee, the component's callers are reconnected to that callee,
 * so that removal is the inverse of insertion.
 */
function removeAndBridge(design: Design, name: string): DesignEditResult {
  const { components, connections } = design
  const users = components.filter(({ kind }) => kind === 'users')
  if (users.length === 1 && users[0]!.name === name)
    return { ok: false, error: `${name} cannot be deleted: a design needs a source of requests` }
  const callees = connections.filter(({ from }) => from === name).map(({ to }) => to)
  if (callees.length !== 1) return removeComponent(design, name)
  const [to] = callees as [string]
  const isBridged = (from: string) =>
    from !== to && !connections.some((call) => call.from === from && call.to === to)
  const removed = removeComponent(design, name, true)
  if (!removed.ok) return removed
  // The new connections keep the order and options of the calls that they replace.
  const kept = connections
    .map((call) => (call.to === name && isBridged(call.from) ? { ...call, to } : call))
    .filter((call) => call.from !== name && call.to !== name)
  return sortHops(normalize({ ...removed.value, connections: kept }))
}
