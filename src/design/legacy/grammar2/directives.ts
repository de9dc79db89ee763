// Parses directives: statements that set the slice factor or the latency between regions. Both plain text and Mermaid
// support them.

import { ParseError } from '../../../kit/topology/grammar.ts'
import { isRegionName, parseDistance } from '../../../kit/topology/regionText.ts'
import { NAMES } from '../../../kit/topology/topology.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { MAX_SLICE } from '../../design.ts'
import type { Draft } from './draft.ts'
import type { Fragment } from './fragment.ts'

export function findRegionNames(text: string): string[] {
  const isDeclared = (at: number, end: number) =>
    /^ *[[{]/.test(text.slice(end, end + 4)) || text.slice(Math.max(0, at - 3), at) === 'in '
  const names = [...text.matchAll(NAMES)].filter(
    ({ 0: name, index }) => isRegionName(name) || isDeclared(index, index + name.length),
  )
  return [...new Set(names.map(([name]) => name))]
}

/** Parses a slice or latency directive into the draft. Returns false if the statement is neither. */
export function parseDirective(statement: Fragment, draft: Draft, regions: readonly string[]): boolean {
  const { text, from, to } = statement
  const [, before, after] =
    /^(?:(?:slice|scale)[\s:=]*1\s*[:/]\s*([\d,]+)|1\s*[:/]\s*([\d,]+) slice)$/i.exec(text) ?? []
  if (before ?? after) {
    draft.slice = Number((before ?? after)!.replaceAll(',', ''))
    if (draft.slice >= 1 && draft.slice <= MAX_SLICE) return true
    throw new ParseError(
      `A slice is between 1:1 and 1:${formatThousands(MAX_SLICE)}`,
      statement,
      'slice 1:10',
    )
  }
  const distance = parseDistance(text, regions)
  if (distance !== null) draft.distances.push({ ...distance, from, to })
  return distance !== null
}
