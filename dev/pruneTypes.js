// Removes the declarations in dist/types that the package's public types do not reference. tsc emits one for every
// module that the entry point imports, about ten times as many.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

const FOLDER = 'dist/types'
const manifest = JSON.parse(readFileSync('package.json', 'utf8'))

const needed = new Set()
/** @param {string} file */
function follow(file) {
  if (needed.has(file)) return
  needed.add(file)
  for (const [, path] of readFileSync(file, 'utf8').matchAll(/(?:from |import\()["'](\.[^"']+)\.ts["']/g))
    follow(resolve(dirname(file), `${path}.d.ts`))
}
for (const { types } of Object.values(manifest.exports)) follow(resolve(types))

for (const { parentPath, name } of readdirSync(FOLDER, { recursive: true, withFileTypes: true })) {
  const file = resolve(join(parentPath, name))
  if (name.endsWith('.d.ts') && !needed.has(file)) rmSync(file)
}

// immer is bundled, so users of the package do not have its types.
for (const file of needed) {
  const text = readFileSync(file, 'utf8')
  const standalone = text.replace(/^import .* from 'immer';$/m, 'type Draft<T> = T;')
  if (standalone !== text) writeFileSync(file, standalone)
}
