// Computes the displayed state of each route and server at one moment.

import type { BoxPicture, FlowDatabase, FlowPicture, WirePicture } from '../../../kit/pictures/flowPicture.ts'
import type { ClusterPicture, FlightPicture, LinkPicture } from '../../../kit/pictures/picture.ts'
import { type Box, centre, translatePoint } from '../shared/geometry.ts'
import type { FlightView } from './FlightHead.tsx'
import type { Layout } from './layout.ts'
import { buildPolyline, type Polyline, spotAt } from './polyline.ts'
import type { Route } from './routes.ts'

export interface ServerView {
  readonly box: BoxPicture
  /** Faults other than the server's status, e.g. "five times slower" or "cut off". */
  readonly badges: readonly string[]
  /** Null if any caller sends to this server. */
  readonly out: WirePicture['out']
  /** The state of the circuit breakers in front of this server, or null if they are closed. */
  readonly breaker: string | null
  readonly retriesPerS: number
}

export interface LinkFault extends Pick<LinkPicture, 'cut' | 'disturbed'> {
  /** Text such as "1 of 3 cut" if only some of the underlying links are cut, otherwise null. */
  readonly partly: string | null
}

export interface RouteView extends LinkFault {
  readonly sum: ReturnType<typeof combineWires>
  /** The total rate over all routes of the same call. */
  readonly callPerS: number
}

export interface Views {
  readonly servers: ReadonlyMap<string, ServerView>
  readonly routes: ReadonlyMap<string, RouteView>
  readonly databases: readonly FlowDatabase[]
  /** Only the links that have a fault. */
  readonly links: readonly LinkPicture[]
}

export function buildViews(
  { routes }: Pick<Layout, 'routes'>,
  { boxes, wires, databases = [] }: FlowPicture,
  cluster: Pick<ClusterPicture, 'nodes' | 'links' | 'walls'>,
): Views {
  const links = cluster.links.filter(({ cut, disturbed }) => cut !== 'none' || disturbed !== null)
  const [incoming, outgoing] = [groupWires(wires, 'to'), groupWires(wires, 'from')]
  const badges = new Map(cluster.nodes.map((node) => [node.id, node.badges]))
  const isolated = cluster.walls
    .filter(({ sides }) => sides.flat().length > 2)
    .flatMap(({ sides }) => (sides[0].length <= sides[1].length ? sides[0] : sides[1]))
  const servers = boxes.map((box): [string, ServerView] => {
    const own = incoming.get(box.node) ?? []
    const { out, breaker } = combineWires(own)
    const isCutOff = isolated.includes(box.node)
    return [
      box.node,
      {
        box,
        badges: [...(badges.get(box.node) ?? []), ...(isCutOff ? ['cut off'] : [])],
        out,
        breaker: breaker?.says ?? null,
        retriesPerS: box.shape === 'users' ? combineWires(outgoing.get(box.node) ?? []).againPerS : 0,
      },
    ]
  })
  const sums = routes.map(({ senders, receivers }) => {
    const from = new Set(senders)
    return combineWires(
      receivers.flatMap((id) => incoming.get(id)?.filter((wire) => from.has(wire.from)) ?? []),
    )
  })
  const views = routes.map((route, i): [string, RouteView] => {
    const isSameCall = (k: number) => routes[k]!.from === route.from && routes[k]!.to === route.to
    const callPerS = sums.reduce((total, { perS }, k) => total + (isSameCall(k) ? perS : 0), 0)
    return [route.key, { sum: sums[i]!, callPerS, ...findLinkFault(route.senders, route.receivers, links) }]
  })
  return { servers: new Map(servers), routes: new Map(views), databases, links }
}

/** Combines several wires, such as those of a group, into one. */
export function combineWires(
  wires: readonly WirePicture[],
): Pick<WirePicture, 'perS' | 'againPerS' | 'failedPerS' | 'breaker' | 'out' | 'isOptional'> {
  const sum = (of: (wire: WirePicture) => number) => wires.reduce((total, wire) => total + of(wire), 0)
  const broken = wires.flatMap(({ breaker }) => (breaker === null ? [] : [breaker]))
  const first = broken.find(({ state }) => state === 'open') ?? broken[0] ?? null
  const isSome = broken.length > 0 && broken.length < wires.length
  return {
    perS: sum(({ perS }) => perS),
    againPerS: sum(({ againPerS }) => againPerS),
    failedPerS: sum(({ failedPerS }) => failedPerS),
    breaker: isSome && first ? { ...first, says: `open for ${broken.length} of ${wires.length}` } : first,
    out: wires.every(({ out }) => out !== null) ? (wires[0]?.out ?? null) : null,
    isOptional: wires.every(({ isOptional }) => isOptional),
  }
}

