// Chooses the rates of proposed flows: what the users state, or else a load that the design can carry.

import { memoize } from '../../kit/util/memoize.ts'
import { MS, S } from '../../kit/util/time.ts'
import { type Component, type Design, type Flow, findComponent } from '../design.ts'
import { isQueueKind, isRouterKind, kindSpecOf } from '../kinds.ts'
import { FLOW_DEFAULTS } from '../options/flows.ts'
import { nameAt, toStops } from '../visits.ts'

const TARGET_UTILIZATION = 0.5
const ROUND_TRIP_US = 3 * MS
/** The share of writes, where reads and writes are separate flows. */
const WRITE_SHARE = 0.2
const MIN_RATE = 0.1
/** The label of the users that are added for schedulers, feeds and other components that nothing calls. */
export const BACKGROUND_USERS = 'Other traffic'
const BACKGROUND_RATE = 10

export function assignRates(design: Design, flows: readonly Flow[]): Flow[] {
  const wanted = flows.map((flow) => withWorkload(flow, flows, findComponent(design, flow.from)!))
  const utilizations = new Map<string, number>()
  for (const flow of wanted)
    for (const [name, cost] of estimateCosts(design, flow))
      utilizations.set(name, (utilizations.get(name) ?? 0) + cost * Number(flow.options.rate))
  return wanted.map((flow) => {
    if ('rate' in findComponent(design, flow.from)!.options) return flow
    const busiest = Math.max(TARGET_UTILIZATION, ...flow.hops.map(({ to }) => utilizations.get(to)!))
    const rate = roundDown((Number(flow.options.rate) * TARGET_UTILIZATION) / busiest)
    return { ...flow, options: { ...flow.options, rate } }
  })
}

function roundDown(rate: number): number {
  if (rate < 1) return Math.max(MIN_RATE, Math.floor(rate * 10) / 10)
  return rate < 10 ? Math.floor(rate) : 5 * Math.floor(rate / 5)
}

/** Divides the users' workload among their flows. */
function withWorkload(flow: Flow, flows: readonly Flow[], { options, label }: Component): Flow {
  const writeShare = Number(options.writes || WRITE_SHARE)
  const weightOf = ({ options: { writes } }: Flow) =>
    writes === 1 ? writeShare : writes === 0 ? 1 - writeShare : 1
  const siblings = flows.filter(({ from }) => from === flow.from)
  const total = siblings.reduce((sum, each) => sum + weightOf(each), 0)
  const share = total === 0 ? 1 / siblings.length : weightOf(flow) / total
  const rate =
    Math.round(
      100 *
        share *
        Number(options.rate ?? (label === BACKGROUND_USERS ? BACKGROUND_RATE : FLOW_DEFAULTS.rate)),
    ) / 100
  const writes = Number.isInteger(flow.options.writes)
    ? flow.options.writes!
    : (options.writes ?? flow.options.writes!)
  return {
    ...flow,
    options: {
      rate,
      ...(writes !== 0 && { writes }),
      ...(Boolean(options.keys) && { keys: options.keys! }),
      ...(flow.options.newKeys === true && { newKeys: true }),
    },
  }
}

function numberOf({ kind, options }: Component, key: 'workers' | 'serviceUs'): number {
  return Number(options[key] ?? kindSpecOf(kind).defaults[key] ?? (key === 'workers' ? Infinity : 0))
}

/**
 * The utilization that 1 req/s of a flow causes at each component. Unlike the estimates behind warnings it is
 * pessimistic: every cache misses, and a worker is held while its calls run.
 */
function estimateCosts(design: Design, flow: Flow): Map<string, number> {
  const hops = flow.hops.map(toStops)
  const get = (stop: string) => findComponent(design, nameAt(stop))!
  const shareOf = memoize((name: string) =>
    isRouterKind(get(name).kind)
      ? 1 / Math.max(1, listAwaited(name).filter((to) => get(to).kind === 'service').length)
      : 1,
  )
  const listAwaited = (name: string) =>
    hops
      .filter(
        (hop) =>
          hop.from === name &&
          design.connections.some(
            ({ from, to, isAsync }) => !isAsync && from === nameAt(name) && to === nameAt(hop.to),
          ),
      )
      .map(({ to }) => to)
  const visitsOf = memoize((name: string): number =>
    hops
      .filter(({ to }) => to === name)
      .reduce(
        (sum, { from }) => sum + visitsOf(from) * shareOf(from),
        name === flow.from ? get(name).count : 0,
      ),
  )
  const holdUsOf = memoize((name: string): number =>
    (isQueueKind(get(name).kind) ? [] : listAwaited(name)).reduce(
      (sum, to) => sum + (ROUND_TRIP_US + holdUsOf(to)) * shareOf(name),
      numberOf(get(name), 'serviceUs'),
    ),
  )
  const costOf = (name: string) => {
    const component = get(name)
    const { kind, count, options } = component
    const capacity = Math.min(
      (numberOf(component, 'workers') * S) / holdUsOf(name),
      Number(options.capacity || Infinity),
      Number(options.rateLimit || Infinity),
    )
    return visitsOf(name) / capacity / (kind === 'store' ? 1 : count)
  }
  const costs = new Map<string, number>()
  for (const stop of new Set(hops.map(({ to }) => to)))
    costs.set(nameAt(stop), (costs.get(nameAt(stop)) ?? 0) + (costOf(stop) || 0))
  return costs
}
