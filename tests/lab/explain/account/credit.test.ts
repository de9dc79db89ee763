// Earlier actions and repairs get the credit that a control run gives them.

import { expect, test } from 'vitest'
import { accountText } from '../../../sims/accountText.ts'
import { open, play, told } from './runs.ts'

test('a slow link that only delays a trigger has no part in its harm', async () => {
  const session = open('isolation/sandbox-2', { seed: '90', settings: { synchronousCommit: false } })
  await play(session, '1500 lag Bob 330; 3000').editSandbox({ kind: 'trigger', id: 'afterCommit' })
  const [lag, crash] = await told(play(session, '7000 heal; 12000'))
  expect(crash).toContain('1 acknowledged commit was lost')
  expect(lag).not.toContain('contributed')
})

test('members converge under the repair of their link, not under an unrelated crash', async () => {
  const session = open('gossip/sandbox', { seed: '98', settings: { indirectProbes: 0 } })
  const { actions } = await play(session, '2000 sever n1,n2; 4000 crash n4').account()
  const [, crash, repair] = await told(play(session, `9000 heal ${actions[0]!.id}; 14000`))
  expect(repair).toMatch(/^You restored the link between n1 and n2 .*as alive again/)
  expect(crash).not.toContain('as alive again')
})

test('every session that expires after a controller pause is named', async () => {
  const text = await accountText('kafka', '3000 pause k1; 8000 resume k1; 12000', { seed: '90' })
  expect(text).toContain('b1, b2 and b3 hit the broker session timeout')
  expect(text).toContain('w1 and w2 hit the consumer session timeout')
})

test('a write that misses its read quorum on a slow network says that it reads first', async () => {
  const text = await accountText('quorum', '2000 lag n2 600; 9000', { seed: '89', settings: { r: 3 } })
  expect(text).toMatch(/write x=1 failed: .* to read the current version first/)
})

test('a wait that a resume ends is explained by the pause', async () => {
  const text = await accountText('raft', '2000 pause n1; 3000 resume n1; 6000', { seed: '102' })
  expect(text).toMatch(/Alice’s read .*n1.*paused/)
  expect(text).not.toContain('on the way to n1')
})

test('a full disk that costs the majority is named with the absent voters', async () => {
  const session = play(
    open('raft/sandbox-2', { seed: '102' }),
    '2000 crash n3,n4; 2500 degrade n2 logLimit=1; 6000',
  )
  expect((await told(session))[1]).toMatch(
    /^You filled the disk of n2 .*on n2 and without n3 and n4, no majority/,
  )
})

test('a disabled rule that adds to the losses of async replication is named', async () => {
  const session = open('replication/sandbox-2', { seed: '107' })
  session.setAtStart({ settings: {}, broken: ['ignoresLease'] })
  const { actions } = await play(
    session,
    '2000 cut n1,Alice; 4000 Alice write key=x value=77; 6500 heal; 10000',
  ).account()
  const loss = actions[0]!.consequences.find(({ topic }) => topic === 'lostWrites')!
  expect(loss.explanation).toMatch(/Ignores its expired lease.*less often/)
})

test('a rollback is called harmless only if the primary has the write', async () => {
  expect(await accountText('replication', '2000 mute n1; 6000 heal; 10000', { seed: '101' })).toContain(
    'x=2 was not lost',
  )
  const lost = await accountText('replication', '2000 cut n1,Alice; 6500 heal; 10000', { seed: '107' })
  expect(lost).toContain('rolled back')
  expect(lost).not.toContain('was not lost')
})

test('a read that refills a wiped replica is reported', async () => {
  const script =
    '2000 Alice write key=x value=77; 2500 wipe n1; 2550 wipe n2; 4000 heal; 4050 Bob read key=x; 8000'
  const text = await accountText('quorum', script, { seed: '113', settings: { workloadReads: 1 } })
  expect(text).toContain('A client’s read brought x up to date on n2')
})

test('suspicions that keep recurring are counted', async () => {
  const text = await accountText('gossip', '2000 sever n2,n4; 10000', {
    seed: '117',
    settings: { indirectProbes: 0 },
  })
  expect(text).toContain('n4 was suspected 2 more times')
})

test('a repair that does not end the failures gives their current reason', async () => {
  const session = open('load', { line: 'users(50/s) -> api -> db' })
  const { actions } = await play(
    session,
    '2000 crash api; 2500 degrade db errors=0.5; 3000 restart api; 8000',
  ).account()
  expect(JSON.stringify(actions[2])).toMatch(/db .*most common reason/)
})

test('a cut between participants is excused only while the coordinator is reachable', async () => {
  const tell = async (script: string) =>
    JSON.stringify(await play(open('transactions/sandbox-2'), script).account())
  expect(await tell('2500 sever BankA,BankB; 6000')).toContain('do not need to reach each other')
  expect(await tell('2000 crash k1; 2500 sever BankA,BankB; 6000')).not.toContain('do not need to reach')
})
