// Describes why a member was declared dead, and how it refuted the accusation.

import * as kit from '../../../src/kit/index.ts'
import type { Claim } from '../observer/claims.ts'
import type { System } from '../system.ts'
import { explainFailedProbe, findFault, isCutFirst, membersIn } from './probes.ts'

type View = kit.AccountView<System>

export function explainFalseAlarm(row: number, view: View): string | null {
  const alarm = view.truth.falseAlarms.find((each) => each.row === row)
  if (alarm === undefined) return null
  const { accuser, member, claim, atUs } = alarm
  const cause = `${accuser} declared ${member} dead because ${(claim && explainFailedProbe(claim, view)) ?? 'a probe got no ack in time'}`
  if (isFlapping(alarm, view))
    return `${member} flapped between dead and alive: after it had rejoined, ${cause}.`
  if (view.settings.suspicionUs === 0)
    return `${cause}. With suspicion off, one failed probe is enough to declare a member dead.`
  const obstacle = claim && explainBlockedRefutation(accuser, claim, atUs, view)
  if (obstacle) return `${cause}. ${obstacle}.`
  const hasRefuted = (view.truth.firstRefutationRows[member] ?? row) < row
  const qualifier = view.broken?.keepsIncarnation && hasRefuted ? ' with a higher incarnation number' : ''
  return `${cause}, and no refutation${qualifier} reached ${accuser} within the suspicion timeout.`
}

/** Names a second fault, which blocked the refutation for at least a round trip before the declaration. */
function explainBlockedRefutation(
  accuser: kit.NodeId,
  claim: Claim,
  untilUs: number,
  view: View,
): string | null {
  const { member } = claim
  const sentUs = claim.atUs - view.settings.periodUs
  if (kit.faultsDuring(view, sentUs, untilUs).faults.length < 2) return null
  const describeAt = (us: number): string | null => {
    if (kit.haltedStatusOf(kit.faultsDuring(view, us), member) === 'paused')
      return `Then ${member} was paused, so it could not refute`
    if (isMuted(view, member, us))
      return `All messages from ${member} were then blocked, so it could not spread a refutation`
    const deaf = [accuser, member].find((id) => isDeaf(view, id, us))
    return deaf
      ? `All messages to ${deaf} were then blocked, so it could not hear ${deaf === member ? 'the accusation' : 'a refutation'}`
      : null
  }
  const obstacle = describeAt(untilUs)
  const isLasting = obstacle === describeAt(untilUs - view.settings.ackTimeoutUs)
  const isUnnamed =
    obstacle !== describeAt(sentUs) || kit.canTalk(kit.faultsDuring(view, claim.atUs), claim.by, member)
  return isLasting && isUnnamed ? obstacle : null
}

/** True if the member was wrongly declared dead before and has rejoined, and no fault has begun since. */
function isFlapping(
  { member, row, atUs, revivedRow }: View['truth']['falseAlarms'][number],
  view: View,
): boolean {
  const previous = view.truth.falseAlarms.findLast((each) => each.member === member && each.row < row)
  if (previous === undefined || revivedRow < previous.row) return false
  return kit.faultsDuring(view, previous.atUs, atUs).faults.every(({ sinceUs }) => sinceUs < previous.atUs)
}

/**
 * Whether a partition separates `node` from `accused`, with `node` on the smaller side. Such a node accuses every
 * member on the other side, so its accusations are merged into one line. Crashes do not change a side's size.
 */
export function isOnSmallerSide(view: View, node: kit.NodeId, accused: kit.NodeId): boolean {
  const countReached = (from: kit.NodeId) =>
    membersIn(view).filter((id) => !kit.isDisconnected(view, from, id)).length
  return isCutFirst(view, node, accused) && countReached(node) < countReached(accused)
}

