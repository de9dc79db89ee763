// Which keys clients ask for by themselves: all alike, or, for a share of operations, where the crowd goes. Every
// operation takes the same number of draws, whatever the crowd does.

import type { ClientCtx } from './clientState.ts'
import { celebrity, firstRecent, namedKeys, postName } from './keys.ts'

export function drawKey(ctx: ClientCtx): string {
  const { posts, crowd, crowdShare } = ctx.settings
  const place = ctx.random('workload key')
  const isWithCrowd = ctx.random('workload crowd') < crowdShare
  const named = namedKeys(ctx.plan)
  if (named !== undefined)
    return named[crowd !== 'even' && isWithCrowd ? 0 : Math.floor(place * named.length)]!
  if (crowd === 'celebrity' && isWithCrowd) return celebrity(posts)
  const from = crowd === 'recent' && isWithCrowd ? firstRecent(posts) : 0
  return postName(from + Math.floor(place * (posts - from)))
}

/** The key that is salted, if any is. */
export function isCelebrity(key: string, ctx: ClientCtx): boolean {
  const { crowd, posts } = ctx.settings
  return crowd === 'celebrity' && key === celebrity(posts)
}
