// Replica placement. A key's replicas are the first nodes in its preference list that are in different failure domains.
// In Dynamo (SOSP 2007, §4.3), the preference list skips further tokens of nodes that are already in the list. Here the
// list also skips nodes on the same host, rack or zone, as HDFS (Shvachko et al., MSST 2010, §3) and Cassandra's
// topology strategy do.

import type { Placement } from './placement.ts'

/**
 * The level at which replicas should be in different failure domains. A zone contains racks, and a rack contains hosts.
 */
export type FailureDomainLevel = 'zone' | 'rack' | 'host'

const LEVELS: readonly FailureDomainLevel[] = ['zone', 'rack', 'host']

/**
 * Truncates a domain path to `level`. "eu/r1/h1" is host h1 in rack r1 of zone eu. A name without slashes serves as all
 * three levels.
 */
export function domainAt(domain: string, level: FailureDomainLevel): string {
  return domain
    .split('/')
    .slice(0, LEVELS.indexOf(level) + 1)
    .join('/')
}

/**
 * Returns the member indices of up to `count` replicas, primary first. If there are fewer zones than replicas, the
 * remaining replicas are spread over different racks, then over different hosts, and finally placed in preference list
 * order. If `apart` is null, failure domains are ignored.
 */
export function copiesOf(
  placement: Placement,
  hash: number,
  key: string,
  count: number,
  apart: FailureDomainLevel | null,
): readonly number[] {
  if (count === 1) return [placement.owner(hash, key)]
  const order = placement.preference(hash, key)
  const { shard } = placement.members[order[0]!]!
  // Prefer members of the primary's shard. Other nodes are used only if the shard has lost a member.
  const replicas =
    shard === undefined ? [] : order.filter((member) => placement.members[member]!.shard === shard)
  const levels = apart === null ? [] : LEVELS.slice(LEVELS.indexOf(apart))
  const chosen: number[] = []
  for (const offered of [replicas, order]) {
    for (const level of levels) if (chosen.length < count) addApart(chosen, offered, placement, level)
    chosen.push(...offered.filter((member) => !chosen.includes(member)))
  }
  return chosen.slice(0, count)
}

function addApart(
  chosen: number[],
  order: readonly number[],
  { members }: Placement,
  level: FailureDomainLevel,
): void {
  const domainOf = (member: number) => domainAt(members[member]!.domain, level)
  const taken = new Set(chosen.map(domainOf))
  for (const member of order) {
    if (taken.has(domainOf(member))) continue
    taken.add(domainOf(member))
    chosen.push(member)
  }
}
