// Editing data operations: the sentences and options of steps, and what other edits do to them.

import { expect, test } from 'vitest'
import { describeDesign } from '../../sims/load/compile/model.ts'
import { copyItems, pasteItems } from '../../src/design/canvasEdits.ts'
import type { Design } from '../../src/design/design.ts'
import { toMermaid } from '../../src/design/export/mermaid.ts'
import { setFlowOption, setHopOption } from '../../src/design/flowEdits.ts'
import { checkDesign } from '../../src/design/schema.ts'
import { addAt } from '../../src/ui/features/design/edits.ts'
import { describeHop } from '../../src/ui/features/design/flows/describeHop.ts'
import { need } from '../design/designs.ts'
import { boardOf } from '../design/text/boards.ts'

const DECREMENT = 'api -> db.increment [by=-1, min=0]'

const boardWith = (action: string, path: string) =>
  boardOf(
    `design 3\nusers: users; api: service; db: database; q: log; w: service\nflow f from users [action=${action}] { users -> ${path} }`,
  )

function listSentences(design: Design): string[] {
  const { roles, steps } = describeDesign(need(checkDesign(design))).flows[0]!
  return roles.map((role, i) => describeHop(design, design.flows![0]!, i, role, steps[i]))
}

test.each([
  [
    'buy',
    DECREMENT,
    'api atomically subtracts 1 from the item’s stock in db, unless the result is below 0',
    'by min max',
  ],
  ['buy', 'api -> db', 'api writes the item’s stock to db', 'key ttlUs'],
  [
    'buy',
    'api -> db.insert [key=request]',
    'api inserts this request’s row into db if it is absent',
    'key ttlUs onDuplicate',
  ],
  ['request-ride', 'api -> q', 'api publishes to q, keyed by driver', 'key'],
  ['shorten', 'api.id', 'A request goes from users to api, which generates a random id', 'generator'],
  [
    'shorten',
    'api -> db.id',
    'api takes the next id from memory, and leases 100 more from db when it runs out',
    'rangeSize',
  ],
  [
    'send-message',
    'api -> db.increment',
    'api atomically adds 1 to the conversation’s sequence number in db',
    'by min max',
  ],
  [
    'post',
    'api -> q.publish [each=followers] -> w -> db.append',
    'w appends to the follower’s feed in db',
    'key',
  ],
  ['read-feed', 'api -> db.read [each=celebrities]', 'api reads each celebrity’s posts from db', 'each'],
])('%s: %s has a true sentence and only relevant options', (action, path, sentence, options) => {
  const { design } = boardWith(action, path)
  expect(listSentences(design).at(-1)).toBe(sentence)
  expect(
    describeDesign(design)
      .flows[0]!.steps.at(-1)!
      .options.map(({ key }) => key),
  ).toEqual(options.split(' '))
})

test.each([
  ['none', 'action keys newKeys rate writes'],
  ['count', 'action keys rate'],
  ['buy', 'action rate'],
])('the action %s leaves the options %s', (action, keys) => {
  const { options } = describeDesign(boardWith(action, 'api -> db').design).flows[0]!
  expect(options.map(({ key }) => key).sort()).toEqual(keys.split(' '))
})

test('an option makes the implied operation explicit, which then needs an action', () => {
  const design = need(setHopOption(boardWith('buy', 'api -> db').design, 'f', 1, 'key', 'request', 'write'))
  expect(design.flows![0]!.hops[1]).toMatchObject({ operation: 'write', options: { key: 'request' } })
  expect(setFlowOption(design, 'f', 'action', 'none').ok).toBe(false)
})

test.each([
  ['balancer', 'users', 'api', 'api.id -> db.insert', 'lb api.id db.insert'],
  ['cache', 'users', 'api', 'api.id -> db.insert', 'api.id db.insert'],
  ['cache', 'api', 'db', 'api -> db.read; api -> db.update', 'api db.read db.update'],
  ['cache', 'api', 'db', 'api -> db.read; api -> db.write', 'api cache.read db cache.write'],
  ['service', 'api', 'db', DECREMENT, 'api api-2 db.increment'],
] as const)('a %s between %s and %s keeps %s running', (kind, a, b, path, expected) => {
  const design = need(addAt(kind, { kind: 'link', a, b }).apply(boardWith('buy', path).design, 'f'))
  expect(describeDesign(need(checkDesign(design))).problem).toBeNull()
  expect(design.flows![0]!.hops.map(({ to, operation }) => (operation ? `${to}.${operation}` : to))).toEqual(
    expected.split(' '),
  )
})

test('a copy and a Mermaid export keep the operations', () => {
  const board = boardWith('buy', DECREMENT)
  const copy = copyItems(board, { components: ['users', 'api', 'db'], notes: [], groups: [] })
  expect(pasteItems(board, copy, { x: 0, y: 0 }).design.flows![1]).toMatchObject({
    options: { action: 'buy' },
    hops: [{}, { operation: 'increment', options: { by: -1, min: 0 } }],
  })
  expect(toMermaid(board)).toMatch(/\(buy\).*n2 to n3 \(increment by=-1 min=0\)/)
})

test.each([
  ['insert', '', 'charges the card at bank, with an idempotency key'],
  ['write', '', 'charges the card at bank, without an idempotency key'],
  ['write', ', idempotency-keys', 'charges the card at bank, with an idempotency key'],
  ['read', '', 'asks bank whether the card was already charged'],
])('a provider’s %s%s says what happens to the card', (operation, options, sentence) => {
  const { design } = boardOf(
    `design 3\nusers: users; api: service; bank: database [charges-cards${options}]\nflow f from users [action=pay] { users -> api -> bank.${operation} }`,
  )
  expect(listSentences(design).at(-1)).toBe(`api ${sentence}`)
})

test('a warning that three flows share lists them with commas', () => {
  const flows = ['A', 'B', 'C'].map((name) => `flow ${name} from users { users -> api -> db }`)
  const parts = 'users: users; api: service; db: database; users -> api [timeout=1ms, retries=2]'
  const { design } = boardOf(['design 3', parts, ...flows].join('\n'))
  expect(JSON.stringify(describeDesign(design))).toContain('In “A”, “B” and “C”:')
})
