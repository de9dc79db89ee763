// In Node 20, a record that begins with a spread gets a hidden class of its own as soon as it gains a field or is frozen.
// Making it takes ten times as long, and all code that reads such records becomes slow. `{ ...null, ...a }` means the same
// as `{ ...a }` and has none of that, so what runs in Node is rewritten to it and the sources stay plain.

import { parseSync, Visitor } from 'vite'

/** Lines keep their numbers. */
export function withQuickSpreads(code) {
  if (!code.includes('...')) return code
  const starts = [0]
  new Visitor({
    ObjectExpression({ properties: [first] }) {
      if (first?.type === 'SpreadElement') starts.push(first.start)
    },
  }).visit(parseSync('code.mjs', code).program)
  starts.sort((a, b) => a - b)
  return starts.map((start, i) => code.slice(start, starts[i + 1])).join('...null, ')
}

/** For a build. It comes last, since the bundler would take the empty spread out again. */
export const quickSpreads = {
  name: 'quick-spreads',
  generateBundle(_, bundle) {
    for (const file of Object.values(bundle)) if (file.type === 'chunk') file.code = withQuickSpreads(file.code)
  },
}
