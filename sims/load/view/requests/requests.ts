// Request tracing: the path of one request, the latency breakdown of recent requests, and why the slowest ones are
// slow.

import { greatest, group } from 'd3-array'
import { boxPlan } from '../../../../src/design/plan.ts'
import {
  type Fact,
  formatThousands,
  milliseconds,
  type NodeId,
  percentile,
  type WhyNotQuestion,
} from '../../../../src/kit/index.ts'
import type {
  ClientPeriod,
  RequestPicture,
  RequestQueryContext,
  RequestSelector,
  Requests,
  TimeShare,
} from '../../../../src/kit/pictures/requestPicture.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { hasSamplesFor, sampleOfRun } from '../../measure/sampling.ts'
import { REASONS } from '../../model/requests/failureWords.ts'
import { NO_FLOW } from '../../model/requests/requestMetadata.ts'
import { listFlows } from '../../model/users/flows.ts'
import type { LoadSystem } from '../../system.ts'
import { listRecentResults } from '../charts.ts'
import { findRequest, listEnded, recentlyEndedRequests } from './find.ts'
import { addHops, type Request } from './hops.ts'
import { listSpans } from './spans.ts'
import { type Part, partsOf } from './time.ts'

const VITALS_US = 5 * S
/** Vitals are read during playback, so under a high load they cover less time. */
const MAX_VITALS_EVENTS = 6_000

export const requests: Requests<LoadSystem> = {
  report(context, which) {
    const ended = typeof which === 'string' ? recentlyEndedRequests(context) : []
    const chosen = choose(context, ended, which)
    addHops(context, chosen === null || ended.includes(chosen) ? ended : [...ended, chosen])
    return {
      request: chosen && pictureOf(context, chosen),
      atUs: context.view.nowUs,
      shares: sharesOf(context, ended),
    }
  },

  vitals(context, samples) {
    const { nowUs, settings } = context.view
    const firstUs = context.trace.atUs(Math.max(0, context.row - MAX_VITALS_EVENTS))
    const ended = listEnded(context, Math.max(firstUs, nowUs - VITALS_US), nowUs)
    addHops(context, ended)
    const typical = choose(
      context,
      ended.filter(({ endedUs }) => endedUs! > nowUs - S),
      'typical',
    )
    return {
      atUs: nowUs,
      ...listRecentResults(samples, context.view),
      goalUs: settings.goalUs,
      typical: typical && pictureOf(context, typical),
      componentP99Us: measureComponents(context, ended),
    }
  },

  whySlow(context) {
    const ended = recentlyEndedRequests(context)
    const slowest = bySpeed(ended).slice(-Math.max(1, Math.round(ended.length / 100)))
    const { goalUs } = context.view.settings
    if (slowest.length === 0 || latencyOf(slowest[0]!) <= goalUs) return null
    addHops(context, slowest)
    return slowQuestion(context, slowest)
  },
}

/** An unanswered call counts with the time that it has taken, or the slowest calls would be missing. */
function measureComponents({ view }: RequestQueryContext, ended: readonly Request[]): Record<string, number> {
  const owners = new Map(view.nodes.map((node) => [node.id, boxPlan(node).box]))
  const served = ended.flatMap(({ hops }) => hops).filter(({ arrivedUs }) => arrivedUs !== null)
  const isSampled = sampleOfRun(view.nodes) > 1
  const byComponent = [...group(served, ({ node }) => owners.get(node)!)]
  return Object.fromEntries(
    byComponent
      .filter(([, hops]) => hasSamplesFor(0.99, hops.length, isSampled))
      .map(([name, hops]) => [
        name,
        percentile(
          hops.map(({ answer, goneUs, arrivedUs }) => (answer?.sentUs ?? goneUs ?? view.nowUs) - arrivedUs!),
          0.99,
        )!,
      ]),
  )
}

function latencyOf({ wantedUs, endedUs }: Request): number {
  return (endedUs ?? wantedUs) - wantedUs
}

function bySpeed(ended: readonly Request[]): readonly Request[] {
  return [...ended].sort((a, b) => latencyOf(a) - latencyOf(b) || a.n - b.n)
}

/** The failure reasons that count as rejections, as opposed to timeouts. */
const REFUSALS: ReadonlySet<string> = new Set(['limit', 'full', 'open', 'pool', 'nobody'])

