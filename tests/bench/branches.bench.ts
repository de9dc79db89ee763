// A session with a run of 100,000 events and fifty branches of it: how long a fork takes and going from one branch to
// another, and what all of them hold in memory.

import { findPlace } from '../../src/document/document.ts'
import { createDefaultSession } from '../../src/lab/session/defaultSession.ts'
import type { Session } from '../../src/lab/session/session.ts'
import { sim } from '../sims/raft/whole.ts'
import { below, type Figure, fractions, quantile, told, usedMb } from './measure.ts'

const EVENTS = 100_000
const BRANCHES = 49
/** Half of a second's frame budget is left to the page. */
const MAX_FORK_MS = 100
const MAX_MB = 400

export function measure(): readonly Figure[] {
  const before = usedMb()
  const session = longSession()
  const { endUs } = session.state.run
  const nodes = ['n2', 'n3', 'n4', 'n5']
  const random = fractions()
  const forks: number[] = []
  for (let i = 0; i < BRANCHES; i++) {
    session.branch('main')
    session.seek({ us: Math.floor(random() * endUs) })
    void session.state
    forks.push(takenMs(() => session.inject({ kind: 'crash', node: nodes[i % nodes.length]! }), session))
    while (!session.state.run.isWhole) session.recordOn()
  }
  const mb = usedMb() - before
  const back: number[] = []
  for (const { id } of session.state.branches.slice(-20)) {
    session.branch('main')
    void session.state
    back.push(takenMs(() => session.branch(id), session))
  }
  if (session.state.branches.length !== BRANCHES + 1) throw new Error('a branch is missing')
  const events = EVENTS.toLocaleString('en')
  return [
    below(
      `A fork anywhere in a run of ${events} events, shown, p95`,
      quantile(forks, 0.95),
      MAX_FORK_MS,
      'ms',
    ),
    told('… median', `${quantile(forks, 0.5).toFixed(1)} ms`),
    below(`Another branch of it, shown, p95`, quantile(back, 0.95), MAX_FORK_MS, 'ms'),
    told('… median', `${quantile(back, 0.5).toFixed(1)} ms`),
    below(`${BRANCHES + 1} branches of it, recorded to the end`, mb, MAX_MB, 'MB'),
  ]
}

/** Until the branch can be sent to the page. */
function takenMs(act: () => void, session: Session): number {
  const begin = process.hrtime.bigint()
  act()
  void session.state
  return Number(process.hrtime.bigint() - begin) / 1e6
}

function longSession(): Session {
  const session = createDefaultSession([sim], findPlace([sim], 'raft/first-election')!)
  session.open(
    {
      document: { ...session.document, settings: { workloadEveryUs: 20_000, workloadReads: 0 } },
      problem: null,
    },
    '',
  )
  for (let us = 0; session.state.run.rows < EVENTS; us += 2_000_000) session.seek({ us })
  return session
}
