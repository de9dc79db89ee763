// Reads the text of stored runs with the frozen grammars. `loadGrammars` fetches this module on demand.

import type { NodesReading } from '../../../../src/design/index.ts'
import { nodesOf } from '../../../../src/design/legacy/grammar1/nodes.ts'
import { completeDesign } from '../../../../src/design/legacy/grammar2/complete.ts'
import { parseDesign } from '../../../../src/design/legacy/grammar2/parse.ts'
import type { Grammar } from '../../../../src/kit/topology/grammar.ts'
import { compileDesign } from '../compile.ts'
import { findMisleadingNames } from './names.ts'
import { resolveStored } from './resolve.ts'

export { resolveText } from './resolve.ts'

export function readNodes(text: string, grammar: Grammar = 1): NodesReading {
  if (grammar === 1) return nodesOf(text)
  const parsed = parseDesign(text)
  if (!parsed.ok) return parsed
  const completed = completeDesign(parsed.value.design)
  const { version: _, ...released } = resolveStored(completed.design)
  const { nodes, notices, wired } = compileDesign(released)
  if (!nodes.ok) {
    const span = parsed.value.spans.get(nodes.component ?? '') ?? { from: 0, to: text.length }
    return { ok: false, error: nodes.error, ...span }
  }
  const misleading = findMisleadingNames(completed.design, wired)
  return { ...nodes, notices: [...notices, ...misleading, ...parsed.value.notices, ...completed.notices] }
}