function choose(
  context: RequestQueryContext,
  ended: readonly Request[],
  which: RequestSelector,
): Request | null {
  switch (which) {
    case 'typical':
      return findTypical(ended)
    case 'slowest':
      return bySpeed(ended).at(-1) ?? null
    case 'refused':
      return ended.findLast(({ why }) => REFUSALS.has(why)) ?? null
    case 'next':
      return findRequest(context, context.view.nowUs, () => true)
    default:
      return 'id' in which
        ? findRequest(context, which.atUs, (n) => n === which.id)
        : findWorst(context, which)
  }
}

/** The median request of those with the usual outcome: success, or the most common failure if most requests fail. */
function findTypical(ended: readonly Request[]): Request | null {
  const failed = ended.filter(({ why }) => why !== '')
  const usual = 2 * failed.length > ended.length ? failed : ended.filter(({ why }) => why === '')
  const alike = greatest(group(usual, ({ why }) => why).values(), ({ length }) => length) ?? []
  return bySpeed(alike)[alike.length >> 1] ?? null
}

/** If no request ended in the period, the group's latest one was still waiting. */
function findWorst(context: RequestQueryContext, { client, fromUs, untilUs }: ClientPeriod): Request | null {
  const ended = bySpeed(listEnded(context, fromUs - 1, untilUs - 1).filter(({ users }) => users === client))
  return (
    ended.findLast(({ why }) => why !== '') ??
    ended.at(-1) ??
    findRequest(context, fromUs, (_, users) => users === client)
  )
}

function pictureOf(context: RequestQueryContext<LoadSystem>, request: Request): RequestPicture {
  const { n, users, wantedUs, endedUs, why, hops } = request
  const flow = listFlows(context.view.nodes)[hops[0]?.ask.flow ?? NO_FLOW]
  return {
    id: n,
    client: users,
    title: `request ${formatThousands(n)}${flow ? ` (${flow.name})` : ''}`,
    fromUs: wantedUs,
    endedUs,
    result: endedUs === null ? 'no reply' : why === '' ? 'OK' : (REASONS[why] ?? why),
    isHarmed: why !== '',
    spans: listSpans(context, request),
  }
}

// Breaks down the requests' total latency by where the time was spent.

function sharesOf(context: RequestQueryContext, all: readonly Request[]): readonly TimeShare[] {
  const parts = all.flatMap((request) => partsOf(request, context.view.nowUs))
  const whole = parts.reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0)
  return timesOf(context, parts).map(({ what, us }) => ({ what, share: us / whole }))
}

interface Time {
  readonly what: string
  readonly us: number
}

function timesOf({ view }: RequestQueryContext, parts: readonly Part[]): readonly Time[] {
  const boxes = new Map<NodeId, string>(view.nodes.map((node) => [node.id, boxPlan(node).box]))
  const times = new Map<string, number>()
  for (const { what, node, fromUs, untilUs } of parts) {
    const name = NAMES[what](boxes.get(node) ?? node)
    times.set(name, (times.get(name) ?? 0) + untilUs - fromUs)
  }
  return [...times].map(([what, us]) => ({ what, us })).sort((a, b) => b.us - a.us)
}

const NAMES: Readonly<Record<Part['what'], (box: string) => string>> = {
  way: () => 'in the network',
  waits: (box) => `queued at ${box}`,
  works: (box) => `processing at ${box}`,
  replicates: (box) => `committing at ${box}`,
  between: () => 'between attempts',
}

function slowQuestion(context: RequestQueryContext, slowest: readonly Request[]): WhyNotQuestion | null {
  const parts = slowest.flatMap((request) => partsOf(request, context.view.nowUs))
  const [max, ...others] = timesOf(context, parts)
  if (max === undefined) return null
  const mean = (us: number) => milliseconds(us / slowest.length)
  const latency = mean(slowest.reduce((sum, request) => sum + latencyOf(request), 0))
  const facts: Fact[] = [max, ...others]
    .filter(({ us }) => us > 0)
    .map(({ what, us }) => ({ holds: us * 10 < max.us, text: `${mean(us)} ms ${what}` }))
  return {
    id: 'slow',
    ask: 'Why is p99 latency so high?',
    about: {},
    answer: {
      say: `The slowest 1% of recent requests spent ${mean(max.us)} of ${latency} ms ${max.what}`,
      facts,
      rule: null,
    },
  }
}
