// Explains how the harms of a line came about.

import { listNodes } from '../../../kit/account/reachability.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { groupBy } from '../../../kit/util/groupBy.ts'
import { type Finding, requestHarmOf, sumCounts, type Wait } from './findings.ts'
import { identifyRequest, type Obscurity, patternOf, type Story, tellRequest } from './requestStory.ts'

export const STILL_PENDING = 'The request is still pending.'
const MAX_MECHANISMS = 5
/** Under load, the rarer mechanisms account for very few of the failures. */
const MAX_LOADED_MECHANISMS = 3
/** The mechanisms of a line are chosen from a sample of at most this many of its harms. */
const MAX_COMPARED = 200
const MIN_REASON_SHARE = 0.1
const MIN_SHARE_SAMPLES = 20
const MAX_NAMED = 2
const MUCH_SLOWER = 1.5
const NUMBERED_NAME = /\b[a-z][\w-]*\d\b/gi

/** Harms that came about in the same way. */
interface Group {
  readonly story: Story
  readonly nodes: string[]
  readonly waits: Wait[]
  /** The mechanisms of failures under load, which differ only in their servers and figures. */
  readonly variants: Set<string>
}

/** Explains a line's harms with what is known at `row`: the first mechanism, and the most frequent other ones. */
export function describeMechanisms(
  all: readonly Finding[],
  obscurity: Obscurity,
  row: number,
): string | undefined {
  const findings = all[0]?.jobs ? dropRareReasons(all) : all
  const stride = Math.ceil(findings.length / MAX_COMPARED)
  const fitsAll = findings.length <= MAX_MECHANISMS
  const groups = new Map<string, Group>()
  for (const finding of findings.filter((_, i) => i % stride === 0)) {
    const story = tellHarm(finding, row, obscurity)
    if (story === undefined) continue
    // Harms that are no requests have no name to be listed by, so a few of them are each told in full.
    // The order of a request's reasons matters: the first one began the wait.
    const key = fitsAll && !finding.wait ? story.text : [...new Set(story.patterns)].join()
    if (!groups.has(key)) groups.set(key, { story, nodes: [], waits: [], variants: new Set() })
    groups.get(key)!.nodes.push(finding.node ?? '')
    if (finding.wait) groups.get(key)!.waits.push(finding.wait)
    else if (requestHarmOf(finding) === 'errors') groups.get(key)!.variants.add(story.text)
  }
  // Under load, the first failure matters less than the most common one.
  const [first, ...others] = [...groups.values()].sort((a, b) =>
    a.variants.size > 0 ? b.nodes.length - a.nodes.length : 0,
  )
  if (first === undefined) return undefined
  const slowest = findSlowest(
    [...groups.values()].flatMap(({ waits }) => waits),
    row,
  )
  // A line that counts both failures and unknown outcomes explains one of each.
  const unlike = findings.find(({ isUnknown }) => isUnknown !== findings[0]!.isUnknown)?.wait
  const weigh = ({ nodes, waits }: Group) =>
    waits.some((wait) => wait === slowest || wait === unlike) ? findings.length : nodes.length
  const distinct = [first, ...others.sort((a, b) => weigh(b) - weigh(a))].filter(
    (group, i, all) => fitsAll || isNews(group, all.slice(0, i)),
  )
  const limit = first.variants.size > 0 ? MAX_LOADED_MECHANISMS : MAX_MECHANISMS
  const omitted = [...groups.values()].filter((group) => !distinct.slice(0, limit).includes(group))
  const rest = describeOmitted(stride > 1 ? [] : omitted, distinct.length > limit)
  const describe = (group: Group, i: number) =>
    distinguish(describeGroup(group) + nameOtherServers(group), group, distinct.slice(0, i)) +
    (stride > 1 ? '' : describeSlowest(group, row)) +
    (distinct.length > 1 ? describeShare(group, [...groups.values()]) : '')
  return distinct.slice(0, limit).map(describe).join('\n') + rest
}

/** Names the requests without an explanation of their own, if they are few. May be empty. */
function describeOmitted(omitted: readonly Group[], hasOtherReason: boolean): string {
  const names = omitted.flatMap(({ waits }) => waits).map((wait) => identifyRequest(wait, true))
  if (names.length === 0 || names.length > MAX_NAMED)
    return hasOtherReason ? ' Not every case is listed here.' : ''
  return ` The count also includes ${listNodes(names)}.`
}

/** The first few jobs to grow old can have a reason of their own, which must not stand for thousands. */
function dropRareReasons(findings: readonly Finding[]): readonly Finding[] {
  const byReason = groupBy(findings, ({ mechanism }) => mechanism)
  const most = Math.max(...[...byReason.values()].map(sumCounts))
  return findings.filter(({ mechanism }) => sumCounts(byReason.get(mechanism)!) >= MIN_REASON_SHARE * most)
}

