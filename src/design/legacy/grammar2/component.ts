// Builds a component from everything that the text says about the component: its options, its server count and its
// regions.

import { type Notice, note, ParseError, warning } from '../../../kit/topology/grammar.ts'
import { isUnnamedZone } from '../../../kit/topology/regionText.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { groupSizeOf } from '../../database.ts'
import { type Component, MAX_SERVERS, type Placement, spread } from '../../design.ts'
import { collectOptions, type Site } from './brackets.ts'
import { type ComponentDraft, countServers } from './componentDraft.ts'
import { isCallSetting } from './connections.ts'
import type { Mention } from './draft.ts'
import type { ResolvedKind } from './inferKind.ts'
import { describeReplicas, resolveDatabase } from './replication.ts'
import type { Graph, Subject } from './subjects.ts'
import { resolveUsers } from './users.ts'

const SEVERAL_SERVERS = /^(?:cluster(?:ed)?|active[- /]active)$/i

export function buildComponent(
  subject: Subject,
  typed: ResolvedKind,
  graph: Graph,
  notices: Notice[],
): Component {
  const { name } = subject
  const { kind } = typed
  const replicas = describeReplicas(subject, graph)
  const brackets = [...typed.brackets.values(), replicas]
  notices.push(...brackets.flatMap((bracket) => bracket.notices))
  const settings = brackets
    .flatMap((bracket) => bracket.settings)
    .filter((setting) => !isCallSetting(setting))
  const options = collectOptions(
    settings.filter(({ spec }) => spec.key !== 'count' && spec.key !== 'replicas'),
    name,
    notices,
  )
  const { count, sites } = collectCounts(subject, typed)
  const parts: ComponentDraft = {
    name,
    mention: subject.mentions[0]!,
    options,
    settings,
    sites: [...sites, ...replicas.sites],
    count,
    notices,
  }
  if (kind === 'users') resolveUsers(parts)
  if (kind === 'store') resolveDatabase(parts, subject)
  if ('capacity' in options && 'serviceUs' in options)
    notices.push(warning(`${name} has both a capacity and a service time. The capacity applies.`, name))
  if (parts.count === null && 'minServers' in options && sites.every((site) => site.count === null))
    assumeMaximum(parts, options)
  const servers =
    (kind === 'store' ? groupSizeOf(options) : null) ?? parts.count ?? Math.max(1, countServers(parts.sites))
  if (servers > MAX_SERVERS)
    throw new ParseError(`${name} can have ${formatThousands(MAX_SERVERS)} servers`, parts.mention, name)
  const plural = subject.mentions
    .flatMap((each) => each.options)
    .find(({ text }) => SEVERAL_SERVERS.test(text))
  if (servers === 1 && plural !== undefined)
    notices.push(
      warning(`“${plural.text}” on ${name} has no effect: it is one server. Write “${name} x3”.`, name),
    )
  return { name, kind, count: servers, placement: place(parts, servers), options }
}

/**
 * Collects the total and per-region server counts. If a mention has a count and exactly one region, the count applies
 * to that region. Any other count is the total.
 */
function collectCounts(
  { name, mentions, sites: numbered }: Subject,
  { brackets }: ResolvedKind,
): { count: number | null; sites: Site[] } {
  const sites = new Map<string, Site>(numbered.map((site) => [site.region, site]))
  const roles: Site[] = []
  let total: number | null = null
  const agree = (known: number | null, count: number | null, mention: Mention) => {
    if (known !== null && count !== null && known !== count)
      throw new ParseError(`${name} has ${known} servers in one place and ${count} in another`, mention, name)
    return count ?? known
  }
  for (const mention of mentions) {
    const bracket = brackets.get(mention)!
    const written = bracket.settings
      .filter(({ spec }) => spec.key === 'count')
      .map(({ value }) => Number(value))
    const count = written.reduce((known, each) => agree(known, each, mention), mention.count)
    const here: Site[] = [
      ...(mention.region === null || bracket.sites.some(({ region }) => isUnnamedZone(region))
        ? []
        : [{ region: mention.region, count: null, role: null }]),
      ...bracket.sites,
    ]
    const isLocal = here.length === 1 && here[0]!.count === null
    if (!isLocal) total = agree(total, count, mention)
    for (const site of isLocal ? [{ ...here[0]!, count }] : here) {
      if (site.role !== null) roles.push(site)
      else
        sites.set(site.region, {
          ...site,
          count: agree(sites.get(site.region)?.count ?? null, site.count, mention),
        })
    }
  }
  return { count: total, sites: [...sites.values(), ...roles] }
}

/**
 * Assumes a maximum server count for a bare "api (autoscaling)". An explicit minimum without a maximum is reported as
 * an error elsewhere.
 */
function assumeMaximum(parts: ComponentDraft, options: ComponentDraft['options']): void {
  if (!parts.settings.some(({ spec, isAssumed }) => spec.key === 'minServers' && isAssumed)) return
  parts.count = Number(options.minServers) + 9
  parts.notices.push(
    note(
      `${parts.name} can scale up to ${parts.count} servers. Write “${parts.name} x20” for another maximum.`,
      parts.name,
    ),
  )
}

function place({ name, mention, sites }: ComponentDraft, servers: number): Placement[] {
  if (sites.length === 0) return []
  const open = sites.filter(({ count }) => count === null)
  const primary = sites.find(({ role }) => role === 'primary')
  if (open.length === 0 && sites.every(({ role }) => role === 'replica'))
    throw new ParseError(
      `The replicas of ${name} have a region, but its primary has none. Add one, as in “${name}(primary in us)”`,
      mention,
    )
  const left = servers - countServers(sites.filter(({ count }) => count !== null))
  const homes = open.length > 0 ? open : primary === undefined ? [] : [primary]
  const isCovered = sites.some(({ role }) => role !== null) ? left >= 0 : left >= open.length
  if (!isCovered || (left > 0 && homes.length === 0))
    throw new ParseError(
      `${name} has ${servers} ${servers === 1 ? 'server' : 'servers'}, but its regions have ${countServers(sites)}`,
      mention,
    )
  const shares = spread(
    left,
    homes.map(({ region }) => region),
  )
  const ordered = [...(primary ? [primary] : []), ...sites.filter((site) => site !== primary)]
  return [...new Set(ordered.map(({ region }) => region))]
    .map((region) => ({
      region,
      count: [...sites, ...shares].reduce(
        (sum, each) => sum + (each.region === region ? (each.count ?? 0) : 0),
        0,
      ),
    }))
    .filter(({ count }) => count > 0)
}
