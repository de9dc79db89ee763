// The account retells "Why not?" answers, whose nouns and names must survive the change of tense.

import { expect, test } from 'vitest'
import { toPastTense } from '../../../../src/lab/explain/account/pastTense.ts'

test.each([
  ['n1 waits for n2, which it cannot reach', 'n1 waited for n2, which it could not reach'],
  ['n1 retries, but its retries are blocked', 'n1 retried, but its retries were blocked'],
  [
    'n1 stays the leader, because its heartbeats still reach m',
    'n1 stayed the leader, because its heartbeats still reached m',
  ],
  ['n1 does not have it, and may have crashed', 'n1 did not have it, and may have crashed'],
  ['n1 must not answer until it reaches n2', 'n1 must not answer until it reached n2'],
  ['the key wins is locked', 'the key wins was locked'],
])('"%s" is retold in the past tense', (present, past) => {
  expect(toPastTense(present, ['n1', 'n2', 'wins'])).toBe(past)
})
