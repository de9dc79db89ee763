// Tests whether a cluster survives a near miss: the moment at which a disabled rule made a difference. Further random
// faults tend to hide the damage, because liveness is checked only while the network is healthy, and because the other
// replicas repair a damaged one.

import type { NodeId } from '../../../engine/process.ts'
import { Trace, type TraceMessage } from '../../../engine/trace.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import { split } from '../../../kit/chaos/partitions.ts'
import type { RandomSource } from '../../../kit/chaos/random.ts'
import { estimateHopUs, listNodes } from './cluster.ts'
import { drawLogUniform, drawSome } from './draws.ts'
import { type FinishedRun, type Meter, runMetered, runToHorizon } from './replay.ts'
import { type Candidate, healAt, type Move, NEVER, toSpec, trimMoves } from './schedule.ts'
import type { SearchSpace } from './space.ts'
import { CALM_US } from './tactic.ts'

/** The number of events simulated after the near miss. */
const ENDING_EVENTS = 1200
/** The time that the servers get to elect a leader, as a multiple of `estimateHopUs`. */
const FAILOVER_HOPS = 80
const MINORITY_TRIES = 3

interface NearMiss {
  readonly world: World
  /** The node that handled the event, and the message that led to the event, if any. */
  readonly node: NodeId
  readonly message: TraceMessage | null
}

/**
 * Yields runs that repeat `candidate` until the near miss and then heal its faults. They end in three ways:
 * - Nothing else happens, which exposes a node that never recovers.
 * - The leader crashes and stays down, which exposes a cluster that cannot replace it.
 * - A minority is also cut off until that crash, so that recent writes depend on the node that the rule affected. The
 *   message that caused the near miss is often held until just before the crash, when it is more out of date.
 */
export function* playEndings(
  { sim, faults, startUpUs }: SearchSpace,
  candidate: Candidate,
  nearMissUs: number,
  dice: RandomSource,
  meter: Meter,
): Generator<FinishedRun> {
  if (nearMissUs < startUpUs) return
  const { servers } = listNodes(candidate.place)
  const { world, node, message } = replayNearMiss(candidate, nearMissUs, meter)
  const hopUs = estimateHopUs(world)
  const healUs = nearMissUs + drawLogUniform(dice, hopUs / 4, 2 * hopUs)
  const healed = healAt(trimMoves(candidate.moves, nearMissUs), healUs)
  const play = (added: readonly Move[], untilUs: number): FinishedRun => {
    const ending = { ...candidate, moves: [...healed, ...added].sort((a, b) => a.atUs - b.atUs) }
    const horizon = { untilUs, maxEvents: world.rows + ENDING_EVENTS }
    return { candidate: ending, world: runToHorizon(ending, horizon, meter) }
  }
  yield play([], healUs + CALM_US)
  if (!faults.includes('crash')) return
  const leader = sim.leader(world.nodes) ?? dice.pick(servers)
  yield play([createCrash(leader, healUs)], healUs + CALM_US)
  if (servers.length < 3 || !faults.includes('partition')) return
  const bystanders = servers.filter((id) => id !== leader && id !== node)
  const canHold = message !== null && message.sentUs >= startUpUs && faults.includes('delay')
  for (let i = 0; i < MINORITY_TRIES; i++) {
    const holdUs = canHold && i > 0 ? drawLogUniform(dice, 16 * hopUs, 128 * hopUs) : 0
    const held = holdUs > 0 ? [createHold(message!, nearMissUs + holdUs)] : []
    const crashUs = healUs + holdUs
    const cutUs = Math.max(1, startUpUs, crashUs - drawLogUniform(dice, 4 * hopUs, 32 * hopUs))
    const victims = drawSome(dice, bystanders, Math.floor((servers.length - 1) / 2))
    const command = { kind: 'cut', ...split(victims, servers) } as const
    const cut = { atUs: cutUs, untilUs: crashUs, command, victims }
    yield play([...held, cut, createCrash(leader, crashUs)], crashUs + FAILOVER_HOPS * hopUs)
  }
}

function createCrash(node: NodeId, atUs: number): Move {
  return { atUs, untilUs: NEVER, command: { kind: 'crash', node }, victims: [node] }
}

function createHold({ ref, sentUs }: TraceMessage, untilUs: number): Move {
  return { atUs: sentUs + 1, untilUs, command: { kind: 'message', act: 'hold', message: ref }, victims: [] }
}

function replayNearMiss(candidate: Candidate, us: number, meter: Meter): NearMiss {
  const { everyone } = listNodes(candidate.place)
  const trace = new Trace(everyone)
  const world = createWorld(toSpec(candidate), { trace })
  runMetered(
    world,
    meter,
    () => candidate,
    () => world.advanceTo(us),
  )
  // The effect of a message may become visible only after a sync.
  let row = world.row
  while (trace.kind(row) === 'synced') row = trace.cause(row)
  const message = trace.kind(row) === 'deliver' ? trace.messageAt(trace.message(row)) : null
  return { world, node: everyone[trace.node(world.row)]!, message }
}
