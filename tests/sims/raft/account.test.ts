// Checks the mechanisms that "What happened" reports for Raft.

import { expect, test } from 'vitest'
import { open, play } from '../../lab/explain/account/runs.ts'
import { accountText, explained } from '../accountText.ts'

const run = (script: string, settings = {}) => explained(play(open('raft', { seed: '1', settings }), script))

test('a write that its client gave up on commits when the majority returns', async () => {
  const text = await run('2000 crash n2,n3; 2001 c1 write key=x value=88; 12000 restart n3; 15000')
  expect(text).toContain('it needed 2 of 3 voters, but n2 and n3 were down')
  expect(text).toMatch(/took effect: n\d committed it after \w+ gave up/)
})

test('a write to a deposed leader never takes effect', async () => {
  const text = await run('2000 cut n1,c1; 2001 c1 write key=x value=77; 22000')
  expect(text).toContain('never took effect: n1 appended it, but a later leader did not have that entry')
})

test('a server that returns with a higher term is named as the cause of the step-down', async () => {
  const text = await run('2000 cut n3; 6000 heal; 9000')
  expect(text).toContain('n3 had raised its term in failed elections, which forced n1 to step down')
  expect(text).toContain('n3 caught up with the committed log')
})

test('a request names the partition that prevents any election', async () => {
  const text = await run('2000 crash n1; 2000 cut n3; 8000')
  expect(text).toContain('left no server with 2 reachable voters')
})

test('a stale read names the server that answered it', async () => {
  const script = '2000 sever n3,n1,n2; 2500 c1 write key=x value=77; 4000 c1 read key=x to=n3; 6000'
  expect(await run(script, { reads: 'local' })).toContain(
    'n3 answered from its own state, but was cut off from the leader',
  )
})

test('a server says what it lost with its disk', async () => {
  expect(await run('2000 wipe n3; 3000 restart n3; 5000')).toContain('n3 rejoined with an empty log')
})

test('a split vote is reported', async () => {
  const text = await run('2000 crash n1; 2200 n2 timeout; 2200 n3 timeout; 5000')
  expect(text).toContain('Split vote: n2 and n3 were candidates in term 2')
})

test('a retry that cannot leave the minority names the leader that holds the first attempt', async () => {
  const text = await run('2000 cut n1,c1; 2001 c1 write key=x value=77; 9000')
  expect(text).toMatch(/n1 could not commit the write/)
  expect(text).not.toContain('c1 was cut off from n2, which it asked')
})

test('an election that a leadership transfer started says so', async () => {
  expect(await run('2000 c1 transfer server=n2; 4000')).toContain(
    'n2 started an election at the leader’s request',
  )
})

test('a failed leadership transfer is not called a change', async () => {
  const text = await run('2000 pause n3; 2300 c1 transfer server=n3; 6000')
  expect(text).toMatch(/The leadership transfer failed: n1 timed out waiting for n3, which (is|was) paused/)
  expect(text.match(/transfer failed/g)).toHaveLength(1)
})

test('a triggered election timeout that starts no election says why', async () => {
  expect(await run('2000 n1 timeout; 4000')).toContain('a leader has no election timeout')
  expect(await run('2000 n2 timeout; 4000', { preVote: true })).toContain('n2 asked for pre-votes')
})

test('a request to a crashed server says when no other server could serve it either', async () => {
  expect(await run('2000 crash n1,n2,n3; 2001 c1 write key=x value=88; 9000')).toContain(
    'None of 3 voters is available',
  )
})

test('a write that waits for a leadership transfer names the transfer', async () => {
  const text = await run('2000 crash n3; 2300 c1 transfer server=n3; 2400 c1 write key=x value=77; 6000')
  expect(text).toContain('rejected writes while it transferred leadership to n3, which was down')
})

test('a server that missed its removal is said to be ignored', async () => {
  const text = await run('2000 cut n3; 2100 c1 remove server=n3; 6000')
  expect(text).toContain('n3 had not learned of its removal')
})

