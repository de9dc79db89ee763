// The toolbar's state machine.

import { expect, test } from 'vitest'
import { createTools } from '../../../../src/lab/session/sandbox/tools.ts'

function setUp() {
  const effects: string[] = []
  const tools = createTools({
    apply: (tool, target) => effects.push(`${tool} ${target.kind}`),
    partition: (side) => effects.push(`cut ${side}`),
  })
  const press = (id: string) => tools.send({ type: 'PRESS', target: { kind: 'node', id } })
  return { effects, tools, press }
}

test('a tool stays in hand until it is canceled', () => {
  const { effects, tools, press } = setUp()
  tools.send({ type: 'TAKE', tool: 'crash' })
  press('n1')
  press('n2')
  tools.send({ type: 'CANCEL' })
  press('n1')
  expect(effects).toEqual(['crash node', 'crash node', 'select node'])
})

test('Partition collects the pressed nodes, and a second press removes one', () => {
  const { effects, tools, press } = setUp()
  tools.send({ type: 'TAKE', tool: 'partition' })
  for (const id of ['n1', 'n2', 'n3', 'n2']) press(id)
  expect(effects).toEqual([])
  tools.send({ type: 'CONFIRM' })
  tools.send({ type: 'CONFIRM' })
  expect(effects).toEqual(['cut n1,n3'])
})

test('a stroke partitions with any tool, unless it is canceled or separates nothing', () => {
  const { effects, tools } = setUp()
  tools.send({ type: 'TAKE', tool: 'slow' })
  for (const [nodes, type] of [
    [['n1'], 'CANCEL'],
    [[], 'CONFIRM'],
    [['n2'], 'CONFIRM'],
  ] as const) {
    tools.send({ type: 'DRAW', nodes })
    tools.send({ type })
  }
  expect(effects).toEqual(['cut n2'])
  expect(tools.getSnapshot().context).toEqual({ tool: 'slow', side: [] })
})
