// Splits a free-form cluster description, such as "3 nodes in eu, 2 in us", into groups of nodes, regions and
// distances.

import { ParseError, parseSmallNumber, SMALL_NUMBER } from '../topology/grammar.ts'
import { isRegionName, LATENCY, parseDistance, parseLatencyUs } from '../topology/regionText.ts'
import { type Distance, MAX_IN_CLUSTER, NAMES, type Span } from '../topology/topology.ts'
import { quoted } from '../util/result.ts'
import type { ClusterKit } from './cluster.ts'
import { type Meaning, meaningOf } from './vocabulary.ts'

export interface Group extends Span {
  kind: string
  role: Meaning['role']
  /** The name of a single named node, or null for nodes that are numbered automatically. */
  readonly name: string | null
  /**
   * The word in the text that specifies the node's role, such as "master". It is used as the node's name if other nodes
   * of the same kind are named explicitly.
   */
  word?: string
  count: number
  /** The group's regions. If there are several, the group's nodes are spread over them. */
  regions: readonly string[]
  /** True if `count` is per region or per shard. */
  isEach: boolean
  /** True if the group follows a "+", so its nodes are not included in a total count given earlier in the text. */
  readonly isAdded: boolean
  readonly options: string[]
}

export interface ScanResult {
  readonly groups: Group[]
  readonly regions: string[]
  readonly distances: Distance[]
  /** Set by a phrase such as "across 3 zones". */
  spread: { readonly count: number; readonly isZones: boolean } | null
  /** Set by a phrase such as "50ms apart". */
  latency: (Span & { readonly us: number }) | null
}

const NAME = NAMES.source
const END = String.raw`(?![\p{L}\p{N}_])`
const COUNT = String.raw`(\d+|(?:${SMALL_NUMBER})${END})`
const AREA = `(regions?|continents?|dcs?|data ?cent(?:er|re)s?|sites?|(?:availability )?zones?|azs?)${END}`
const FILLER = `(?:and|with|plus|of|the|cluster|group|ring|raft|quorum|reads|writes|consistent hashing|etcd|cassandra|postgres|mysql|(?:in )?total|spread|split|distributed|evenly)(?![\\w-])`
export const ROLE_PAIR = /\b(master|primary|leader)-(slave|replica|follower|standby|backup|secondary)\b/i
const UNSUPPORTED = /^(?:witness|arbiter|learner|observer|non-?voter|non-?voting)/i

class Scanner {
  readonly result: ScanResult = { groups: [], regions: [], distances: [], spread: null, latency: null }
  private readonly text: string
  private readonly kit: ClusterKit
  private at = 0
  private from = 0
  /** The region whose nodes are being scanned. It is set after the region's opening bracket or colon. */
  private region: string | null = null
  private lastRegion: string | null = null
  /** A parsed distance whose second region has not been read yet. */
  private distanceUs: number | null = null
  private separator = ','
  private depth = 0

  constructor(text: string, kit: ClusterKit) {
    this.text = text
    this.kit = kit
  }

  scan(): ScanResult {
    while (this.at < this.text.length) {
      this.from = this.at
      if (this.skip() || this.scanDistance() || this.scanSpread() || this.scanRegion()) continue
      if (!this.scanRange() && !this.scanCounted() && !this.scanNamed()) {
        const [word] = this.take(String.raw`\S+`)!
        this.fail(`“${quoted(word)}” is not expected here. Write, for example, “3 nodes in eu, 2 in us”`, '')
      }
      this.separator = ''
    }
    if (this.depth > 0) this.fail('A bracket is not closed')
    if (this.distanceUs !== null) this.fail('A region is missing after the distance')
    return this.result
  }

  private peek(pattern: string): RegExpExecArray | null {
    const regExp = new RegExp(pattern, 'iuy')
    regExp.lastIndex = this.at
    return regExp.exec(this.text)
  }

  private take(pattern: string, isWanted = (_: RegExpExecArray) => true): RegExpExecArray | null {
    const match = this.peek(pattern)
    if (match === null || !isWanted(match)) return null
    this.at += match[0].length
    return match
  }

  private fail(message: string, replacement: string | null = null): never {
    throw new ParseError(message, { from: this.from, to: this.at }, replacement)
  }

