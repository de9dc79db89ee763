// The `x` parameter of a link: user interventions, edits to the scenario's interventions, other branches, a custom
// story, a design, its canvas, source code and a long topology line, as deflated JSON in base64url. The decoded content is not
// validated here.

import type { Json } from '../../engine/json.ts'
import type { RunDocument } from '../document.ts'
import { type LinkBranchTree, packBranchTree } from './branchTree.ts'
import { fromBase64Url, packJson, parseJsonBytes, unpackJson } from './codec.ts'
import { packInterventions } from './pack.ts'

interface Payload {
  readonly planned: unknown
  readonly added: readonly unknown[]
  readonly disabled: unknown
  readonly family: unknown
  readonly own: Readonly<
    Partial<
      Record<'line' | 'design' | 'startDesign' | 'canvas' | 'code' | 'story' | 'handout' | 'puzzle', unknown>
    >
  >
}

export const NO_PAYLOAD: Payload = { planned: {}, added: [], disabled: [], family: null, own: {} }

/**
 * Topology text longer than this goes into the compressed payload. Such text would be unreadable in a URL, where
 * percent-encoding turns each symbol into three characters.
 */
const MAX_READABLE_LINE_LENGTH = 200

/** The payload fields added in link versions 5, 7 and 9, or null if the document needs none of them. */
export function ownPartOf({
  line = '',
  design,
  startDesign,
  canvas,
  code,
  story,
  handout,
  puzzle,
}: RunDocument): Payload['own'] | null {
  const own = {
    ...(line.length > MAX_READABLE_LINE_LENGTH && { line }),
    ...(design && { design }),
    ...(startDesign && { startDesign }),
    ...(canvas && { canvas }),
    ...(code && { code }),
    ...(story && { story }),
    ...(handout && { handout }),
    ...(puzzle && { puzzle }),
  }
  return Object.keys(own).length === 0 ? null : own
}

/** Returns the values to encode in a link's payload, or null if the run needs no payload. */
export function payloadOf(document: RunDocument, family: LinkBranchTree | null): readonly Json[] | null {
  const { added, planned, disabled } = document
  const parts: Json[] = [packInterventions(added), planned, disabled]
  const own = ownPartOf(document)
  if (own !== null) return [...parts, family && packBranchTree(family, document), own as Json]
  if (family !== null) return [...parts, packBranchTree(family, document)]
  const last = parts.findLastIndex((part) => Object.keys(part as object).length > 0)
  return last < 0 ? null : parts.slice(0, last + 1)
}

/**
 * Encodes the payload as "z" plus deflated bytes. Older links from browsers without compression use "j" plus plain
 * bytes.
 */
export async function writePayload(payload: readonly Json[]): Promise<string> {
  return `z${await packJson(payload)}`
}

/** Returns null if the payload cannot be decoded. */
export async function readPayload(text: string | null): Promise<Payload | null> {
  if (text === null) return NO_PAYLOAD
  const value = await decodePayloadText(text)
  return Array.isArray(value) && Array.isArray(value[0])
    ? readParts(value as [unknown[], ...unknown[]])
    : null
}

/** Fills in defaults for the trailing parts, which older links omit. */
function readParts([added, planned = {}, disabled = [], family = null, own]: [
  unknown[],
  ...unknown[],
]): Payload {
  return { added, planned, disabled, family, own: own ?? {} }
}

async function decodePayloadText(text: string): Promise<unknown> {
  if (text[0] === 'z') return unpackJson(text.slice(1))
  return text[0] === 'j' ? parseJsonBytes(fromBase64Url(text.slice(1))) : null
}
