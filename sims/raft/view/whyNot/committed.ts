// Explains why an entry is not committed. §5.3: a leader commits an entry once it knows that a majority stores it.
// §5.4.2: it counts replicas only for entries of its own term.

import {
  type Fact,
  haltText,
  isCut,
  isDisconnected,
  isMessageInFlight,
  joinWithAnd,
  type Message,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import { isSameEntry } from '../../observer/truth.ts'
import { isVoter } from '../../protocol/configuration.ts'
import { compactedIndex, entryAt, lastLogIndex, termAt } from '../../protocol/log.ts'
import type { AppendEntries, AppendEntriesReply } from '../../protocol/messages.ts'
import { latestLog } from '../members.ts'
import {
  hasEntry,
  type Leader,
  limitingTally,
  neededText,
  type Scene,
  type Server,
  serverOf,
  type Tally,
  talliesOf,
  termOf,
  unresponsiveReason,
} from './scene.ts'

/**
 * Only this many uncommitted entries are explained, oldest first, because later entries are only waiting for the
 * earlier ones.
 */
const MAX_OPEN = 6
/** A list of more servers than this is shown as a count instead of by name. */
const MAX_NAMED = 5

export function commitQuestions(scene: Scene): readonly WhyNotQuestion[] {
  const holder = scene.leader ?? latestLog(scene.servers)
  const questions: WhyNotQuestion[] = []
  const first = scene.committed.length + 1
  for (let index = first; index <= lastLogIndex(holder.disk) && questions.length < MAX_OPEN; index++)
    questions.push(uncommittedEntryQuestion(scene, holder, index))
  return [...questions, ...scene.servers.flatMap((server) => conflictingEntryQuestions(scene, server))]
}

function uncommittedEntryQuestion(scene: Scene, holder: Server, index: number): WhyNotQuestion {
  const term = termAt(holder.disk, index)!
  const { leader } = scene
  return {
    id: `commit ${index}/${term}`,
    ask: `Why is entry ${index} not committed?`,
    about: { node: holder.id, index },
    answer:
      leader === null
        ? answerWithoutLeader(scene, index, term)
        : answerWithLeader(scene, leader, index, term),
  }
}

function copies(scene: Scene, counter: Server, index: number, term: number): readonly Tally[] {
  return talliesOf(scene, counter, (id) => hasEntry(scene, serverOf(scene, id), index, term))
}

function copiesFact(tally: Tally): Fact {
  return { holds: tally.holds, text: `It is on ${tally.of}; ${neededText(tally)}` }
}

function answerWithoutLeader(scene: Scene, index: number, term: number): WhyNotQuestion['answer'] {
  const { servers, view } = scene
  const facts = servers.map((server): Fact => {
    const holds = hasEntry(scene, server, index, term)
    const halt = haltText(view, server.id)
    const text = `${server.id} ${holds ? 'has' : 'does not have'} entry ${index}`
    return { holds, text: halt === null ? text : `${text}, and ${halt}` }
  })
  const { of } = limitingTally(copies(scene, latestLog(servers), index, term))
  return {
    say: `Only a leader commits entries, and there is none; entry ${index} is on ${of}`,
    facts,
    rule: '§5.3',
  }
}

function answerWithLeader(
  scene: Scene,
  leader: Leader,
  index: number,
  term: number,
): WhyNotQuestion['answer'] {
  const stored = copies(scene, leader, index, term)
  const heard = talliesOf(scene, leader, (id) => isCounted(leader, serverOf(scene, id), index))
  const isOwnTerm = term === leader.disk.currentTerm
  const servers = scene.servers.filter(
    (server) => isVoter(leader.configuration, server.id) || hasEntry(scene, server, index, term),
  )
  return {
    say: verdict(scene, leader, { index, term, stored, heard }),
    facts: [
      ...stored.map(copiesFact),
      {
        holds: isOwnTerm,
        text: isOwnTerm
          ? `It is from term ${term}, the current term of ${leader.id}`
          : `It is from term ${term}, but ${leader.id} leads term ${leader.disk.currentTerm}`,
      },
      ...servers.map((server) => copyFact(scene, leader, server, index, term)),
    ],
    rule: limitingTally(heard).holds && !isOwnTerm ? '§5.4.2' : stored.length > 1 ? '§6' : '§5.3',
  }
}

interface Count {
  readonly index: number
  readonly term: number
  /**
   * `stored` counts the voters that actually store the entry. `heard` counts only the copies that the leader knows
   * about.
   */
  readonly stored: readonly Tally[]
  readonly heard: readonly Tally[]
}

function verdict({ view }: Scene, leader: Leader, { index, term, stored, heard }: Count): string {
  const { id } = leader
  const { currentTerm } = leader.disk
  const halt = haltText(view, id)
  if (halt !== null)
    return `${id}, which leads term ${currentTerm}, ${halt} and cannot count the copies of entry ${index}`
  const [has, told] = [limitingTally(stored), limitingTally(heard)]
  if (!has.holds) return `Entry ${index} is on ${has.of}; ${neededText(has)}`
  const own = told.voters.includes(id) ? 1 : 0
  if (!told.holds)
    return `Entry ${index} is on ${stored[heard.indexOf(told)]!.of}, but only ${told.ids.length - own} of the ${told.needed - own} others it needs have told ${id}`
  if (leader.syncedIndex < index) return `Entry ${index} is not on ${id}’s disk yet`
  const who = has.ids.length > MAX_NAMED ? has.of : joinWithAnd(has.ids)
  if (term !== currentTerm && view.broken.commitsOldTerms !== true)
    return `Entry ${index} is on ${who}: a majority, but it is from term ${term} and ${id} leads term ${currentTerm}`
  return `Entry ${index} is on ${who}: a majority; ${id} counts again with the next answer`
}

/** Whether the leader counts this server's copy, according to its matchIndex. */
function isCounted({ id, memory }: Leader, server: Server, index: number): boolean {
  return server.id === id || (memory.matchIndex[server.id] ?? 0) >= index
}

function copyFact(scene: Scene, leader: Leader, server: Server, index: number, term: number): Fact {
  const { id } = server
  if (!isVoter(leader.configuration, id))
    return { holds: false, text: `${id} has it, but is not a voter, so its copy does not count` }
  if (id === leader.id) return { holds: true, text: `${id} has it` }
  const has = hasEntry(scene, server, index, term)
  if (isCounted(leader, server, index))
    return {
      holds: true,
      text: has
        ? `${id} has it, and ${leader.id} knows`
        : `${id} had it, and ${leader.id} still counts its copy`,
    }
  const why = has ? whyUnacknowledged(scene, leader, server, index) : whyMissing(scene, leader, server, index)
  return { holds: false, text: `${id} ${has ? 'has it, but' : 'does not have it:'} ${why}` }
}

function whyUnacknowledged(
  { view }: Scene,
  leader: Leader,
  { id, syncedIndex }: Server,
  index: number,
): string {
  const halt = haltText(view, id)
  if (halt !== null) return `it ${halt}`
  if (syncedIndex < index) return 'its disk has not finished writing it'
  if (isCut(view, id, leader.id)) return `the link to ${leader.id} is down`
  const tells = (message: Message) =>
    message.type === 'AppendEntriesReply' && (message as unknown as AppendEntriesReply).matchIndex >= index
  if (isMessageInFlight(view, id, leader.id, tells)) return 'its reply is in flight'
  return isCut(view, leader.id, id)
    ? `${leader.id} cannot ask it`
    : `${leader.id} does not know; it asks with the next heartbeat`
}

function whyMissing(scene: Scene, leader: Leader, { id, isFull }: Server, index: number): string {
  const { view } = scene
  const halt = unresponsiveReason(scene, id)
  if (halt !== null) return `it ${halt}`
  if (isFull) return 'its disk is full'
  if (leader.syncedIndex < index && !leader.memory.isAheadOfDisk && view.broken.answersBeforeSync !== true)
    return `${leader.id} sends it when its own disk has it`
  if (isDisconnected(view, leader.id, id)) return `it is cut off from ${leader.id}`
  if (isMessageInFlight(view, leader.id, id, (message) => carries(message, index))) return 'it is on the way'
  const { nextIndex, matchIndex, sentIndex, progress } = leader.memory
  if (progress[id]?.mode === 'snapshot') return `${leader.id} first sends it a snapshot`
  if (progress[id]?.mode === 'replicate')
    return nextIndex[id]! > index
      ? `it was sent; ${leader.id} sends it again when ${id} reports the gap`
      : 'the pipeline to it is full'
  if ((matchIndex[id] ?? 0) < (nextIndex[id] ?? 1) - 1)
    return `${leader.id} does not know yet where their logs agree`
  return (sentIndex[id] ?? 0) >= index
    ? `it was sent; ${leader.id} sends it again with the next heartbeat`
    : `${leader.id} first sends the entries before it`
}

function carries(message: Message, index: number): boolean {
  if (message.type !== 'AppendEntries') return false
  const { prevLogIndex, entries } = message as unknown as AppendEntries
  return prevLogIndex < index && index <= prevLogIndex + entries.length
}

/**
 * Finds the first entry in this server's log that the leader lacks, and explains why that entry will be overwritten.
 */
function conflictingEntryQuestions(scene: Scene, server: Server): readonly WhyNotQuestion[] {
  const { leader, committed } = scene
  if (leader === null || leader.id === server.id) return []
  const first = compactedIndex(server.disk) + 1
  const index =
    first + server.disk.log.findIndex((entry, i) => termOf(scene, leader, first + i) !== entry.term)
  const entry = index < first ? undefined : entryAt(server.disk, index)
  const other = committed[index - 1]
  if (entry === undefined || (other !== undefined && isSameEntry(other.entry, entry))) return []
  const { id } = server
  const term = leader.disk.currentTerm
  const say =
    other === undefined
      ? `${leader.id} leads term ${term} without it; ${id} removes it when ${leader.id} sends another entry ${index}`
      : `Another entry ${index}, of term ${other.entry.term}, is committed; ${id} removes its own when ${leader.id} sends that one`
  return [
    {
      id: `rival ${id} ${index}/${entry.term}`,
      ask: `Why is entry ${index} of ${id} not committed?`,
      about: { node: id, index },
      answer: { say, facts: rivalFacts(scene, leader, server, index, entry.term), rule: '§5.3' },
    },
  ]
}

function rivalFacts(
  scene: Scene,
  leader: Leader,
  server: Server,
  index: number,
  term: number,
): readonly Fact[] {
  const theirs = termOf(scene, leader, index)
  const length = lastLogIndex(leader.disk)
  const halt = haltText(scene.view, server.id)
  return [
    ...copies(scene, leader, index, term).map(copiesFact),
    {
      holds: false,
      text:
        theirs === 0
          ? `${leader.id}’s log ends at entry ${length}`
          : `${leader.id}’s entry ${index} is from term ${theirs}, that of ${server.id} from term ${term}`,
    },
    ...(halt === null ? [] : [{ holds: false, text: `${server.id} ${halt}` }]),
    ...(isDisconnected(scene.view, leader.id, server.id)
      ? [{ holds: false, text: `${server.id} is cut off from ${leader.id}` }]
      : []),
  ]
}
