// Each reader finds the shapes, arrows and frames that its format draws, and explains a damaged file.

import { deflateSync, strToU8, zlibSync } from 'fflate'
import { expect, test } from 'vitest'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import type { Diagram } from '../../../src/design/import/diagram.ts'
import { parseDrawio } from '../../../src/design/import/drawio.ts'
import { readDrawioPng } from '../../../src/design/import/drawioPng.ts'
import { parseExcalidraw } from '../../../src/design/import/excalidraw.ts'
import { parseMermaid } from '../../../src/design/import/mermaid.ts'
import { need } from '../designs.ts'
import {
  ARCHITECTURE,
  arrow,
  box,
  C4,
  compress,
  drawio,
  excalidraw,
  MODEL,
  png,
  SKETCH,
  SYNTAX,
  words,
} from './samples.ts'

function listArrows({ nodes, edges }: Diagram): string {
  const labelOf = (id: string) => nodes.find((node) => node.id === id)!.label
  return edges
    .map(
      ({ from, to, label, heads, isDotted }) =>
        `${labelOf(from)} ${isDotted ? '.' : ''}${['--', '->', '<>'][heads]}${label} ${labelOf(to)}`,
    )
    .join(', ')
}

test.each<readonly [string, string]>([
  ...SYNTAX,
  [
    'A(API (v2)) --> B[“List<Order>”] --> Pru\u0308\u200bfung',
    'API (v2) -> List<Order>, List<Order> -> Prüfung',
  ],
])('Mermaid: %j', (source, arrows) => {
  expect(listArrows(need(parseMermaid(`flowchart-elk LR\n${source}`)))).toBe(arrows)
})

test('Mermaid is found among prose, front matter and other diagrams', () => {
  const fence = (text: string) => `\`\`\`mermaid\r\n${text}\r\n\`\`\`\r\nX --> Y\r\n`
  const text = `${fence('sequenceDiagram\nA->>B: hi')}# Now\n${fence('graph TD;A-->B')}${fence('---\ntitle: Next\n---\ngraph\nC-->D')}`
  expect(need(parseMermaid(text)).pages).toEqual(['Now', 'Next'])
  expect([0, 1].map((page) => listArrows(need(parseMermaid(text, page))))).toEqual(['A -> B', 'C -> D'])
})

test('a subgraph includes its nested subgraphs, and a node belongs to one of them', () => {
  const { groups } = need(
    parseMermaid('graph TD;subgraph a [One];subgraph Two b;X;end;Y;end;subgraph c;X-->Z;end'),
  )
  expect(groups.map(({ label, members }) => `${label}: ${members}`)).toEqual(['Two b: X', 'One: Y,X', 'c: Z'])
})

test('Excalidraw: bound, overlaid and caption text, icons, frames and loose arrows', () => {
  const diagram = need(parseExcalidraw(SKETCH))
  expect(listArrows(diagram)).toBe('Mobile users -> API, API -> Orders DB')
  expect(diagram.nodes).toHaveLength(3)
  expect(diagram).toMatchObject({
    groups: [{ label: 'VPC', members: ['a', 'body'] }],
    texts: [{ text: '<b>Refunds</b> later' }],
    remarks: [expect.stringContaining('loose line')],
  })
})

test.each([
  ['copied', SKETCH.replace('excalidraw', 'excalidraw/clipboard')],
  ['in a code fence', `\`\`\`json\n${SKETCH}\n\`\`\``],
  ['in a code fence among prose', `# Drawing\r\n~~~\r\n${SKETCH}\r\n~~~\r\nThanks`],
])('Excalidraw %s reads like a file', (_, text) => {
  expect(need(importDesign(text))).toEqual(need(importDesign(SKETCH)))
})

test('Excalidraw: a stack is one shape, grouped components stay apart, and bare text is a note', () => {
  const grouped = { groupIds: ['both'] }
  const text = excalidraw(
    box('shadow', 10, 10),
    box('a', 0, 0, grouped),
    words('API', 0, 0, { containerId: 'a' }),
    box('b', 200, 0, grouped),
    words('Jobs', 220, 20, grouped),
    words('S3', 500, 0),
    arrow('shadow', 'b', { strokeStyle: 'dashed' }),
    arrow('b', 'text S3', { x: 300, y: 10, width: 200 }),
  )
  const diagram = need(parseExcalidraw(text))
  expect(listArrows(diagram)).toBe('API .-> Jobs')
  expect(diagram.texts).toMatchObject([{ text: 'S3' }])
})

