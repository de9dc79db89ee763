// Paxos-specific text for "What happened".

import {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  canTalk,
  describeAbsent,
  dropsOnlyReplies,
  faultsDuring,
  formatThousands,
  haltedStatusOf,
  hasFault,
  hasLatencyBetween,
  isCut,
  isSlow,
  listNodes,
  majoritySize,
  type NodeId,
  nodesRunning,
  type Operation,
  pluralize,
  safe,
  strandedClients,
  stuck,
  unavailabilityReason,
} from '../../src/kit/index.ts'
import {
  describeCandidacy,
  describePreemption,
  describeSurvivingValue,
  explainLeaderTimeout,
} from './account/ballots.ts'
import { acceptorsOf, describeUnnoticedChoice, explainHarm, fate, resolution } from './account/registers.ts'
import { describeRestart } from './account/restarts.ts'
import { quorumSize } from './protocol/proposer.ts'
import type { System } from './system.ts'
import { describeLeaderRole } from './view/whyNot.ts'

type View = AccountView<System>

/**
 * Proposers are reported as duelling after this many rejections. One or two rejections are normal whenever writers
 * compete.
 */
const MIN_DUEL_REJECTIONS = 4
/** Without backoff, nothing but chance ends a duel. */
const MIN_DUEL_REJECTIONS_WITHOUT_BACKOFF = 3

export const account: AccountWords<System> = {
  events: {
    retries: ({ proposer, next }, node, view) =>
      next !== proposer && canTalk(view, node, next) && countReached(view, next) >= quorumOf(view)
        ? {
            topic: `left ${proposer}`,
            text: `${node} timed out on ${proposer} and retried at ${next}`,
            ...explainSilence(view, node, proposer),
          }
        : null,
    forwards({ leader }, node, view) {
      if (canTalk(view, node, leader)) return null
      const isOneWay = !haltedStatusOf(view, leader) && dropsOnlyReplies(view, node, leader)
      const target = isOneWay ? `${leader}, whose replies were blocked` : describeAbsent(view, [leader])
      return { text: `${node} forwarded a proposal to ${describeLeaderRole(view, leader)}, ${target}` }
    },
    leaderTimedOut: ({ leader }, node, view) => ({
      ...explainLeaderTimeout(view, node, leader),
      text: `${node} timed out after waiting ${formatThousands(Math.round(view.settings.leaderTimeoutUs / 1000))} ms for the leader${describeCandidacy(view, node)}`,
      repeats: (count) =>
        count === 1
          ? `Later, ${node} timed out on a write that it had forwarded to ${leader}${describeCandidacy(view, node)}`
          : `Forwarded writes timed out ${count} more times, last at ${node}. Unless it is already a candidate, the proposer then starts a higher ballot, which preempts the leader’s`,
      isRepeatImportant: true,
    }),
    elected: ({ ballot }, node, view) => ({
      // A healthy run has the first election too, which must not hide a takeover.
      topic: ballot === 1 ? 'firstElected' : 'elected',
      text: `${node} became the leader with ballot ${ballot}`,
      repeats: (count) =>
        count === 1
          ? `${node} was elected next, with ballot ${ballot}`
          : `A leader was elected ${pluralize(count, 'more time')}, most recently ${node} with ballot ${ballot}`,
      isRepeatImportant: true,
      ...explainRivalry(view, node),
    }),
    preempted: describePreemption,
    // Report an adopted value only if its original proposer is unreachable. Adopting the value of a reachable
    // competitor, or one that a client has already seen, is routine.
    adopts({ key, value, earlier }, node, view) {
      const rescue = describeSurvivingValue(view, node, key, value)
      if (rescue !== null) return rescue
      const proposers = idsOf(view, 'proposer')
      const owner = proposers[(earlier - 1) % proposers.length]!
      if (canTalk(view, node, owner) || view.broken?.sharesBallots) return null
      if (view.history.some((each) => each.key === key && each.result === value)) return null
      return { text: `${node} adopted ${key}=${value}, which ${owner} had proposed` }
    },
    // A declined write is routine when clients compete, so it is reported only if a later, fast write overtook a slow one.
    declined({ key, value, wanted }, node, { history, nowUs, settings, truth }) {
      const write = history.findLast(
        (each) => each.client === node && each.key === key && each.value === wanted,
      )
      if (write === undefined || nowUs - write.invokedUs < settings.clientTimeoutUs / 2) return null
      const winner = history.find((each) => each.key === key && each.value === value)
      if (winner === undefined || winner.invokedUs <= write.invokedUs) return null
      if ((winner.completedUs ?? nowUs) - winner.invokedUs >= settings.clientTimeoutUs / 2) return null
      if (truth.registers[key]?.chosen.length !== 1) return null
      return {
        text: `${node}’s write ${key}=${wanted} was declined: ${key}=${value} was chosen first, and a register can be written only once`,
        repeats: (count) => `${pluralize(count, 'more slow write')} lost to a competing value`,
      }
    },
    knows: ({ key, value }, node, view) =>
      countReached(view, node) < quorumOf(view)
        ? {
            text: `${node} answered without a quorum, because it already knew that ${key}=${value} was chosen`,
          }
        : null,
    truth: describeUnnoticedChoice,
    recovered: (_, node, view) => describeRestart(node, view),
  },
  conditions: (view) => [...conditions(view), ...findUnsyncedLosses(view)],
  role: (node, view) => (findLeader(view) === node ? 'the leader' : null),
  reply,
  fate,
  tolerance,
  resolution,
  explainHarm,
  contactOf: ({ client }, { nodes }) =>
    nodesRunning(nodes, 'client').find(({ id }) => id === client)?.memory?.proposer,
  harms: { conflicts: (n) => `Two different values were chosen for ${pluralize(n, 'register')}` },
}

