// Assigns partitions to nodes, and reassigns them when membership changes. A joining node takes partitions from the
// most loaded nodes, and a leaving node's partitions go to the least loaded ones. No partition moves between two
// unchanged nodes, which is why the previous assignment must be stored.

import type { Member, PartitionAssignment } from './placement.ts'

/** A member's partition count while an assignment is being computed. */
interface MemberLoad {
  readonly member: Member
  /** The number of partitions that the member should have, in proportion to its weight. */
  readonly fair: number
  count: number
  /** Whether the member has joined or changed its weight, and therefore needs rebalancing. */
  readonly isNew: boolean
}

/**
 * Assigns the partitions in the given order. Each goes to the member that has the fewest partitions relative to its
 * weight.
 */
export function assignAllPartitions(order: readonly number[], members: readonly Member[]): string[] {
  const hands = memberLoadsOf([], members, order.length, null)
  const owners: string[] = new Array(order.length).fill('')
  for (const part of order) owners[part] = take(emptiest(hands))
  return owners
}

export function reassignOrphans(
  before: PartitionAssignment,
  members: readonly Member[],
): PartitionAssignment {
  const hands = memberLoadsOf(before.owners, members, before.owners.length, before.weights)
  return { ...before, owners: withOrphansAssigned(before.owners, hands), weights: weightsOf(members) }
}

/** Reassigns the partitions whose owner has left, then brings each new or reweighted member to its fair share. */
export function rebalanceAssignment(
  before: PartitionAssignment,
  members: readonly Member[],
): PartitionAssignment {
  const hands = memberLoadsOf(before.owners, members, before.owners.length, before.weights)
  const owners = withOrphansAssigned(before.owners, hands)
  for (const hand of hands) if (hand.isNew) moveToFairShare(hand, hands, owners)
  return { ...before, owners, weights: weightsOf(members) }
}

export function weightsOf(members: readonly Member[]): Readonly<Record<string, number>> {
  return Object.fromEntries(members.map(({ id, weight }) => [id, weight]))
}

function memberLoadsOf(
  owners: readonly string[],
  members: readonly Member[],
  parts: number,
  before: PartitionAssignment['weights'] | null,
): MemberLoad[] {
  const all = members.reduce((sum, { weight }) => sum + weight, 0)
  return members.map((member) => ({
    member,
    fair: (parts * member.weight) / all,
    count: owners.filter((owner) => owner === member.id).length,
    isNew: before !== null && before[member.id] !== member.weight,
  }))
}

function withOrphansAssigned(owners: readonly string[], hands: readonly MemberLoad[]): string[] {
  const known = new Set(hands.map(({ member }) => member.id))
  return owners.map((owner) => (known.has(owner) ? owner : take(emptiest(hands))))
}

function take(hand: MemberLoad): string {
  hand.count++
  return hand.member.id
}

/**
 * Brings a member to its fair share, by taking partitions from the most loaded members or giving partitions to the
 * least loaded members.
 */
function moveToFairShare(hand: MemberLoad, hands: readonly MemberLoad[], owners: string[]): void {
  const others = hands.filter((other) => other !== hand)
  if (others.length === 0) return
  while (hand.count + 1 <= hand.fair) {
    const donor = fullest(others)
    if (donor.count <= donor.fair) return
    transferPartition(donor, hand, owners)
  }
  while (hand.count - 1 >= hand.fair) transferPartition(hand, emptiest(others), owners)
}

function transferPartition(from: MemberLoad, to: MemberLoad, owners: string[]): void {
  owners[owners.lastIndexOf(from.member.id)] = to.member.id
  from.count--
  to.count++
}

function emptiest(hands: readonly MemberLoad[]): MemberLoad {
  const after = ({ count, member }: MemberLoad) => (count + 1) / member.weight
  return hands.reduce((best, hand) => (after(hand) < after(best) ? hand : best))
}

function fullest(hands: readonly MemberLoad[]): MemberLoad {
  const now = ({ count, member }: MemberLoad) => count / member.weight
  return hands.reduce((best, hand) => (now(hand) > now(best) ? hand : best))
}
