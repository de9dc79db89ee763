// Finds the parts that a design needs but lacks, such as users or a queue's consumer, and offers to add them.

import { holdsData, replaceHops } from '../../../src/design/flowRepair.ts'
import {
  addComponent,
  type Component,
  type Connection,
  connect,
  type Design,
  type DesignEditResult,
  findComponent,
  isElected,
  isQueueKind,
  type Kind,
  labelOf,
  normalize,
  setConnectionOption,
  setKind,
  setOption,
  setStep,
} from '../../../src/design/index.ts'
import { endOf, fromStops } from '../../../src/design/visits.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import type { Wired } from './defaults.ts'
import type { Problem } from './problem.ts'
import { carriesRequests, downstreamOf, findLeaseWire, wiresFrom } from './wiring.ts'

const COUNTER_US = 200

export function findMissingPart(wired: Wired): Problem | null {
  for (const find of [findCounter, findConsumer, findLeaseStore, findKeyStore])
    for (const component of wired.design.components) {
      const problem = find(component, wired)
      if (problem !== null) return problem
    }
  return findUsers(wired.design)
}

/** `added` is the name of the design's newest component. */
type Edit = (design: Design, added: string) => DesignEditResult

function applyEdits(design: Design, [edit, ...rest]: readonly Edit[]): Design | undefined {
  if (edit === undefined) return design
  const edited = edit(design, design.components.at(-1)!.name)
  return edited.ok ? applyEdits(edited.value, rest) : undefined
}

const add =
  (kind: Kind, name: string): Edit =>
  (design) =>
    addComponent(design, kind, name)
const accept = (design: Design): DesignEditResult => ({ ok: true, value: normalize(design) })

function findUsers(design: Design): Problem | null {
  const { components, connections } = design
  if (components.some(({ kind }) => kind === 'users')) return null
  const roots = components.filter(({ name }) => !connections.some(({ to }) => to === name))
  const entry = roots.find(({ name }) => connections.some(({ from }) => from === name)) ?? roots[0]
  if (entry === undefined) return null
  return {
    error: `Nothing sends requests. Add users in front of ${labelOf(entry)}`,
    component: entry.name,
    fix: applyEdits(design, [add('users', 'users'), (next, users) => connect(next, users, entry.name)]),
  }
}

function findConsumer(queue: Component, { design, wires }: Wired): Problem | null {
  if (!isQueueKind(queue.kind)) return null
  const target = wiresFrom(wires, queue)
    .flatMap(({ targets }) => targets)
    .find(({ kind }) => kind !== 'service')
  if (target === undefined) return null
  const isDelivery = ({ from, to }: Pick<Connection, 'from' | 'to'>) =>
    from === queue.name && to === target.name
  const insert: Edit = (next, consumer) => {
    const connections = next.connections.map((call) => (isDelivery(call) ? { ...call, to: consumer } : call))
    const rerouted = replaceHops({ ...next, connections }, (hop) => {
      const { operation, options, ...delivery } = hop
      return isDelivery(hop)
        ? [
            { ...delivery, to: consumer },
            { from: consumer, to: hop.to, ...(operation && { operation }), ...(options && { options }) },
          ]
        : [hop]
    })
    return connect(rerouted, consumer, target.name)
  }
  return {
    error: `Only a service can consume from ${labelOf(queue)}. Add a consumer between it and ${labelOf(target)}`,
    component: target.name,
    fix: applyEdits(design, [add('service', 'consumer'), insert]),
  }
}

function findLeaseStore(service: Component, { design, wires }: Wired): Problem | null {
  if (!isElected(service) || findLeaseWire(service, wires) !== undefined) return null
  return {
    error: `${labelOf(service)} elects a leader, but has nowhere to keep the lease. Connect it to a database`,
    component: service.name,
    fix: applyEdits(design, [
      add('store', 'leases'),
      (next, store) => setOption(next, store, 'replication', 'raft'),
      (next, store) => connect(next, service.name, store),
      (next, store) => setConnectionOption(next, service.name, store, 'leaseOnly', true),
    ]),
  }
}

function findKeyStore(service: Component, { design, wires }: Wired): Problem | null {
  const { name, kind, options } = service
  if (kind !== 'service' || !options.idempotencyKeys) return null
  const stores = downstreamOf(wires, [service], carriesRequests).filter((each) => each.kind === 'store')
  if (stores.some((store) => store.options.idempotencyKeys)) return null
  const enable: Edit = (next, store) => setOption(next, store, 'idempotencyKeys', true)
  const addStore: Edit[] = [
    add('store', `${name}-db`),
    enable,
    (next, store) => connect(next, name, store),
    (next, store) =>
      accept(
        replaceHops(next, (hop, { hops }) =>
          hop === hops.find(({ to }) => to === name)
            ? [hop, fromStops({ from: endOf(hop), to: store })]
            : [hop],
        ),
      ),
  ]
  const advice = stores.length > 0 ? `Turn them on in ${joinWithAnd(stores.map(labelOf))}` : 'Add one'
  return {
    error: `${labelOf(service)} needs a database that stores its idempotency keys. ${advice}`,
    component: name,
    fix: applyEdits(
      design,
      stores.length > 0 ? stores.map((store) => (next) => enable(next, store.name)) : addStore,
    ),
  }
}

/** A database or cache that only rate limiters call, besides their real targets, is meant to hold their counters. */
function findCounter(store: Component, { design }: Wired): Problem | null {
  const { name, kind } = store
  if (kind !== 'store' && kind !== 'cache') return null
  const kindOf = (each: string) => findComponent(design, each)!.kind
  const isBesideLimiter = ({ from, isAsync, options }: Connection) =>
    kindOf(from) === 'limiter' &&
    !isAsync &&
    !('sharedLimit' in options) &&
    design.connections.some((call) => call.from === from && !holdsData(kindOf(call.to)))
  const calls = design.connections.filter(({ from, to }) => from === name || to === name)
  if (calls.length === 0 || !calls.every(isBesideLimiter)) return null
  const convert: Edit[] = [
    (next) => setKind(next, name, 'store'),
    (next) => setOption(next, name, 'serviceUs', COUNTER_US),
  ]
  const share = calls.flatMap(({ from }): Edit[] => [
    (next) => setConnectionOption(next, from, name, 'sharedLimit', true),
    (next) => setStep(next, from, name, -1),
  ])
  return {
    error: `${labelOf(store)} would get the rate limiter’s requests. To hold its counters instead, it must be a database whose connection has “Shared rate limit” on`,
    component: name,
    fix: applyEdits(design, [...(kind === 'cache' ? convert : []), ...share]),
  }
}
