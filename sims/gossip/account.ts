// SWIM's text for the "What happened" panel.

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  faultsDuring,
  haltedStatusOf,
  isLossy,
  isSlow,
  listNodes,
  meanRoundTripUs,
  milliseconds,
  type NodeId,
  nodeNamed,
  nodesRunning,
  type Operation,
  pluralize,
  safe,
  strandedClients,
  stuck,
} from '../../src/kit/index.ts'
import {
  describeDeath,
  describeGossip,
  describeRefutation,
  describeSpread,
  explainFalseAlarm,
  findEarlyConvergence,
  isOnSmallerSide,
} from './account/deaths.ts'
import { describeEndedCause, membersIn } from './account/probes.ts'
import { awaitedBy } from './protocol/client.ts'
import type { System } from './system.ts'

type View = AccountView<System>

/** A split after a heal, or a stale cache, is reported only if it lasts this long. */
const NOTABLE_US = 1_000_000

export const account: AccountWords<System> = {
  events: {
    suspects: ({ member }, node, view) =>
      isOnSmallerSide(view, node, member)
        ? null
        : {
            topic: `suspects ${member}`,
            begins: `suspicion ${member}`,
            text: `${node} suspected ${member}`,
            isMinor: true,
            ...blameCrash(view, member),
            ...(view.settings.indirectProbes === 0 &&
              haltedStatusOf(view, member) === null && {
                mechanism: `Indirect probes are off, so one unanswered ping is enough.${describeEndedCause(node, member, view)}`,
              }),
            ...(haltedStatusOf(view, member) === null && {
              repeats: (count) => `${member} was suspected ${pluralize(count, 'more time')}`,
            }),
          },
    declaresDead: describeDeath,
    confirmsDead: describeDeath,
    spreads: describeSpread,
    looksUp(_, client, { truth }) {
      const { registry, previousRegistry } = truth.clients[client]!
      if (previousRegistry === null || previousRegistry === registry) return null
      return {
        topic: `fails over ${client} ${previousRegistry}`,
        text: `${client}’s lookup at ${previousRegistry} had timed out, so it asked ${registry} for the member list instead`,
      }
    },
    ignoresReply: describeLateReply,
    discovers: describeRefresh,
    restarts: (_, node) => ({
      subject: node,
      text: 'restarted with a fresh list, in which every member was alive',
    }),
    refutes: describeRefutation,
    hears: describeGossip,
    ackedIndirectly: ({ member, from }, node, { broken }) =>
      broken?.acksForTarget
        ? { text: `${from} acked ${node}’s indirect probe of ${member} without pinging ${member}` }
        : {
            text: `${node} reached ${member} with an indirect probe through ${from}`,
            repeats: (count) => `${pluralize(count, 'more indirect probe')} succeeded`,
          },
  },
  conditions,
  reply,
  explainHarm,
  tolerance: describeLateAcks,
  resolution({ client, f, invokedUs, completedRow }, view) {
    if (f !== 'request' || completedRow !== view.row) return null
    const { fetchedUs } = nodeNamed(view, client, 'client').memory!
    const hadList = fetchedUs !== null && invokedUs - fetchedUs < view.settings.cacheTtlUs
    return hadList ? null : 'was never sent to an instance, because its lookup timed out'
  },
  harms: {
    misroutedRequests: (n) => `${pluralize(n, 'request')} went to a crashed instance`,
    falsePositives: (n) =>
      `${pluralize(n, 'false positive')}: ${n === 1 ? 'a live member was' : 'live members were'} declared dead`,
  },
}

function describeLateReply(
  { from }: { readonly from: NodeId },
  client: NodeId,
  view: View,
): AccountEvent | null {
  const mayBeCopy = faultsDuring(view, 0, view.nowUs).faults.some(
    ({ command }) => command.kind === 'duplicate',
  )
  if (mayBeCopy || !view.history.some((each) => each.client === client && each.outcome === 'unknown'))
    return null
  return {
    topic: `late reply ${from}`,
    text: `A reply from ${from} reached ${client} after its timeout`,
    mechanism: `A timeout does not cancel a request, so ${from} had still handled it.`,
    isMinor: true,
  }
}

