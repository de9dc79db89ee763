// A line claims no more than its evidence shows, and is listed under the action that brought it about.

import { expect, test } from 'vitest'
import { accountText } from '../../../sims/accountText.ts'
import { open, play, told } from './runs.ts'

test.each([
  [
    'a declined request is no success',
    'events',
    '2000 r1 stop; 4000 wipe w; 5000 restart w; 7000',
    { seed: '248' },
    'Requests from c1 were answered again',
  ],
  [
    'a client that was cut off recovers with its first answer of any kind',
    'quorum',
    '2000 cut n1,n2,Alice; 2500 Alice write key=x value=77 level=any; 6000 heal; 10000',
    { seed: '293', settings: { r: 1, w: 1 } },
    'Requests from Bob succeeded again',
  ],
  [
    'a recovery that waits for a retry says so',
    'isolation',
    '2000 crash db; 5000 heal; 9000',
    {},
    'was waiting out a timeout',
  ],
  [
    'a cut outranks a slow node',
    'replication',
    '2000 slow n1 2; 4000 mute n3; 9000',
    { seed: '307', settings: { acks: 'all' } },
    'n1 was cut off from n3',
  ],
  [
    'a later crash does not explain a missing lease',
    'replication',
    '2000 crash m; 3000 crash n1; 5000',
    { seed: '263', settings: { acks: 'one' } },
    /x=3 was not confirmed: .*first rejected it, the primary, n1, could not renew its lease while m was down/,
  ],
  [
    'a withheld acknowledgement is reported',
    'replication',
    '2000 crash m; 5000',
    { seed: '263', settings: { acks: 'one' } },
    'could not acknowledge it without a lease',
  ],
  [
    'a job in flight does not wait for its worker',
    'leases',
    '2000 lag w2 900; 9000 heal; 14000',
    { seed: '268' },
    /c2’s job .* was slow: the link between c2 and w2 was slow/,
  ],
  [
    'a false positive is followed to its end',
    'gossip',
    '2000 sever n1,n3; 12000',
    { seed: '269', settings: { indirectProbes: 0 } },
    'n3’s refutation reached n1',
  ],
  [
    'a slow client delays those who need its lock',
    'isolation',
    '2000 lag Bob 330; 20000',
    { seed: '287' },
    'Alice waited for a row lock that Bob',
  ],
  [
    'a disabled rule without effect says so',
    'raft',
    '2000 skew n1 100; 6000',
    { broken: ['forgetsLog'] },
    'the same with and without a deliberate bug',
  ],
  [
    'a lasting slowdown is not told as one slow request',
    'isolation',
    '2500 lag Alice 330; 10000',
    { seed: '389' },
    'Requests from Alice became slower',
  ],
  [
    'a cycle of refutations is not told as one',
    'gossip',
    '2000 sever n1,n3; 12000',
    { seed: '390', settings: { indirectProbes: 0 } },
    /refuted a suspicion\n.*This happened again at 5,468 ms, 7,581 ms and 11,467 ms/,
  ],
  [
    'a saga whose replies are blocked is not explained by a brief crash',
    'transactions',
    '2000 mute BankB; 4000 crash k1; 5000 restart k1; 7000',
    { seed: '403', settings: { protocol: 'orchestrated' } },
    'its saga needed BankB',
  ],
  [
    'a prompt relay around a cut link is reported',
    'multileader',
    '2000 sever EU,US; 4000',
    { seed: '415' },
    /sent EU .* by way of Asia/,
  ],
])('%s', async (_, system, script, setup, expected) => {
  expect(await accountText(system, script, setup)).toMatch(expected)
})

test.each([
  [
    'an election follows the removal of the leader',
    'raft/sandbox-2',
    { seed: '284' },
    '2000 cut n5; 2400 Alice transfer server=n5; 4000 Alice remove server=n2; 7000 heal; 11000',
    2,
    'n4 won',
  ],
  [
    'a fault is blamed before the setting that it needed',
    'leases/sandbox',
    { seed: '292' },
    '2000 set workUs 900000; 4000 wipe lock; 5000 sever w1,file; 8000 heal; 14000',
    1,
    '→ 1 request ended with an unknown outcome',
  ],
  [
    'a client recovers while the worker of another is stuck',
    'leases/sandbox',
    { seed: '350' },
    '2000 mute w2; 6000 heal; 11000',
    0,
    'Requests from c1 were answered again',
  ],
  [
    'requests that merely avoid a fault have not recovered',
    'gossip/sandbox',
    { seed: '249', settings: { cacheTtlUs: 10_000_000 } },
    '2000 mute n3; 7000 heal; 13000',
    1,
    'continued to be answered in time',
  ],
  [
    'an overdraft follows the withdrawal that raced another',
    'multileader/sandbox',
    { seed: '369', settings: { resolution: 'crdt' } },
    '2500 c1 withdraw value=60; 2520 c2 withdraw value=60; 4000',
    1,
    'overdrew the account',
  ],
])('%s', async (_, sandbox, setup, script, index, expected) => {
  expect((await told(play(open(sandbox, setup), script)))[index]).toContain(expected)
})

test('a read of the latest write is not stale for lacking the write that it replaced', () => {
  const session = open('multileader/sandbox', { seed: '370' })
  session.setAtStart({ broken: ['noAntiEntropy'] })
  expect(play(session, '2000 sever EU,US; 3000 c1 write key=x value=77; 3500').outcome().staleReads).toBe(0)
  expect(play(session, '4000 crash Asia; 5500 heal; 6500').outcome().staleReads).toBeGreaterThan(0)
})
