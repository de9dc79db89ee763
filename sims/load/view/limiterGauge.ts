// The displayed state of a rate limiter. A limiter updates itself only when a request arrives, so this file works out
// what a request would find now.

import { type BoxPlan, boxPlan } from '../../../src/design/plan.ts'
import { MS } from '../../../src/kit/index.ts'
import type { BoxPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { formatEstimate } from '../../../src/kit/util/estimate.ts'
import { admit, freshLimiter, type Limiter, type LimitRule, windowOf } from '../model/limits/limiter.ts'
import { isCountedElsewhere } from '../model/limits/limits.ts'
import { scaleLimit } from '../model/sampling/limits.ts'
import type { PictureNode, PictureView, ServerName } from '../system.ts'
import { isSampled, perServer } from './realCounts.ts'

/** A per-user limit has one limiter for each user, so it is not drawn. */
export function hasOwnLimiter(plan: BoxPlan, { broken }: PictureView): boolean {
  return plan.limit > 0 && !plan.byUser && (!isCountedElsewhere(plan) || broken.countsLocally === true)
}

/** Returns null unless the server has exactly one limiter. A shared counter creates its limiter on first use. */
export function describeLimiter(node: PictureNode<ServerName>, view: PictureView): BoxPicture['bucket'] {
  const plan = boxPlan(node)
  const { limiters, latest } = node.memory!.limits
  const [state, second] = Object.values(limiters)
  // A shared counter of a sampled run knows only the scaled rule.
  const rule = hasOwnLimiter(plan, view) ? plan : plan.limit === 0 && !isSampled(node) ? latest : null
  if (rule === null || second !== undefined) return null
  const { limit, burst } = rule
  const limiter = view.broken.fixedWindow === true ? 'fixed' : rule.limiter
  const nowUs = node.clock.monotonicUs
  const real = { limiter, limit, burst }
  const scaled = scaleLimit(real, perServer(node, 1))
  const admissible = countAdmissible(state?.kind === limiter ? state : freshLimiter(), scaled, nowUs)
  const left = Math.round((admissible * capacityOf(real)) / capacityOf(scaled))
  const format = (count: number) => (isSampled(node) && count >= 1000 ? formatEstimate(count) : count)
  if (limiter === 'bucket' || limiter === 'gcra')
    return {
      level: left,
      of: burst,
      says: `${format(left)}/${format(burst)} tokens`,
      note: `refills at ${format(limit)}/s`,
    }
  if (limiter === 'leaky')
    return {
      level: burst + 1 - left,
      of: burst + 1,
      says: `room for ${format(left)}`,
      note: `drains at ${format(limit)}/s`,
    }
  const { quota, windowUs } = windowOf(limit)
  const note =
    limiter === 'fixed' ? `resets in ${Math.ceil((windowUs - (nowUs % windowUs)) / MS)} ms` : 'sliding'
  return {
    level: quota - left,
    of: quota,
    says: `${format(quota - left)}/${format(quota)} in this window`,
    note,
  }
}

/** The requests that an idle limiter admits at once. */
function capacityOf({ limiter, limit, burst }: LimitRule): number {
  if (limiter === 'bucket' || limiter === 'gcra') return burst
  return limiter === 'leaky' ? burst + 1 : windowOf(limit).quota
}

/** Offers requests to a copy of the limiter until it rejects one, so the figure cannot disagree with the algorithm. */
function countAdmissible(state: Limiter, rule: LimitRule, nowUs: number): number {
  const copy = { ...state, log: [...state.log] }
  if (admit(copy, rule, nowUs) === 'refused') return 0
  // These limiters hold a plain count, which saves a long loop when the limit is high.
  if (rule.limiter === 'bucket') return 1 + Math.floor(copy.value)
  if (rule.limiter === 'fixed') return 1 + windowOf(rule.limit).quota - copy.value
  if (rule.limiter === 'log') return 1 + windowOf(rule.limit).quota - copy.log.length
  let count = 1
  while (admit(copy, rule, nowUs) !== 'refused') count++
  return count
}
