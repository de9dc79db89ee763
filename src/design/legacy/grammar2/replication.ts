// Converts the various descriptions of a replicated or sharded database into database options.

import { note, ParseError } from '../../../kit/topology/grammar.ts'
import { groupSizeOf, modeOf, replicationOf } from '../../database.ts'
import { impliedMode, optionsOfKind } from '../../options/catalog.ts'
import { PRIMARY_MODES } from '../../options/data.ts'
import { matchOptions } from '../../options/match.ts'
import { type Bracket, checkRange, parseBracket, type Site, specFor } from './brackets.ts'
import { type ComponentDraft, countServers, takeOptions } from './componentDraft.ts'
import { splitAtCommas } from './fragment.ts'
import { LEADERLESS_PRODUCT, RAFT_PRODUCT } from './inferKind.ts'
import { type Graph, hasExplicitKind, isReplicaName, REPLICA_SET, type Subject } from './subjects.ts'

const MULTI_AZ = /\bmulti[ -](?:az|zone|availability zone)/i

/**
 * Collects a database's settings from its replicas, if the text lists the replicas as separate components, and from the
 * labels on the arrows to those replicas.
 */
export function describeReplicas(subject: Subject, graph: Graph): Bracket {
  const all: Bracket = { settings: [], sites: [], notices: [] }
  for (const { name, mentions } of subject.replicas) {
    const { settings, sites, notices } = parseBracket(
      mentions.flatMap(({ options }) => options),
      name,
      'store',
    )
    const isCount = ({ spec }: (typeof settings)[number]) => spec.key === 'count' || spec.key === 'nodes'
    const regions = [
      ...new Set([...mentions.flatMap(({ region }) => region ?? []), ...sites.map(({ region }) => region)]),
    ]
    const written = mentions.find(({ count }) => count !== null)?.count ?? settings.find(isCount)?.value
    const count = Math.max(regions.length, Number(written ?? (/s$/i.test(name) ? 2 : 1)))
    all.settings.push(...settings.filter((setting) => !isCount(setting)), {
      spec: specFor('store', 'replicas'),
      value: count,
      source: { ...mentions[0]!, text: `${count} ${name}` },
    })
    all.sites.push(
      ...regions.map(
        (region, i): Site => ({ region, count: Math.ceil((count - i) / regions.length), role: 'replica' }),
      ),
    )
    all.notices.push(
      ...notices,
      note(
        `${name} is read as ${count === 1 ? 'a replica' : `${count} replicas`} of ${subject.name}.`,
        subject.name,
      ),
    )
  }
  for (const source of graph.replication.flatMap(({ from, label }) =>
    from === subject && label ? splitAtCommas(label) : [],
  )) {
    const matches = matchOptions(source.text, optionsOfKind('store')) ?? []
    const lag =
      matches.length === 1 && matches[0]!.spec.key === 'serviceUs'
        ? [{ ...matches[0]!, spec: specFor('store', 'lagUs') }]
        : null
    all.settings.push(
      ...(lag ?? matches).filter(({ isAssumed }) => !isAssumed).map((match) => ({ ...match, source })),
    )
  }
  const isNamedForReads = subject.replicas.some(({ name }) => /^read(?:ers?|only)?(?:-|$)/i.test(name))
  if (isNamedForReads || graph.readFromReplicas.has(subject))
    all.settings.push({
      spec: specFor('store', 'readFrom'),
      value: 'replicas',
      source: { ...subject.mentions[0]!, text: 'reads from replicas' },
    })
  all.settings.forEach(checkRange)
  return all
}

export function resolveDatabase(parts: ComponentDraft, subject: Subject): void {
  const { name, options, settings, sites, notices } = parts
  const { primary, copies } = takeOptions(options, 'primary', 'copies')
  const counted = settings.filter(({ spec, isAssumed }) => spec.key === 'replicas' && !isAssumed)
  const replicas = counted.reduce((sum, { value }) => sum + Number(value), 0)
  // A database placed in several regions is replicated, unless it has a shard count.
  const isInSeveral =
    sites.length > 1 &&
    parts.count === null &&
    !('shards' in options) &&
    sites.every(({ count }) => count === null)
  const isReplicaSet =
    !hasExplicitKind(subject) && (REPLICA_SET.test(name) || (isReplicaName(name) && (parts.count ?? 1) > 1))
  const isRing =
    LEADERLESS_PRODUCT.test(name) &&
    !hasExplicitKind(subject) &&
    !('shards' in options) &&
    isGroupSize(parts.count ?? 1)
  const isReplicated =
    isReplicaSet ||
    isRing ||
    isInSeveral ||
    copies !== undefined ||
    settings.some(({ spec }) => spec.key === 'replicas') ||
    (Number(options.nodes) > 1 && options.nodes !== options.shards)
  const isRaftProduct =
    RAFT_PRODUCT.test(name) &&
    !hasExplicitKind(subject) &&
    isGroupSize(Number(copies ?? options.nodes ?? parts.count ?? (countServers(sites) || sites.length)))
  const guess = isRaftProduct
    ? 'raft'
    : (impliedMode(options) ??
      (!isReplicated ? null : LEADERLESS_PRODUCT.test(name) && !primary ? 'quorum' : 'async'))
  const isMultiAz = subject.mentions.some((each) => each.options.some(({ text }) => MULTI_AZ.test(text)))
  if (!('replication' in options) && guess !== null) {
    const isSync = isMultiAz && guess === 'async'
    options.replication = isSync ? 'sync' : guess
    const reason = isSync ? 'is Multi-AZ' : 'names no replication mode'
    notices.push({
      ...note(`${name} ${reason}, so it uses ${options.replication}.`, name),
      code: 'guessedReplication',
    })
  }
  const nodes = settings.find(({ spec }) => spec.key === 'nodes')
  if (
    nodes !== undefined &&
    isReplicated &&
    !settings.some(
      ({ spec }) => (spec.modes !== undefined && spec !== nodes.spec) || spec.key === 'replication',
    )
  )
    notices.push(
      note(
        `“${nodes.source.text}” on ${name} is read as copies of the data. To split it, write “${nodes.value} shards”.`,
        name,
      ),
    )
  if (modeOf(options) === 'none') resolveShards(parts, replicas > 0)
  else resolveGroup(parts, replicas, copies, primary !== undefined)
  checkOptions(parts)
  // "db (async)" is parsed as async replication. The user may have meant that callers do not wait for db, so add a
  // notice.
  if (settings.length === 1 && /^async(?:hronous)?$/i.test(settings[0]!.source.text) && sites.length === 0)
    notices.push(
      note(
        `“async” on ${name} is its replication. If callers should not wait for it, put a queue in between.`,
        name,
      ),
    )
  if (isReplicaSet && REPLICA_SET.test(name) && modeOf(options) !== 'none')
    notices.push(note(`${name} is read as a replicated database of ${groupSizeOf(options)} nodes.`, name))
}

