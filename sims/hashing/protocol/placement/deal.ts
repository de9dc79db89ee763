// Assigns partitions to nodes, and reassigns them when membership changes. A joining node takes partitions from the
// fullest nodes, and a leaving node's partitions go to the emptiest. No partition moves between two unchanged nodes,
// which is why the previous assignment must be stored.

import type { Deal, Member } from './placement.ts'

/** A member's partition count while an assignment is being computed. */
interface Hand {
  readonly member: Member
  /** The member's fair number of partitions, by weight. */
  readonly fair: number
  count: number
  /** Whether the member has joined or changed its weight, and therefore needs rebalancing. */
  readonly isNew: boolean
}

/** Assigns the partitions in this order, each to the member with the fewest for its weight. */
export function dealAnew(order: readonly number[], members: readonly Member[]): string[] {
  const hands = handsOf([], members, order.length, null)
  const owners: string[] = new Array(order.length).fill('')
  for (const part of order) owners[part] = take(emptiest(hands))
  return owners
}

/** Reassigns only the partitions whose owner has left. */
export function dealOrphans(before: Deal, members: readonly Member[]): Deal {
  const hands = handsOf(before.owners, members, before.owners.length, before.weights)
  return { ...before, owners: adopted(before.owners, hands), weights: weightsOf(members) }
}

/** Reassigns the partitions whose owner has left, then brings each new or reweighted member to its fair share. */
export function dealFairly(before: Deal, members: readonly Member[]): Deal {
  const hands = handsOf(before.owners, members, before.owners.length, before.weights)
  const owners = adopted(before.owners, hands)
  for (const hand of hands) if (hand.isNew) level(hand, hands, owners)
  return { ...before, owners, weights: weightsOf(members) }
}

export function weightsOf(members: readonly Member[]): Readonly<Record<string, number>> {
  return Object.fromEntries(members.map(({ id, weight }) => [id, weight]))
}

function handsOf(
  owners: readonly string[],
  members: readonly Member[],
  parts: number,
  before: Deal['weights'] | null,
): Hand[] {
  const all = members.reduce((sum, { weight }) => sum + weight, 0)
  return members.map((member) => ({
    member,
    fair: (parts * member.weight) / all,
    count: owners.filter((owner) => owner === member.id).length,
    isNew: before !== null && before[member.id] !== member.weight,
  }))
}

function adopted(owners: readonly string[], hands: readonly Hand[]): string[] {
  const known = new Set(hands.map(({ member }) => member.id))
  return owners.map((owner) => (known.has(owner) ? owner : take(emptiest(hands))))
}

function take(hand: Hand): string {
  hand.count++
  return hand.member.id
}

/** Brings a member to its fair share, by taking partitions from the fullest members or giving them to the emptiest. */
function level(hand: Hand, hands: readonly Hand[], owners: string[]): void {
  const others = hands.filter((other) => other !== hand)
  if (others.length === 0) return
  while (hand.count + 1 <= hand.fair) {
    const donor = fullest(others)
    if (donor.count <= donor.fair) return
    pass(donor, hand, owners)
  }
  while (hand.count - 1 >= hand.fair) pass(hand, emptiest(others), owners)
}

/** Moves the last partition of `from` to `to`. */
function pass(from: Hand, to: Hand, owners: string[]): void {
  owners[owners.lastIndexOf(from.member.id)] = to.member.id
  from.count--
  to.count++
}

function emptiest(hands: readonly Hand[]): Hand {
  const after = ({ count, member }: Hand) => (count + 1) / member.weight
  return hands.reduce((best, hand) => (after(hand) < after(best) ? hand : best))
}

function fullest(hands: readonly Hand[]): Hand {
  const now = ({ count, member }: Hand) => count / member.weight
  return hands.reduce((best, hand) => (now(hand) > now(best) ? hand : best))
}