export function describeDeath(
  { member }: { readonly member: kit.NodeId },
  node: kit.NodeId,
  view: View,
): kit.AccountEvent | null {
  if (isOnSmallerSide(view, node, member)) {
    const side = membersIn(view).find((id) => kit.canTalk(view, node, id)) ?? node
    return {
      topic: `dead across ${side}`,
      subject: member,
      text: `ended up listed as dead ${membersIn(view).some((id) => id !== node && kit.canTalk(view, node, id)) ? `by at least one member on ${side}’s side of the partition` : `by ${node}, which was out of touch with the others`}`,
    }
  }
  if (isKnownCrash(view, node, member)) return null
  const alarms = view.truth.falseAlarms.filter((each) => each.member === member)
  const again =
    alarms.length > 1 && member in view.truth.revivedRows && kit.haltedStatusOf(view, member) !== 'down'
      ? ' again'
      : ''
  const claim = view.truth.members[node]?.sources[member]?.claim
  const isRepeat =
    alarms.length > 0 && alarms.at(-1)!.row < view.row && kit.haltedStatusOf(view, member) !== 'down'
  const cause = isRepeat && claim && explainFailedProbe(claim, view)
  const outdated = describeOutdated(view, node, member)
  const end = outdated.includes('refut')
    ? ` The listing lasts only until the refutation reaches ${node}.`
    : ''
  return {
    topic: `dead ${member}${again}`,
    ...(claim && blameFailedProbe(claim, view)),
    ...(cause && {
      mechanism: `${claim.by === node ? 'It did so' : `It relied on a suspicion that ${claim.by} had raised`} because ${cause}.${end} ${member} had been declared dead elsewhere, so this is not counted as another false positive.`,
    }),
    ...(view.truth.falseAlarms.length > 0 &&
      kit.haltedStatusOf(view, member) === 'down' && {
        mechanism: `That was no false positive: ${member} had crashed.`,
      }),
    begins: `death ${member}`,
    text: `${node} declared ${member} dead${again}${outdated}`,
  }
}

/** Where several faults cause false positives, their rates cannot say which one failed a particular probe. */
function blameFailedProbe(claim: Claim, view: View): Pick<kit.AccountEvent, 'fault'> {
  const { settings } = view
  const [only, ...others] = kit
    .faultsDuring(view, claim.atUs - settings.periodUs, view.nowUs)
    .faults.filter((fault) => findFault(claim, { faults: [fault] }, view) !== null)
  // An indirect probe can fail for yet another reason.
  const isSoleCause = others.length === 0 && settings.indirectProbes === 0
  return isSoleCause && view.faults.some(({ id }) => id === only?.id) ? { fault: only!.id } : {}
}

/** Whether a member that `node` can reach has already detected this crash. */
function isKnownCrash(view: View, node: kit.NodeId, member: kit.NodeId): boolean {
  const crash = view.faults.find(({ command }) => command.kind === 'crash' && command.node === member)
  if (crash === undefined) return false
  return Object.entries(view.truth.members).some(
    ([id, { entries, sources }]) =>
      id !== node &&
      entries[member]!.status === 'dead' &&
      (sources[member]?.claim.atUs ?? 0) >= crash.sinceUs &&
      kit.canTalk(view, node, id),
  )
}

/** Returns a clause if the running member has already refuted the accusation, or its fault has ended. */
function describeOutdated(view: View, accuser: kit.NodeId, member: kit.NodeId): string {
  const { [accuser]: believer, [member]: accused } = view.truth.members
  if (believer === undefined || accused === undefined || !kit.canTalk(view, accuser, member)) return ''
  const source = believer.sources[member]
  if (believer.entries[member]!.incarnation < accused.entries[member]!.incarnation)
    return source?.isHeard
      ? `, based on outdated gossip that ${member} had already refuted`
      : ` before ${member}’s refutation reached it`
  if (source === undefined) return ''
  const past = kit.faultsDuring(view, source.claim.atUs)
  return kit.canTalk(past, source.claim.by, member) || !kit.canTalk(view, source.claim.by, member)
    ? ''
    : `, based on a suspicion from when ${member} was ${kit.haltedStatusOf(past, member) ?? `unreachable from ${source.claim.by}`}`
}

