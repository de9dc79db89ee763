// A Node loader for the TypeScript sources, which Node 20 cannot run: `node --import ./dev/stripTypes.js`. Other loaders
// slow simulations down: Vitest's calls a getter for each use of an import, and tsx names every closure at run time.

import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import modules from 'node:module'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isMainThread, threadId } from 'node:worker_threads'

/** Worker threads must call this explicitly. */
export function install() {
  // Node 20 has only hooks that run in another thread, which doubles the time to load the sources.
  if (modules.registerHooks) modules.registerHooks({ load })
  else modules.register(import.meta.url)
  modules.enableCompileCache?.(CACHE)
}

const CACHE = fileURLToPath(new URL('../node_modules/.cache/stripped/', import.meta.url))
/** A change to any of these files makes the cache stale. */
const compiler = createHash('sha256')
for (const name of ['stripTypes.js', '../tsconfig.json', '../package-lock.json'])
  compiler.update(readFileSync(new URL(name, import.meta.url)))

if (isMainThread) install()

/** @type {import('node:module').LoadHookSync} */
export function load(url, context, nextLoad) {
  // Playwright compiles its own tests, so that it can report their line numbers.
  if (!url.endsWith('.ts') || url.includes('/tests/e2e/')) return nextLoad(url, context)
  const path = fileURLToPath(url)
  const text = readFileSync(path, 'utf8')
  // The key omits the directory, so that a copy of the checkout can use the same cache.
  const cachePath = CACHE + compiler.copy().update(basename(path)).update(text).digest('hex')
  const source = existsSync(cachePath)
    ? readFileSync(cachePath, 'utf8')
    : writeCache(cachePath, compile(text, path))
  return { format: 'module', source, shortCircuit: true }
}

/** @type {(text: string, path: string) => string} */
function compile(text, path) {
  const require = modules.createRequire(import.meta.url)
  const { code, map, errors } = require('rolldown/utils').transformSync(path, text, { sourcemap: true })
  if (errors.length > 0) throw errors[0]
  const relativeMap = { ...map, sources: [basename(path)], sourcesContent: [] }
  const inline = Buffer.from(JSON.stringify(relativeMap)).toString('base64')
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${inline}`
}

/**
 * Writes atomically, because other processes read the cache concurrently.
 * @type {(path: string, source: string) => string}
 */
function writeCache(path, source) {
  const partial = `${path}.${process.pid}.${threadId}`
  try {
    mkdirSync(CACHE, { recursive: true })
    writeFileSync(partial, source)
    renameSync(partial, path)
  } catch {
    // A read-only checkout works without the cache.
  }
  return source
}