test('Excalidraw: neither an arrow’s caption nor a badge becomes a component', () => {
  const text = excalidraw(
    box('a', 0, 0),
    words('UI', 0, 0, { containerId: 'a' }),
    box('b', 400, 0),
    words('API', 400, 0, { containerId: 'b' }),
    box('badge', 410, 2, { width: 30, height: 20 }),
    words('new', 410, 2, { containerId: 'badge' }),
    words('POST', 115, 5),
    arrow('text POST', 'b', {
      x: 105,
      y: 30,
      points: [
        [0, 0],
        [290, 0],
      ],
    }),
  )
  expect(listArrows(need(parseExcalidraw(text)))).toBe('UI ->POST API\nnew')
})

test('draw.io: an icon that is grouped with its frame stays a component', () => {
  const cell = (id: string, value: string, style: string, parent: string, x: number, size: number) =>
    `<mxCell id="${id}" value="${value}" style="${style}" vertex="1" parent="${parent}"><mxGeometry x="${x}" width="${size}" height="${size}"/></mxCell>`
  const icon = 'shape=mxgraph.aws4.lambda'
  const cells = [
    cell('g', '', 'group', '1', 0, 200),
    cell('f', '', '', 'g', 0, 200),
    cell('a', 'Resize', icon, 'g', 10, 50),
    cell('b', 'Scan', icon, '1', 120, 50),
  ]
  const { nodes } = need(
    parseDrawio(drawio(`<mxGraphModel><root><mxCell id="1"/>${cells.join('')}</root></mxGraphModel>`)),
  )
  expect(nodes.map(({ label }) => label)).toEqual(['Resize', 'Scan'])
})

test('draw.io: a rotated shape has the outline that is drawn', () => {
  const cell =
    '<mxCell id="a" value="Gateway" style="rotation=90" vertex="1"><mxGeometry width="200" height="40"/></mxCell>'
  const { nodes } = need(parseDrawio(drawio(`<mxGraphModel><root>${cell}</root></mxGraphModel>`)))
  expect(nodes[0]!.bounds).toEqual({ x: 80, y: -80, width: 40, height: 200 })
})

test('draw.io: stencils, HTML labels, containers and dangling edges', () => {
  const { guesses, board, notices } = need(importDesign(drawio(MODEL)))
  expect(guesses.kinds.map(({ label, role }) => `${label}: ${role}`)).toEqual([
    'Alice: users',
    'elastic load balancing: balancer',
    'R&D\nAPI: service',
    'Carts: cache',
    'Users: store',
    'Ask Bob: note',
  ])
  expect(board.design.connections.slice(2)).toMatchObject([
    { to: 'Carts', options: { timeoutUs: 30_000 } },
    { to: 'Users' },
  ])
  expect(board.canvas.groups[0]!.members).toHaveLength(4)
  expect(notices.map(({ text }) => text)).toContain('A line at “R&D” leads to no shape, so it was left out.')
  const centers = Object.values(board.canvas.positions)
  expect(Math.min(...centers.slice(1).map(({ x }, i) => x - centers[i]!.x))).toBeGreaterThan(160)
})

test('draw.io: compressed, copied and embedded pages read like plain ones', () => {
  const { board } = need(importDesign(MODEL))
  const packed = drawio(compress(MODEL))
  for (const text of [
    packed,
    encodeURIComponent(MODEL),
    `<svg content='${packed.replaceAll('<', '&lt;')}'/>`,
  ])
    expect(need(importDesign(text)).board).toEqual(board)
  expect(need(parseDrawio(drawio('', MODEL))).pages).toEqual(['Take 1', 'Take 2'])
  expect(need(importDesign(drawio('', MODEL), 1)).board).toEqual(board)
})

test.each([
  [
    ARCHITECTURE,
    'Readers: users, Load balancer: balancer, Loan API: service, Books: store, Covers: object-store',
    'Readers>Load-balancer Load-balancer>Loan-API Loan-API>Books Loan-API>Covers',
    { Site: 4, Data: 2 },
  ],
  [
    C4,
    'Ann: users, Mainframe: provider, Accounts\n[Go]: service, Balances\n[PostgreSQL]: store, Statements: queue, Printing: service',
    'Ann>Accounts Accounts>Balances Accounts>Mainframe Accounts>Statements Statements>Printing',
    { 'Bank (retail)': 4, Host: 1 },
  ],
])('other Mermaid types give kinds, calls and groups: %#', (text, kinds, calls, groups) => {
  const { guesses, board } = need(importDesign(text))
  expect(guesses.kinds.map(({ label, role }) => `${label}: ${role}`).join(', ')).toBe(kinds)
  expect(board.design.connections.map(({ from, to }) => `${from}>${to}`).join(' ')).toBe(calls)
  expect(
    Object.fromEntries(board.canvas.groups.map(({ label, members }) => [label, members.length])),
  ).toEqual(groups)
})

test('C4: a relation keeps its direction and text', () => {
  expect(listArrows(need(parseMermaid('C4Context\nRel_Back(a, b, "x, y", "z")\nBiRel(a, c)')))).toBe(
    'b ->x, y\nz a, a <> c',
  )
})

