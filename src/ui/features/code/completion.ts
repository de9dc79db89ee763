// Completes what follows `this.`: the API, and the class's own fields and methods.

import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { syntaxTree } from '@codemirror/language'
import { MEMBERS } from './api.ts'

const API: readonly Completion[] = Object.entries(MEMBERS).map(([label, { parameters = '', text }]) => ({
  label,
  detail: parameters,
  info: text.replaceAll('`', ''),
}))

export function completeMember(context: CompletionContext): CompletionResult | null {
  const { state, pos } = context
  const typed = context.matchBefore(/\bthis\.\w*/)
  const tree = syntaxTree(state)
  if (typed === null || /Comment|^String/.test(tree.resolveInner(pos, -1).name)) return null
  const options = [...API]
  tree.iterate({
    enter({ name, from, to, node }) {
      if (name === 'PropertyDefinition' && node.parent?.parent?.name === 'ClassBody')
        options.push({ label: state.sliceDoc(from, to) })
    },
  })
  return { from: typed.from + 'this.'.length, options, validFor: /^\w*$/ }
}
