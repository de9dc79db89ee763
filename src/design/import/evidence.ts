// Weighs the evidence for what a shape is: its label, icon, outline, group and place among the arrows.

import { CONSUMES } from './consumers.ts'
import type { DiagramGroup } from './diagram.ts'
import {
  calleesOf,
  callersOf,
  findOpposite,
  type Graph,
  isData,
  isProxy,
  isQueue,
  isUsers,
  type Link,
  linksTo,
  type Part,
} from './graph.ts'
import { AGENT_NOUN, findTerm, type Meaning, type Term } from './vocabulary.ts'
import { mention, nameOf, titleOf } from './wording.ts'

export type Clue = readonly [meaning: Meaning, weight: number, fact: string]

/** Clues for one meaning add up, so two weak ones can outweigh a name. */
const WEIGHT = { product: 18, picture: 15, noun: 12, outsider: 11, generic: 9, place: 7, mention: 6, hint: 4 }
const STORED: readonly Meaning[] = ['store', 'object-store', 'cache', 'queue', 'log', 'cdn']
/** The products that narrow a noun: "Message queue (Kafka)" is a log, and "Session store (Redis)" is a cache. */
const NARROWER: Partial<Record<Meaning, readonly Meaning[]>> = {
  service: ['provider'],
  queue: ['log'],
  store: ['cache', 'object-store'],
  frontend: ['telemetry', 'tooling'],
}
const TOPIC_NAME = /^[a-z]+(?:\.(?!db|sql|json|csv|txt|log)[a-z*_-]+)+$/
const FILE_NAME = /\b(?:index|main)\.[a-z]{2,4}\b/g
const OUTSIDE = /\b(?:extern\w*|(?:third|3rd).?part\w+|saas|integrations)\b|外部|第三方|외부|внешн/i
const BRAND = /\.(?:com|io|org|net|ai|gov)\b|^[A-Z][a-z]+[A-Z]\w+$/
const OUTSOURCED = /\b(?:e-?mail|sms|push|maps?|oauth|sso|webhooks?|(?:web)?sites)\b/i
/** What the text on an arrow says about the shape that it points at. */
const ARROW_WORDS: readonly (readonly [Meaning, RegExp])[] = [
  ['store', /\b(?:sql|jdbc|orm|persists?|inserts?|stores?|saves?)\b/i],
  ['cache', /\bcach(?:e|ing)\b/i],
]
const FILES = /^(?=.*storage).*\b(?:image|photo|media|video|upload|asset|attachment|file)s?\b/is
const LOG_NAME = /(?:\b|_)(?:log|LOG)$|Log$/
const CLIENT_WORDS = /\b(?:apps?|web|mobile|console)\b/i

const when = (holds: unknown, ...clue: Clue): Clue[] => (holds ? [clue] : [])
const cite = (term: Term | undefined, weight: number, place = 'the label'): Clue[] =>
  term ? [[term.meaning, weight, `“${term.text}” in ${place}`]] : []

/** The reason lists exactly the facts that support the winner. A tie goes to the earlier clue. */
export function weigh(clues: readonly Clue[]): Pick<Part, 'meaning' | 'reason' | 'isCertain'> {
  const totals = new Map<Meaning, number>()
  for (const [meaning, weight] of clues) totals.set(meaning, (totals.get(meaning) ?? 0) + weight)
  const [best, second] = [...totals].sort((a, b) => b[1] - a[1])
  const facts = new Set(clues.flatMap(([meaning, , fact]) => (meaning === best?.[0] ? fact : [])))
  return {
    meaning: best?.[0],
    reason: [...facts].join('; ').replace(/^./, (first) => first.toUpperCase()) || 'Nothing says what it is',
    isCertain: (best?.[1] ?? 0) - (second?.[1] ?? 0) >= WEIGHT.generic,
  }
}

function weighName({ meaning, isProduct, isHead }: Term): number {
  if (isProduct) return isHead || meaning !== 'provider' ? WEIGHT.product : WEIGHT.noun
  return !isHead ? WEIGHT.mention : meaning === 'service' ? WEIGHT.generic : WEIGHT.noun
}

