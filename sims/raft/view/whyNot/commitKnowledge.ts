// Explains why a server does not know that an entry is committed. A follower finds out from the leader's next message
// (§5.3). A new leader finds out by committing an entry of its own term (§5.4.2, §8).

import {
  type Fact,
  haltText,
  isDisconnected,
  isMessageInFlight,
  type Message,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import { isMember } from '../../protocol/configuration.ts'
import type { AppendEntries } from '../../protocol/messages.ts'
import { latestLog } from '../members.ts'
import { hasEntry, type Scene, type Server } from './scene.ts'

export function commitKnowledgeQuestions(scene: Scene): readonly WhyNotQuestion[] {
  const index = scene.committed.length
  const { configuration } = latestLog(scene.servers)
  const members = scene.servers.filter(
    ({ id, standing }) => isMember(configuration, id) && standing !== 'barred',
  )
  return members.flatMap((server) => {
    const { id, memory } = server
    if (memory === null || memory.commitIndex >= index) return []
    return [
      {
        id: `heard ${id} ${index}`,
        ask: `Why doesn’t ${id} know that entry ${index} is committed?`,
        about: { node: id, index },
        answer:
          memory.role === 'leader'
            ? answerForLeader(scene, server, index)
            : answerForFollower(scene, server, index),
      },
    ]
  })
}

/** §8: a new leader has every committed entry, but does not yet know which entries are committed. */
function answerForLeader(
  { leader, view, committed }: Scene,
  server: Server,
  index: number,
): WhyNotQuestion['answer'] {
  const { id } = server
  const term = server.disk.currentTerm
  const entry = committed[index - 1]!.entry
  const has = hasEntry({ committed }, server, index, entry.term)
  const isDeposed = leader !== null && leader.id !== id
  return {
    say: isDeposed
      ? `${leader.id} committed it in a later term, and ${id} still believes that it leads term ${term}`
      : `${id} learns which entries are committed only when one of its own term ${term} is`,
    facts: [
      { holds: has, text: `${id} ${has ? 'has' : 'does not have'} entry ${index}` },
      {
        holds: !isDeposed,
        text: isDeposed ? `${leader.id} leads term ${leader.disk.currentTerm}` : `${id} leads term ${term}`,
      },
      ...(isDeposed && isDisconnected(view, id, leader.id)
        ? [{ holds: false, text: `${id} is cut off from ${leader.id}` }]
        : []),
    ],
    rule: isDeposed ? '§5.1' : '§5.4.2, §8',
  }
}

function answerForFollower(
  { leader, view, committed }: Scene,
  server: Server,
  index: number,
): WhyNotQuestion['answer'] {
  const { id } = server
  const has = hasEntry({ committed }, server, index, committed[index - 1]!.entry.term)
  const facts: Fact[] = [{ holds: has, text: `${id} ${has ? 'has' : 'does not have'} entry ${index}` }]
  const halt = haltText(view, id)
  if (halt !== null) facts.push({ holds: false, text: `${id} ${halt}` })
  if (leader === null) {
    facts.push({ holds: false, text: 'There is no leader' })
    return {
      say: 'Followers learn from the leader what is committed, and there is no leader',
      facts,
      rule: '§5.3',
    }
  }
  const knows = leader.memory.commitIndex >= index
  facts.push({
    holds: knows,
    text: knows
      ? `${leader.id} knows that it is committed`
      : `${leader.id} does not know yet that it is committed`,
  })
  if (isDisconnected(view, leader.id, id))
    facts.push({ holds: false, text: `${id} is cut off from ${leader.id}` })
  if (leader.memory.progress[id]?.mode === 'snapshot')
    facts.push({
      holds: false,
      text: `${leader.id} has discarded entries that ${id} needs, and sends its snapshot`,
    })
  if (server.isFull) facts.push({ holds: false, text: `${id}’s disk is full` })
  const isTold = isMessageInFlight(view, leader.id, id, (message) => tellsCommit(message, index))
  if (isTold) facts.push({ holds: true, text: `A message from ${leader.id} that says so is on the way` })
  return {
    say: has
      ? `${id} has entry ${index}, but has not heard yet that it is committed`
      : `${id} does not have entry ${index} yet, and commits only entries of its own log`,
    facts,
    rule: '§5.3',
  }
}

function tellsCommit(message: Message, index: number): boolean {
  return message.type === 'AppendEntries' && (message as unknown as AppendEntries).leaderCommit >= index
}
