// Designs and clusters as people type them. The snapshot shows how each line is read; review it line by line after
// `npm run rewrite`. The lines and the review are model-made.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { parseDesign } from '../../src/design/legacy/grammar2/parse.ts'
import { designsOf } from '../../src/design/support.ts'
import { createRandomSource, type RandomSource } from '../../src/kit/chaos/random.ts'
import { readCluster, writeCluster } from '../../src/kit/cluster/text.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { serializeDesign } from '../design/printGrammar2.ts'
import { IS_NIGHTLY } from '../effort.ts'
import { modelOf } from './load/compile/running.ts'

const LINES = readFileSync('tests/sims/testdata/typed-lines.tsv', 'utf8')
  .trim()
  .split('\n')
  .map((row) => row.split('\t'))
  .map(([id, text = '']) => ({ sim: SIMS.find((sim) => sim.id === id)!, text: text.replaceAll('\\n', '\n') }))

const parse = (sim: Sim, text: string) => (sim.kit ? readCluster(text, sim.kit, 2) : parseDesign(text))

function describe({ sim, text }: (typeof LINES)[number]): string {
  const nodes = sim.nodesOf!(text, 2)
  const model = designsOf(sim)?.resolve(text).ok ? modelOf(text) : undefined
  const cluster = sim.kit && readCluster(text, sim.kit, 2)
  const notices = model?.notices ?? ((nodes.ok && nodes.notices) || [])
  const rows: (readonly [string, string | false | undefined])[] = [
    [sim.id, text],
    ['read as', model ? serializeDesign(model.design) : cluster?.ok && writeCluster(cluster.value, sim.kit!)],
    ['sets', nodes.ok && JSON.stringify(nodes.settings)],
    ['error', !nodes.ok && nodes.error],
    ['try', !nodes.ok && nodes.suggestion],
    ...notices.map((notice) => [notice.severity, notice.text] as const),
  ]
  return rows
    .flatMap(([title, value]) =>
      value ? `${title.padEnd(13)}${value.replaceAll('\n', `\n${' '.repeat(13)}`)}` : [],
    )
    .join('\n')
}

test('each line is read as its author meant it, or refused with a reason', async () => {
  await expect(`${LINES.map(describe).join('\n\n')}\n`).toMatchFileSnapshot('testdata/typed-lines.txt')
})

const MUTATIONS = IS_NIGHTLY ? 10_000 : 1_000
const PIECES =
  '->|-->|<-|(|)|[|]|{|}|"|,|;|:|+|*|\n| x3|0|99999999999|-1|%|ms|/s| in eu|replica|\\|.|=|é|💥|__proto__|constructor|slice 1:10|%%|end|&| '.split(
    '|',
  )

function mutate(dice: RandomSource, text: string): string {
  const at = dice.integer(0, text.length)
  const end = at + dice.integer(0, 6)
  const { text: other } = dice.pick(LINES)
  const from = dice.integer(0, other.length)
  const inserted = dice.pick([
    '',
    dice.pick(PIECES),
    dice.pick(PIECES),
    other.slice(from, from + dice.integer(1, 30)),
  ])
  return text.slice(0, at) + inserted + text.slice(dice.pick([at, end]))
}

test('mutated lines never throw, errors point into the text, and every suggestion parses', () => {
  const dice = createRandomSource(process.env.FC_SEED ?? '1', 'mutations')
  const counts = { read: 0, suggested: 0 }
  for (let i = 0; i < MUTATIONS; i++) {
    const { sim, text: original } = dice.pick(LINES)
    let text = original
    for (let edits = dice.integer(1, 3); edits > 0; edits--) text = mutate(dice, text)
    const check = () => {
      const nodes = sim.nodesOf!(text, 2)
      if (nodes.ok) {
        counts.read++
        return assert.equal(new Set(nodes.value.map(({ id }) => id)).size, nodes.value.length)
      }
      const { from, to, error, suggestion } = nodes
      assert(from >= 0 && from <= to && to <= text.length, `span ${from} to ${to}`)
      assert.doesNotMatch(error, /undefined|NaN|\[object/)
      if (suggestion === undefined) return
      counts.suggested++
      assert(parse(sim, suggestion).ok, suggestion)
    }
    expect(check, `${sim.id}: ${JSON.stringify(text)}`).not.toThrow()
  }
  expect(Math.min(counts.read, counts.suggested)).toBeGreaterThan(MUTATIONS / 10)
}, 600_000)