function describeLateAcks({ command }: View['faults'][number], view: View): string | null {
  if (command.kind !== 'latency' || command.latency.kind !== 'constant' || view.faults.length > 1) return null
  const { ackTimeoutUs, periodUs } = view.settings
  const members = membersIn(view)
  const roundTripUs = Math.max(...members.flatMap((a) => members.map((b) => meanRoundTripUs(view, a, b))))
  return ackTimeoutUs < roundTripUs && roundTripUs < periodUs
    ? `A ${milliseconds(roundTripUs)} ms round trip misses the ${milliseconds(ackTimeoutUs)} ms ack timeout, but an ack still counts until the ${milliseconds(periodUs)} ms protocol period ends.`
    : null
}

function explainHarm(topic: string, row: number, view: View): string | null {
  const { truth, broken } = view
  switch (topic) {
    case 'falsePositives':
      return explainFalseAlarm(row, view)
    case 'misroutedRequests':
      return truth.mechanisms.find((each) => each.row === row)?.text ?? null
    case 'completeness':
      return broken?.acksForTarget
        ? 'Helpers acked indirect probes without pinging the crashed member, so those probes never failed.'
        : null
    case 'recovery':
      if (broken?.keepsIncarnation)
        return 'Only a higher incarnation number overrides an accusation, and the accused member never raised its own.'
      return broken?.neverContactsDead
        ? 'Members never contact a member that they list as dead, so they cannot hear its refutation.'
        : null
    case 'newestWins':
      return 'The member applied updates in arrival order, so it went back to a lower incarnation number or an overridden status.'
    default:
      return null
  }
}

/** The faults of a member that keep it from answering probes in time. */
const SILENCING: readonly string[] = ['crash', 'pause', 'slow']

function describeRefresh(
  { from }: { readonly from: NodeId },
  client: NodeId,
  view: View,
): AccountEvent | null {
  const { instances, previous } = view.truth.clients[client]!
  const dropped = previous.filter((id) => !instances.includes(id))
  const added = instances.filter((id) => !previous.includes(id))
  if (previous.length === 0 || dropped.length + added.length === 0) return null
  const change = [
    ...(added.length > 0 ? [`added ${listNodes(added)} back`] : []),
    ...(dropped.length > 0 ? [`stopped using ${listNodes(dropped)}`] : []),
  ].join(', but ')
  const reason = describeMistake(view, from, dropped)
  const isExplicit = view.history.some(({ f, completedRow }) => f === 'lookup' && completedRow === view.row)
  const [member, ...others] = [...dropped, ...added]
  const claimUs = view.truth.members[from]?.sources[member!]?.claim.atUs ?? 0
  const silencer = view.faults.findLast(
    ({ command, sinceUs }) =>
      SILENCING.includes(command.kind) &&
      'node' in command &&
      command.node === dropped[0] &&
      sinceUs < claimUs,
  )
  // A slow member can also rejoin without a repair, so reruns would credit the fault with its return.
  const wasSlow = view.faults.length === 0 && isSlow(faultsDuring(view, view.disturbedUs - 1), member!)
  return {
    topic: change,
    ...(wasSlow && dropped.length === 0 && { isRecovery: true }),
    ...(others.length === 0 && silencer && { fault: silencer.id }),
    ...(others.length === 0 && { continues: `death ${member}` }),
    subject: client,
    ...(isExplicit && {
      mechanism: `The refresh at ${milliseconds(view.nowUs)} ms came from an explicit lookup.`,
    }),
    text: `refreshed its list from ${from} and ${change}${reason}`,
  }
}

/** Returns a clause that names the dropped instances that are running and did not crash, or an empty string. */
function describeMistake(view: View, registry: NodeId, dropped: readonly NodeId[]): string {
  const wasDown = (id: NodeId): boolean => {
    const claimUs = view.truth.members[registry]?.sources[id]?.claim.atUs ?? view.nowUs
    return haltedStatusOf(faultsDuring(view, claimUs - view.settings.periodUs, view.nowUs), id) === 'down'
  }
  const running = dropped.filter((id) => haltedStatusOf(view, id) === null && !wasDown(id))
  if (running.length === 0) return ''
  return running.length === dropped.length
    ? `, which ${registry} wrongly listed as dead`
    : `; ${registry} wrongly listed ${listNodes(running)} as dead`
}

