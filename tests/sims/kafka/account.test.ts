// What the sandbox and its account say about producers, brokers and consumers.

import { expect, test } from 'vitest'
import { open, play, told } from '../../lab/explain/account/runs.ts'
import { accountText } from '../accountText.ts'

test('a recovery is listed under the restart that caused it', async () => {
  const [, crash, restart] = await told(
    play(open('kafka/sandbox'), '2000 crash b1; 5000 crash b2; 10000 restart b1; 16000'),
  )
  expect(crash).not.toMatch(/Requests .* again/)
  expect(restart).toMatch(/Requests .* again/)
})

test.each([
  ['2000 crash b1; 6000', { acks: 'none' }, 'once, to b1, which was down'],
  ['2000 cut b1,Alice; 6000', { acks: 'leader' }, 'kept writing to the former leader b1'],
  [
    '2000 cut b1,Alice; 2500 Alice write key=x value=77; 6000',
    { acks: 'leader' },
    'The write was later lost',
  ],
  ['2000 wipe b1; 5000 heal; 9000', { replicationFactor: 1 }, /b1’s disk was wiped.*3 records were skipped/s],
  ['2000 crash b2,b3; 6000', { acks: 'leader' }, 'any new record on to consumers'],
  ['2000 pause b3; 6000', { idempotence: false }, /stored more than once.*Without a sequence number/s],
  [
    '2000 crash b2,b3; 2100 Alice write key=x value=77; 9000',
    {},
    'Alice gave up at the delivery timeout of an earlier record, so',
  ],
  ['2000 cut Alice; 9000', {}, 'never took effect'],
  ['2000 crash k1; 2500 crash b1; 6000', {}, 'no new leader could be elected'],
  ['2000 crash k1; 2500 crash b2; 9000', {}, 'could not change the ISR'],
  ['2000 crash k1; 4000 heal; 6000', {}, 'k1 forgot its members'],
  ['2500 crash w1; 7000', {}, /consumer session timeout.*P0 resumed.*w2 took over/s],
  ['2000 crash w2; 2500 crash w1; 7000', {}, 'no members left'],
  ['2000 lag b2 600; 6000', {}, 'slow link'],
])('"%s" with %j is explained by "%s"', async (script, settings, expected) => {
  expect(await accountText('kafka', script, { settings })).toMatch(expected)
})

test('a partition that its old leader still serves is not called offline or unread', async () => {
  const text = await accountText('kafka', '2000 cut k1; 7000')
  expect(text).toContain('could not tell b1')
  expect(text).not.toMatch(/(is|was) offline|No consumer/)
})

test('a commit on a majority does not wait for one follower', async () => {
  const text = await accountText('kafka', '2000 sever b1,b2; 3500 crash b1; 7000', {
    broken: ['commitsOnMajority'],
  })
  expect(text).toContain('b2 was not in that majority')
  expect(text).not.toContain('Commits to P0')
})
