// Lets Node itself load the sources, compiled as they are for the package: `node --import ./dev/stripTypes.js`. Other
// loaders slow a run down: Vitest's calls a getter for each use of an import, and tsx names every closure as it is made.

import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { register } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread, threadId } from 'node:worker_threads'

/** A worker calls this itself. */
export function install() {
  register(import.meta.url)
}

if (isMainThread) install()

const CACHE = fileURLToPath(new URL('../node_modules/.cache/stripped/', import.meta.url))
/** A change to any of these files makes the cache stale. */
const compiler = createHash('sha256')
for (const name of ['stripTypes.js', 'spreads.js', '../tsconfig.json', '../package-lock.json'])
  compiler.update(readFileSync(new URL(name, import.meta.url)))

export async function load(url, context, nextLoad) {
  // Playwright compiles its own tests, so that it can name their lines.
  if (!url.endsWith('.ts') || url.includes('/tests/e2e/')) return nextLoad(url, context)
  const path = fileURLToPath(url)
  const text = readFileSync(path, 'utf8')
  const kept = CACHE + compiler.copy().update(path).update(text).digest('hex')
  const source = existsSync(kept) ? readFileSync(kept, 'utf8') : keep(kept, await compiled(text, path))
  return { format: 'module', source, shortCircuit: true }
}

async function compiled(text, path) {
  const { transformWithOxc } = await import('vite')
  const { withQuickSpreads } = await import('./spreads.js')
  const { code, map } = await transformWithOxc(text, path)
  const inline = Buffer.from(JSON.stringify({ ...map, sourcesContent: [] })).toString('base64')
  return `${withQuickSpreads(code)}\n//# sourceMappingURL=data:application/json;base64,${inline}`
}

/** Whole or not at all: other processes read it at the same time. */
function keep(path, source) {
  const partial = `${path}.${process.pid}.${threadId}`
  try {
    mkdirSync(CACHE, { recursive: true })
    writeFileSync(partial, source)
    renameSync(partial, path)
  } catch {
    // A checkout that may not be written to is compiled every time.
  }
  return source
}
