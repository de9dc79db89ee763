// Rewrites the spellings that the frozen reader misreads or refuses into ones that it understands.

import type { Connection } from '../../../../src/design/design.ts'
import { detectFormat } from '../../../../src/design/import/detect.ts'
import { kindOfName } from '../../../../src/design/kindWords.ts'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { MAX_LINE_LENGTH } from '../../../../src/kit/topology/topology.ts'
import { extractStated } from './statedOptions.ts'

const NO_BUDGET = String.raw`\b(?:(?:no|without(?: a)?|unlimited) (?:retry )?budget|retry budget:? (?:off|none))\b`
/** The phrase with what sets it off: its own brackets, or one comma or conjunction. */
const NO_BUDGET_OPTION = new RegExp(
  String.raw` ?\( *${NO_BUDGET} *\)|\[ *${NO_BUDGET} *\]-|${NO_BUDGET} *, *(?=[^()[\]\n]*[)\]])|(?:, *| (?:and |with )?)${NO_BUDGET}`,
  'gi',
)

interface Rewrite {
  readonly apply: (text: string) => string
  readonly change: string
}

const REWRITES: readonly Rewrite[] = [
  {
    apply: (text) =>
      text
        .replace(/\p{Cf}/gu, '')
        .replace(/\p{Zs}/gu, ' ')
        .normalize('NFC'),
    change: 'Unicode was normalized, and invisible characters were dropped.',
  },
  { apply: extractFence, change: 'The text around the code fence was ignored.' },
  { apply: (text) => text.replace(/[“”„]/g, '"'), change: 'Curly quotes are read as straight quotes.' },
  { apply: replaceDecimalCommas, change: 'A comma inside a number is read as a decimal point.' },
  { apply: removePorts, change: 'The number after a colon is read as a port, not as a server count.' },
  {
    apply: (text) =>
      text.replace(/(\w) (?:sharded|partitioned) (?:by|on) (\w+(?: id\b)?)/gi, (all, last, key, at) =>
        isInOptions(text, at) ? all : `${last} (sharded by ${key})`,
      ),
    change: '“Sharded by” is read as sharding by the request’s key.',
  },
]

export interface Rewritten {
  readonly text: string
  readonly changes: readonly string[]
  /** The calls that the text gives no retry budget. The frozen reader has no words for that, so they are removed. */
  readonly unbudgeted: readonly Connection[]
}

/** Applies the rewrites that change how the text is read. Text that is still unreadable is returned as it is. */
export function rewriteText(original: string): Rewritten {
  const unchanged = { text: original, changes: [], unbudgeted: [] }
  if (original.length > MAX_LINE_LENGTH) return unchanged
  const applyAll = (rewrites: readonly Rewrite[]) =>
    rewrites.reduce((text, { apply }) => apply(text), original)
  const toReadable = (rewrites: readonly Rewrite[]) => applyAll(rewrites).replace(NO_BUDGET_OPTION, '')
  const text = toReadable(REWRITES)
  const meaning = text === original ? null : meaningOf(text)
  if (meaning === null) return unchanged
  const needed = REWRITES.reduce((kept, rewrite) => {
    const others = kept.filter((each) => each !== rewrite)
    const without = toReadable(others)
    return without === text || meaningOf(without) === meaning ? others : kept
  }, REWRITES)
  const unbudgeted = findUnbudgeted(applyAll(needed))
  if (unbudgeted === null) return unchanged
  return { text: toReadable(needed), changes: needed.map(({ change }) => change), unbudgeted }
}

/**
 * "No retry budget" applies to the calls that a budget in its place would apply to. Null if a budget cannot stand there,
 * so that the reader reports the phrase.
 */
function findUnbudgeted(text: string): Connection[] | null {
  const [without, withBudget] = [
    text.replace(NO_BUDGET_OPTION, ''),
    text.replace(new RegExp(NO_BUDGET, 'gi'), 'retry budget 0%'),
  ]
  if (without === text) return []
  const [plain, budgeted] = [
    parseDesign(extractStated(without).text),
    parseDesign(extractStated(withBudget).text),
  ]
  if (!plain.ok || !budgeted.ok) return null
  const calls = budgeted.value.design.connections
  const found = plain.value.design.connections.filter(
    ({ options }, i) => options.retryBudget !== calls[i]?.options.retryBudget,
  )
  return found.length > 0 ? found : null
}

function meaningOf(text: string): string | null {
  const { text: readable, stated } = extractStated(text)
  const parsed = parseDesign(readable)
  return parsed.ok ? JSON.stringify([parsed.value.design, [...stated]]) : null
}

function extractFence(text: string): string {
  const parts = text.split(/^ *```.*$/m)
  return parts.length === 3 && detectFormat(parts[1]!) === 'mermaid' ? parts[1]!.trim() : text
}

/** After any other word the comma separates two options, as in "queue size 10,5ms". */
const BEFORE_DECIMAL = String.raw`(?:[([|~]|\D,|\b(?:timeout|ttl|latency|time|lag|backoff|rate|ratio|budget|every|with|at)[:=]?|, ) ?`
const DECIMAL_COMMA = new RegExp(
  String.raw`(${BEFORE_DECIMAL})(\d{1,3}),(\d{1,6})(?= ?(%|[µum]?s\b|sec|min|[km]\b|/s|req|[rq]ps))`,
  'gi',
)

function replaceDecimalCommas(text: string): string {
  return text.replace(DECIMAL_COMMA, (all, before: string, whole: string, fraction: string, unit: string) => {
    const isThousands = fraction.length === 3 && unit !== '%'
    // "api (3,20ms)" is three servers: nobody writes 3.2 with a trailing zero.
    const isList = /[1-9]0+$/.test(fraction) && !/\w/.test(before) && Number(whole) < 50
    return whole !== '0' && (isThousands || isList) ? all : `${before}${whole}.${fraction}`
  })
}

const HOST_AND_PORT =
  /(\p{L}[\p{L}\p{N}_-]{0,40}):(80|443|\d{4,5})(?= *(?:$|[-=→>;()[\]"<&+*×]|,(?!\d)|x ?\d))/gmu

function removePorts(text: string): string {
  const hosts = [...text.matchAll(HOST_AND_PORT)]
  const isSliced = /\bslice\b/i.test(text)
  return text.replace(HOST_AND_PORT, (all, host: string, port: string, at: number) => {
    const isCount = kindOfName(host) === 'users' || (isSliced && port.endsWith('00'))
    if (isCount || isInOptions(text, at)) return all
    // "api:8080" and "api:8081" are two components.
    return hosts.some((other) => other[1] === host && other[2] !== port) ? `${host}-${port}` : host
  })
}

/** In Mermaid, a bracket that follows an id directly holds the label instead of options. */
function isInOptions(text: string, at: number): boolean {
  const opening = detectFormat(text) === 'mermaid' ? / \([^()]*$/ : /(?:\w ?[([{]|-\[)[^()[\]{}]*$/
  return opening.test(text.slice(0, at))
}
