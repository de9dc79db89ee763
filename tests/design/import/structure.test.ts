// The structure of a diagram decides before its words, and before the way in which it happens to be written.

import { expect, test } from 'vitest'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import type { Imported } from '../../../src/design/import/imported.ts'
import { need } from '../designs.ts'
import { arrow, box, excalidraw, vertex, words } from './samples.ts'

const read = (source: string) => need(importDesign(`graph LR\n${source}`))
const callsOf = ({ board }: Imported) =>
  board.design.connections.map(({ from, to }) => `${from}>${to}`).join(' ')
const sizesOf = ({ board }: Imported) =>
  board.design.components.map(({ name, count }) => `${name}*${count}`).join(' ')
const roleOf = ({ guesses }: Imported, id: string) => guesses.kinds.find((each) => each.id === id)!.role
const model = (...cells: string[]) => `<mxGraphModel><root>${cells.join('')}</root></mxGraphModel>`
const edge = (from: string, to: string, style = '') =>
  `<mxCell edge="1" source="${from}" target="${to}" style="${style}"/>`

test('a caption is a note, and its arrow starts at the shape that it describes', () => {
  const labeled = (text: string, x: number, y: number) => box(text, x, y, { label: { text } })
  const imported = need(
    importDesign(
      excalidraw(
        ...[labeled('Users', 0, 0), labeled('api', 300, 0), labeled('mailer', 300, 300)],
        words('for returning users', 320, 70),
        arrow('Users', 'api'),
        arrow('text for returning users', 'mailer', { x: 350, y: 95, height: 200 }),
      ),
    ),
  )
  expect(callsOf(imported)).toBe('Users>api api>mailer')
  expect(imported.board.canvas.notes).toMatchObject([{ text: 'for returning users' }])
})

test.each([
  ['text;strokeColor=none', 'Users>api'],
  ['text;strokeColor=#000000', 'Users>api api>db'],
])('draw.io text with the style %s gives %s', (style, calls) => {
  const cells = [vertex('u', 'Users', '', 0), vertex('a', 'api', '', 200), vertex('d', 'db', style, 500)]
  expect(callsOf(need(importDesign(model(...cells, edge('u', 'a'), edge('a', 'd')))))).toBe(calls)
})

test.each([
  ['every line', [edge('a', 'w'), edge('w', 'v'), edge('w', 'd'), edge('v', 'q')]],
  [
    'the last lines',
    [edge('w', 'a', 'endArrow=none'), edge('v', 'w', 'endArrow=none'), edge('w', 'd'), edge('v', 'q')],
  ],
  [
    'the first line',
    [
      edge('a', 'w'),
      ...['v', 'd'].map((id) => edge(id, 'w', 'endArrow=none')),
      edge('q', 'v', 'endArrow=none'),
    ],
  ],
])('waypoints pass a call on, with arrowheads on %s', (_, edges) => {
  const shapes = ['api', 'db', 'queue'].map((label, i) => vertex(label[0]!, label, '', 200 * i))
  const waypoints = ['w', 'v'].map((id, i) => vertex(id, '', 'shape=waypoint', 700 + 100 * i, '1', 20))
  expect(callsOf(need(importDesign(model(...shapes, ...waypoints, ...edges))))).toBe(
    'Users>api api>db api>queue',
  )
})

test.each(['-.-', '---'])('the line %s carries no traffic until the user says so', (stroke) => {
  const source = `Users --> lb --> api; WAF ${stroke} lb`
  expect(callsOf(read(source))).toBe('Users>lb lb>api')
  expect(roleOf(read(source), 'WAF')).toBe('note')
})

test.each(['api --- D[(orders)]', 'D[(orders)] --- api'])(
  'a solid line to a database is a call: %s',
  (line) => {
    expect(callsOf(read(`Users --> api; ${line}`))).toBe('Users>api api>orders')
  },
)

test('solid lines are calls in a diagram without any arrowhead', () => {
  expect(callsOf(read('db --- api --- Users; api -.- WAF'))).toBe('api>db Users>api')
})

