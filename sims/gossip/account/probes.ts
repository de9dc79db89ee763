// Explains why a probe went unanswered.

import * as kit from '../../../src/kit/index.ts'
import type { Claim } from '../observer/claims.ts'
import type { System } from '../system.ts'

type View = kit.AccountView<System>

/** About how many events a busy member handles per protocol period. A slow member that manages them keeps up. */
const EVENTS_PER_PERIOD = 10

export function membersIn({ nodes }: View): readonly kit.NodeId[] {
  return kit.nodesRunning(nodes, 'member').map(({ id }) => id)
}

/** Prefers a fault from the start of the probe's protocol period, because an ack normally arrives early in it. */
export function explainFailedProbe(claim: Claim, view: View): string | null {
  const { periodUs, ackTimeoutUs } = view.settings
  const startUs = claim.atUs - periodUs
  const findUntil = (us: number) => findFault(claim, kit.faultsDuring(view, startUs, us), view)
  const cause = findUntil(startUs + ackTimeoutUs) ?? findUntil(claim.atUs)
  const isRepaired = kit.faultsDuring(view, claim.atUs).faults.length === 0
  return cause && isRepaired ? `${cause} just before the repair` : cause
}

/** A further sentence for a suspicion that is raised only after the repair, and so would look groundless. May be empty. */
export function describeEndedCause(node: kit.NodeId, member: kit.NodeId, view: View): string {
  const claim = view.truth.members[node]?.sources[member]?.claim
  const cause = view.faults.length === 0 && claim?.atUs === view.nowUs && explainFailedProbe(claim, view)
  return cause ? ` This one went unanswered because ${cause}.` : ''
}

/** Names a fault that fails the probe by itself, or else all those that can have contributed. */
export function findFault(
  { by, member }: Claim,
  { faults }: Pick<View, 'faults'>,
  view: View,
): string | null {
  const { settings } = view
  const past = { faults, settings }
  const isDirect = settings.indirectProbes === 0
  const halted = kit.haltedStatusOf(past, member)
  if (halted !== null && !(isDirect && isCutFirst(past, by, member)))
    return `${member} was ${halted} and could not answer probes`
  const blockage = describeBlockage(past, by, member)
  const hasDetour = membersIn(view).some((id) =>
    [by, member].every((end) => !describeBlockage(past, id, end)),
  )
  if (blockage)
    return `${blockage}${isDirect ? ' (indirect probes were off)' : hasDetour ? ' (no indirect probe succeeded either)' : ''}`
  if (kit.haltedStatusOf(past, by) === 'paused') return `${by} was paused during its own probe`
  const link = `link between ${by} and ${member}`
  const roundTripUs = kit.meanRoundTripUs(past, by, member)
  const isLagging = (node: kit.NodeId) =>
    membersIn(view).every((id) => id === node || kit.hasLatencyBetween(past, node, id))
  if (roundTripUs >= settings.periodUs)
    return isLagging(by) && !isLagging(member)
      ? `${by}’s own links were so slow that its probe of ${member} timed out`
      : `a probe timed out on the slow ${link}`
  const slow = faults.flatMap(({ command }) =>
    command.kind === 'slow' && command.serviceUs * EVENTS_PER_PERIOD >= settings.periodUs ? command.node : [],
  )
  const causes = [
    slow.includes(member) && `${member} was slow`,
    slow.includes(by) && `${by} itself was slow`,
    2 * roundTripUs >= settings.periodUs && `the ${link} was slow`,
    kit.isLossy(past, by, member) && 'the network was dropping messages',
    kit.hasLinkFault(past, 'reorder', by, member) && 'reordering was delaying messages',
  ].filter((cause) => cause !== false)
  const failure = slow.includes(member) ? 'probes timed out' : 'a probe failed'
  return causes.length === 0 ? null : `${failure} while ${kit.joinWithAnd(causes)}`
}

function describeBlockage(past: Pick<View, 'faults'>, by: kit.NodeId, member: kit.NodeId): string | null {
  const [dropsProbes, dropsAcks] = [kit.isCut(past, by, member), kit.isCut(past, member, by)]
  if (dropsProbes) return `a ${dropsAcks ? 'cut link' : 'one-way cut'} blocked ${by}’s probes of ${member}`
  if (dropsAcks) return `a one-way cut blocked ${member}’s acks to ${by}`
  return past.faults.some(
    ({ command }) => command.kind === 'hold' && kit.hasLinkBetween(command.links, by, member),
  )
    ? `messages were held on the link between ${by} and ${member}`
    : null
}

/** Whether a partition separates the two members, and did so before any crash or pause of `accused`. */
export function isCutFirst({ faults }: Pick<View, 'faults'>, node: kit.NodeId, accused: kit.NodeId): boolean {
  const halt = faults.findIndex((fault) => kit.haltedStatusOf({ faults: [fault] }, accused) !== null)
  const earlier = { faults: halt < 0 ? faults : faults.slice(0, halt) }
  return kit.isDisconnected(earlier, node, accused)
}
