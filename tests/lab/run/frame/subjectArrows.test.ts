// A step's subject names a direction of a link. In a changed run, any message may be the latest one there.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { findPlace, stockDocument } from '../../../../src/document/document.ts'
import { Recording } from '../../../../src/lab/run/recording/recording.ts'

test.each(['raft/intro', 'replication/sync-vs-async'])('%s draws whichever message a step names', (id) => {
  const { sim, scenario } = findPlace(SIMS, id)!
  const beats = Array.from({ length: 100 }, (_, row) => ({
    at: () => row,
    say: '',
    about: 'n1>n2',
    hidesOtherMessages: true as const,
  }))
  const place = { sim, scenario: { ...scenario, beats } }
  const recording = new Recording(place, stockDocument(place))
  const steps = recording.telling.beats.filter(({ row }) => row < recording.timeline.rows)
  const arrows = steps.flatMap(({ row, atUs }) => recording.frame({ row, us: atUs }, true).cluster.arrows!)
  expect(new Set(arrows.map(({ from, to }) => `${from}>${to}`))).toEqual(new Set(['n1>n2']))
  expect(arrows.map(({ caption }) => caption)).toContain('heartbeat')
})

test.each([
  { ofLesson: undefined, ofStep: undefined, drawsOthers: true },
  { ofLesson: true, ofStep: undefined, drawsOthers: false },
  { ofLesson: true, ofStep: false, drawsOthers: true },
] as const)('hiding other messages: lesson $ofLesson, step $ofStep', ({ ofLesson, ofStep, drawsOthers }) => {
  const { sim, scenario } = findPlace(SIMS, 'paxos/intro')!
  const beats = scenario.beats.map((beat) => ({ ...beat, about: 'a1', hidesOtherMessages: ofStep }))
  const place = { sim, scenario: { ...scenario, hidesOtherMessages: ofLesson, beats } }
  const recording = new Recording(place, stockDocument(place))
  const arrows = recording.telling.beats.flatMap(
    ({ row, atUs }) => recording.frame({ row, us: atUs }, true).cluster.arrows ?? [],
  )
  expect(arrows.length > 0).toBe(drawsOthers)
})
