// Proposes request flows for a design: one per route, split into reads and writes where their paths differ.

import { type Connection, type Design, type Flow, MAX_FLOWS } from '../design.ts'
import { proposeHops } from './proposeHops.ts'
import { assignRates, BACKGROUND_USERS } from './rates.ts'
import { type Access, Routes } from './routes.ts'
import { shorten } from './wording.ts'

const MAX_TITLE_LENGTH = 26
/** The share of writes in a flow that both reads and writes. */
const MIXED_WRITES = 0.1

interface Request {
  readonly calls: readonly Connection[]
  readonly writes: number
  readonly suffix: string
}

interface Traced extends Request {
  /** The path that the request was made for. Its reads and writes share it. */
  readonly path: readonly Connection[]
}

export function proposeFlows(design: Design): Flow[] {
  return rateFlows(new Routes(design))
}

/** The proposed flows that carry traffic, with their rates. */
export function rateFlows(routes: Routes): Flow[] {
  return assignRates(routes.design, traceFlows(routes)).filter(
    ({ hops, options }) => hops.length > 0 && options.rate !== 0,
  )
}

/** The proposed flows, without rates. */
function traceFlows(routes: Routes): Flow[] {
  const senders = routes.design.components.filter(({ kind }) => kind === 'users')
  const paths = senders.map(({ name }) => [
    ...listPaths(name, 'read', routes),
    ...listPaths(name, 'write', routes),
  ])
  // Every group of users takes each route that it can reach. If that makes too many flows, they divide the routes.
  const all = paths.reduce<Traced[]>((earlier, own) => coverPaths(own, routes, earlier), [])
  const requests = all.length <= MAX_FLOWS ? all : coverPaths(paths.flat(), routes, []).slice(0, MAX_FLOWS)
  const flows: Flow[] = []
  for (const request of requests) {
    const { calls, writes, path } = request
    flows.push({
      name: nameRequest(request, findNamesake(request, requests, routes), routes, flows),
      from: path[0]!.from,
      options: {
        writes,
        ...(writes > 0 && calls.some((call) => routes.isUpload(call, calls)) && { newKeys: true }),
      },
      hops: proposeHops(calls, routes, writes),
    })
  }
  return flows
}

/** Adds requests until the last connection of every path is used. */
function coverPaths(paths: readonly Connection[][], routes: Routes, earlier: readonly Traced[]): Traced[] {
  const used = new Set<Connection>()
  const requests = [...earlier]
  for (const path of paths) {
    if (used.has(path.at(-1)!) || requests.length > MAX_FLOWS) continue
    for (const request of listRequests(routes.extend(path, used), routes, used)) {
      requests.push({ ...request, path })
      for (const call of request.calls) used.add(call)
    }
  }
  return requests
}

/** The shortest path from the users to each connection that reads or writes can take. */
function listPaths(users: string, access: Access, routes: Routes): Connection[][] {
  const shortest = new Map<string, Connection[]>([[users, []]])
  const paths: Connection[][] = []
  for (const [name, before] of shortest)
    for (const call of routes.callsOf(name)) {
      if (!routes.allows(call, access) || before.some(({ from }) => from === call.to)) continue
      paths.push([...before, call])
      if (!shortest.has(call.to)) shortest.set(call.to, paths.at(-1)!)
    }
  return paths
}

function listRequests(path: readonly Connection[], routes: Routes, used: ReadonlySet<Connection>): Request[] {
  const [reads, writes] = [routes.trace(path, 'read', used), routes.trace(path, 'write', used)]
  const required = path.map((call) => routes.accessOf(call))
  const onlyRead = { calls: reads, writes: 0, suffix: '' }
  const onlyWrite = { calls: writes, writes: 1, suffix: '' }
  const touchesData = (calls: readonly Connection[]) => calls.some(({ to }) => routes.isData(to))
  const isWithin = (some: readonly Connection[], all: readonly Connection[]) =>
    some.every((call) => all.includes(call))
  if (required.includes('write')) return [onlyWrite]
  if (required.includes('read')) return [onlyRead]
  // Jobs and feeds exist to change data.
  const isJob =
    routes.titleOf(path[0]!.from) === BACKGROUND_USERS &&
    !['service', 'frontend'].includes(routes.meanings.get(path[0]!.to) ?? '')
  if (isJob && isWithin(reads, writes)) return [onlyWrite]
  if (isWithin(reads, writes) && isWithin(writes, reads))
    return [{ ...onlyRead, writes: touchesData(reads) ? MIXED_WRITES : 0 }]
  if (isWithin(reads, writes) && !touchesData(reads)) return [onlyWrite]
  if (isWithin(writes, reads) && !touchesData(writes)) return [onlyRead]

  return [
    { ...onlyRead, suffix: ': read' },
    { ...onlyWrite, suffix: ': write' },
  ]
}

/** The last routing decision, which leads to the component that handles the request. */
function findHandler(calls: readonly Connection[], routes: Routes, call = calls[0]!): Connection {
  const next = calls.find((each) => each.from === call.to && routes.isRoute(each))
  return next === undefined
    ? call
    : findHandler(
        calls.filter(({ to }) => to !== call.from && to !== call.to),
        routes,
        next,
      )
}

/** The call to the request's handler or, if other routes share that, to the first component that they do not reach. */
function findNamesake({ calls, path }: Traced, all: readonly Traced[], routes: Routes): Connection {
  const handler = findHandler(calls, routes, path[0])
  const rivals = all.filter(
    (other) =>
      other.path !== path &&
      other.path[0]!.from === path[0]!.from &&
      findHandler(other.calls, routes, other.path[0]).to === handler.to,
  )
  const shared = new Set(rivals.flatMap((other) => other.calls.map(({ to }) => to)))
  return (rivals.length > 0 && calls.find(({ to }) => !shared.has(to))) || handler
}

function nameRequest(
  { calls, suffix, path }: Traced,
  { from, to }: Connection,
  routes: Routes,
  others: readonly Flow[],
): string {
  const titleOf = (name: string) => shorten(routes.titleOf(name), MAX_TITLE_LENGTH)
  const isPool = calls.filter((call) => call.from === from && routes.isRoute(call)).length > 1
  const title = (isPool && titleOf(to).replace(/(?:[\s#_-]+\d|\d+$|[\s-][a-z]\b).*/i, '')) || titleOf(to)
  const last = path.at(-1)!
  const via = titleOf(path.length === 1 || last.to === to ? last.from : last.to)
  const names = [
    title,
    `${title} (${others.some(({ from }) => from !== path[0]!.from) ? titleOf(path[0]!.from) : via})`,
    `${title} (${via})`,
    `${title} ${others.length + 1}`,
  ].map((name) => name + suffix)
  return names.find((name) => others.every((other) => other.name !== name)) ?? `Flow ${others.length + 1}`
}