/** Explains why leadership is unstable if the old leader is cut off from the new one, but not from the acceptors. */
function explainRivalry(view: View, leader: NodeId): { readonly mechanism: string } | null {
  const rival = nodesRunning(view.nodes, 'proposer').find(
    ({ id, memory }) =>
      memory?.term && !canTalk(view, id, leader) && countReached(view, id) >= quorumOf(view),
  )
  if (rival === undefined) return null
  return {
    mechanism: `${rival.id} still reached a quorum too, so each could take leadership from the other whenever a forwarded write timed out.`,
  }
}

function tolerance({ command, sinceUs }: View['faults'][number], view: View): string | null {
  if (command.kind === 'clock' && !command.driftPpm)
    return 'Paxos orders proposals by ballot number, not by the wall clock.'
  if (command.kind !== 'slow' && command.kind !== 'slowDisk') return null
  const acceptors = idsOf(view, 'acceptor')
  const isOnlyFault = faultsDuring(view, sinceUs, view.nowUs).faults.length === 1
  return isOnlyFault && acceptors.includes(command.node) && acceptors.length > quorumOf(view)
    ? `The other acceptors formed a quorum without waiting for ${command.node}.`
    : null
}

function idsOf({ nodes }: View, process: 'proposer' | 'acceptor'): readonly NodeId[] {
  return nodesRunning(nodes, process).map(({ id }) => id)
}

function quorumOf(view: View): number {
  return quorumSize(idsOf(view, 'acceptor').length, view.broken ?? {})
}

function countReached(view: View, proposer: NodeId): number {
  return idsOf(view, 'acceptor').filter((id) => canTalk(view, proposer, id)).length
}

function findLeader(view: View): NodeId | undefined {
  if (!view.settings.stableLeader) return undefined
  const leaders = nodesRunning(view.nodes, 'proposer').filter(({ memory }) => memory?.term)
  return leaders.sort((a, b) => b.memory!.term!.ballot - a.memory!.term!.ballot)[0]?.id
}

function canAllForward(view: View, proposers: readonly NodeId[]): boolean {
  const leader = findLeader(view)
  return leader !== undefined && proposers.length > 1 && proposers.every((id) => canTalk(view, id, leader))
}

function conditions(view: View): readonly Condition[] {
  const [proposers, acceptors] = [idsOf(view, 'proposer'), idsOf(view, 'acceptor')]
  const needed = quorumOf(view)
  const able = proposers.filter((id) => countReached(view, id) >= needed)
  if (able.length === 0) return [stuck('noMajority', describeOutage(view, needed))]
  const stranded = strandedClients(view, able, 'a proposer with a majority')
  const reached = Math.min(...able.map((id) => countReached(view, id)))
  const others = proposers.filter((id) => !able.includes(id))
  const reason =
    reached < acceptors.length
      ? `${reached} of ${pluralize(acceptors.length, 'acceptor')} still ${reached === 1 ? '[forms|formed]' : '[form|formed]'} a ${reached < majoritySize(acceptors.length) ? 'quorum' : 'majority'}`
      : others.length > 0
        ? `${listNodes(able)} [can|could] propose without ${listNodes(others)}`
        : `Every proposer [reaches|reached] every acceptor${canAllForward(view, proposers) ? ' and the leader' : ''}`
  return [
    ...stranded,
    ...findDuel(view, able),
    ...findOldLeaders(view, able),
    ...findMinorityProposers(view, others),
    ...findSlowQuorum(view, able),
    safe(reason),
  ]
}

