// Takes the phrases that the frozen reader would refuse or misread out of the brackets of free text, and keeps what they
// state for each component.

import { groupSizeOf, modeOf } from '../../../../src/design/database.ts'
import type { Component, Options } from '../../../../src/design/design.ts'
import { detectFormat } from '../../../../src/design/import/detect.ts'
import { readCount } from '../../../../src/design/import/labelOptions.ts'
import { type ParsedDesign, parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import { SHORTHANDS } from '../../../../src/design/legacy/grammar2/shorthands.ts'
import { ALL_OPTIONS, optionsOfKind } from '../../../../src/design/options/catalog.ts'
import { formatOption, matchOptions } from '../../../../src/design/options/match.ts'
import { isDesignTextName, matchNamedOption } from '../../../../src/design/options/named.ts'
import { findNamedProduct, listNamedProducts } from '../../../../src/design/products/names.ts'
import {
  type ConsistencyLevel,
  readConsistencyLevel,
  readReplicationFactor,
} from '../../../../src/design/products/replicationTerms.ts'
import { MAX_LINE_LENGTH } from '../../../../src/kit/topology/topology.ts'

const GRAMMAR_SPECS = [...ALL_OPTIONS, ...SHORTHANDS]
const BRACKET = /[([{]([^()[\]{}\n]*)[)\]}]/g
const PHRASE = /[^\s,](?:(?:[^,]|(?<=\d),(?=\d{3}))*[^\s,])?/g
const MAX_GROUP_SIZE = optionsOfKind('store').find(({ key }) => key === 'nodes')!.max

export interface Stated {
  readonly options: Options
  readonly levels: readonly ConsistencyLevel[]
  readonly replicationFactor?: number | undefined
}

interface Phrase {
  readonly text: string
  readonly from: number
  /** The position of the opening bracket. */
  readonly bracketAt: number
}

/** A phrase, and what the frozen reader gets in its place. */
interface Edit extends Phrase, Partial<Stated> {
  readonly replacement: string
  readonly owner?: string
}

export interface Extracted {
  readonly text: string
  /** By component name. */
  readonly stated: ReadonlyMap<string, Stated>
}

export function extractStated(text: string): Extracted {
  // In Mermaid, brackets hold labels.
  const phrases = text.length > MAX_LINE_LENGTH || detectFormat(text) === 'mermaid' ? [] : listPhrases(text)
  const drafts = phrases.flatMap((phrase) => toDraft(phrase) ?? [])
  const hasSizes = phrases.some((each) => readNodes(each.text) || readReplicationFactor(each.text))
  if (drafts.length === 0 && !hasSizes) return { text, stated: new Map() }
  // What a phrase means depends on its component, so the text is first read without the phrases in question.
  const draft = applyEdits(text, drafts)
  const reading = parseDesign(draft)
  if (!reading.ok) return { text: parseDesign(text).ok ? text : draft, stated: new Map() }
  const edits = phrases.flatMap((phrase): Edit[] => {
    const respelled = drafts.find(({ from, replacement }) => from === phrase.from && replacement !== '')
    if (respelled) return [respelled]
    const at = applyEdits(text.slice(0, phrase.bracketAt).trimEnd(), drafts).length
    const owner = findOwner(draft, at, reading.value)
    const isDraft = drafts.some(({ from }) => from === phrase.from)
    const bracket = phrases.filter(({ bracketAt }) => bracketAt === phrase.bracketAt).map((each) => each.text)
    const edit =
      owner && (toSize(phrase.text, owner, bracket) ?? (isDraft ? toSetting(phrase.text, owner) : null))
    return edit ? [{ ...phrase, ...edit, owner: owner.component.name }] : []
  })
  return { text: applyEdits(text, edits), stated: collect(edits) }
}

function listPhrases(text: string): Phrase[] {
  return [...text.matchAll(BRACKET)].flatMap(({ 1: inner, index: bracketAt }) =>
    [...inner!.matchAll(PHRASE)].map(({ 0: phrase, index }) => ({
      text: phrase,
      from: bracketAt + 1 + index,
      bracketAt,
    })),
  )
}

/** An option that the frozen reader has is given to it in its own spelling. Any other is taken out. */
function toDraft(phrase: Phrase): Edit | null {
  if (readConsistencyLevel(phrase.text) || readNodes(phrase.text) > MAX_GROUP_SIZE)
    return { ...phrase, replacement: '' }
  const match = matchNamedOption(phrase.text, ALL_OPTIONS)
  if (match === null) return null
  const { spec, value } = match
  const isReadable = matchOptions(phrase.text, GRAMMAR_SPECS) !== null
  if (spec.isInGrammar2) return isReadable ? null : { ...phrase, replacement: formatOption(spec, value) }
  return isReadable && !isDesignTextName(phrase.text, spec) ? null : { ...phrase, replacement: '' }
}

interface Owner {
  readonly component: Component
  /** The text of its first mention. */
  readonly mention: string
}

/** The reader only locates the first mention of a component, so a later one is found by the name before the bracket. */
function findOwner(text: string, at: number, { design, spans }: ParsedDesign): Owner | undefined {
  const before = keyOf(text.slice(0, at).replace(/(?: [x×*] ?\d+)? *$/, ''))
  const owners = design.components.map((component) => {
    const { from = 0, to = 0 } = spans.get(component.name) ?? {}
    return { component, mention: text.slice(from, to), isAround: from <= at && at <= to }
  })
  const named = owners.filter(({ component }) => before.endsWith(keyOf(component.name)))
  return (
    owners.find(({ isAround }) => isAround) ??
    named.toSorted((a, b) => b.component.name.length - a.component.name.length)[0]
  )
}

function keyOf(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')
}

type Change = Pick<Edit, 'replacement' | keyof Stated>

/** Null if the component has no such setting. The phrase then stays, for the reader to report. */
function toSetting(phrase: string, { component, mention }: Owner): Change | null {
  const product = findNamedProduct(mention, component.kind)
  const level = readConsistencyLevel(phrase)
  const isLeaderless = [component, product].some((each) => each && modeOf(each.options) === 'quorum')
  if (level) return isLeaderless ? { replacement: '', levels: [level] } : null
  // The reader takes a product that it does not know for a service.
  const kinds = [
    component.kind,
    ...(component.kind === 'service' ? listNamedProducts(mention) : []).map(({ kind }) => kind),
  ]
  const [match] = kinds.flatMap((kind) => matchNamedOption(phrase, optionsOfKind(kind)) ?? [])
  return match ? { replacement: '', options: { [match.spec.key]: match.value } } : null
}

/** For a product that spreads its data by itself, "9 nodes" counts the servers, not the copies. */
function toSize(phrase: string, { component, mention }: Owner, bracket: readonly string[]): Change | null {
  const family = findNamedProduct(mention, component.kind)?.family
  const usualSize = family ? groupSizeOf(family.options) : null
  if (!family || usualSize === null || /shard|partition|raft|replicas/i.test(mention)) return null
  const total = readCount(`${mention} (${bracket.join(', ')})`, component.kind) ?? 0
  const [factor] = bracket.flatMap((each) => readReplicationFactor(each) ?? [])
  const isRing = modeOf(family.options) === 'quorum'
  if (total <= (factor ?? (isRing ? usualSize : (family.maxGroupSize ?? MAX_GROUP_SIZE)))) return null
  // The reader checks R and W against the factor, so a ring that it can hold keeps it.
  if (readReplicationFactor(phrase))
    return isRing && total <= MAX_GROUP_SIZE ? null : { replacement: '', replicationFactor: factor }
  return readNodes(phrase) === total ? { replacement: `x${total}` } : null
}

function readNodes(phrase: string): number {
  return Number(/^(\d+) nodes$/i.exec(phrase)?.[1] ?? 0)
}

/** A removed phrase takes one comma with it, or else its brackets. */
function applyEdits(text: string, edits: readonly Edit[]): string {
  return edits
    .filter(({ from }) => from < text.length)
    .reduceRight((edited, { from, text: phrase, replacement }) => {
      const [before, after] = [edited.slice(0, from), edited.slice(from + phrase.length)]
      if (replacement !== '') return before + replacement + after
      if (/^ *,/.test(after)) return before + after.replace(/^ *, */, '')
      if (/, *$/.test(before)) return before.replace(/, *$/, '') + after
      return before.replace(/ *[([{] *$/, '') + after.replace(/^ *[)\]}]/, '')
    }, text)
}

function collect(edits: readonly Edit[]): Map<string, Stated> {
  const stated = new Map<string, Stated>()
  for (const { owner, options, levels = [], replicationFactor } of edits) {
    if (owner === undefined) continue
    const earlier = stated.get(owner)
    stated.set(owner, {
      options: { ...earlier?.options, ...options },
      levels: [...(earlier?.levels ?? []), ...levels],
      replicationFactor: replicationFactor ?? earlier?.replicationFactor,
    })
  }
  return stated
}
