// Explains why there is no primary: the master is down, or it is waiting for fence replies, a lease to expire or a
// manual promotion, or the chosen replica has not yet copied its log to the others.

import {
  type Fact,
  haltText,
  isDisconnected,
  joinWithAnd,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import { explainBlockedFailover } from '../../diskLoss.ts'
import { candidates, canKeepPrimary, fencedMembers, fenceRepliesNeeded } from '../../protocol/failover.ts'
import type { Configuration } from '../../protocol/messages.ts'
import { isCutOffAt } from '../../replicas.ts'
import type { Scene } from './scene.ts'

type Answer = WhyNotQuestion['answer']

const RULE = 'Lamport, Malkhi and Zhou 2009'

export function noPrimaryQuestions(scene: Scene): readonly WhyNotQuestion[] {
  const { chief } = scene
  if (chief !== null && !isCutOffAt(chief)) return []
  const ask = 'Why is there no primary?'
  return [{ id: 'nobody in charge', ask, about: {}, answer: answerOf(scene) }]
}

function answerOf(scene: Scene): Answer {
  const { master, view } = scene
  if (master === null) return { say: 'There is no failover manager', facts: [], rule: null }
  const halt = haltText(view, master.id)
  if (halt !== null || master.memory === null) {
    const say = `Only the failover manager ${master.id} can promote a primary, and it ${halt ?? 'is down'}`
    return { say, facts: [{ holds: false, text: `${master.id} ${halt ?? 'is down'}` }], rule: RULE }
  }
  const { pending, base } = master.disk
  if (master.memory.change === null && pending !== null) return explainNotReady(scene, pending)
  if (master.memory.change === null) return explainSilentPrimary(scene, base)
  return explainChangeInProgress(scene, base)
}

/** Explains a configuration that is announced but not yet active. */
function explainNotReady(scene: Scene, { members, epoch }: Configuration): Answer {
  const first = members[0]!
  return {
    say:
      members.length === 1
        ? `${first} is chosen for epoch ${epoch} and waits until ${scene.master!.id} activates it`
        : `${first} is chosen for epoch ${epoch}, and must first copy its log to enough of ${joinWithAnd(members)}`,
    facts: members.slice(1).map((id) => reachFact(scene, first, id)),
    rule: RULE,
  }
}

function reachFact({ view }: Scene, from: string, id: string): Fact {
  const halt = haltText(view, id)
  if (halt !== null) return { holds: false, text: `${id} ${halt}` }
  return isDisconnected(view, from, id)
    ? { holds: false, text: `${id} is cut off from ${from}` }
    : { holds: true, text: `${id} can be reached from ${from}` }
}

/** Explains why no failover has started: the master's heartbeat timeout for the current primary has not expired yet. */
function explainSilentPrimary(scene: Scene, base: Configuration | null): Answer {
  const { master, view } = scene
  if (base === null) return { say: 'The failover manager has only just started', facts: [], rule: null }
  const first = base.members[0]!
  const halt = haltText(view, first)
  const why =
    halt ??
    (isDisconnected(view, first, master!.id) ? `is cut off from ${master!.id}` : 'got no answer in time')
  return {
    say: `${first} ${why}, and ${master!.id} replaces it only when its lease must have expired`,
    facts: [{ holds: false, text: `${first} ${why}` }],
    rule: 'Gray and Cheriton 1989',
  }
}

/** Explains a configuration change that is in progress, after the fence has been sent. */
function explainChangeInProgress({ master, view, replicas }: Scene, base: Configuration | null): Answer {
  const change = master!.memory!.change!
  const { fenced } = change
  const members = base?.members ?? replicas.map(({ id }) => id)
  const facts = members.map((id): Fact => {
    const halt = haltText(view, id)
    if (fenced[id] !== undefined)
      return {
        holds: true,
        text: `${id} is fenced, and has ${fenced[id].length} ${fenced[id].length === 1 ? 'entry' : 'entries'}`,
      }
    const why =
      halt ??
      (isDisconnected(view, id, master!.id) ? `is cut off from ${master!.id}` : 'has not responded yet')
    return { holds: false, text: `${id} ${why}` }
  })
  const needed = base === null ? 1 : fenceRepliesNeeded(base)
  const answered = base === null ? Object.keys(fenced).length : fencedMembers(base, fenced).length
  const begun = `${master!.id} begins epoch ${master!.disk.epoch}`
  const dropped = Object.keys(fenced).filter((id) => !members.includes(id))
  for (const id of dropped)
    facts.push({ holds: false, text: `${id} was dropped from the group, so it may lack acknowledged writes` })
  const blocked = explainBlockedFailover(view.nodes)
  if (blocked !== null) return { say: blocked, facts, rule: RULE }
  if (answered < needed && !(base !== null && canKeepPrimary(base, change)))
    return {
      say: `${begun} and has heard from ${answered} of ${needed} replicas: with fewer, a failover could lose a write`,
      facts,
      rule: RULE,
    }
  const eligible = base === null ? Object.keys(fenced) : candidates(base, fenced)
  if (view.settings.failover === 'byHand' && !eligible.includes(members[0]!))
    return { say: `${begun} and waits for you to promote a replica`, facts, rule: null }
  const isShort = base !== null && base.shape === 'star' && answered + dropped.length <= base.acks
  if (isShort)
    return {
      say: `${begun}, but too few replicas are up to acknowledge a write`,
      facts,
      rule: 'Alsberg and Day 1976',
    }
  return {
    say: `${begun} and waits until every older lease must have expired`,
    facts,
    rule: 'Gray and Cheriton 1989',
  }
}
