// The fixed facts behind the actions: stock, id spaces, who is online, and who follows whom.

import type { ActionId } from '../../../../src/design/actions.ts'
import type { DataStep } from '../../../../src/design/flowPlan.ts'
import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'

/** New items keep going on sale, so that a fault at any time meets a sale in progress. */
export const SALE = { items: 2, stock: 20, everyUs: 2 * S }
/** A driver comes free at each interval, and riders' maps show the latest few, taken or not. */
export const DRIVERS = { everyUs: 100 * MS, shown: 20 }
export const RANDOM_IDS = 4_096
/** At each interval one user vanishes and another comes online. */
export const PRESENCE = { online: 20, everyUs: S }
export const NETWORK = { users: 1_000, followees: 50, celebrities: 2 }
/** The time within which an asynchronous effect must show. */
export const GRACE_US = 5 * S

export const isCelebrity = (author: number): boolean => author > NETWORK.users
export const celebrityAt = (index: number): number => NETWORK.users + 1 + index

/** Users form a ring, and each follows the next few. */
export function followeeOf(reader: number, index: number): number {
  return ((reader + index) % NETWORK.users) + 1
}

export function followerOf(author: number, index: number): number {
  return isCelebrity(author) ? index + 1 : ((author - 2 - index + NETWORK.users) % NETWORK.users) + 1
}

export function follows(reader: number, author: number): boolean {
  return isCelebrity(author) || (author - 1 - reader + NETWORK.users) % NETWORK.users < NETWORK.followees
}

export function countFanOut(action: ActionId, each: DataStep['each']): number {
  if (each === 'once') return 1
  if (each === 'celebrities') return NETWORK.celebrities
  return action === 'celebrity-post' ? NETWORK.users : NETWORK.followees
}
