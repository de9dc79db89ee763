// Numbers that every system has, against what somebody counts who reads the same run. A system's own are tested beside it.

import { expect, test } from 'vitest'
import { metricText } from '../../../../src/kit/metrics/metric.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import { ms, pageOf } from '../../../sims/byHand.ts'
import { sim } from '../../../sims/raft/whole.ts'

test.each([2_500_000, 5_000_000])('two leaders, at %d µs', (us) => {
  const scenario = sim.scenarios.find(({ id }) => id === 'raft/two-leaders')!
  const session = createDefaultSession([sim], { sim, scenario })
  session.predict('skip')
  session.seek({ us })
  const { metrics } = session.state.frame
  const { history } = pageOf(sim, 'two-leaders', us)
  const writes = history.filter(({ f }) => f !== 'read')
  const waits = (of: typeof history) =>
    of.map(({ invokedUs, completedUs }) => (completedUs ?? us) - invokedUs).sort((a, b) => b - a)
  const open = history.filter(({ outcome }) => outcome === 'pending')
  const isOpen = writes.some((each) => open.includes(each))
  const numbers = Object.fromEntries(metrics.map((metric) => [metric.title, metricText(metric)]))
  // Counted in reigns.test.ts and origins.test.ts.
  const { 'no working leader': _leader, 'messages per operation': _messages, ...others } = numbers
  expect(others).toEqual({
    'writes answered': `${writes.filter(({ outcome }) => outcome === 'ok').length} of ${writes.length}`,
    'stale reads': `0 of ${history.filter(({ f, outcome }) => f === 'read' && outcome === 'ok').length}`,
    'acknowledged writes lost': '0',
    'slowest write': `${ms(waits(writes)[0]!)}${isOpen ? ' so far' : ''}`,
    // Of fewer than a hundred it is the slowest.
    'latency p99': `${ms(waits(history)[0]!)}${isOpen ? ' so far' : ''}`,
    'error rate': '0 %',
    'waiting now': open.length === 0 ? 'nobody' : `${ms(waits(open)[0]!)} so far`,
  })
  expect(open.length > 0).toBe(us < 5_000_000)
})
