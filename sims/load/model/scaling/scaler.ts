// An autoscaler modeled on the Kubernetes autoscaler. It periodically measures the utilization of its servers, computes
// the desired count, and starts or stops servers. The desired count is stored on disk, but the recent recommendations
// are kept only in memory.

import { type ScalerPlan, scalerPlan } from '../../../../src/design/plan.ts'
import type { NodeState } from '../../../../src/kit/index.ts'
import type { Ctx, Process } from '../../system.ts'
import type { Measurement } from './messages.ts'
import { type Measured, nextCount, type Recommendation, recommendCount } from './recommendation.ts'

export interface ScalerDisk {
  /** The number of servers that should be running, or 0 before the first scaling decision. */
  readonly servers: number
}

/**
 * A server's cumulative busy time at `atUs`, and its utilization since the previous sample (null for the first sample).
 */
interface Sample {
  readonly atUs: number
  readonly busyUs: number
  readonly busy: number | null
  /** As in `Measurement`. */
  readonly running?: number
}

export interface ScalerMemory {
  servers: number
  /** The recommendations within the stabilization window, oldest first. */
  wishes: Recommendation[]
  round: number
  samples: (Sample | null)[]
  /** For each server, whether it has replied in this round. */
  heard: boolean[]
  isDeciding: boolean
  calls: never[]
}

type State = NodeState<ScalerDisk, ScalerMemory>
type ScalerCtx = Ctx<ScalerDisk>

/** After this long, the autoscaler decides without the servers that have not replied. */
const MEASURE_TIMEOUT_US = 1_000_000

export const scaler: Process<ScalerDisk, ScalerMemory> = {
  name: 'scaler',

  format: () => ({ servers: 0 }),

  boot(disk, ctx) {
    const { min, to, lookUs } = scalerPlan(ctx)
    const servers = Math.max(min, disk.servers)
    ctx.setTimer('look', lookUs)
    return {
      servers,
      // Treat the current server count as a recommendation, so that restarting the autoscaler does not cause an
      // immediate scale-down.
      wishes: [newRecommendation(ctx.now(), servers)],
      round: 0,
      samples: to.map(() => null),
      heard: to.map(() => false),
      isDeciding: false,
      calls: [],
    }
  },

  onMessage(state, from, m, ctx) {
    if (m.type !== 'Measured') return
    const { memory } = state
    const at = scalerPlan(ctx).to.indexOf(from)
    if (m.round !== memory.round || !memory.isDeciding || at < 0) return
    memory.heard[at] = true
    memory.samples[at] = nextSample(memory.samples[at] ?? null, m)
    if (memory.heard.slice(0, memory.servers).every(Boolean)) decide(state, ctx)
  },

  onTimer(state, timer, ctx) {
    if (timer === 'look') startMeasuring(state.memory, ctx)
    else if (state.memory.isDeciding) decide(state, ctx)
  },
}

function newRecommendation(atUs: number, servers: number): Recommendation {
  return Object.freeze({ atUs, servers })
}

function startMeasuring(memory: ScalerMemory, ctx: ScalerCtx): void {
  const { to, lookUs } = scalerPlan(ctx)
  memory.round++
  memory.isDeciding = true
  memory.heard = to.map(() => false)
  for (const id of to.slice(0, memory.servers)) ctx.send(id, { type: 'Measure', round: memory.round })
  ctx.setTimer('look', lookUs)
  ctx.setTimer('decide', Math.min(MEASURE_TIMEOUT_US, lookUs / 2))
}

/**
 * Builds a sample, or returns null if the server is off. `busy` is null after a start or restart, because there is no
 * earlier sample to compare with.
 */
function nextSample(
  before: Sample | null,
  { isOn, busyUs, atUs, workers, running }: Measurement,
): Sample | null {
  if (!isOn) return null
  const isFirst = before === null || busyUs < before.busyUs || atUs <= before.atUs
  const busy = isFirst ? null : (busyUs - before.busyUs) / (atUs - before.atUs) / workers
  return { atUs, busyUs, busy, ...(running !== undefined && { running }) }
}

function decide({ memory }: State, ctx: ScalerCtx): void {
  const plan = scalerPlan(ctx)
  const nowUs = ctx.now()
  memory.isDeciding = false
  ctx.clearTimer('decide')
  const before = memory.servers
  const wished = recommendCount(
    before,
    plan.max === undefined ? measuredIn(memory) : extrapolate(memory),
    plan.target,
  )
  const lately = memory.wishes.filter(({ atUs }) => atUs > nowUs - plan.windowUs)
  const servers = nextCount(before, wished, ctx.broken.noWindow === true ? [] : lately, {
    min: plan.min,
    max: plan.max ?? plan.to.length,
  })
  memory.wishes = [...lately, newRecommendation(nowUs, wished)]
  memory.servers = servers
  if (servers !== before) {
    ctx.note(servers > before ? 'scalesUp' : 'scalesDown', before, servers, wished)
    ctx.write('servers', servers)
    ctx.sync()
  }
  broadcastStartStop(servers, plan, ctx)
}

function measuredIn({ servers, samples, heard }: ScalerMemory): Measured {
  const known = samples.slice(0, servers)
  const busy = known.flatMap((sample, i) => (heard[i]! && sample?.busy != null ? [sample.busy] : []))
  const missing = heard.slice(0, servers).filter((isHeard) => !isHeard).length
  return { busy, missing, starting: servers - busy.length - missing }
}

/** Each measured node speaks for its share of the real servers that run. */
function extrapolate({ servers, samples, heard }: ScalerMemory): Measured {
  const shareOf = (count: number, i: number) => Math.floor((count + i) / samples.length)
  const busy = samples.flatMap((sample, i) =>
    heard[i]! && sample?.busy != null ? new Array<number>(shareOf(sample.running!, i)).fill(sample.busy) : [],
  )
  const missing = heard.reduce((sum, isHeard, i) => sum + (isHeard ? 0 : shareOf(servers, i)), 0)
  return { busy, missing, starting: Math.max(0, servers - busy.length - missing) }
}

/** Sends Start or Stop to every server after every decision, because earlier messages may have been lost. */
function broadcastStartStop(servers: number, { to, max }: ScalerPlan, ctx: ScalerCtx): void {
  to.forEach((id, i) => {
    ctx.send(id, max === undefined ? { type: i < servers ? 'Start' : 'Stop' } : { type: 'Resize', servers })
  })
}