  private skip(): boolean {
    const [sign] =
      this.take(String.raw` +|[\n,;+&/|:()[\]{}]|\.(?!\S)|<?[-=]+>|→|an? (?=\d|cluster|raft)|${FILLER}`) ?? []
    if (sign === undefined) return false
    this.depth += Number('([{'.includes(sign)) - Number(')]}'.includes(sign))
    if (this.depth < 0) this.fail(`“${sign}” closes no bracket: remove it`, '')
    if (/[;)\]}]/.test(sign)) this.region = null
    if (/\n|[^\w\s]|and|plus|with/i.test(sign)) this.separator = sign
    return true
  }

  private scanDistance(): boolean {
    const { regions, distances } = this.result
    const known = [...regions, ...(this.text.match(NAMES) ?? []).filter(isRegionName)]
    const [phrase = ''] = this.peek(String.raw`[^,;\n]*[^\s,;]`) ?? []
    const distance = /\d ?[uµm]?s\b/.test(phrase) ? parseDistance(phrase, known) : null
    if (distance !== null) {
      distances.push(distance)
      this.at += phrase.length
      return true
    }
    const link = this.lastRegion === null ? null : this.take(`<?-+ *${LATENCY}-+>?`)
    const all = link === null ? this.take(`${LATENCY}(?:apart|between (?:them|each other|${AREA}))?`) : null
    if (link !== null) this.distanceUs = parseLatencyUs(link[0])
    if (all !== null) this.result.latency = { from: this.from, to: this.at, us: parseLatencyUs(all[0]) }
    return (link ?? all) !== null
  }

  private scanSpread(): boolean {
    const last = this.result.groups.at(-1)
    const each =
      last && this.take(`(?:in |per )?each(?: of(?= )| ${AREA})?${END}|(?:per |/ ?)(?:${AREA}|shard)`)
    if (each) last.isEach = true
    const match = each ? null : this.take(`([x×*] ?)?(?:(?:in|across|over) )?${COUNT}[ -]${AREA}( ?[x×*])?`)
    if (match === null) return Boolean(each)
    this.result.spread = { count: this.countOf(match[2]!), isZones: /zone|az/i.test(match[3]!) }
    if (match[1] && last) last.isEach = true
    if (match[4]) this.separator = 'x'
    return true
  }

  private scanRegion(): boolean {
    const isNode = (name: string) => meaningOf(name, this.kit) !== null
    const placed = this.take(`(?:(?:in|at|across|over) (?:region )?|@ ?)(${NAME})`)
    if (placed !== null) return this.place(placed[1]!)
    const opens = ([, name, sign = '', kind = '']: RegExpExecArray) =>
      /[[{]/.test(sign) ||
      (sign === ''
        ? isRegionName(name!) || this.result.regions.includes(name!)
        : !isNode(name!) &&
          !this.kit.kinds.some((each) => each.name === kind) &&
          (kind === '' || isNode(kind) || isRegionName(name!)) &&
          (sign !== '(' || isRegionName(name!)))
    const match = this.take(
      `(?:region (?![a-f\\d]\\b))?((?:region|dc|zone|az) [a-f\\d]\\b|${NAME}) *(?:([[{(:=])(?=(${NAME})?)|[x×*] ?(?=\\d))?`,
      opens,
    )
    if (match === null) return false
    this.region = this.addRegion(match[1]!)
    if (/[[{(]/.test(match[2] ?? '')) this.depth++
    this.separator = ':'
    return true
  }

  private addRegion(typed: string): string {
    const { regions, distances } = this.result
    const name = regions.find((each) => each.toLowerCase() === typed.toLowerCase()) ?? typed.replace(' ', '-')
    if (!regions.includes(name)) regions.push(name)
    if (this.distanceUs !== null) distances.push({ between: [this.lastRegion!, name], us: this.distanceUs })
    this.distanceUs = null
    this.lastRegion = name
    return name
  }

  /**
   * Parses a region clause such as "in eu". Assigns the region to the preceding node groups, working backward until it
   * reaches a group that already has a region or that gives a total node count.
   */
  private place(first: string): true {
    const regions = [this.addRegion(first)]
    const more = () =>
      this.take(`(?:,? and |, ?| ?[/&] ?)(${NAME})(?![\\w-]| *[[{(:=\\d<-]| [\\w-]+ \\d)`, ([, name]) =>
        isRegionName(name!),
      )
    for (let next = more(); next !== null; next = more()) regions.push(this.addRegion(next[1]!))
    const { groups } = this.result
    const last = groups.at(-1)
    if (last === undefined || (last.regions.length > 0 && this.region === null))
      this.fail(`No nodes come before “in ${first}”`, '')
    last.regions = regions
    for (const group of groups.slice(0, -1).reverse()) {
      if (
        group.regions.length > 0 ||
        (group.role === 'any' && group.name === null && group.kind === last.kind && !last.isAdded)
      )
        break
      group.regions = regions
    }
    return true
  }

  private countOf(text: string): number {
    const count = parseSmallNumber(text)
    if (count < 1 || count > MAX_IN_CLUSTER)
      this.fail(`Invalid node count “${quoted(text)}”: a cluster has 1 to ${MAX_IN_CLUSTER} nodes in total`)
    return count
  }

  private add(name: string | null, count: number, meaning: Meaning | null): Group {
    const { kind, role } = meaning ?? { kind: this.kit.kinds[0]!.name, role: 'other' }
    const { from, at: to, region, separator } = this
    const regions = region === null ? [] : [region]
    const group = {
      from,
      to,
      kind,
      role,
      name,
      count,
      regions,
      isEach: separator === 'x',
      isAdded: /\+|plus/i.test(separator),
      options: [],
    }
    if (this.result.groups.push(group) > MAX_IN_CLUSTER)
      this.fail(`A cluster has at most ${MAX_IN_CLUSTER} nodes`)
    return group
  }

  private scanRange(): boolean {
    const [, stem, first, last] =
      this.take(String.raw`(\p{L}+)(\d+) ?(?:\.{2,3}|…| to |(?:-|–)(?= ?\1)) ?\1?(\d+)${END}`) ?? []
    if (stem === undefined) return false
    const count = this.countOf(String(Math.max(0, Number(last) - Number(first) + 1)))
    for (let i = 0; i < count; i++) this.add(`${stem}${Number(first) + i}`, 1, meaningOf(stem, this.kit))
    return true
  }

  /** Consumes the longest phrase that names a kind: "read models", "read replicas", "raft servers". */
  private takeMeaning(): Meaning | null {
    for (const pattern of [
      String.raw`(\p{L}+[ -]\p{L}+)${END}`,
      String.raw`(?:(?:read|raft|voting|hot|storage|data)[ -])?(\p{L}+)${END}(?!-)`,
    ]) {
      const match = this.take(pattern, ([, words]) => meaningOf(words!, this.kit) !== null)
      if (match === null) continue
      const meaning = meaningOf(match[1]!, this.kit)!
      this.take(` (?:node|server)s?${END}`)
      return meaning
    }
    return null
  }

  /** Scans a group that starts with a count: "5 nodes", "5-node", "2", "3 us-east". */
  private scanCounted(): boolean {
    const match = this.take(
      String.raw`([x×*] ?)?${COUNT}(?![\d.,]\d|[/%])(?: ?[x×*](?= |\p{L}{3})(?! ?\d)|-(?=\p{L}))? *`,
      ([, , count]) => !/^an?$/i.test(count!) || this.peek('an? \\p{L}{2}') !== null,
    )
    if (match === null) return false
    if (match[1]) this.separator = 'x'
    const count = this.countOf(match[2]!)
    const meaning = this.takeMeaning()
    const group = this.add(null, count, meaning ?? { kind: this.kit.kinds[0]!.name, role: 'any' })
    const [word] =
      (meaning === null && this.peek(`(?!(?:in|at|across|over|each|per|x)\\b|${FILLER})${NAME}`)) || []
    if (word !== undefined && this.region === null) {
      this.at += word.length
      if (isRegionName(word)) group.regions = [this.addRegion(word)]
      else this.failUnknown(word, this.replacementFor(word, count))
    }
    return this.scanOptions(group)
  }

  private replacementFor(word: string, count: number): string {
    const plural = count === 1 ? '' : 's'
    if (!UNSUPPORTED.test(word)) return `${count} node${plural}`
    return this.kit.kinds[0]!.options.includes('spare') ? `${count} spare${plural}` : ''
  }

  private failUnknown(word: string, replacement: string | null): never {
    const kinds = this.kit.kinds.map(({ title }) => title.toLowerCase()).join(', ')
    this.fail(
      `“${quoted(word)}” is not a kind of node here. This system has: ${kinds}. Write, for example, “5 nodes, 2 clients”`,
      replacement,
    )
  }

  /** Scans a group that starts with a name: "n1", "primary", "replica x2", "nodes: 5", "alice:client". */
  private scanNamed(): boolean {
    const start = this.at
    // In "a, b, c", the "c" is a node name and not the client prefix.
    const isLetter = this.peek(`\\p{L}${END}`) !== null && this.result.groups.at(-1)?.name?.length === 1
    const role = isLetter ? null : this.takeMeaning()
    const [name] =
      role === null
        ? (this.take(NAME) ?? [])
        : [this.text.slice(start, this.at) + (this.take(' \\d+(?= *(?:$|[\\n,;+()\\]]|in ))')?.[0] ?? '')]
    if (name === undefined) return false
    const [, kind] = this.take(`:(${this.kit.kinds.map((each) => each.name).join('|')})${END}`) ?? []
    const [, unknownKind] = this.take(`:(${NAME})`) ?? []
    if (unknownKind !== undefined) this.failUnknown(unknownKind, name)
    const meaning =
      kind === undefined
        ? (role ?? (isLetter ? null : meaningOf(name, this.kit)))
        : ({ kind, role: 'other' } as const)
    const [, count] = this.take(' *(?:[x×*:=] *)(\\d+)') ?? []
    const isAlone =
      this.separator !== '' && this.peek(String.raw` *(?:$|[^\s\p{L}\p{N}]|\n|(?:and|in|at) )`) !== null
    if (
      meaning === null &&
      (UNSUPPORTED.test(name) || (!isAlone && !/\d$|^.$/.test(name) && count === undefined))
    )
      this.failUnknown(name, null)
    if (role !== null && count === undefined && /\w{3}s$/i.test(name) && this.peek(' *:') === null)
      this.fail(`How many ${name}? Write, for example, “2 ${name}”`, `2 ${name}`)
    if (role !== null && this.take(' *:')) return true
    const isNumbered = count !== undefined || (role !== null && kind === undefined && !/\d$/.test(name))
    const group = this.add(
      isNumbered ? null : name.replaceAll(' ', '-'),
      count === undefined ? 1 : this.countOf(count),
      meaning,
    )
    if (count === undefined && meaning?.role === 'primary') group.word = name.replaceAll(' ', '-')
    return this.scanOptions(group)
  }

  /**
   * Scans options in parentheses. After a group of several nodes, the parentheses may instead split the group into
   * subgroups, which the main loop handles.
   */
  private scanOptions(group: Group): true {
    const [all, inner] = this.peek(String.raw` *\(([^()]*)\)`) ?? []
    if (all === undefined) return true
    const examples = this.kit.kinds.find(({ name }) => name === group.kind)!.options
    const parts = inner!
      .split(',')
      .map((part) => part.trim())
      .filter(Boolean)
    const isOption = (part: string) =>
      examples.some((example) => example.split(' ')[0] === part.split(' ')[0])
    const isRole = (part: string) =>
      group.count === 1 && !/\d/.test(part) && meaningOf(part, this.kit) !== null
    const unknown = parts.find((part) => !isOption(part) && !isRole(part) && !isRegionName(part))
    if (unknown !== undefined && group.count > 1) return true
    this.from = this.at
    this.at += all.length
    if (/\/|[rq]ps/.test(unknown ?? ''))
      this.fail(
        `Clients have no rate of their own. Change the setting “Client think time” (workloadEveryUs) instead of “${quoted(unknown)}”`,
        '',
      )
    if (unknown?.startsWith('at '))
      this.fail('A place on the board needs the strict notation, as in “n1(at 20 35) + n2”', '')
    if (unknown !== undefined)
      this.fail(
        `Unknown option “${quoted(unknown)}”${examples.length > 0 ? `: try ${examples.join(', ')}` : ''}`,
        '',
      )
    group.options.push(...parts.filter(isOption))
    Object.assign(
      group,
      ...parts.filter((part) => !isOption(part) && isRole(part)).map((part) => meaningOf(part, this.kit)),
    )
    if (parts.some(isRegionName))
      group.regions = parts.filter(isRegionName).map((part) => this.addRegion(part))
    return true
  }
}

export function scanCluster(text: string, kit: ClusterKit): ScanResult {
  return new Scanner(text.replace(/[\t\r\u00a0]/g, ' ').replace(ROLE_PAIR, '$1+$2'), kit).scan()
}
