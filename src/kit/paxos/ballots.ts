// The rules that single-decree Paxos and Paxos Commit share. Lamport 2001, "Paxos Made Simple", §2.2.

/** The size of a majority quorum. Any two such quorums share an acceptor. */
export function majoritySize(acceptorCount: number): number {
  return Math.floor(acceptorCount / 2) + 1
}

/**
 * Returns the highest-numbered accepted proposal, whose value a new ballot must adopt (rule P2c). Returns null if the
 * proposer is free to choose any value.
 */
export function proposalToAdopt<P extends { readonly ballot: number }>(accepted: readonly P[]): P | null {
  return accepted.reduce<P | null>(
    (best, one) => (best === null || one.ballot > best.ballot ? one : best),
    null,
  )
}
