// Two runs in one picture: what is the same is drawn once, and what is not says so.

import { expect, test } from 'vitest'
import { overlayClusters } from '../../../src/ui/figures/stage/overlayClusters.ts'
import { mockCluster } from '../fixtures.ts'

test('a run folded with itself is as it was', () => {
  expect(overlayClusters(mockCluster, mockCluster, 'main')).toEqual(mockCluster)
})

test('a node that is otherwise there says how, beside what it is here', () => {
  const [first, ...others] = mockCluster.nodes
  const other = { ...mockCluster, nodes: [{ ...first!, caption: 'leader, term 9', detail: null }, ...others] }
  const both = overlayClusters(mockCluster, other, 'main')
  expect(both.nodes[0]).toMatchObject({ caption: first!.caption, detail: expect.stringContaining('main: ') })
  expect(both.nodes[0]?.detail).toContain('leader, term 9')
  expect(both.nodes.slice(1)).toEqual(others)
})
