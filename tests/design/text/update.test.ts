// An edit on the canvas changes only the text that it concerns.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { printBoard } from '../../../src/design/text/print.ts'
import { applyChanges } from '../../../src/design/text/problem.ts'
import { updateText } from '../../../src/design/text/update.ts'
import { anyBoard, boardOf } from './boards.ts'

const TEXT = `design 5
# Front
u:    users
api:  service*2  # stateless
db:   database
mail: service # slow

u->api  # public
api -> db [timeout=1s] # tight
api -> mail # why wait?

flow buy from u [rate=5/s] {
  # the hot path
  u -> api -> db.write
}
note "a"
note "b"
`

test.each([
  ['nothing', '', ''],
  ['a move', 'service*2', 'service*2 @ 10,20'],
  ['an option', 'db:   database', 'db:   database [workers=2]'],
  ['a new component', '# slow', '# slow\nhot: cache'],
  ['a rename', 'mail', 'post'],
  ['a timeout', '1s', '2s'],
  ['a new connection', 'wait?', 'wait?\nmail -> db'],
  ['a rate', '5/s', '50/s'],
  ['a new step', 'db.write', 'db.write\n  api -> db.read'],
  ['a deleted note', 'note "a"\n', ''],
])('%s leaves the rest as it was typed', (_, before, after) => {
  const edited = TEXT.replaceAll(before, after)
  expect(applyChanges(TEXT, updateText(TEXT, boardOf(edited)))).toBe(edited)
})

test('older text is upgraded by the first edit, and keeps its comments and capacities', () => {
  const old = 'design 4 # old\nu: users\napi: service # stateless\nu -> api\n'
  const upgraded = old.replace('4', '5').replace('service', 'service [workers=4, service-time=20ms]')
  const edited = upgraded.replace('stateless', 'stateless\ndb: database')
  expect(updateText(old, boardOf(old))).toEqual([])
  expect(applyChanges(old, updateText(old, boardOf(edited)))).toBe(edited)
})

test('any text can be updated to any board, and keeps the comments between statements', async () => {
  const property = fc.property(anyBoard, anyBoard, (before, after) => {
    const text = printBoard(before).replace(/\n(?![ }])/g, ' # keep\n')
    const updated = applyChanges(text, updateText(text, after))
    expect(boardOf(updated)).toEqual(after)
    expect(updated.split('# keep').length).toBe(text.split('# keep').length)
  })
  await fc.assert(property, { seed: 4, numRuns: 100, endOnFailure: true })
})
