// At its limits a run is as good as anywhere else: it settles, it can be changed and linked to, and whoever wants to go
// on is told why that is not possible.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { MAX_RUN_TIME_US } from '../../../../src/document/schema.ts'
import type { Command } from '../../../../src/kit/engineTypes.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { Timeline } from '../../../../src/lab/run/timeline/timeline.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import { ping, pingSim } from '../../pingSim.ts'

const FEW_ROWS = 3_000
/** It makes events, so that the run is full sooner. */
const WRITE: Command = { kind: 'tell', node: 'c1', order: { name: 'write', value: 5 } }

beforeEach(() => {
  vi.spyOn(Timeline.prototype, 'isFull', 'get').mockImplementation(function (this: Timeline) {
    return this.rows >= FEW_ROWS
  })
})
afterEach(() => {
  vi.restoreAllMocks()
})

/** A run that is full, with the playhead at its last event. */
async function fullLab() {
  const lab = createLocalLab([pingSim])
  const { run, frame } = await lab.open('#/ping/pings?t=600000ms')
  expect([run.rows, run.isWhole, frame.row]).toEqual([FEW_ROWS, true, FEW_ROWS - 1])
  return lab
}

test('a full run that is changed settles, and its link gives all of it back', async () => {
  const session = createDefaultSession([pingSim], { sim: pingSim, scenario: ping })
  session.seek({ us: MAX_RUN_TIME_US })
  expect(session.state.run.rows).toBe(FEW_ROWS)
  session.seek({ us: 2_000_000 })
  session.inject(WRITE)
  for (let n = 0; n < 10 && !session.state.run.isWhole; n++) session.recordOn()
  const { run, frame } = session.state
  expect([run.isWhole, run.rows, run.endUs]).toEqual([true, FEW_ROWS, frame.endUs])
  const again = await createLocalLab([pingSim]).open(await session.link())
  expect(again.trouble).toBeNull()
  expect([again.frame.row, again.frame.fingerprint]).toEqual([frame.row, frame.fingerprint])
  expect(again.run.interventions).toEqual(run.interventions)
})

test('a moment that a changed run no longer reaches is its last one', async () => {
  const lab = await fullLab()
  const { atUs } = lab.getState().frame
  const { frame } = await lab.setInterventions([{ id: 'h1', atUs: 1_000_000, do: WRITE }])
  expect(frame.atUs).toBeLessThan(atUs)
  expect([frame.row, frame.atUs, frame.rowAtUs]).toEqual([FEW_ROWS - 1, frame.endUs, frame.endUs])
})

test('what is done where no event has room any more is refused, and costs nothing', async () => {
  const lab = await fullLab()
  const before = lab.getState()
  const { trouble, run, branches } = await lab.inject(WRITE)
  expect(trouble?.sentence).toContain('at most 2,000,000 events')
  expect([run.interventions, branches]).toEqual([before.run.interventions, before.branches])
})
