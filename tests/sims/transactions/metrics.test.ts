// What transactions are measured by: an audit that saw money on its way is counted as that, and not as a lost write.

import { expect, test } from 'vitest'
import { sim } from '../../../sims/transactions/sim.ts'
import { metricText } from '../../../src/kit/metrics/metric.ts'
import { createDefaultSession } from '../../../src/lab/session/defaultSession.ts'

test('an audit in the middle of a saga is wrong, and no write is lost', () => {
  const scenario = sim.scenarios.find(({ id }) => id === 'transactions/bank-total')!
  const session = createDefaultSession([sim], { sim, scenario })
  session.seek({ to: 'end' })
  const texts = session.state.frame.metrics.map((metric) => [metric.title, metricText(metric)])
  const metrics = Object.fromEntries(texts)
  expect(metrics).toMatchObject({ 'wrong audit totals': '1 of 2', 'sagas that failed': '0' })
  expect(Object.keys(metrics)).not.toContain('acknowledged writes lost')
})

test('an order that is done at one site and aborted at others is counted, and told in the books', () => {
  const scenario = sim.scenarios.find(({ id }) => id === 'transactions/three-phase')!
  const session = createDefaultSession([sim], { sim, scenario })
  const parted = () =>
    session.state.frame.metrics.filter(({ title }) => title === 'inconsistent outcomes').map(metricText)
  expect(parted()).toEqual(['0'])
  session.seek({ to: 'end' })
  expect(parted()).toEqual(['1'])
  expect(session.state.frame.transactions!.ledger!.halves).toEqual([
    { text: 'c1.1 is done at stock, and aborted at card, courier', isWrong: true },
  ])
})
