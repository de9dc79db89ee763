// Writes the type declarations of `import 'netsplit'` to dist/types: those of its entry and what that refers to. The
// compiler declares everything that the entry runs, which is ten times as much.

import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

const FOLDER = 'dist/types'
const ENTRY = resolve(FOLDER, 'src/cli/api.d.ts')

rmSync(FOLDER, { recursive: true, force: true })
execFileSync('npx', ['tsc', '-p', 'tsconfig.types.json'], { stdio: 'inherit' })

const needed = new Set()
function follow(file) {
  if (needed.has(file)) return
  needed.add(file)
  for (const [, path] of readFileSync(file, 'utf8').matchAll(/(?:from |import\()["'](\.[^"']+)\.ts["']/g))
    follow(resolve(dirname(file), `${path}.d.ts`))
}
follow(ENTRY)

for (const { parentPath, name } of readdirSync(FOLDER, { recursive: true, withFileTypes: true })) {
  const file = resolve(join(parentPath, name))
  if (name.endsWith('.d.ts') && !needed.has(file)) rmSync(file)
}

// The library is inside of what was built, and its types are of no use to whoever imports that.
for (const file of needed) {
  const text = readFileSync(file, 'utf8')
  const alone = text.replace(/^import .* from 'immer';$/m, 'type Draft<T> = T;')
  if (alone !== text) writeFileSync(file, alone)
}