function findOldLeaders(view: View, able: readonly NodeId[]): readonly Condition[] {
  const leader = findLeader(view)
  return nodesRunning(view.nodes, 'proposer')
    .filter(
      ({ id, memory, paused }) =>
        leader !== undefined && id !== leader && memory?.term && !paused && !able.includes(id),
    )
    .map(({ id }) => ({
      topic: `old leader ${id}`,
      tone: 'event',
      text: `${id} still believed it was the leader, but had no quorum`,
      mechanism:
        'A replaced leader finds out only when it hears of the higher ballot, which may not be until its next proposal.',
    }))
}

/** A proposer that reaches no acceptor is simply cut off, which its action already says. */
function findMinorityProposers(view: View, unable: readonly NodeId[]): readonly Condition[] {
  return unable.flatMap((id): Condition[] => {
    const reached = countReached(view, id)
    const text = `${id} could reach only ${reached} of ${idsOf(view, 'acceptor').length} acceptors, too few to finish a ballot`
    return reached === 0 ? [] : [{ topic: `minority ${id}`, tone: 'event', text }]
  })
}

function findUnsyncedLosses({ nodes, truth, broken }: View): readonly Condition[] {
  if (truth.hasLostState || broken?.skipsFsync) return []
  return nodesRunning(nodes, 'acceptor').flatMap(({ id, up, disk }): Condition[] => {
    const lost = up ? undefined : truth.written[id]?.[disk.log.length]
    if (lost === undefined) return []
    const record =
      lost.value === null ? `promise for ballot ${lost.ballot}` : `acceptance of ${lost.key}=${lost.value}`
    return [
      {
        topic: `unsynced ${id}`,
        tone: 'event',
        text: `${id} lost its unsynced ${record}, which it had not yet acknowledged`,
      },
    ]
  })
}

/** Reports slow acceptors if no proposer can form a quorum without one of them. */
function findSlowQuorum(view: View, able: readonly NodeId[]): readonly Condition[] {
  const acceptors = idsOf(view, 'acceptor').filter((id) => able.some((from) => canTalk(view, from, id)))
  const waitsForFsync = (id: NodeId) => !view.broken?.skipsFsync && !hasFault(view, 'lyingDisk', id)
  const slow = acceptors.filter(
    (id) =>
      isSlow(view, id) ||
      able.every((from) => hasLatencyBetween(view, from, id)) ||
      (waitsForFsync(id) && hasFault(view, 'slowDisk', id)),
  )
  if (acceptors.length - slow.length >= quorumOf(view)) return []
  const awaited =
    slow.length === 1
      ? `the slow acceptor, ${slow[0]}`
      : `at least one of the slow acceptors, ${listNodes(slow)}`
  const absent = idsOf(view, 'acceptor').filter((id) => !acceptors.includes(id))
  const subject = absent.length === 0 ? 'Every quorum' : `Without ${listNodes(absent)}, every quorum`
  return [{ topic: 'slowQuorum', tone: 'event', text: `${subject} [has|had] to wait for ${awaited}` }]
}

function describeOutage(view: View, needed: number): string {
  const isRunning = (id: NodeId) => haltedStatusOf(view, id) === null
  const acceptors = idsOf(view, 'acceptor')
  const running = acceptors.filter(isRunning).length
  const proposers = idsOf(view, 'proposer').filter(isRunning)
  const isReached = (id: NodeId) => proposers.some((from) => canTalk(view, from, id))
  const hasUnreached = proposers.length > 0 && !acceptors.filter(isRunning).every(isReached)
  // A proposal that an acceptor accepted before its crash can still be chosen.
  const result = 'so no new proposal [can|could] be chosen'
  if (running === 0) return `No acceptor [is|was] available, ${result}`
  if (running < needed && !hasUnreached)
    return `Only ${running} of ${pluralize(acceptors.length, 'acceptor')} ${running > 1 ? '[are|were]' : '[is|was]'} available, ${result}`
  if (proposers.length === 0) return `No proposer [is|was] running, ${result}`
  // An acceptor whose replies are lost still accepts proposals, so a value can be chosen unnoticed.
  const isHeard = proposers.some(
    (from) => acceptors.filter((id) => isRunning(id) && !isCut(view, from, id)).length >= needed,
  )
  return isHeard
    ? 'No proposer [can|could] hear from a majority of the acceptors, so none [can|could] finish a ballot'
    : `No proposer [can|could] reach a majority of the acceptors, ${result}`
}

