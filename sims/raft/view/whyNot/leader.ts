// Explains why a server is not the leader, or why there is no leader. §5.2: a follower campaigns after an election
// timeout, and needs votes from a majority. §5.4.1: no server votes for a log that is less up-to-date than its own.

import {
  type Fact,
  haltText,
  isCut,
  isDisconnected,
  isMessageInFlight,
  joinWithAnd,
  timeUntilTimerText,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import { isVoter } from '../../protocol/configuration.ts'
import { lastLogIndex, lastLogTerm } from '../../protocol/log.ts'
import type { Memory } from '../../protocol/state.ts'
import { latestLog } from '../members.ts'
import {
  limitingTally,
  neededText,
  type Scene,
  type Server,
  type Tally,
  talliesOf,
  unresponsiveReason,
} from './scene.ts'

type UpServer = Server & { readonly memory: Memory }
type Answer = WhyNotQuestion['answer']

export function notLeaderQuestions(scene: Scene): readonly WhyNotQuestion[] {
  return scene.servers
    .filter(({ id }) => id !== scene.leader?.id)
    .map((server) => {
      const { id } = server
      const isDeposed = server.memory?.role === 'leader'
      return {
        id: `leader ${id}`,
        ask: isDeposed ? `Why is ${id} no longer the leader?` : `Why is ${id} not the leader?`,
        about: { node: id },
        answer: notLeader(scene, server),
      }
    })
}

function notLeader(scene: Scene, server: Server): Answer {
  const { id, memory } = server
  const halt = haltText(scene.view, id)
  if (memory === null)
    return {
      say: `${id} ${halt ?? 'is down'}: it can neither be a candidate nor vote`,
      facts: [{ holds: false, text: `${id} ${halt ?? 'is down'}` }, ...leaderFacts(scene)],
      rule: null,
    }
  const up = { ...server, memory }
  const answer = byRole(scene, up)
  if (halt === null) return answer
  const paused = { holds: false, text: `${id} ${halt}: messages wait until it continues` }
  return { ...answer, facts: [paused, ...answer.facts] }
}

function byRole(scene: Scene, up: UpServer): Answer {
  switch (up.memory.role) {
    case 'leader':
      return deposed(scene, up)
    case 'follower':
      return up.standing === 'voter' ? follower(scene, up) : nonVoter(scene, up)
    default:
      return candidate(scene, up)
  }
}

function leaderFacts({ leader }: Scene): readonly Fact[] {
  return leader === null ? [] : [{ holds: false, text: `${leader.id} leads term ${leader.disk.currentTerm}` }]
}

/** The explanation for a deposed leader that has not yet learned of the newer term. */
function deposed(scene: Scene, { id, disk }: UpServer): Answer {
  const { leader, view } = scene
  if (leader === null) throw new Error('assertion failed: only another leader deposes one')
  const facts: Fact[] = [
    { holds: false, text: `${id} leads term ${disk.currentTerm}` },
    { holds: false, text: `${leader.id} leads term ${leader.disk.currentTerm}` },
  ]
  if (isCut(view, leader.id, id)) facts.push({ holds: false, text: `${id} is cut off from ${leader.id}` })
  return {
    say: `${leader.id} was elected in the later term ${leader.disk.currentTerm}; ${id} steps down when it hears of that term`,
    facts,
    rule: '§5.1',
  }
}

function nonVoter(scene: Scene, { id, standing, configuration }: UpServer): Answer {
  const isBarred = standing === 'barred'
  const text = isBarred
    ? 'Another server must replace it'
    : `Its configuration has the voters ${joinWithAnd(configuration.voters)}`
  return {
    say: isBarred
      ? `${id} lost its votes and its log with its disk, so it cannot participate under this ID`
      : `${id} is ${standing === 'learner' ? 'a learner' : 'not a member in its own configuration'}, and the leader is chosen among the voters`,
    facts: [...leaderFacts(scene), { holds: false, text }],
    rule: isBarred ? 'dissertation §3.8' : 'dissertation §4.2',
  }
}

function follower(scene: Scene, up: UpServer): Answer {
  const { view } = scene
  const { id, disk, memory } = up
  const due = timeUntilTimerText(view, id, 'election')
  const waits = {
    holds: false,
    text: `Its election timeout expires ${due ?? 'later'}, unless a heartbeat arrives`,
  }
  const facts = [
    ...leaderFacts(scene),
    ...leaderContactFacts(scene, up),
    ...voteGiven(up),
    ...termsLed(scene, up),
    waits,
  ]
  const { leader } = memory
  if (leader !== null)
    return {
      say: `${id} follows ${leader} in term ${disk.currentTerm}, and becomes a candidate only after an election timeout`,
      facts,
      rule: '§5.2',
    }
  return {
    say: `${id} does not know the leader of term ${disk.currentTerm}, but its election timeout has not expired`,
    facts,
    rule: '§5.2',
  }
}

/** Lists facts that show whether the follower still receives messages from its leader. */
function leaderContactFacts({ view, leader }: Scene, { id, memory }: UpServer): readonly Fact[] {
  const heard = memory.leader
  if (heard === null) return []
  const halt = haltText(view, heard)
  if (halt !== null) return [{ holds: true, text: `${heard}, which it follows, ${halt}` }]
  if (isCut(view, heard, id)) return [{ holds: true, text: `It is cut off from ${heard}, which it follows` }]
  if (isCut(view, id, heard))
    return [
      {
        holds: false,
        text: `Its replies are blocked, but ${heard}’s heartbeats still reach it and reset its timer`,
      },
    ]
  return heard === leader?.id ? [{ holds: false, text: `It hears ${heard}` }] : []
}

function voteGiven({ id, disk }: UpServer): readonly Fact[] {
  const { votedFor, currentTerm } = disk
  return votedFor === null || votedFor === id
    ? []
    : [{ holds: false, text: `It voted for ${votedFor} in term ${currentTerm}` }]
}

/**
 * If this server was the most recent leader and stepped down on seeing a higher term, returns a fact that describes the
 * step-down.
 */
function termsLed({ view, servers }: Scene, { id, disk }: UpServer): readonly Fact[] {
  const leaders: Readonly<Record<string, string>> = view.truth.leaders
  const highest = Math.max(...servers.map((server) => server.disk.currentTerm))
  for (let term = highest; term > 0; term--) {
    if (leaders[`t${term}`] === undefined) continue
    const isIts = leaders[`t${term}`] === id && term < disk.currentTerm
    return isIts
      ? [{ holds: false, text: `It led term ${term}, until it heard of term ${disk.currentTerm}` }]
      : []
  }
  return []
}

// Candidates.

function votesOf(scene: Scene, up: UpServer): Tally {
  return limitingTally(talliesOf(scene, up, (id) => up.memory.votes[id] === true))
}

/** A suffix that names the old or new voters in a joint configuration; empty otherwise. */
function voterHalfSuffix({ age }: Tally): string {
  return age === '' ? '' : ` among the ${age}voters`
}

function candidate(scene: Scene, up: UpServer): Answer {
  const { id, disk, memory } = up
  const servers = scene.servers.filter((server) => isVoter(up.configuration, server.id))
  const tally = votesOf(scene, up)
  const [votes, needed] = [tally.ids.length, tally.needed]
  const isPreVote = memory.role === 'preCandidate'
  const term = isPreVote ? disk.currentTerm + 1 : disk.currentTerm
  return {
    say: isPreVote
      ? `${id} first asks who would vote for it in term ${term}: ${votes} of the ${needed} it needs${voterHalfSuffix(tally)} would`
      : `${id} has ${votes} of the ${needed} votes it needs${voterHalfSuffix(tally)} in term ${term}`,
    facts: [...leaderFacts(scene), ...servers.map((voter) => vote(scene, up, voter))],
    rule: isPreVote ? 'dissertation §9.6' : '§5.2, §5.4.1',
  }
}

function vote(scene: Scene, up: UpServer, voter: Server): Fact {
  const { id, memory } = up
  const would = memory.role === 'preCandidate' ? 'would vote' : 'voted'
  if (voter.id === id) return { holds: true, text: `${id} ${would} for itself` }
  const answer = memory.votes[voter.id]
  if (answer === true) return { holds: true, text: `${voter.id} ${would} for ${id}` }
  if (answer === false) return { holds: false, text: `${voter.id} refused${refusal(up, voter)}` }
  return { holds: false, text: `${voter.id} has not answered: ${unanswered(scene, up, voter)}` }
}

/**
 * The reason for a refused vote. The conditions are tested in the order that the voter uses (Figure 2, RequestVote).
 */
function refusal({ id, disk, memory }: UpServer, voter: Server): string {
  const { currentTerm, votedFor } = voter.disk
  if (currentTerm > disk.currentTerm) return `, and is already in term ${currentTerm}`
  if (memory.role === 'preCandidate' && voter.memory?.role === 'leader') return ': it is the leader itself'
  if (memory.role === 'preCandidate' && voter.memory?.leader) return `: it follows ${voter.memory.leader}`
  const isGiven = memory.role === 'candidate' && currentTerm === disk.currentTerm && votedFor !== null
  if (isGiven && votedFor !== id) return `: it voted for ${votedFor}`
  const [theirs, ours] = [lastLogTerm(voter.disk), lastLogTerm(disk)]
  if (theirs > ours) return `: its log ends in term ${theirs}, ${id}’s log in term ${ours}`
  if (theirs === ours && lastLogIndex(voter.disk) > lastLogIndex(disk))
    return `: its log ends at entry ${lastLogIndex(voter.disk)}, ${id}’s log at ${lastLogIndex(disk)}`
  return ''
}

function unanswered(scene: Scene, { id, unsyncedWrites }: UpServer, voter: Server): string {
  const { view } = scene
  const halt = unresponsiveReason(scene, voter.id)
  if (halt !== null) return `it ${halt}`
  if (isDisconnected(view, id, voter.id)) return `it is cut off from ${id}`
  const isVote = ({ type }: { readonly type: string }) => type === 'RequestVote' || type === 'RequestPreVote'
  const isReply = ({ type }: { readonly type: string }) => type.endsWith('VoteReply')
  if (isMessageInFlight(view, voter.id, id, isReply)) return 'its reply is in flight'
  if (isMessageInFlight(view, id, voter.id, isVote)) return 'the request is on the way'
  if (unsyncedWrites > 0) return `${id} first writes its own vote to disk`
  if (voter.unsyncedWrites > 0) return 'it answers when its vote is on disk'
  return `${id} retries ${timeUntilTimerText(view, id, 'retry') ?? 'later'}`
}

// Questions about why there is no leader.

export function noLeaderQuestions(scene: Scene): readonly WhyNotQuestion[] {
  if (scene.leader !== null) return []
  return [{ id: 'no leader', ask: 'Why is there no leader?', about: {}, answer: explainNoLeader(scene) }]
}

function explainNoLeader(scene: Scene): Answer {
  const up = scene.servers.filter(
    (server): server is UpServer => unresponsiveReason(scene, server.id) === null,
  )
  const standing = up.filter(({ memory }) => memory.role !== 'follower')
  const voters = up.filter((server) => server.standing === 'voter')
  const counter = latestLog(voters.length > 0 ? voters : scene.servers)
  const runs = (id: string) => up.some((server) => server.id === id)
  const running = talliesOf(scene, counter, runs)
  const [reach = limitingTally(running)] = voters
    .map(({ id }) =>
      limitingTally(
        talliesOf(scene, counter, (other) => runs(other) && !isDisconnected(scene.view, id, other)),
      ),
    )
    .sort((a, b) => b.ids.length - b.needed - (a.ids.length - a.needed))
  const first = firstTimeout(scene, voters)
  const facts: Fact[] = [
    ...running.map((tally) => ({ holds: tally.holds, text: `${tally.of} run; ${neededText(tally)}` })),
    {
      holds: reach.holds,
      text: `The best connected server reaches ${reach.ids.length}${voterHalfSuffix(reach) || ' of them, itself included'}`,
    },
    ...standing.map((each) => candidateFact(scene, each)),
    ...(standing.length === 0 ? [{ holds: false, text: `There is no candidate${first}` }] : []),
  ]
  return { say: noLeaderText(limitingTally(running), reach, standing, first), facts, rule: '§5.2' }
}

function noLeaderText(running: Tally, reach: Tally, standing: readonly UpServer[], first: string): string {
  if (!running.holds) return `Only ${running.of} run, and a leader needs the votes of ${running.needed}`
  if (!reach.holds)
    return `The partition leaves no server that can reach the ${reach.needed} votes it needs${voterHalfSuffix(reach)}`
  if (standing.length === 0) return `There is no candidate yet${first}`
  const who = joinWithAnd(standing.slice(0, 4).map(({ id }) => id))
  const are = standing.length === 1 ? 'is a candidate' : 'are candidates'
  return `${who} ${are}, and nobody has the ${running.age === '' ? `${running.needed} votes` : 'two majorities'} a leader needs`
}

function candidateFact(scene: Scene, up: UpServer): Fact {
  const { id, disk, memory } = up
  const tally = votesOf(scene, up)
  const refused = tally.voters.filter((voter) => memory.votes[voter] === false).length
  const term = memory.role === 'preCandidate' ? disk.currentTerm + 1 : disk.currentTerm
  const text = `${id} has ${tally.ids.length} of ${tally.needed} votes${voterHalfSuffix(tally)} in term ${term}`
  return { holds: tally.holds, text: refused === 0 ? text : `${text}, and ${refused} refused` }
}

function firstTimeout({ view }: Scene, up: readonly UpServer[]): string {
  const dueUs = (id: string) => view.nodes.find((node) => node.id === id)?.timers.election?.dueUs
  const first = up.reduce<UpServer | null>(
    (best, each) =>
      best === null || (dueUs(each.id) ?? Infinity) < (dueUs(best.id) ?? Infinity) ? each : best,
    null,
  )
  const due = first === null ? null : timeUntilTimerText(view, first.id, 'election')
  return first === null || due === null ? '' : `; ${first.id}’s election timeout expires first, ${due}`
}
