// Pure edits of a board: removing, copying and pasting items, and placing the servers of a zone or region.

import { distanceBetween } from '../kit/cluster/distances.ts'
import { BETWEEN_ZONES_US } from '../kit/topology/regionText.ts'
import type { Board, Canvas, Group, Point } from './canvas.ts'
import { type Component, type Design, fullLabelOf, normalize, regionsOf } from './design.ts'
import { type DesignEditResult, findFreeName, setDistance, setRegions } from './edit.ts'
import { toName } from './naming.ts'

/** Components by name, and notes and groups by index. */
export interface Items {
  readonly components: readonly string[]
  readonly notes: readonly number[]
  readonly groups: readonly number[]
}

/** Applies edits in order, and stops at the first error. */
export function applyAll(
  design: Design,
  edits: readonly ((design: Design) => DesignEditResult)[],
): DesignEditResult {
  const start: DesignEditResult = { ok: true, value: design }
  return edits.reduce<DesignEditResult>((result, edit) => (result.ok ? edit(result.value) : result), start)
}

function filterCanvas({ positions, notes, groups }: Canvas, items: Items, isListed: boolean): Canvas {
  const isKept = (name: string) => items.components.includes(name) === isListed
  return {
    positions: Object.fromEntries(Object.entries(positions).filter(([name]) => isKept(name))),
    notes: notes.filter((_, i) => items.notes.includes(i) === isListed),
    groups: groups
      .filter((_, i) => items.groups.includes(i) === isListed)
      .map((group) => ({ ...group, members: group.members.filter(isKept) })),
  }
}

export function removeItems(canvas: Canvas, items: Items): Canvas {
  return filterCanvas(canvas, items, false)
}

/** Returns a board with only these items, and the connections and flows that lie entirely among them. */
export function copyItems({ design, canvas }: Board, items: Items): Board {
  const has = (name: string) => items.components.includes(name)
  const { flows: all = [], ...rest } = design
  const flows = all.filter(({ from, hops }) => has(from) && hops.every((hop) => has(hop.from) && has(hop.to)))
  return {
    design: normalize({
      ...rest,
      components: design.components.filter(({ name }) => has(name)),
      connections: design.connections.filter(({ from, to }) => has(from) && has(to)),
      ...(flows.length > 0 && { flows }),
    }),
    canvas: filterCanvas(canvas, items, true),
  }
}

function findFreeLabel(label: string, taken: readonly string[]): string {
  let free = label
  for (let n = 2; taken.includes(free); n++) free = `${label.replace(/ \d+$/, '')} ${n}`
  return free
}

function appendCopy(design: Design, component: Component): Design {
  const isFree = findFreeName(design, component.name) === component.name
  const name = isFree ? component.name : findFreeName(design, component.name.replace(/-\d+$/, ''))
  const label = component.label && findFreeLabel(component.label, design.components.map(fullLabelOf))
  return { ...design, components: [...design.components, { ...component, name, ...(label && { label }) }] }
}

/** Appends a copied board, moved by `offset`. Names that are taken get a number. */
export function pasteItems({ design, canvas }: Board, copy: Board, offset: Point): Board {
  const grown = copy.design.components.reduce(appendCopy, design)
  const added = grown.components.slice(design.components.length)
  const names = new Map(copy.design.components.map(({ name }, i) => [name, added[i]!.name]))
  const rename = (name: string) => names.get(name) ?? name
  const reconnect = <T extends { from: string; to: string }>(call: T): T => ({
    ...call,
    from: rename(call.from),
    to: rename(call.to),
  })
  const shift = <T extends Point>(at: T): T => ({ ...at, x: at.x + offset.x, y: at.y + offset.y })
  const flows = [...(design.flows ?? [])]
  for (const flow of copy.design.flows ?? []) {
    const taken = flows.map(({ name }) => name)
    const name = findFreeLabel(flow.name, taken)
    flows.push({ ...flow, name, from: rename(flow.from), hops: flow.hops.map(reconnect) })
  }
  const distances = copy.design.distances.filter(
    ({ between }) => !distanceBetween(design.distances, ...between),
  )
  const positions = Object.entries(copy.canvas.positions).map(([name, at]) => [rename(name), shift(at)])
  const notes = copy.canvas.notes.map((note) => (note.at ? { ...note, at: shift(note.at) } : note))
  const groups = copy.canvas.groups.map((group) => ({
    ...group,
    members: group.members.map(rename),
    ...(group.bounds && { bounds: shift(group.bounds) }),
  }))
  return {
    design: normalize({
      ...grown,
      connections: [...design.connections, ...copy.design.connections.map(reconnect)],
      distances: [...design.distances, ...distances],
      ...(flows.length > 0 && { flows }),
    }),
    canvas: {
      positions: { ...canvas.positions, ...Object.fromEntries(positions) },
      notes: [...canvas.notes, ...notes],
      groups: [...canvas.groups, ...groups],
    },
  }
}

/** The name under which a zone or region appears in `Component.placement`. */
export function locationOf({ label }: Group): string {
  return toName(label) || label
}

function isZoneOf(zone: Group, region: Group): boolean {
  const isInside = zone.members.length > 0 && zone.members.every((name) => region.members.includes(name))
  return zone.kind === 'zone' && region.kind === 'region' && isInside
}

/** Counts the servers of a group's members, and those among them that run in the group or in one of its zones. */
export function countPlaced(design: Design, groups: readonly Group[], group: Group) {
  const locations = [group, ...groups.filter((zone) => isZoneOf(zone, group))].map(locationOf)
  const members = design.components.filter(({ name }) => group.members.includes(name))
  const here = members.flatMap(({ placement }) =>
    placement.filter(({ region }) => locations.includes(region)),
  )
  const sum = (parts: readonly { count: number }[]) => parts.reduce((total, { count }) => total + count, 0)
  return { placed: sum(here), total: sum(members) }
}

/** Moves the servers of a group's members there. A region's members go to the zone that they are drawn in, if any. */
export function placeMembers(design: Design, groups: readonly Group[], group: Group): DesignEditResult {
  const moves = group.members.map((name) => {
    const home = groups.find((zone) => isZoneOf(zone, group) && zone.members.includes(name)) ?? group
    return (current: Design) => setRegions(current, name, [locationOf(home)])
  })
  const findRegion = (inner: Group) =>
    inner.kind === 'region' ? inner : groups.find((outer) => isZoneOf(inner, outer))
  const nearby = groups
    .filter((other) => other.kind !== 'group' && findRegion(other) === findRegion(group))
    .map(locationOf)
  const links = nearby.flatMap((a) => nearby.map((b) => (current: Design) => linkZones(current, a, b)))
  return applyAll(design, [...moves, ...links])
}

/** Zones of one region are close together, whatever their names are. */
function linkZones(design: Design, a: string, b: string): DesignEditResult {
  const isUsed = a < b && [a, b].every((zone) => regionsOf(design).includes(zone))
  return isUsed && !distanceBetween(design.distances, a, b)
    ? setDistance(design, a, b, BETWEEN_ZONES_US)
    : { ok: true, value: design }
}
