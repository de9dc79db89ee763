// Options as people write them: what is read is written the same way.

import { expect, test } from 'vitest'
import { phrase, readPhrase, writePhrase } from '../../src/design/legacy/grammar1/phrase.ts'

test.each<[string, string, number | true, string]>([
  ['{count} workers', '4 workers', 4, '4 workers'],
  ['{count} workers', '1 worker', 1, '1 worker'],
  ['{count} tries', '1 try', 1, '1 try'],
  ['{time}', '20ms', 20_000, '20ms'],
  ['{time}', '1.5 s', 1_500_000, '1500ms'],
  ['{time}', '2min', 120_000_000, '2min'],
  ['{time} timeout', '100 ms timeout', 100_000, '100ms timeout'],
  ['{rate}', '5k/s', 5_000, '5000/s'],
  ['at most {rate}', 'At most 0.5 / s', 0.5, 'at most 0.5/s'],
  ['budget {share}', 'budget 10%', 0.1, 'budget 10%'],
  ['budget {share}', 'budget 0.1', 0.1, 'budget 10%'],
  ['two choices', 'two choices', true, 'two choices'],
])('%s reads “%s” as %s', (template, text, value, written) => {
  const it = phrase(template)
  expect(readPhrase(it, text)).toBe(value)
  expect(writePhrase(it, value)).toBe(written)
  expect(readPhrase(it, written)).toBe(value)
})

test.each([
  ['{count} workers', '4.5 workers'],
  ['{count} workers', 'workers'],
  ['{time}', '20'],
  ['{rate}', '20ms'],
])('%s is not “%s”', (template, text) => {
  expect(readPhrase(phrase(template), text)).toBeNull()
})
