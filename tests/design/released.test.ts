// Grammars 1 and 2 must read every design as the release did. The test data was recorded by running commit 506bdada and
// must never be regenerated: a difference means that released links or commands have changed their meaning.

import { describe, expect, test } from 'vitest'
import { sim } from '../../sims/load/sim.ts'
import { designsOf } from '../../src/design/support.ts'
import { netsplit } from '../cli/netsplit.ts'
import { inflateLinks } from '../document/inflateLinks.ts'
import { IS_LONG } from '../effort.ts'
import { need } from './designs.ts'
import { asReleased } from './frozen.ts'
import { digestOf, replayLink, stableFieldsOf } from './released.ts'
import COMMANDS from './testdata/released-commands.json' with { type: 'json' }
import DESIGNS from './testdata/released-designs.json' with { type: 'json' }

function sample<T>(all: readonly T[], stride: number): readonly T[] {
  return all.filter((_, i) => IS_LONG || i % stride === 0)
}

/** A design that was refused for its size now runs on a sample, or is past another limit. */
const wasTooLarge = (digest, nodes) =>
  digest.startsWith('refused') &&
  (nodes.ok ? nodes.value[0].plan.sample !== undefined : nodes.error.includes('100,000'))

describe.each([1, 2] as const)('grammar %i', (grammar) => {
  // A design that was refused, or that failed to run, has no link.
  const designs = DESIGNS.designs.map((design) => {
    const [digest, link] = design[`grammar${grammar}`]
    return { text: design.text, digest, link }
  })

  test('compiles or refuses each text as released', () => {
    for (const { text, digest } of sample(designs, 4)) {
      const nodes = sim.nodesOf!(text, grammar)
      if (!wasTooLarge(digest, nodes)) expect.soft(digestOf(nodes), text).toBe(digest)
    }
  })

  test('replays each released link to the same fingerprint and link', async () => {
    const runnable = designs.filter(({ link }) => link !== undefined)
    for (const { text, link } of sample(runnable, 40))
      expect.soft(inflateLinks(await replayLink(link!)), text).toBe(inflateLinks(link))
  })
})

test('each resolved and stored design compiles or is refused as released, apart from the corrections of version 4', () => {
  const { resolve, check, nodesOf } = designsOf(sim)!
  for (const {
    text,
    grammar2: [digest],
  } of sample(DESIGNS.designs, 4)) {
    const resolved = resolve(text)
    if (!resolved.ok) continue
    const stored = check(JSON.parse(JSON.stringify(resolved.value)))
    if (stored.ok && wasTooLarge(digest, nodesOf(stored.value))) continue
    if (digest!.startsWith('refused')) expect.soft(stored.ok && nodesOf(stored.value).ok, text).toBe(false)
    else expect.soft(digestOf(nodesOf(asReleased(need(stored)))), text).toBe(digest)
  }
})

/** `--cluster` now imports a design. As the changelog says, a link repeats the run that the frozen grammars gave. */
function upgrade(args: readonly string[]): readonly string[] {
  const [command, , , text, ...options] = args
  if (command !== 'run' && command !== 'verify') return args
  const at = options.indexOf('--grammar')
  const link = `#/load/own?line=${encodeURIComponent(text)}&grammar=${at < 0 ? 2 : options[at + 1]}&dice=2`
  return [command, link, ...(at < 0 ? options : options.toSpliced(at, 2))]
}

test.each(sample(COMMANDS.commands, 4))('command %# gives its released result: $args', async (released) => {
  const { status, out } = await netsplit(upgrade(released.args))
  expect([status, withoutDesign(stableFieldsOf(out))]).toEqual([
    released.status,
    withoutDesign(released.json),
  ])
})

/** `grade` now writes its design, also in links, in today's format. */
function withoutDesign(json: unknown): unknown {
  return JSON.parse(JSON.stringify(json), (key, value) =>
    ['design', 'line', 'link'].includes(key) ? undefined : value,
  )
}
