// Behavior that no arrow shows is stated in a note or in the explanation of its harm.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { parseBoard } from '../../../../src/design/text/parse.ts'
import type { Command } from '../../../../src/kit/index.ts'
import { need } from '../../../design/designs.ts'
import { told } from '../../running.ts'
import { OWN } from './running.ts'

const { nodes, notices } = compileDesign(
  need(
    parseBoard(`design 3
users: users
lb: nginx
api: service
cache: cache
db: database
flow view from users {
  users -> lb -> api -> cache
  api -> db
}
flow book from users [rate=20/s, writes=100%] { users -> lb -> api -> db }`),
  ).design,
)

const runWith = (fault: Command) =>
  told(
    sim,
    {
      ...OWN.scenario,
      topology: need(nodes),
      interventions: [{ id: 'fault', atUs: 500_000, do: fault }],
      durationUs: 3e6,
    },
    '1',
  ).story

test('a note says that a flow without a cache step still invalidates', () => {
  expect(notices.map(({ text }) => text).join()).toContain(
    'Every write by api there also invalidates the key',
  )
})

test('a lossy link drops invalidations, which leaves stale reads', () => {
  const { truth } = runWith({ kind: 'loss', links: [['api', 'cache']], probability: 0.3 })
  expect(truth.ledger.staleReads.count).toBeGreaterThan(0)
})

test('nginx does not eject its only server', () => {
  expect(runWith({ kind: 'crash', node: 'db' }).count('ejected')).toBe(0)
})
