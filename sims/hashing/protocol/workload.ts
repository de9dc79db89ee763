// Picks keys for the automatic workload, either uniformly or with a fraction of the operations going to hot keys. Every
// operation makes the same number of random draws, regardless of the traffic pattern.

import type { ClientCtx } from './clientState.ts'
import { celebrityKeyOf, firstRecent, namedKeys, postName } from './keys.ts'

export function drawKey(ctx: ClientCtx): string {
  const { posts, crowd, crowdShare } = ctx.settings
  const place = ctx.random('workload key')
  const isWithCrowd = ctx.random('workload crowd') < crowdShare
  const named = namedKeys(ctx.plan)
  if (named !== undefined)
    return named[crowd !== 'even' && isWithCrowd ? 0 : Math.floor(place * named.length)]!
  if (crowd === 'celebrity' && isWithCrowd) return celebrityKeyOf(posts)
  const from = crowd === 'recent' && isWithCrowd ? firstRecent(posts) : 0
  return postName(from + Math.floor(place * (posts - from)))
}

/** Whether `key` is the workload's hot key, which is the only one that can be salted. */
export function isCelebrity(key: string, ctx: ClientCtx): boolean {
  const { crowd, posts } = ctx.settings
  return crowd === 'celebrity' && key === celebrityKeyOf(posts)
}
