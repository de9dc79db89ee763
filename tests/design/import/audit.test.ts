// Whatever is drawn, each shape and arrow carries traffic as drawn or is named in a notice.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { compileDesign } from '../../../sims/load/compile/compile.ts'
import { importDesign } from '../../../sims/load/compile/import/importDesign.ts'
import { labelIn } from '../../../src/design/naming.ts'
import { checkDesign } from '../../../src/design/schema.ts'
import { IS_NIGHTLY } from '../../effort.ts'
import { need } from '../designs.ts'

const RUNS = { seed: 4, numRuns: IS_NIGHTLY ? 3_000 : 200 }
const LABELS =
  'Shoppers Browser Dashboard CDN nginx Gateway API Server1 Server2 Worker Redis Postgres Replica S3 Kafka Queue DLQ Stripe Grafana Foo'

const anyLabels = fc.shuffledSubarray(LABELS.split(' '), { minLength: 6, maxLength: 6 })
const anyStroke = fc.constantFrom(
  '-->',
  '-->',
  '-.->',
  '<-->',
  '-->|GET|',
  '-->|save|',
  '-->|push|',
  '-->|webhook|',
)
const anyEdges = fc.array(fc.tuple(fc.nat(5), anyStroke, fc.nat(5)), { minLength: 3, maxLength: 10 })

test('nothing changes silently', { timeout: 300_000 }, async () => {
  const property = fc.property(anyLabels, anyEdges, (labels, edges) => {
    const text = [
      'graph LR',
      ...labels,
      ...edges.map(([a, stroke, b]) => `${labels[a]} ${stroke} ${labels[b]}`),
    ].join('\n')
    const imported = need(importDesign(text))
    const { design } = imported.board
    need(checkDesign(design))
    if (design.flows) need(compileDesign(design).nodes)
    const notices = imported.notices.map((notice) => notice.text).join('\n')
    expect(notices).not.toContain('Fixed so that')
    const calls = (design.flows?.flatMap(({ hops }) => hops) ?? design.connections)
      .concat(design.connections.filter(({ options }) => options.sharedLimit))
      .map(({ from, to }) => [labelIn(design, from), labelIn(design, to)])
    const resolve = (label: string) =>
      new RegExp(`“${label}” was merged into “(.+?)”`).exec(notices)?.[1] ?? label
    for (const label of labels)
      if (!calls.flat().includes(label))
        expect(notices).toMatch(new RegExp(`“${label}” (was merged|became a note|has no traffic)`))
    for (const [a, , b] of edges)
      if (!calls.some(([from, to]) => from === resolve(labels[a]!) && to === resolve(labels[b]!)))
        expect(notices).toContain(`“${labels[a]}” → “${labels[b]}”`)
  })
  await fc.assert(property, RUNS)
})
