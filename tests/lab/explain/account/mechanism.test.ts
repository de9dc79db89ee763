// The account says why requests waited, how interrupted requests ended, and why a command was refused.

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { netsplit } from '../../../cli/netsplit.ts'
import { open, play, told } from './runs.ts'

async function replay(name: string): Promise<string> {
  const link = readFileSync(new URL(`testdata/${name}.txt`, import.meta.url), 'utf8').trim()
  return (await netsplit(['replay', link])).out
}

test.each([
  ['deaf-leader-unexplained', /heartbeats prevent an election[\s\S]*were unable to reach it/],
  [
    '2pc-partition-blamed-on-lock',
    /c2\.2: it needed a lock that c1\.2 held while waiting for p2, which was unreachable/,
  ],
  [
    'mid-write-fate-untold',
    /Outcome of c1’s pending write x=4: the client retried, and n3 committed it in term 2/,
  ],
  ['local-read-redirected', /got no reply from n5 \(unreachable\)\.\n.*c1 retried at n1 and got x=5/],
  ['paxos-forgot-value', /forgotten ballot 3, but still had r2=30/],
])('%s', async (name, expected) => {
  expect(await replay(name)).toMatch(expected)
})

test.each(['raft', 'replication', 'quorum', 'hashing', 'transactions', 'paxos', 'events', 'isolation'])(
  'in %s, requests that are harmed by cutting off their client say why',
  async (system) => {
    const session = play(open(`${system}/sandbox`), '2000 cut c1; 7000')
    const lines = (await session.account()).actions.flatMap(({ consequences }) => consequences)
    const mechanisms = lines
      .filter(({ topic }) => topic === 'errors' || topic === 'slow')
      .map(({ mechanism }) => mechanism)
    expect(mechanisms).not.toEqual([])
    for (const text of mechanisms) expect(text).toMatch(/^(Why |At [\d,]+ ms, )?c1\b.*(cut off|reach)/)
  },
)

test('a command to a node that is down is not ignored', async () => {
  const lines = await told(play(open('replication/own'), '1000 crash n3; 1200 n3 promote; 1500'))
  expect(lines[1]).toBe('You asked to promote n3 → n3 was down, so the command had no effect')
})

describe('promoting a replica that has left the group', () => {
  const OUTAGE = '2000 crash n3; 4000 crash n2; 8000 crash n1; 9000 restart n3'
  const run = (script: string) =>
    play(open('replication/own', { settings: { acks: 'all', failover: 'byHand' } }), `${OUTAGE}; ${script}`)

  test('is refused with the reason', async () => {
    const lines = await told(run('12000 n3 promote; 14000'))
    expect(lines.at(-1)).toMatch(/m refused to promote n3: it is not in the group/)
  })

  test('succeeds if forced, loses writes, and the old primary rejoins without them', async () => {
    const session = run('12000 n3 forcePromote; 16000 restart n1; 19000')
    const [forced, restart] = (await session.account()).actions.slice(-2)
    const lines = (await told(session)).slice(-2)
    expect(forced!.text).toBe('You forced the promotion of n3')
    expect(lines[0]).toMatch(/m promoted n3 to primary.*\d+ acknowledged writes were lost/)
    expect(forced!.consequences.find(({ topic }) => topic === 'lostWrites')!.explanation).toMatch(
      /forced promotion/,
    )
    expect(restart!.consequences.map(({ text }) => text)).toContain('n1 rejoined the group')
  })
})

test('a request to promote a member whose log is behind says who was chosen instead', async () => {
  const session = open('replication/own', {
    settings: { acks: 'none', failover: 'caughtUp', workloadEveryUs: 0 },
  })
  const lines = await told(
    play(session, '1000 sever n1,n3; 1010 c1 write key=x value=7; 1100 n3 promote; 2000'),
  )
  expect(lines.at(-1)).toMatch(/m chose n1 instead of n3, whose log was behind/)
})
