// Says in one sentence how clients are being served at a moment.

import type { World } from '../../../engine/world.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import { findLongestOutage } from '../../../kit/outcome/outages.ts'
import type { Outage } from '../../../kit/outcome/outcome.ts'
import { describeOutage } from '../../../kit/outcome/text.ts'
import { formatSeconds } from '../../../kit/util/seconds.ts'
import { clientStatusOf } from '../../run/frame/clientStatus.ts'
import { groupStatusesOf } from '../../run/frame/groupStatus.ts'
import type { ClientStatus } from '../../run/frame.ts'
import type { Recording } from '../../run/recording/recording.ts'
import type { Summary } from './picture.ts'

/** A client group counts as idle after sending nothing for this many consecutive time slots. */
const GROUP_IDLE_SLOTS = 6
const MIN_HIDDEN_US = 1_000_000

export function describeClientsNow(
  recording: Recording,
  world: World,
  outages: readonly Outage[],
): Summary['now'] {
  // In manual mode, clients wait for the user.
  return world.isManual ? null : describeClients(listClients(recording, world), world, outages)
}

export function describeClients(
  clients: readonly ClientStatus[],
  world: Pick<World, 'faults'>,
  outages: readonly Outage[],
): Summary['now'] {
  if (clients.length === 0) return null
  const ongoing = findLongestOutage(outages.filter(({ isOngoing }) => isOngoing))
  const trouble =
    describeOngoing(ongoing, clients) ?? describeTrouble(clients) ?? describeUncertainty(clients, world)
  if (trouble !== null) return { text: trouble, isOver: false }
  const longest = findLongestOutage(outages)
  if (longest === undefined) return { text: 'Requests are succeeding', isOver: true }
  const hasLater = outages.some(({ atMs }) => atMs > longest.atMs + longest.durationMs)
  return {
    text: `${describeOutage(longest, hasLater ? 'Longest outage' : 'Outage')}, now over`,
    isOver: true,
  }
}

/** Null if the clients have been without any answer for about as long, which says more. */
function describeOngoing(outage: Outage | undefined, clients: readonly ClientStatus[]): string | null {
  if (outage === undefined) return null
  const silentUs = Math.max(0, ...clients.map((each) => each.outage?.durationUs ?? 0))
  return outage.durationMs * 1000 - silentUs < MIN_HIDDEN_US ? null : `${describeOutage(outage)} so far`
}

function listClients(
  { place: { sim, scenario }, timeline }: Recording,
  world: World,
): readonly ClientStatus[] {
  const nodes = scenario.topology
    .filter(({ process }) => !sim.servers.includes(process))
    .map(({ id }) => ({ id, glyph: 'client' as const }))
  return (
    groupStatusesOf(sim, world, timeline.samples) ??
    clientStatusOf(sim, world, nodes, sim.wrong(world.truth, world.violations))
  )
}

function describeTrouble(clients: readonly ClientStatus[]): string | null {
  const stuck = clients.filter(({ outage }) => outage !== null)
  if (stuck.length > 0) {
    // The shortest duration is true of all of them.
    const duration = formatSeconds(Math.min(...stuck.map(({ outage }) => outage!.durationUs)))
    const whose = stuck.length === clients.length ? '' : ` of ${listNodes(stuck.map(({ name }) => name))}`
    return `No request${whose} has succeeded for ${duration}`
  }
  const failed = clients.find(({ failure }) => failure !== null)
  if (failed) return `${failed.name}: ${failed.failure}`
  const wrong = clients.find(({ wrongAnswer }) => wrongAnswer !== null)
  if (wrong === undefined) return null
  if (wrong.wrongAnswer === 'stale') return `${wrong.name}’s latest read was stale`
  const isLost = wrong.wrongAnswer === 'lost' || wrong.wrongAnswer === 'dropped'
  return `${wrong.name}’s latest ${isLost ? 'write was lost' : 'reply was wrong'}`
}

function describeUncertainty(
  clients: readonly ClientStatus[],
  { faults }: Pick<World, 'faults'>,
): string | null {
  const isIdle = ({ slots, isGroup }: ClientStatus) =>
    slots.slice(isGroup ? -GROUP_IDLE_SLOTS : 0).every((slot) => slot === 'idle')
  if (clients.every(isIdle)) return 'No recent requests'
  // Replies to earlier requests say nothing about the system that a fault has changed.
  const isServed = faults.every(({ sinceUs }) =>
    clients.some(({ isGroup, servedUs = -1 }) => isGroup || servedUs >= sinceUs),
  )
  if (!isServed) return 'No new request has succeeded yet'
  const waiting = clients.filter(({ slots }) => slots.at(-1) === 'waiting').map(({ name }) => name)
  return waiting.length === 0 ? null : `No reply yet for ${listNodes(waiting)}`
}
