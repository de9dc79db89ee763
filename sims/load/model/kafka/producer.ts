// Makes a caller follow partition leaders. Like a database driver, it resends within one attempt, so the call's
// timeout acts as Kafka's delivery timeout.

import type { CallPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import { findAttempt } from '../calls/attempts.ts'
import { type Call, type LoadCtx, plansOf } from '../calls/callState.ts'
import { resend } from '../calls/driver.ts'
import { type CallerMemory, transmit } from '../calls/transmit.ts'
import { mergeLeaders, refreshLeaders, streamIndexOf } from './client.ts'
import type { Leaders } from './messages.ts'

/** All clusters of a call share the first one's timer. */
export function watchProducers({ box, producers }: Call, { streams }: CallPlan, ctx: LoadCtx): void {
  if (producers![0]!.isWatching) return
  producers![0]!.isWatching = true
  ctx.setTimer(`metadata ${box}`, streams![0]!.probeUs)
}

export function onMetadataTimer({ tries }: CallerMemory, call: Call, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  call.producers![0]!.isWatching = false
  if (call.first < 0) return
  const waitUs = ctx.now() - tries.list[call.first]!.sentUs
  for (const stream of plan.streams!) if (waitUs >= stream.probeUs) refreshLeaders(stream, ctx)
  watchProducers(call, plan, ctx)
}

export function onLeaders(memory: CallerMemory, from: NodeId, m: Leaders, ctx: LoadCtx): void {
  for (const call of memory.calls) {
    const plan = plansOf(ctx)[call.box]!
    const index = streamIndexOf(plan, from)
    if (index < 0) continue
    const [{ leaders, windows }, { idempotence, probeUs }] = [call.producers![index]!, plan.streams![index]!]
    const moved = mergeLeaders(leaders, m)
    for (const [part, { leader }] of leaders.entries()) {
      const isConfirmed = leader === from && m.leaders[part]?.leader === from
      const open = windows[part]!.calls.flatMap((c) => findAttempt(memory.tries, c) ?? [])
      for (const one of open) {
        if (moved.includes(part) || (isConfirmed && one.isParked))
          resend(memory, one, plan.to.indexOf(leader!), ctx)
        else if (isConfirmed && idempotence && one === open[0] && ctx.now() - one.sentUs >= probeUs) {
          // If the oldest request was lost, it holds up all later ones.
          call.servers[one.server]!.active--
          transmit(memory, one, ctx)
        }
      }
    }
  }
}