test('lost writes are named, with the wiped disks that lost them', async () => {
  const text = await run(
    '2000 cut n3; 2100 c1 write key=x value=77; 2500 c1 write key=x value=88; 3000 wipe n2; 3100 crash n1; 3200 restart n2; 3300 heal; 3301 crash n1; 8000',
  )
  expect(text).toMatch(/They include .*x=77.*x=88/)
  expect(text).toContain('because the disk was wiped on n2')
})

test('a read that has to queue still goes to the chosen server', async () => {
  const script = '2000 sever n3,n1,n2; 2500 c1 write key=x value=77 to=n1; 2501 c1 read key=x to=n3; 4000'
  expect(await run(script, { reads: 'local' })).toMatch(/c1 got x=\d+ from n3, which is stale/)
})

test.each([
  ['transferAsksFirst', '2000 c1 transfer server=n2; 7000', 'asked for pre-votes first'],
  [
    'waitsForInstall',
    '2000 crash n3; 4000 n1 compact; 5000 restart n3; 10000',
    'never sent the snapshot again',
  ],
])('a violation that %s allows has a mechanism', async (rule, script, mechanism) => {
  const session = open('raft', { seed: '1' })
  session.setAtStart({ settings: { preVote: true, checkQuorum: true }, broken: [rule] })
  expect(await explained(play(session, script))).toContain(mechanism)
})

test.each([
  ['2000 crash n3; 2500', true],
  ['2500', false],
])('a slow disk is reported only if every quorum needs it: %s', async (script, isNeeded) => {
  const session = play(open('raft', { seed: '1' }), script)
  session.injectAll(null, [{ kind: 'slowDisk', node: 'n2', syncUs: 50_000 }])
  const text = await explained(play(session, '6000'))
  expect(text.includes('for a slow fsync, because there')).toBe(isNeeded)
})

test.each([
  [
    'transfersEarly',
    {},
    '2000 cut n2; 2001 c1 write key=x value=77; 2400 heal; 2400 c1 transfer server=n2; 7000',
    'did not wait for the successor to catch up',
  ],
  [
    'expiredIsNew',
    { sessionTtlUs: 1_000_000 },
    '2000 crash n2,n3; 4000 restart n2,n3; 9000',
    'applied writes from expired sessions',
  ],
])('the violation under %s says how it came about', async (rule, settings, script, mechanism) => {
  const session = open('raft', { seed: '1' })
  session.setAtStart({ settings, broken: [rule] })
  expect(JSON.stringify(await play(session, script).account())).toContain(mechanism)
})

test('a minority has no split vote', async () => {
  const text = await explained(play(open('raft/sandbox', { seed: '1104' }), '2000 cut n1,n2; 5000'))
  expect(text).toContain('n1 and n2 ran for leader, but could not reach a majority')
  expect(text).not.toContain('Split vote')
})

test('every server that discards entries is named', async () => {
  const session = play(
    open('raft/sandbox', { seed: '1102' }),
    '2500 cut n1,n2,c1; 2501 c1 write key=x value=7; 8000 heal; 9000',
  )
  expect(await explained(session)).toContain('n1 and n2 discarded log entries')
})

test('a slow disk that every majority needs explains the requests', async () => {
  const session = play(open('raft', { seed: '1' }), '2000 crash n2; 2500')
  session.injectAll(null, [{ kind: 'slowDisk', node: 'n3', syncUs: 800_000 }])
  expect(await explained(play(session, '9000'))).toContain('every majority needed n3, whose slow disk')
})

test('an election under a running leader says why the heartbeats were missed', async () => {
  expect(await run('2000 slow n1 400; 6000')).toContain('n1 was slow and sent its heartbeats late')
})

