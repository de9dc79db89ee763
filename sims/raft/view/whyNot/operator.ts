// Explains why a membership change or leadership transfer has not completed. Only one change may run at a time, and the
// leader must first commit an entry of its own term (dissertation §4.1). New servers and transfer targets must catch up
// first (§4.2.1, §3.10).

import {
  type Fact,
  haltText,
  isDisconnected,
  joinWithAnd,
  nodesRunning,
  timeUntilTimerText,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import { isJoint, isVoter } from '../../protocol/configuration.ts'
import { lastLogIndex } from '../../protocol/log.ts'
import type { OperatorState } from '../../protocol/operator.ts'
import { hasCommittedInTerm } from '../../protocol/replication.ts'
import type { Transfer } from '../../protocol/state.ts'
import { type Leader, limitingTally, type Scene, talliesOf, unresponsiveReason } from './scene.ts'

type Answer = WhyNotQuestion['answer']

export function operatorQuestions(scene: Scene): readonly WhyNotQuestion[] {
  return [
    ...(scene.leader === null ? [] : leaderSideQuestions(scene, scene.leader)),
    ...clientSideQuestions(scene),
  ]
}

function leaderSideQuestions(scene: Scene, leader: Leader): readonly WhyNotQuestion[] {
  const { change, transfer, configuration, lastChangeIndex, commitIndex } = leader.memory
  const about = { node: leader.id }
  const isChanging = change !== null || isJoint(configuration) || lastChangeIndex > commitIndex
  return [
    isChanging && {
      id: 'change',
      ask: 'Why is the membership change not done?',
      about,
      answer: changeWaits(scene, leader),
    },
    transfer !== null && {
      id: 'transfer',
      ask: `Why has ${transfer.target} not taken over?`,
      about,
      answer: transferWaits(scene, leader, transfer),
    },
  ].filter((question) => question !== false)
}

/** Explains a pending change, testing the conditions in the same order as the leader does. */
function changeWaits(scene: Scene, leader: Leader): Answer {
  const { id, disk, memory } = leader
  const { change, transfer, configuration } = memory
  const waits = (say: string, text: string) => ({
    say,
    facts: [{ holds: false, text }],
    rule: 'dissertation §4.1',
  })
  if (memory.lastChangeIndex > memory.commitIndex) return uncommitted(scene, leader)
  if (!hasCommittedInTerm(leader) && scene.view.broken.changesTooEarly !== true)
    return waits(
      `${id} must first commit an entry of its own term: an earlier leader may have begun another change`,
      `No entry of term ${disk.currentTerm} is committed`,
    )
  if (transfer !== null)
    return waits(
      `${id} appends nothing while it transfers its leadership`,
      `${id} hands over to ${transfer.target}`,
    )
  if (isJoint(configuration) || !change?.catchUp)
    return waits(
      `${id} has not appended the next configuration`,
      `The one of entry ${configuration.index} is committed`,
    )
  const { round, lastIndex } = change.catchUp
  const newcomers = change.goal.voters.filter((each) => !isVoter(configuration, each))
  return {
    say: `${joinWithAnd(newcomers)} must catch up before voting: round ${round} ends at entry ${lastIndex}`,
    facts: newcomers.map((each) => progressFact(scene, leader, each, lastIndex)),
    rule: 'dissertation §4.2.1',
  }
}

function uncommitted(scene: Scene, leader: Leader): Answer {
  const { lastChangeIndex: index, matchIndex, configuration, followers } = leader.memory
  const has = (id: string) => (id === leader.id ? leader.syncedIndex : (matchIndex[id] ?? 0)) >= index
  const { of, needed, holds } = limitingTally(talliesOf(scene, leader, has))
  const why = holds
    ? `it waits for an entry of term ${leader.disk.currentTerm}`
    : `${of} have acknowledged it, and it needs ${needed}`
  return {
    say: `${leader.id} has not committed the configuration of entry ${index}: ${why}`,
    facts: [
      { holds: has(leader.id), text: `It is ${has(leader.id) ? '' : 'not yet '}on ${leader.id}’s disk` },
      ...followers
        .filter((id) => isVoter(configuration, id))
        .map((id) => progressFact(scene, leader, id, index)),
    ],
    rule: isJoint(configuration) ? 'dissertation §4.3' : 'dissertation §4.1',
  }
}

function progressFact(scene: Scene, { id: leader, memory }: Leader, id: string, index: number): Fact {
  const matched = memory.matchIndex[id] ?? 0
  const isInstalling = memory.progress[id]?.mode === 'snapshot'
  const obstacle = obstacleOf(scene, leader, id) ?? (isInstalling ? 'is getting a snapshot' : null)
  const text = `${id} has acknowledged ${matched === 0 ? 'no entry' : `entry ${matched}`}`
  return { holds: matched >= index, text: obstacle === null ? text : `${text}, and ${obstacle}` }
}

function obstacleOf(scene: Scene, from: string, id: string): string | null {
  return (
    unresponsiveReason(scene, id) ?? (isDisconnected(scene.view, from, id) ? `is cut off from ${from}` : null)
  )
}

function transferWaits(scene: Scene, leader: Leader, { target, isSent }: Transfer): Answer {
  const { id } = leader
  const index = lastLogIndex(leader.disk)
  return {
    say: isSent
      ? `${id} has sent TimeoutNow, but ${target} has not won an election yet`
      : `${id} sends TimeoutNow only when ${target} has its whole log, up to entry ${index}`,
    facts: [
      progressFact(scene, leader, target, index),
      {
        holds: false,
        text: `${id} aborts the transfer ${timeUntilTimerText(scene.view, id, 'transfer') ?? 'later'}`,
      },
    ],
    rule: 'dissertation §3.10',
  }
}

/** Builds the "why not" questions for pending admin requests that the leader is not processing. */
function clientSideQuestions(scene: Scene): readonly WhyNotQuestion[] {
  const { view, leader } = scene
  const served = [leader?.memory.change?.client, leader?.memory.transfer?.operator?.client]
  return nodesRunning(view.nodes, 'client').flatMap(({ id, memory }) => {
    const operating: OperatorState | null = memory?.operating ?? null
    if (operating === null || operating.jobs.length === 0 || served.includes(id)) return []
    const { server } = operating
    const why =
      obstacleOf(scene, id, server) ??
      (server === leader?.id ? 'leads, but no result has come back yet' : 'is not the leader')
    const text = `${id} ${haltText(view, id) ?? `waits for its timeout, ${timeUntilTimerText(view, id, 'operator') ?? 'now'}`}`
    const answer = { say: `${id} asked ${server}, which ${why}`, facts: [{ holds: false, text }], rule: null }
    return [
      {
        id: `operator ${id}`,
        ask: `Why is ${id} still waiting for its change?`,
        about: { node: id },
        answer,
      },
    ]
  })
}
