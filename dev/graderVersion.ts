// The grader's version is a hash of its sources, so that the page discards scorecards that other code produced.

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Everything that can change a scorecard or its links. Databases run the protocols of the other systems. */
const SOURCES = [
  'sims',
  'src/engine',
  'src/kit',
  'src/design',
  'src/document',
  'src/lab/tools/grade',
  'src/lab/tools/pool',
]

export function hashGraderSources(): string {
  const hash = createHash('sha256')
  for (const folder of SOURCES)
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort())
      if (file.endsWith('.ts')) hash.update(readFileSync(join(folder, file)))
  return hash.digest('hex').slice(0, 12)
}
