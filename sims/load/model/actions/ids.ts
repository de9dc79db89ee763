// Id generators: random ids, Snowflake ids, and ranges leased from a database.

import { boxPlan } from '../../../../src/design/plan.ts'
import { MS } from '../../../../src/kit/index.ts'
import { MAX_NODES } from '../../../../src/kit/topology/topology.ts'
import type { LoadCtx } from '../calls/callState.ts'
import { legOf } from '../requests/requestMetadata.ts'
import { type Job, updateData } from '../servers/jobs.ts'
import { type DataEvent, type DataMemory, dataStateOf, report } from './events.ts'
import { RANDOM_IDS } from './population.ts'

/** The tick is ten times Snowflake's, so that a server uses many of its ticks at simulated request rates. */
const TICK_US = 10 * MS
const IDS_PER_TICK = 64

/** Gives a request an id, if this server generates one for it. Returns the time to wait first, or 0. */
export function generateId(memory: DataMemory, job: Job, ctx: LoadCtx): number {
  const plan = boxPlan(ctx).generators?.[legOf(job.about)]
  if (plan === undefined) return 0
  if (plan.generator === 'snowflake') return generateSnowflake(memory, job, plan.clockGuard, ctx)
  assignId(memory, job, Math.floor(ctx.random('id') * RANDOM_IDS) + 1, 'random', ctx)
  return 0
}

function generateSnowflake(memory: DataMemory, job: Job, isGuarded: boolean, ctx: LoadCtx): number {
  const last = dataStateOf(memory).snowflake
  const tick = Math.max(0, Math.floor(ctx.wallNow() / TICK_US))
  if (isGuarded && tick < last.tick) return (last.tick - tick) * TICK_US
  const sequence = tick === last.tick ? last.sequence + 1 : 0
  if (sequence === IDS_PER_TICK) return TICK_US
  Object.assign(last, { tick, sequence })
  const server = [...ctx.group('service'), ...ctx.group('worker')].indexOf(ctx.id)
  assignId(memory, job, (tick * MAX_NODES + server) * IDS_PER_TICK + sequence, 'snowflake', ctx)
  return 0
}

/** Returns false if the range from this database is used up. */
export function takeLeasedId(memory: DataMemory, job: Job, database: string, ctx: LoadCtx): boolean {
  const range = dataStateOf(memory).ranges[database]
  if (range === undefined || range.next > range.last) return false
  assignId(memory, job, range.next++, 'range', ctx)
  return true
}

type Generator = Extract<DataEvent, { kind: 'generated' }>['generator']

function assignId(memory: DataMemory, job: Job, id: number, generator: Generator, ctx: LoadCtx): void {
  report(memory, { kind: 'generated', data: updateData(job, { id }), generator, wallUs: ctx.wallNow() }, ctx)
  ctx.note('generates', job.n, id)
}
