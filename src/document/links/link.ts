// Reads and writes links that restore a run, such as `#/raft/two-leaders?seed=7&dice=2&t=3400ms`. Changed settings and
// rules are human-readable. User interventions and other branches are packed and compressed in the `x` parameter. This
// module works in browsers and in Node, and never throws. Links from every earlier version remain readable, and the
// test data has sample links.

import { type DiceVersion, LATEST_DICE } from '../../engine/dice.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { readSetting, readTimeUs } from '../../kit/system/worldSpec.ts'
import { type Grammar, LATEST_GRAMMAR } from '../../kit/topology/grammar.ts'
import { quoted, summarizeProblems } from '../../kit/util/result.ts'
import {
  type DocumentReadResult,
  defaultPlace,
  findPlace,
  loadGrammarsFor,
  type Place,
  type RunDocument,
  readDocument,
  scenarioOf,
  stockDocument,
  stockSeed,
  unknownScenario,
  unreadableResult,
  versionOf,
  withoutPlayhead,
} from '../document.ts'
import { MAX_RUN_TIME_US } from '../schema.ts'
import { findSeedProblem } from '../seed.ts'
import { type LinkBranchTree, listDifferences, unpackBranchTree } from './branchTree.ts'
import { readDraft, writeDraft } from './draft.ts'
import { readMarks } from './marks.ts'
import { isPackedBySides, unpackInterventions } from './pack.ts'
import { normalizePastedText } from './pasted.ts'
import { NO_PAYLOAD, ownPartOf, payloadOf, readPayload, writePayload } from './payload.ts'
import { readSavedRun } from './savedRun.ts'

/**
 * The query parameters of a link, and the link version that introduced them:
 * - Version 2 added `see`, `w`, and branches in `x`.
 * - Version 3 added `dice`. Earlier links use random stream version 1.
 * - Version 4 added `line`.
 * - Version 5 added stories, handouts, long topology lines and the two-sided form of cuts, all in `x`.
 * - Version 6 added `grammar`.
 * - Version 7 added a design, its canvas and source code, all in `x`.
 * - Version 8 has version 4 designs.
 * - Version 9 added manual mode, puzzles and live changes of a design, all in `x`.
 * - Version 10 has version 5 designs.
 * `v` is omitted if a link uses none of `see`, `w`, branches or the features of version 4 and later.
 */
const KEYS = ['line', 'grammar', 'seed', 'dice', 'set', 'off', 'on', 't', 'e', 'see', 'f', 'w', 'x', 'v']
const VERSION = 10

/** The result of reading a link. `family` holds the other branches, if the link has any. */
export interface LinkReadResult extends DocumentReadResult {
  readonly family?: LinkBranchTree
  /** Set if the link has lost its compressed part, or its design, cluster or code. A newer link is never damaged. */
  readonly isDamaged?: true
}

/** Optional data that a link carries in addition to the run. */
export interface LinkExtras {
  readonly family?: LinkBranchTree | null
  /** UI state, such as "tab:feed", written as `see` parameters. */
  readonly see?: readonly string[]
}

