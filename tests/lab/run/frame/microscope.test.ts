// What an event changed, for each way in which a handler can change state.

import { expect, test } from 'vitest'
import type { Command } from '../../../../src/engine/intervention.ts'
import { examineStep } from '../../../../src/lab/run/frame/examineStep.ts'
import { does, play, scripted } from '../../../engine/scripted.ts'

const fresh = () => ({ votes: { a: 1, b: 2 } as Record<string, number>, list: [{ n: 1 }, { n: 2 }] })
type Edit = (memory: ReturnType<typeof fresh>) => unknown

function changesOf(edit: Edit, command: Command = does('n1')) {
  const process = {
    ...scripted,
    boot: fresh,
    onOrder: ({ memory }: { memory: ReturnType<typeof fresh> }) => void edit(memory),
  }
  const { world } = play([[10, command]], 5, { nodes: [{ id: 'n1', process }] })
  const { changes, before } = examineStep(world, world.nodes)
  expect(before[0]).toMatchObject({ up: true, memory: fresh() })
  return changes.map((change) => [change.path, change.before, change.after])
}

test.each<[string, Edit, unknown[]]>([
  ['a field deep inside', (m) => m.list[1]!.n++, [['memory.list[1].n', 2, 3]]],
  ['a new key', (m) => Object.assign(m.votes, { c: 3 }), [['memory.votes.c', null, 3]]],
  ['a key that is gone', (m) => delete m.votes.a, [['memory.votes.a', 1, null]]],
  ['an item that is gone', (m) => m.list.pop(), [['memory.list[1]', { n: 2 }, null]]],
  ['a replaced record', (m) => Object.assign(m, { votes: {} }), [['memory.votes', { a: 1, b: 2 }, {}]]],
  ['the same once more', (m) => Object.assign(m, fresh()), []],
])('%s', (_, edit, expected) => {
  expect(changesOf(edit)).toEqual(expected)
})

test('a crash is one change', () => {
  expect(changesOf(() => {}, { kind: 'crash', node: 'n1' })).toEqual([['status', 'up', 'crashed']])
})
