// Random designs under chaos: no violation, no exception and no lasting outage. DESIGNS=1000 runs more seeds.

import { expect, test } from 'vitest'
import { hashOf } from '../../../sims/load/model/structures/hash.ts'
import { randomDesigns } from '../../../sims/load/randomDesigns.ts'
import { nodesOf } from '../../../src/design/legacy/grammar1/nodes.ts'
import { tries } from '../../effort.ts'
import { auditDesign } from './designAudit.ts'

const seedsUpTo = (length: number): string[] => Array.from({ length }, (_, i) => String(i + 1))
/** Prone to false violations: cache versions that cannot be compared, and (1428) several limits charged in one event. */
const REGRESSIONS = ['199', '344', '655', '670', '1428']

test.each([...new Set([...seedsUpTo(Number(process.env.DESIGNS ?? tries(120))), ...REGRESSIONS])])(
  'design %s recovers from chaos',
  (seed) => {
    expect(auditDesign(seed), randomDesigns.draw(seed)).toEqual([])
  },
)

test('seeds draw valid, distinct designs, and always the same ones', () => {
  const lines = seedsUpTo(200).map(randomDesigns.draw)
  expect(lines.filter((line) => !nodesOf(line).ok)).toEqual([])
  expect(new Set(lines).size).toBe(200)
  expect(hashOf(lines.join('\n'))).toMatchInlineSnapshot(`115639563`)
})
