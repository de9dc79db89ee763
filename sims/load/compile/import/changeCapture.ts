// Reads "db -> debezium" in free text as change data capture, because a database does not wait for a connector.

import {
  type Component,
  type Connection,
  type Design,
  findComponent,
  type Notice,
  warning,
  wordsOf,
} from '../../../../src/design/index.ts'
import { IMPLIED_WORKLOAD } from '../../../../src/design/options/servers.ts'
import { S } from '../../../../src/kit/util/time.ts'

export function listCaptures(design: Design): Connection[] {
  const isConnector = (name: string) => wordsOf(name).some((word) => word === 'debezium' || word === 'cdc')
  return design.connections.filter(({ from, to }) => {
    const { kind, options } = findComponent(design, from)!
    return isConnector(to) && kind === 'store' && options.replication !== 'quorum'
  })
}

export function detachChangeCapture(design: Design, written: Design, corrections: Notice[]): Design {
  const captures = listCaptures(design)
  if (captures.length === 0) return design
  for (const { from, to } of captures)
    corrections.push(
      warning(`${to} captures the committed writes of ${from}, and no request waits for it.`, to),
    )
  // Without writes there would be nothing to capture.
  const withWrites = (users: Component): Component => {
    const stated = findComponent(written, users.name)!.options
    const { keys, writes } = IMPLIED_WORKLOAD
    if ((users.options.keys !== 0 && users.options.writes !== 0) || stated.keys === 0) return users
    return { ...users, options: { ...users.options, keys: keys * design.slice, writes, ...stated } }
  }
  return {
    ...design,
    components: design.components.map((each) => (each.kind === 'users' ? withWrites(each) : each)),
    connections: design.connections.map((call) => (captures.includes(call) ? toCapture(call, design) : call)),
  }
}

const TIMEOUT_IN_SERVICE_TIMES = 20

/** A change that always outlasts the default timeout would block every later one, so a slow connector gets longer. */
function toCapture(call: Connection, design: Design): Connection {
  const { serviceUs = 0 } = findComponent(design, call.to)!.options
  const timeoutUs = Math.min(3_600 * S, TIMEOUT_IN_SERVICE_TIMES * Number(serviceUs))
  return { ...call, isAsync: true, options: { ...(timeoutUs > S && { timeoutUs }), ...call.options } }
}