/** Reports that the news of a crash has reached every member, unless some had given the member up before it crashed. */
export function describeSpread(
  { member, count, total }: System['notes']['spreads']['fields'],
  _: kit.NodeId,
  { truth }: View,
): kit.AccountEvent | null {
  const crashUs = truth.latestCrash?.atUs ?? 0
  const isNews = Object.values(truth.members).every(
    ({ sources }) => (sources[member]?.claim.atUs ?? crashUs) >= crashUs,
  )
  return count === total && total > 1 && isNews
    ? { topic: `spread ${member}`, text: `All ${total} remaining members listed ${member} as dead` }
    : null
}

const REJOINED = {
  topic: 'rejoins',
  text: 'rejoined with a higher incarnation number',
  mechanism: 'Other members go on listing a member as dead until its refutation reaches them.',
  isPerSubject: true,
}

export function describeRefutation(
  { status }: { readonly status: string },
  node: kit.NodeId,
  view: View,
): kit.AccountEvent | null {
  const own = { subject: node, isPerSubject: true, continues: `death ${node}` }
  if (view.broken?.keepsIncarnation)
    return view.truth.firstRefutationRows[node] === view.row
      ? { ...own, text: 'tried to refute without a higher incarnation number, which overrides nothing' }
      : null
  if (isMuted(view, node))
    return {
      ...own,
      topic: 'unheard',
      text: 'tried to refute an accusation, but could not send to any other member',
    }
  // A refutation changes nothing for members that it cannot reach.
  const isDead =
    status === 'dead' ||
    Object.entries(view.truth.members).some(
      ([id, { entries }]) => entries[node]!.status === 'dead' && kit.canTalk(view, node, id),
    )
  const alarm = view.truth.falseAlarms.findLast(({ member }) => member === node)
  if (isDead && alarm !== undefined && isFlapping(alarm, view))
    return {
      topic: 'flaps',
      continues: own.continues,
      text: `${node} rejoined after another false positive`,
      repeats: (count) =>
        count === 1
          ? `${node} rejoined once more`
          : `Members kept being declared dead and rejoining, most recently ${node}`,
      isRepeatImportant: true,
    }
  // Answering another member's suspicion changes nothing for a lone member that lists it as dead.
  const deadCount = Object.values(view.truth.members).filter(
    ({ entries }) => entries[node]!.status === 'dead',
  ).length
  if (status === 'dead' || (isDead && deadCount > 1)) return { ...own, ...REJOINED }
  const deaf = kit
    .nodesRunning(view.nodes, 'member')
    .find(
      ({ id, memory }) =>
        memory?.members[node]?.status === 'suspect' &&
        !kit.isCut(view, id, node) &&
        isDeaf(view, id, view.nowUs),
    )
  const mechanism = deaf
    ? `${deaf.id} received no acks, so it suspected healthy members. It could not receive their refutations either.`
    : describeSuspicion(node, view)
  return {
    ...own,
    continues: `suspicion ${node}`,
    text: 'refuted a suspicion',
    ...(mechanism && { mechanism }),
  }
}

function isDeaf(view: View, node: kit.NodeId, atUs: number): boolean {
  const past = kit.faultsDuring(view, atUs)
  return membersIn(view).every((other) => other === node || kit.isCut(past, other, node))
}

/** The suspicion's own line is minor, and may be dropped or listed under another action. */
function describeSuspicion(member: kit.NodeId, view: View): string | undefined {
  const [claim] = Object.values(view.truth.members)
    .flatMap(({ entries, sources }) =>
      entries[member]!.status === 'suspect' ? (sources[member]?.claim ?? []) : [],
    )
    .sort((a, b) => a.atUs - b.atUs)
  if (claim === undefined) return undefined
  const cause = kit.faultsDuring(view, claim.atUs).faults.length === 0 && explainFailedProbe(claim, view)
  return `The refutation at ${kit.milliseconds(view.nowUs)} ms answered a suspicion that ${claim.by} had raised at ${kit.milliseconds(claim.atUs)} ms${cause ? `, because ${cause}` : ''}.`
}

