// Reads from an arrow's label which requests take it: reads, writes or both.

import type { Connection } from '../design.ts'
import { type Graph, isActive, type Part } from './graph.ts'
import type { AccessHint, AccessHints } from './routes.ts'

const READS = /\b(?:reads?|get|select|fetch|retrieves?|lookup|search|download)\b/i
const TRACKS = /\b(?:clicks?|track|page ?views?|impressions?)\b/i
const OVERWRITES = /\b(?:overwrite|replace|update|edit)s?\b/i
const UPLOADS = /\b(?:upload|create|add|new)s?\b/i
const CHECKS = /verif|validat|authori[sz]|\bcheck/i
const WRITES =
  /\b(?:write|post|put|set|create|add|insert|upsert|update|overwrite|replace|delete|save|store|upload|persist|append|crud|created|updated|publish|emit|webhook)s?\b/i

function readLabel(label: string): ReturnType<AccessHint> {
  if (TRACKS.test(label)) return 'track'
  if (CHECKS.test(label)) return 'check'
  const accesses = label
    .split(' / ')
    .map((text) => (READS.test(text) === WRITES.test(text) ? undefined : READS.test(text) ? 'read' : 'write'))
  return new Set(accesses).size === 1 ? accesses[0] : undefined
}

export function createHints({ links }: Graph, names: ReadonlyMap<Part, string>): AccessHints {
  const byEnds = new Map(
    links.filter(isActive).map((link) => [`${names.get(link.from)} ${names.get(link.to)}`, link]),
  )
  const textOn = ({ from, to }: Connection) => byEnds.get(`${from} ${to}`)?.label ?? ''
  return {
    labeled: (call) => readLabel(textOn(call)),
    overwrites: (call) => OVERWRITES.test(textOn(call)) && !UPLOADS.test(textOn(call)),
    urlPath: (call) => /(?:^|\s)(\/\S+)/.exec(textOn(call))?.[1],
  }
}
