// Says why a fault was harmless. The system may know the reason; otherwise the engine's counts show what the fault did.

import type { ActiveFault, Command, FaultImpact, Links } from '../../../engine/intervention.ts'
import type { World } from '../../../engine/world.ts'
import { faultsDuring } from '../../../kit/account/faultHistory.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { impactCountText } from '../../run/words/titles.ts'
import type { Action } from './actions.ts'
import type { FindingLog } from './findings.ts'
import type { System } from './requestWatch.ts'

/** Describes each active fault, by its id. An empty description withdraws an earlier one that no longer holds. */
export function describeEffects(system: System, world: World): ReadonlyMap<string, string> {
  return new Map(
    world.faults.map((fault) => [
      fault.id,
      system.words.tolerance?.(fault, world) ?? describeEffect(system, world, fault) ?? '',
    ]),
  )
}

/** Returns the latest description of an action's fault, up to `row` and `us`. */
export function findEffect(
  { ticks }: FindingLog,
  action: Action,
  row: number,
  us: number,
): string | undefined {
  if (action.interventions.length > 1) return undefined
  return ticks
    .between(action.atUs, Math.min(action.untilUs, us))
    .findLast((tick) => tick.row <= row && tick.effects?.has(action.id))
    ?.effects?.get(action.id)
}

function describeEffect({ sim }: System, world: World, { id, command, sinceUs }: ActiveFault): string | null {
  // The engine credits a lost message to one fault only, so the count says nothing if faults overlap.
  if ('links' in command && isOverlapped(world, id, command.links, sinceUs)) return null
  if (command.kind !== 'crash' && command.kind !== 'pause')
    return describeImpact(command, world.faultImpacts[id]!, world.nowUs)
  if (sim.servers.includes(world.nodes[world.indexOf[command.node]!]!.process)) return null
  return `${command.node} sent no new requests while it was ${command.kind === 'crash' ? 'down' : 'paused'}.`
}

function isOverlapped(world: World, id: string, links: Links, sinceUs: number): boolean {
  const own = new Set(links === 'all' ? [] : links.map(String))
  return faultsDuring(world, sinceUs, world.nowUs).faults.some(
    ({ id: other, command }) =>
      other !== id &&
      'links' in command &&
      (command.links === 'all' || command.links.some((link) => own.has(String(link)))),
  )
}

function describeImpact(command: Command, { messages, readings }: FaultImpact, nowUs: number): string | null {
  switch (command.kind) {
    case 'lyingDisk':
      return `An ignored fsync can lose data only when ${command.node} crashes.`
    case 'clock':
      return readings === undefined && command.driftPpm === 0
        ? `${command.node} never read its wall clock. Its timeouts use the monotonic clock, which did not jump.`
        : null
  }
  if (!('links' in command)) return null
  return messages === 0 && !('probability' in command)
    ? 'No message was sent over the affected links.'
    : `Direct effect on the network: ${impactCountText(command, 'messages', messages)} by ${milliseconds(nowUs)} ms.`
}
