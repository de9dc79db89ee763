// What is promised can break: servers with one mistake each, on a world in which little or nothing else goes wrong.

import { expect, test } from 'vitest'
import { raft } from '../../../sims/raft/protocol/raft.ts'
import type { RaftCtx, State } from '../../../sims/raft/protocol/state.ts'
import type { World } from '../../../src/engine/world.ts'
import { cluster, isolate, type Options, plan, tell } from './cluster.ts'

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const write = (ms: number, value: number) => [ms, tell('c1', 'write', { key: 'x', value })] as const
const traffic = plan([20, tell('n1', 'timeout')], write(300, 1), write(400, 2), write(1_500, 3))

function broken(options: Options): readonly string[] {
  const world: World = cluster({ servers: 5, interventions: traffic, ...options })
  world.advanceTo(5_000_000)
  return world.violations.map(({ invariant }) => invariant)
}

/** Raft, with something done to the state after each message. */
function after(change: (state: State, ctx: RaftCtx) => void): typeof raft {
  return {
    ...raft,
    onMessage(state, from, message, ctx) {
      raft.onMessage(state, from, message, ctx)
      change(state, ctx)
    },
  }
}

test('nothing breaks without a mistake', () => {
  expect(broken({})).toEqual([])
  expect(broken({ server: after(() => {}), settings: { checkQuorum: true, preVote: true } })).toEqual([])
})

test('catchesUp: one follower learns of no commit', () => {
  const deaf = after(({ memory }, { id }) => {
    if (id !== 'n3') return
    memory.commitIndex = 0
    memory.lastApplied = 0
  })
  expect(broken({ server: deaf })).toEqual(['catchesUp'])
})

test('stepsDown: CheckQuorum is on, and nobody looks', () => {
  const stubborn: typeof raft = {
    ...raft,
    onTimer: (state, timer, ctx) => timer !== 'quorum' && raft.onTimer(state, timer, ctx),
  }
  const cut = plan([20, tell('n1', 'timeout')], [600, isolate('n1', SERVERS.slice(1))])
  const options = { settings: { checkQuorum: true }, interventions: cut }
  expect(broken({ ...options, server: stubborn })).toEqual(['stepsDown'])
  expect(broken(options)).toEqual([])
})

test('stateMachineSafety: the logs are right, and one server makes something else of them', () => {
  const odd = after(({ memory }, { id }) => {
    if (id === 'n3' && memory.machine.values.x === 2) memory.machine.values.x = 1
  })
  expect(broken({ server: odd })).toEqual(['stateMachineSafety'])
})

test('onMajority: a leader takes two of five for one', () => {
  const lonely = plan([20, tell('n1', 'timeout')], [200, isolate('n1', SERVERS.slice(2))], write(300, 1))
  expect(broken({ interventions: lonely, broken: ['quorumTooSmall'] })).toContain('onMajority')
  expect(broken({ interventions: lonely })).toEqual([])
})

test.each([
  ['changesOverlap', 300],
  ['changesTooEarly', 45],
])('changesInTurn: %s, at a leader that is cut off at %i ms', (rule, cutMs) => {
  const interventions = plan(
    [20, tell('n1', 'timeout')],
    [cutMs, isolate('n1', SERVERS.slice(1))],
    [cutMs + 1, tell('c1', 'remove', { server: 'n5', to: 'n1' })],
    [cutMs + 2, tell('c2', 'remove', { server: 'n4', to: 'n1' })],
  )
  const options = { clients: 2, interventions, settings: { latencyMinUs: 10_000, latencyMaxUs: 10_000 } }
  expect(broken({ ...options, broken: [rule] })).toEqual(['changesInTurn'])
  expect(broken(options)).toEqual([])
})