/** Whether every other member has crashed or is behind a link that drops the messages from `node`. */
function isMuted(view: View, node: kit.NodeId, atUs = view.nowUs): boolean {
  const past = kit.faultsDuring(view, atUs)
  return membersIn(view).every(
    (id) => id === node || kit.haltedStatusOf(past, id) === 'down' || kit.isCut(past, node, id),
  )
}

/** Tells how the members reconcile their lists. */
export function describeGossip(
  { member, status }: { readonly member: kit.NodeId; readonly status: string },
  node: kit.NodeId,
  view: View,
): kit.AccountEvent | null {
  const isCleared = view.truth.revivedRows[member] === view.row && !isListedDead(view, member)
  if (!isCalm(view)) return isCleared ? describeClearing(member, node, view) : null
  if (view.truth.convergedRow === view.row)
    return {
      topic: 'converged',
      text: 'All running members listed each other as alive again',
      repeats: () => 'After further accusations, all running members listed each other as alive again',
      isRepeatImportant: true,
      isRecovery: true,
    }
  if (kit.haltedStatusOf(view, member) !== null) return null
  // After a partition, many members are cleared at about the same time, and one line covers them all.
  if (isCleared && isOnlyRecentAlarm(member, view)) return describeClearing(member, node, view)
  if (status === 'dead')
    return {
      topic: 'misled',
      subject: member,
      text: 'still got marked dead by at least one member that heard an earlier accusation through gossip',
    }
  // A member that could not send has refuted already, and only now is it heard.
  const isHeard =
    status === 'alive' && isListedDead(view, member) && isMuted(view, member, view.disturbedUs - 1)
  return isHeard ? { ...REJOINED, subject: member } : null
}

/** A member that has not heard the refutation yet can still act on its own suspicion. */
function describeClearing(member: kit.NodeId, node: kit.NodeId, view: View): kit.AccountEvent {
  const doubters = membersIn(view).filter(
    (id) =>
      view.truth.members[id]?.entries[member]?.status === 'suspect' && kit.haltedStatusOf(view, id) === null,
  )
  return {
    topic: `cleared ${member}`,
    continues: `death ${member}`,
    text: `${member}’s refutation reached ${node}, the last member that listed it as dead`,
    ...(doubters.length > 0 && {
      mechanism: `${kit.listNodes(doubters)} still suspected ${member}, and could yet declare it dead.`,
    }),
    repeats: (count) => `${member} was listed as dead and cleared ${kit.pluralize(count, 'more time')}`,
    // Without suspicion, members flap so often that one line sums it up.
    isRepeatImportant: view.settings.suspicionUs > 0,
  }
}

/** True if the member is the only one that was wrongly declared dead since the last repair. */
function isOnlyRecentAlarm(member: kit.NodeId, { truth, disturbedUs }: View): boolean {
  const recent = truth.falseAlarms.filter(({ atUs }) => atUs >= disturbedUs)
  return recent.length > 0 && recent.every((each) => each.member === member)
}

function isListedDead({ truth }: View, member: kit.NodeId): boolean {
  return Object.values(truth.members).some(({ entries }) => entries[member]!.status === 'dead')
}

/** Reports, when the last such fault ends, that its false positives were corrected while it was still in force. */
export function findEarlyConvergence(view: View): readonly kit.Condition[] {
  const { nowUs, disturbedUs, truth } = view
  const alarm = truth.falseAlarms.at(-1)
  if (nowUs !== disturbedUs || alarm === undefined || !isCalm(view)) return []
  const hasEnded = kit
    .faultsDuring(view, nowUs - 1)
    .faults.some(({ command, sinceUs }) => command.kind !== 'crash' && sinceUs < alarm.atUs)
  const isAccused = Object.values(truth.members).some(({ entries }) =>
    Object.keys(truth.members).some((id) => entries[id]!.status === 'dead'),
  )
  return hasEnded && !isAccused
    ? [{ topic: 'corrected', tone: 'event', text: 'By then, no running member was still listed as dead' }]
    : []
}

function isCalm(view: View): boolean {
  return !kit.isLossy(view) && view.faults.every(({ command }) => command.kind === 'crash')
}