function findDuel({ nodes, settings }: View, able: readonly NodeId[]): readonly Condition[] {
  const losing = nodesRunning(nodes, 'proposer')
    .filter(({ id }) => able.includes(id))
    .flatMap(({ id, memory }) => Object.values(memory!.attempts).map((attempt) => ({ id, ...attempt })))
    .filter(
      ({ rejections }) =>
        rejections >= (settings.backoffUs > 0 ? MIN_DUEL_REJECTIONS : MIN_DUEL_REJECTIONS_WITHOUT_BACKOFF),
    )
  const rivals = losing.filter(({ key }) => key === losing[0]!.key).map(({ id }) => id)
  if (rivals.length < 2) return []
  const text = `${listNodes(rivals)} [keep|kept] preempting each other’s ballots for ${losing[0]!.key} (livelock)`
  const mechanism =
    'Backoff is off, so each rejected proposer at once began a higher ballot. A backoff helps only if it is about as long as a ballot takes.'
  return [{ ...stuck('duel', text), ...(settings.backoffUs === 0 && { mechanism }) }]
}

/** Explains an answer from a proposer that had no quorum at any point of the request, as a clause. */
function explainLocalAnswer({ client, invokedUs }: Operation, view: View): string | null {
  const proposer = nodesRunning(view.nodes, 'client').find(({ id }) => id === client)?.memory?.proposer
  const throughout = { ...view, faults: view.faults.filter(({ sinceUs }) => sinceUs <= invokedUs) }
  const mayHaveRetried = view.nowUs - invokedUs >= view.settings.clientTimeoutUs
  const helpers = view.settings.stableLeader || mayHaveRetried ? idsOf(view, 'proposer') : [proposer!]
  if (helpers.some((id) => countReached(throughout, id) >= quorumOf(view))) return null
  return 'the proposer already knew the chosen value, so it needed no quorum'
}

function reply(operation: Operation, view: View): string | null {
  const { f, client, key, outcome, result } = operation
  if (result === null) return null
  const shortcut = explainLocalAnswer(operation, view)
  if (f !== 'write') return shortcut && `${client} got ${key}=${result} (${shortcut})`
  if (outcome !== 'ok' && shortcut) return `Declined: ${key}=${result} had been chosen (${shortcut})`
  const first = view.truth.registers[key]?.chosen[0]
  if (outcome === 'ok' && first !== undefined && first !== result)
    return `Chosen, although ${key}=${first} had already been chosen`
  if (first !== undefined && first !== result)
    return `Declined in favor of ${key}=${result}, although ${key}=${first} had been chosen first, which violates agreement`
  const acceptors = nodesRunning(view.nodes, 'acceptor')
  const lacking = acceptors
    .filter(({ disk }) => !disk.log.findLast((record) => record.key === key && record.value === result))
    .map(({ id }) => id)
  if (outcome !== 'ok')
    return `Declined: ${key}=${result} had been chosen${describeMemory(operation, lacking, view)}`
  return describeVoters(key, Number(result), lacking, view)
}

/** An acceptor that has lost its record since then still counts, because its vote did. */
function describeVoters(key: string, value: number, lacking: readonly NodeId[], view: View): string {
  const acceptors = idsOf(view, 'acceptor')
  const voters = acceptors.filter((id) => !lacking.includes(id) || acceptorsOf(key, value, view).includes(id))
  const absent = acceptors.filter(
    (id) => !voters.includes(id) && !idsOf(view, 'proposer').some((from) => canTalk(view, from, id)),
  )
  if (absent.length > 0) return `Chosen by ${listNodes(voters)}, without ${listNodes(absent)}`
  const crashed = voters.filter((id) => hasFault(view, 'crash', id))
  const earlier = crashed.length > 0 ? `, ${listNodes(crashed)} before crashing` : ''
  return `Chosen: ${voters.length} of ${pluralize(acceptors.length, 'acceptor')} accepted it${earlier}`
}

/** A suffix for a value that no acceptor can have reported while the request was open. Empty if one can have. */
function describeMemory({ invokedUs }: Operation, lacking: readonly NodeId[], view: View): string {
  const holders = idsOf(view, 'acceptor').filter((id) => !lacking.includes(id))
  const lasting = { faults: view.faults.filter(({ sinceUs }) => sinceUs <= invokedUs) }
  if (holders.some((id) => idsOf(view, 'proposer').some((from) => canTalk(lasting, from, id)))) return ''
  return `, which the proposer remembered although no ${holders.length > 0 ? 'reachable ' : ''}acceptor did`
}

/** The fault that cost a client its reply may have ended before the timeout. */
function explainSilence(view: View, client: NodeId, proposer: NodeId): Partial<AccountEvent> {
  const past = faultsDuring(view, view.nowUs - view.settings.clientTimeoutUs, view.nowUs)
  const fault = past.faults.find((each) => !canTalk({ faults: [each] }, client, proposer))
  if (fault === undefined) return {}
  const verb = view.faults.some(({ id }) => id === fault.id) ? 'was' : 'had been'
  return {
    fault: fault.id,
    mechanism: `${proposer} ${verb} ${unavailabilityReason({ faults: [fault] }, proposer, client)}.`,
  }
}
