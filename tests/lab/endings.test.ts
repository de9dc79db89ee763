// A story goes on until its numbers show what it says: at its last sentence the number that it speaks of is there.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { findPlace } from '../../src/document/document.ts'
import { metricText } from '../../src/kit/metrics/metric.ts'
import { createDefaultSession } from '../../src/lab/session/defaultSession.ts'

test.each([
  ['leases/storage-restarts', 'stale requests rejected', '1'],
  ['events/burst', 'r1 lag (events)', '0'],
  ['events/stale-decision', 'r1 lag (events)', '0'],
  ['transactions/seat-reserved', 'sagas that failed', '1'],
])('%s: %s is %s', (scenario, title, shown) => {
  const session = createDefaultSession(SIMS, findPlace(SIMS, scenario)!)
  session.predict('skip')
  session.seek({ row: session.state.run.beats.at(-1)!.row })
  const metric = session.state.frame.metrics.find((each) => each.title === title)
  expect(metricText(metric!)).toBe(shown)
})