test('a kept conflicting entry is not reported as having no effect', async () => {
  const session = open('raft', { seed: '1' })
  session.setAtStart({ broken: ['noTruncate'] })
  const text = await explained(
    play(session, '2000 cut n1,c1; 2001 c1 write key=x value=77; 12000 heal; 14000'),
  )
  expect(text).toContain('n1 kept log entries that conflicted')
  expect(text).not.toContain('never took effect: n1 appended')
})

test('a harmless slow follower has a reason', async () => {
  const { actions } = await play(open('raft', { seed: '1' }), '2000 slow n3 10; 5000').account()
  expect(actions[0]!.consequences.at(-1)!.explanation).toContain(
    'could reach a majority without waiting for n3',
  )
})

test('a second winner of a term is not a later election', async () => {
  const session = open('raft/sandbox')
  session.setAtStart({ broken: ['votesTwice'] })
  expect(await explained(play(session, '2500 crash n1; 2600 n2 timeout; 2600 n3 timeout; 4000'))).toContain(
    'n3 also won term 2',
  )
})

test('elections that a slow disk defeats are reported with PreVote too', async () => {
  const settings = { preVote: true, checkQuorum: true }
  const session = play(open('raft', { seed: '1', settings }), '2000 crash n3')
  session.injectAll(null, [{ kind: 'slowDisk', node: 'n2', syncUs: 1_200_000 }])
  const text = await explained(play(session, '14000 heal; 18000'))
  expect(text).toContain('election timed out: every majority needed n2')
  expect(text).toContain('no new leader had been elected yet')
  expect(text).toMatch(/The elections of terms 2 to \d+ had no winner/)
})

test('a wiped server’s vote for an outdated candidate is reported', async () => {
  const text = await run('2000 cut n3; 5000 wipe n2; 5100 heal; 5101 crash n1; 9000')
  expect(text).toContain('n3 lacked committed entries, but n2 had an empty log and voted for it')
})

test('each hopeless candidacy is listed under its own cause', async () => {
  const session = open('raft/sandbox-2', { seed: '5103' })
  const text = await explained(play(session, '2200 cut n4,n5; 5000 wipe n1; 5200 crash n2; 8000'))
  expect(text).toContain('→ n4 and n5 ran for leader')
  expect(text).toMatch(/crashed the leader, n2.*→ n3 ran for leader/)
})

test.each([
  ['2000 n3 timeout; 4000', { preVote: true }, 'still heard from the leader, and so refused n3 a pre-vote'],
  ['2000 n3 timeout; 4000', { checkQuorum: true }, 'ignored n3’s vote request'],
  ['2000 n3 timeout; 4000', { reads: 'lease' }, 'n3 started no election'],
  ['2000 cut n3; 5000', { preVote: true }, 'n3 timed out, but could not collect the pre-votes'],
  ['2000 crash n3; 5000 restart n3; 5000 n3 timeout; 7000', {}, 'a log that was too far behind to win'],
  ['2000 cut n3; 2100 n3 timeout; 2500', {}, 'n3 started an election, but could not reach a majority'],
  ['3040 crash n1; 5000', {}, 'already held x=1, the last write that n1 had committed'],
  ['2000 sever n1,n2; 4000', {}, 'n1’s heartbeats could not reach it'],
  ['2000 set heartbeatUs 900000; 5000', {}, 'n1 sent a heartbeat only every 900 ms'],
  ['2000 slow n1 70; 3000 crash n2; 7000', {}, 'requests and acknowledgements waited in its queue'],
  ['2000 pause n2,n3; 2500 Alice remove server=n4; 5000', {}, 'membership change was pending'],
  ['2000 sever n1,n2; 2500 Alice transfer server=n2; 5000', {}, 'n2 had won an ordinary election'],
  ['2000 lag n1 400; 3000 Alice transfer server=n2; 6000', {}, 'timed out: n1 had not seen n2 take over'],
])('“%s” with %j reports “%s”', async (script, settings, text) => {
  expect(await accountText('raft', script, { settings })).toContain(text)
})