export function tellHarm(
  { wait, mechanism, row: ownRow, node = '', topic }: Finding,
  row: number,
  obscurity: Obscurity,
): Story | undefined {
  if (wait !== undefined) {
    const story = tellRequest(wait, Math.max(row, ownRow), obscurity)
    const isPending = ownRow <= row && row < (wait.endRow ?? Number.POSITIVE_INFINITY)
    return story && isPending ? { ...story, text: `${story.text} ${STILL_PENDING}` } : story
  }
  if (mechanism === undefined) return undefined
  return {
    text: mechanism,
    reasons: [mechanism],
    faults: [],
    patterns: [
      isOfWrite(topic) || topic === `staleReads ${mechanism}`
        ? mechanism
        : patternOf(mechanism, [node]) + subjectOf(mechanism),
    ],
  }
}

/** A pattern ignores word order, but "EU lacked a write from Asia" must not stand for the reverse. */
function subjectOf(mechanism: string): string {
  return mechanism.match(/^[A-Za-z]*/)![0]
}

/** Users look for their own write, so writes that were harmed in the same way are still named separately. */
function isOfWrite(topic: string): boolean {
  return topic === 'lostWrites' || topic === 'duplicateWrites'
}

/** True if the group has a reason or a client that no earlier group has. */
function isNews({ story, nodes }: Group, earlier: readonly Group[]): boolean {
  const told = new Set(earlier.flatMap((each) => [...each.story.patterns, ...each.nodes]))
  return [...story.patterns, ...nodes].some((each) => !told.has(each))
}

/** Gives the first of several harms with the same mechanism, and names the other requests or their clients. */
function describeGroup({ story, nodes, waits: [, ...later] }: Group): string {
  const [, ...clients] = new Set(nodes)
  const isListed = later.length > 0 && later.length <= MAX_NAMED
  const senders = listNodes([...new Set(later.map(({ request }) => request.client))].sort())
  const others = isListed
    ? later.map((wait) => identifyRequest(wait, true))
    : later.length > 0
      ? [`other requests from ${senders}`]
      : clients
  return story.text + (others.length === 0 ? '' : ` The cause was similar for ${listNodes(others)}.`)
}

/** Under load, a rare mechanism must not seem as important as a common one. The share comes from a sample. May be empty. */
function describeShare({ nodes, variants }: Group, all: readonly Group[]): string {
  const total = all.reduce((sum, each) => sum + each.nodes.length, 0)
  if (variants.size === 0 || total < MIN_SHARE_SAMPLES) return ''
  const roundPercent = (count: number) => 5 * Math.round((20 * count) / total)
  // The largest share takes up the rounding of the others, so that they never add up to more than 100%.
  const [largest, ...others] = all.map((each) => each.nodes).sort((a, b) => b.length - a.length)
  const rest = others.reduce((sum, each) => sum + roundPercent(each.length), 0)
  const percent = Math.min(roundPercent(nodes.length), nodes === largest ? 100 - rest : 100)
  return ` (${percent === 0 ? 'Few' : percent === 100 ? 'Nearly all' : `About ${percent}%`} of them.)`
}

/** A sentence about api1 must not stand for the failures at api2. */
function nameOtherServers({ story, variants }: Group): string {
  const named: readonly string[] = story.text.match(NUMBERED_NAME) ?? []
  const all = new Set([...variants].flatMap((text) => text.match(NUMBERED_NAME) ?? []))
  const others = [...all].filter((name) => !named.includes(name))
  return others.length === 0 ? '' : ` Similar cases involved ${listNodes(others.sort())}.`
}

/** Dates a request that has the same name as one above it. */
function distinguish(text: string, { waits: [wait] }: Group, earlier: readonly Group[]): string {
  if (wait === undefined) return text
  const name = identifyRequest(wait)
  const isTaken = earlier.some(({ waits: [other] }) => other && identifyRequest(other) === name)
  return isTaken ? text.replace(name, () => identifyRequest(wait, true)) : text
}

/** The first request's latency must not stand for one that took much longer. */
function describeSlowest({ waits }: Group, row: number): string {
  const slowest = findSlowest(waits, row)
  const [firstUs, slowestUs] = [latencyUs(waits[0], row), latencyUs(slowest, row)]
  if (!slowest || firstUs === 0 || slowestUs < MUCH_SLOWER * firstUs) return ''
  const name = identifyRequest(slowest, identifyRequest(slowest) === identifyRequest(waits[0]!))
  return ` The slowest such request, ${name}, took ${milliseconds(slowestUs)} ms. ${slowest.answer!.path ?? ''}`.trimEnd()
}

function findSlowest(waits: readonly Wait[], row: number): Wait | undefined {
  return waits
    .filter((wait) => latencyUs(wait, row) > 0)
    .sort((a, b) => latencyUs(b, row) - latencyUs(a, row))[0]
}

/** 0 unless the request had been answered by `row`. */
function latencyUs(wait: Wait | undefined, row: number): number {
  return wait?.answer && wait.endRow! <= row ? wait.answer.latencyUs : 0
}