/** Returns the URL fragment for a run, including the `#`. */
export async function writeLink(
  document: RunDocument,
  sims: readonly Sim[],
  { family = null, see: view = [] }: LinkExtras = {},
): Promise<string> {
  const see = document.draft === undefined ? view : [...view, await writeDraft(document.draft)]
  const { scenario } = scenarioOf(sims, document)
  const query: [string, string][] = []
  const { seed, dice, line, grammar } = document
  const own = ownPartOf(document)
  if (line !== undefined && own?.line === undefined) query.push(['line', line])
  if (grammar !== undefined) query.push(['grammar', String(grammar)])
  if (seed !== stockSeed(scenario, dice)) query.push(['seed', seed])
  query.push(['dice', String(dice)])
  for (const [key, value] of Object.entries(document.settings)) query.push(['set', `${key}:${value}`])
  for (const rule of document.broken) if (!scenario.rules.includes(rule)) query.push(['off', rule])
  for (const rule of scenario.rules) if (!document.broken.includes(rule)) query.push(['on', rule])
  if (document.at !== null) {
    query.push(['t', writeTime(document.at.us)])
    if (document.at.row !== null) query.push(['e', String(document.at.row)])
  }
  for (const part of see) query.push(['see', part])
  if (document.fingerprint !== null) query.push(['f', document.fingerprint])
  const payload = payloadOf(document, family)
  const isMarked = document.marks.length > 0 && (document.fingerprint !== null || payload !== null)
  if (isMarked) query.push(['w', document.marks.join('')])
  if (payload !== null) query.push(['x', await writePayload(payload)])
  const version = earliestVersion(document, family)
  if (version > 3 || see.length > 0 || isMarked || family !== null) query.push(['v', String(version)])
  const text = query.map(([key, value]) => `${key}=${escaped(value)}`).join('&')
  return `#/${scenario.id}?${text}`
}

/** The lowest link version that can represent the run and its branches. */
function earliestVersion(document: RunDocument, family: LinkBranchTree | null): number {
  const runs = [document, ...(family?.branches.map((branch) => branch.document) ?? [])]
  if (runs.some((run) => versionOf(run) === 9)) return 10
  if (runs.some((run) => versionOf(run) === 8)) return 9
  if (runs.some(({ canvas, code }) => (canvas ?? code) !== undefined)) return 7
  if (runs.some(({ grammar }) => grammar !== undefined)) return 6
  if (ownPartOf(document) !== null || runs.some(({ added }) => isPackedBySides(added))) return 5
  return document.line === undefined ? 3 : 4
}