/** Reports running members that stay listed as dead because no correction spreads. */
function findLastingDeaths(view: View, running: readonly NodeId[]): readonly Condition[] {
  const members = nodesRunning(view.nodes, 'member')
  const accuses = (a: NodeId, b: NodeId) =>
    members.find(({ id }) => id === a)!.memory?.members[b]?.status === 'dead'
  const accused = running.filter((id) => running.some((other) => accuses(other, id)))
  if (accused.length === 0) return []
  if (view.broken?.keepsIncarnation && accused.length === running.length)
    return [
      stuck(
        'allDead',
        'Every running member [is|was] listed as dead by another, and none [can|could] rejoin',
      ),
    ]
  if (isLossy(view) || view.faults.some(({ command }) => command.kind !== 'crash')) return []
  const side = running.filter((id) => !accuses(running[0]!, id))
  const rest = running.filter((id) => !side.includes(id))
  const isSplit = rest.length > 0 && side.every((a) => rest.every((b) => accuses(a, b) && accuses(b, a)))
  const isRejoining = running.some((id) => (view.truth.members[id]?.changedUs[id] ?? 0) > view.disturbedUs)
  const isLasting =
    view.broken?.neverContactsDead || (view.nowUs - view.disturbedUs >= NOTABLE_US && !isRejoining)
  if (isSplit && isLasting) {
    const reason = view.broken?.neverContactsDead
      ? 'the deliberate bug means that members never contact a dead member'
      : 'only a full sync contacts a dead member'
    return [
      stuck(
        'split',
        `${listNodes(rest)} ${rest.length === 1 ? '[is|was]' : '[are|were]'} still split from ${listNodes(side)}, because ${reason}`,
      ),
      ...findOmissions(view, running),
    ]
  }
  return view.broken?.keepsIncarnation
    ? [
        stuck(
          'staysDead',
          `Other members still [list|listed] ${listNodes(accused)} as dead, and with the deliberate bug no refutation can change that`,
        ),
      ]
    : []
}

/** Reports the running members that a client does not use while the cluster is split. */
function findOmissions({ nodes }: View, running: readonly NodeId[]): readonly Condition[] {
  return nodesRunning(nodes, 'client').flatMap(({ id, memory }): Condition[] => {
    if (memory?.fetchedUs == null) return []
    const omitted = running.filter((each) => !memory.instances.includes(each))
    const text = `${id}’s list still [omits|omitted] ${listNodes(omitted)}`
    return omitted.length === 0 ? [] : [{ topic: `omitted ${id}`, tone: 'event', text }]
  })
}

/**
 * Reports clients whose unexpired cache holds an unavailable or slow instance that their registry already lists as dead,
 * or lacks an instance that has rejoined.
 */
function findStaleCaches(view: View): readonly Condition[] {
  const members = nodesRunning(view.nodes, 'member')
  return nodesRunning(view.nodes, 'client').flatMap(({ id, memory }) => {
    if (memory?.fetchedUs == null || memory.fetchedUs + view.settings.cacheTtlUs - view.nowUs < NOTABLE_US)
      return []
    const listed = members.find((each) => each.id === memory.registry)?.memory?.members
    // A client that cannot reach its registry would get its next list from another member.
    const source = [members.find((each) => each.id === memory.registry), ...members].find(
      (each) => each && canTalk(view, id, each.id),
    )
    const name = source?.id === memory.registry ? `its registry, ${memory.registry},` : source?.id
    const stale = memory.instances
      .filter(
        (each) =>
          source?.memory?.members[each]?.status === 'dead' &&
          (!canTalk(view, id, each) || isSlow(view, each)),
      )
      .map(
        (each): Condition => ({
          topic: `cached ${each}`,
          caveat: `${each} was still in ${id}’s cached list, so more requests could fail until the next refresh.`,
          tone: 'event',
          text: `${id} still [has|had] ${each} in its cached list, although ${name} [lists|listed] ${each} as dead (the cache lasts ${milliseconds(view.settings.cacheTtlUs)} ms)`,
        }),
      )
    const missing = membersIn(view).filter(
      (each) => haltedStatusOf(view, each) === null && !memory.instances.includes(each),
    )
    const text = `${id}’s cached list [has|had] not expired yet, so it still [omits|omitted] ${listNodes(missing)}`
    return missing.every((each) => listed?.[each]?.status !== 'alive')
      ? stale
      : [...stale, { topic: `uncached ${id} ${missing}`, tone: 'event' as const, text }]
  })
}

