// Raft's key events and status, for "What happened".

import {
  type AccountHooks,
  type AccountView,
  canTalk,
  haltedStatusOf,
  isCut,
  listNodes,
  type NodeId,
  pluralize,
  type Status,
  safe,
  strandedClients,
  stuck,
} from '../../src/kit/index.ts'
import { isBarred, isQuorum, majorityOf } from './protocol/configuration.ts'
import type { RaftSystem, ServerView } from './system.ts'
import { isDiskFull, latestConfiguration, leadersIn, serversIn } from './view/members.ts'

type View = AccountView<RaftSystem>

const OPERATOR_ORDERS = ['transfer', 'add', 'learner', 'promote', 'replace', 'remove', 'change', 'register']

export const account: AccountHooks<RaftSystem> = {
  events: {
    candidate: true,
    preCandidate: true,
    standsLater: true,
    timeoutIgnored: true,
    voteRefused: ({ why }) => why === 'logTermBehind' || why === 'logShorter',
    voteGranted: ({ why }) => why !== 'free',
    elected: ({ term }) => String(term),
    steppedDown: true,
    truncated: true,
    conflictKept: true,
    tidied: true,
    barred: true,
    sessionLost: true,
    diskFull: true,
    snapshotInstalled: true,
    timeoutNowSent: true,
    transferAbandoned: true,
    configurationReverted: true,
    operatorDone: true,
    operatorFailed: true,
  },
  status,
  role: (node, view) => (leadersIn(view)[0]?.id === node ? 'the leader' : null),
  isCommand: ({ name }) => OPERATOR_ORDERS.includes(name),
}

function status(view: View): Status | null {
  const { broken = {} } = view
  const servers = serversIn(view.nodes)
  const members = latestConfiguration(servers)
  const { voters } = members
  const able = servers.filter(({ disk, plan }) => !isBarred(disk, { plan, broken })).map(({ id }) => id)
  const reaches = (from: NodeId) => (id: NodeId) => able.includes(id) && canTalk(view, from, id)
  const hubs = able.filter((id) => isQuorum(members, reaches(id), broken))
  if (hubs.length === 0) {
    const running = voters.filter((id) => able.includes(id) && haltedStatusOf(view, id) === null).length
    const reason =
      running < majorityOf(voters, broken) ? countAvailable(running, voters) : 'No node reaches a majority'
    return stuck(`${reason}, so nothing can commit`)
  }
  const full = servers.filter((each) => voters.includes(each.id) && isDiskFull(each)).map(({ id }) => id)
  if (!hubs.some((hub) => isQuorum(members, (id) => reaches(hub)(id) && !full.includes(id), broken)))
    return stuck(`With no disk space on ${listNodes(full)}, no majority can store a new write`)
  const [leader] = leadersIn(view)
  if (leader !== undefined && !hubs.includes(leader.id) && blocksElections(view, leader, hubs))
    return stuck(`${leader.id} cannot hear a majority, but its heartbeats prevent an election`)
  const stranded = strandedClients(view, hubs, 'the majority')
  const obstacle = stranded ?? describeDisruption(view, leader, hubs)
  if (obstacle !== null || leader === undefined || !hubs.includes(leader.id)) return obstacle
  const reached = voters.filter(reaches(leader.id)).length
  return reached === voters.length
    ? null
    : safe(`${leader.id} leads with ${reached} of ${voters.length} voters, which is enough to commit`)
}

/** A server that hears no leader raises its term until it does, and a higher term deposes any leader (dissertation §9.6). */
function describeDisruption(
  view: View,
  leader: ServerView | undefined,
  hubs: readonly NodeId[],
): Status | null {
  const { deposal, ledTerm } = view.truth
  if (deposal === null) return null
  const { by, term } = deposal
  const isHeard =
    haltedStatusOf(view, by) === null &&
    hubs.some((id) => id !== by && !isCut(view, by, id) && haltedStatusOf(view, id) === null)
  const isDeaf = !hubs.includes(by) || (leader !== undefined && isCut(view, leader.id, by))
  if (isHeard && isDeaf) return stuck(`${by} hears no leader, so it keeps forcing elections`)
  return ledTerm > term ? null : stuck(`${by} has deposed the leader ${deposal.leader} with its higher term`)
}

function countAvailable(running: number, voters: readonly NodeId[]): string {
  return `${running === 0 ? 'None' : `Only ${running}`} of ${pluralize(voters.length, 'voter')} ${running > 1 ? 'are' : 'is'} available`
}

/** True if the leader's heartbeats keep resetting the election timer of every node that could replace the leader. */
function blocksElections(view: View, { id, disk, paused }: ServerView, hubs: readonly NodeId[]): boolean {
  const followers = serversIn(view.nodes).filter((each) => hubs.includes(each.id))
  const follows = (each: ServerView) =>
    each.memory?.leader === id && each.disk.currentTerm === disk.currentTerm && !isCut(view, id, each.id)
  return !paused && followers.every(follows) && followers.some((each) => isCut(view, each.id, id))
}
