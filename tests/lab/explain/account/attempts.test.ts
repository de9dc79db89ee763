// A harmed request is explained by what happened to its attempts, and a harmless fault by what it did.

import { expect, test } from 'vitest'
import { faultsDuring } from '../../../../src/kit/account/faultHistory.ts'
import { withoutFuture } from '../../../../src/lab/explain/account/picture.ts'
import { formatAccount } from '../../../../src/lab/explain/account/text.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { open, play } from './runs.ts'

async function read(session: Session): Promise<string> {
  return formatAccount(withoutFuture(await session.account(), session.state.frame.row)).join('\n')
}

const raft = () => open('raft/sandbox-2', { seed: '1' })
const NO_MAJORITY = '2800 cut n1,n4; 4800 crash n2; 8800 heal; 11000'

test('a request that met two faults names both', async () => {
  const text = await read(play(raft(), '2800 cut n1; 2801 crash n2; 6000'))
  expect(text).toContain('Alice’s write x=1 got no reply from n1 (unreachable), or from n2 (down).')
})

test('a lost attempt does not hide the reason for the rest of the wait', async () => {
  const text = await read(play(raft(), NO_MAJORITY))
  expect(text).toMatch(/Bob.* needed 3 of 5 voters.* Bob also got no reply from n4 \(unreachable\)/)
})

test('an attempt is explained by its fault after that fault has ended', async () => {
  const text = await read(play(raft(), '2800 cut Alice; 3050 heal; 6000'))
  expect(text).toContain('Alice’s write x=1 got no reply from n1 (unreachable).')
  expect(text).not.toContain('reachable now')
})

test('a lost reply is not called a lost request', async () => {
  const session = play(raft(), '2800')
  session.injectAll(null, [{ kind: 'cut', name: 'replies', links: [['n1', 'Alice']] }])
  expect(await read(play(session, '5000'))).toContain('from n1 (reply blocked)')
})

test('attempts after the playhead are not told', async () => {
  const text = await read(play(raft(), '2800 cut Alice; 3700'))
  expect(text).toContain('from n1 and n2 (unreachable).')
})

test('the attempts do not depend on when the account was read', async () => {
  const session = raft()
  for (const step of NO_MAJORITY.split(';')) await play(session, step).account()
  expect(await read(session)).toBe(await read(play(raft(), NO_MAJORITY)))
})

test.each([
  ['2000 sever Alice,Bob', /No message was sent over the affected links/],
  ['2000 pause Bob', /Bob sent no new requests while it was paused/],
])('a harmless fault says what it did: %s', async (fault, expected) => {
  expect(await read(play(raft(), `${fault}; 6000`))).toMatch(expected)
})

test('a skewed clock that is never read is said to be unused', async () => {
  expect(await read(play(open('transactions/sandbox-2'), '2000 skew k1 3000; 6000'))).toContain(
    'k1 never read its wall clock',
  )
})

test('the faults of a past period include those that ended in it, and none that began later', () => {
  const interventions = [
    { id: 'a', atUs: 10, do: { kind: 'crash', node: 'n1' } },
    { id: 'b', atUs: 20, do: { kind: 'restart', node: 'n1' } },
    { id: 'c', atUs: 30, do: { kind: 'pause', node: 'n2' } },
    { id: 'd', atUs: 40, do: { kind: 'pause', node: 'n3' } },
  ] as const
  const during = (fromUs: number, untilUs?: number) =>
    faultsDuring({ interventions, nextIntervention: 3 }, fromUs, untilUs).faults.map(({ id }) => id)
  expect([during(15), during(25), during(15, 35), during(50)]).toEqual([['a'], [], ['a', 'c'], ['c']])
})
