// The stored data: posts, numbered in the order they were written. Each post belongs to a user, and each user to a
// region. The choice of partition key determines both load balance and query cost.

import type { Plan } from '../../../src/kit/index.ts'

/** The attribute of a post that serves as its partition key. */
export type PartitionBy = 'post' | 'user' | 'region' | 'day'

/** A query: all posts of a user, or the latest tenth of all posts. */
export type QueryBy = 'user' | 'recent'

const POSTS_PER_USER = 5
const DAYS = 10
/** The maximum number of salted keys that the hot key can be split into. */
export const MAX_SALTS = 8

export function postName(index: number): string {
  return `post:${String(index).padStart(3, '0')}`
}

/** Extracts the post number from a key. A salted key has the same number as the original post. */
function postIndex(key: string): number {
  return Number(key.slice(5, 8))
}

/** Builds a salted key such as "post:033~2", which may hash to a different node. Salt 0 gives the original key. */
export function saltedName(key: string, salt: number): string {
  return salt === 0 ? key : `${key}~${salt}`
}

/** The name of a two-key write, such as "post:010+post:011". */
export function pairName(key: string, other: string): string {
  return `${key}+${other}`
}

export function pairOf(name: string): readonly string[] {
  return name.split('+')
}

/** The key that receives the extra traffic in a hot-key workload. */
export function celebrityKeyOf(posts: number): string {
  return postName(Math.floor(posts / 3))
}

/** All keys that exist at the start: the posts, and the salted variants of the hot key. */
export function allKeys(posts: number): readonly string[] {
  const names = Array.from({ length: posts }, (_, i) => postName(i))
  const others = Array.from({ length: MAX_SALTS - 1 }, (_, i) => saltedName(celebrityKeyOf(posts), i + 1))
  return [...names, ...others]
}

export const NAMED_KEYS_PLAN = {
  keys: 'cherry mango kiwi clove kale banana mint wheat grape leek oat cumin'.split(' '),
  /**
   * This seed was chosen so that, with nodes A to D, the key labels do not overlap and adding a node moves the expected
   * fraction of the keys.
   */
  hashSeed: 569_834,
}

/** The keys that a scenario lists explicitly in place of numbered posts, or undefined if it lists none. */
export function namedKeys(plan: Plan | undefined): readonly string[] | undefined {
  return plan?.keys as readonly string[] | undefined
}

export function userOf(key: string): string {
  return `user:${String(Math.floor(postIndex(key) / POSTS_PER_USER)).padStart(2, '0')}`
}

function regionOf(key: string): string {
  return regionOfUser(userOf(key))
}

/**
 * The region of a user such as "user:07". 60% of users are in the first region, 30% in the second and 10% in the third.
 */
export function regionOfUser(user: string): string {
  const last = Number(user.slice(5)) % 10
  return last < 6 ? 'region:eu' : last < 9 ? 'region:us' : 'region:ap'
}

/** The day on which a post was written. There are ten days, and the last one is today. */
function dayOf(key: string, posts: number): string {
  return `day:${Math.min(DAYS - 1, Math.floor((postIndex(key) * DAYS) / posts))}`
}

/** Returns the partition key, which is the string that is hashed or sorted to decide where a key is stored. */
export function partitionText(key: string, by: PartitionBy, posts: number): string {
  if (by === 'user') return userOf(key)
  if (by === 'region') return regionOf(key)
  return by === 'day' ? dayOf(key, posts) : key
}

/** The index of the first post that a "recent" query matches. */
export function firstRecent(posts: number): number {
  return posts - Math.max(1, Math.floor(posts / DAYS))
}

/** Whether a query matches this key. Salted copies of a hot key never match, so that each post is counted once. */
export function matchesQuery(key: string, query: QueryBy, of: string, posts: number): boolean {
  if (key.includes('~')) return false
  return query === 'user' ? userOf(key) === of : postIndex(key) >= firstRecent(posts)
}

/**
 * Returns the start keys that divide the data into `ranges` ranges of equal size. Returns fewer if there are not enough
 * distinct partition keys.
 */
export function evenStarts(
  posts: number,
  by: PartitionBy,
  ranges: number,
  named?: readonly string[],
): readonly string[] {
  const all = named ?? Array.from({ length: posts }, (_, i) => partitionText(postName(i), by, posts))
  const texts = [...new Set(all)].sort()
  const count = Math.min(texts.length, ranges)
  return Array.from({ length: count }, (_, i) =>
    i === 0 ? '' : texts[Math.floor((i * texts.length) / count)]!,
  )
}