function isGroupSize(nodes: number): boolean {
  return nodes > 1 && nodes <= specFor('store', 'nodes').max
}

function resolveShards(parts: ComponentDraft, hasReplicas: boolean): void {
  const { name, mention, options } = parts
  if (hasReplicas) throw new ParseError(`${name} has replicas but no replication`, mention, name)
  const { nodes = 1 } = takeOptions(options, 'nodes')
  if (nodes > 1 && nodes !== options.shards)
    throw new ParseError(
      `${name} has ${nodes} nodes but no replication`,
      mention,
      `${name} (${nodes} shards)`,
    )
  if (!('shards' in options)) return
  if (parts.count !== null && parts.count !== options.shards)
    throw new ParseError(
      `${name} has ${parts.count} servers but ${options.shards} shards`,
      mention,
      `${name}(${options.shards} shards)`,
    )
  parts.count = Number(options.shards)
}

/**
 * Resolves the size of a replication group. For example, "db x3 (raft)" has three nodes. If other options already give
 * the group size, a count such as "x3" means the number of shards instead, as it does for an unreplicated database.
 */
function resolveGroup(
  parts: ComponentDraft,
  replicas: number,
  copies: number | undefined,
  hasLeader: boolean,
): void {
  const { name, mention, options, sites, count } = parts
  const mode = modeOf(options)
  const isPrimary = PRIMARY_MODES.includes(mode)
  const total = replicas > 0 ? replicas + Number(isPrimary || hasLeader) : copies
  if (mode === 'quorum' && total !== undefined) options.n ??= total
  const { nodes } = isPrimary ? takeOptions(options, 'nodes') : { nodes: options.nodes as number | undefined }
  const own = mode === 'quorum' ? undefined : total
  if (nodes !== undefined && own !== undefined && nodes !== own) {
    if (copies === undefined || nodes < own || 'shards' in options)
      throw new ParseError(`${name} has ${nodes} nodes, but its replicas make ${own}`, mention)
    options.shards = Math.ceil(nodes / own)
    parts.notices.push(
      note(`The ${nodes} nodes of ${name} are read as ${options.shards} shards of ${own} nodes each.`, name),
    )
  }
  const size = own ?? nodes
  if (size !== undefined && count !== null) {
    if (count === size || (options.shards ?? count) !== count)
      throw new ParseError(
        `“x${count}” on ${name} could count nodes or shards. Remove it, or write “${count} shards”`,
        mention,
        `${name}(${mode}, ${size} nodes, ${count} shards)`,
      )
    options.shards = count
  }
  const placed = sites.some((site) => site.count !== null)
    ? countServers(sites)
    : isPrimary && sites.length > 1
      ? sites.length
      : Math.max(sites.length, groupSizeOf(options)!)
  const servers = size ?? count ?? placed
  if (size !== undefined || servers !== groupSizeOf(options))
    options[isPrimary ? 'replicas' : 'nodes'] = servers - Number(isPrimary)
}

function checkOptions({ name, mention, options, settings }: ComponentDraft): void {
  const mode = modeOf(options)
  for (const spec of optionsOfKind('store').filter(({ key }) => key in options)) {
    const source = settings.find((setting) => setting.spec === spec)?.source ?? {
      ...mention,
      text: `${options[spec.key]} ${spec.title.toLowerCase()}`,
    }
    if (spec.modes !== undefined && !spec.modes.includes(mode))
      throw new ParseError(
        `“${source.text}” needs ${spec.modes.join(' or ')} replication, but ${name} uses ${mode}`,
        source,
        '',
      )
    checkRange({ spec, value: options[spec.key]!, source })
  }
  const group = replicationOf(options)
  if (group.protocol === 'quorum' && (group.n > group.nodes || Math.max(group.r, group.w) > group.n))
    throw new ParseError(
      `${name} has ${group.nodes} nodes, N=${group.n}, R=${group.r} and W=${group.w}. R and W can be at most N, and N at most the nodes`,
      mention,
      `${name}(quorum)`,
    )
}
