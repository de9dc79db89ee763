// Measures how long a cluster takes to start up. A fault injected during start-up would only expose artifacts of the
// simulation, such as initial data that is not loaded yet, and say nothing about the configuration under test.

import { Trace } from '../../../engine/trace.ts'
import { createWorld } from '../../../engine/world.ts'
import { MS } from '../../../kit/util/time.ts'
import { estimateHopUs, listNodes } from './cluster.ts'
import { type Setup, toSpec } from './schedule.ts'
import type { SearchSpace } from './space.ts'

const PROBE = { untilUs: 1000 * MS, maxEvents: 2_000 }
/** The probe ends early once start-up has caused no event for this many times `estimateHopUs`. */
const QUIET_HOPS = 4

/** Returns the search space of the runs on one setup. The start-up time of a whole-system search depends on the setup. */
export function withStartUpOf(space: SearchSpace, setup: Setup): SearchSpace {
  return space.fixed === null ? { ...space, startUpUs: measureStartUpUs(setup) } : space
}

/**
 * Returns the time by which the messages and fsyncs caused by booting the servers have finished. A margin of one
 * message delay plus one fsync (`estimateHopUs`) is added, because other seeds produce different latencies. Work that a
 * timer starts is not part of start-up.
 */
export function measureStartUpUs(setup: Setup): number {
  const { everyone, servers } = listNodes(setup.place)
  const trace = new Trace(everyone)
  const world = createWorld(toSpec({ ...setup, moves: [] }), { trace })
  const startUpRows = new Set<number>()
  const hopUs = estimateHopUs(world)
  let endUs = 0
  while (world.rows < PROBE.maxEvents && world.step(Math.min(PROBE.untilUs, endUs + QUIET_HOPS * hopUs))) {
    const { row } = world
    const kind = trace.kind(row)
    const isServerBoot = kind === 'boot' && servers.includes(everyone[trace.node(row)]!)
    if (!isServerBoot && (kind === 'timer' || !startUpRows.has(trace.cause(row)))) continue
    startUpRows.add(row)
    endUs = world.nowUs
  }
  return endUs === 0 ? 0 : endUs + hopUs
}
