// A consumer group, by the rules of Kafka. Each partition belongs to one member. Whoever comes, leaves or falls silent starts a
// rebalance: all members join again, and when they have, partitions are assigned. Eager, they give all partitions back before; with
// cooperative rebalancing only those that move.

import type { NodeId } from '../../../../src/kit/index.ts'

export interface Member {
  readonly id: NodeId
  heardUs: number
  /** It takes part in the rebalance that is under way. */
  hasJoined: boolean
  /** Partitions that it has not given back. */
  owned: readonly number[]
}

export interface Group {
  readonly box: string
  /** Counts rebalances: whoever speaks of an earlier one is not heard. */
  generation: number
  members: Member[]
  /** The rebalance waits until then for members that have not joined; 0 when none is under way. */
  untilUs: number
}

/** The first members of a group are given time to come together: `group.initial.rebalance.delay.ms`. */
export const FIRST_DELAY_US = 3_000_000

export function freshGroup(box: string, generation: number): Group {
  return { box, generation, members: [], untilUs: 0 }
}

/** Somebody joins, for the first time or again, with the partitions that it keeps. `longestUs`: others may take so long. */
export function join(
  group: Group,
  id: NodeId,
  owned: readonly number[],
  nowUs: number,
  longestUs: number,
): void {
  const isFirst = group.members.length === 0
  group.members = group.members.filter((member) => member.id !== id)
  group.members.push({ id, heardUs: nowUs, hasJoined: true, owned })
  if (group.untilUs === 0) group.untilUs = nowUs + (isFirst ? FIRST_DELAY_US : longestUs)
}

/** A heartbeat. True if the member must join again: it is unknown, or a rebalance waits for it. */
export function beat(group: Group, id: NodeId, generation: number, nowUs: number): boolean {
  const member = group.members.find((one) => one.id === id)
  if (member === undefined) return true
  member.heardUs = nowUs
  return !member.hasJoined && (group.untilUs > 0 || generation !== group.generation)
}

export function leave(group: Group, id: NodeId, nowUs: number, longestUs: number): void {
  const before = group.members.length
  group.members = group.members.filter((member) => member.id !== id)
  if (group.members.length < before && group.untilUs === 0) group.untilUs = nowUs + longestUs
}

/** Members that have been silent for the session timeout. */
export function silent({ members }: Group, nowUs: number, sessionUs: number): readonly NodeId[] {
  return members.filter(({ heardUs }) => nowUs - heardUs >= sessionUs).map(({ id }) => id)
}

/** Everybody is there, or has been waited for long enough. The first members always wait for others. */
export function isComplete({ generation, members, untilUs }: Group, nowUs: number): boolean {
  if (untilUs === 0) return false
  return nowUs >= untilUs || (generation > 0 && members.every(({ hasJoined }) => hasJoined))
}

/** Ends the rebalance. Gives the partitions of each member; whoever has not joined is no member any more. */
export function assign(group: Group, partitions: number): readonly (readonly number[])[] {
  group.members = group.members.filter(({ hasJoined }) => hasJoined)
  group.generation++
  group.untilUs = 0
  const shares = sharesOf(group.members, partitions)
  group.members.forEach((member, i) => {
    member.hasJoined = false
    member.owned = shares[i]!
  })
  return shares
}

/** As evenly as can be. A member keeps what it has, up to its share; what it has too much is free only once it has given it back. */
function sharesOf(members: readonly Member[], partitions: number): readonly (readonly number[])[] {
  const order = [...members.keys()].sort(
    (a, b) => members[b]!.owned.length - members[a]!.owned.length || a - b,
  )
  const shares: number[][] = members.map(() => [])
  const least = Math.floor(partitions / Math.max(1, members.length))
  const isOwned = new Set(members.flatMap(({ owned }) => owned))
  const free = Array.from({ length: partitions }, (_, part) => part).filter((part) => !isOwned.has(part))
  order.forEach((i, place) => {
    const most = least + (place < partitions % members.length ? 1 : 0)
    shares[i]!.push(...members[i]!.owned.slice(0, most))
    while (shares[i]!.length < most && free.length > 0) shares[i]!.push(free.shift()!)
  })
  return shares
}
