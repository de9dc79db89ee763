// Node ids become the stage's labels, except where they are ordinary words.

import { expect, test } from 'vitest'
import { labelNodes } from '../../src/ui/state/nodeLabels.ts'

const LABELS = { c1: 'Alice', lock: 'Lock server', file: 'Storage' }
const state = { frame: { cluster: { nodes: Object.entries(LABELS).map(([id, label]) => ({ id, label })) } } }

test.each([
  ['c1 adds 1 to the file', 'Alice adds 1 to the file'],
  ['The lock is free: lock grants it', 'The lock is free: Lock server grants it'],
  ['file accepts file=1 for c1.2', 'Storage accepts file=1 for Alice’s request 2'],
  ['a lock-delay for c10', 'a lock-delay for c10'],
])('%s', (text, labeled) => {
  expect(labelNodes(state, text)).toBe(labeled)
})
