// Turns an edit into a change of the running design, if an operator could make it. Both designs are compiled, and their
// nodes may differ only in the plan fields that the processes read anew, or in the number of interchangeable servers.

import { group } from 'd3-array'
import { type Design, findComponent } from '../../../src/design/index.ts'
import { type BoxPlan, boxPlan, type CallPlan, type HopPlan } from '../../../src/design/plan.ts'
import { listLiveFields } from '../../../src/design/planTemplates.ts'
import type { Join, Reconfiguration } from '../../../src/engine/intervention.ts'
import { mergePlan } from '../../../src/engine/plan.ts'
import { isSameJson, type Json, type Plan, type ScenarioNode } from '../../../src/kit/index.ts'
import { nodesOfDesign } from './compile.ts'

type Node = ScenarioNode & { readonly plan: Plan }
type Ids = readonly string[]

const ID_LISTS = ['resetsCallers', 'origins', 'to', 'local']
const LIVE_FIELDS = new Set([
  ...listLiveFields('node'),
  'resetsCallers',
  'origins',
  'isRemoved',
  'hasJoined',
  'standsFor',
  'splitOver',
])
const LIVE_CALL_FIELDS = new Set([
  ...listLiveFields('call'),
  'isUnbudgeted',
  'to',
  'removed',
  'local',
  'tiers',
])
/** A call with one of these fields refers to its servers by position, or leaves them to an autoscaler. */
const FIXED_SERVER_FIELDS = ['weights', 'groups', 'streams', 'on', 'off', 'ownsKeys']
const SPEED_OPTIONS = ['serviceUs', 'capacity']
const SCALABLE = ['service', 'worker', 'balancer', 'cache']

/** Returns null if the edit needs a restart. `earlier` lists the changes that the run has had since its `start`. */
export function planReconfiguration(
  start: Design,
  earlier: readonly Reconfiguration[],
  edited: Design,
): Omit<Reconfiguration, 'name'> | null {
  const first = compile(start)
  const current = earlier.reduce(reconfigure, first)
  const wanted = keepRunningIds(compile(edited), current)
  const joins = listJoins(earlier.at(-1)?.joins ?? [], first, wanted)
  if (joins === null || start.slice !== edited.slice || !hasSameSpeeds(start, edited)) return null
  const running = reconfigure(current, { joins, plans: [] })
  const changes: { readonly id: string; readonly plan: Plan }[] = []
  for (const node of running) {
    const own = wanted.find(({ id }) => id === node.id)
    // A removed server follows the others' options, so that it can return.
    const model = own ?? findSibling(node, wanted)
    if (model === undefined || !isSameServer(node, model)) return null
    const hasJoined = joins.some(({ id }) => id === node.id)
    const flags = { ...(hasJoined && { hasJoined }), ...(own === undefined && { isRemoved: true }) }
    const plan = diffPlan(node.plan, { ...model.plan, ...flags })
    if (plan === null) return null
    if (Object.keys(plan).length > 0) changes.push({ id: node.id, plan })
  }
  const groups = [...group(changes, ({ plan }) => JSON.stringify(plan)).values()]
  const plans = groups.map((same) => ({ nodes: same.map(({ id }) => id), plan: same[0]!.plan }))
  return { kind: 'reconfigure', joins, plans }
}

function compile(design: Design): readonly Node[] {
  const nodes = nodesOfDesign(design)
  return nodes.ok ? (nodes.value as readonly Node[]) : []
}

/** The time per request follows from the workers if the capacity is stated, and in a quorum. Nothing else may change it. */
function hasSameSpeeds(start: Design, edited: Design): boolean {
  return start.components.every(({ name, options }) =>
    SPEED_OPTIONS.every((key) => options[key] === findComponent(edited, name)?.options[key]),
  )
}

/** A design numbers its servers region by region, and a lone one not at all. A running server keeps the id that it has. */
function keepRunningIds(nodes: readonly Node[], running: readonly Node[]): readonly Node[] {
  const ids = matchServers(nodes, running)
  const rename = (id: string) => ids.get(id) ?? id
  const renameLists = (key: string, value: Json) =>
    ID_LISTS.includes(key) && Array.isArray(value) ? value.map(rename) : value
  return nodes.map((node) => ({
    ...node,
    id: rename(node.id),
    ...(node.label !== undefined && { label: relabel(node, rename(node.id)) }),
    plan: JSON.parse(JSON.stringify(node.plan), renameLists),
  }))
}

/** Pairs the servers of each region with the running ones, in order. The rest get the next free numbers. */
function matchServers(nodes: readonly Node[], running: readonly Node[]): Map<string, string> {
  const ids = new Map<string, string>()
  for (const [box, servers] of group(nodes.filter(isScalable), (node) => boxPlan(node).box)) {
    const unmatched = running.filter((node) => boxPlan(node).box === box)
    let count = unmatched.length
    for (const { id, region } of servers) {
      const at = unmatched.findIndex((node) => node.region === region)
      ids.set(id, at < 0 ? `${box}${++count}` : unmatched.splice(at, 1)[0]!.id)
    }
  }
  return ids
}

function relabel(node: Node, id: string): string {
  const numberIn = (each: string) => each.slice(boxPlan(node).box.length)
  return `${node.label!.slice(0, node.label!.length - numberIn(node.id).length).trim()} ${numberIn(id)}`.trim()
}

function isScalable({ process, plan: { election, scaled, managed } }: Node): boolean {
  return SCALABLE.includes(process) && (election ?? scaled ?? managed) === undefined
}

/** Finds the first of the servers that can stand in for this one. */
function findSibling(node: Node, nodes: readonly Node[]): Node | undefined {
  if (!isScalable(node)) return undefined
  return nodes.find((each) => each.plan.box === node.plan.box && each.region === node.region)
}