test('a line without a direction still says whose replica a box is', () => {
  expect(sizesOf(read('Users --> api --> A[(a)] & B[(b)]; B -.- replica'))).toBe('Users*1 api*1 a*1 b*2')
})

test.each([
  ['api --> A[(db)] & B[(db)] & C[(db)]', 'api*1 db*3'],
  ['lb --> A[api x2] & B[api x2]; C[(db)]; A --> C; B --> D[(db)]', 'lb*1 api*4 db*2'],
  ['C[(db)]; D[(db)]; Users --> lb --> A[api] & B[api]; A --> C; B --> D', 'db*2 lb*1 api*2'],
  ['gateway --> a & b; a --> A[(db)]; b --> B[(db)]', 'gateway*1 a*1 b*1 db*1 db-2*1'],
  ['gateway -->|/a| A[Lambda]; gateway -->|/b| B[Lambda]', 'gateway*1 Lambda*1 Lambda-2*1'],
  ['gateway --> A[api] & B[api]; A --> db; B --> queue', 'gateway*1 api*1 api-2*1 db*1 queue*1'],
])('boxes with one label are one component only if their arrows agree: %s', (source, sizes) => {
  expect(sizesOf(read(source.includes('Users') ? `Users; ${source}` : `Users --> ${source}`))).toBe(
    `Users*1 ${sizes}`,
  )
})

test('twins get one kind, although each could be a cache of the other', () => {
  const { components } = read('Users --> api --> A[Redis] & B[Redis]').board.design
  expect(components.slice(2)).toMatchObject([{ kind: 'store', options: { shards: 2 } }])
})

test.each([
  ['Users --> api --> db', 'api', 'X[Redis counter]', 'store'],
  ['Users --> api --> db', 'api', 'X[Redis]', 'cache'],
  ['gateway --> a & b', 'X[Visitors]', 'gateway', 'users'],
])('beside %s, the order of %s <--> %s does not matter', (rest, a, b, role) => {
  const roles = [`${a} <--> ${b}`, `${b} <--> ${a}`].map((link) => roleOf(read(`${rest}; ${link}`), 'X'))
  expect(roles).toEqual([role, role])
})

test('a box that is named like users stays a service between two-way links to a gateway and a database', () => {
  expect(roleOf(read('Browser <--> gateway <--> Customer <--> db'), 'Customer')).toBe('service')
})

const withLabel = (label: string) => read(`Users --> lb --> X["${label}"] --> db`).board.design.components[2]

test.each([
  'Heart Rate Monitoring<br/>Service',
  'Heart Rate<br/>Monitoring Service',
  'Heart<br/>Rate<br/>Monitoring<br/>Service (8 workers)',
  'User<br/>Profile Service',
  'Cache<br/>warmer',
  'Job<br/>Queue',
])('the name %s reads as it does on one line', (label) => {
  expect(withLabel(label)).toEqual(withLabel(label.replaceAll('<br/>', ' ')))
})

test.each(['Order Service<br/>Django', 'Order Service<br/>Rate Limiter', 'Ranker<br/>reads the cache'])(
  'the second line of %s is a subtitle',
  (label) => {
    expect(withLabel(label)).toMatchObject({ kind: 'service', label: label.replace('<br/>', '\n') })
  },
)

test.each([
  ['X[Twitter Post Service] --> db', 'service'],
  ['X[Twitter Post Service] --> db; api --> db', 'service'],
  ['X[Twitter] --> db', 'service'],
  ['X[Stripe] --> db; api --> db', 'provider'],
  ['X[Twitter API]', 'provider'],
])('%s makes X a %s', (source, role) => {
  expect(roleOf(read(`Users --> api --> ${source}`), 'X')).toBe(role)
})

test('flows are named after the first box in which they differ', () => {
  const { flows } = read('Users --> S[Shop service] --> gateway --> a & b; b --> db & queue').board.design
  expect(flows!.map(({ name }) => name)).toEqual(['a', 'b: read', 'b: write'])
})