/** Reports crashed members that pass for alive because helpers ack on their behalf. */
function findMaskedCrashes(view: View, running: readonly NodeId[]): readonly Condition[] {
  if (!view.broken?.acksForTarget || view.settings.indirectProbes === 0 || running.length < 2) return []
  if (view.nowUs - view.disturbedUs < NOTABLE_US) return []
  const observers = nodesRunning(view.nodes, 'member').filter(({ id }) => running.includes(id))
  return membersIn(view)
    .filter((id) => haltedStatusOf(view, id) === 'down')
    .filter((id) => observers.every(({ memory }) => memory?.members[id]?.status === 'alive'))
    .map((id) => ({
      topic: `masked ${id}`,
      tone: 'event',
      text: `Every running member still [lists|listed] ${id} as alive: helpers ack indirect probes without pinging the target`,
    }))
}

function conditions(view: View): readonly Condition[] {
  const members = membersIn(view)
  const running = members.filter((id) => haltedStatusOf(view, id) === null)
  if (running.length === 0) return [stuck('noMembers', 'No member [is|was] running')]
  const reason = findReason(view, running)
  return [
    ...strandedClients(view, members, 'any member'),
    ...findLastingDeaths(view, running).map((each) => ({ ...each, sparesClients: true })),
    ...findMaskedCrashes(view, running),
    ...findStaleCaches(view),
    ...findEarlyConvergence(view),
    ...(reason === null ? [] : [safe(reason)]),
  ]
}

function findReason(view: View, running: readonly NodeId[]): string | null {
  const halted = membersIn(view).filter((id) => !running.includes(id))
  const kinds = view.faults.map(({ command }) => command.kind)
  if (kinds.length > 0 && kinds.every((kind) => kind === 'slowDisk' || kind === 'lyingDisk'))
    return 'SWIM keeps nothing on disk'
  if (kinds.length > 0 && view.faults.every(({ command }) => command.kind === 'clock' && !command.driftPpm))
    return 'SWIM orders updates by incarnation number, not by the wall clock'
  const clients = nodesRunning(view.nodes, 'client').flatMap(({ memory }) => memory ?? [])
  const isListed = (id: NodeId) => clients.some(({ instances }) => instances.includes(id))
  if (halted.length > 0)
    return clients.length > 0 && !halted.some(isListed)
      ? `No client [lists|listed] ${listNodes(halted)}`
      : null
  const isAgreed = nodesRunning(view.nodes, 'member').every(({ memory }) =>
    running.every((id) => memory!.members[id]!.status === 'alive'),
  )
  if (!isAgreed) return null
  const broken = running.flatMap((a) =>
    running.filter((b) => !canTalk(view, a, b)).map((b) => [a, b] as const),
  )
  if (broken.length === 0) return 'Every member [lists|listed] all the others as alive'
  const hasDetours = broken.every(([a, b]) =>
    running.some((id) => canTalk(view, a, id) && canTalk(view, id, b)),
  )
  return hasDetours && view.settings.indirectProbes > 0
    ? 'Indirect probes [can|could] bypass the faulty link, which [guards|guarded] against false suspicion'
    : null
}

function reply({ id, f, client, outcome, result }: Operation, view: View): string | null {
  const memory = nodesRunning(view.nodes, 'client').find((node) => node.id === client)!.memory!
  // The client may already have started its next queued request, in which case `memory` no longer identifies the node
  // that failed to reply.
  if (outcome !== 'ok')
    return memory.operation === id
      ? `${client} gave up waiting for ${awaitedBy(memory)}`
      : `${client} gave up`
  if (f === 'request') return `${result} served it`
  const halted = memory.instances.filter((each) => haltedStatusOf(view, each) !== null)
  const stale = halted.length === 0 ? '' : `, including ${describeAbsent(view, halted)}`
  const omitted = membersIn(view).filter((each) => !memory.instances.includes(each))
  const without = omitted.length === 0 ? '' : `. ${memory.registry} listed ${listNodes(omitted)} as dead`
  return `${client} got a list of ${pluralize(memory.instances.length, 'instance')}${stale}${without}`
}

/** Another fault can change who suspects a crashed member first, but the crash is why its probe failed. */
function blameCrash({ faults, nowUs, settings }: View, member: NodeId): Pick<AccountEvent, 'fault'> {
  const crash = faults.find(({ command }) => command.kind === 'crash' && command.node === member)
  return crash && crash.sinceUs <= nowUs - settings.periodUs ? { fault: crash.id } : {}
}