const ENCODED = strToU8(encodeURIComponent(drawio(MODEL)))
const PIXELS = ['IDAT', new Uint8Array(40)] as const

test.each([
  ['tEXtmxfile\0', ENCODED],
  ['zTXtmxGraphModel\0\0', zlibSync(ENCODED)],
  ['zTXtmxGraphModel\0\0', deflateSync(strToU8(encodeURIComponent(MODEL).replaceAll('%20', '+')))],
])('draw.io: a PNG with the chunk %j reads like its diagram', (header, data) => {
  const text = need(readDrawioPng(png(PIXELS, [header, data]))!)
  expect(need(importDesign(text)).board).toEqual(need(importDesign(MODEL)).board)
})

test.each([
  ['no diagram', png(PIXELS, ['tEXtComment\0', ENCODED])],
  ['no diagram', png(PIXELS).subarray(0, 30)],
  ['damaged', png(['zTXtmxfile\0\0', zlibSync(ENCODED).subarray(0, 100)])],
  ['10 MB', png(['zTXtmxfile\0\0', zlibSync(new Uint8Array(11_000_000))])],
])('a bad PNG is explained: %s', (error, bytes) => {
  expect(readDrawioPng(bytes)).toEqual({ ok: false, error: expect.stringContaining(error) })
})

test('a page is chosen by its title, or else by its number', () => {
  const text = ['3', 'Next', 'Last'].map((title) => `# ${title}\n~~~\ngraph\nA-->B\n~~~`).join('\n')
  expect(['Next', '2', '3'].map((page) => need(importDesign(text, page)).guesses.page)).toEqual([1, 1, 0])
  for (const source of [text, MODEL, SKETCH, 'users -> api'])
    for (const page of ['0', '4', '1.5', 'Other'])
      expect(importDesign(source, page)).toMatchObject({
        ok: false,
        error: expect.stringContaining('no page'),
      })
})

test('comment lines do not count toward the size of a flowchart', () => {
  const comments = '  %% Why the design is as it is.\n'.repeat(120_000)
  expect(listArrows(need(parseMermaid(`graph TD\nA --> B\n${comments}B --> C`)))).toBe('A -> B, B -> C')
})

const DEEP_MODEL = `<mxGraphModel>${'<a>'.repeat(50_000)}${'</a>'.repeat(50_000)}</mxGraphModel>`

test.each([
  ['This is a Mermaid sequenceDiagram', 'sequenceDiagram\nA->>B: hi'],
  ['Line 3 is not valid Mermaid: “B[open --> C[x]”', 'graph TD\nA --> B\nB[open --> C[x]'],
  ['has no “end”', 'graph TD\nsubgraph a\nA'],
  ['Line 3 is not valid Mermaid', 'architecture-beta\nservice a\na --> b'],
  ['Line 2 is not valid Mermaid', 'architecture-beta\nservice a in nowhere'],
  ['Line 2 is not valid Mermaid', 'C4Context\nRel(a)'],
  ['has no “}”', 'C4Context\nBoundary(a, "A") {'],
  ['too large', `C4Context\n${'Rel(a, b)\n'.repeat(1_001)}`],
  ['no shapes', 'graph TD'],
  ['too large', `graph TD\n${Array.from({ length: 400 }, (_, i) => `n${i}`).join('-->')}`],
  ['Line 4 is not valid Mermaid: “B[open”', 'graph TD\n%% one\n  %% two\nB[open'],
  ['100,000 characters', `graph TD\nA[${'a'.repeat(100_000)}]`],
  ['3,000 elements', `<mxGraphModel><root>${'<mxCell/>'.repeat(3_001)}</root></mxGraphModel>`],
  ['3,000 elements', excalidraw(...Array(3_001).fill(box('a', 0, 0)))],
  ['1,000 levels', DEEP_MODEL],
  ['1,000 levels', drawio(compress(DEEP_MODEL))],
  ['not valid JSON', SKETCH.slice(0, 100)],
  ['“elements.0.x” is missing or invalid', excalidraw(box('a', 0, 0, { x: 'left' }))],
  ['draw.io file cannot be read', MODEL.slice(0, 300)],
  ['data is damaged', drawio('not base64!')],
  ['data is damaged', drawio(compress(MODEL).slice(0, 200))],
  ['data is damaged', `${encodeURIComponent(MODEL)}%E0`],
  ['expands to more than 10 MB', drawio(compress('a'.repeat(11_000_000)))],
  ['the limit is 10 MB', ' '.repeat(10_000_001)],
  ['neither a design', '{"hello": 1}'],
  ['not its picture', '<svg></svg>'],
])('bad input is explained: %s', (error, text) => {
  expect(importDesign(text)).toMatchObject({ ok: false, error: expect.stringContaining(error) })
})
