// What the cards of Paxos must show. An acceptor's is checked against its log, although the view reads its memory.

import { expect, test } from 'vitest'
import { sim } from '../../sims/paxos/sim.ts'
import type { LogRecord, PictureView, ProposerMemory } from '../../sims/paxos/system.ts'
import { openingRun, testCards } from './checkCards.ts'
import type { Oracle } from './oracle.ts'

type Node = Parameters<Oracle>[0]

const ballot = (n: number) => (n === 0 ? null : `#${n}`)

function acceptor(node: Node, { truth }: Pick<PictureView, 'truth'>): ReturnType<Oracle> {
  const log: LogRecord[] = node.disk.log
  const latest = log.at(-1)?.key
  const binding = log.filter(({ key }) => latest === '*' || key === '*' || key === latest)
  const promised = ballot(Math.max(0, ...binding.map((record) => record.ballot)))
  const accepted = log.filter(({ value }) => value !== null).reverse()
  const rows = [...new Set(accepted.map(({ key }) => key))].slice(0, 2).map((key) => {
    const record = accepted.find((each) => each.key === key)!
    const { chosen } = truth.registers[key]!
    const state = chosen.length === 0 ? 'pending' : chosen.includes(record.value!) ? 'committed' : 'lost'
    const isVolatile = log.indexOf(record) >= node.syncedLengths.log!
    return [`${key}=${record.value}`, { text: `in #${record.ballot}`, state, isVolatile }]
  })
  return {
    promised:
      promised && (latest === '*' || `${latest} ${promised}`.length > 7 ? promised : `${latest} ${promised}`),
    accepted: { rows: Object.fromEntries(rows) },
  }
}

function proposer(node: Node): ReturnType<Oracle> {
  const memory: ProposerMemory | null = node.memory
  const write = Object.values(memory?.attempts ?? {}).findLast(({ key }) => key !== '*')
  const attempt = memory?.attempts['*'] ?? write
  const phase = attempt?.phase ?? 'idle'
  const replies = { prepare: 'promises', accept: 'accepts' }[phase as string] ?? 'replies'
  const timer = { backoff: 'retry', queued: 'retry', forwarded: 'take over' }[phase as string] ?? 'resend'
  const armed = node.timers.attempt
  const key = memory?.lastChosenKey
  return {
    ballot: ballot(attempt?.ballot || node.disk.ballot),
    [replies]: { items: attempt?.replies ?? [] },
    wants: write ? `${write.key}=${write.preferred}` : null,
    proposes: write?.phase === 'accept' ? `${write.key}=${write.value}` : null,
    [timer]: { dueUs: attempt && armed ? armed.dueUs + attempt.dueUs - memory!.timerUs! : null },
    learned: key ? `${key}=${memory.chosen[key]}` : null,
  }
}

const oracle: Oracle = (node, view) =>
  node.process === 'acceptor' ? acceptor(node, view) : node.process === 'proposer' ? proposer(node) : {}

testCards(sim, oracle, [
  { scenario: 'paxos/sandbox-2' },
  {
    scenario: 'paxos/sandbox-2',
    settings: { workloadCompetes: true, workloadEveryUs: 400_000, diskSyncUs: 30_000 },
  },
  { scenario: 'paxos/sandbox-2', settings: { workloadCompetes: true, stableLeader: true } },
])

test.each(['1', '2', '3'])('nothing competes in the revised sandbox with seed %s', (seed) => {
  const { history } = openingRun(sim, 'paxos/sandbox-2', seed)
  const writes = history.filter(({ f }) => f === 'write').map(({ key }) => key)
  expect(writes.length).toBeGreaterThan(20)
  expect(new Set(writes).size).toBe(writes.length)
  expect(history.filter(({ outcome }) => outcome !== 'ok' && outcome !== 'pending')).toEqual([])
})
