// Completion in design text offers what fits at the cursor, with the simulator's own defaults.

import { CompletionContext } from '@codemirror/autocomplete'
import { EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import { describeDesign } from '../../sims/load/compile/model.ts'
import { complete } from '../../src/ui/features/design/text/completion.ts'
import { boardOf, SHOP } from '../design/text/boards.ts'

async function listAfter(typed: string) {
  const doc = SHOP + typed
  const result = await complete(new CompletionContext(EditorState.create({ doc }), doc.length, false), {
    current: () => boardOf(SHOP).design,
    describe: async (design) => describeDesign(design),
  })
  return result?.options ?? []
}

test.each([
  ['fl', 'flow', 'postgres'],
  ['x: ', 'postgres', 'api'],
  ['api -> ', 'indexer', 'shoppers'],
  ['api -> (db + ', 'indexer', 'flow'],
  ['x: cache "a [label" [', 'ttl', 'timeout'],
  ['api -> db [retries=1, ', 'timeout', 'retries'],
  ['events -> indexer [', 'commit-interval', 'timeout'],
  ['x: balancer [routing=', 'round-robin', 'turns'],
  ['flow "a b" from ', 'shoppers', 'api'],
  ['flow f from shoppers [', 'rate', 'timeout'],
  ['flow f from shoppers {\n api -> db.', 'write', 'api'],
  ['flow f from shoppers {\n api -> db [', 'again', 'timeout'],
  ['flow f from shoppers {\n api -> db.', 'increment', 'publish'],
  ['flow f from shoppers {\n shoppers -> api.', 'id', 'read'],
  ['flow f from shoppers {\n api -> db.increment [by=-1, ', 'min', 'by'],
  ['flow f from shoppers {\n api -> db.insert [key=', 'request', 'followers'],
  ['flow f from shoppers [action=', 'buy', 'read'],
  ['group g { api, ', 'db', 'flow'],
])('after %j it offers %s but not %s', async (typed, offered, omitted) => {
  const labels = (await listAfter(typed)).map(({ label }) => label)
  expect(labels).toContain(offered)
  expect(labels).not.toContain(omitted)
})

test.each(['', '# a', 'note "a', 'api -> db', 'api -> db [timeout=2'])(
  'after %j it leaves Enter alone',
  async (typed) => {
    expect(await listAfter(typed)).toEqual([])
  },
)

test.each([
  ['x: sqs [', 'visibility-timeout', '30s'],
  ['x: database [replication=async, ', 'lag', '50ms'],
  ['api -> db [', 'retries', '0'],
  ['flow f from shoppers [action=buy] { api -> db.increment [', 'by', '-1'],
])('after %j the default of %s is %s', async (typed, label, value) => {
  expect(await listAfter(typed)).toContainEqual(
    expect.objectContaining({ label, detail: `default ${value}` }),
  )
})
