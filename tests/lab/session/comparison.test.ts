// Two runs side by side: the same until the one thing that differs, and both at one moment.

import { expect, test } from 'vitest'
import { SIMS } from '../../../src/app/registry.ts'
import { findPlace } from '../../../src/document/document.ts'
import { createDefaultSession } from '../../../src/lab/session/defaultSession.ts'

const CRASH_US = 1_000_000

function broken() {
  const session = createDefaultSession(SIMS, findPlace(SIMS, 'raft/two-leaders')!)
  session.seek({ us: CRASH_US })
  session.inject({ kind: 'crash', node: 'n4' })
  return session
}

test('a branch beside the main line parts from it at the deed, and stands at the same moment', () => {
  const session = broken()
  session.compare({ branch: 'main' })
  session.seek({ us: 2_000_000 })
  const { compare, frame } = session.state
  expect(compare?.name).toBe('main')
  expect(compare?.frame.atUs).toBe(frame.atUs)
  expect(compare?.parting?.atUs).toBe(CRASH_US)
  expect(compare?.parting?.here?.text).toContain('crash')
  expect(compare?.parting?.there?.text).not.toContain('crash')
  expect(compare?.frame.fingerprint).not.toBe(frame.fingerprint)
})

test('before they part both runs are one', () => {
  const session = broken()
  session.compare({ branch: 'main' })
  session.seek({ us: CRASH_US - 1 })
  expect(session.state.compare?.frame.fingerprint).toBe(session.state.frame.fingerprint)
  expect(session.state.compare?.consequences.every(({ difference }) => difference === '')).toBe(true)
})

test('the run beside itself never parts', () => {
  const session = broken()
  session.compare({ name: 'the same', settings: {} })
  session.seek({ us: 4_000_000 })
  expect(session.state.compare?.parting).toBeNull()
  expect(session.state.compare?.frame.fingerprint).toBe(session.state.frame.fingerprint)
})

test('a setting is compared by its consequences, with both numbers and the difference', () => {
  const session = createDefaultSession(SIMS, findPlace(SIMS, 'raft/two-leaders')!)
  session.compare({ name: 'local reads', settings: { reads: 'local' } })
  session.seek({ us: 2_900_000 })
  const stale = session.state.compare?.consequences.find(({ title }) => title === 'stale reads')
  expect(stale).toEqual({ title: 'stale reads', here: '0 of 0', there: '1 of 1', difference: '−1' })
})

test('what made them part is told, from the deed or the setting that was changed', () => {
  const session = broken()
  session.compare({ branch: 'main' })
  session.seek({ us: 2_000_000 })
  expect(session.state.compare?.parting?.because).toBe('Because “Crash n4” is done only here')
  session.branch('main')
  session.compare({ branch: 'b1' })
  expect(session.state.compare?.parting?.because).toBe('Because “Crash n4” is done only in Crash n4')
  session.compare({ name: 'other reads', settings: { reads: 'local' } })
  session.seek({ us: 2_900_000 })
  expect(session.state.compare?.parting?.because).toMatch(
    /^Because “Reads” is set to .+ here and to local there$/i,
  )
})

test('of several differences, the one that the first other event goes back to is told', () => {
  const session = broken()
  session.inject({ kind: 'pause', node: 'n5' })
  session.seek({ us: 1_200_000 })
  session.compare({ branch: 'main' })
  expect(session.state.compare?.parting?.because).toBe(
    'Because “Crash n4” is done only here, and 1 more thing differs',
  )
})

test('a setting compared holds all through the other run, also where this one sets it in its middle', () => {
  const session = createDefaultSession(SIMS, findPlace(SIMS, 'raft/two-leaders')!)
  session.seek({ us: 500_000 })
  session.inject({ kind: 'set', key: 'preVote', value: true })
  session.inject({ kind: 'rule', rule: 'doubleVote', broken: true })
  session.seek({ us: 900_000 })
  const { preVote } = session.state.frame.settings
  session.compare({ name: 'without', settings: { preVote: false }, broken: [] })
  expect(preVote).toBe(true)
  expect(session.state.compare?.frame.settings.preVote).toBe(false)
  expect(session.state.compare?.frame.brokenRules).toEqual([])
})

test('what cannot be compared is refused, and comparing ends', () => {
  const session = broken()
  session.compare({ branch: 'b77' })
  expect(session.state.trouble?.sentence).toContain('b77')
  session.compare({ name: 'nonsense', settings: { heartbeatUs: -1 } })
  expect(session.state.trouble?.sentence).toContain('heartbeatUs')
  session.compare({ branch: 'main' })
  session.compare(null)
  expect(session.state.compare).toBeNull()
})
