// A drill's times suit generic components, which fail over in half a second. A design whose failover takes longer gets
// that much more time to recover.

import { DEFAULT_FAILOVER_US, failoverUsOf } from '../../../src/design/database.ts'
import { type Component, isQueueKind } from '../../../src/design/index.ts'
import { hasBrokers, streamOptionsOf } from '../../../src/design/stream.ts'
import { S } from '../../../src/kit/util/time.ts'
import { ELECTION_SPREAD } from '../compile/databases.ts'
import type { Drill, Fault } from './challenge.ts'
import { findTarget } from './faults.ts'
import type { GradedDesign } from './roles.ts'

const OUTAGES: readonly Fault['kind'][] = ['crash', 'destroy', 'failover', 'pause', 'isolate', 'delay']

/** The whole seconds by which the drill and its recovery times are extended. */
export function extraRecoveryS(graded: GradedDesign, { faults }: Drill, turn: number): number {
  const { components } = graded.design
  const victims = faults.flatMap((fault) => {
    if (fault.kind === 'region') return components
    return (OUTAGES.includes(fault.kind) && findTarget(graded, fault, turn)) || []
  })
  const extraUs = Math.max(0, ...victims.map((victim) => longestFailoverUs(victim) - DEFAULT_FAILOVER_US))
  // What a queue collects during the outage has to be worked off afterwards.
  const factor = components.some(({ kind }) => isQueueKind(kind)) ? 2 : 1
  return Math.ceil((factor * extraUs) / S)
}

function longestFailoverUs({ options }: Component): number {
  if (hasBrokers({ options })) return streamOptionsOf(options).brokerSessionUs
  return (failoverUsOf(options) ?? 0) * (options.replication === 'raft' ? ELECTION_SPREAD : 1)
}