/** Reads a link, a scenario id or the text of a saved run. Returns a runnable document even if the input is invalid. */
export async function readRun(text: string, sims: readonly Sim[]): Promise<LinkReadResult> {
  const written = normalizePastedText(text)
  if (written.startsWith('{')) return readSavedRun(written, sims)
  const hash = written.indexOf('#')
  const isName = !/[#?]/.test(written)
  return readFragment(written.slice(hash + 1), isName, sims)
}

export function writeFile(document: RunDocument): string {
  return `${JSON.stringify(document, null, 2)}\n`
}

/** Matches text that could be a scenario id, even a mistyped one. */
const ADDRESS = /^[\w/.:~-]+$/

/**
 * Parses a link fragment. A bare scenario name, or a link without parameters, opens today's lesson. Any other link
 * that omits the `dice` and `grammar` parameters was created before they existed, so the link uses version 1 of both.
 */
async function readFragment(
  fragment: string,
  isName: boolean,
  sims: readonly Sim[],
): Promise<LinkReadResult> {
  const [path = '', ...rest] = fragment.split('?')
  const id = unescaped(path).replace(/^\/+|\/+$/g, '')
  if (id === '') return { document: stockDocument(defaultPlace(sims)), problem: null }
  const place = findPlace(sims, id)
  if (place === null) {
    const problem = ADDRESS.test(id)
      ? unknownScenario(sims, id)
      : `this is neither a link nor a saved run: ${quoted(id)}`
    return unreadableResult(sims, problem)
  }

  const query = new URLSearchParams(rest.join('?'))
  const problems = unknownParameterProblems(query)
  const isLatest = isName || query.size === 0
  const stock = stockDocument(place, readDice(query.get('dice'), isLatest ? LATEST_DICE : 1, problems))
  const decoded = await readPayload(query.get('x'))
  if (decoded === null) problems.push(DAMAGED)
  const payload = decoded ?? NO_PAYLOAD
  const line = query.get('line') ?? payload.own.line ?? null
  const unchecked = {
    ...stock,
    ...(line !== null && { line }),
    grammar: isLatest ? LATEST_GRAMMAR : readGrammar(query.get('grammar'), problems),
    seed: readSeed(query.get('seed'), problems) ?? stock.seed,
    settings: readSettings(place, query.getAll('set'), problems),
    broken: [...stock.broken.filter((rule) => !query.getAll('on').includes(rule)), ...query.getAll('off')],
    design: payload.own.design ?? (isLatest || isStockLink(query) ? stock.design : undefined),
    startDesign: payload.own.startDesign,
    code: payload.own.code,
    canvas: payload.own.canvas,
    draft: await readDraft(query.getAll('see'), problems),
    story: payload.own.story,
    handout: payload.own.handout,
    puzzle: payload.own.puzzle,
    planned: payload.planned,
    added: unpackInterventions(payload.added),
    disabled: payload.disabled,
    at: readPlayhead(query, problems),
    fingerprint: readFingerprint(query.get('f'), problems),
    marks: readMarksParameter(query.get('w'), problems),
  }
  const branches = listDifferences(payload.family).map((difference) => ({ ...unchecked, ...difference }))
  await loadGrammarsFor(sims, place.scenario.id, [unchecked, ...branches])
  const { document, problem, isUnread, isSubstitute } = readDocument(unchecked, sims)
  if (problem !== null) problems.push(problem)
  // The branches do not depend on the canvas or the draft, so they survive damage to those.
  const runProblem = problem && readDocument({ ...unchecked, canvas: null, draft: null }, sims).problem
  const family = readBranchTree(payload.family, document, runProblem, sims, problems)
  const isIncomplete = isCutOff(query, decoded !== null, unchecked.draft !== null)
  const isDamaged = (isIncomplete || decoded === null || isUnread || isSubstitute) && !isNewer(query.get('v'))
  return {
    document,
    problem: isIncomplete ? INCOMPLETE : problems.length === 0 ? null : summarizeProblems(problems),
    ...(family !== null && { family }),
    ...(isDamaged && { isDamaged }),
  }
}

/** Whether the link is one of `stockLink`, which names a scenario and no stored run. It opens today's design. */
function isStockLink(query: URLSearchParams): boolean {
  const keys = ['dice', 'grammar', 'see', ...(query.get('v') === String(VERSION) ? ['seed', 'v'] : [])]
  return query.has('grammar') && [...query.keys()].every((key) => keys.includes(key))
}

const INCOMPLETE = 'this link is incomplete: copy the whole link again'
const DAMAGED = 'this link is damaged, so its faults and any design are missing: copy it again'

/** Whether the link ends where a written one cannot. A cut in the plain parameters looks like a link typed by hand. */
function isCutOff(query: URLSearchParams, isPayloadRead: boolean, isDraftRead: boolean): boolean {
  const [key, value = ''] = [...query].at(-1) ?? []
  if (key === 'see') return !isDraftRead
  if (key === 'f') return /^[0-9a-f]{0,15}$/.test(value)
  if (key === 'x') return !isPayloadRead
  // Marks are always followed by the version.
  return key === 'w' && !query.has('v')
}

function isNewer(version: string | null): boolean {
  return version !== null && !(/^\d{1,6}$/.test(version) && Number(version) <= VERSION)
}

/** Error messages for a newer link version and for unknown parameters, so that nothing is silently ignored. */
function unknownParameterProblems(query: URLSearchParams): string[] {
  const version = query.get('v')
  const newer = isNewer(version)
    ? [`v is ${quoted(version)}: links up to version ${VERSION} are understood`]
    : []
  const strange = [...new Set(query.keys())].filter((key) => !KEYS.includes(key))
  return [...newer, ...strange.map((key) => `unknown part of the link: ${quoted(key)}; it was left out`)]
}

/**
 * Reads a link's branches. The branches are stored as diffs against the link's run, so they are dropped if reading that
 * run reported any problem.
 */
function readBranchTree(
  packed: unknown,
  document: RunDocument,
  problem: string | null,
  sims: readonly Sim[],
  problems: string[],
): LinkBranchTree | null {
  if (packed === null) return null
  const family = problem === null ? unpackBranchTree(packed, withoutPlayhead(document), sims) : null
  if (family === null) problems.push('the branches in x cannot be read: they were left out')
  return family
}

function readMarksParameter(text: string | null, problems: string[]): readonly string[] {
  const marks = readMarks(text ?? '')
  if (marks === null) problems.push(`w is ${quoted(text)}: it must be marks of 3 characters each`)
  return marks ?? []
}

function readSeed(text: string | null, problems: string[]): string | null {
  const problem = findSeedProblem(text)
  if (problem === null) return text
  problems.push(problem)
  return null
}

function readDice(text: string | null, otherwise: DiceVersion, problems: string[]): DiceVersion {
  if (text === null) return otherwise
  if (text === '1') return 1
  if (text !== String(LATEST_DICE)) problems.push(`dice is ${quoted(text)}: it must be 1 or ${LATEST_DICE}`)
  return LATEST_DICE
}

function readGrammar(text: string | null, problems: string[]): Grammar {
  if (text === null || text === '1') return 1
  if (text !== String(LATEST_GRAMMAR))
    problems.push(`grammar is ${quoted(text)}: it must be 1 or ${LATEST_GRAMMAR}`)
  return LATEST_GRAMMAR
}

function readSettings({ sim }: Place, pairs: readonly string[], problems: string[]): RunDocument['settings'] {
  const settings: Record<string, number | boolean | string> = {}
  for (const pair of pairs) {
    const colon = pair.indexOf(':')
    const key = colon < 0 ? pair : pair.slice(0, colon)
    const read = readSetting(sim, key, colon < 0 ? '' : pair.slice(colon + 1))
    if (read.ok) settings[key] = read.value
    else problems.push(read.error)
  }
  return settings
}

function readPlayhead(query: URLSearchParams, problems: string[]): RunDocument['at'] {
  const [time, event] = [query.get('t'), query.get('e')]
  if (time === null) return null
  const us = readTimeUs(time, 'ms')
  if (us === null || us > MAX_RUN_TIME_US) {
    problems.push(`t is ${quoted(time)}: it must be a time up to 600s, like 3400ms`)
    return null
  }
  if (event === null) return { us, row: null }
  if (/^(-1|\d{1,8})$/.test(event)) return { us, row: Number(event) }
  problems.push(`e is ${quoted(event)}: it must be the number of an event`)
  return { us, row: null }
}

function readFingerprint(text: string | null, problems: string[]): string | null {
  if (text === null || /^[0-9a-f]{16}$/.test(text)) return text
  problems.push(`f is ${quoted(text)}: it must be a fingerprint of 16 hex digits`)
  return null
}

/** Formats a time in milliseconds without trailing zeros: "3400ms", "12.345ms". */
function writeTime(us: number): string {
  return `${Math.floor(us / 1000)}${
    us % 1000 === 0
      ? ''
      : `.${String(us % 1000)
          .padStart(3, '0')
          .replace(/0+$/, '')}`
  }ms`
}

/** Percent-encodes a value, but leaves ":", "," and "/" readable, since a fragment allows them. */
function escaped(text: string): string {
  // A lone surrogate cannot be encoded, so replace it with U+FFFD, as browsers do.
  const wellFormed = text.replace(/[\uD800-\uDFFF]/gu, '\uFFFD')
  const encoded = encodeURIComponent(wellFormed)
  // Encode parentheses, because a trailing parenthesis can be mistaken for punctuation when the link is pasted into
  // text.
  return encoded.replace(/%3A/g, ':').replace(/%2C/g, ',').replace(/%2F/g, '/').replace(/[()]/g, bracket)
}

const bracket = (sign: string) => (sign === '(' ? '%28' : '%29')

function unescaped(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
