// Reads an option list, such as `[timeout=200ms, jitter]`, and checks it against the option catalog.

import { findSimilar } from '../../kit/util/suggestions.ts'
import type { Options, OptionValue } from '../design.ts'
import { nounOf } from '../kinds.ts'
import { HOP_OPTIONS } from '../operations.ts'
import { COMPONENT_GROUPS, CONNECTION_GROUPS } from '../options/catalog.ts'
import { checkValue, type NumberType, type OptionSpec } from '../options/spec.ts'
import { fail, failUnknown, quote, remove, replaceWith } from './problem.ts'
import { childOf, childrenOf, readName, type TextNode } from './syntax.ts'
import { parseQuantity, printQuantity, printValue } from './values.ts'
import { choiceName, optionName, toKebabCase } from './vocabulary.ts'

/** Option nodes by option name. */
export type OptionNodes = Map<string, TextNode>

const QUANTITIES: Readonly<Record<NumberType, { noun: string; example: string; units: string[] }>> = {
  count: { noun: 'a whole number', example: '3', units: [''] },
  time: { noun: 'a duration', example: '200ms', units: ['ms', 's'] },
  rate: { noun: 'a rate', example: '500/s', units: ['/s'] },
  share: { noun: 'a percentage', example: '50%', units: ['%'] },
}
const UNIT_SPELLINGS = Object.entries({
  s: /^s(?:ec.*)?$/i,
  min: /^m(?:in.*)?$/i,
  h: /^h/i,
  d: /^d/i,
  '/min': /pm$|\/m(?:in.*)?$/i,
  '/h': /\/h/i,
  '/day': /\/d/i,
})

export function listOptions(...owners: TextNode[]): OptionNodes {
  const nodes: OptionNodes = new Map()
  for (const node of owners.flatMap((owner) => childrenOf(childOf(owner, 'Options'), 'Option'))) {
    const name = toKebabCase(childOf(node, 'Key')!.text)
    if (nodes.has(name)) fail(node, `${quote(name)} is set twice. Remove one`, remove(node))
    nodes.set(name, node)
  }
  return nodes
}

/** Removes and returns an option that is part of the language rather than the catalog. */
export function takeOption(nodes: OptionNodes, name: string): TextNode | undefined {
  const node = nodes.get(name)
  nodes.delete(name)
  return node
}

/** Options that are set to `default` are left out. */
export function readOptions(nodes: OptionNodes, specs: readonly OptionSpec[], owner: string): Options {
  const options: Record<string, OptionValue> = {}
  for (const [name, node] of nodes) {
    const spec = specs.find((each) => optionName(each) === name) ?? failOption(node, name, specs, owner)
    const value = childOf(node, 'Value')
    if (value === undefined) options[spec.key] = spec.type === 'switch' || failMissingValue(node, spec)
    else if (spec.type === 'region') options[spec.key] = readName(value)
    else if (value.text !== 'default')
      options[spec.key] = spec.choices.length > 0 ? readChoice(value, spec) : readNumber(value, spec)
  }
  return options
}

function failOption(node: TextNode, name: string, specs: readonly OptionSpec[], owner: string): never {
  const key = childOf(node, 'Key')!
  const names = specs.map(optionName)
  const settings = specs.flatMap((spec) =>
    spec.choices.map((each) => `${optionName(spec)}=${choiceName(spec, each)}`),
  )
  const setting = settings.find((each) => each.endsWith(`=${node.text}`))
  if (setting) failUnknown(key, 'option', names, setting)
  const synonym = specs.find((spec) => isSpelled(name, [spec.key, spec.title, ...spec.spellings]))
  if (synonym) failUnknown(key, 'option', names, optionName(synonym))
  const home = findHome(name)
  if (home) fail(key, `${quote(name)} is not an option of ${owner}. Set it on ${home}`, remove(node))
  failUnknown(key, 'option', names)
}

function isSpelled(word: string, spellings: readonly string[]): boolean {
  return spellings.some((spelling) => toKebabCase(spelling.replace('#', '').trim()) === word)
}

/** Describes where an option belongs, or returns null if there is no such option. */
function findHome(name: string): string | null {
  const [call, own] = [CONNECTION_GROUPS, COMPONENT_GROUPS].map((groups) =>
    groups.flatMap(({ options }) => options).find((spec) => optionName(spec) === name),
  )
  if (call)
    return `a connection, as in ${call.kinds.includes('service') ? 'api -> db' : 'queue -> worker'} [${exampleOf(call)}]`
  if (own) return `a component of this kind: ${own.kinds.map(nounOf).join(', ')}`
  return HOP_OPTIONS.some((spec) => optionName(spec) === name)
    ? 'a step that names its operation, as in api -> db.read [key=request]'
    : null
}

function exampleOf(spec: OptionSpec): string {
  const value = spec.bare?.[1] ?? spec.choices[0]?.value ?? (spec.type === 'region' ? 'eu' : undefined)
  return `${optionName(spec)}=${value === undefined ? QUANTITIES[spec.type as NumberType].example : printValue(spec, value)}`
}

function failMissingValue(node: TextNode, spec: OptionSpec): never {
  fail(
    node,
    `${quote(node.text)} needs a value, as in ${exampleOf(spec)}`,
    replaceWith(node, exampleOf(spec)),
  )
}

function readChoice(node: TextNode, spec: OptionSpec): OptionValue {
  const word = toKebabCase(node.text)
  const names = spec.choices.map((choice) => choiceName(spec, choice))
  const choice = spec.choices.find(({ value }, i) => word === names[i] || word === String(value))
  if (choice) return choice.value
  const synonym = names[spec.choices.findIndex(({ spellings }) => isSpelled(word, spellings))]
  return failUnknown(node, `${optionName(spec)} value`, names, synonym ?? findSimilar(word, names))
}

function readNumber(node: TextNode, spec: OptionSpec): number {
  if (spec.zero && [spec.zero, 'off'].includes(node.text)) return 0
  const type = spec.type as NumberType
  const value = readQuantity(node, type, optionName(spec))
  if (checkValue(spec, value) === null) return value
  const [min, max] = [printQuantity(type, spec.min), printQuantity(type, spec.max)]
  const message = `${quote(node.text)} is out of range: ${optionName(spec)} must be from ${min} to ${max}`
  return fail(node, message, replaceWith(node, value < spec.min ? min : max))
}

export function readQuantity(node: TextNode, type: NumberType, subject: string): number {
  const value = parseQuantity(type, node.text)
  if (value !== null) return value
  const { noun, example, units } = QUANTITIES[type]
  const [, digits = '', suffix = ''] = /^([\d.]+k?)(.*)$/s.exec(node.text) ?? []
  const meant = UNIT_SPELLINGS.filter(([, pattern]) => pattern.test(suffix)).map(([unit]) => unit)
  const fraction =
    type === 'share' && Number(node.text) > 0 && Number(node.text) < 1
      ? [printQuantity(type, Number(node.text))]
      : []
  const guesses = [...new Set([...fraction, ...[...meant, ...units].map((unit) => digits + unit)])].filter(
    (guess) => parseQuantity(type, guess) !== null,
  )
  const problem = digits !== '' && suffix === '' && type !== 'count' ? 'needs a unit' : 'is not valid'
  const message = `${quote(node.text)} ${problem}: ${subject} is ${noun}, such as ${guesses[0] ?? example}`
  return fail(node, message, ...guesses.map((guess) => replaceWith(node, guess)))
}