/** Lists every server that has joined or must join, or returns null if one cannot. */
function listJoins(joined: readonly Join[], first: readonly Node[], wanted: readonly Node[]): Join[] | null {
  const joins = [...joined]
  for (const node of wanted) {
    const { id, label } = node
    if ([...first, ...joined].some((each) => each.id === id)) continue
    const like = findSibling(node, first)?.id
    if (like === undefined) return null
    joins.push({ id, like, ...(label !== undefined && { label }) })
  }
  return joins
}

function reconfigure(nodes: readonly Node[], { joins, plans }: Pick<Reconfiguration, 'joins' | 'plans'>) {
  const find = (id: string) => nodes.find((node) => node.id === id)
  const added = joins.flatMap(({ id, like }) => (find(id) ? [] : { ...find(like)!, id }))
  return [...nodes, ...added].map((node) => {
    const own = plans.filter((each) => each.nodes.includes(node.id))
    return { ...node, plan: own.reduce((plan, each) => mergePlan(plan, each.plan), node.plan) }
  })
}

function isSameServer(a: Node, b: Node): boolean {
  const describe = ({ process, region, distancesUs, plan }: Node) => [process, region, distancesUs, plan.box]
  // A server without workers forwards requests, and has no queue to hand over.
  const hasWorkers = (node: Node) => boxPlan(node).workers > 0
  return JSON.stringify(describe(a)) === JSON.stringify(describe(b)) && hasWorkers(a) === hasWorkers(b)
}

function diffPlan(from: Plan, to: Plan): Plan | null {
  const [before, after] = [boxPlan({ plan: from }).calls, boxPlan({ plan: to }).calls]
  const fields = diffFields(
    // The running caches hold the old groups of keys, which therefore stay.
    { ...from, hops: [], keyGroups: 0, calls: Object.keys(before) },
    { ...to, hops: [], keyGroups: 0, calls: Object.keys(after) },
    LIVE_FIELDS,
  )
  const hops = fields && diffHops(boxPlan({ plan: from }), boxPlan({ plan: to }))
  if (hops === null) return null
  const own = { ...fields, ...hops }
  const calls = Object.entries(before).map(([box, call]) => [box, diffCall(call, after[box]!)] as const)
  if (calls.some(([, change]) => change === null)) return null
  const changed = calls.filter(([, change]) => Object.keys(change!).length > 0)
  return changed.length === 0 ? own : { ...own, calls: Object.fromEntries(changed) }
}

/** A hop lists its servers and their legs by position in the call's `to`. Only those of new servers may be added. */
function diffHops(from: BoxPlan, wanted: BoxPlan): Plan | null {
  const before = from.hops ?? []
  const after = (wanted.hops ?? []).map((hops, leg) =>
    hops.map((hop, i) =>
      reorderHop(hop, before[leg]?.[i], from.calls[hop.box]!.to, wanted.calls[hop.box]!.to),
    ),
  )
  const known = after.map((hops) => hops.map((hop) => truncateHop(hop, from.calls[hop.box]!.to.length)))
  if (!isSameHops(before, known)) return null
  return isSameHops(before, after) ? {} : { hops: after as unknown as Json }
}

function isSameHops(a: BoxPlan['hops'], b: BoxPlan['hops']): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

/** A removed server keeps what the `running` hop says about it. */
function reorderHop(hop: HopPlan, running: HopPlan | undefined, runningIds: Ids, wantedIds: Ids): HopPlan {
  const sources = [...new Set([...runningIds, ...wantedIds])].map((id, i) =>
    wantedIds.includes(id) ? { ...hop, at: wantedIds.indexOf(id) } : { ...running, at: i },
  )
  return {
    ...hop,
    ...(hop.servers && {
      servers: sources.flatMap(({ servers, at }, i) => (servers?.includes(at) ? i : [])),
    }),
    ...(hop.legs && { legs: sources.map(({ legs, at }) => legs?.[at] ?? -1) }),
  }
}

function truncateHop(hop: HopPlan, serverCount: number): HopPlan {
  return {
    ...hop,
    ...(hop.servers && { servers: hop.servers.filter((i) => i < serverCount) }),
    ...(hop.legs && { legs: hop.legs.slice(0, serverCount) }),
  }
}

/** Callers know a server by its position in `to`, so that list only grows. */
function diffCall(from: CallPlan, wanted: CallPlan): Plan | null {
  const to = [...new Set([...from.to, ...wanted.to])]
  const removed = to.filter((id) => !wanted.to.includes(id))
  const isResized = to.length > from.to.length || !isSameJson(removed, from.removed ?? [])
  const isFixed = Object.entries(from).some(([key, value]) => FIXED_SERVER_FIELDS.includes(key) && value)
  if ((isResized && isFixed) || (from.ownsKeys && from.choose !== wanted.choose)) return null
  const tiers = (wanted.tiers ?? from.tiers) && to.map((id) => wanted.tiers?.[wanted.to.indexOf(id)] ?? 1)
  const after = { ...wanted, to, ...(tiers && { tiers }), ...((isResized || from.removed) && { removed }) }
  return diffFields(from as unknown as Plan, after as unknown as Plan, LIVE_CALL_FIELDS)
}

/** Merging a plan cannot delete a field, so a flag that is no longer set becomes false. */
function diffFields(from: Plan, to: Plan, live: ReadonlySet<string>): Plan | null {
  const change: Record<string, Json> = {}
  for (const key of Object.keys({ ...from, ...to })) {
    const value = to[key] ?? (typeof from[key] === 'boolean' ? false : undefined)
    if (isSameJson(from[key], value)) continue
    if (value === undefined || !live.has(key)) return null
    change[key] = value
  }
  return change
}
