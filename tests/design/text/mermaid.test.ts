// The Mermaid export keeps labels as text, and imports again with the same structure.

import { expect, test } from 'vitest'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { type Design, fullLabelOf } from '../../../src/design/design.ts'
import { toMermaid } from '../../../src/design/export/mermaid.ts'
import { need } from '../designs.ts'
import { AWKWARD_LABELS, boardOf, SHOP } from './boards.ts'

const reimport = (text: string) => need(importDesign(toMermaid(boardOf(text)))).board
const structureOf = ({ components, connections }: Design) => ({ components, connections })

const MISLEADING = `design 3
robots: users * 2 [rate=5/s]
kafka: balancer [routing=random]
users: service * 3 [workers=2, autoscaling]
grafana: service
primary: database [replication=raft, nodes=5, shards=2]
replica: database
postgres: cache
dlq: queue
worker: provider
robots -> kafka -> users -> grafana [retries=3, optional]
users -> primary; users -> replica; users ~> postgres; users -> dlq -> worker`

test.each([
  ['a shop', SHOP],
  ['a design whose names suggest other kinds', MISLEADING],
])('%s keeps its components and connections', (_, text) => {
  expect(structureOf(reimport(text).design)).toEqual(structureOf(boardOf(text).design))
})

test.each([...AWKWARD_LABELS, 'API\n(v2)', '**x** fa:fa-car $$y$$', '%%{init: {}}%%'])(
  '%j stays text',
  (label) => {
    const literal = JSON.stringify(label)
    const text = `design 3\nu: users\napi: service ${literal}\nu -> api\ngroup ${literal} { api }\nnote ${literal}`
    expect(toMermaid(boardOf(text)).replaceAll('<br/>', '')).not.toMatch(/[<`&*$]|%%|fa:/)
    const { design, canvas } = reimport(text)
    expect(design.components.map(fullLabelOf)).toEqual(['u', label])
    expect(canvas).toMatchObject({ notes: [{ text: label }], groups: [{ label }] })
  },
)

test('groups nest, and a component in two overlapping groups stays in the larger one', () => {
  const { groups } = reimport(
    `${SHOP}group Inner { db }; group Outer { api, db, events }; group Side { events, indexer }`,
  ).canvas
  expect(groups.map(({ label, members }) => `${label}: ${[...members].sort()}`).sort()).toEqual([
    'Inner: db',
    'Outer: api,db,events',
    'Side: indexer',
  ])
})

test('flows and their rates are listed in comments', () => {
  const text = 'design 3; u: users; api: service; flow buy from u [rate=25/s] { u -> api }'
  expect(toMermaid(boardOf(text))).toContain('%% Flow "buy" at 25 req/s: n1 to n2')
})
