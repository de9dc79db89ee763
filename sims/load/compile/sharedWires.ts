// Merges the wires of all flows into one wire per connection, so that flows share its pool, breaker and health checks.
// A balancer's targets form one wire if some flow picks among them.

import {
  type Connection,
  type ConnectionRole,
  type Design,
  findComponent,
  isQueueKind,
} from '../../../src/design/index.ts'
import { connectionOf } from './flowCalls.ts'
import type { Stop, Wire } from './wire.ts'

/** A connection takes its defaults from the first of these roles that it has in any flow. */
const ROLES: readonly ConnectionRole[] = ['balanced', 'lookup', 'miss', 'call', 'consume', 'fallback']

export function shareWires(design: Design, uses: readonly Wire[]): Wire[] {
  let groups: Wire[][] = []
  for (const wire of [...design.connections.map((connection) => idleWire(design, connection)), ...uses]) {
    const overlaps = ({ from, targets }: Wire) =>
      from.name === wire.from.name &&
      targets.some((each) => wire.targets.some(({ name }) => name === each.name))
    const [first, ...others] = groups.filter((group) => group.some(overlaps))
    if (first === undefined) groups.push([wire])
    else first.push(...others.flat(), wire)
    groups = groups.filter((group) => !others.includes(group))
  }
  return groups.map((group) => merge(design, group))
}

function idleWire(design: Design, connection: Connection): Wire {
  const from = findComponent(design, connection.from)!
  const role = isQueueKind(from.kind) ? 'consume' : 'call'
  return { from, targets: [findComponent(design, connection.to)!], connections: [connection], role, step: 0 }
}

function merge(design: Design, group: readonly Wire[]): Wire {
  const uses = group.filter(({ flow }) => flow !== undefined)
  const rank = ({ role, cache }: Wire) => 2 * ROLES.indexOf(role) + Number(cache === undefined)
  const { flow: _, ...typical } = [...uses].sort((a, b) => rank(a) - rank(b))[0] ?? group[0]!
  const componentAt = ({ name }: Stop) => findComponent(design, name)!
  const targets = [...new Set(group.flatMap((wire) => wire.targets.map(componentAt)))]
  const connections = targets.map(
    ({ name }) => connectionOf(design, { from: typical.from.name, to: name }) ?? typical.connections[0]!,
  )
  return { ...typical, from: componentAt(typical.from), targets, connections, uses }
}
