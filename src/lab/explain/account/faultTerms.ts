// Finds the faults that a system's sentence mentions. Each term is bound to its own kind of fault and its own nodes, so
// "n1 waited for n2, and n1 had a slow disk" cites neither n1's slow link nor n2's slow disk.

import type { Command, CommandKind, Links } from '../../../engine/intervention.ts'
import { hasLinkBetween } from '../../../kit/explain/delivery.ts'

interface Mention {
  /** The nodes that the term describes. Empty if it refers to them indirectly, as in "which was down". */
  readonly subjects: readonly string[]
  /** Both ends of the link, if the term names them. */
  readonly ends: readonly string[]
}

/** The vocabulary for each kind of fault. Where two terms overlap, the one that starts or is listed first applies. */
const TERMS = {
  crash: /crash(ed)?\b|down\b|wiped?\b|restarted empty/,
  pause: /paused?\b/,
  cut: /(cut|blocked|partition|unreachable|(can)?not reach|not receive|replies were dropped)\b/,
  slowDisk: /slow (disk|fsync|to fsync)|disks? (is|was|are|were) slow/,
  latency:
    /slow (link|network)|(links?|network)( (from|between) \S+)?( (to|and) \S+)? (is|was|are|were|had been) slow/,
  slow: /slow(ly)?\b/,
  reorder: /reordering kept/,
  hold: /held on the link/,
  loss: /network (dropped|was dropping)|lost in the network|messages were dropped|lossy|reply was lost/,
  degrade: /(unresponsive|faulty|returned errors|slower|disk (is|was) full|full disk|out of space)\b/,
  clock: /clocks?\b/,
} satisfies Partial<Record<CommandKind, RegExp>>

const KINDS = Object.keys(TERMS) as readonly (keyof typeof TERMS)[]
const ANY_TERM = new RegExp(`\\b(${KINDS.map((kind) => `(?<${kind}>${TERMS[kind].source})`).join('|')})`, 'g')

/** Tells "was down" from "stepped down". The oldest supported Safari has no lookbehind. */
const BEFORE_DOWN = /\b(is|was|are|were|been|still) $/
/** Ends the text before a term: "n1 and n2 were ", "n1 had a " or "n1’s ". */
const SUBJECTS =
  /((?:[\w-]+(?:, | and ))*[\w-]+)(?:’s| (?:itself )?(?:is|was|are|were|ha[sd])(?: a| too| been)?) $/
/** A pronoun or a common noun does not say which node it stands for. */
const INDIRECT =
  /(?:\b(?:[Ii]t|they|them|which|who|that|and|but|both|others)|(?:\b(?:[Tt]he|[Ii]ts|own|whose|an?)|’s)(?: [a-z]+){1,2})$/
const LINK_ENDS = /^(?:slow )?link (?:from|between) ([\w-]+) (?:to|and) ([\w-]+)/
const FAR_END = /^cut off from (?!the |both )([\w-]+)\b(?! and|,|-)/

export function isCited(command: Command, sentence: string): boolean {
  const isSlower = command.kind === 'degrade' && command.plan.slower !== undefined
  const own = [...listMentions(command.kind, sentence), ...(isSlower ? listMentions('slow', sentence) : [])]
  if (own.length === 0) return false
  const words = splitWords(sentence)
  if ('node' in command)
    return own.some(({ subjects }) => (subjects.length > 0 ? subjects : words).includes(command.node))
  return !('links' in command) || own.some((mention) => isOnLinks(mention, command.links, words))
}

/** True if the sentence blames the recovery from a crash, which goes on after the restart. */
export function isAftereffectCited(command: Command, mechanism: string): boolean {
  return mechanism.split(';').some((clause) => clause.includes('after its crash') && isCited(command, clause))
}

function isOnLinks({ subjects, ends }: Mention, links: Links, words: readonly string[]): boolean {
  if (links === 'all' || ends.length > 0) return hasLinkBetween(links, ...ends)
  const candidates = links.filter((link) => subjects.length === 0 || link.some((id) => subjects.includes(id)))
  // If the sentence names two of the fault's nodes, the fault must lie between them.
  const named = new Set(links.flat().filter((id) => words.includes(id)))
  return candidates.some((link) => link.filter((id) => named.has(id)).length === (named.size === 1 ? 1 : 2))
}

function listMentions(kind: CommandKind, sentence: string): readonly Mention[] {
  const terms = [...sentence.matchAll(ANY_TERM)]
    .filter(({ groups }) => groups![kind] !== undefined)
    .filter(({ 0: term, index }) => term !== 'down' || BEFORE_DOWN.test(sentence.slice(0, index)))
  return terms.map(({ index }) => {
    const subjects = findSubjects(sentence.slice(0, index))
    const rest = sentence.slice(index)
    const farEnd = subjects.length > 0 ? FAR_END.exec(rest)?.[1] : undefined
    return {
      subjects,
      ends: farEnd ? [subjects.at(-1)!, farEnd] : (LINK_ENDS.exec(rest)?.slice(1) ?? []),
    }
  })
}

function findSubjects(before: string): readonly string[] {
  const match = SUBJECTS.exec(before)
  if (match === null) return []
  const names = match[1]!
  return INDIRECT.test(before.slice(0, match.index) + names) ? [] : splitWords(names)
}

function splitWords(text: string): readonly string[] {
  return text.split(/[^\w-]+/)
}
