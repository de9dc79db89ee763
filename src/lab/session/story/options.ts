// Finds the answer option that matches what happened in the run, and suggests initial options for a question. Only the
// text before a colon is matched, so an option may add a reason after the colon: "c1: n1 and n2 are with it". If
// several options match or none does, the author picks the correct one.

import { STORY_LIMITS } from '../../../document/storyLimits.ts'
import type { Finding } from './findings.ts'

type NodesFinding = Extract<Finding, { kind: 'nodes' }>

const NOBODY = /^(nobody|no|none|neither)$/
const EVERYBODY = /^(everybody|everyone|every|all|both)$/
const OTHERWISE = /^(another|other|others|else)$/
/**
 * Words that negate or qualify a name. An answer option that contains one cannot be matched to the run's result
 * automatically.
 */
const NEGATIONS = /^(not|but|except|outside|than|cannot|t)$/
const SYNONYMS: readonly (readonly string[])[] = [
  ['yes', 'true'],
  ['no', 'false'],
  ['nothing', 'none', 'nobody', 'null'],
]

export function findCorrectOption(options: readonly string[], finding: Finding): number | null {
  if (finding.kind === 'unknown') return null
  const fits = options.map((option) => {
    const words = wordsOf(option.split(/:\s|\bbecause\b/)[0]!)
    if (words.some((word) => NEGATIONS.test(word)) && !/^(yes|no)$/.test(words[0]!)) return null
    if (finding.kind === 'nodes') return namesNodes(words, finding)
    return namesValue(words, finding.value) || (words.some((word) => OTHERWISE.test(word)) && 'otherwise')
  })
  const wanted = fits.includes(true) || fits.includes(null) ? true : 'otherwise'
  const first = fits.indexOf(wanted)
  return first >= 0 && first === fits.lastIndexOf(wanted) ? first : null
}

function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/-?[\p{L}\p{N}_]+(?:[-.][\p{L}\p{N}_]+)*/gu) ?? []
}

function namesValue(words: readonly string[], value: string): boolean {
  const same = SYNONYMS.find(([first]) => first === value)
  if (same !== undefined) return same.includes(words[0] ?? '')
  return ` ${words.join(' ')} `.includes(` ${wordsOf(value).join(' ')} `)
}

function namesNodes(words: readonly string[], { nodes, among, isOne }: NodesFinding): boolean | 'otherwise' {
  const has = (name = '') => words.includes(name.toLowerCase())
  const byName = among.filter(({ id }) => has(id))
  const named = (byName.length > 0 ? byName : among.filter(({ region }) => has(region))).map(({ id }) => id)
  if (NOBODY.test(words[0] ?? ''))
    return named.length === 0 ? nodes.length === 0 : !nodes.some((id) => named.includes(id))
  if (nodes.length === 0) return false
  const isAmongNamed = nodes.every((id) => named.includes(id))
  if (words.some((word) => OTHERWISE.test(word))) return (named.length === 0 || isAmongNamed) && 'otherwise'
  if (named.length > 0) return isAmongNamed && (isOne || named.length === nodes.length)
  return EVERYBODY.test(words[0] ?? '') && nodes.length === among.length
}

/**
 * Suggests multiple-choice options that do not give the answer away. Empty if only the author can know which values are
 * plausible.
 */
export function suggestedOptions(finding: Finding): readonly string[] {
  if (finding.kind === 'value') return /^(yes|no)$/.test(finding.value) ? ['Yes', 'No'] : []
  if (finding.kind === 'unknown') return []
  const { among, isOne } = finding
  const regions = [...new Set(among.flatMap(({ region }) => region ?? []))]
  const single =
    isOne && regions.length > 1 ? regions.map((name) => `A node in ${name}`) : among.map(({ id }) => id)
  if (isOne) {
    const fit =
      single.length < STORY_LIMITS.options
        ? single
        : [...single.slice(0, STORY_LIMITS.options - 2), 'Another one']
    return [...fit, 'Nobody']
  }
  if (single.length < 2) return [...single, 'Nobody']
  const only = single.slice(0, 2).map((id) => `Only ${id}`)
  return [...only, ...(single.length > 2 ? ['Others', 'All'] : ['Both']), 'Nobody']
}
