// Time without a leader is that in which a person who looks at the run sees none that could do anything: one that is cut off
// from most servers leads nobody.

import { expect, test } from 'vitest'
import { sim as replication } from '../../../../sims/replication/sim.ts'
import type { Sim } from '../../../../src/kit/system/sim.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import type { Session } from '../../../../src/lab/session/session.ts'
import { Odds } from '../../../../src/lab/tools/batch/odds.ts'
import { sim as raft } from '../../../sims/raft/whole.ts'

function opened(sim: Sim, id: string): Session {
  const session = createDefaultSession([sim], {
    sim,
    scenario: sim.scenarios.find((each) => each.id === id)!,
  })
  session.predict('skip')
  session.seek({ to: 'end' })
  return session
}

function firstUs(session: Session, words: RegExp, fromUs = 0): number {
  const line = session
    .feed(0, session.state.frame.rows)
    .find(({ text, atUs }) => atUs >= fromUs && words.test(text))
  if (line === undefined) throw new Error(`nothing says ${words}`)
  return line.atUs
}

const withoutUs = (session: Session, title = 'no working leader') =>
  session.state.frame.metrics.find((metric) => metric.title === title)?.amount

test('a leader that is cut off with one of five leads no more, though it believes so', () => {
  const session = opened(raft, 'raft/two-leaders')
  const [firstElected, cut] = [
    firstUs(session, /so it leads term 1/),
    firstUs(session, /network is partitioned/),
  ]
  const electedAgain = firstUs(session, /so it leads term 2/)
  expect(electedAgain).toBeGreaterThan(cut + 100_000)
  expect(withoutUs(session)).toBe(firstElected + electedAgain - cut)
  session.seek({ us: cut + 50_000 })
  expect(withoutUs(session)).toBe(firstElected + 50_000)
})

test('nor does one with too few servers alive, until they are back', () => {
  const session = opened(raft, 'raft/quorum-lost')
  const elected = firstUs(session, /so it leads term/)
  const [, , third] = session.state.run.interventions.filter(({ do: { kind } }) => kind === 'crash')
  const back = session.state.run.interventions.find(
    ({ do: { kind } }) => kind === 'restart' || kind === 'heal',
  )!
  expect(withoutUs(session)).toBe(elected + back.atUs - third!.atUs)
})

test('one that a cut leaves with most servers leads on', () => {
  const session = opened(raft, 'raft/first-election')
  const before = withoutUs(session)
  const { nodes } = session.state.frame.cluster
  const leader = nodes.find(({ glyph }) => glyph === 'leader')!.id
  const other = nodes.find(({ glyph }) => glyph === 'follower')!.id
  session.inject({ kind: 'cut', name: 'apart', links: [[leader, other]] })
  session.seek({ us: session.state.frame.atUs + 20_000 })
  expect(withoutUs(session)).toBe(before)
})

test('a primary needs no majority, but its lease', () => {
  const session = opened(replication, 'replication/acked-and-lost')
  const [first, crash] = [firstUs(session, /n1 is the primary of epoch/), firstUs(session, /n1 crashes/)]
  expect(withoutUs(session, 'no primary')).toBe(
    first + firstUs(session, /n2 is the primary of epoch/) - crash,
  )
})

test('the odds count as the numbers do', () => {
  const session = opened(raft, 'raft/two-leaders')
  session.seek({ us: 270_000 })
  const before = withoutUs(session)!
  const odds = new Odds([raft], { document: session.moment(), horizonUs: 1_500_000 })
  for (const number of [0, 1, 2]) {
    const { leaderlessUs, leader } = odds.future(number)
    session.branch('main')
    session.seek({ us: 270_000 })
    session.inject({ kind: 'dice', salt: `future ${number}` })
    session.seek({ us: 1_770_000 })
    expect(leaderlessUs).toBe(withoutUs(session)! - before)
    expect(leaderlessUs).toBeGreaterThan(100_000)
    expect(leader).not.toBe('n1')
  }
})