function groupWires(wires: readonly WirePicture[], end: 'from' | 'to'): Map<string, WirePicture[]> {
  const groups = new Map<string, WirePicture[]>()
  for (const wire of wires) if (groups.get(wire[end])?.push(wire) === undefined) groups.set(wire[end], [wire])
  return groups
}

const REVERSED = { none: 'none', both: 'both', forth: 'back', back: 'forth' } as const

/** Returns the links between `senders` and `receivers`, each oriented so that `a` is the sender. */
export function listLinksBetween(
  senders: readonly string[],
  receivers: readonly string[],
  links: readonly LinkPicture[],
): LinkPicture[] {
  return links.flatMap((link) => {
    const { a, b, cut } = link
    if (senders.includes(a) && receivers.includes(b)) return [link]
    return senders.includes(b) && receivers.includes(a) ? [{ ...link, a: b, b: a, cut: REVERSED[cut] }] : []
  })
}

/**
 * Summarizes the faults on the links between `senders` and `receivers`. The cut direction is relative to the senders.
 */
export function findLinkFault(
  senders: readonly string[],
  receivers: readonly string[],
  links: readonly LinkPicture[],
): LinkFault {
  const own = listLinksBetween(senders, receivers, links)
  const cuts = own.filter(({ cut }) => cut !== 'none')
  const total = senders.length * receivers.length
  return {
    cut: cuts[0]?.cut ?? 'none',
    partly: cuts.length > 0 && cuts.length < total ? `${cuts.length} of ${total} cut` : null,
    disturbed: own.find(({ disturbed }) => disturbed !== null)?.disturbed ?? null,
  }
}

/** Replies are offset by this distance, so that they do not overlap requests. */
const REPLY_OFFSET_PX = 6

export function placeFlights(layout: Layout, flights: readonly FlightPicture[], atUs: number): FlightView[] {
  return flights.flatMap((flight) => {
    const forth = findRoute(layout.routes, flight.from, flight.to)
    const back = forth ? undefined : findRoute(layout.routes, flight.to, flight.from)
    const way = (forth ?? back)?.way ?? findInternalPath(layout, flight)
    if (way === null) return []
    const share = shareOf(flight, atUs)
    const { at, angle } = spotAt(way, back ? 1 - share : share)
    const radians = (angle * Math.PI) / 180
    const isLost = flight.lost !== null && flight.lost.atUs <= atUs
    return {
      flight,
      at: back ? translatePoint(at, { x: -Math.sin(radians), y: Math.cos(radians) }, REPLY_OFFSET_PX) : at,
      angle: back ? angle + 180 : angle,
      state: flight.isHeld ? 'held' : isLost ? 'lost' : 'moving',
    }
  })
}

/** A lost message is drawn at the point where it was lost, and a held message stops halfway along its path. */
function shareOf({ sentUs, arrivesUs, lost, isHeld }: FlightPicture, atUs: number): number {
  const untilUs = Math.min(atUs, lost?.atUs ?? atUs)
  const share = arrivesUs <= sentUs ? 1 : Math.max(0, Math.min(1, (untilUs - sentUs) / (arrivesUs - sentUs)))
  return isHeld ? Math.min(0.5, share) : share
}

export function findRoute(routes: readonly Route[], from: string, to: string): Route | undefined {
  return routes.find(({ senders, receivers }) => receivers.includes(to) && senders.includes(from))
}

/** Returns a straight path between two servers of the same component, such as replicas, or null. */
function findInternalPath({ components }: Layout, { from, to }: FlightPicture): Polyline | null {
  const owner = components.find(({ places }) => places.has(from) && places.has(to))
  if (owner === undefined) return null
  const locate = (box: Box) => ({ at: translatePoint(centre(box), owner, 1), towards: { x: 0, y: 0 } })
  return buildPolyline([locate(owner.places.get(from)!), locate(owner.places.get(to)!)])
}
