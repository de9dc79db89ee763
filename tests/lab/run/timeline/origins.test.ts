// Messages per operation are those that somebody counts who follows an operation through the cluster. Heartbeats, elections and
// repairs go on whether anybody asks for anything or not.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { findPlace } from '../../../../src/document/document.ts'
import { metricText } from '../../../../src/kit/metrics/metric.ts'
import { createDefaultSession } from '../../../../src/lab/session/defaultSession.ts'
import type { Session } from '../../../../src/lab/session/session.ts'

function opened(scenario: string, without: readonly string[] = []): Session {
  const session = createDefaultSession(SIMS, findPlace(SIMS, scenario)!)
  session.predict('skip')
  if (without.length > 0) session.setInterventions([], without)
  session.seek({ to: 'end' })
  return session
}

function perOperation({ state }: Session): string {
  return metricText(state.frame.metrics.find(({ title }) => title === 'messages per operation')!)
}

test.each([
  ['raft/first-election', 'none yet'],
  // A write asks 2 others for what they have, and then has them store: 12. A read asks 2 others: 6.
  ['quorum/quick-or-fresh', '9'],
  // Each of 3 writes: request, 2 backups, 2 answers, answer.
  ['replication/latency', '6'],
  // A deposit, its answer, and the event to 2 read models: 4. 2 reads with their answers: 4.
  ['events/own-write', '2.67'],
])('%s: %s', (scenario, expected) => {
  expect(perOperation(opened(scenario))).toBe(expected)
})

test('a write to a leader that lives: request, 4 followers, 4 answers, answer; time and forks add none', () => {
  const session = opened('raft/leader-dies', ['crash'])
  expect(perOperation(session)).toBe('10')
  session.seek({ us: 6_000_000 })
  expect(perOperation(session)).toBe('10')
  session.seek({ us: 1_500_000 })
  session.inject({ kind: 'pause', node: 'n5' })
  session.seek({ us: 6_000_000 })
  expect(perOperation(session)).toBe('10')
})

test('what a server does again for a client after a restart counts', () => {
  const session = opened('transactions/no-conductor')
  // The order, 3 events with 3 receipts, the first event once more, and the answer.
  const [operation] = session.state.frame.operations
  expect(operation?.outcome).toBe('ok')
  expect(perOperation(session)).toBe('9')
})
