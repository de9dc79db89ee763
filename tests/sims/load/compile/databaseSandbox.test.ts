// "What happened" and the sandbox's tools on a design with a replicated database.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { open, play } from '../../../lab/explain/account/runs.ts'

const WRITES = 'users (100% writes) -> api -> '

async function sandboxOf(line: string) {
  const lab = createLocalLab(SIMS)
  await lab.open('load/sandbox')
  expect((await lab.setLine(line)).trouble).toBeNull()
  await lab.seek({ us: 1_000_000 })
  return lab
}

test.each([
  ['db (async)', 'crash db-1', 'lostWrites', 'replication promotes'],
  ['db (sync)', 'crash db-1', null, 'replication promotes'],
  ['db (sync, 1 replica)', 'crash db-2', null, 'replication keeps'],
  ['db (semi-sync, 1 replica)', 'crash db-2', 'errors', 'status'],
  ['db (semi-sync, 3 replicas)', 'crash db-1,db-2', 'errors', 'status'],
  ['db (async, manual failover)', 'crash db-1', 'errors', 'status'],
  ['db (raft)', 'crash db-1', null, 'raft elected'],
  ['db (raft)', 'crash db-1,db-2', 'errors', 'status'],
])('%s after %s: the result is %s, and the account lists %s', async (db, fault, result, topic) => {
  const { summary, actions } = await play(
    open('load', { line: WRITES + db }),
    `1000 ${fault}; 3000`,
  ).account()
  expect(summary.result.topic).toBe(result)
  expect(actions[0]!.consequences.map((line) => line.topic)).toContain(topic)
})

test('a rerun shows that cutting a replica off causes stale reads', async () => {
  const line = 'users (50% writes) -> db (semi-sync, replica reads)'
  const { reruns } = await play(open('load', { line }), '1000 sever db-1,db-2; 3000').account({
    reruns: true,
  })
  expect(reruns.rows[0].totals.staleReads ?? 0).toBeLessThan(reruns.totals.staleReads)
})

test('the trigger loses a write under async replication, and the comparison shows that semi-sync does not', async () => {
  const lab = await sandboxOf('users (20 rps, 100% writes) -> db (primary + 2 replicas)')
  await lab.editSandbox({ kind: 'trigger', id: 'afterAck' })
  await lab.compare((await lab.sandbox()).alternatives[0])
  const { compare } = await lab.seek({ us: lab.getState().frame.atUs + 4_000_000 })
  expect(compare.sides.map(({ name, figures: [lost] }) => [name, lost.isHarm])).toEqual([
    ['Async', true],
    ['Semi-sync', false],
  ])
})

test.each([
  ['users -> db (sync)', ['Semi-sync', 'Replica reads']],
  ['users -[2 retries]-> db (raft)', ['Idempotency keys', 'No retries']],
  ['users -[2 retries]-> api (idempotency keys) -> db (raft)', ['No idempotency keys', 'No retries']],
  ['users -> db (quorum)', ['R = 1', 'W = 1']],
  ['users -> db', []],
])('%s can be compared with %j, and every option can be chosen', async (line, alternatives) => {
  const lab = await sandboxOf(line)
  const before = await lab.sandbox()
  expect(before.alternatives.map(({ name }) => name)).toEqual(alternatives)
  for (const [i, { options }] of before.controls.entries())
    for (const { name, settings } of options.filter(({ isChosen }) => !isChosen)) {
      expect((await lab.editSandbox({ kind: 'settings', title: name, settings })).trouble).toBeNull()
      const chosen = (await lab.sandbox()).controls[i]!.options.filter(({ isChosen }) => isChosen)
      expect(chosen.map((option) => option.name)).toEqual([name])
      await lab.undo()
    }
})
