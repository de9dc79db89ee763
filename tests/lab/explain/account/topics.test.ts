// Harms, events and conditions share one namespace of topics.

import { expect, test } from 'vitest'
import { isViolation, requestHarmOf } from '../../../../src/lab/explain/account/findings.ts'
import { layerOf, sources } from '../../../sourceFiles.ts'

test('no system gives an event or a condition a topic that would be counted as a harm', () => {
  const topics = sources
    .filter(({ path }) => layerOf(path) === 'sims')
    .flatMap(({ text }) => [...text.matchAll(/(?:topic: |topic = |stuck\(\s*)['`]([^'`]+)/g)])
    .map((match) => ({ topic: match[1]! }))
  expect(topics.length).toBeGreaterThan(100)
  expect(topics.filter((each) => requestHarmOf(each) !== null || isViolation(each))).toEqual([])
})
