// Recognizes a fault in a sentence that a system wrote.

import type { Command, CommandKind } from '../../../engine/intervention.ts'
import { hasLinkBetween } from '../../../kit/explain/delivery.ts'

/** The terms that the systems' mechanisms use for each kind of fault. */
const TERMS: Partial<Record<CommandKind, RegExp>> = {
  crash: /\b(crash(ed)?|(is|was|are|were) down|wiped?|restarted empty)\b/,
  pause: /\bpaused?\b/,
  cut: /\b(cut|blocked|partition|unreachable|not reach|cannot reach|not receive|replies were dropped)\b/,
  slow: /\bslow/,
  slowDisk: /\bslow/,
  latency: /\bslow/,
  reorder: /reordering kept/,
  hold: /held on the link/,
  loss: /network (dropped|was dropping)|lost in the network|messages were dropped|lossy|reply was lost/,
  degrade: /\b(unresponsive|faulty|returned errors|slower|disk (is|was) full|full disk|out of space)\b/,
  clock: /\bclocks?\b/,
}

/** A clause that says which two nodes a cut separates is not about any other cut of one of them. */
const PAIR = /\b(?!and |but |which )([\w-]+) (?:is|was) cut off from (?!the |both )([\w-]+)\b(?! and|,)/

export function isCited(command: Command, mechanism: string): boolean {
  if (!TERMS[command.kind]?.test(mechanism)) return false
  const words = mechanism.split(/[^\w-]+/)
  if ('node' in command) return words.includes(command.node)
  if (!('links' in command) || command.links === 'all') return true
  const [pair = '', a, b] = PAIR.exec(mechanism) ?? []
  if (command.kind === 'cut' && a !== undefined)
    return hasLinkBetween(command.links, a, b!) || isCited(command, mechanism.replace(pair, ''))
  // If the sentence names two of the fault's nodes, the fault must lie between them.
  const named = new Set(command.links.flat().filter((node) => words.includes(node)))
  return named.size === 1 || command.links.some((link) => link.every((node) => named.has(node)))
}

/** True if the sentence blames the recovery from a crash, which goes on after the restart. */
export function isAftereffectCited(command: Command, mechanism: string): boolean {
  return mechanism.split(';').some((clause) => clause.includes('after its crash') && isCited(command, clause))
}
