// The totals "with and without this action" must equal the outcomes of the two runs that a user could make.

import { expect, test } from 'vitest'
import type { Session } from '../../../../src/lab/session/session.ts'
import { open, play } from './runs.ts'

function countOf(session: Session, topic: string) {
  const { harms, unknown } = session.outcome()
  if (topic === 'unknown') return unknown
  const kinds = topic === 'slow' ? ['slow', 'overdue'] : [topic]
  return harms.filter(({ kind }) => kinds.includes(kind)).reduce((sum, { count }) => sum + count, 0)
}

test.each([
  [
    'a pause that worsens a later crash',
    'kafka/sandbox',
    { seed: '246', settings: { idempotence: false } },
    '2000 pause k1; 3000 crash b3; 15000',
    0,
    'errors',
  ],
  [
    'a crash that prolongs an outage',
    'load/sandbox',
    {},
    '2000 crash db-manager; 3000 crash db-1; 5000 restart db-manager; 8000',
    1,
    'errors',
  ],
  [
    'a setting that only turns failures into unknown outcomes',
    'quorum/sandbox-2',
    { seed: '73' },
    '2000 set r 1; 2500 lag n3 400; 4000 crash n2; 7000',
    0,
    'unknown',
  ],
  [
    'a heal that averts the harm of a later fault',
    'paxos/sandbox-2',
    { seed: '128' },
    '1500 cut a3; 3800 heal; 4000 pause a2; 9000',
    1,
    'errors',
  ],
])('%s is compared with a run without it', async (_, sandbox, setup, script, index, topic) => {
  const session = play(open(sandbox, setup), script)
  const without = play(
    open(sandbox, setup),
    script
      .split(';')
      .filter((_, i) => i !== index)
      .join(';'),
  )
  const { totals } = (await session.account()).actions[index]!.control!
  expect(totals.map((each) => each.topic)).toContain(topic)
  for (const total of totals)
    expect([total.count, total.without]).toEqual([
      countOf(session, total.topic),
      countOf(without, total.topic),
    ])
})

test('faults that do not interact are not compared', async () => {
  const session = play(open('quorum/sandbox-2', { seed: '331' }), '2000 cut n1,Alice; 2300 cut Bob; 8000')
  expect((await session.account()).actions.map(({ control }) => control)).toEqual([undefined, undefined])
})

test('a crash that ends a lasting split says so', async () => {
  const session = open('gossip/sandbox', { seed: '270' })
  session.setAtStart({ broken: ['neverContactsDead'] })
  const { actions } = await play(session, '2000 cut n1,n2; 4000 crash n4; 8000 heal; 15000').account()
  expect(actions[1]!.control?.blockage).toContain('were still split from n1 and n2')
})

test('the outcome tells unknown outcomes from failures, as the account does', () => {
  const session = play(
    open('quorum/sandbox-2', { seed: '247' }),
    '2000 mute n3; 3500 set w 3; 7000 set w 2; 11000',
  )
  const { failed, unknown, harms } = session.outcome()
  expect([failed, unknown]).toEqual([6, 5])
  expect(harms[0]!.text).toBe('6 of 19 requests failed or ended with an unknown outcome')
})