/** The name says what a box is. The rest of its label often lists what it uses, so each meaning there counts once. */
function readLabel({ label, shape }: Part): Clue[] {
  const [name = '', ...details] = label
    .replace(FILE_NAME, '')
    .split(/[\n([:（]| [-–—·] | (?:for|with|on|via) /)
    .filter((each) => /\p{L}/u.test(each))
  // "API gateway / Express" names one thing twice, whereas in "Cache / search service" both share the head noun.
  const [first = ''] = name.split(' / ')
  const lead = findTerm(first)
  const named =
    lead?.isHead && (lead.isProduct || lead.meaning === 'users' || /\w \w/.test(first))
      ? lead
      : findTerm(name)
  const others = details.flatMap((each) => findTerm(each.replace(/\w+_\w+/g, '')) ?? [])
  const narrower = named && !named.isProduct ? NARROWER[named.meaning] : []
  const weighDetail = ({ meaning, isProduct }: Term) =>
    !isProduct
      ? WEIGHT.hint
      : narrower?.includes(meaning)
        ? weighName(named!) + WEIGHT.mention
        : WEIGHT.mention
  return [
    ...cite(named, named ? weighName(named) : 0),
    ...others
      .filter(({ isHead, isProduct }) => isHead || isProduct || shape === 'cylinder')
      .filter((term, i, all) => all.findIndex(({ meaning }) => meaning === term.meaning) === i)
      .flatMap((term) => cite(term, weighDetail(term))),
  ]
}

/** On a shape that is named after people, a frontend's logo or subtitle only shows what they use. */
function creditUsers(clues: readonly Clue[]): readonly Clue[] {
  if (clues[0]?.[0] !== 'users' || clues[0][1] < WEIGHT.noun) return clues
  return clues.map(([meaning, ...rest]) => [meaning === 'frontend' ? 'users' : meaning, ...rest])
}

/** `groups` enclose the shape, innermost first. */
export function readAppearance(part: Part, groups: readonly DiagramGroup[]): Clue[] {
  const { id, label, shape, icon = '', bounds } = part
  if (shape === 'person') return [['users', Infinity, 'drawn as a person']]
  if (shape === 'note') return [['note', Infinity, 'drawn as a note']]
  const drawn = findTerm(icon)
  const written = creditUsers([
    ...readLabel(part),
    ...cite(drawn, /^ap[ip]$/.test(drawn?.text ?? '') ? WEIGHT.hint : WEIGHT.picture, 'the icon’s name'),
  ])
  const isVague = written.every(([, weight]) => weight < WEIGHT.noun)
  const outside = [part, ...groups].map((each) => OUTSIDE.exec(each.label)?.[0])
  const word = isVague || written[0]?.[0] === 'provider' ? outside.find(Boolean) : undefined
  const grouped = findTerm(titleOf(groups[0]?.label ?? ''))
  // Only Mermaid's ids are chosen by the author.
  const hasOwnId = bounds === undefined && id !== label && !/^[a-z]\d*$/i.test(id)
  const clues = [
    ...written,
    ...when(
      written[0]?.[0] === 'store' && FILES.test(label),
      'object-store',
      WEIGHT.product,
      'storage for files',
    ),
    ...when(shape === 'external', 'provider', WEIGHT.outsider, 'marked as external'),
    ...when(shape === 'cylinder' && TOPIC_NAME.test(label), 'log', WEIGHT.noun, 'named like a topic'),
    ...when(
      word,
      'provider',
      WEIGHT.outsider,
      `“${word}” in ${outside[0] ? 'the label' : 'the group’s name'}`,
    ),
    ...(hasOwnId && written.every(([, weight]) => weight < WEIGHT.generic) && !word
      ? cite(findTerm(id), WEIGHT.hint, 'the id')
      : []),
    ...(isVague && !word && grouped?.isHead ? cite(grouped, WEIGHT.hint, 'the group’s name') : []),
  ]
  if (shape !== 'cylinder' && shape !== 'pipe') return clues
  // An outline says that the shape holds data, and the words say in which way.
  const held = weigh(
    clues.filter(([meaning, weight]) => STORED.includes(meaning) || weight === WEIGHT.product),
  )
  return [
    ...clues,
    [held.meaning ?? (shape === 'pipe' ? 'queue' : 'store'), WEIGHT.picture, `drawn as a ${shape}`],
  ]
}

/** The shapes that clearly call this one, rather than respond to it. A response is drawn after its request. */
export function listCallers(part: Part, graph: Graph): Part[] {
  const isResponse = (link: Link) =>
    graph.links.indexOf(findOpposite(graph, link) ?? link) < graph.links.indexOf(link)
  return linksTo(graph, part)
    .filter((link) => isUsers(link.from) || ((link.heads === 1 || isProxy(link.from)) && !isResponse(link)))
    .map(({ from }) => from)
    .filter(({ role }) => role !== 'note')
}

/** Judges a shape by what its neighbors appear to be. */
export function readPosition(part: Part, graph: Graph, groups: readonly DiagramGroup[]): Clue[] {
  const [callers, callees] = [callersOf(graph, part), calleesOf(graph, part)]
  const used = callees.find(
    (to) => (isData(to) || isQueue(to)) && (to.role !== part.role || !findTerm(nameOf(part.label))),
  )
  const isSource = callers.length === 0 && callees.length > 0
  const isEntry = isSource && callees.every((to) => isProxy(to) || isUsers(to))
  const isLeaf = callers.length > 0 && callees.every((to) => callers.includes(to) || isUsers(to))
  const isCalledByBackend = callers.every(
    ({ role, meaning }) => role === 'service' && meaning !== 'frontend' && meaning !== 'telemetry',
  )
  const mayBeClient = part.role === 'service' && part.meaning !== 'frontend' && part.meaning !== 'worker'
  return [
    ...when(
      used && !isProxy(part),
      part.meaning === 'worker' || part.meaning === 'frontend' ? part.meaning : 'service',
      WEIGHT.place,
      `it points at ${used && mention(used)}`,
    ),
    ...when(
      callers.some(isProxy) && callees.some(({ role }) => role === 'service') && isData(part),
      'service',
      WEIGHT.place,
      'between a proxy and a service',
    ),
    ...when(isConsumedLog(part, graph), 'log', WEIGHT.noun, 'named a log, with a producer and a consumer'),
    ...when(isSource && isQueue(part), 'service', WEIGHT.place, 'nothing publishes to it'),
    ...when(mayBeClient && isEntry, 'users', WEIGHT.outsider, 'it only points at the system’s entry'),
    ...when(
      mayBeClient &&
        isSource &&
        (!used || used.role === 'object-store') &&
        CLIENT_WORDS.test(titleOf(part.label)),
      'users',
      WEIGHT.outsider,
      'an app that nothing calls',
    ),
    ...when(
      part.shape === 'diamond' && callees.length > 1,
      'gateway',
      WEIGHT.outsider,
      'drawn as a decision',
    ),
    ...(callees.length > 0 ? [] : ARROW_WORDS).flatMap(([meaning, pattern]) => {
      const word = pattern.exec(
        linksTo(graph, part)
          .map(({ label }) => label)
          .join(),
      )?.[0]
      return when(word, meaning, WEIGHT.place, `“${word}” on an arrow to it`)
    }),
    ...when(
      isSource &&
        /\w APIs?$/.test(nameOf(part.label)) &&
        callees.every(({ label }) => /collect|fetch|ingest|scrap|import|produc/i.test(label)),
      'provider',
      WEIGHT.outsider,
      'an API that feeds a collector',
    ),
    ...(isLeaf && isCalledByBackend ? readDependency(part, graph, groups) : []),
  ]
}

/** The word alone is no evidence, because an "Audit log" that nothing reads may as well be a table or a file. */
function isConsumedLog(part: Part, graph: Graph): boolean {
  const incoming = linksTo(graph, part)
  const producers = incoming.filter(({ label }) => !CONSUMES.test(label)).map(({ from }) => from)
  const consumers = [...calleesOf(graph, part), ...callersOf(graph, part)].filter(
    (other) => other.role === 'service' && other.meaning !== 'telemetry' && !producers.includes(other),
  )
  return LOG_NAME.test(nameOf(part.label)) && producers.length > 0 && consumers.length > 0
}

/** Authors draw what is behind their own services, so a backend's dependency with nothing behind it may be a third party. */
function readDependency(part: Part, graph: Graph, groups: readonly DiagramGroup[]): Clue[] {
  const name = nameOf(part.label)
  if (AGENT_NOUN.test(name.split(' ').at(-1)!)) return []
  const callers = callersOf(graph, part)
  const isFramed = ({ id }: Part) => groups.some(({ members }) => members.includes(id))
  const hasData = callers.some((from) => from.meaning === 'worker' || calleesOf(graph, from).some(isData))
  return [
    ...when(
      hasData && /\w\sAPIs?\b/.test(part.label),
      'provider',
      WEIGHT.outsider,
      'an API with nothing behind it',
    ),
    ...when(
      /^\P{L}*\p{Lu}/u.test(name) && !isFramed(part) && callers.every(isFramed),
      'provider',
      WEIGHT.mention,
      'outside its callers’ frame',
    ),
    ...when(BRAND.test(name) && !findTerm(name), 'provider', WEIGHT.mention, 'named like a brand'),
    ...when(
      OUTSOURCED.test(name),
      'provider',
      WEIGHT.mention,
      `“${OUTSOURCED.exec(name)?.[0]}” in the label`,
    ),
  ]
}
