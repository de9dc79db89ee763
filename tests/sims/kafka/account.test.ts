// What the sandbox says about a producer whose writes are refused.

import { expect, test } from 'vitest'
import { describeClients } from '../../../src/ui/features/sandbox/describeClients.ts'
import { open, play, told } from '../../lab/explain/account/runs.ts'

test('a refusal counts as a reply, and silence does not', () => {
  const headline = (script: string) => describeClients(play(open('kafka/sandbox'), script).state.frame).text
  expect(headline('2000 crash b2,b3; 9000')).toContain('no successful reply')
  expect(headline('2000 crash b1,b2,b3; 6000')).toContain('no reply')
})

test('a recovery is listed under the restart that caused it', async () => {
  const [, crash, restart] = await told(
    play(open('kafka/sandbox'), '2000 crash b1; 5000 crash b2; 10000 restart b1; 16000'),
  )
  expect(crash).not.toMatch(/Requests .* again/)
  expect(restart).toMatch(/Requests .* again/)
})
