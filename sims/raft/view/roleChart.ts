// Figure 4 as data: the server roles and the transitions between them. The chart is drawn beside the run with the
// current roles highlighted. Tests check every role change against the chart.

import type { ChartPicture, Settings } from '../../../src/kit/index.ts'
import { isVoter } from '../protocol/configuration.ts'
import type { Role } from '../protocol/state.ts'
import type { NodeView, ServerView } from '../system.ts'
import { hasDynamicMembership } from './members.ts'

/** `down` is not a role in the paper. It stands for a crashed server, which restarts as a follower. */
export type ChartRole = Role | 'down'

/**
 * In the protocol, learners and spares are followers that never start an election. The chart gives them a separate
 * state.
 */
type ChartState = ChartRole | 'nonVoter'

export interface RoleTransition<End = ChartRole> {
  readonly from: End
  readonly to: End
  readonly event: string
  /**
   * The arrow's label, or null to hide the arrow. Crash arrows are hidden, because an arrow from every state adds no
   * information.
   */
  readonly label: string | null
  /** If set, the transition's arrow is drawn only in runs where this option applies. */
  readonly only?: 'noPreVote' | 'checkQuorum' | 'transfer'
}

export const ROLE_TRANSITIONS: readonly RoleTransition[] = [
  {
    from: 'follower',
    to: 'candidate',
    event: 'TIMEOUT',
    label: 'times out, starts election',
    only: 'noPreVote',
  },
  { from: 'follower', to: 'preCandidate', event: 'ASK_FIRST', label: 'times out, asks for PreVotes' },
  { from: 'preCandidate', to: 'candidate', event: 'ENCOURAGED', label: 'could win, starts election' },
  { from: 'preCandidate', to: 'follower', event: 'DISCOURAGED', label: 'discovers leader or new term' },
  { from: 'candidate', to: 'leader', event: 'WIN', label: 'receives votes from majority' },
  { from: 'candidate', to: 'follower', event: 'LOSE', label: 'discovers leader or new term' },
  {
    from: 'candidate',
    to: 'candidate',
    event: 'TIMEOUT',
    label: 'times out, new election',
    only: 'noPreVote',
  },
  { from: 'candidate', to: 'preCandidate', event: 'ASK_AGAIN', label: 'times out, asks for PreVotes' },
  { from: 'leader', to: 'follower', event: 'DEPOSED', label: 'discovers higher term' },
  { from: 'leader', to: 'follower', event: 'RESIGN', label: 'loses its quorum', only: 'checkQuorum' },
  { from: 'follower', to: 'candidate', event: 'SUCCEED', label: 'gets TimeoutNow', only: 'transfer' },
  { from: 'down', to: 'follower', event: 'START', label: 'starts up' },
  { from: 'follower', to: 'down', event: 'CRASH', label: null },
  { from: 'preCandidate', to: 'down', event: 'CRASH', label: null },
  { from: 'candidate', to: 'down', event: 'CRASH', label: null },
  { from: 'leader', to: 'down', event: 'CRASH', label: null },
]

export function roleOf(node: ServerView): ChartRole {
  return node.memory === null ? 'down' : node.memory.role
}

const MEMBERSHIP_TRANSITIONS: readonly RoleTransition<ChartState>[] = [
  { from: 'nonVoter', to: 'follower', event: 'PROMOTE', label: 'becomes a voter' },
  { from: 'follower', to: 'nonVoter', event: 'REMOVE', label: 'is no longer a voter' },
  { from: 'leader', to: 'nonVoter', event: 'LEAVE', label: 'commits its own removal' },
]

function chartStateOf(node: ServerView): ChartState {
  const role = roleOf(node)
  return node.memory?.role === 'follower' && !isVoter(node.memory.configuration, node.id) ? 'nonVoter' : role
}

const TITLES: Readonly<Record<ChartState, string>> = {
  nonVoter: 'Non-voter',
  down: 'Down',
  follower: 'Follower',
  preCandidate: 'Pre-candidate',
  candidate: 'Candidate',
  leader: 'Leader',
}

/** The chart with the current roles highlighted. The pre-candidate and down states appear only if they are relevant. */
export function chartOf(
  servers: readonly ServerView[],
  before: NodeView | null,
  settings: Settings,
): ChartPicture {
  const isSeen = (role: ChartRole) => servers.some((node) => roleOf(node) === role)
  const roles: ChartState[] = ['follower', 'candidate', 'leader']
  if (settings.preVote === true || isSeen('preCandidate')) roles.splice(1, 0, 'preCandidate')
  if (hasDynamicMembership(servers)) roles.unshift('nonVoter')
  if (isSeen('down')) roles.push('down')
  const now = before === null ? undefined : servers.find(({ id }) => id === before.id)
  const last = before?.process !== 'server' || now === undefined ? null : transitionBetween(before, now)
  return {
    title: 'Roles (Figure 4)',
    states: roles.map((role) => ({
      id: role,
      title: TITLES[role],
      nodes: servers.filter((node) => chartStateOf(node) === role).map(({ id }) => id),
    })),
    arrows: arrowsBetween(roles, servers, settings).map((arrow) => ({
      ...arrow,
      isLast: last?.from === arrow.from && last.to === arrow.to,
    })),
  }
}

/**
 * The transition that an event caused, or null if there was none. When a candidate starts a new election, that also
 * counts as a transition.
 */
function transitionBetween(
  before: ServerView,
  after: ServerView,
): { readonly from: ChartState; readonly to: ChartState } | null {
  const [from, to] = [chartStateOf(before), chartStateOf(after)]
  const standsAgain = from === 'candidate' && to === from && after.disk.currentTerm > before.disk.currentTerm
  return from === to && !standsAgain ? null : { from, to }
}

/** Builds the chart's arrows. Transitions between the same two states share one arrow. */
function arrowsBetween(roles: readonly ChartState[], servers: readonly ServerView[], settings: Settings) {
  const isOn = {
    noPreVote: settings.preVote !== true,
    checkQuorum: settings.checkQuorum === true,
    transfer: servers.some(({ memory }) => memory?.isSuccessor || memory?.transfer),
  }
  const arrows: { from: ChartState; to: ChartState; label: string }[] = []
  for (const { from, to, label, only } of [...ROLE_TRANSITIONS, ...MEMBERSHIP_TRANSITIONS]) {
    const isDrawn = only === undefined || isOn[only]
    if (label === null || !isDrawn || !roles.includes(from) || !roles.includes(to)) continue
    const same = arrows.find((arrow) => arrow.from === from && arrow.to === to)
    if (same === undefined) arrows.push({ from, to, label })
    else same.label += `, or ${label}`
  }
  return arrows
}
