// "What happened" and the sandbox's tools on a design with a replicated database.

import { expect, test } from 'vitest'
import { SIMS } from '../../../../src/app/registry.ts'
import { createLocalLab } from '../../../../src/lab/remote/local.ts'
import { open, play, told } from '../../../lab/explain/account/runs.ts'

const WRITES = 'users (100% writes) -> api -> '

async function sandboxOf(line: string) {
  const lab = createLocalLab(SIMS)
  await lab.open('load/sandbox')
  expect((await lab.setLine(line)).trouble).toBeNull()
  await lab.seek({ us: 1_000_000 })
  return lab
}

test.each([
  [
    'db (async)',
    '1000 crash db-1',
    /database primary, db-1 → db-manager suspected db-1 .* → db-\d was promoted → \d+ acknowledged writes were lost/,
  ],
  [
    'db (sync, 1 replica)',
    '1000 crash db-2',
    /remain in the in-sync set, so sync writes can go on with 1 of 2/,
  ],
  ['db (semi-sync, 1 replica)', '1000 crash db-2', /a semi-sync primary needs 2 to commit a write/],
  ['db (sync)', '1000 crash db-1', /api resent calls to db-\d/],
  ['db (raft)', '1000 crash db-1', /database leader, db-1 → db-\d was elected leader/],
  ['db (raft)', '1000 crash db-1,db-2', /Only 1 of 3 db nodes is available, and a majority needs 2/],
  [
    'db (semi-sync, 3 replicas)',
    '1000 crash db-1,db-2',
    /waits for db-1 and db-2, which may hold the only copy of a write/,
  ],
  ['db (async, manual failover)', '1000 crash db-1', /Writes to db wait for you to promote a replica/],
])('%s, %s is explained', async (db, script, expected) => {
  const [text] = await told(play(open('load', { line: WRITES + db }), `${script}; 3000`))
  expect(text).toMatch(expected)
})

test('a replica that is cut off from its primary is blamed for stale reads', async () => {
  const line = 'users (50% writes) -> db (semi-sync, replica reads)'
  const [text] = await told(play(open('load', { line }), '1000 sever db-1,db-2; 3000'))
  expect(text).toMatch(/\d+ reads returned stale data/)
})

test('the trigger loses a write under async replication, and the comparison shows that semi-sync does not', async () => {
  const lab = await sandboxOf('users (20 rps, 100% writes) -> db (primary + 2 replicas)')
  await lab.editSandbox({ kind: 'trigger', id: 'afterAck' })
  const table = await lab.tradeoff()
  expect(table?.title).toBe('Async vs Semi-sync')
  const lost = table?.rows.find(({ title }) => title === 'acknowledged writes lost')
  expect([lost?.cells[0]?.verdict, lost?.cells[1]?.text]).toEqual(['worse', '0'])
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
  expect(before.alternatives).toEqual(alternatives)
  for (const [i, { options }] of before.controls.entries())
    for (const { name, settings } of options.filter(({ isChosen }) => !isChosen)) {
      expect((await lab.editSandbox({ kind: 'settings', title: name, settings })).trouble).toBeNull()
      const chosen = (await lab.sandbox()).controls[i]!.options.filter(({ isChosen }) => isChosen)
      expect(chosen.map((option) => option.name)).toEqual([name])
      await lab.undo()
    }
})
